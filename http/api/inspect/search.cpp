// Finds services, configurations, addresses and namespaces by a part of their name.
#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/visible_namespaces.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Writes a match as JSON.
using write_match = std::function<void(json_writer&)>;
using match_list = std::vector<write_match>;

/// How well a name matches, the best first.
enum match_rank : std::uint8_t { is_equal, has_start, has_part, is_no_match };

template <class T>
using by_rank = std::array<T, is_no_match>;

match_rank rank_of(std::string_view name, std::string_view text) {
  auto place = find_ignore_case(name, text);
  if (place != 0)
    return place == name.npos ? is_no_match : has_part;
  return name.size() == text.size() ? is_equal : has_start;
}

/// The host in a text such as `10.0.0.1:80`, `10.0.`, `db:3306` or `[::1]:80`.
std::string_view host_in(std::string_view text) {
  if (text.starts_with('['))
    return text.substr(1, text.find(']') - 1);
  auto colon = text.find(':');
  bool has_port =
    colon != text.npos && text.find_first_not_of("0123456789", colon + 1) == text.npos;
  return has_port ? text.substr(0, colon) : text;
}

/// One search. Names are compared in place, and only matches that may be part of the answer are
/// stored, because there can be a million names.
class name_search {
public:
  name_search(const http_call& c, std::string_view text, std::size_t limit)
    : node_(c.context()),
      rights_(rights_of(c)),
      name_(split_grouped_name(text).name),
      text_(text),
      address_(host_in(text)),
      only_namespace_(c.optional("namespaceId")),
      limit_(limit) {}

  void run(json_writer& out) {
    find_services();
    find_configs();
    find_namespaces();
    bool wants_addresses = may_be_address();
    if (wants_addresses)
      find_addresses();
    find_removed(wants_addresses);
    add_addresses();
    for (auto rank : {is_equal, has_start, has_part})
      write(out, rank);
  }

private:
  bool is_wanted(std::string_view namespace_id) const {
    return only_namespace_.empty() || namespace_id == only_namespace_;
  }

  bool is_searched(std::string_view namespace_id) const {
    return is_wanted(namespace_id) && has_room(is_equal) && rights_.has_permission_in(namespace_id);
  }

  bool has_room(match_rank rank) const {
    return rank != is_no_match && (*kind_)[rank].size() < limit_;
  }

  void add(match_rank rank, write_match x) { (*kind_)[rank].push_back(std::move(x)); }

  /// A word that matches a name, or a mere number, shouldn't make a search read all instances.
  bool may_be_address() const {
    auto is_empty = [](auto& kind) { return std::ranges::all_of(kind, &match_list::empty); };
    return text_.find_first_not_of("0123456789") != text_.npos && !address_.empty()
           && (text_.find_first_of(".:") != text_.npos || std::ranges::all_of(kinds_, is_empty));
  }

  void add_service(match_rank rank, const service_ref& key) {
    add(rank, [&directory = node_.naming.directory, key](json_writer& out) {
      auto view = directory.find(key->view());
      out.field("kind", "service")
        .field("namespaceId", key->namespace_id)
        .field("groupName", key->group)
        .field("name", key->name)
        .field("instances", view ? view->instances : 0);
    });
  }

  void find_services() {
    kind_ = &kinds_[0];
    auto& directory = node_.naming.directory;
    for (auto& id : directory.namespaces())
      if (is_searched(id))
        directory.for_each_listed({id, "", ""}, [&](const service_ref& key) {
          if (auto rank = rank_of(key->name, name_);
              has_room(rank) && rights_.may_read(key->view()))
            add_service(rank, key);
          return has_room(is_equal);
        });
  }

  void add_config(match_rank rank, const config_entry_ptr& x) {
    add(rank, [x](json_writer& out) {
      out.field("kind", "configuration")
        .field("namespaceId", x->key.namespace_id)
        .field("groupName", x->key.group)
        .field("dataId", x->key.data_id)
        .field("type", x->formal.type());
    });
  }

  void find_configs() {
    kind_ = &kinds_[1];
    for (auto& id : node_.configs.table.namespaces()) {
      if (!is_searched(id))
        continue;
      auto all = node_.configs.table.unsorted(id);
      for (const auto& x : *all)
        if (auto rank = rank_of(x->key.data_id, name_);
            has_room(rank) && x->formal && rights_.may_read(x->key))
          add_config(rank, x);
    }
  }

  /// The services that have an instance at an address.
  struct found_address {
    std::size_t services = 0;
    const service_view* last = nullptr;
    bool is_client = false;
  };

  /// Null if the address doesn't match, or if there are enough others.
  found_address* address_entry(std::string_view address) {
    auto host = address.starts_with('[') ? host_in(address) : address;
    auto rank = rank_of(host, address_);
    if (rank == is_no_match)
      return nullptr;
    auto& all = addresses_[rank];
    if (auto known = all.find(host); known != all.end())
      return &known->second;
    return all.size() < limit_ ? &all[std::string(host)] : nullptr;
  }

