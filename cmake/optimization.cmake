# Spends the compiler's time on the code that frequent requests run. docs/architecture.md has the
# reasons, and bench/instructions.py shows the effect of a change.

# Large units compile common headers and templates less often. But an edit rebuilds its whole unit,
# and g++ needs much memory for one.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT CMAKE_BUILD_TYPE STREQUAL Debug)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 0) # one unit for each target
else()
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 32)
endif()

# These folders are compiled for size and build time, because no frequent request runs them...
set(rare_code
    actors/access/ actors/ai/ actors/bridge/ actors/health/ actors/import/ actors/node/ actors/review/
    actors/sites/ actors/store/ actors/xds/
    app/ cli/ client/ config/ http/api/ http/metrics/ http/openapi/ http/status/ import/ outbound/
    protocol/bridge/ protocol/identity/ protocol/import/ protocol/review/)
# ...except for these files, which get -O2 like all unlisted code.
set(frequent_code
    "actors/access/(audit_log|authenticate)" "actors/ai/(ai_store|mcp_queries)"
    "http/api/configs/(config_call|config_query|configs)"
    "http/api/naming/(beat|instance_form|instances|service_lookup)"
    http/api/spring_parameters
    http/metrics/request_metrics "import/sql_(input|lexer)")

# clang's -Oz is what g++ calls -Os: it inlines only what makes the code smaller.
function(compile_for_size target)
  target_compile_options(${target} PRIVATE $<IF:$<CXX_COMPILER_ID:Clang>,-Oz,-Os> -g0)
endfunction()

# For the code of tests, which would take longer to optimise than to run.
function(compile_unoptimized)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE -O0 -U_FORTIFY_SOURCE)
  endforeach()
endfunction()

# add_optimized_library(TARGET SOURCE...)
# Adds a static library. If it has both kinds of code, TARGET_rare compiles the rare code.
function(add_optimized_library target)
  if(NOT CMAKE_BUILD_TYPE STREQUAL RelWithDebInfo OR NACRE_FUZZ)
    add_library(${target} STATIC ${ARGN})
    return()
  endif()
  split_by_use(${ARGN})
  if(NOT frequent)
    add_library(${target} STATIC ${rare})
    compile_for_size(${target})
  else()
    add_library(${target} STATIC ${frequent})
    # In large units, g++ would stop inlining before it reaches all small functions.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=70>)
    set_property(GLOBAL APPEND PROPERTY frequent_objects $<TARGET_OBJECTS:${target}>)
    if(rare)
      add_library(${target}_rare OBJECT ${rare})
      compile_for_size(${target}_rare)
      target_link_libraries(${target}_rare PRIVATE $<TARGET_PROPERTY:${target},LINK_LIBRARIES>)
      target_sources(${target} PRIVATE $<TARGET_OBJECTS:${target}_rare>)
    endif()
  endif()
endfunction()

# Divides these sources into the variables `rare` and `frequent`.
function(split_by_use)
  list(JOIN rare_code | rare_expression)
  list(JOIN frequent_code | frequent_expression)
  set(rare)
  set(frequent)
  foreach(source ${ARGN})
    cmake_path(ABSOLUTE_PATH source)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE path)
    if(path MATCHES "^(${rare_expression})" AND NOT path MATCHES "^(${frequent_expression})\\.cpp")
      list(APPEND rare ${source})
    else()
      list(APPEND frequent ${source})
    endif()
  endforeach()
  set(rare ${rare} PARENT_SCOPE)
  set(frequent ${frequent} PARENT_SCOPE)
endfunction()

# Of the copies of an inline function or a template, the linker keeps the first one.
function(link_frequent_code_first program)
  get_property(objects GLOBAL PROPERTY frequent_objects)
  target_sources(${program} PRIVATE ${objects})
endfunction()
