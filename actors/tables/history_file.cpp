#include "actors/tables/history_file.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <map>
#include <optional>
#include <unordered_set>
#include <utility>

#include "logging/logs.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

// Kinds and reasons are numbers, which stay the same when their names change.

void write_line(std::string& to, const service_ref& service, const change_event& x) {
  json_writer out;
  out.begin_object()
    .field("at", to_ms(x.at))
    .field("namespace", service->namespace_id)
    .field("group", service->group)
    .field("service", service->name)
    .field("what", static_cast<int>(x.what))
    .field("why", static_cast<int>(x.why));
  if (x.who)
    out.field("client", x.who->client.ip.str())
      .field("port", x.who->client.port)
      .field("kind", static_cast<int>(x.who->client.kind));
  if (!x.by.empty())
    out.field("by", x.by.str());
  if (!x.about.empty())
    out.field("about", x.about);
  out.end_object();
  to.append(out.view()).append("\n");
}

/// Each start adds a registration for all instances that the node gets from its disk or from other
/// nodes. These would soon fill the file.
bool is_repeated_at_start(const change_event& x) {
  bool is_persistent = x.who && x.who->client.kind == client_kind::persistent;
  return x.what == change_kind::registered
         && (x.why == change_reason::restart || (is_persistent && x.by.empty()));
}

/// Reads lines. Changes share the names of services and clients, as they do in a running node.
class line_reader {
public:
  explicit line_reader(history_book& book) : book_(book) {}

  /// Ignores a line that is incomplete or has values of a later version.
  void take(const std::string& line) {
    json_document document(line);
    auto x = document.root();
    auto at = x["at"].number();
    auto what = number(x["what"], change_kind::site_unused);
    auto why = number(x["why"], change_reason::repair);
    if (!at || !what || !why || !x["service"].string())
      return;
    service_key_view name{text(x["namespace"]), text(x["group"]), text(x["service"])};
    auto service = services_.find(name);
    if (service == services_.end())
      service = services_.insert(make_service_ref(name)).first;
    change_event event;
    event.at = wall_time(milliseconds(static_cast<std::int64_t>(*at)));
    event.what = *what;
    event.why = *why;
    event.by = text(x["by"]);
    event.about = text(x["about"]);
    auto kind = number(x["kind"], client_kind::remote_connection);
    if (x["client"] && kind)
      event.who =
        client(*service, {short_text(text(x["client"])),
                          static_cast<std::uint16_t>(x["port"].number().value_or(0)), *kind});
    book_.add(*service, std::move(event));
  }

private:
  static std::string_view text(json_value x) { return x.string().value_or(""); }

  template <class Enum>
  static std::optional<Enum> number(json_value x, Enum last) {
    auto found = x.number();
    if (!found || *found < 0 || *found > static_cast<double>(last))
      return std::nullopt;
    return static_cast<Enum>(*found);
  }

  lease_ptr client(const service_ref& service, client_id id) {
    auto& known = clients_[{service.get(), id}];
    if (!known)
      known = make_lease(service, std::move(id), {});
    return known;
  }

  history_book& book_;
  std::unordered_set<service_ref, service_ref_hash, service_ref_equal> services_;
  std::map<std::pair<const service_key*, client_id>, lease_ptr> clients_;
};

} // namespace

history_file::history_file(history_book& book, const fs::path& folder, std::size_t bytes_max)
  : book_(book),
    file_(folder / "service-history"),
    older_file_(folder / "service-history.old"),
    bytes_max_(bytes_max) {
  line_reader reader(book_);
  for (auto& file : {older_file_, file_}) {
    std::ifstream in(file);
    for (std::string line; std::getline(in, line);)
      reader.take(line);
  }
  book_.take_new(); // they are in the file already
}

void history_file::save() {
  std::string lines = "\n"; // a failure may have cut the last line
  for (auto& [service, event] : book_.take_new())
    if (!is_repeated_at_start(event))
      write_line(lines, service, event);
  if (lines.size() == 1)
    return;
  std::error_code none;
  if (fs::file_size(file_, none) + lines.size() > bytes_max_ && !none)
    fs::rename(file_, older_file_, none);
  std::ofstream out(file_, std::ios::app);
  if (out << lines << std::flush) {
    fails_ = false;
  } else if (!std::exchange(fails_, true)) {
    logs::store.warn(
      "service-history-failed {}: {}; after a restart, nacre why lacks these changes",
      file_.string(), std::strerror(errno));
  }
}

} // namespace nacre
