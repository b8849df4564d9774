#include "http/openapi/descriptions.hpp"

#include <algorithm>
#include <stdexcept>

#include "http/openapi/data_files.hpp"
#include "net/gzip.hpp"

namespace nacre::openapi {

namespace {

void add_definitions(tree& to, const tree& definitions) {
  for (auto& x : definitions.children()) {
    if (to[x.key()])
      throw std::runtime_error(x.key() + " is defined twice");
    to.set(x.key(), x);
  }
}

/// `GET/users/*` for `GET /users/{id}`.
std::string key_of_route(std::string route) {
  std::erase(route, ' ');
  for (auto at = route.find('{'); at != route.npos; at = route.find('{'))
    route.replace(at, route.find('}', at) - at + 1, "*");
  return route;
}

std::string short_list(const std::vector<parameter>& parameters) {
  std::string names;
  for (auto& x : parameters)
    if ((*x.schema)["in"].text() != "path" && !x.is_hidden())
      names += (names.empty() ? "" : ", ") + x.name;
  return names;
}

} // namespace

const descriptions& descriptions::get() {
  static const descriptions all;
  return all;
}

descriptions::descriptions() {
  std::string_view reading;
  try {
    for (auto& x : data_files()) {
      reading = x.name;
      files_.set(x.name, tree::parse(gzip_unpacked(x.packed, x.text_bytes).value()));
      add_definitions(schemas_, files_[x.name]["schemas"]);
      if (x.name.starts_with("shared"))
        add_definitions(shared_parameters_, files_[x.name]["parameters"]);
    }
    for (auto& file : files_.children()) {
      reading = file.key();
      add_operations(file);
    }
  } catch (const std::exception& mistake) {
    throw std::runtime_error(std::string(reading) + ": " + mistake.what());
  }
}

void descriptions::add_operations(const tree& file) {
  for (auto& fields : file["operations"].children()) {
    operation x;
    x.fields = &fields;
    add_parameters(x.parameters, fields["parameters"], file);
    x.listed = fields["listedAs"] ? fields["listedAs"].text() : short_list(x.parameters);
    for (auto& route : fields["routes"].children()) {
      auto& name = route.key();
      x.id = route.text();
      x.path = name.substr(std::min(name.find('/'), name.size()));
      if (!operations_.emplace(key_of_route(name), x).second)
        throw std::runtime_error(name + " is described twice");
    }
  }
}

void descriptions::add_parameters(std::vector<parameter>& to, const tree& names,
                                  const tree& file) const {
  for (auto& x : names.children()) {
    auto key = x.text().substr(0, x.text().find('!'));
    auto& found = file["parameters"][key] ? file["parameters"][key] : shared_parameters_[key];
    if (!found)
      throw std::runtime_error("the parameter " + key + " is not defined");
    if (found.is_array())
      add_parameters(to, found, file);
    else
      to.push_back({key.substr(0, key.find('.')),
                    x.text().ends_with('!') || found["in"].text() == "path", &found});
  }
}

const operation* descriptions::find(const api_call& row) const {
  auto found = operations_.find(std::string(name_of(row.method)).append(row.path));
  return found == operations_.end() ? nullptr : &found->second;
}

std::vector<parameter> descriptions::parameters_of(const api_call& row) const {
  auto all = find(row)->parameters;
  auto add = [&](const std::string& name) {
    if (std::ranges::count(all, name, &parameter::name) == 0)
      all.push_back({name, false, &shared_parameters_[name]});
  };
  if (row.can_be_relayed() && !row.more.direct)
    add("node");
  if (is_read(row.method) && row.can_be_confirmed())
    add("consistency");
  return all;
}

std::string_view listed_parameters(const api_call& row) {
  auto* x = row.path.starts_with("/nacre/") ? descriptions::get().find(row) : nullptr;
  return x ? std::string_view(x->listed) : "";
}

std::string summary_with_parameters(const api_call& row) {
  auto names = listed_parameters(row);
  return std::string(row.about).append(names.empty() ? "" : ". Parameters: ").append(names);
}

std::string permission_text(const protection& needs) {
  switch (needs.what) {
    case protection::kind::open:
      return "nothing";
    case protection::kind::login:
      return "login";
    case protection::kind::naming:
      return "the service";
    case protection::kind::config:
      return "the configuration";
    case protection::kind::ai:
      return "the AI resource";
    case protection::kind::fixed:
      return '`' + std::string(needs.resource) + '`';
    default:
      return "administrator";
  }
}

} // namespace nacre::openapi
