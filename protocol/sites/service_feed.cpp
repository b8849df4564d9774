#include "protocol/sites/service_feed.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "protocol/nacos/model_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

void write_feed_instance(json_writer& out, const service_key_view& service, const instance& x) {
  out.begin_object().field("ip", x.ip).field("port", x.port);
  if (x.weight != 1.0)
    out.field("weight", x.weight);
  if (x.cluster_name != default_cluster_text())
    out.field("cluster", x.cluster_name);
  if (!x.ephemeral)
    out.field("ephemeral", false);
  if (x.generator != id_generator::simple)
    out.field("id", x.instance_id(service));
  if (!x.metadata.empty())
    write(out.key("metadata"), x.metadata.map());
  out.end_object();
}

} // namespace

std::string feed_cursor::text() const {
  return std::to_string(run) + '-' + std::to_string(position) + '-' + std::to_string(began);
}

std::optional<feed_cursor> feed_cursor::parse(std::string_view text) {
  auto read = [](std::string_view part, std::uint64_t& to) {
    auto [end, failed] = std::from_chars(part.data(), part.data() + part.size(), to);
    return failed == std::errc() && end == part.data() + part.size();
  };
  auto parts = split(text, '-');
  feed_cursor x;
  if (parts.size() != 3 || !read(parts[0], x.run) || !read(parts[1], x.position)
      || !read(parts[2], x.began))
    return std::nullopt;
  return x;
}

bool is_exported(const service_key_view& service) {
  return !service.name.starts_with("consumers:") && service.group != "mcp-endpoints"
         && service.group != "agent-endpoints";
}

std::optional<std::string> pattern_of_services(std::string_view text) {
  auto slash = text.find('/');
  auto space = text.substr(0, slash);
  auto rest = slash == text.npos ? "*@@*" : text.substr(slash + 1);
  auto mark = rest.find("@@");
  auto group = mark == rest.npos ? default_group : rest.substr(0, mark);
  auto name = mark == rest.npos ? rest : rest.substr(mark + 2);
  auto has_inner_star = [](std::string_view x) {
    return x.size() > 2 && x.substr(1, x.size() - 2).contains('*');
  };
  auto pattern = std::string(space).append(">>").append(group).append(">>").append(name);
  if (pattern.size() > watch_text_bytes_max || check_names({.namespace_id = space})
      || has_inner_star(group) || has_inner_star(name) || !parse_watch_pattern(pattern))
    return std::nullopt;
  return pattern;
}

std::string services_of_pattern(std::string_view pattern) {
  return services_of_pattern(parse_watch_pattern(pattern).value_or(watch_pattern()));
}

std::string services_of_pattern(const watch_pattern& x) {
  if (x.group == "*" && x.name == "*")
    return x.namespace_id;
  return x.namespace_id + '/' + (x.group == default_group ? "" : x.group + "@@") + x.name;
}

void write_feed_list(json_writer& out, const service_key_view& service,
                     const std::vector<instance>& instances) {
  json_writer array;
  array.begin_array();
  for (auto i = instances.begin(); i != instances.end() && array.size() <= feed_list_bytes_max; ++i)
    write_feed_instance(array, service, *i);
  bool fits = array.end_array().size() <= feed_list_bytes_max;
  out.begin_object()
    .field("namespace", service.namespace_id)
    .field("group", service.group)
    .field("name", service.name)
    .key("instances")
    .raw(fits ? array.view() : "[]");
  if (!fits)
    out.field("tooMany", instances.size());
  out.end_object();
}

feed_reader::feed_reader(const followed_site& site, param_check checks)
  : site_(site.name),
    checks_(checks),
    keeps_any_(site.networks == any_network),
    networks_(network_list::parse(site.networks)) {
  for (auto& text : site.patterns)
    if (auto pattern = parse_watch_pattern(text))
      patterns_.push_back(*std::move(pattern));
}

bool feed_reader::follows(const service_key_view& service) const {
  return is_exported(service)
         && std::ranges::any_of(patterns_, [&](auto& x) { return x.matches(service); });
}

service_ref feed_reader::service_of(const json_value& list) const {
  auto text = [&](std::string_view name) { return list[name].string().value_or(""); };
  service_key_view key{text("namespace"), text("group"), text("name")};
  if (is_blank(key.group) || is_blank(key.name) || !follows(key)
      || checks_.names(
        {.namespace_id = key.namespace_id, .service_name = key.name, .group = key.group}))
    return nullptr;
  return make_service_ref(key);
}

foreign_list feed_reader::list_of(const json_value& list) const {
  foreign_list result{site_};
  constexpr double count_max = 1e9;
  result.left_out.too_many =
    static_cast<std::uint32_t>(std::clamp(list["tooMany"].number().value_or(0), 0.0, count_max));
  for (auto& one : list["instances"].elements())
    if (auto x = instance_of(one))
      keep(*std::move(x), result);
    else
      ++result.left_out.invalid;
  return result;
}

void feed_reader::keep(instance x, foreign_list& list) const {
  auto address = parse_ip_address(without_brackets(x.ip));
  if (keeps_any_ || (address && networks_ && networks_->contains(*address)))
    list.instances.push_back(std::move(x));
  else
    ++list.left_out.outside;
}

std::optional<instance> feed_reader::instance_of(const json_value& x) const {
  constexpr std::size_t id_bytes_max = 2'048;
  auto ip = x["ip"].string().value_or("");
  auto port = x["port"].number().value_or(-1);
  auto cluster = x["cluster"].string().value_or(default_cluster);
  auto id = x["id"].string();
  auto metadata = x["metadata"] ? metadata_of(x["metadata"]) : metadata_map();
  if (is_blank(ip) || port < 0 || port > 65'535 || port != std::floor(port) || !metadata
      || (id && id->size() > id_bytes_max) || checks_.names({.cluster = cluster, .ip = ip}))
    return std::nullopt;
  // The entry of this site must not make the metadata too long.
  std::erase_if(*metadata, [](auto& one) { return one.first == site_metadata_key; });
  if (checks_.metadata(*metadata))
    return std::nullopt;
  set_metadata(*metadata, site_metadata_key, site_);
  instance result;
  result.ip = ip;
  result.port = static_cast<std::uint16_t>(port);
  if (cluster != default_cluster)
    result.cluster_name = cluster;
  result.weight = x["weight"] ? x["weight"].number().value_or(0) : 1.0;
  result.ephemeral = x["ephemeral"].boolean().value_or(true);
  result.metadata = *std::move(metadata);
  result.generator = !id           ? id_generator::simple
                     : id->empty() ? id_generator::none
                                   : id_generator::given;
  if (result.generator == id_generator::given)
    result.id = new id_text(std::string(*id));
  if (!is_usable(result) || check_weight(result.weight) || check_instance(result))
    return std::nullopt;
  return result;
}

} // namespace nacre
