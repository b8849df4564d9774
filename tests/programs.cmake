# Tests that start real processes. README.md describes them.
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

# Nodes without optimisation or in an emulator get more time before they count as hanging.
set(slowness 1)
if(NACRE_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL Debug OR NACRE_ARCH STREQUAL arm64)
  set(slowness 5)
endif()

# add_program(NAME MODULE STAGE [QUICK] [ALONE] [TIMEOUT SECONDS] [OPTIONS OPTION...])
# Runs a module of this folder in a stage of scripts/test. QUICK: also in the stage `quick`.
# ALONE: it judges time or memory, so no other test runs at the same time.
# TIMEOUT only ends a program that hangs.
function(add_program name module stage)
  cmake_parse_arguments(PARSE_ARGV 3 test "QUICK;ALONE" TIMEOUT OPTIONS)
  add_test(NAME ${name} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
           COMMAND ${Python3_EXECUTABLE} -m tests.${module} --nacre $<TARGET_FILE:nacre> ${test_OPTIONS})
  if(test_QUICK)
    list(APPEND stage quick)
  endif()
  if(NOT test_TIMEOUT)
    set(test_TIMEOUT 600)
  endif()
  math(EXPR test_TIMEOUT "${test_TIMEOUT} * ${slowness}")
  set_tests_properties(${name} PROPERTIES LABELS "${stage}" TIMEOUT ${test_TIMEOUT} RUN_SERIAL ${test_ALONE}
                                          SKIP_RETURN_CODE 77 ENVIRONMENT "SLOWNESS=${slowness};PYTHONUTF8=1")
endfunction()

# --- process ---

# ctest starts tests in this order, so the long ones come first.
set(test_node --test-node $<TARGET_FILE:nacre_test_node>)
add_program(cluster system.cluster.cluster_test process QUICK)
add_program(bridge_commands system.bridge.commands_test process QUICK TIMEOUT 900)
add_program(bridge_access system.bridge.access_test process QUICK)
add_program(durability system.durability.durability_test process TIMEOUT 1200)
add_program(naming system.naming.naming_test process TIMEOUT 900)
add_program(switches system.guards.switches_test process)
add_program(site_moves system.sites.moves_test process TIMEOUT 900)
add_program(mishaps system.cluster.mishaps_test process OPTIONS ${test_node})
add_program(recovery system.cluster.recovery_test process)
add_program(restart_service system.package.restart_test process)
add_program(release_rules system.package.release_rules_test process QUICK)
add_program(scripts system.package.scripts_test process QUICK)
add_program(pod_count system.container.pod_count_test process)
add_program(container_restore system.container.restore_test process)
add_program(statefulset system.cluster.statefulset_test process QUICK)
add_program(process system.process.process_test process QUICK OPTIONS ${test_node} --timed skip)
add_program(inspector system.inspector.inspector_test process QUICK OPTIONS ${test_node})
add_program(openapi system.openapi.openapi_test process QUICK OPTIONS ${test_node})
add_program(review system.review.review_test process QUICK)
add_program(publishing system.publishing.publishing_test process QUICK)
add_program(import system.imports.import_test process QUICK)
add_program(container system.container.container_test process QUICK)
add_program(ai_registry system.ai.ai_test process QUICK)
add_program(ai_resources system.ai.resources_test process)
add_program(discovery system.discovery.ports_test process QUICK)
add_program(istio system.discovery.istio_test process QUICK)
add_program(sites system.sites.sites_test process QUICK)
add_program(every_call system.logins.every_call_test process QUICK)
add_program(callers system.logins.callers_test process QUICK)
add_program(machines system.machines.machines_test process)
if(TARGET name_reader)
  add_program(names system.names.names_test process OPTIONS --reader $<TARGET_FILE:name_reader>)
