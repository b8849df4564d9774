cmake_minimum_required(VERSION 4.4)

# This header has the only copy of the version, so that a new one changes only few files.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS config/version.hpp)
file(STRINGS config/version.hpp version REGEX "^#define NACRE_VERSION")
string(REGEX MATCH "[0-9.]+[^\"]*" NACRE_VERSION "${version}")
string(REGEX MATCH "^[0-9.]+" version "${NACRE_VERSION}")
project(nacre VERSION ${version} LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # nacre has none, and the scan would prevent unity builds
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

set(NACRE_SANITIZE "" CACHE STRING "sanitizers to build with, e.g. address,undefined")
# Off by default, because a newer compiler may have new warnings. See scripts/build.
option(NACRE_WERROR "treat warnings as errors" OFF)
option(NACRE_FUZZ "build the coverage-guided fuzzers (clang only)" OFF)
set(NACRE_ARCH "" CACHE STRING "amd64 or arm64: the static binary, with packaging/portable/toolchain.cmake")

include(cmake/standard_library.cmake)

# Let all checkouts share what ccache has stored, whatever their path, and with or without
# NACRE_WERROR. The last option is necessary for precompiled headers.
find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER
      ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_IGNOREOPTIONS=-Werror
      CCACHE_SLOPPINESS=pch_defines,time_macros,locale ${CCACHE})
endif()

# Compilers allocate many small objects, and are faster with jemalloc and huge pages.
find_library(COMPILER_ALLOCATOR libjemalloc.so.2)
if(COMPILER_ALLOCATOR AND NOT CMAKE_CROSSCOMPILING)
  list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env LD_PRELOAD=${COMPILER_ALLOCATOR} MALLOC_CONF=thp:always)
endif()

# Frame pointers make it possible to profile a running node, and cost little.
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1 -fno-omit-frame-pointer -DNDEBUG")
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g1 -fno-omit-frame-pointer")
add_compile_options($<$<CXX_COMPILER_ID:Clang>:-fdebug-default-version=4>) # Valgrind can't read clang's DWARF 5
add_link_options(-Wl,--gc-sections)

# Make memory errors harder to exploit: random addresses, read-only tables of functions, and checks
# of stack frames and copies.
include(CheckCXXCompilerFlag)
if(NOT NACRE_SANITIZE AND NOT NACRE_FUZZ)
  # CMAKE_POSITION_INDEPENDENT_CODE would compile libraries with -fPIC, which is slower.
  add_compile_options(-fPIE -fstack-protector)
  # All symbols are resolved at the start, so calls of libraries need no jump through the PLT.
  add_compile_options(-fno-plt)
  # jemalloc frees faster if it gets the size. g++ does this by default.
  add_compile_options(-fsized-deallocation)
  check_cxx_compiler_flag(-fcf-protection HAS_CF_PROTECTION)
  if(HAS_CF_PROTECTION)
    add_compile_options(-fcf-protection)
  endif()
  string(APPEND CMAKE_CXX_FLAGS_RELWITHDEBINFO " -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2")
  add_link_options(-Wl,-z,relro,-z,now,-z,noexecstack)
  if(NOT NACRE_ARCH)
    add_link_options(-pie)
  endif()
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    add_link_options(-Wl,-z,pack-relative-relocs) # makes the program smaller
  endif()
endif()
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
  # With the first two, nodes compute the same results as those on x86-64.
  add_compile_options(-fsigned-char -ffp-contract=off -mbranch-protection=standard -Wno-psabi)
endif()
if(NACRE_SANITIZE)
  # Without `vptr`, because CAF's queues cast their sentinel node to the type of the other nodes.
  # Without the pointer checks, because they double the compile time, and AddressSanitizer finds
  # invalid pointers too.
  add_compile_options(-fsanitize=${NACRE_SANITIZE} -fno-sanitize-recover=all
                      -fno-sanitize=vptr,null,alignment,object-size)
  add_link_options(-fsanitize=${NACRE_SANITIZE})
  if(NACRE_SANITIZE MATCHES thread)
    add_compile_options(-Wno-tsan) # Asio uses memory fences, which ThreadSanitizer doesn't support
  endif()
endif()

