// Finds services, configurations, addresses and namespaces by a part of their name.
#include <algorithm>
#include <array>
#include <functional>
#include <map>

#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/visible_namespaces.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Writes a match as JSON.
using write_match = std::function<void(json_writer&)>;

/// The matches of one kind.
struct kind_matches {
  std::vector<write_match> starting;
  std::vector<write_match> containing;
};

/// The IP address in a text such as `10.0.0.1:80`, `10.0.` or `[::1]:80`. Empty if it can't be one.
/// The text must have a dot or a colon: names with digits shouldn't make a search read all
/// instances.
std::string_view part_of_address(std::string_view text) {
  if (text.starts_with('['))
    text = text.substr(1, text.find(']') - 1);
  else if (text.find('.') < text.find(':'))
    text = text.substr(0, text.find(':'));
  bool is_address = text.find_first_of(".:") != text.npos
                    && text.find_first_of("0123456789") != text.npos
                    && text.find_first_not_of("0123456789abcdefABCDEF.:") == text.npos;
  return is_address ? text : std::string_view();
}

/// One search. Names are compared in place, and only matches that may be part of the answer are
/// stored, because there can be a million names.
class name_search {
public:
  name_search(const http_call& c, std::string_view text, std::size_t limit)
    : node_(c.context()),
      rights_(rights_of(c)),
      name_(split_grouped_name(text).name),
      address_(part_of_address(text)),
      only_namespace_(c.optional("namespaceId")),
      limit_(limit) {}

  void run(json_writer& out) {
    find_services();
    find_configs();
    if (!address_.empty())
      find_addresses();
    find_namespaces();
    write(out, &kind_matches::starting);
    write(out, &kind_matches::containing);
  }

private:
  bool is_wanted(std::string_view namespace_id) const {
    return only_namespace_.empty() || namespace_id == only_namespace_;
  }

  bool has_room(std::size_t place) const {
    return (place == 0 ? kind_->starting : kind_->containing).size() < limit_;
  }

  /// @param place where the text is in the name
  void add(std::size_t place, write_match x) {
    (place == 0 ? kind_->starting : kind_->containing).push_back(std::move(x));
  }

  void find_services() {
    kind_ = &kinds_[0];
    auto& directory = node_.naming.directory;
    for (auto& id : directory.namespaces())
      if (is_wanted(id) && has_room(0))
        directory.for_each_listed({id, "", ""}, [&](const service_ref& key) {
          auto place = find_ignore_case(key->name, name_);
          if (place == std::string_view::npos || !has_room(place) || !rights_.may_read(key->view()))
            return true;
          add(place, [&directory, key](json_writer& out) {
            auto view = directory.find(key->view());
            out.field("kind", "service")
              .field("namespaceId", key->namespace_id)
              .field("groupName", key->group)
              .field("name", key->name)
              .field("instances", view ? view->instances : 0);
          });
          return has_room(0);
        });
  }

  void find_configs() {
    kind_ = &kinds_[1];
    node_.configs.table.for_each([&](const config_entry_ptr& x) {
      auto place = find_ignore_case(x->key.data_id, name_);
      if (place == std::string_view::npos || !has_room(place) || !x->formal
          || !is_wanted(x->key.namespace_id) || !rights_.may_read(x->key))
        return true;
      add(place, [x](json_writer& out) {
        out.field("kind", "configuration")
          .field("namespaceId", x->key.namespace_id)
          .field("groupName", x->key.group)
          .field("dataId", x->key.data_id)
          .field("type", x->formal.type());
      });
      return has_room(0);
    });
  }

  /// The services that have an instance at an address.
  struct found_address {
    std::size_t services = 0;
    const service_view* last = nullptr;
  };
  using address_map = std::map<std::string, found_address, std::less<>>;

  /// Null if the address doesn't match, or if there are enough others.
  found_address* address_entry(std::string_view ip) {
    auto place = ip.find(address_);
    if (place == ip.npos)
      return nullptr;
    auto& all = place == 0 ? starting_addresses_ : containing_addresses_;
    if (auto known = all.find(ip); known != all.end())
      return &known->second;
    return all.size() < limit_ ? &all[std::string(ip)] : nullptr;
  }

  /// Visits all instances, because their services are counted.
  void find_addresses() {
    kind_ = &kinds_[2];
    auto views = node_.naming.directory.listed_views(only_namespace_);
    for (auto& view : views) {
      std::optional<bool> is_visible;
      view->publications.for_each([&](const publication_ptr& x) {
        for (auto& one : x->instances) {
          if (one.ip.view().find(address_) == std::string_view::npos)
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
      node_.connections.table.for_each(
        [&](const connection_ptr& x) { address_entry(x->info.client_ip); });
    for (auto* all : {&starting_addresses_, &containing_addresses_})
      for (auto& [ip, found] : *all)
        add(all == &starting_addresses_ ? 0 : 1,
            [address = ip, services = found.services](json_writer& out) {
              out.field("kind", "address").field("address", address).field("services", services);
            });
  }

  void find_namespaces() {
    kind_ = &kinds_[3];
    for (auto& x : known_namespaces(node_)) {
      auto place = std::min(find_ignore_case(x.id, name_), find_ignore_case(x.name, name_));
      if (place != std::string_view::npos && has_room(place) && is_wanted(x.id)
          && content_for(node_, rights_, x.id).is_visible)
        add(place, [x](json_writer& out) {
          out.field("kind", "namespace").field("namespaceId", x.id).field("name", x.name);
        });
    }
  }

  /// Takes one match of each kind in turn, so that many services don't hide a configuration, and
  /// writes them by kind.
  void write(json_writer& out, std::vector<write_match> kind_matches::*part) {
    std::array<std::size_t, 4> taken{};
    for (bool has_more = true; has_more;) {
      has_more = false;
      for (std::size_t i = 0; i < kinds_.size(); ++i)
        if (written_ < limit_ && taken[i] < (kinds_[i].*part).size()) {
          ++taken[i];
          ++written_;
          has_more = true;
        }
    }
    for (std::size_t i = 0; i < kinds_.size(); ++i)
      for (std::size_t k = 0; k < taken[i]; ++k) {
        out.begin_object();
        (kinds_[i].*part)[k](out);
        out.end_object();
      }
  }

  node_context& node_;
  const read_rights rights_;
  /// The text without a group: people also paste `group@@name`.
  const std::string_view name_;
  const std::string_view address_;
  const std::string_view only_namespace_;
  const std::size_t limit_;
  std::array<kind_matches, 4> kinds_;
  /// The kind that is being searched.
  kind_matches* kind_ = nullptr;
  address_map starting_addresses_;
  address_map containing_addresses_;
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
