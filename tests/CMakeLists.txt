# Tests that don't start a node.
add_library(nacre_test_kit STATIC main.cpp kit/actor_tree.cpp kit/nacos_model.cpp kit/raft_world.cpp
                                  kit/simulated_cluster.cpp kit/simulated_network.cpp)
target_link_libraries(nacre_test_kit PUBLIC nacre_http nacre_probe nacre_grpc nacre_bridge nacre_cli)
if(NACRE_SANITIZE)
  target_compile_definitions(nacre_test_kit PUBLIC NACRE_SANITIZED)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Saves a third of the compile time of large tests.
  target_compile_options(nacre_test_kit PUBLIC -fpch-instantiate-templates)
endif()
target_precompile_headers(nacre_test_kit PRIVATE <tests/pch.hpp>)
# main.cpp contains doctest's implementation, but the precompiled header only its declarations.
set_source_files_properties(main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

# These tests use grpc++, which takes long to compile.
set(grpc_tests unit/grpc/link/cluster_link_test.cpp unit/grpc/grpc_hostile_test.cpp unit/net/http2_connection_test.cpp
               unit/grpc/recorded_grpc_test.cpp unit/grpc/sdk/password_login_test.cpp unit/net/http2/tls_test.cpp)
file(GLOB_RECURSE unit_tests CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
     unit/*_test.cpp simulation/*_test.cpp)
list(REMOVE_ITEM unit_tests ${grpc_tests})
set(NACRE_ONLY_TESTS "" CACHE STRING "regular expression: nacre_tests has only the files that match it")
if(NACRE_ONLY_TESTS)
  list(FILTER unit_tests INCLUDE REGEX ${NACRE_ONLY_TESTS})
endif()
# The tests of the command line need all commands.
add_executable(nacre_tests ${unit_tests} ../app/store_commands.cpp)
add_executable(nacre_grpc_tests ${grpc_tests})
target_link_libraries(nacre_tests PRIVATE nacre_test_kit protobuf::libprotobuf-lite)
target_link_libraries(nacre_grpc_tests PRIVATE nacre_test_kit nacre_services)
target_precompile_headers(nacre_tests REUSE_FROM nacre_test_kit)
# These tests need their own precompiled header, because grpc++ adds -pthread.
target_precompile_headers(nacre_grpc_tests PRIVATE <tests/pch.hpp>)
# Only these tests read source files. With the path, ccache can't share them between checkouts.
set_source_files_properties(simulation/actor_tree_test.cpp unit/actors/bridge/nacos_messages_test.cpp
                            unit/grpc/recorded_grpc_test.cpp
                            unit/http/api/api_reference_test.cpp unit/raft/scenarios_test.cpp
                            unit/tidy_test.cpp PROPERTIES
                            COMPILE_DEFINITIONS NACRE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
foreach(program nacre_test_kit nacre_tests nacre_grpc_tests)
  # Many test files define helpers with the same name.
  set_target_properties(${program} PROPERTIES UNITY_BUILD OFF)
endforeach()
# Simulations can run in parallel with the other tests, as both use virtual time.
add_test(NAME unit COMMAND nacre_tests --source-file-exclude=*/simulation/*)
add_test(NAME simulation COMMAND nacre_tests --source-file=*/simulation/*)
add_test(NAME grpc_unit COMMAND nacre_grpc_tests)
set_tests_properties(unit simulation grpc_unit PROPERTIES LABELS unit TIMEOUT 1800)

# Breaks the rules of Raft one by one. This needs a separate program, compiled with NACRE_BREAKABLE.
file(GLOB raft_sources CONFIGURE_DEPENDS ../raft/*.cpp)
add_executable(nacre_raft_mutations simulation/mutations/raft_mutations.cpp kit/raft_world.cpp
                                    ../actors/store/replicated_state.cpp ${raft_sources})
target_link_libraries(nacre_raft_mutations PRIVATE nacre_protocol)
target_compile_definitions(nacre_raft_mutations PRIVATE NACRE_BREAKABLE)
add_test(NAME raft_mutations COMMAND nacre_raft_mutations)
set_tests_properties(raft_mutations PROPERTIES LABELS unit TIMEOUT 300)

# A node with a hook that kills actors.
add_executable(nacre_test_node ../app/main.cpp kit/hook/kill_actor.cpp)
target_link_libraries(nacre_test_node PRIVATE nacre_app)
target_compile_definitions(nacre_test_node PRIVATE NACRE_TEST_HOOK)

find_package(Python3 3.10 REQUIRED COMPONENTS Interpreter)
set(here ${CMAKE_CURRENT_SOURCE_DIR})

# Tests with real processes. They depend on real time, so no other test runs in parallel.
add_test(NAME process COMMAND Python3::Interpreter ${here}/system/process/run --nacre $<TARGET_FILE:nacre>
                              --test-node $<TARGET_FILE:nacre_test_node>)
set(play Python3::Interpreter ${here}/system/recorded/play)
set(recorded $<TARGET_FILE:nacre> ${here}/system/recorded/nacos-2.5.1/v1 ${here}/system/recorded/nacos-2.5.1/v2
             ${here}/system/recorded/nacos-3.0.3/v3)
add_test(NAME recorded_http COMMAND ${play} ${recorded})
# The same with a restart after each step, and with three nodes that get the steps in turn.
add_test(NAME recorded_stops COMMAND ${play} --restarts stop ${recorded})
add_test(NAME recorded_kills COMMAND ${play} --restarts kill ${recorded})
add_test(NAME recorded_cluster COMMAND ${play} --nodes 3 ${recorded})
# Logins, users and permissions.
set(scenarios ${here}/system/recorded)
add_test(NAME recorded_auth COMMAND ${play} --auth $<TARGET_FILE:nacre> ${scenarios}/nacos-2.5.1/auth
                                    ${scenarios}/nacos-2.5.1/auth-off ${scenarios}/nacos-3.0.3/auth
                                    ${scenarios}/nacos-3.0.3/auth-default)
# The service discovery of Prometheus.
add_test(NAME recorded_metrics COMMAND ${play} $<TARGET_FILE:nacre> ${scenarios}/nacos-2.5.1/metrics
                                       ${scenarios}/nacos-3.0.3/metrics)
# Configurations. Only with three nodes or restarts if nobody listens to changes.
set(configs $<TARGET_FILE:nacre> ${scenarios}/nacos-2.5.1/config-v1 ${scenarios}/nacos-2.5.1/config-v2
            ${scenarios}/nacos-3.0.3/config-v3)
add_test(NAME recorded_configs COMMAND ${play} --config ${configs})
add_test(NAME recorded_configs_kills COMMAND ${play} --config --restarts kill ${configs})
add_test(NAME recorded_configs_cluster COMMAND ${play} --config --nodes 3 ${configs})
# These use a new random seed each time, and print it.
add_test(NAME hostile COMMAND Python3::Interpreter ${here}/system/hostile/hostile_test.py
                              --nacre $<TARGET_FILE:nacre>)
add_test(NAME hostile_grpc COMMAND Python3::Interpreter ${here}/system/hostile/grpc_hostile_test.py
                                   --nacre $<TARGET_FILE:nacre>)
# Measures memory and response times of a node while one client floods it, and 10 s later.
add_test(NAME bounds COMMAND Python3::Interpreter ${here}/system/hostile/bounds_test.py
                             --nacre $<TARGET_FILE:nacre>)
add_test(NAME flapping COMMAND Python3::Interpreter ${here}/system/churn/flapping_test.py
                               --nacre $<TARGET_FILE:nacre>)
set_tests_properties(process recorded_http recorded_stops recorded_kills recorded_cluster
                     recorded_auth recorded_metrics recorded_configs recorded_configs_kills recorded_configs_cluster
                     hostile hostile_grpc bounds flapping
                     PROPERTIES LABELS process TIMEOUT 300 RUN_SERIAL ON)

# Three nodes in separate network namespaces. Exit code 77 means that a test was skipped, here
# because the machine doesn't allow network namespaces.
add_test(NAME cluster COMMAND Python3::Interpreter ${here}/system/cluster/cluster_test.py
                              --nacre $<TARGET_FILE:nacre>)
set_tests_properties(cluster PROPERTIES LABELS process TIMEOUT 400 RUN_SERIAL ON
                                        SKIP_RETURN_CODE 77)

# The variables, mounts and probes of the examples for Nacos' container image.
add_test(NAME container COMMAND Python3::Interpreter ${here}/system/container/container_test.py
                                --nacre $<TARGET_FILE:nacre>)
set_tests_properties(container PROPERTIES LABELS process TIMEOUT 600 RUN_SERIAL ON
                                          SKIP_RETURN_CODE 77)

# Restarts, scales and upgrades a cluster like a Kubernetes StatefulSet. The full version has more
# scenarios and uses real SDKs. If $NACRE_PREVIOUS is set, it upgrades from that program.
set(statefulset Python3::Interpreter ${here}/system/cluster/statefulset_test.py --nacre
                $<TARGET_FILE:nacre>)
add_test(NAME statefulset COMMAND ${statefulset})
add_test(NAME statefulset_full COMMAND ${statefulset} --full --build
                                       ${CMAKE_SOURCE_DIR}/build/interop)
set_tests_properties(statefulset PROPERTIES LABELS process TIMEOUT 300)
set_tests_properties(statefulset_full PROPERTIES LABELS "interop;full" TIMEOUT 1800)
set_tests_properties(statefulset statefulset_full PROPERTIES RUN_SERIAL ON SKIP_RETURN_CODE 77)

# The same nodes with a name server like that of Kubernetes, or with Nacos' peer-finder.
add_test(NAME kubernetes COMMAND Python3::Interpreter ${here}/system/cluster/kubernetes_test.py
                                 --nacre $<TARGET_FILE:nacre>)
set_tests_properties(kubernetes PROPERTIES LABELS process TIMEOUT 600 RUN_SERIAL ON
                                           SKIP_RETURN_CODE 77)
# Installs a validator. Skipped without helm.
add_test(NAME manifests COMMAND Python3::Interpreter ${here}/system/cluster/manifests_test.py
                                --build ${CMAKE_SOURCE_DIR}/build/manifests)
set_tests_properties(manifests PROPERTIES LABELS "interop;full" TIMEOUT 900 SKIP_RETURN_CODE 77)

# Chromium uses the web console of one node, or of three nodes with very many services. Skipped
# without Chromium or npm. The first run installs npm packages.
set(console Python3::Interpreter ${here}/system/console/console_test.py --nacre $<TARGET_FILE:nacre>)
add_test(NAME console COMMAND ${console} --build ${CMAKE_SOURCE_DIR}/build/browser)
add_test(NAME console_full COMMAND ${console} --full --build ${CMAKE_SOURCE_DIR}/build/browser)
set_tests_properties(console PROPERTIES LABELS process TIMEOUT 600)
set_tests_properties(console_full PROPERTIES LABELS full TIMEOUT 3600)
set_tests_properties(console console_full PROPERTIES RUN_SERIAL ON SKIP_RETURN_CODE 77)

# Reviews of configurations on three nodes. It waits for the times of scheduled drafts.
add_test(NAME review COMMAND Python3::Interpreter ${here}/system/review/review_test.py
                             --nacre $<TARGET_FILE:nacre>)
set_tests_properties(review PROPERTIES LABELS "process;full" TIMEOUT 600 RUN_SERIAL ON)

# A real Prometheus scrapes three nodes and raises alerts. Skipped without Prometheus.
add_test(NAME prometheus COMMAND Python3::Interpreter ${here}/system/monitoring/prometheus_test.py
                                 --nacre $<TARGET_FILE:nacre>)
set_tests_properties(prometheus PROPERTIES LABELS "process;full" TIMEOUT 900 RUN_SERIAL ON
                                           SKIP_RETURN_CODE 77)

# Logins at a real OpenLDAP and at an OIDC provider, also in Chromium. Skipped without slapd or
# Python's cryptography.
add_test(NAME logins COMMAND Python3::Interpreter ${here}/system/logins/logins_test.py
                             --nacre $<TARGET_FILE:nacre> --build ${CMAKE_SOURCE_DIR}/build/browser)
set_tests_properties(logins PROPERTIES LABELS "process;full" TIMEOUT 1200 RUN_SERIAL ON
                                       SKIP_RETURN_CODE 77)

# Runs the commands in the guides of docs/. Skipped like `cluster`.
add_test(NAME guides COMMAND Python3::Interpreter ${here}/system/guides/guides_test.py
                             --nacre $<TARGET_FILE:nacre>)
set_tests_properties(guides PROPERTIES LABELS "process;full" TIMEOUT 600 RUN_SERIAL ON
                                       SKIP_RETURN_CODE 77)

# Checks with porcupine that reads and writes are linearizable. Also skipped without Go.
add_test(NAME linearizable COMMAND Python3::Interpreter ${here}/system/linearizable/linearizable_test.py
                                   --nacre $<TARGET_FILE:nacre> --reads linearizable
                                   --build ${CMAKE_SOURCE_DIR}/build/linearizable)
add_test(NAME linearizable_configs
         COMMAND Python3::Interpreter ${here}/system/linearizable/linearizable_test.py --nacre
                 $<TARGET_FILE:nacre> --subject configs --build ${CMAKE_SOURCE_DIR}/build/linearizable)
set_tests_properties(linearizable linearizable_configs
                     PROPERTIES LABELS process TIMEOUT 200 RUN_SERIAL ON SKIP_RETURN_CODE 77)

# Real SDKs. Skipped if the machine has the tools for none of them. The first run takes long, because
# it installs them.
add_test(NAME interop COMMAND Python3::Interpreter ${here}/clients/sdks/run --nacre
                              $<TARGET_FILE:nacre> --build ${CMAKE_SOURCE_DIR}/build/interop)
set_tests_properties(interop PROPERTIES LABELS interop TIMEOUT 1200 RUN_SERIAL ON
                                        SKIP_RETURN_CODE 77)

# Replaces all nodes of a cluster while real SDKs use it. If $NACRE_PREVIOUS is set, it first upgrades
# them from that program.
add_test(NAME upgrade COMMAND Python3::Interpreter ${here}/clients/sdks/upgrade_test.py --nacre
                              $<TARGET_FILE:nacre> --build ${CMAKE_SOURCE_DIR}/build/interop)
set_tests_properties(upgrade PROPERTIES LABELS "interop;full" TIMEOUT 1200 RUN_SERIAL ON
                                        SKIP_RETURN_CODE 77)

# Applications with real SDKs move to nacre one by one, and back, with a bridge between both sides.
add_test(NAME migration COMMAND Python3::Interpreter ${here}/clients/sdks/migration_test.py --nacre
                                $<TARGET_FILE:nacre> --build ${CMAKE_SOURCE_DIR}/build/interop)
set_tests_properties(migration PROPERTIES LABELS "interop;full" TIMEOUT 1200 RUN_SERIAL ON
                                          SKIP_RETURN_CODE 77)

# Real SDKs publish and find MCP servers and agents. Skipped and installed like the others.
add_test(NAME ai COMMAND Python3::Interpreter ${here}/clients/sdks/ai_test.py --nacre $<TARGET_FILE:nacre>
                         --build ${CMAKE_SOURCE_DIR}/build/interop)
set_tests_properties(ai PROPERTIES LABELS "interop;full" TIMEOUT 900 RUN_SERIAL ON SKIP_RETURN_CODE 77)

# Java clients use fuzzy watches, labels and metrics of configurations. Skipped and installed like the others.
add_test(NAME java_configs COMMAND Python3::Interpreter ${here}/clients/sdks/configs_test.py --nacre
                                   $<TARGET_FILE:nacre> --build ${CMAKE_SOURCE_DIR}/build/interop)
set_tests_properties(java_configs PROPERTIES LABELS "interop;full" TIMEOUT 900 RUN_SERIAL ON SKIP_RETURN_CODE 77)

# The commands of docs/migration.md, and a bridge to Nacos during outages.
add_test(NAME bridge_commands COMMAND Python3::Interpreter ${here}/system/bridge/commands_test.py --nacre
                                      $<TARGET_FILE:nacre>)
add_test(NAME bridge_outages COMMAND Python3::Interpreter ${here}/system/bridge/outages_test.py --nacre
                                     $<TARGET_FILE:nacre>)
set_tests_properties(bridge_commands bridge_outages PROPERTIES LABELS "process;full" TIMEOUT 900 RUN_SERIAL ON)

# Clients that use other gRPC libraries, and h2spec, which tests the HTTP/2 server. Skipped and
# installed like the SDKs.
add_executable(grpc_echo_server clients/grpc/echo_server.cpp)
target_link_libraries(grpc_echo_server PRIVATE nacre_grpc protobuf::libprotobuf-lite)
add_test(NAME grpc_stacks
         COMMAND Python3::Interpreter ${here}/clients/grpc/run --nacre $<TARGET_FILE:nacre>
                 --echo-server $<TARGET_FILE:grpc_echo_server>
                 --build ${CMAKE_SOURCE_DIR}/build/grpc_stacks)
set_tests_properties(grpc_stacks PROPERTIES LABELS interop TIMEOUT 900 RUN_SERIAL ON
                                            SKIP_RETURN_CODE 77)

# Installation as a Debian package, which is skipped without root or mmdebstrap, and from a clone.
add_test(NAME package COMMAND Python3::Interpreter ${here}/system/package/package_test.py --build
                              ${CMAKE_BINARY_DIR})
add_test(NAME clone COMMAND ${here}/system/package/clone_test ${CMAKE_SOURCE_DIR})
set_tests_properties(package clone PROPERTIES LABELS "package;full" TIMEOUT 1800 RUN_SERIAL ON
                                              SKIP_RETURN_CODE 77)

# Only scripts/test --full runs these.
set_tests_properties(recorded_stops hostile_grpc bounds flapping kubernetes linearizable linearizable_configs
                     PROPERTIES LABELS "process;full")
set_tests_properties(interop grpc_stacks PROPERTIES LABELS "interop;full")

if(NACRE_FUZZ)
  add_subdirectory(fuzz)
endif()