  /// Visits all instances, because their services are counted.
  void find_addresses() {
    auto views = node_.naming.directory.listed_views(only_namespace_);
    for (auto& view : views) {
      std::optional<bool> is_visible;
      view->publications.for_each([&](const publication_ptr& x) {
        for (auto& one : x->instances) {
          if (rank_of(one.ip, address_) == is_no_match)
            continue;
          if (!is_visible)
            is_visible = rights_.may_read(view->key->view());
          auto* found = *is_visible ? address_entry(one.ip) : nullptr;
          if (found && std::exchange(found->last, view.get()) != view.get())
            ++found->services;
        }
      });
    }
    // As in the list of connections, only administrators see clients without services.
    if (rights_.is_unlimited() && only_namespace_.empty())
      node_.connections.table.for_each([&](const connection_ptr& x) {
        if (auto* found = address_entry(x->info.client_ip))
          found->is_client = true;
      });
  }

  /// Services and addresses that only the history still knows.
  void find_removed(bool wants_addresses) {
    kind_ = &kinds_[0];
    std::set<const service_key*> seen;
    auto removals = node_.naming.history.find([&](const service_ref& key, auto& x) {
      return x.kind() == change_kind::removed && is_wanted(key->namespace_id)
             && ((rank_of(key->name, name_) != is_no_match && seen.insert(key.get()).second)
                 || (wants_addresses && rank_of(instances_of(x.event()), address_) != is_no_match));
    });
    for (auto& [key, x] : removals) {
      if (!rights_.may_read(key->view()))
        continue;
      if (auto rank = rank_of(key->name, name_); has_room(rank) && seen.erase(key.get()) > 0)
        if (auto view = node_.naming.directory.find(key->view());
            !(view && view->listed) && node_.naming.had_instances(key->view()))
          add_service(rank, key);
      auto instances = wants_addresses ? instances_of(x) : std::string();
      for (auto one : split(instances, ','))
        address_entry(one.substr(0, one.rfind(':')));
    }
  }

  void add_addresses() {
    kind_ = &kinds_[2];
    for (auto rank : {is_equal, has_start, has_part})
      for (auto& x : addresses_[rank])
        add(rank, [&x](json_writer& out) {
          out.field("kind", "address")
            .field("address", x.first)
            .field("services", x.second.services);
          if (x.second.services == 0 && !x.second.is_client)
            out.field("removed", true);
        });
  }

  void find_namespaces() {
    kind_ = &kinds_[3];
    for (auto& x : known_namespaces(node_)) {
      auto rank = std::min(rank_of(x.id, name_), rank_of(x.name, name_));
      if (has_room(rank) && is_wanted(x.id) && content_for(node_, rights_, x.id).is_visible)
        add(rank, [x](json_writer& out) {
          out.field("kind", "namespace").field("namespaceId", x.id).field("name", x.name);
        });
    }
  }

  /// Takes one match of each kind in turn, so that many services don't hide a configuration, and
  /// writes them by kind.
  void write(json_writer& out, match_rank rank) {
    std::array<std::size_t, 4> taken{};
    for (bool has_more = true; has_more;) {
      has_more = false;
      for (std::size_t i = 0; i < kinds_.size(); ++i)
        if (written_ < limit_ && taken[i] < kinds_[i][rank].size()) {
          ++taken[i];
          ++written_;
          has_more = true;
        }
    }
    for (std::size_t i = 0; i < kinds_.size(); ++i)
      for (std::size_t k = 0; k < taken[i]; ++k) {
        out.begin_object();
        kinds_[i][rank][k](out);
        out.end_object();
      }
  }

  node_context& node_;
  const read_rights rights_;
  /// The text without a group: people also paste `group@@name`.
  const std::string_view name_;
  const std::string_view text_;
  const std::string_view address_;
  const std::string_view only_namespace_;
  const std::size_t limit_;
  std::array<by_rank<match_list>, 4> kinds_;
  /// The kind that is being searched.
  by_rank<match_list>* kind_ = nullptr;
  by_rank<std::map<std::string, found_address, std::less<>>> addresses_;
  std::size_t written_ = 0;
};

std::optional<reply> search_names(http_call& c) {
  auto text = c.search_text(c.optional("text"));
  if (text.empty())
    return report_or_error({ec::illegal_value, "the parameter 'text' is missing"});
  auto limit = static_cast<std::size_t>(std::clamp(c.int_or("limit", 10), 1, 100));
  json_writer out;
  out.begin_object().key("found").begin_array();
  name_search(c, text, limit).run(out);
  out.end_array().end_object();
  return json_reply(out.take());
}

} // namespace

std::vector<api_call> search_calls() {
  return {
    {http_method::get, "/nacre/admin/search", main_api, search_names, api_style::own,
     needs_login(reveals::permitted), cost::scan,
     "Services, configurations, IP addresses and namespaces whose name contains a string"},
  };
}

} // namespace nacre
