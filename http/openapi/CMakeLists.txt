# Puts the descriptions of the calls into the program.
file(GLOB files CONFIGURE_DEPENDS data/*.yaml)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/data_files.cpp)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -D OUTPUT=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${files} data embed.cmake ${CMAKE_SOURCE_DIR}/cmake/embed_compressed.cmake
  COMMENT "Embedding the descriptions of the API"
  VERBATIM)
add_library(nacre_openapi_data STATIC ${embedded})
target_link_libraries(nacre_openapi_data PRIVATE nacre_flags)
