# Silences what newer versions of clang say about doctest, for the targets of the including folder.
# Its header includes <ciso646>, and its macros use __COUNTER__.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  # -Xclang puts the option after -Wpedantic, which would enable the warning again.
  add_compile_options(-Wno-cpp -Wno-unknown-warning-option "SHELL:-Xclang -Wno-c2y-extensions")
endif()
