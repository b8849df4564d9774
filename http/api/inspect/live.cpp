// /nacre/admin/live: several reads in one request, which waits until one of them changes.
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/configs/config_call.hpp"
#include "http/server/live_reads.hpp"
#include "http/server/router.hpp"

namespace nacre {

namespace {

constexpr std::size_t part_bytes_max = 32 * 1024;

/// Callers with the same text get the same answer. @param row null if it is not known
std::string audience_of(const http_call& c, const read_caller& who, const api_call* row) {
  // These handlers may look at the login or the address themselves.
  bool is_personal = !row || row->needs.what == protection::kind::open
                     || (row->style != api_style::own && row->scope == main_api);
  if (is_personal)
    return (who.unrestricted ? "local " : "user ") + who.user + '@' + who.address;
  if (!is_protected(c, *row))
    return "everyone";
  auto* user = who.unrestricted ? &local_administrator() : c.context().access.table.find(who.user);
  if (!is_allowed(user, {needs_login(reveals::nothing)}))
    return "nobody";
  if (row->needs.shows == reveals::personal)
    return (who.unrestricted ? "local " : "user ") + who.user;
  if (user->is_admin)
    return "administrators";
  std::string text = "roles";
  for (auto& role : user->roles)
    text.append("\n").append(role); // names can contain spaces
  return text;
}

/// @param text path and query, relative to the folder of the console
live_part part_of(const http_call& c, const read_caller& who, std::string_view text) {
  auto mark = std::min(text.find('?'), text.size());
  internal_request read{'/' + std::string(text.substr(0, mark)),
                        std::string(text.substr(std::min(mark + 1, text.size()))), who};
  auto audience = audience_of(c, who, c.routes->row_of_read(read.path));
  return {std::move(read), std::move(audience)};
}

std::optional<reply> follow(http_call& c) {
  auto texts = c.params.all("part");
  if (texts.empty() || texts.size() > live_reads::parts_per_request_max)
    return report_or_error({ec::illegal_value, "between 1 and "
                                                 + std::to_string(live_reads::parts_per_request_max)
                                                 + " parameters 'part' are needed"});
  live_request wanted;
  auto who = reader_of(c);
  for (auto text : texts) {
    if (text.size() > part_bytes_max)
      return report_or_error({ec::illegal_value, "a parameter 'part' is too long"});
    wanted.parts.push_back(part_of(c, who, text));
  }
  wanted.known = live_revision::parse(c.optional("revision"), texts.size());
  wanted.sink = c.sink();
  wanted.answer = c.later(report_or_error);
  c.routes->live().follow(*c.routes, std::move(wanted));
  return std::nullopt;
}

} // namespace

std::vector<api_call> live_calls() {
  return {{http_method::get, "/nacre/admin/live", main_api, follow, api_style::own,
           needs_login(reveals::permitted), cost::small,
           "Several reads in one request, which waits until one of them changes",
           call_details{.direct = true, .headers = never_cached}}};
}

} // namespace nacre
