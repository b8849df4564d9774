# Installs the list of the libraries in the static program, and their licences. Runs after
# ../install.cmake. `sysroot` is the folder that the script `libraries` has filled.
include(${source}/licences.cmake)

file(STRINGS ${sysroot}/libraries lines)
list(TRANSFORM lines REPLACE " .*" "" OUTPUT_VARIABLE packages)
list(TRANSFORM lines REPLACE "^[^ ]+ (.*)" "\\1\n")
string(JOIN "" text "# The source packages in this program, with their versions. They are Debian's, unless a line says otherwise.\n" ${lines})
file(WRITE ${created}/libraries.txt "${text}")

licences_of(text ${sysroot}/usr/share/doc "${console}" ${packages})
# Debian's files only refer to common licences, which other systems don't have.
string(REGEX MATCHALL "/usr/share/common-licenses/[A-Za-z0-9.-]*[A-Za-z0-9]" common "${text}")
list(REMOVE_DUPLICATES common)
foreach(path ${common})
  if(EXISTS ${path})
    file(READ ${path} licence)
    string(APPEND text "\n\n${path}\n=====\n\n${licence}")
  endif()
endforeach()
file(WRITE ${created}/licences.txt "${text}")

# Not in share/doc, which container images leave out.
file(INSTALL ${created}/libraries.txt ${created}/licences.txt DESTINATION ${prefix}/share/nacre)
