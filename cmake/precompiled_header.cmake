# share_precompiled_header(HEADER LIBRARY [TARGET...])
# Compiles a header once, with the code of its inline functions and templates. That code becomes
# part of the library, which the other targets must link. Only clang can do this.
function(share_precompiled_header header library)
  if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    return()
  endif()
  set(owner ${library}_pch)
  set(source ${CMAKE_CURRENT_BINARY_DIR}/${owner}.cpp)
  file(CONFIGURE OUTPUT ${source} CONTENT "")
  set_source_files_properties(${source} PROPERTIES COMPILE_FLAGS "-Xclang -building-pch-with-obj")
  add_library(${owner} OBJECT ${source})
  add_dependencies(${owner} nacre_wire) # the fixtures include its generated headers
  # Without -Werror, because toggling it would cause a cache miss for every object that uses the header.
  foreach(property COMPILE_DEFINITIONS COMPILE_OPTIONS INCLUDE_DIRECTORIES)
    set_property(TARGET ${owner} PROPERTY ${property}
                 $<FILTER:$<TARGET_PROPERTY:${library},${property}>,EXCLUDE,^-Werror>)
  endforeach()
  target_compile_options(
    ${owner}
    PRIVATE -fpch-instantiate-templates -fpch-codegen
            -ffunction-sections # some unused functions call others that no library exports
            "SHELL:-Xclang -fno-pch-timestamp") # for ccache
  target_precompile_headers(${owner} PRIVATE <${header}>)
  target_sources(${library} PRIVATE $<TARGET_OBJECTS:${owner}>)
  foreach(target ${library} ${ARGN})
    target_precompile_headers(${target} REUSE_FROM ${owner})
  endforeach()
endfunction()
