# The C++ client library. It is a project of its own, so that applications can use it without the
# rest of the repository: see README.md.
cmake_minimum_required(VERSION 3.18)
project(
  nacre-client
  VERSION 1.0.0
  DESCRIPTION "C++ client for the service registries nacre and Nacos"
  LANGUAGES CXX)

if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  set(is_top_level ON)
else()
  set(is_top_level OFF)
endif()
option(NACRE_CLIENT_TLS "encrypt connections, which needs OpenSSL" ON)
option(NACRE_CLIENT_INSTALL "install the library, and build it both static and shared" ${is_top_level})
option(NACRE_CLIENT_TESTS "build tests and examples, and treat warnings as errors" OFF)
if(is_top_level AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release)
endif()

find_package(Threads REQUIRED)
find_package(ZLIB REQUIRED)
find_path(NGHTTP2_INCLUDE nghttp2/nghttp2.h REQUIRED)
find_library(NGHTTP2 nghttp2 REQUIRED)
find_path(RAPIDJSON_INCLUDE rapidjson/document.h REQUIRED)
if(NACRE_CLIENT_TLS)
  find_package(OpenSSL 1.1.1 REQUIRED)
endif()

# --- compilation ---

get_filename_component(root .. ABSOLUTE)

# What all sources need. Applications get none of it.
add_library(nacre_client_flags INTERFACE)
target_compile_features(nacre_client_flags INTERFACE cxx_std_20)
target_include_directories(nacre_client_flags INTERFACE include src ${root})
target_include_directories(nacre_client_flags SYSTEM INTERFACE ${NGHTTP2_INCLUDE} ${RAPIDJSON_INCLUDE}
                                                               ${ZLIB_INCLUDE_DIRS})
# Code says `rapidjson::`, but the symbols have other names than those of an application that links
# another version of RapidJSON.
target_compile_definitions(
  nacre_client_flags
  INTERFACE NACRE_CLIENT_VERSION="${PROJECT_VERSION}" RAPIDJSON_NAMESPACE=rapidjson::nacre_client
            "RAPIDJSON_NAMESPACE_BEGIN=namespace rapidjson { inline namespace nacre_client {"
            "RAPIDJSON_NAMESPACE_END=}}")
# An application may have other options for everything that it compiles. g++ 12 wrongly reports an
# overflow in message_reader.cpp.
target_compile_options(nacre_client_flags INTERFACE -fPIC -fexceptions -frtti
                                                    $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)
if(NACRE_CLIENT_TLS)
  target_compile_definitions(nacre_client_flags INTERFACE NACRE_CLIENT_TLS)
  target_include_directories(nacre_client_flags SYSTEM INTERFACE ${OPENSSL_INCLUDE_DIR})
endif()
if(NACRE_CLIENT_TESTS)
  # Only the node uses a member in json_reader.hpp, which clang notices.
  target_compile_options(nacre_client_flags INTERFACE -Wall -Wextra -Wpedantic
                                                      $<$<CXX_COMPILER_ID:Clang>:-Wno-unused-private-field>)
  # clang also reports what the templates of libstdc++ 12 use.
  target_compile_options(nacre_client_flags INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
  if(NACRE_WERROR OR NOT DEFINED NACRE_WERROR) # only the build of the node defines it
    target_compile_options(nacre_client_flags INTERFACE -Werror)
  endif()
  # RapidJSON adds offsets to null pointers, which clang's UBSan reports.
  target_compile_options(nacre_client_flags INTERFACE $<$<CXX_COMPILER_ID:Clang>:-fno-sanitize=pointer-overflow>)
endif()

# The code that a node uses too.
file(GLOB http2_sources CONFIGURE_DEPENDS ${root}/net/http2/*.cpp)
add_library(
  nacre_http2 OBJECT
  ${http2_sources} ${root}/net/gzip.cpp ${root}/protocol/log_limiter.cpp
  ${root}/protocol/text/json_writer.cpp ${root}/protocol/text/text.cpp)
if(NACRE_CLIENT_TLS)
  target_sources(nacre_http2 PRIVATE ${root}/net/tls/tls_stream.cpp)
endif()
target_link_libraries(nacre_http2 PRIVATE nacre_client_flags)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/*.cpp)
add_library(nacre_client_objects OBJECT ${sources})
target_link_libraries(nacre_client_objects PRIVATE nacre_client_flags)
set_target_properties(nacre_http2 nacre_client_objects PROPERTIES VISIBILITY_INLINES_HIDDEN ON)

include(group_by_folder.cmake)
group_by_folder(nacre_http2)
group_by_folder(nacre_client_objects)

# --- libraries ---

function(add_client_library target type)
  add_library(${target} ${type} $<TARGET_OBJECTS:nacre_http2> $<TARGET_OBJECTS:nacre_client_objects>)
  set_target_properties(
    ${target} PROPERTIES OUTPUT_NAME nacre-client VERSION ${PROJECT_VERSION}
                         SOVERSION ${PROJECT_VERSION_MAJOR})
  target_compile_features(${target} INTERFACE cxx_std_17)
  target_include_directories(${target} INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>
                                                 $<INSTALL_INTERFACE:include>)
  target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:${NGHTTP2}> $<BUILD_INTERFACE:ZLIB::ZLIB>
                                          $<BUILD_INTERFACE:Threads::Threads>)
  if(NACRE_CLIENT_TLS)
    target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:OpenSSL::SSL>)
  endif()
endfunction()

set(type STATIC)
if(BUILD_SHARED_LIBS)
  set(type SHARED)
endif()
foreach(each STATIC SHARED)
  if(type STREQUAL each OR NACRE_CLIENT_INSTALL)
    string(TOLOWER nacre_client_${each} target)
    add_client_library(${target} ${each})
  endif()
endforeach()
string(TOLOWER nacre_client_${type} target)
add_library(nacre::client ALIAS ${target})

# Internal code is in other namespaces, and must not get in the way of an application's.
if(TARGET nacre_client_shared AND NOT APPLE)
  set(exports ${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
  target_link_options(nacre_client_shared PRIVATE -Wl,--version-script=${exports})
  set_target_properties(nacre_client_shared PROPERTIES LINK_DEPENDS ${exports})
  if(is_top_level)
    target_link_options(nacre_client_shared PRIVATE -Wl,-z,defs) # no symbol may be missing
  endif()
endif()

if(NACRE_CLIENT_INSTALL)
  add_subdirectory(packaging)
endif()
if(NACRE_CLIENT_TESTS)
  enable_testing()
  add_subdirectory(examples)
  add_subdirectory(tests)
endif()
