# A node with hooks that kill actors, and list undescribed parameters.
add_executable(nacre_test_node ${CMAKE_SOURCE_DIR}/app/main.cpp ${CMAKE_CURRENT_LIST_DIR}/kit/hook/kill_actor.cpp
                               ${CMAKE_CURRENT_LIST_DIR}/kit/hook/undescribed.cpp)
target_link_libraries(nacre_test_node PRIVATE nacre_app)
target_compile_definitions(nacre_test_node PRIVATE NACRE_TEST_HOOK)