endif()
add_program(sample system.sample.sample_test process QUICK)
add_program(harness system.harness.harness_test process QUICK)
add_program(pages system.guides.pages_test process QUICK)
add_program(quick_start system.guides.quick_start_test process QUICK)
add_program(first_start system.imports.first_start_test process TIMEOUT 900)
add_program(dumps system.imports.dumps_test process)
add_program(mysql_check system.process.mysql_check_test "process;mariadb")
add_program(site_outages system.sites.outages_test process)
add_program(bridge_ai system.bridge.ai_test process)
add_program(bridge_outages system.bridge.outages_test process TIMEOUT 900)
add_program(prometheus system.monitoring.prometheus_test process TIMEOUT 900)
add_program(incidents system.monitoring.incidents_test process TIMEOUT 900)
add_program(prometheus_operator system.monitoring.operator_test process TIMEOUT 900)
add_program(alert_rules system.monitoring.rules_test process)
add_program(kubernetes system.cluster.kubernetes_test process)
add_program(logins system.logins.logins_test process TIMEOUT 1200)
add_program(guides system.guides.guides_test process)
add_program(flapping system.churn.flapping_test process)
add_program(linearizable system.linearizable.linearizable_test process OPTIONS --reads linearizable)
add_program(linearizable_configs system.linearizable.linearizable_test process OPTIONS --subject configs)
add_program(process_timed system.process.process_test process QUICK ALONE OPTIONS ${test_node} --timed only)
add_program(hostile system.hostile.hostile_test process QUICK ALONE)
add_program(hostile_grpc system.hostile.grpc_hostile_test process ALONE)
add_program(hostile_transfers system.hostile.transfers_test process ALONE TIMEOUT 900)
add_program(large_import system.imports.large_test process ALONE)
add_program(pairs system.pairs.pairs_test process ALONE TIMEOUT 1200)
add_program(guards system.guards.guards_test process ALONE TIMEOUT 1200)
add_program(large_skills system.ai.large_skills_test process ALONE)
add_program(bounds system.hostile.bounds_test process ALONE)
add_program(syntax_checks system.guards.syntax_checks_test process ALONE)
add_program(large_inputs system.guards.large_inputs_test process ALONE TIMEOUT 2400)

set(v2 tests/system/recorded/nacos-2.5.1)
set(v3 tests/system/recorded/nacos-3.0.3)
set(naming ${v2}/v1 ${v2}/v2 ${v3}/v3)
set(configs --config ${v2}/config-v1 ${v2}/config-v2 ${v3}/config-v3)
set(ai --config tests/system/recorded/nacos-3.2.4/ai)
set(play system.recorded.play process)
add_program(recorded_http ${play} QUICK OPTIONS ${test_node} ${naming})
add_program(recorded_stops ${play} OPTIONS --restarts stop ${naming})
add_program(recorded_kills ${play} QUICK OPTIONS --restarts kill ${naming})
add_program(recorded_cluster ${play} QUICK OPTIONS --nodes 3 ${naming})
add_program(recorded_auth ${play} QUICK OPTIONS --auth ${v2}/auth ${v2}/auth-off ${v3}/auth ${v3}/auth-default)
add_program(recorded_metrics ${play} QUICK OPTIONS ${v2}/metrics ${v3}/metrics)
add_program(recorded_configs ${play} QUICK OPTIONS ${test_node} ${configs})
foreach(login none visitor)
  add_program(recorded_observed_${login} ${play} OPTIONS --observed ${login} ${naming})
  add_program(recorded_configs_observed_${login} ${play} OPTIONS --observed ${login} ${configs})
endforeach()
add_program(recorded_configs_kills ${play} QUICK OPTIONS --restarts kill ${configs})
add_program(recorded_configs_cluster ${play} QUICK OPTIONS --nodes 3 ${configs})
add_program(recorded_ai ${play} QUICK OPTIONS ${test_node} ${ai})
add_program(recorded_ai_kills ${play} OPTIONS --restarts kill ${ai})
add_program(recorded_ai_cluster ${play} OPTIONS --nodes 3 ${ai})

# --- console ---

add_program(console system.console.console_test console QUICK)
set_tests_properties(console PROPERTIES COST 100) # starts it with the other long tests
add_program(console_full system.console.console_test console ALONE TIMEOUT 2400 OPTIONS --full)
if(NACRE_CONSOLE_COPY)
  add_test(NAME console_unit COMMAND ${NPM} test WORKING_DIRECTORY ${NACRE_CONSOLE_COPY})
  set_tests_properties(console_unit PROPERTIES LABELS "console;quick" TIMEOUT 300)
endif()

# --- sdks ---

