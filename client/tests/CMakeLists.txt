include(${root}/tests/doctest.cmake)

# Unit tests, which also use internal code.
file(GLOB sources CONFIGURE_DEPENDS core/*.cpp io/*.cpp nacos1/*.cpp)
add_executable(nacre_client_tests)
include(${root}/tests/groups.cmake)
add_test_groups(nacre_client_tests client ${sources})
target_include_directories(nacre_client_tests PRIVATE .. .)
target_link_libraries(nacre_client_tests PRIVATE nacre_client_flags nacre_client_static)
if(TARGET nacre_wire)
  # In the root project, envelopes are compared with protobuf's.
  target_link_libraries(nacre_client_tests PRIVATE nacre_wire protobuf::libprotobuf-lite)
  target_compile_definitions(nacre_client_tests PRIVATE NACRE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
endif()
# With ccache, the paths of source files are relative to this folder.
add_test(NAME client_unit COMMAND nacre_client_tests --test-suite-exclude=timed WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
set_tests_properties(client_unit PROPERTIES LABELS "client;unit;quick_unit" TIMEOUT 1800)
# These judge speed, so they could fail on a busy machine.
add_test(NAME client_unit_timed COMMAND nacre_client_tests --test-suite=timed)
set_tests_properties(client_unit_timed PROPERTIES LABELS "client;unit" RUN_SERIAL ON TIMEOUT 600)

# Needs a real Nacos, so tests/system/peers/client_test.py runs it.
add_executable(nacre_client_scenarios core/main.cpp real/configs.cpp real/connections.cpp real/services.cpp)
target_link_libraries(nacre_client_scenarios PRIVATE nacre_client_flags nacre_client_static)

# Builds the library several times, and installs packages in a new system.
find_package(Python3 3.10 REQUIRED COMPONENTS Interpreter)
add_test(NAME client_users COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/users/run)
set_tests_properties(client_users PROPERTIES LABELS client TIMEOUT 1800)
