# Compiles test files in groups. Alone, each file would instantiate the same templates again.

# Adds these test files to the target, in groups of about the same size. `name` names the groups.
function(add_test_groups target name)
  set(largest_group 12)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/write_group.cmake)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)

  set(files)
  foreach(file ${ARGN})
    get_filename_component(file ${file} ABSOLUTE)
    # These lines would mean something else inside a namespace, or affect the following files.
    file(STRINGS ${file} global_code REGEX "^(#define|#if|namespace nacre|void\\* operator new)")
    if(global_code)
      target_sources(${target} PRIVATE ${file})
    else()
      list(APPEND files ${file})
    endif()
  endforeach()

  list(LENGTH files count)
  math(EXPR groups "(${count} + ${largest_group} - 1) / ${largest_group}")
  set(first 0)
  while(groups GREATER 0)
    math(EXPR size "(${count} - ${first}) / ${groups}")
    list(SUBLIST files ${first} ${size} members)
    set(group ${CMAKE_CURRENT_BINARY_DIR}/groups/${target}/${name}_${groups}.cpp)
    add_custom_command(
      OUTPUT ${group}
      COMMAND ${CMAKE_COMMAND} -D "FILES=${members}" -D GROUP=${group} -P ${script}
      DEPENDS ${members} ${script}
      COMMENT "Grouping tests: ${name}"
      VERBATIM)
    target_sources(${target} PRIVATE ${group})
    math(EXPR first "${first} + ${size}")
    math(EXPR groups "${groups} - 1")
  endwhile()
endfunction()
