#include "protocol/sites/config_feed.hpp"

#include "config/base64.hpp"
#include "config/visible_text.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/make_publish.hpp"
#include "protocol/sites/rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Earlier releases have accepted texts that JSON can't carry.
std::string as_utf8(std::string text) {
  make_valid_utf8(text);
  return text;
}

void append_counted(std::string& to, std::string_view text) {
  to.append(std::to_string(text.size())).append(1, ':').append(text);
}

} // namespace

std::string version_hash(const config_version& x) {
  auto text = x.md5;
  append_counted(text, as_utf8(x.encrypted_key));
  for (auto& [name, value] : x.details) {
    append_counted(text, name);
    append_counted(text, as_utf8(value));
  }
  return hex_md5(text);
}

std::string_view group_listing::hash_of(std::string_view data_id) const {
  auto i = hashes.find(data_id);
  return i == hashes.end() ? std::string_view() : std::string_view(i->second);
}

void group_listing::seal() {
  std::string text;
  for (auto& [data_id, hash] : hashes) {
    append_counted(text, data_id);
    text += hash;
  }
  digest = hex_md5(text);
}

group_listing listing_of(const std::vector<config_entry_ptr>& entries) {
  group_listing listing;
  for (auto& x : entries)
    if (x->formal)
      listing.hashes.emplace_hint(listing.hashes.end(), x->key.data_id, version_hash(x->formal));
  listing.seal();
  return listing;
}

void write_listing(json_writer& out, const group_listing& x) {
  out.key("configs").begin_object();
  for (auto& [data_id, hash] : x.hashes)
    out.field(data_id, hash);
  out.end_object();
}

std::optional<group_listing> read_listing(const json_value& group) {
  if (!group["configs"].is_object())
    return std::nullopt;
  group_listing x;
  for (auto& [data_id, hash] : group["configs"].members())
    x.hashes.emplace(data_id, hash.string().value_or("-"));
  x.seal();
  return x;
}

std::string problem_of_group(const json_value& group) {
  return with_visible_characters(shortened(group["problem"].string().value_or(""), 300));
}

listing_differences::listing_differences(const group_listing& ours, const group_listing& theirs) {
  for (auto& [data_id, hash] : theirs.hashes)
    if (auto own = ours.hash_of(data_id); own != hash)
      (own.empty() ? added : replaced).push_back(data_id);
  for (auto& [data_id, hash] : ours.hashes)
    if (!theirs.hashes.contains(data_id) && sites::holds(sites::rule::copy_removals))
      removed.push_back(data_id);
}

bool request_room::take(std::string_view name) {
  bool is_first = bytes_ == 0;
  bytes_ += std::string_view("&dataId=").size() + url_encoded(name).size();
  if (names_left_ == 0 || (!is_first && bytes_ > config_feed_names_bytes_max))
    return false;
  --names_left_;
  return true;
}

bool request_room::take(const config_group& group, std::string_view digest) {
  return take(group.text().append(1, '/').append(digest));
}

std::string listing_target(const std::map<config_group, std::string>& digests,
                           bool is_linearizable) {
  std::string query;
  for (auto& [group, digest] : digests)
    query += (query.empty() ? "?group=" : "&group=") + url_encoded(group.text() + '/' + digest);
  return std::string(config_feed_path) + query
         + (is_linearizable ? "&consistency=linearizable" : "");
}

std::string versions_target(const config_group& group, const std::vector<std::string>& data_ids) {
  auto target = std::string(content_feed_path) + "?namespaceId=" + url_encoded(group.namespace_id)
                + "&groupName=" + url_encoded(group.group) + "&skipMissing=true";
  if (sites::holds(sites::rule::read_linearizably))
    target += "&consistency=linearizable";
  for (auto& x : data_ids)
    target += "&dataId=" + url_encoded(x);
  return target;
}

void write_missing_version(json_writer& out, std::string_view data_id) {
  out.begin_object().field("dataId", data_id).field("isMissing", true).end_object();
}

void write_version(json_writer& out, std::string_view data_id, const config_version& version,
                   const std::string* content) {
  out.begin_object().field("dataId", data_id).field("exists", content != nullptr);
  if (content) {
    out.field("hash", version_hash(version))
      .field("change", std::to_string(version.number))
      .field("contentBase64", padded_base64(*content))
      .field("encryptedDataKey", as_utf8(version.encrypted_key))
      .field("user", as_utf8(version.user))
      .key("details")
      .begin_object();
    for (auto& [name, value] : version.details)
      out.field(name, as_utf8(value));
    out.end_object();
  }
  out.end_object();
}

std::expected<configs::publish, std::string> read_version(const json_value& x,
                                                          const config_key& key,
                                                          const param_check& checks,
                                                          std::size_t content_bytes_max) {
  constexpr std::size_t details_bytes_max = std::size_t{256} * 1024;
  auto text = [&](std::string_view name) { return x[name].text(); };
  auto content = from_base64(x["contentBase64"].string().value_or("?"));
  if (!content)
    return std::unexpected("its content is not Base64");
  if (content->size() > content_bytes_max)
    return std::unexpected("its content has more than " + std::to_string(content_bytes_max)
                           + " bytes (maxContent)");
  configs::publish_fields fields{.key = key,
                                 .content = *std::move(content),
                                 .encrypted_key = text("encryptedDataKey"),
                                 .user = text("user"),
                                 .is_stored = true};
  std::size_t details_bytes = 0;
  for (auto& [name, value] : x["details"].members())
    if (auto one = value.string().value_or(""); !one.empty()) {
      fields.details.emplace(name, one);
      details_bytes += name.size() + one.size();
    }
  if (details_bytes > details_bytes_max)
    return std::unexpected("its details are too long");
  auto made = configs::make_publish(std::move(fields), checks);
  if (!made)
    return std::unexpected(std::move(made.error().detail));
  return *std::move(made);
}

} // namespace nacre
