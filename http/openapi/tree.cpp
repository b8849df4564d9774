#include "http/openapi/tree.hpp"

#include <algorithm>
#include <stdexcept>

#include <yaml-cpp/yaml.h>

#include "protocol/text/json_reader.hpp"

namespace nacre::openapi {

namespace {

bool is_number(const std::string& text) {
  return text.find_first_not_of("-.0123456789") == text.npos && json_document(text).root().number();
}

tree tree_of(const YAML::Node& x) {
  if (x.IsScalar()) {
    auto& text = x.Scalar();
    bool is_unquoted = x.Tag() == "?";
    return is_unquoted && (text == "true" || text == "false" || is_number(text))
             ? tree::literal(text)
             : tree(text);
  }
  if (x.size() == 0)
    return tree::literal(x.IsMap() ? "{}" : x.IsSequence() ? "[]" : "null");
  tree result;
  for (const auto& child : x)
    if (x.IsSequence())
      result.append(tree_of(child));
    else if (result[child.first.Scalar()])
      throw std::runtime_error("the key " + child.first.Scalar() + " is repeated");
    else
      result.set(child.first.Scalar(), tree_of(child.second));
  return result;
}

} // namespace

tree tree::parse(std::string_view yaml) { return tree_of(YAML::Load(std::string(yaml))); }

tree tree::literal(std::string_view json) {
  tree x(json);
  x.kind_ = kind::literal;
  return x;
}

const tree& tree::operator[](std::string_view key) const {
  static const tree missing;
  auto found = std::ranges::find(children_, key, &tree::key_);
  return found == children_.end() ? missing : *found;
}

tree& tree::open(std::string_view key) {
  kind_ = kind::object;
  if (auto found = std::ranges::find(children_, key, &tree::key_); found != children_.end())
    return *found;
  children_.emplace_back().key_ = key;
  return children_.back();
}

tree& tree::set(std::string_view key, tree value) {
  value.key_ = key;
  open(key) = std::move(value);
  return *this;
}

void tree::append(tree value) {
  kind_ = kind::array;
  children_.push_back(std::move(value));
}

void tree::write(json_writer& out) const {
  if (kind_ == kind::text) {
    out.string(key_ == "$ref" && !text_.starts_with('#') ? "#/components/schemas/" + text_ : text_);
  } else if (kind_ == kind::literal) {
    out.raw(text_);
  } else if (is_array()) {
    out.begin_array();
    for (auto& x : children_)
      x.write(out);
    out.end_array();
  } else {
    out.begin_object();
    for (auto& x : children_)
      if (x)
        x.write(out.key(x.key_));
    out.end_object();
  }
}

} // namespace nacre::openapi
