# Installs the files that come from `program` or depend on the prefix. Runs during the installation,
# because the prefix may change until then. `created` is a folder for these files.
set(prefix ${CMAKE_INSTALL_PREFIX})
file(MAKE_DIRECTORY ${created})

function(create name)
  execute_process(COMMAND ${program} ${ARGN} OUTPUT_FILE ${created}/${name} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

create(nacre.1 man)
execute_process(COMMAND gzip -9nf ${created}/nacre.1 COMMAND_ERROR_IS_FATAL ANY)
file(INSTALL ${created}/nacre.1.gz DESTINATION ${prefix}/share/man/man1)
create(nacre completion bash)
file(INSTALL ${created}/nacre DESTINATION ${prefix}/share/bash-completion/completions)
create(_nacre completion zsh)
if(prefix STREQUAL /usr AND EXISTS /etc/debian_version)
  file(INSTALL ${created}/_nacre DESTINATION ${prefix}/share/zsh/vendor-completions)
else()
  file(INSTALL ${created}/_nacre DESTINATION ${prefix}/share/zsh/site-functions)
endif()

# The service needs a prefix where systemd looks for units.
if(NOT prefix MATCHES "^/usr(/local)?$")
  return()
endif()
configure_file(${source}/nacre.service ${created}/nacre.service @ONLY)
file(INSTALL ${created}/nacre.service DESTINATION ${prefix}/lib/systemd/system)
file(INSTALL ${source}/sysusers/nacre.conf DESTINATION ${prefix}/lib/sysusers.d)
if(prefix STREQUAL /usr) # for the scripts of the packages
  file(INSTALL DESTINATION ${prefix}/share/nacre TYPE PROGRAM FILES ${source}/restart-service)
endif()

if(NOT EXISTS $ENV{DESTDIR}/etc/nacre/application.properties)
  file(INSTALL ${source}/application.properties DESTINATION /etc/nacre)
endif()
