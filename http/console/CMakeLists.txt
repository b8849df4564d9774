# Puts the web console into the program. Its sources are in console/.
set(NACRE_CONSOLE AUTO CACHE STRING
    "web console: AUTO (if npm is installed), ON, OFF, or a folder with a console that was built elsewhere")

set(sources ${CMAKE_SOURCE_DIR}/console)
# The folder with the files to embed, and what they depend on.
set(files ${CMAKE_CURRENT_BINARY_DIR}/files)
set(inputs)

# Sets `problem` if the console can't be built here.
function(find_npm)
  find_program(NPM npm)
  find_program(NODE NAMES node nodejs)
  if(NOT NPM OR NOT NODE)
    set(problem "npm is not installed" PARENT_SCOPE)
    return()
  endif()
  if(NOT EXISTS ${sources}/package-lock.json)
    set(problem "${sources} is missing" PARENT_SCOPE)
    return()
  endif()
  file(READ ${sources}/package.json package)
  string(JSON needed GET "${package}" engines node)
  string(REGEX MATCH "[0-9.]+" needed "${needed}")
  execute_process(COMMAND ${NODE} --version OUTPUT_VARIABLE version COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCH "[0-9.]+" version "${version}")
  if(version VERSION_LESS needed)
    set(problem "Node.js ${version} is installed, but ${needed} is needed" PARENT_SCOPE)
  endif()
endfunction()

if(NACRE_CONSOLE MATCHES "^(AUTO|ON)$")
  find_npm()
  if(problem AND NACRE_CONSOLE STREQUAL "ON")
    message(FATAL_ERROR "The web console can't be built: ${problem}")
  elseif(problem)
    message(NOTICE "The program gets no web console: ${problem}")
    set(files)
  endif()
elseif(NACRE_CONSOLE STREQUAL "OFF")
  set(files)
else()
  get_filename_component(files ${NACRE_CONSOLE} ABSOLUTE BASE_DIR ${CMAKE_SOURCE_DIR})
  if(NOT EXISTS ${files}/index.html)
    message(FATAL_ERROR "NACRE_CONSOLE must be AUTO, ON, OFF or a folder with a console: ${files} has no index.html")
  endif()
  file(GLOB inputs CONFIGURE_DEPENDS ${files}/*)
endif()

if(files AND NOT inputs)
  # Without node_modules, which a developer may have there.
  file(GLOB parts LIST_DIRECTORIES true CONFIGURE_DEPENDS ${sources}/*)
  list(REMOVE_ITEM parts ${sources}/node_modules)
  set(source_files)
  foreach(part ${parts})
    if(IS_DIRECTORY ${part})
      file(GLOB_RECURSE part CONFIGURE_DEPENDS ${part}/*)
    endif()
    list(APPEND source_files ${part})
  endforeach()
  set(inputs ${CMAKE_CURRENT_BINARY_DIR}/built)
  add_custom_command(
    OUTPUT ${inputs}
    COMMAND ${CMAKE_COMMAND} -D SOURCES=${sources} -D FILES=${files} -D NPM=${NPM} -D NODE=${NODE} -P
            ${CMAKE_CURRENT_SOURCE_DIR}/build.cmake
    COMMAND ${CMAKE_COMMAND} -E touch ${inputs}
    DEPENDS ${source_files} build.cmake
    COMMENT "Building the web console"
    VERBATIM)
  # build.cmake installs the packages there, which the console's unit tests need too.
  set(NACRE_CONSOLE_COPY ${CMAKE_CURRENT_BINARY_DIR}/source PARENT_SCOPE)
endif()

set(embedded ${CMAKE_CURRENT_BINARY_DIR}/console_files.cpp)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -D FILES=${files} -D OUTPUT=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${inputs} embed.cmake ${CMAKE_SOURCE_DIR}/cmake/embed_compressed.cmake
  COMMENT "Embedding the web console"
  VERBATIM)
add_library(nacre_console STATIC ${embedded})
target_link_libraries(nacre_console PRIVATE nacre_flags)

# For the copyright file of the package.
set(NACRE_CONSOLE_FILES ${files} PARENT_SCOPE)
