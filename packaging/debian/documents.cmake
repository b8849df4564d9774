# Adds the copyright file, the changelog and the release notes to the package.
set(usr ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/usr)
set(ours ${usr}/share/doc/${CPACK_PACKAGE_NAME})

if(CPACK_PACKAGE_NAME STREQUAL nacre-static)
  file(READ ${usr}/share/nacre/licences.txt text)
  # Without the common licences that ../portable/install.cmake has appended for other systems.
  string(REGEX REPLACE "\n\n/usr/share/common-licenses/[^\n]+\n=====\n.*" "" text "${text}")
else()
  # The headers of these are compiled into the program. Boost's licence doesn't ask for a copy.
  include(${CMAKE_CURRENT_LIST_DIR}/../licences.cmake)
  licences_of(text /usr/share/doc "${CPACK_CONSOLE_FILES}" libcaf-dev libcereal-dev libcli11-dev libfmt-dev
              libprotobuf-dev libsimdjson-dev libspdlog-dev libyaml-cpp-dev prometheus-cpp-dev rapidjson-dev)
endif()
# Debian asks for a reference to its own copy. A text that differs from this copy stays.
set(common /usr/share/common-licenses/Apache-2.0)
file(READ ${common} apache)
string(STRIP "${apache}" apache)
string(REPLACE "${apache}" "The full text of the Apache License 2.0 is in ${common}." text "${text}")
file(WRITE ${ours}/copyright "${text}")

# `changelog` must have Debian's format, and `NEWS` is Debian's name for release notes.
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC) # uses SOURCE_DATE_EPOCH
file(WRITE ${ours}/changelog "${CPACK_PACKAGE_NAME} (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium

  * NEWS.gz in this folder lists the changes.

 -- ${CPACK_PACKAGE_CONTACT}  ${date}
")
file(READ ${CMAKE_CURRENT_LIST_DIR}/../../CHANGELOG.md notes)
file(WRITE ${ours}/NEWS "${notes}")
execute_process(COMMAND gzip -9n ${ours}/changelog ${ours}/NEWS COMMAND_ERROR_IS_FATAL ANY)
