#include "actors/review/record_draft.hpp"

#include <map>

#include "actors/access/audit_log.hpp"
#include "actors/access/audit_text.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

std::string audit_text_of_draft(const config_draft& x, std::string_view address) {
  auto& key = key_of(x.what);
  const std::map<std::string_view, std::string> parameters = {
    {"id", std::to_string(x.id)}, {"namespaceId", key.namespace_id}, {"groupName", key.group},
    {"dataId", key.data_id},      {"tag", gray_of(x.what)},          {"author", x.author},
    {"approvedBy", x.approver}};
  bool removes = std::holds_alternative<configs::remove>(x.what);
  return audit_text(
    {.user = x.approver, .address = address}, removes ? "remove by draft" : "publish draft",
    [&](std::string_view name) -> std::optional<std::string> {
      auto found = parameters.find(name);
      return found == parameters.end() ? std::nullopt : std::optional(found->second);
    });
}

} // namespace

void record_draft(const node_context& node, std::uint64_t id, std::string_view address) {
  auto draft = node.configs.reviews.get()->find(id);
  bool is_published = draft && draft->at == config_draft::stage::published;
  if (!is_published && !(draft && draft->at == config_draft::stage::failed))
    return;
  auto what = with_visible_characters(key_of(draft->what).text() + " by " + draft->author
                                      + ", approved by " + draft->approver);
  if (is_published)
    logs::store.info("draft-published {}: {}", id, what);
  else
    logs::store.warn("draft-failed {}: {}: {}", id, what, draft->reason);
  if (node.audit)
    node.audit->add(audit_text_of_draft(*draft, address),
                    is_published ? audit_result::ok : audit_result::failed, draft->reason);
}

} // namespace nacre
