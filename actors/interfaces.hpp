#pragma once

#include <caf/all.hpp>

#include "actors/messages/access.hpp"
#include "actors/messages/bridge.hpp"
#include "actors/messages/changes.hpp"
#include "actors/messages/configs.hpp"
#include "actors/messages/connections.hpp"
#include "actors/messages/distro.hpp"
#include "actors/messages/health.hpp"
#include "actors/messages/naming.hpp"
#include "actors/messages/node.hpp"
#include "actors/messages/push.hpp"
#include "actors/messages/sites.hpp"
#include "actors/messages/store.hpp"
#include "actors/messages/xds.hpp"
#include "actors/runtime/alarm.hpp"

/// All actors of a node, and the messages that each of them receives: a table of contents. The
/// structs in `actors/messages/` describe the messages. An actor sends those marked INTERNAL to
/// itself. Actors find each other in the `node_context`, which they get when they are spawned.
namespace nacre {

// One message per line:
// clang-format off

/// One per service in use: an index of what clients publish and subscribe to, with the stored
/// settings. It publishes an immutable view into the `directory` with every change.
using service_actor = caf::typed_actor<
  caf::reacts_to<client_register_service>,
  caf::reacts_to<client_deregister_service>,
  caf::reacts_to<client_subscribe_service>,
  caf::reacts_to<client_unsubscribe_service>,
  caf::reacts_to<service_metadata_changed>,
  caf::reacts_to<instance_metadata_changed>,
  caf::reacts_to<delete_service>,
  caf::reacts_to<foreign_lists_changed>,
  caf::reacts_to<time_jumped>,
  caf::reacts_to<shard_asks_rows>,
  caf::reacts_to<verify_connection>,
  caf::reacts_to<client_moved>,
  caf::reacts_to<client_left>,
  caf::reacts_to<shard_gives_rows>,
  // INTERNAL
  caf::reacts_to<release_first_lists>,
  caf::reacts_to<first_push_due>,
  caf::reacts_to<rendering_due>,
  caf::reacts_to<rows_overdue>,
  // INTERNAL: stop if the service is no longer used.
  caf::reacts_to<caf::tick_atom>>::extend_with<status_actor>;

/// One per node: supervises the services. It doesn't spawn them, see `service_registry.hpp`.
using service_registry_actor = caf::typed_actor<
  caf::reacts_to<supervise_service>,
  caf::reacts_to<shard_asks_rows>,
  // INTERNAL
  caf::reacts_to<respawn_service>>::extend_with<status_actor>;

/// Several per node: each keeps a part of the ip:port clients and their leases, by hash of the
/// client's id.
using client_shard_actor = caf::typed_actor<
  caf::reacts_to<register_instance>,
  caf::reacts_to<deregister_instance>,
  caf::reacts_to<apply_instance>,
  caf::reacts_to<apply_removal>,
  caf::reacts_to<revive_instance>,
  caf::reacts_to<subscribe_client>,
  caf::reacts_to<publish_refused>,
  caf::reacts_to<service_asks_rows>,
  caf::reacts_to<sync_records>,
  caf::reacts_to<connection_superseded>,
  caf::reacts_to<connection_left>,
  caf::reacts_to<check_record>,
  caf::reacts_to<cluster_changed>,
  caf::reacts_to<service_gives_rows>,
  caf::reacts_to<shard_recovery_started>,
  // INTERNAL
  caf::reacts_to<reassign_more>,
  caf::reacts_to<announce_changes>,
  // INTERNAL: mark and remove instances whose heartbeats have stopped.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per gRPC connection: what the client publishes and subscribes to, whether it is alive, and
/// the pushes it has not acknowledged. Stops with the connection; restarted if it fails earlier.
using connection_client_actor = caf::typed_actor<
  caf::reacts_to<publish_instances>,
  caf::reacts_to<withdraw_instances>,
  caf::reacts_to<subscribe_service>,
  caf::reacts_to<unsubscribe_service>,
  caf::reacts_to<publish_refused>,
  caf::reacts_to<confirm_connection>,
  caf::reacts_to<view_push>,
  caf::reacts_to<request_answered>,
  caf::reacts_to<link_drained>,
  caf::reacts_to<client_disconnected>,
  caf::reacts_to<reset_connection>,
  caf::reacts_to<list_services_of_client>,
  caf::reacts_to<registered_elsewhere>,
  caf::reacts_to<start_watch>,
  caf::reacts_to<cancel_watch>,
  caf::reacts_to<presence_changed>,
  caf::reacts_to<config_presence_changed>,
  caf::reacts_to<fuzzy_watch_restarted>,
  caf::reacts_to<ask_for_metrics>,
  // INTERNAL
  caf::reacts_to<announce_changes>,
  // INTERNAL: probe a silent client, and repeat pushes that were not acknowledged.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: supervises the connection clients.
using connection_registry_actor = caf::typed_actor<
  caf::reacts_to<supervise_connection>,
  // INTERNAL
  caf::reacts_to<respawn_connection>>::extend_with<status_actor>;

/// One per node: asks gRPC clients to move to other nodes, if this node is drained or has more
/// clients than the others.
using connection_balancer_actor = caf::typed_actor<
  caf::reacts_to<rebalance_clients>,
  // INTERNAL: ask the next clients.
  caf::reacts_to<caf::tick_atom>>::extend_with<status_actor>;

/// One per node: notifies connections that watch patterns when services and configurations come and
/// go.
using fuzzy_watch_actor = caf::typed_actor<
  caf::reacts_to<watcher_changed>,
  caf::reacts_to<presence_changed>,
  caf::reacts_to<config_presence_changed>>::extend_with<status_actor>;

/// One per node: decides when to push a service to which subscribers.
using push_engine_actor = caf::typed_actor<
  caf::reacts_to<service_changed>,
  caf::reacts_to<service_subscribed>,
  caf::reacts_to<push_channel_restarted>,
  // INTERNAL: pushes are due.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: sends datagrams to 1.x clients, and again until they are acknowledged.
using udp_push_actor = caf::typed_actor<
  caf::reacts_to<udp_push_task>,
  caf::reacts_to<udp_ack>,
  // INTERNAL: repeat datagrams that were not acknowledged.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: publishes approved drafts of configurations at their time.
using draft_scheduler_actor = caf::typed_actor<
  caf::reacts_to<schedule_changed>,
  // INTERNAL
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: lists overrides, and removes those that have ended.
using override_keeper_actor = caf::typed_actor<
  caf::reacts_to<describe_overrides>,
  caf::reacts_to<schedule_changed>,
  // INTERNAL: remove overrides whose end has come.
  caf::reacts_to<timer_fired>,
  // INTERNAL: remove overrides whose instances were removed long ago.
  caf::reacts_to<caf::tick_atom>>::extend_with<status_actor>;

/// One per node: checks changes of replicated data, and proposes them to the `store`.
using change_keeper_actor = caf::typed_actor<
  caf::reacts_to<propose>>::extend_with<status_actor>;

/// One per node: checks and hashes passwords.
using access_keeper_actor = caf::typed_actor<
  caf::reacts_to<check_login>,
  caf::reacts_to<set_password>,
  caf::reacts_to<users_changed>,
  // INTERNAL
  caf::reacts_to<check_passwords>,
  // INTERNAL: create the key for tokens if it is missing.
  caf::reacts_to<caf::tick_atom>>::extend_with<status_actor>;

/// One per node: asks LDAP servers about passwords.
using ldap_keeper_actor = caf::typed_actor<
  caf::reacts_to<check_login>,
  // INTERNAL
  caf::reacts_to<ldap_answered>,
  caf::reacts_to<ldap_checked>,
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: loads the keys of the OIDC provider, and finishes logins in browsers.
using oidc_keeper_actor = caf::typed_actor<
  caf::reacts_to<check_token>,
  caf::reacts_to<redeem_code>,
  // INTERNAL
  caf::reacts_to<discovery_answered>,
  caf::reacts_to<keys_answered>,
  caf::reacts_to<code_answered>,
  caf::reacts_to<userinfo_answered>,
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: knows who listens to which configuration, and notifies clients of changes.
using config_listeners_actor = caf::typed_actor<
  caf::reacts_to<listen_to_configs>,
  caf::reacts_to<poll_configs>,
  caf::reacts_to<release_polls>,
  caf::reacts_to<became_current>,
  caf::reacts_to<config_data_changed>,
  caf::reacts_to<config_push_answered>,
  caf::reacts_to<listening_client_gone>,
  caf::reacts_to<list_config_listeners>,
  caf::reacts_to<describe_config>,
  caf::reacts_to<count_config_listeners>,
  caf::reacts_to<list_listened_configs>,
  caf::reacts_to<list_awaited_configs>,
  // INTERNAL: long polls have ended, or clients must be notified again.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: makes committed changes visible to queries.
using state_publisher_actor = caf::typed_actor<
  caf::reacts_to<entries_committed>,
  caf::reacts_to<set_local_switch>,
  // INTERNAL
  caf::reacts_to<part_is_seen>>::extend_with<status_actor>;

/// One per node: the node's member of the Raft group, and the replicated state.
using store_actor = caf::typed_actor<
  caf::reacts_to<propose>,
  caf::reacts_to<resend_state>,
  caf::reacts_to<confirm_reads>,
  caf::reacts_to<transfer_leadership>,
  caf::reacts_to<prepare_to_leave>,
  caf::reacts_to<remove_member>,
  caf::reacts_to<store_heard>,
  caf::reacts_to<cluster_changed>,
  caf::reacts_to<describe_store>,
  caf::reacts_to<store_loaded>,
  caf::reacts_to<round_written>,
  caf::reacts_to<state_part_written>,
  caf::reacts_to<disk_failed>,
  caf::reacts_to<ask_disk_again>,
  caf::reacts_to<published_up_to>,
  caf::reacts_to<configs_written>,
  caf::reacts_to<config_rows_read>,
  caf::reacts_to<contents_verified>,
  caf::reacts_to<history_written>,
  // INTERNAL
  caf::reacts_to<work_on_store>,
  // INTERNAL: advance the clock of the Raft core, and time out requests.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: has persistent instances probed, and proposes changes of their health.
using health_check_actor = caf::typed_actor<
  caf::reacts_to<instance_shown>,
  caf::reacts_to<instance_taken>,
  caf::reacts_to<cluster_changed>,
  caf::reacts_to<targets_probed>,
  caf::reacts_to<second_opinion_wanted>,
  caf::reacts_to<second_opinion>,
  caf::reacts_to<describe_health>,
  // INTERNAL: probes are due.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: writes the data of the `store` to the disk, on its own thread.
using store_writer_actor = caf::typed_actor<
  caf::reacts_to<load_store>,
  caf::reacts_to<found_store>,
  caf::reacts_to<write_round>,
  caf::reacts_to<write_state_part>,
  caf::reacts_to<write_level>,
  caf::reacts_to<write_configs>,
  caf::reacts_to<trim_history>,
  caf::reacts_to<read_config_rows>,
  caf::reacts_to<verify_contents>,
  caf::reacts_to<write_history>>::extend_with<status_actor>;

/// The messages that every bridge actor handles.
using bridge_actor = caf::typed_actor<
  caf::reacts_to<bridge_links_changed>,
  caf::reacts_to<describe_bridge>,
  caf::reacts_to<compare_now>,
  caf::reacts_to<accept_removals>,
  // INTERNAL: from the connections to Nacos, and from the node.
  caf::reacts_to<channel_opened>,
  caf::reacts_to<channel_closed>,
  caf::reacts_to<nacos_pushed>,
  caf::reacts_to<nacos_answered>,
  caf::reacts_to<page_read>,
  caf::reacts_to<change_finished>,
  caf::reacts_to<copies_probed>,
  // INTERNAL: look for changes in nacre, and send what is due.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: copies instances to Nacos clusters and back.
using service_bridge_actor = caf::typed_actor<
  caf::reacts_to<survey_nacos>>::extend_with<bridge_actor>;

/// One per node: copies configurations to Nacos clusters and back.
using config_bridge_actor = bridge_actor;

/// The messages of the actors that read other sites.
using site_reader_actor = caf::typed_actor<
  caf::reacts_to<sites_changed>,
  // INTERNAL
  caf::reacts_to<site_answered>,
  caf::reacts_to<site_changes_finished>,
  // INTERNAL: the next request is due.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: polls the followed sites for changed lists, and writes the `site_table`.
using site_follower_actor = site_reader_actor;

/// One per node: compares mirrors with their homes. While its node leads, it copies what differs,
/// and what Dubbo needs.
using config_mirror_actor = site_reader_actor;

/// One per xDS call: what the client has subscribed to, and what it has received. If it fails, the
/// call ends, and the client starts another one.
using xds_stream_actor = caf::typed_actor<
  caf::reacts_to<xds_requested>,
  caf::reacts_to<xds_changed>,
  caf::reacts_to<xds_writable>,
  caf::reacts_to<xds_catalog_restarted>,
  caf::reacts_to<xds_call_ended>>::extend_with<status_actor>;

/// One per node with xDS: supervises the streams, and encodes the services that they watch.
using xds_catalog_actor = caf::typed_actor<
  caf::reacts_to<supervise_xds_stream>,
  caf::reacts_to<xds_watch>,
  // INTERNAL: look for changes.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: answers the admin endpoint by walking the tree of actors from its root.
using inspector_actor = caf::typed_actor<
  caf::reacts_to<inspect>,
  caf::reacts_to<outline_actors>,
  caf::reacts_to<measure_actors>,
  caf::reacts_to<restart_actor>,
  // INTERNAL
  caf::reacts_to<await_successor>,
  caf::replies_to<find_actor>::with<found_actor>>::extend_with<status_actor>;

/// The root: starts, supervises and stops all other actors.
using node_actor = caf::typed_actor<
  caf::reacts_to<cluster_changed>,
  // INTERNAL
  caf::reacts_to<respawn_child>,
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

// clang-format on

} // namespace nacre
