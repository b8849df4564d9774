# The programs of the unit tests. programs.cmake lists the tests that start real processes.
include(doctest.cmake)
include(groups.cmake)

file(GLOB kit_sources CONFIGURE_DEPENDS kit/*.cpp kit/hook/undescribed.cpp)
function(add_test_kit name)
  add_library(${name} STATIC main.cpp ${kit_sources})
  target_link_libraries(${name} PUBLIC nacre_http nacre_grpc nacre_dns nacre_outbound nacre_cli)
endfunction()
add_test_kit(nacre_test_kit)
# main.cpp contains doctest's implementation, but the precompiled header only its declarations.
set_source_files_properties(main.cpp kit/repository.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON
                                                                   SKIP_UNITY_BUILD_INCLUSION ON)
# The only file that depends on the path of the checkout, so that ccache can share all others.
set_source_files_properties(kit/repository.cpp PROPERTIES COMPILE_DEFINITIONS
                                                          NACRE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

# These tests use grpc++, which takes long to compile.
set(grpc_tests unit/grpc/link/cluster_link_test.cpp unit/grpc/grpc_hostile_test.cpp unit/net/http2_connection_test.cpp
               unit/grpc/recorded_grpc_test.cpp unit/grpc/sdk/password_login_test.cpp unit/net/http2/tls_test.cpp)
file(GLOB_RECURSE unit_tests CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
     unit/*_test.cpp simulation/*_test.cpp)
list(REMOVE_ITEM unit_tests ${grpc_tests})
set(seed_tests)
foreach(file ${unit_tests})
  file(STRINGS ${file} uses_seeds REGEX "under_seeds|is_long_run" LIMIT_COUNT 1)
  if(uses_seeds)
    list(APPEND seed_tests ${file})
  endif()
endforeach()

function(add_unit_program name)
  # The tests of the command line need all commands.
  add_executable(${name} ${ARGN} ../app/commands.cpp ../app/services_file.cpp ../app/store_commands.cpp)
  target_link_libraries(${name} PRIVATE nacre_test_kit protobuf::libprotobuf-lite)
endfunction()

# For scripts/test-one. A program of its own, so that nacre_tests is never incomplete.
set(NACRE_ONLY_TESTS "" CACHE STRING "regular expression for the files of nacre_selected_tests")
add_unit_program(nacre_selected_tests EXCLUDE_FROM_ALL)
if(NACRE_ONLY_TESTS)
  set(files ${unit_tests})
  list(FILTER files INCLUDE REGEX ${NACRE_ONLY_TESTS})
  add_test_groups(nacre_selected_tests selected ${files})
endif()

add_unit_program(nacre_tests)
# Each large folder has its own groups, so that a new file leaves those of other folders unchanged.
set(large_folders unit/actors unit/config unit/http unit/protocol)
set(remaining ${unit_tests})
foreach(folder simulation ${large_folders})
  set(files ${remaining})
  list(FILTER files INCLUDE REGEX ^${folder}/)
  list(FILTER remaining EXCLUDE REGEX ^${folder}/)
  get_filename_component(name ${folder} NAME)
  add_test_groups(nacre_tests ${name} ${files})
endforeach()
add_test_groups(nacre_tests other ${remaining})

add_executable(nacre_grpc_tests)
target_link_libraries(nacre_grpc_tests PRIVATE nacre_test_kit nacre_services)
add_test_groups(nacre_grpc_tests grpc ${grpc_tests})

# For long runs: only the files that do more in them, with optimised fixtures.
add_test_kit(nacre_seed_kit)
target_compile_definitions(nacre_seed_kit PUBLIC NACRE_LONG_RUN)
add_executable(nacre_seed_tests)
target_link_libraries(nacre_seed_tests PRIVATE nacre_seed_kit protobuf::libprotobuf-lite)
add_test_groups(nacre_seed_tests seeds ${seed_tests})

# Breaks the rules of Raft one by one. This needs a separate program, compiled with NACRE_BREAKABLE.
file(GLOB raft_sources CONFIGURE_DEPENDS ../raft/*.cpp)
add_executable(nacre_raft_mutations simulation/mutations/raft_mutations.cpp kit/raft_world.cpp
                                    ../actors/store/replaced_versions.cpp ../actors/store/replicated_import.cpp
                                    ../actors/store/replicated_release.cpp ../actors/store/replicated_sites.cpp
                                    ../actors/store/replicated_state.cpp ${raft_sources})
target_link_libraries(nacre_raft_mutations PRIVATE nacre_protocol)
target_compile_definitions(nacre_raft_mutations PRIVATE NACRE_BREAKABLE)

set(kit_users nacre_tests nacre_selected_tests nacre_grpc_tests)
compile_unoptimized(nacre_test_kit ${kit_users} nacre_raft_mutations)
target_compile_options(nacre_test_kit PUBLIC -pthread) # grpc++ adds it, and all users of the header must agree
share_precompiled_header(tests/pch.hpp nacre_test_kit ${kit_users})

set(units --source-file-exclude=*/simulation/*)
set(untimed --test-suite-exclude=timed)
set(bridges --source-file=*/simulation/bridge*)
set(clusters --source-file=*/simulation/* --source-file-exclude=*/simulation/bridge*)
# The longest tests come first, because a first run starts them in this order.
add_test(NAME short_simulation COMMAND nacre_tests ${clusters})
add_test(NAME simulated_clusters COMMAND nacre_tests ${clusters})
add_test(NAME simulated_bridges COMMAND nacre_tests ${bridges})
# One test for each large folder, so that they can use several cores.
set(other_units ${units})
foreach(folder ${large_folders})
  get_filename_component(name ${folder} NAME)
  add_test(NAME ${name}_unit COMMAND nacre_tests --source-file=*/${folder}/* ${untimed})
  set_tests_properties(${name}_unit PROPERTIES LABELS "unit;quick_unit" TIMEOUT 1800)
  string(APPEND other_units ,*/${folder}/*)
endforeach()
add_test(NAME unit COMMAND nacre_tests ${other_units} ${untimed})
add_test(NAME grpc_unit COMMAND nacre_grpc_tests ${untimed})
add_test(NAME raft_mutations COMMAND nacre_raft_mutations)
set_tests_properties(unit grpc_unit raft_mutations PROPERTIES LABELS "unit;quick_unit" TIMEOUT 1800)
set_tests_properties(raft_mutations PROPERTIES TIMEOUT 300)
# These judge speed, so they could fail on a busy machine.
add_test(NAME timed_unit COMMAND nacre_tests --test-suite=timed)
add_test(NAME timed_grpc_unit COMMAND nacre_grpc_tests --test-suite=timed)
set_tests_properties(timed_unit timed_grpc_unit PROPERTIES LABELS unit RUN_SERIAL ON TIMEOUT 600)
# With sanitizers, the complete simulations are too slow for the stage `quick`.
set_tests_properties(short_simulation PROPERTIES LABELS quick_unit TIMEOUT 1800 ENVIRONMENT SEEDS=1)
set_tests_properties(simulated_clusters simulated_bridges PROPERTIES LABELS unit TIMEOUT 1800)
add_test(NAME seeds_of_units COMMAND nacre_seed_tests ${units})
add_test(NAME seeds_of_bridges COMMAND nacre_seed_tests ${bridges})
add_test(NAME seeds_of_clusters COMMAND nacre_seed_tests ${clusters} "--test-suite-exclude=event pairs")
add_test(NAME seeds_of_pairs COMMAND nacre_seed_tests "--test-suite=event pairs")
set_tests_properties(seeds_of_units seeds_of_bridges seeds_of_clusters seeds_of_pairs PROPERTIES LABELS seeds
                                                                                                 TIMEOUT 1800)

include(runtime_example.cmake)
include(test_node.cmake)

add_executable(grpc_echo_server clients/grpc/echo_server.cpp)
target_link_libraries(grpc_echo_server PRIVATE nacre_grpc protobuf::libprotobuf-lite)

if(NACRE_CLIENT)
  add_executable(name_reader system/names/reader.cpp)
  target_link_libraries(name_reader PRIVATE nacre::client)
endif()

include(programs.cmake)

if(NACRE_FUZZ)
  add_subdirectory(fuzz)
endif()
