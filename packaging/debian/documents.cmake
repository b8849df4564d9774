# Adds the changelog and the copyright file to the package.
set(usr ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/usr)
set(ours ${usr}/share/doc/${CPACK_PACKAGE_NAME})

if(CPACK_PACKAGE_NAME STREQUAL nacre-static)
  file(READ ${usr}/share/nacre/licences.txt text)
else()
  # The headers of these are compiled into the program. Boost's licence doesn't ask for a copy.
  include(${CMAKE_CURRENT_LIST_DIR}/../licences.cmake)
  licences_of(text /usr/share/doc "${CPACK_CONSOLE_FILES}" libcaf-dev libcereal-dev libcli11-dev libfmt-dev
              libprotobuf-dev libsimdjson-dev libspdlog-dev libyaml-cpp-dev prometheus-cpp-dev rapidjson-dev)
endif()
file(WRITE ${ours}/copyright "${text}")

configure_file(${CMAKE_CURRENT_LIST_DIR}/../../CHANGELOG.md ${ours}/changelog COPYONLY)
execute_process(COMMAND gzip -9n ${ours}/changelog COMMAND_ERROR_IS_FATAL ANY)
