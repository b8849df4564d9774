#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "http/openapi/tree.hpp"
#include "http/server/api_call.hpp"

/// The API descriptions from `data/`. README.md explains their format.
namespace nacre::openapi {

struct parameter {
  std::string name;
  bool is_required = false;
  const tree* schema = nullptr;

  bool is_hidden() const { return (*schema)["hidden"].text() == "true"; }
};

struct operation {
  std::string id;
  /// With names instead of `*`.
  std::string path;
  std::vector<parameter> parameters;
  /// The short list of their names.
  std::string listed;
  /// Its entry in the file.
  const tree* fields = nullptr;
};

/// Immutable. Any thread.
class descriptions {
public:
  /// Reads the files on first use, and throws if one has a mistake.
  static const descriptions& get();

  /// Null if the call has no description.
  const operation* find(const api_call& row) const;
  std::size_t size() const { return operations_.size(); }

  /// Its own parameters, and those that the router reads for it. It must have a description.
  std::vector<parameter> parameters_of(const api_call& row) const;

  const tree& schemas() const { return schemas_; }
  /// The parts of the document that belong to no call.
  const tree& frame() const { return files_["document.yaml"]["document"]; }

private:
  descriptions();
  void add_operations(const tree& file);
  void add_parameters(std::vector<parameter>& to, const tree& names, const tree& file) const;

  tree files_;
  tree shared_parameters_;
  tree schemas_;
  /// By method and the path of the row.
  std::map<std::string, operation> operations_;
};

/// The names of the main parameters of one of nacre's own calls. Empty for other calls.
std::string_view listed_parameters(const api_call& row);

/// The row's summary, followed by these names.
std::string summary_with_parameters(const api_call& row);

/// The required login or permission, as Markdown.
std::string permission_text(const protection& needs);

} // namespace nacre::openapi
