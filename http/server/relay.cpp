#include "http/server/relay.hpp"

#include <algorithm>
#include <deque>
#include <utility>

#include "http/server/router.hpp"
#include "protocol/model/member_list.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Only these calls can be relayed.
constexpr std::string_view own_api = "/nacre/admin/";

using node_answers = std::vector<node_answer>;

internal_request request_for_node(read_query x) {
  return {std::move(x.path), std::move(x.query), std::move(x.caller), true, method_named(x.method)};
}

/// The parameters, also those of a form.
std::string parameters_of(const http_request& x) {
  std::string text(x.query);
  if (!is_read(x.method) && !x.body.empty())
    text.append(text.empty() ? "" : "&").append(x.body);
  return text;
}

read_query query_of(http_call& c) {
  auto path = c.request.uri.substr(c.request.uri.find(own_api));
  read_query x{0, std::string(name_of(c.request.method)), std::string(path),
               parameters_of(c.request), reader_of(c)};
  // The other node may ask for a login although this one doesn't.
  if (!is_protected(c, *c.row))
    x.caller.unrestricted = true;
  return x;
}

reply only_answer(const std::shared_ptr<const node_answers>& nodes) {
  auto& x = nodes->front();
  if (!x.missing.empty())
    return own_error(503, x.node + ": " + x.missing);
  reply result;
  result.status = x.answer.status;
  result.content_type = x.answer.content_type;
  result.shared[0] = x.answer.body;
  result.shared_owner = nodes;
  return result;
}

/// @param join may be null
std::string all_answers(const node_answers& nodes, const answer_joiner& join) {
  json_writer out;
  out.begin_object().key("nodes").begin_array();
  for (auto& x : nodes) {
    out.begin_object().field("node", x.node);
    if (x.missing.empty())
      write_answer(out, x.answer);
    else
      out.field("error", x.missing);
    out.end_object();
  }
  out.end_array();
  if (join) {
    join_answers(out.key("joined").begin_object(), nodes, join);
    out.end_object();
  }
  return out.end_object().take();
}

void ask_all(http_call& c, read_query query, std::function<void(node_answers)> at_end) {
  auto survey = std::make_shared<read_survey>(query, std::move(at_end));
  auto self = c.own_address();
  survey->expect(self);
  c.routes->read(request_for_node(std::move(query)),
                 [survey, self](read_answer x, milliseconds) { survey->take(self, std::move(x)); });
  if (auto& cluster = c.context().cluster)
    ask_peers(*cluster, cluster->peers.all(), survey);
}

std::optional<reply> relay_and_join(http_call& c) {
  auto join = c.row->more.join(c);
  auto answer =
    c.later([](const outcome& x) { return x.ok() ? json_reply(x.text) : own_error(503, x.text); });
  ask_all_in_queue(c, {}, answer, [join, answer](const node_answers& nodes) {
    complete(answer, {ec::none, all_answers(nodes, join)});
  });
  return std::nullopt;
}

} // namespace

bool names_other_node(const http_call& c) {
  if (!c.row->can_be_relayed() || (c.internal() && c.internal()->is_relayed))
    return false;
  auto node = c.optional("node");
  if (node == "all" && !is_read(c.request.method))
    throw refusal{own_error(400, "only one node at a time can be changed")};
  return !node.empty() && !same_address(node, c.own_address());
}

std::optional<reply> relay(http_call& c) { return relay(c, c.optional("node")); }

std::optional<reply> relay(http_call& c, std::string_view node) {
  // The calls that matter for the audit log are changes, and files, which are not relayed.
  if (is_read(c.request.method))
    c.audit = audited::refusals;
  bool wants_all = node == "all";
  if (wants_all && c.row->more.join)
    return relay_and_join(c);
  auto& cluster = c.context().cluster;
  auto peers = cluster ? cluster->peers.all() : std::vector<cluster_peer_ptr>();
  if (!wants_all) {
    std::erase_if(peers, [&](auto& x) { return !same_address(x->address, node); });
    if (peers.empty())
      return own_error(404, "no node has the address " + shortened(node, 256));
  }
  auto nodes = std::make_shared<node_answers>();
  auto answer = c.later([nodes, wants_all](const outcome&) {
    return wants_all ? json_reply(all_answers(*nodes, nullptr)) : only_answer(nodes);
  });
  auto at_end = [nodes, answer](node_answers found) {
    *nodes = std::move(found);
    answer->complete({});
  };
  if (wants_all)
    ask_all_nodes(c, at_end);
  else
    ask_peers(*cluster, peers, std::make_shared<read_survey>(query_of(c), at_end));
  return std::nullopt;
}

void ask_all_nodes(http_call& c, std::function<void(node_answers)> at_end) {
  ask_all(c, query_of(c), std::move(at_end));
}

void ask_all_in_queue(http_call& c, std::string_view path, const ticket_ptr& answer,
                      std::function<void(const node_answers&)> at_end) {
  auto query = query_of(c);
  if (!path.empty())
    query = {0, "GET", std::string(path), {}, std::move(query.caller)};
  ask_all(c, std::move(query),
          [env = c.env, ip = std::string(c.request.remote_ip), answer,
           at_end = std::move(at_end)](node_answers found) {
            auto job = [at_end, nodes = std::move(found)](const work_slot&) { at_end(nodes); };
            if (auto taken = env.enqueue(queue_kind::scan, ip, 0, std::move(job)); !taken.ok())
              complete(answer, std::move(taken));
          });
}

void join_answers(json_writer& out, const node_answers& nodes, const answer_joiner& join) {
  std::deque<json_answer> documents;
  peer_answers found;
  for (const auto& x : nodes) {
    auto json = documents.emplace_back(x.answer.body).root();
    if (x.missing.empty() && x.answer.status == 200 && json.is_object())
      found.answered.push_back({x.node, json});
    else
      found.missing.push_back({x.node, !x.missing.empty()
                                         ? x.missing
                                         : json["error"].scalar_text().value_or(
                                             "status " + std::to_string(x.answer.status))});
  }
  join(out, found);
  out.key("missingNodes").begin_array();
  for (const auto& x : found.missing)
    out.begin_object().field("node", x.node).field("why", x.why).end_object();
  out.end_array();
}

void answer_other_nodes(node_context& node, const router& routes) {
  node.work.reads_for_nodes.set(
    [&routes](read_query wanted, const std::function<void(read_answer)>& done) {
      routes.read(request_for_node(std::move(wanted)),
                  [done](read_answer x, milliseconds) { done(std::move(x)); });
    });
}

} // namespace nacre
