# Coverage-guided fuzzers, one per parser and one for whole requests: preset `fuzz`, clang only.
# `run SECONDS` builds and runs them all.
target_compile_options(nacre_flags INTERFACE
  -fsanitize=fuzzer-no-link
  -fsanitize-ignorelist=${CMAKE_CURRENT_SOURCE_DIR}/third_party.ignore
  -Wno-unknown-warning-option) # -Wshadow=local is g++'s

file(GLOB fuzzers CONFIGURE_DEPENDS *_fuzz.cpp)
foreach(source ${fuzzers})
  get_filename_component(name ${source} NAME_WE)
  add_executable(${name} EXCLUDE_FROM_ALL ${source})
  target_link_libraries(${name} PRIVATE nacre_http nacre_grpc nacre_dns nacre_outbound
                                        protobuf::libprotobuf-lite)
  target_link_options(${name} PRIVATE -fsanitize=fuzzer)
endforeach()
