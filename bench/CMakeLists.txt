add_executable(memory_parts memory_parts.cpp)
target_link_libraries(memory_parts PRIVATE nacre_node)
add_executable(udp_echo udp_echo.cpp)

# Runs each benchmark with small sizes, so that a change can't break it unnoticed.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME bench_memory_parts COMMAND memory_parts)
add_test(NAME bench_compare COMMAND Python3::Interpreter -m bench.compare --nacre $<TARGET_FILE:nacre> --rounds 1
                                    --services 100)
add_test(NAME bench_grpc_go COMMAND Python3::Interpreter -m bench.grpc_go --nacre $<TARGET_FILE:nacre> --rounds 1
                                    --clients 200)
add_test(NAME bench_figures COMMAND Python3::Interpreter -m bench.figures --nacre $<TARGET_FILE:nacre>
                                    --services 1000)
add_test(NAME bench_instructions COMMAND Python3::Interpreter -m bench.instructions --nacre $<TARGET_FILE:nacre>
                                         --rounds 1)
add_test(NAME bench_large_lists COMMAND Python3::Interpreter -m bench.large_lists --nacre $<TARGET_FILE:nacre>
                                        --instances 100 --subscribers 20 --rounds 1 --seconds 2)
add_test(NAME bench_replication COMMAND Python3::Interpreter -m bench.replication --nacre $<TARGET_FILE:nacre>
                                        --rounds 1 --seconds 1)
add_test(NAME bench_cluster COMMAND Python3::Interpreter -m bench.cluster --nacre $<TARGET_FILE:nacre> --rounds 1
                                    --seconds 1 --instances 1000 --grpc-services 20 --clients 150 --returning 100)
add_test(NAME bench_crowd_return COMMAND Python3::Interpreter -m bench.crowd_return --nacre $<TARGET_FILE:nacre>
                                         --rounds 1 --providers 120 --subscribers 60 --others 60 --users 3 --key-bits 2048)
add_test(NAME bench_arrivals COMMAND Python3::Interpreter -m bench.arrivals --nacre $<TARGET_FILE:nacre> --rounds 1
                                     --instances 120 --spread-ms 300)
add_test(NAME bench_config_growth COMMAND Python3::Interpreter -m bench.config_growth --nacre $<TARGET_FILE:nacre>
                                          --rounds 1 --configs 1000)
add_test(NAME bench_ten_million COMMAND Python3::Interpreter -m bench.ten_million --nacre $<TARGET_FILE:nacre>
                                        --instances 10000 --rounds 1 --seconds 1)
add_test(NAME bench_discovery COMMAND Python3::Interpreter -m bench.discovery --nacre $<TARGET_FILE:nacre>
                                      --echo $<TARGET_FILE:udp_echo> --streams 20 --rounds 1)
add_test(NAME bench_sites COMMAND Python3::Interpreter -m bench.sites --nacre $<TARGET_FILE:nacre> --services 1000
                                  --followers 2 --branches 3 --seconds 1)
add_test(NAME bench_operations COMMAND Python3::Interpreter -m bench.operations --nacre $<TARGET_FILE:nacre>
                                       --scale 0.02)
add_test(NAME bench_operations_loads COMMAND Python3::Interpreter -m bench.operations_loads --nacre $<TARGET_FILE:nacre>
                                             --scale 1 --skills 20 --seconds 1 --rounds 1)
set_tests_properties(bench_memory_parts bench_compare bench_figures bench_instructions bench_large_lists
                     bench_replication bench_cluster bench_crowd_return bench_arrivals bench_config_growth
                     bench_ten_million bench_discovery bench_sites bench_operations bench_operations_loads bench_grpc_go
                     PROPERTIES LABELS bench TIMEOUT 300 RUN_SERIAL ON WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
