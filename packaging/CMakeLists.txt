# What `cmake --install` installs, and the Debian packages that are made of it.
install(TARGETS nacre RUNTIME DESTINATION bin)
install(CODE "set(program ${CMAKE_CROSSCOMPILING_EMULATOR} \"$<TARGET_FILE:nacre>\")
  set(source \"${CMAKE_CURRENT_SOURCE_DIR}\")
  set(created \"${CMAKE_CURRENT_BINARY_DIR}/created\")")
install(SCRIPT install.cmake)

if(NACRE_ARCH)
  install(CODE "set(sysroot \"${CMAKE_SYSROOT}\")
    set(console \"${NACRE_CONSOLE_FILES}\")")
  install(SCRIPT portable/install.cmake)
  set(CPACK_PACKAGE_NAME nacre-static)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE ${NACRE_ARCH})
  set(CPACK_DEBIAN_PACKAGE_PROVIDES nacre)
  set(CPACK_DEBIAN_PACKAGE_CONFLICTS nacre)
else()
  set(CPACK_PACKAGE_NAME nacre)
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_PACKAGE_CONFLICTS nacre-static)
endif()
set(CPACK_DEBIAN_PACKAGE_REPLACES ${CPACK_DEBIAN_PACKAGE_CONFLICTS})
# Debian sorts 0.2.0~dev before 0.2.0.
string(REPLACE "-" "~" CPACK_PACKAGE_VERSION "${NACRE_VERSION}")
set(CPACK_PACKAGE_CONTACT "The nacre project <noreply@nacre.invalid>")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
    "service registry and configuration store for Nacos clients
nacre speaks the protocols of Nacos, so Nacos' SDKs, Spring Cloud Alibaba and
Dubbo use it unchanged. It runs alone or as a replicated cluster. This package
runs a node as a service.")
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_STRIP_FILES ON)
# Only $DESTDIR can redirect files with absolute paths, such as those in /etc.
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(debian ${CMAKE_CURRENT_SOURCE_DIR}/debian)
set(CPACK_PRE_BUILD_SCRIPTS ${debian}/documents.cmake)
set(CPACK_CONSOLE_FILES "${NACRE_CONSOLE_FILES}") # for documents.cmake
# Either one can create the user.
set(CPACK_DEBIAN_PACKAGE_DEPENDS "systemd | systemd-standalone-sysusers")
# For the certificates of LDAP servers and OIDC providers.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS ca-certificates)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${debian}/conffiles ${debian}/preinst ${debian}/postinst
                                       ${debian}/prerm ${debian}/postrm)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
include(CPack)