add_program(interop clients.sdks.sdks_test sdks ALONE TIMEOUT 1200)
add_program(distant_sites system.sites.distant_test sdks ALONE TIMEOUT 1800)
add_program(sites_drill system.sites.drill_test sdks ALONE TIMEOUT 1800)
add_program(statefulset_full system.cluster.statefulset_test sdks TIMEOUT 1800 OPTIONS --full)
add_program(remedies system.durability.remedies_test sdks TIMEOUT 1800)
add_program(drain clients.sdks.upgrade_test sdks ALONE TIMEOUT 1200 OPTIONS --steps drain)
add_program(restarts clients.sdks.restart_test sdks ALONE TIMEOUT 1200)
add_program(maintenance clients.sdks.maintenance_test sdks TIMEOUT 1800)
add_program(migration clients.sdks.migration_test sdks TIMEOUT 1200)
add_program(offline clients.sdks.offline_test sdks TIMEOUT 1200)
add_program(actor_restarts clients.sdks.actor_restarts_test sdks TIMEOUT 1200)
add_program(deployment clients.sdks.deployment_test sdks TIMEOUT 1800)
add_program(closing clients.sdks.closing_test sdks TIMEOUT 1800)
add_program(ai clients.sdks.ai_test sdks TIMEOUT 900)
add_program(rollouts system.publishing.applications_test sdks TIMEOUT 1800)
add_program(deploy_spring clients.apps.deployment_test sdks TIMEOUT 2400 OPTIONS spring)
add_program(deploy_dubbo clients.apps.deployment_test sdks TIMEOUT 1800 OPTIONS dubbo)
add_program(java_configs clients.sdks.configs_test sdks TIMEOUT 900)
if(TARGET grpc_echo_server)
  add_program(grpc_stacks clients.grpc.grpc_test sdks ALONE TIMEOUT 900
              OPTIONS --echo-server $<TARGET_FILE:grpc_echo_server>)
endif()

# --- upgrade ---

# Any of them may have to build the previous release first.
add_program(upgrade_statefulset system.cluster.statefulset_test upgrade TIMEOUT 3600 OPTIONS --scenarios upgrade)
add_program(upgrade_sdks clients.sdks.upgrade_test upgrade ALONE TIMEOUT 3600 OPTIONS --steps upgrade)
add_program(upgrade_naming system.naming.naming_test upgrade TIMEOUT 3600 OPTIONS --upgrade)
add_program(upgrade_sites system.sites.moves_test upgrade TIMEOUT 3600 OPTIONS --upgrade)
add_program(upgrade_inspector system.inspector.inspector_test upgrade TIMEOUT 3600 OPTIONS --upgrade)
add_program(upgrade_access system.bridge.access_test upgrade TIMEOUT 3600 OPTIONS --upgrade)
add_program(upgrade_ai_resources system.ai.resources_test upgrade TIMEOUT 3600 OPTIONS --upgrade)
add_program(go_back data.go_back upgrade TIMEOUT 3600)

# --- peers ---

add_program(nacos_migration system.migration.migration_test peers TIMEOUT 2700)
add_program(bridge_with_nacos system.peers.bridge_test peers TIMEOUT 1800)
# Two programs, because the first one stays in the machine's network if it is to use another Nacos.
add_program(nacos system.peers.peers_test peers TIMEOUT 1800 OPTIONS nacos)
add_program(other_peers system.peers.peers_test peers TIMEOUT 1800 OPTIONS keycloak samba nginx)
add_program(syntax_with_spring system.peers.syntax_test peers TIMEOUT 1800)
add_program(discovery_consumers system.discovery.consumers_test peers TIMEOUT 1800)
add_program(openapi_clients system.openapi.clients_test peers TIMEOUT 1800)
add_program(schemathesis system.openapi.schemathesis_test peers TIMEOUT 1800 OPTIONS ${test_node})
add_program(own_domain system.discovery.own_domain_test peers)
if(NACRE_CLIENT)
  add_program(client_with_nacos system.peers.client_test peers TIMEOUT 1800
              OPTIONS --scenarios $<TARGET_FILE:nacre_client_scenarios>)
endif()

# --- soak ---

add_program(soak system.soak.soak_test soak TIMEOUT 10800)

# --- packages ---

add_program(package system.package.package_test packages TIMEOUT 1800 OPTIONS --build ${CMAKE_BINARY_DIR})
add_program(manifests system.cluster.manifests_test packages TIMEOUT 900)
add_program(clone system.package.clone_test packages TIMEOUT 1800)
add_program(debian_13 system.package.debian_13_test packages TIMEOUT 3600)

# --- portable ---

if(NACRE_ARCH STREQUAL amd64)
  add_program(static_packages system.package.static_test portable TIMEOUT 3600)
  add_program(release system.package.release_test portable)
  add_program(image system.package.image_test portable TIMEOUT 1800)
  add_program(image_build system.package.image_build_test portable ALONE TIMEOUT 7200)
  add_program(systems system.portable.systems_test portable TIMEOUT 1800)
endif()