find_package(Threads REQUIRED)
find_package(Boost 1.74 CONFIG REQUIRED)
find_package(spdlog REQUIRED)
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND fmt_VERSION_MAJOR EQUAL 10)
  add_compile_definitions(FMT_CONSTEVAL=) # clang rejects that version's check of its own format strings
endif()
find_package(simdjson REQUIRED)
find_package(ZLIB REQUIRED)
find_package(SQLite3 3.35 REQUIRED) # RETURNING
find_package(CLI11 REQUIRED)
find_package(Protobuf REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_library(CRYPT crypt REQUIRED)
find_path(NGHTTP2_INCLUDE nghttp2/nghttp2.h REQUIRED)
find_library(NGHTTP2 nghttp2 REQUIRED)
find_path(YAML_INCLUDE yaml-cpp/yaml.h REQUIRED)
find_library(YAML yaml-cpp REQUIRED)
find_path(LIBYAML_INCLUDE yaml.h REQUIRED)
find_library(LIBYAML yaml REQUIRED)
find_path(EXPAT_INCLUDE expat.h REQUIRED)
find_library(EXPAT expat REQUIRED)
find_path(ZIP_INCLUDE zip.h REQUIRED)
find_library(ZIP zip REQUIRED)
if(NACRE_ARCH) # a static library doesn't bring the libraries that it uses
  find_library(BZIP2 bz2 REQUIRED)
  list(APPEND ZIP ${BZIP2})
endif()
find_path(PROMETHEUS_INCLUDE prometheus/text_serializer.h REQUIRED)
find_library(PROMETHEUS prometheus-cpp-core REQUIRED)
find_path(CAF_INCLUDE caf/all.hpp REQUIRED)
find_library(CAF_CORE caf_core REQUIRED)
find_path(SODIUM_INCLUDE sodium.h REQUIRED) # for the ed25519 login of MariaDB
find_library(SODIUM sodium REQUIRED)
find_path(LDAP_INCLUDE openldap.h REQUIRED)
find_library(LDAP ldap REQUIRED)
find_library(LBER lber REQUIRED)

# Stops with one line if an installed library lacks something that nacre uses. Otherwise, the build
# would fail much later with many errors, or the program would not start.
function(require_library name include library code)
  set(CMAKE_REQUIRED_INCLUDES ${include})
  set(CMAKE_REQUIRED_LIBRARIES ${library})
  string(MAKE_C_IDENTIFIER "FITS ${name}" result)
  check_cxx_source_compiles("${code}" ${result})
  if(NOT ${result})
    unset(${result} CACHE) # so that the next run checks again
    message(FATAL_ERROR "nacre needs ${name}: ${library} or its headers don't fit")
  endif()
endfunction()

# nacre uses internal types of CAF, which exist only in these versions.
require_library("CAF 0.17, at least 0.17.6" ${CAF_INCLUDE} ${CAF_CORE} "
  #include <caf/config.hpp>
  static_assert(CAF_VERSION >= 1706 && CAF_VERSION < 1800);
  int main() {}")
# The newest functions in use, and some that nghttp2 has deprecated.
require_library("nghttp2 1.20 or later" ${NGHTTP2_INCLUDE} ${NGHTTP2} "
  #include <nghttp2/nghttp2.h>
  template <class... F> int number_of(F*... functions) { return ((functions != nullptr) + ...); }
  int main() {
    return number_of(nghttp2_option_set_max_deflate_dynamic_table_size,
                     nghttp2_option_set_no_closed_streams, nghttp2_session_mem_recv,
                     nghttp2_session_mem_send, nghttp2_submit_request, nghttp2_submit_response);
  }")

# Compiler options of all targets. Third-party headers are included as system headers, without
# warnings.
add_library(nacre_flags INTERFACE)
target_compile_options(nacre_flags INTERFACE -Wall -Wextra -Wpedantic $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>
                                           $<$<BOOL:${NACRE_WERROR}>:-Werror>)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # g++ 12 wrongly reports uninitialised shared pointers in aggregates.
  target_compile_options(nacre_flags INTERFACE -Wno-maybe-uninitialized)
  # By default, g++ collects its garbage many times for each unit, and frees little.
  target_compile_options(nacre_flags INTERFACE --param=ggc-min-heapsize=655360)
  if(CMAKE_UNITY_BUILD)
    # g++ takes anonymous namespaces of the combined files for those of headers.
    target_compile_options(nacre_flags INTERFACE -Wno-subobject-linkage)
  endif()
endif()
target_include_directories(nacre_flags INTERFACE ${CMAKE_SOURCE_DIR})
target_compile_definitions(
  nacre_flags
  INTERFACE # nacre uses no coroutines, and Boost 1.74 forgets to include <utility> for them.
            BOOST_ASIO_DISABLE_CO_AWAIT)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_compile_options(nacre_flags INTERFACE -Wno-gnu-zero-variadic-macro-arguments)
  # clang also reports what the templates of Beast use. scripts/lint asks g++ instead.
  target_compile_options(nacre_flags INTERFACE -Wno-deprecated-declarations)
endif()

include(cmake/optimization.cmake)
include(cmake/precompiled_header.cmake)

# Each folder is a library that links only libraries below it.
function(nacre_library name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.cpp)
  # main.cpp is compiled a second time for tests, with a hook.
  list(REMOVE_ITEM sources ${CMAKE_SOURCE_DIR}/app/main.cpp)
  add_optimized_library(nacre_${name} ${sources})
  target_link_libraries(nacre_${name} PUBLIC nacre_flags ${ARGN})
endfunction()

# The only file that depends on the commit, so that ccache can reuse all others.
set(commit_file ${CMAKE_BINARY_DIR}/generated/build_commit.cpp)
add_custom_target(
  nacre_commit_file
  COMMAND ${CMAKE_COMMAND} -D SOURCE=${CMAKE_SOURCE_DIR} -D FILE=${commit_file} -P
          ${CMAKE_SOURCE_DIR}/config/build_commit.cmake
  BYPRODUCTS ${commit_file})
add_library(nacre_commit STATIC ${commit_file})
add_dependencies(nacre_commit nacre_commit_file)
target_link_libraries(nacre_commit PRIVATE nacre_flags)

nacre_library(config CLI11::CLI11 nacre_commit)
nacre_library(containers Boost::headers)
nacre_library(protocol nacre_config nacre_containers simdjson::simdjson OpenSSL::Crypto ${CRYPT}
              ${SODIUM} ${LIBYAML} ${EXPAT} ZLIB::ZLIB)
target_include_directories(nacre_protocol SYSTEM PRIVATE ${SODIUM_INCLUDE} ${LIBYAML_INCLUDE} ${EXPAT_INCLUDE})
if(NACRE_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # RapidJSON adds offsets to null pointers.
  target_compile_options(nacre_protocol PRIVATE -fno-sanitize=pointer-overflow)
endif()
nacre_library(logging nacre_protocol spdlog::spdlog Threads::Threads)
nacre_library(raft nacre_protocol)
include(import/gbk_table.cmake)
nacre_library(import nacre_protocol nacre_gbk_table Boost::headers ${YAML} ${ZIP})
nacre_library(actors nacre_raft nacre_logging ${CAF_CORE} SQLite3::SQLite3 Threads::Threads)
nacre_library(net nacre_logging ${NGHTTP2} OpenSSL::SSL ZLIB::ZLIB Boost::headers
              Threads::Threads)
add_subdirectory(http/openapi openapi)
nacre_library(http nacre_actors nacre_import nacre_net nacre_openapi_data Boost::headers ${PROMETHEUS})
nacre_library(cli nacre_import nacre_net CLI11::CLI11)
nacre_library(dns nacre_actors nacre_net Boost::headers Threads::Threads)

# Code that protoc generates. It is included as a system header, because it causes warnings.
set(generated ${CMAKE_BINARY_DIR}/generated)
set(protoc ${CMAKE_COMMAND} -E make_directory ${generated} COMMAND protobuf::protoc --cpp_out=${generated}
           -I ${CMAKE_SOURCE_DIR})
add_library(nacre_wire STATIC)
foreach(name grpc/payload grpc/xds/discovery)
  add_custom_command(
    OUTPUT ${generated}/${name}.pb.cc
    COMMAND ${protoc} ${CMAKE_SOURCE_DIR}/${name}.proto
    DEPENDS ${name}.proto)
  target_sources(nacre_wire PRIVATE ${generated}/${name}.pb.cc)
endforeach()
set_target_properties(nacre_wire PROPERTIES UNITY_BUILD OFF) # the files define the same names
target_include_directories(nacre_wire SYSTEM PUBLIC ${generated})

nacre_library(grpc nacre_actors nacre_net nacre_wire)

# Bridges speak Nacos' protocol like the C++ client, and share its sessions.
include(client/shared.cmake)
add_optimized_library(nacre_session ${shared_sources})
target_link_libraries(nacre_session PUBLIC nacre_net)
include(client/group_by_folder.cmake)
group_by_folder(nacre_session)
target_include_directories(nacre_session SYSTEM PUBLIC client/include client/src)

nacre_library(outbound nacre_actors nacre_net nacre_session ${LDAP} ${LBER} Boost::headers Threads::Threads)
target_include_directories(nacre_outbound SYSTEM PRIVATE ${LDAP_INCLUDE})
# These files include the client, which has types with the same names as the node.
file(GLOB nacos_sources CONFIGURE_DEPENDS outbound/nacos/*.cpp)
set_source_files_properties(${nacos_sources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# The libraries of a node. Builds with sanitizers use the sanitizer's allocator instead of jemalloc.
add_library(nacre_node INTERFACE)
target_link_libraries(nacre_node INTERFACE nacre_http nacre_grpc nacre_dns nacre_outbound
                                           protobuf::libprotobuf-lite)
if(NOT NACRE_SANITIZE)
  if(NACRE_ARCH)
    find_library(JEMALLOC jemalloc_pic REQUIRED)
  else()
    find_library(JEMALLOC jemalloc REQUIRED)
  endif()
  target_link_libraries(nacre_node INTERFACE ${JEMALLOC})
endif()

add_subdirectory(http/console console)
nacre_library(app nacre_node nacre_cli nacre_console)

add_executable(nacre app/main.cpp)
target_link_libraries(nacre PRIVATE nacre_app)
link_frequent_code_first(nacre)
if(NACRE_ARCH)
  target_sources(nacre_app INTERFACE packaging/portable/static_program.cpp)
  target_link_options(nacre_app INTERFACE LINKER:--wrap=dlopen,--wrap=__libc_dlopen_mode,--wrap=__clone3)
endif()

# Small units make edits fast, and a precompiled header makes them cheap.
if(CMAKE_BUILD_TYPE STREQUAL Debug)
  foreach(target nacre_actors nacre_http nacre_grpc)
    group_by_folder(${target} 12)
  endforeach()
  share_precompiled_header(actors/pch.hpp nacre_actors nacre_http nacre_grpc nacre_dns nacre_app nacre)
endif()

add_subdirectory(packaging)

# Tests also need doctest and grpc++, which a node does not use.
option(BUILD_TESTING "build tests and benchmarks" ON)
if(BUILD_TESTING AND NACRE_ARCH) # only the tests that start the program
  enable_testing()
  include(tests/test_node.cmake)
  include(tests/programs.cmake)
elseif(BUILD_TESTING)
  enable_testing()
  find_package(gRPC REQUIRED)
  set(services ${generated}/grpc/services.pb.cc ${generated}/grpc/services.grpc.pb.cc)
  add_custom_command(
    OUTPUT ${services}
    COMMAND ${protoc} --grpc_out=${generated}
            --plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin>
            ${CMAKE_SOURCE_DIR}/grpc/services.proto
    DEPENDS grpc/payload.proto grpc/services.proto)
  add_library(nacre_services STATIC EXCLUDE_FROM_ALL ${services})
  compile_unoptimized(nacre_services)
  target_include_directories(nacre_services SYSTEM PUBLIC ${generated})
  target_link_libraries(nacre_services PUBLIC nacre_wire gRPC::grpc++ protobuf::libprotobuf)

  # The client library for C++. The node only uses its sessions, as nacre_session.
  option(NACRE_CLIENT "build the C++ client library with its tests and examples" ON)

  add_subdirectory(tests)
  add_subdirectory(bench)
  if(NACRE_CLIENT)
    set(NACRE_CLIENT_TESTS ON)
    block()
      set(CMAKE_CXX_STANDARD 20) # as in applications, also for the files that it shares with the node
      add_subdirectory(client)
    endblock()
    compile_unoptimized(nacre_client_tests)
  endif()
endif()
