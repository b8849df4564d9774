# A node with a hook that kills actors.
add_executable(nacre_test_node ${CMAKE_SOURCE_DIR}/app/main.cpp ${CMAKE_CURRENT_LIST_DIR}/kit/hook/kill_actor.cpp)
target_link_libraries(nacre_test_node PRIVATE nacre_app)
target_compile_definitions(nacre_test_node PRIVATE NACRE_TEST_HOOK)
