#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/call.hpp"
#include "cli/units.hpp"
#include "config/join_list.hpp"
#include "protocol/import/import_set.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre::cli {

/// The steps of all parts of an import.
class import_steps {
public:
  void add(const std::string& kind, std::string name, std::string of, const std::string& action,
           std::string reason) {
    ++counts_[action];
    if (action == "add" || action == "replace" || action == "remove")
      ++written_[kind];
    if (action != "keep")
      rows.add({action, kind, std::move(name), std::move(of), std::move(reason)});
  }

  void add(const json_value& answer) {
    for (auto& x : answer["steps"].elements())
      add(cell(x["kind"]), cell(x["name"]), cell(x["of"]), cell(x["action"]),
          with_force_option(cell(x["reason"])));
  }

  std::int64_t count(const std::string& action) const {
    auto found = counts_.find(action);
    return found == counts_.end() ? 0 : found->second;
  }

  /// `9 configurations, 1 user`
  std::string written() const {
    auto text = join_list(written_, ", ", [](auto& x) { return counted(x.second, x.first); });
    return text.empty() ? "nothing" : text;
  }

  text_table rows{{"ACTION", "KIND", "NAME", "OF", "NOTE"}};

private:
  std::map<std::string, std::int64_t> counts_;
  std::map<std::string, std::int64_t> written_;
};

/// Has the node plan all parts of a set, so that nothing is written before all are checked.
class planned_import {
public:
  planned_import(call& c, std::string path, fields parameters, import_set set,
                 std::size_t request_bytes = std::size_t{4} * 1024 * 1024);

  /// Stops at the first part with a failure: the next ones would most likely fail too.
  /// @param subject for the error
  import_steps carry_out(const std::string& subject);

  import_steps steps;
  /// Whether other machines can read the data without a login.
  bool is_open = false;

private:
  /// A request, and the digest of its preview.
  struct part {
    std::string body;
    std::string digest{};
  };

  std::string send(const part& x);

  call& call_;
  const std::string path_;
  const fields parameters_;
  std::vector<part> parts_;
};

} // namespace nacre::cli
