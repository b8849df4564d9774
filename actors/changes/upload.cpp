#include "actors/changes/upload.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "actors/base/joined_tickets.hpp"
#include "protocol/wire/published_by.hpp"

namespace nacre {

namespace {

/// Other writes wait behind these parts, which must reach all members before a write times out.
constexpr std::size_t parts_at_once = 2;

/// A content's number within its command goes into the top bits of its id, because the ids of one
/// node already differ in the lower bits.
constexpr int content_number_shift = 56;

/// The contents that may stay in a command, well below the limit of one write.
constexpr std::size_t kept_content_bytes_max = 4 * 1024 * 1024;

struct upload {
  node_context_ptr node;
  /// Uses the contents after their last part.
  propose last;
  /// The publishes in `last` whose contents have not been sent yet, with these contents.
  std::vector<std::pair<configs::publish*, std::string>> waiting{};
};

bool has_long_content(const node_context& node, const configs::publish* x) {
  return x->content.size() > node.store.sizes.upload_part_bytes;
}

/// The longest content, and further long ones until the rest fits into the command. The cluster has
/// few places for uploads, and each content keeps its place until the command is applied.
std::vector<configs::publish*> contents_to_upload(const node_context& node,
                                                  replicated::command& x) {
  auto all = published_by(x);
  std::ranges::stable_sort(all,
                           [](auto* a, auto* b) { return a->content.size() > b->content.size(); });
  std::size_t kept_bytes = 0;
  for (auto* one : all)
    kept_bytes += one->content.size();
  std::size_t count = 0;
  while (count < all.size() && has_long_content(node, all[count])
         && (count == 0 || kept_bytes > kept_content_bytes_max))
    kept_bytes -= all[count++]->content.size();
  all.resize(count);
  return all;
}

/// Any thread, but only one at a time.
void send_next_parts(const std::shared_ptr<upload>& x) {
  auto store = x->node->store.raft.get();
  auto part_bytes = x->node->store.sizes.upload_part_bytes;
  std::erase_if(x->waiting,
                [&](auto& one) { return one.first->parts * part_bytes >= one.second.size(); });
  if (x->waiting.empty())
    return caf::anon_send(store, std::move(x->last));
  auto& [publish, content] = x->waiting.front();
  auto left = content.size() - publish->parts * part_bytes;
  auto count = std::min(parts_at_once, (left + part_bytes - 1) / part_bytes);
  auto tickets = joined_tickets(count, [x](const std::vector<outcome>& results) {
    if (auto sent = first_error(results); sent.ok())
      send_next_parts(x);
    else
      complete(x->last.answer, std::move(sent));
  });
  for (auto& ticket : tickets) {
    auto bytes = content.substr(publish->parts * part_bytes, part_bytes);
    configs::add_part part{publish->upload, publish->parts++, std::move(bytes)};
    caf::anon_send(store,
                   propose{replicated::change_config{std::move(part)}, {}, std::move(ticket)});
  }
}

} // namespace

bool is_long(const node_context& node, const replicated::command& x) {
  auto all = published_by(x);
  return std::ranges::any_of(all, [&](auto* one) { return has_long_content(node, one); });
}

void begin_upload(node_context_ptr node, std::uint64_t id, propose command) {
  auto x = std::make_shared<upload>(upload{std::move(node), std::move(command)});
  auto contents = contents_to_upload(*x->node, x->last.what);
  if (contents.size() > configs::uploads_max) // it would take all places, and then fail
    return complete(x->last.answer, {ec::limit_reached, "the change has too many long contents"});
  for (auto* publish : contents) {
    publish->upload = id + (std::uint64_t{x->waiting.size()} << content_number_shift);
    x->waiting.emplace_back(publish, "").second.swap(publish->content);
  }
  send_next_parts(x);
}

} // namespace nacre
