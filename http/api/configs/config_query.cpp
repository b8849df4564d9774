// The query of clients for a configuration.
#include "http/api/configs/config_query.hpp"

#include <algorithm>
#include <utility>

#include "http/api/configs/config_call.hpp"
#include "http/server/filters.hpp"
#include "http/server/http_date.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// A header can't contain line breaks.
void append_header(std::string& lines, std::string_view name, std::string_view value) {
  lines.append(name).append(": ");
  auto begin = lines.size();
  lines.append(value).append("\r\n");
  std::replace_if(
    lines.begin() + static_cast<std::ptrdiff_t>(begin), lines.end() - 2,
    [](unsigned char x) { return x < ' '; }, ' ');
}

/// Clients often read the same version many times.
const std::string& date_of(std::int64_t ms) {
  static thread_local std::int64_t last = -1;
  static thread_local std::string text;
  if (std::exchange(last, ms) != ms)
    text = http_date(ms / 1000);
  return text;
}

std::string_view type_of(const config_entry& entry) {
  return entry.formal ? entry.formal.type() : "text";
}

/// The header lines that clients of v1 and v2 read besides the content.
std::string headers_of(const config_entry& entry, const visible_config& visible) {
  auto& version = *visible.version;
  std::string lines;
  lines.reserve(400);
  lines += "Cache-Control: no-cache,no-store\r\nPragma: no-cache\r\n"
           "Expires: Thu, 01 Jan 1970 00:00:00 GMT\r\n";
  append_header(lines, "Config-Type", type_of(entry));
  append_header(lines, "Content-MD5", version.md5);
  append_header(lines, "Last-Modified", date_of(version.modified_ms));
  append_header(lines, "Encrypted-Data-Key", version.encrypted_key);
  if (visible.gray && visible.gray->name == beta_name)
    lines += "isBeta: true\r\n";
  else if (visible.gray && !visible.gray->tag().empty())
    append_header(lines, "tag", url_encoded(visible.gray->tag()));
  return lines;
}

/// Nacos answers v3 like gRPC, with `null` for fields that only gRPC uses.
reply answer_v3(const config_entry& entry, const visible_config& visible, message_body content) {
  auto& version = *visible.version;
  json_writer out;
  out.begin_object()
    .field("resultCode", 200)
    .field("errorCode", 0)
    .null_field("message")
    .null_field("requestId")
    .key("content")
    .raw("");
  auto head_size = out.size();
  out.field("encryptedDataKey", version.encrypted_key)
    .field("contentType", type_of(entry))
    .field("md5", version.md5)
    .field("lastModified", version.modified_ms)
    .field("beta", visible.gray && visible.gray->name == beta_name);
  write_or_null(out, "tag", visible.gray ? visible.gray->tag() : "");
  out.field("success", true).end_object();
  content.text.insert(0, out.view().substr(0, head_size));
  content.end() += out.view().substr(head_size);
  return shared_result_reply(std::move(content));
}

message_body answered_content(const http_call& c, const config_version& version) {
  auto form = c.speaks == dialect::result ? content_form::json : content_form::plain;
  auto content = ready_content(c.context(), version, form);
  if (!content) {
    c.defer();
    content = prepare_content(c.context(), version, form);
  }
  if (!content)
    c.refuse(result_code::resource_conflict, content_is_missing, 409);
  return std::move(*content);
}

reply no_config(const http_call& c) {
  if (c.row->is_v3())
    return result_error(200, result_code::resource_not_found, {});
  if (c.speaks == dialect::result)
    return result_error(404, result_code::resource_not_found, "config data not exist");
  auto x = json_reply("config data not exist\n");
  x.status = 404;
  return x;
}

} // namespace

std::optional<reply> query_config(http_call& c) {
  auto entry = c.context().configs.table.find(required_config(c));
  auto visible = visible_to(http_config_reader(c).who, entry.get());
  if (!visible.version) {
    require_current_data(c);
    c.context().bridges.missing.note(required_config(c));
    return no_config(c);
  }
  auto content = answered_content(c, *visible.version);
  if (c.row->is_v3())
    return answer_v3(*entry, visible, std::move(content));
  reply x;
  if (c.speaks == dialect::result) {
    x = shared_result_reply(std::move(content));
  } else {
    x = text_reply({});
    x.set_body(std::move(content));
  }
  x.more_headers = headers_of(*entry, visible);
  return x;
}

bool needs_disk(const http_call& c) {
  auto entry = c.context().configs.table.find(named_config(c));
  if (!entry)
    return false;
  // All versions, as finding the right one would take longer.
  auto must_read = [&](const config_version& x) { return x && !recent_content(c.context(), x); };
  return must_read(entry->formal)
         || std::ranges::any_of(entry->grays, [&](auto& gray) { return must_read(gray.version); });
}

} // namespace nacre
