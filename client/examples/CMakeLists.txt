# The examples, compiled as in an application.
function(add_example name)
  add_executable(example_${name} ${name}.cpp)
  target_link_libraries(example_${name} PRIVATE nacre::client ${ARGN})
  set_target_properties(example_${name} PROPERTIES CXX_STANDARD 17 CXX_EXTENSIONS OFF)
endfunction()

add_example(provider)
add_example(consumer)
add_example(config_watch)
add_example(unit_test)
add_test(NAME client_example COMMAND example_unit_test)
set_tests_properties(client_example PROPERTIES LABELS client)

find_package(gRPC QUIET)
if(gRPC_FOUND)
  add_example(grpc_channel gRPC::grpc++)
endif()

add_library(example_brpc OBJECT brpc_naming_service.cpp)
target_link_libraries(example_brpc PRIVATE nacre::client)
target_include_directories(example_brpc SYSTEM PRIVATE brpc_declarations)
set_target_properties(example_brpc PROPERTIES CXX_STANDARD 17 CXX_EXTENSIONS OFF)
