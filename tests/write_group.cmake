# usage: cmake -D FILES=a.cpp;b.cpp -D GROUP=group.cpp -P write_group.cmake
# Writes one source file that contains these test files. Each gets a namespace of its own, because
# their local names are often equal. Their headers come first, so that they stay outside of it.

set(headers)
set(contents "")
set(number 0)
foreach(file ${FILES})
  file(STRINGS ${file} includes REGEX "^#include ")
  list(APPEND headers ${includes})
  math(EXPR number "${number} + 1")
  string(APPEND contents "namespace file_${number} {\n#include \"${file}\"\n}\n")
endforeach()
list(REMOVE_DUPLICATES headers)
list(JOIN headers "\n" headers)
file(WRITE ${GROUP} "${headers}\n\n${contents}")
