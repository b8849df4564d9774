#include "protocol/access/caller_needs.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "protocol/access/resource_pattern.hpp"

TEST_SUITE_BEGIN("needs of a caller");

using namespace nacre;

namespace {

/// Adds a need as a `caller_record` does. @returns the resource of the last one
std::string note_need_of(caller_needs& all, const access_request& x) {
  if (!all.covers(x))
    all.add(x);
  CHECK(all.covers(x));
  return all.all().back().resource();
}

access_request config_read(std::string_view namespace_id, std::string_view name) {
  return {needs_config, access_action::read, namespace_id, "G", name};
}

} // namespace

TEST_CASE("the resource of a need is a permission for it") {
  const access_request requests[] = {config_read("", "a.yaml"),
                                     {needs_naming, access_action::write, "test", "G", "shop"},
                                     {needs_naming, access_action::read, "test", "G"},
                                     {needs_naming, access_action::read, "*"},
                                     {needs_ai, access_action::read, "test", {}, "weather"},
                                     {needs_resource("nacos/admin"), access_action::read},
                                     config_read("test", "a(1)"),
                                     config_read("test", "\xff\n"),
                                     config_read("a:b", "c")};
  for (auto& x : requests) {
    caller_needs all;
    auto resource = note_need_of(all, x);
    CAPTURE(resource);
    CHECK_FALSE(check_resource(resource));
    CHECK(resource_pattern(resource).matches(x));
    CHECK(resource_pattern(resource).matches(all.all().back().request()));
  }
}

TEST_CASE("many needs widen, and never hide one for an administrator") {
  caller_needs all;
  for (std::size_t i = 0; i < caller_needs::exact_max; ++i)
    CHECK(note_need_of(all, config_read("", std::to_string(i)))
          == "public:G:config/" + std::to_string(i));
  CHECK(note_need_of(all, config_read("public", "more")) == "public:*:config/*");
  CHECK(all.covers(config_read("", "another")));
  for (int i = 0; i < 100; ++i)
    note_need_of(all, config_read(std::to_string(i), "a"));
  CHECK(all.all().size() == caller_needs::by_namespace_max + 1);
  CHECK(all.all().back().resource() == "*");
  CHECK_FALSE(all.covers({needs_config, access_action::write, "", "G", "0"}));
  CHECK(note_need_of(all, {needs_admin, access_action::read}) == "admin");
}

TEST_SUITE_END();
