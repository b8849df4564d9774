#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/ai/resource_change.hpp"
#include "actors/ai/resource_reads.hpp"
#include "http/api/ai/ai_call.hpp"
#include "http/api/configs/config_call.hpp"

/// Shared code of the API calls for prompts, skills and AgentSpecs.
namespace nacre {

/// The kind that the path of the call names.
const ai::kind_row& kind_of_call(const http_call& c);

/// The resource that the request names, which is required.
ai::resource_name named_resource(const http_call& c);
/// The same for permissions. Without a name, it stands for all resources.
ai_request protected_resource(const http_call& c);
ai_request all_ai_resources(const http_call& c);

inline ai::patience patience_of(const http_call& c) {
  return c.may_defer ? ai::patience::none : ai::patience::disk;
}

/// The version that the parameters `version` and `label` select for a client.
ai::found_version requested_version(const http_call& c, const ai::resource_name& name);

/// Whether the client has this version already.
bool has_version(const http_call& c, const ai::found_version& x);

/// The answer for such a client.
reply unchanged_reply();

/// Changes the resource that the request names.
/// @param edit returns the JSON of the answer
std::optional<reply> edit_resource(const http_call& c, ai::resource_edit edit);
std::optional<reply> edit_resource(const http_call& c, ai::resource_name name,
                                   ai::resource_edit edit);

inline constexpr const char* ok_json = R"("ok")";

/// Whether a version that is put online becomes the latest one.
bool updates_latest(const http_call& c);

/// Answers with the page that the request asks for. @param write is called with an item's index
reply resource_page(const http_call& c, std::size_t total,
                    const std::function<void(json_writer&, std::size_t)>& write);

/// The fields about states and labels that all kinds have.
void write_life_cycle(json_writer& out, const http_call& c, const ai::resource& x);

/// The `digest` of a draft, or who has approved a version.
void write_review_of(json_writer& out, const ai::resource& of, const ai::resource_version& x);

/// A call of the admin API and of the console API.
struct resource_route {
  http_method method;
  /// Below that of the kind.
  std::string_view path;
  handler handle;
  /// `{}` stands for the kind.
  std::string_view about;
  ai_request (*needs)(const http_call&) = protected_resource;
  call_cost costs = cost::ai_registry;
};

/// Adds these routes, and those that all kinds have.
std::vector<api_call> resource_calls(ai::resource_kind kind, std::vector<resource_route> routes);

api_call ai_leftovers_call();

/// Answers with a page of the resources that the request searches for.
reply list_resources(const http_call& c,
                     void (*write)(json_writer&, const http_call&, const ai::resource&));

} // namespace nacre
