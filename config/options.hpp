#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

/// All options of a node, with their defaults. `option_table.cpp` describes each one: its meaning,
/// names and valid values. Comments here only add what matters to code. `load_options` fills the
/// options, and a running node only reads them.
namespace nacre {

using std::chrono::milliseconds;

enum class node_mode : std::uint8_t {
  /// The node is the whole registry.
  standalone,
  /// The node and its peers replicate to each other.
  cluster,
};

/// TLS on the main port, with the options of Spring.
struct https_options {
  std::optional<bool> enabled;
  std::string certificate_file;
  std::string key_file;
  std::string trust_file;
  /// Has no effect if there is a `certificate_file`.
  std::string key_store;
  std::string key_store_password;
  std::string key_alias;
  std::string key_password;
  std::string trust_store;
  std::string trust_store_password;
  // Only checked, because the files show their type themselves.
  std::string key_store_type = "PKCS12";
  std::string trust_store_type = "PKCS12";
  std::string client_auth = "none";
  std::string protocol = "TLS";
  std::string enabled_protocols;
  std::string ciphers;
  /// Only shows that TLS is wanted, because nacre doesn't read these files.
  std::string bundle;

  bool operator==(const https_options&) const = default;
  bool is_enabled() const { return enabled.value_or(*this != https_options{}); }
};

struct http_options {
  std::string address;
  std::string grpc_address;
  std::uint16_t port = 8848;
  std::string context_path = "/nacos";
  std::uint16_t console_port = 0;
  std::string console_context_path;
  std::size_t io_threads = 0;
  std::size_t connections_max = 20'000;
  std::size_t connections_per_address_max = 10'000;
  std::size_t header_bytes_max = 512 * 1024;
  std::size_t body_bytes_max = 32 * 1024 * 1024;
  milliseconds read_timeout{60'000};
  milliseconds write_timeout{30'000};
  std::string allowed_origins;
  /// Also applies to gRPC.
  bool compression = true;
  https_options tls;
  bool tls_compatibility = false;

  const std::string& address_of_grpc() const {
    return grpc_address.empty() ? address : grpc_address;
  }
};

/// Leases of clients that send heartbeats.
struct liveness_options {
  bool expire_instance = true;
  milliseconds subscriber_timeout{30'000};
};

/// Pushes to subscribers.
struct push_options {
  milliseconds merge_window{500};
  /// How long after its start a node waits for its clients to register again.
  milliseconds warm_up{75'000};
  milliseconds udp_ack_timeout{10'000};
  unsigned udp_retransmits = 1;
  std::size_t udp_pending_max = 100'000;
  // These limits keep attackers from flooding another address through nacre.
  milliseconds udp_unproved_interval{10'000};
  unsigned udp_unproved_max = 3;
  std::size_t udp_unproved_bytes_max = 1'200;
  bool udp_caller_only = false;
};

/// TLS on a gRPC port, that for clients or that for other nodes.
struct grpc_tls_options {
  bool tls_enabled = false;
  bool tls_client_auth = false;
  bool tls_compatibility = false;
  std::string tls_certificate_file;
  std::string tls_key_file;
  std::string tls_trust_file;
  std::string tls_key_password;
  bool tls_trust_all = false;
};

/// Connections of gRPC clients.
struct connection_options : grpc_tls_options {
  std::size_t connections_max = 50'000;
  std::size_t connections_per_ip_max = 20'000;
  /// The same check as Nacos' `RuntimeConnectionEjector`.
  milliseconds detect_after{20'000};
  milliseconds detect_timeout{5'000};
  milliseconds push_ack_timeout{5'000};
  milliseconds push_retry_delay{1'000};
  milliseconds setup_patience{500};
  std::size_t message_bytes_max = 10 * 1024 * 1024;
  milliseconds keepalive_time{7'200'000};
  milliseconds keepalive_timeout{20'000};
  bool rebalance = true;
  milliseconds drain_notice{8'000};
};

/// Health checks of persistent instances.
struct health_options {
  std::string denied_networks;
  std::string allowed_networks;
  bool resolve_names = true;
  std::size_t probes_max = 1024;
  unsigned suspicious_percent = 80;
  /// With fewer targets or clients than this, all failures are believed. Users can't change it.
  std::size_t suspicious_targets_min = 20;
};

/// Access rules and default names of DNS and xDS.
struct discovery_options {
  /// Separated by commas, or `*`. Empty: all, but none if clients have to log in.
  std::string namespaces;
  std::string allowed_networks =
    "127.0.0.0/8, 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, ::1, fc00::/7";
  std::string default_namespace = "public";
  std::string default_group = "DEFAULT_GROUP";
};

struct dns_options {
  bool enabled = false;
  std::uint16_t port = 5353;
  std::string address = "127.0.0.1";
  /// In lower case, without a dot at either end.
  std::string suffix = "nacos";
  std::uint32_t ttl_seconds = 5;
  std::size_t connections_max = 1'000;
  /// Users can't change it.
  milliseconds idle_timeout{10'000};
};

struct xds_options : grpc_tls_options {
  bool enabled = false;
  std::uint16_t port = 18848;
  /// Without a dot at either end.
  std::string suffix = "nacos";
  std::size_t streams_max = 10'000;
  std::size_t names_max = 10'000;
  // `istio_lists.hpp` reads these two.
  std::string istio_http_ports = "80, 8080";
  std::string istio_addresses;
  bool has_legacy_entries = false;
  /// Size of a list of all services. Users can't change it.
  std::size_t list_bytes_max = 64 * 1024 * 1024;
};

/// Other sites that this one follows.
struct site_options {
  milliseconds interval{500};
  std::size_t instances_max = 1'000'000;
  /// Size at which an answer to a follower gets no further lists. Users can't change it.
  std::size_t page_bytes = 4 * 1024 * 1024;
};

/// Removal of unused data.
struct cleaning_options {
  milliseconds empty_service_expired{60'000};
  milliseconds expired_metadata_interval{5'000};
  milliseconds expired_metadata_expired{60'000};
};

/// Limits of what a node stores and buffers. A request beyond a limit gets an error.
struct limit_options {
  std::size_t metadata_chars_max = 1024;
  std::size_t memory_bytes_max = 0;
  std::size_t services_max = 500'000;
  std::size_t instances_max = 2'000'000;
  std::size_t namespaces_max = 10'000;
  std::size_t stored_service_bytes_max = 8 * 1024 * 1024;
  std::size_t stored_bytes_max = 64 * 1024 * 1024;
  std::size_t answer_bytes_max = 0;
  std::size_t answer_bytes_per_address_max = 24 * 1024 * 1024;
  std::size_t answer_bytes_per_connection_max = 16 * 1024 * 1024;
  /// Short requests don't count towards this limit.
  std::size_t body_bytes_max = 256 * 1024 * 1024;
  std::size_t query_clusters_max = 100;
  bool param_check_enabled = true;
};

/// Minimum length of `cluster_options::identity_value`. Shorter ones can be guessed.
constexpr std::size_t identity_chars_min = 16;

constexpr milliseconds least_election_timeout{1'000};

/// Has no effect on a standalone node.
struct cluster_options : grpc_tls_options {
  /// Entries like `host[:port]`, always separated by commas.
  std::string members;
  std::string lookup;
  /// nacre only reads this file, and never writes it.
  std::filesystem::path file = "conf/cluster.conf";
  std::string address_server_domain = "jmenv.tbsite.net";
  std::uint16_t address_server_port = 8080;
  std::string address_server_url = "/nacos/serverlist";
  std::string service;
  std::string service_namespace;
  std::string service_domain = "cluster.local";
  /// 0: not set.
  std::size_t replicas = 0;
  milliseconds unlisted_voters_after{600'000};
  bool shrinks_on_stop = false;
  // Name and value of a header that proves that a request comes from another node.
  std::string identity_key;
  std::string identity_value;
  std::string previous_identity_value;
  milliseconds heartbeat_interval{1'000};
  milliseconds suspicious_after{3'000};
  milliseconds down_after{10'000};
  milliseconds election_timeout = least_election_timeout;
  /// Long enough for the slowest SDK, that of Python, to register again.
  milliseconds dead_clients_after{45'000};
  milliseconds silent_clients_after{180'000};
  milliseconds sync_window{1'000};
  milliseconds sync_timeout{3'000};
  std::size_t sync_tasks_max = 200'000;
  milliseconds verify_interval{5'000};
  milliseconds load_patience{3'000};
  milliseconds rejoin_patience{15'000};
  milliseconds load_timeout{3'000};
  std::size_t chunk_bytes_max = 256 * 1024;
  /// If there are very many removals, the oldest ones are forgotten earlier.
  milliseconds tombstone_term{600'000};

  /// How much longer than usual each step of an election may take on these machines.
  milliseconds extra_election_time() const { return election_timeout - least_election_timeout; }

  /// Extends a time that is meant to outlast an election with the least timeout: the wait for the
  /// leader, and two rounds of average length.
  milliseconds outlasting_election(milliseconds usual) const {
    return usual + 4 * extra_election_time();
  }
};

/// Users of LDAP servers.
struct ldap_options {
  /// Separated by spaces or commas.
  std::string urls = "ldap://localhost:389";
  std::string base_dn;
  std::string user_dn;
  std::string password;
  std::string name_attribute = "uid";
  milliseconds timeout{3'000};
  bool case_sensitive = true;
  std::optional<bool> start_tls;
  std::string group_base_dn;
  std::string group_filter = "(|(member={dn})(uniqueMember={dn})(memberUid={name}))";
  std::string required_group;
  std::string admin_group;
  milliseconds remembered_for{30'000};

  /// Whether `user_dn` describes all users, as in `cn={0},dc=example,dc=org`.
  bool has_dn_pattern() const { return user_dn.contains("={0}"); }
  /// Whether users log in as themselves, also as `{0}@corp.example` or `CORP\{0}`.
  bool has_login_pattern() const { return user_dn.contains("{0}"); }
  /// The attribute with the name of a user.
  std::string user_attribute() const {
    if (!has_dn_pattern()) // only Active Directory accepts other patterns, and its users have no
                           // uid
      return has_login_pattern() && name_attribute == "uid" ? "sAMAccountName" : name_attribute;
    auto start = user_dn.substr(0, user_dn.find("={0}"));
    return start.substr(start.find_last_of(", +") + 1);
  }
};

/// Users of an OIDC provider.
struct oidc_options {
  std::string issuer;
  std::string client_id;
  std::string client_secret;
  std::string scope = "openid profile email";
  /// Lists are separated by commas. Empty: the usual claims.
  std::string name_claims;
  std::string roles_claim = "roles";
  std::string group_claims = "groups,realm_access.roles,resource_access.{client}.roles";
  std::string audiences;
  std::string proxy;
  std::string admin_roles;
  /// No source has a value for `admin_roles`, not even an empty one.
  bool lacks_admin_roles = false;
  bool allows_http = false;
  std::uint32_t keys_seconds = 3'600;
  bool needs_nonce = true;
  bool checks_audience = true;
  milliseconds timeout{5'000};
};

/// The remedy for a node that serves only its own machine.
inline constexpr std::string_view choice_of_authentication =
  "set nacos.core.auth.enabled (NACOS_AUTH_ENABLE), and restart the node. With true, callers need "
  "a login: create the administrator with \"sudo nacre password nacos\", or with "
  "NACRE_AUTH_ADMIN_PASSWORD. With false, anyone who reaches the ports can read and change all "
  "services and configurations";

/// Logins and permissions.
struct access_options {
  bool enabled = false;
  /// No source has a value for `enabled`, so the node serves only its own machine.
  bool is_unset = false;
  std::optional<bool> admin_enabled;
  std::optional<bool> console_enabled;
  std::string token_key;
  /// The key or variable that has set it.
  std::string token_key_name = "nacos.plugin.auth.nacos.token.secret.key";
  std::string previous_token_key;
  std::uint32_t token_seconds = 18'000;
  std::string type = "nacos";
  std::string trust_file;
  std::string first_admin_password;
  std::string first_admin_password_file;
  bool filters_discovery = true;
  bool allows_open_bridges = false;
  /// Only the status reads it.
  bool expects_anonymous_ai = false;
  ldap_options ldap;
  oidc_options oidc;

  /// Whether any API needs logins.
  bool is_enabled() const {
    return enabled || admin_enabled.value_or(false) || console_enabled.value_or(false);
  }
  bool has_first_admin() const {
    return !first_admin_password.empty() || !first_admin_password_file.empty();
  }
  bool uses_ldap() const { return type == "ldap" && is_enabled(); }
  bool uses_oidc() const { return type == "oidc" && is_enabled(); }
  bool has_company_login() const { return uses_ldap() || uses_oidc(); }
};

/// Configuration management.
struct config_options {
  std::size_t content_bytes_max = 10 * 1024 * 1024;
  std::size_t entries_max = 1'000'000;
  bool checks_capacity = false;
  std::size_t group_quota = 200;
  std::size_t namespace_quota = 200;
  std::size_t capacity_bytes_max = 100 * 1024;
  std::size_t listened_max = 10'000;
  std::size_t polls_max = 20'000;
  std::uint32_t history_days = 30;
  std::size_t history_events_max = 100;
  std::size_t history_bytes_max = 16 * 1024 * 1024;
  std::size_t history_total_bytes_max = 1024 * 1024 * 1024;
  std::size_t cache_bytes_max = 32 * 1024 * 1024;
  std::size_t drafts_max = 1'000;
  std::size_t draft_bytes_max = 32 * 1024 * 1024;
  /// The namespaces that refuse broken contents, separated by commas, or `*`.
  std::string refuse_broken;
};

/// The log of changes and their authors.
struct audit_options {
  std::size_t file_bytes_max = 10 * 1024 * 1024;
  std::size_t files_max = 10;
};

/// The subjects of log events, each with its own level.
inline constexpr std::string_view log_subjects[] = {
  "node", "cluster", "store", "clients", "health", "api", "auth", "bridge", "sites"};

/// The levels, format and files of the log. Standard output always gets all events.
struct log_options {
  std::string levels = "info";
  std::string format = "text";
  std::filesystem::path file;
  std::filesystem::path access_file;
  std::size_t file_bytes_max = 50 * 1024 * 1024;
  std::size_t files_max = 10;
};

struct options {
  node_mode mode = node_mode::standalone;
  std::filesystem::path data_dir = "data";
  std::string container_layer;
  bool data_may_be_lost = false;
  /// `import/import_paths.hpp` reads it.
  std::string initial_import;
  /// The settings that say that Nacos keeps its configurations in a database. Usually empty.
  std::string database_settings;
  std::string server_ip;
  std::int32_t snowflake_worker = -1;
  std::size_t actor_threads = 0;
  std::size_t client_shards = 0;

  http_options http;
  access_options access;
  config_options configs;
  audit_options audit;
  log_options log;
  liveness_options liveness;
  push_options push;
  connection_options connections;
  discovery_options discovery;
  dns_options dns;
  xds_options xds;
  site_options sites;
  health_options health;
  cleaning_options cleaning;
  limit_options limits;
  cluster_options cluster;
};

} // namespace nacre
