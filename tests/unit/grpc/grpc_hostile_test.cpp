// Requests that no SDK sends: every call gets a response of the right type, and other connections
// are not affected.
#include <future>

#include "grpc/sdk/rpc_call.hpp"
#include "tests/kit/sdk_client.hpp"

TEST_SUITE_BEGIN("grpc hostile");

using namespace nacre;
using namespace nacre::test;

namespace {

const std::string health = "HealthCheckRequest";
/// The clients' source address. An instance at another address would outlast its connection.
const std::string own_ip = "127.0.0.1";

std::string instance_body(const std::string& service, const std::string& ip,
                          const std::string& type = "registerInstance") {
  return R"({"serviceName":")" + service + R"(","type":")" + type + R"(","instance":{"ip":")" + ip
         + R"(","port":80}})";
}

struct codes {
  int result = 0;
  int error = 0;
  bool success = false;
  std::string message;
};

/// The status of a response, which must be complete.
codes codes_of(const remote_message& x) {
  CAPTURE(x.type);
  CAPTURE(x.body.substr(0, 300));
  json_document document(x.body);
  REQUIRE(document.error().empty());
  auto root = document.root();
  REQUIRE(root["resultCode"].number());
  REQUIRE(root["errorCode"].number());
  REQUIRE(root["success"].boolean());
  return {static_cast<int>(*root["resultCode"].number()),
          static_cast<int>(*root["errorCode"].number()), *root["success"].boolean(),
          std::string(root["message"].string().value_or(""))};
}

void check_error(const remote_message& x, int result, int error) {
  CAPTURE(x.body.substr(0, 300));
  CHECK(x.type == "ErrorResponse");
  auto seen = codes_of(x);
  CHECK(seen.result == result);
  CHECK(seen.error == error);
  CHECK(!seen.success);
  CHECK(!seen.message.empty());
}

void check_success(const remote_message& x, const std::string& type) {
  CAPTURE(x.body.substr(0, 300));
  CHECK(x.type == type);
  CHECK(codes_of(x).success);
}

/// Connects and waits until the server has handled the setup, which has no response.
void connect_fully(sdk_client& client) {
  client.connect();
  check_success(client.call(health, "{}"), "HealthCheckResponse");
}

std::size_t hosts_of(sdk_client& client, const std::string& service) {
  auto answer = client.call("ServiceQueryRequest", R"({"serviceName":")" + service + "\"}");
  check_success(answer, "QueryServiceResponse");
  json_document document(answer.body);
  return document.root()["serviceInfo"]["hosts"].elements().size();
}

const std::vector<std::string> handled{
  "InstanceRequest",          "BatchInstanceRequest",    "PersistentInstanceRequest",
  "ServiceQueryRequest",      "ServiceListRequest",      "SubscribeServiceRequest",
  "NamingFuzzyWatchRequest",  "HealthCheckRequest",      "ConfigQueryRequest",
  "ConfigBatchListenRequest", "ConfigPublishRequest",    "ConfigRemoveRequest",
  "QueryMcpServerRequest",    "ReleaseMcpServerRequest", "McpServerEndpointRequest",
  "QueryAgentCardRequest",    "ReleaseAgentCardRequest", "AgentEndpointRequest",
  "ConfigFuzzyWatchRequest",
};

/// A node with a client whose instance in `mine` must survive the test.
class attacked_node : public live_node {
public:
  explicit attacked_node(options opts = {}) : live_node(std::move(opts)), bystander(address()) {
    connect_fully(bystander);
    check_success(bystander.call("InstanceRequest", instance_body("mine", own_ip)),
                  "InstanceResponse");
  }

  ~attacked_node() {
    CHECK(hosts_of(bystander, "mine") == 1);
    bystander.disconnect();
    CHECK(eventually([&] { return context->naming.instances == 0; }));
    CHECK(eventually([&] { return context->connections.table.size() == 0; }));
  }

  sdk_client bystander;
};

} // namespace

// --- bodies and envelopes ---

TEST_CASE("a body that is not a JSON object gets an ErrorResponse with code 502") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  const std::string bodies[] = {
    "",
    " ",
    "nul",
    "null",
    "[]",
    "1",
    "\"x\"",
    "{",
    "{\"a\":}",
    "{\"a\":1,}",
    "{\"a\":NaN}",
    "{}{}",
    "{'a':1}",
    std::string("{}\0", 3),
    "{\"a\":\"\xff\xfe\"}",
    "{\"a\":\"\\ud800\"}",
    "{\"a\":1e}",
    std::string(100'000, '['),
    "{\"a\":" + std::string(500, '[') + "}",
    std::string("\x1f\x8b\x08\x00", 4),
  };
  for (auto& type : handled)
    for (auto& body : bodies) {
      CAPTURE(type);
      CAPTURE(body.substr(0, 40));
      check_error(client.call(type, body), 500, 502);
    }
}

TEST_CASE("a field of the wrong type gets code 502, unless it can be converted") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  for (auto text :
       {R"("serviceName":{})", R"("groupName":[])", R"("namespace":[1])", R"("type":{})",
        R"("instance":[])", R"("instance":"x")", R"("instance":{"port":"x"})",
        R"("instance":{"port":99999999999})", R"("instance":{"ip":{}})",
        R"("instance":{"weight":"heavy"})", R"("instance":{"healthy":"perhaps"})",
        R"("instance":{"metadata":[]})", R"("instance":{"metadata":{"a":{}}})", R"("instances":{})",
        R"("instances":[1])", R"("instances":[{"port":[]}])"}) {
    CAPTURE(text);
    auto body = std::string("{") + text + "}";
    for (auto type : {"InstanceRequest", "PersistentInstanceRequest", "BatchInstanceRequest"})
      check_error(client.call(type, body), 500, 502);
  }
  check_error(client.call("ServiceListRequest", R"({"pageNo":"one"})"), 500, 502);
  check_error(client.call("ServiceListRequest", R"({"pageSize":-1})"), 500, 500);
  check_error(client.call("SubscribeServiceRequest", R"({"subscribe":{}})"), 500, 502);
  check_error(client.call("NamingFuzzyWatchRequest", R"({"receivedGroupKeys":[[]]})"), 500, 502);
  check_success(client.call("InstanceRequest", R"({"serviceName":1,"type":"registerInstance",
    "instance":{"ip":"127.0.0.1","port":"8081.7","weight":null,"healthy":"true","x":[{}],
    "metadata":{"a":1,"b":true,"c":null}}})"),
                "InstanceResponse");
  CHECK(hosts_of(client, "1") == 1);
}

TEST_CASE("invalid requests get the same errors as from Nacos") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  check_error(client.call("InstanceRequest", "{}"), 500, 500);
  check_error(client.call("InstanceRequest", R"({"serviceName":"s"})"), 400, 400);
  check_error(client.call("InstanceRequest", R"({"serviceName":"s","type":"x"})"), 400, 400);
  check_error(client.call("InstanceRequest", R"({"serviceName":"s","type":"registerInstance"})"),
              400, 400);
  check_error(
    client.call("BatchInstanceRequest", R"({"serviceName":"s","type":"batchRegisterInstance"})"),
    500, 500);
  for (auto& body :
       {instance_body("s", "not an ip"), instance_body("a@@b", own_ip),
        instance_body(std::string(600, 's'), own_ip), instance_body("s", std::string(200, '1'))}) {
    auto answer = client.call("InstanceRequest", body);
    CHECK(answer.type == "InstanceResponse");
    CHECK(codes_of(answer).result == 500);
    CHECK(codes_of(answer).error == 400);
  }
  for (auto pattern : {"", "*", "a>>b", ">>>>", "public>>a*b>>*", "public>>*>>**"}) {
    CAPTURE(pattern);
    auto answer = client.call("NamingFuzzyWatchRequest", R"({"watchType":"WATCH",)"
                                                         R"("groupKeyPattern":")"
                                                           + std::string(pattern) + "\"}");
    CHECK(answer.type == "NamingFuzzyWatchResponse");
    codes_of(answer);
  }
  CHECK(node.context->naming.instances == 1); // the instance of the bystander
}

TEST_CASE("unknown types get code 302, and types for other nodes get 502, even without a body") {
  attacked_node node;
  sdk_client stranger(node.address());
  sdk_client client(node.address());
  connect_fully(client);
  for (auto* from : {&stranger, &client}) {
    for (auto& type :
         {std::string(), std::string("instancerequest"), std::string("PushAckRequest"),
          std::string("InstanceResponse"), std::string("ConnectionSetupRequest"),
          std::string("LockOperationRequest"), std::string("\0", 1), std::string(100'000, 'x')})
      check_error(from->call(type, "{}"), 500, 302);
    for (auto type : {"ServerLoaderInfoRequest", "ServerReloadRequest", "DistroDataRequest",
                      "MemberReportRequest", "ConfigChangeClusterSyncRequest"})
      check_error(from->call(type, "{}"), 500, 502);
    check_error(from->call(wire::Payload()), 500, 302);
    wire::Payload without_metadata;
    without_metadata.mutable_body()->set_value("{}");
    check_error(from->call(without_metadata), 500, 302);
  }
  wire::Payload without_body;
  without_body.mutable_metadata()->set_type("InstanceRequest");
  check_error(client.call(without_body), 500, 502);
  check_error(stranger.call(without_body), 500, 301);
  auto at_limit = sdk_client::payload(health, "{}");
  for (int i = 0; i < 10'000; ++i)
    (*at_limit.mutable_metadata()->mutable_headers())["header" + std::to_string(i)] = "x";
  check_success(client.call(at_limit), "HealthCheckResponse");
}

// --- sizes ---

namespace {

std::string batch_of(std::size_t count, const std::string& service) {
  std::string body =
    R"({"serviceName":")" + service + R"(","type":"batchRegisterInstance",)" + R"("instances":[)";
  for (std::size_t i = 0; i < count; ++i)
    body += (i ? R"(,{"ip":"10.)" : R"({"ip":"10.)") + std::to_string(i >> 16) + '.'
            + std::to_string(i >> 8 & 255) + '.' + std::to_string(i & 255) + R"(","port":80})";
  return body + "]}";
}

} // namespace

TEST_CASE("a batch beyond the limit is refused completely, and 100,000 instances are accepted") {
  for (std::size_t limit : {1'000, 1'000'000}) {
    options opts;
    opts.limits.instances_max = limit;
    // On a busy machine, the batch takes so long that the clients would count as silent.
    opts.connections.detect_after = std::chrono::hours(1);
    attacked_node node(opts);
    sdk_client client(node.address());
    connect_fully(client);
    auto answer = client.call("BatchInstanceRequest", batch_of(100'000, "huge"));
    CHECK(answer.type == "BatchInstanceResponse");
    bool fits = limit > 100'000;
    CHECK(codes_of(answer).success == fits);
    CHECK(codes_of(answer).error == (fits ? 0 : 503));
    CHECK(node.context->naming.instances == (fits ? 100'001 : 1));
    CHECK(hosts_of(node.bystander, "mine") == 1);
    check_success(client.call("BatchInstanceRequest", batch_of(2, "huge")),
                  "BatchInstanceResponse");
    CHECK(hosts_of(client, "huge") == 2);
    client.call("InstanceRequest", instance_body("huge", own_ip, "deregisterInstance"));
  }
}

TEST_CASE("a batch of 100,001 instances gets an ErrorResponse with code 502") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  check_error(client.call("BatchInstanceRequest", batch_of(100'001, "huge")), 500, 502);
  CHECK(hosts_of(client, "huge") == 0);
}

TEST_CASE("an instance id of more than 1,024 characters is refused") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  for (std::size_t length : {1'025, 1'000'000, 1'024}) {
    CAPTURE(length);
    bool fits = length == 1'024;
    auto instance =
      R"({"ip":"127.0.0.1","port":80,"instanceId":")" + std::string(length, 'i') + "\"}";
    auto of = [&](const std::string& service, const std::string& type, const std::string& what) {
      return R"({"serviceName":")" + service + R"(","type":")" + type + "\"," + what + "}";
    };
    auto single =
      client.call("InstanceRequest", of("s", "registerInstance", "\"instance\":" + instance));
    CHECK(single.type == "InstanceResponse");
    CHECK(codes_of(single).error == (fits ? 0 : 400));
    auto batch = client.call("BatchInstanceRequest",
                             of("b", "batchRegisterInstance", "\"instances\":[" + instance + "]"));
    CHECK(batch.type == "BatchInstanceResponse");
    CHECK(codes_of(batch).error == (fits ? 0 : 400));
    CHECK(hosts_of(client, "s") == (fits ? 1 : 0));
    CHECK(hosts_of(client, "b") == (fits ? 1 : 0));
  }
}

TEST_CASE("at the limit of services, new ones are refused") {
  options opts;
  opts.limits.services_max = 3;
  attacked_node node(opts);
  sdk_client client(node.address());
  connect_fully(client);
  int refused = 0;
  for (int i = 0; i < 5; ++i) {
    auto answer = client.call("InstanceRequest", instance_body("s" + std::to_string(i), own_ip));
    CHECK(answer.type == "InstanceResponse");
    refused += codes_of(answer).error == 503 ? 1 : 0;
  }
  CHECK(refused == 3);
  auto answer = client.call("SubscribeServiceRequest", R"({"serviceName":"n","subscribe":true})");
  CHECK(answer.type == "SubscribeServiceResponse");
  CHECK(codes_of(answer).error == 503);
}

TEST_CASE("a message of 11 MiB fails only its own call, and one of 9 MiB is accepted") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  check_success(client.call("InstanceRequest", instance_body("s", own_ip)), "InstanceResponse");
  auto padded = [](std::size_t mib) { return "{\"x\":\"" + std::string(mib << 20, 'x') + "\"}"; };
  for (int i = 0; i < 3; ++i) {
    CHECK(client.call(health, padded(11)).type.empty());
    CHECK(client.status.error_code() == grpc::StatusCode::RESOURCE_EXHAUSTED);
    check_success(client.call(health, padded(9)), "HealthCheckResponse");
  }
  CHECK(!client.ended(0ms));
  CHECK(hosts_of(client, "s") == 1);
  // A message on the stream belongs to no call, so the stream ends, and the instances are removed.
  client.write("NotifySubscriberResponse", padded(11));
  CHECK(client.ended());
  CHECK(node.eventually([&] { return hosts_of(node.bystander, "s") == 0; }));
}

// --- setup ---

/// @returns how long the refusal took
static std::chrono::steady_clock::duration check_requests_without_a_setup() {
  attacked_node node;
  sdk_client stranger(node.address());
  check_error(stranger.call("InstanceRequest", instance_body("s", own_ip)), 500, 301);
  CHECK(stranger.call(health, "{}").type.empty());
  CHECK(stranger.status.error_code() == grpc::StatusCode::UNAVAILABLE);

  check_success(stranger.call("ServerCheckRequest", "not even read"), "ServerCheckResponse");
  auto began = std::chrono::steady_clock::now();
  check_error(stranger.call("InstanceRequest", instance_body("s", own_ip)), 500, 301);
  return std::chrono::steady_clock::now() - began;
}

TEST_CASE("without a setup, requests get code 301 after a delay, and health checks fail") {
  CHECK(check_requests_without_a_setup() >= 450ms);
}

TEST_CASE("the wait for a setup is short" * doctest::test_suite("timed")) {
  CHECK(check_requests_without_a_setup() < 2s);
}

TEST_CASE("requests that arrive before the setup wait for it") {
  attacked_node node;
  sdk_client client(node.address());
  client.call("ServerCheckRequest", "{}");
  client.open_stream();
  std::vector<std::future<remote_message>> early;
  for (int i = 0; i < 20; ++i)
    early.push_back(
      client.start_call("InstanceRequest", instance_body("s" + std::to_string(i), own_ip)));
  client.call("ServerCheckRequest", "{}"); // the server reads this after the requests above
  client.write("ConnectionSetupRequest", "not a setup");
  client.write("ConnectionSetupRequest", R"({"labels":{"module":"naming"}})");
  for (auto& x : early)
    check_success(x.get(), "InstanceResponse");
}

TEST_CASE("a starting node answers with code 300 and accepts no connections") {
  live_node node;
  node.context->is_starting = true;
  sdk_client client(node.address());
  check_error(client.call("ServerCheckRequest", "{}"), 500, 300);
  check_error(client.call(health, "{}"), 500, 300);
  client.connect();
  CHECK(client.ended());
  CHECK(node.context->connections.table.size() == 0);
}

TEST_CASE("a second setup changes nothing, on the same stream or another one") {
  attacked_node node;
  sdk_client client(node.address());
  client.connect("naming", "{}");
  CHECK(client.next()->type == "SetupAckRequest");
  check_success(client.call("InstanceRequest", instance_body("s", own_ip)), "InstanceResponse");
  for (int i = 0; i < 100; ++i)
    client.write("ConnectionSetupRequest",
                 R"({"labels":{"module":"naming"},"abilityTable":{"fuzzyWatch":true}})");
  for (int i = 0; i < 100; ++i)
    CHECK(client.next()->type == "SetupAckRequest");
  {
    grpc::ClientContext context;
    auto other = client.another_stream(context);
    other->Write(sdk_client::payload("ConnectionSetupRequest", R"({"abilityTable":{}})"));
    wire::Payload ack;
    REQUIRE(other->Read(&ack));
    CHECK(ack.metadata().type() == "SetupAckRequest");
    CHECK(node.context->connections.table.size() == 2);
    check_success(client.call("SubscribeServiceRequest", R"({"serviceName":"s","subscribe":true})"),
                  "SubscribeServiceResponse");
    CHECK(client.next()->type == "NotifySubscriberRequest");
    other->WritesDone();
    CHECK(!other->Read(&ack));
    CHECK(other->Finish().ok());
  }
  CHECK(hosts_of(client, "s") == 1);
  CHECK(!client.ended(0ms));
}

TEST_CASE("a connection continues with its newer stream if the older one has ended") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  check_success(client.call("InstanceRequest", instance_body("s", own_ip)), "InstanceResponse");
  grpc::ClientContext context;
  auto other = client.another_stream(context);
  other->Write(sdk_client::payload("ConnectionSetupRequest",
                                   R"({"labels":{"module":"naming"},"abilityTable":{}})"));
  wire::Payload in;
  REQUIRE(other->Read(&in));
  client.close_half();
  CHECK(client.ended());
  CHECK(hosts_of(client, "s") == 1);
  check_success(client.call("SubscribeServiceRequest", R"({"serviceName":"s","subscribe":true})"),
                "SubscribeServiceResponse");
  REQUIRE(other->Read(&in));
  CHECK(in.metadata().type() == "NotifySubscriberRequest");
  context.TryCancel();
  other->Finish();
  CHECK(node.eventually([&] { return hosts_of(node.bystander, "s") == 0; }));
}

TEST_CASE("invalid setups are ignored, long labels are cut, and a valid setup can follow") {
  attacked_node node;
  sdk_client client(node.address());
  client.call("ServerCheckRequest", "{}");
  for (auto body : {"", "[]", "null", R"({"labels":[]})", R"({"labels":{"a":{}}})",
                    R"({"abilityTable":{"fuzzyWatch":"maybe"}})", R"({"clientVersion":[]})"})
    client.write("ConnectionSetupRequest", body);
  check_error(client.call("ServiceListRequest", "{}"), 500, 301);
  std::string labels;
  for (int i = 0; i < 5'000; ++i)
    labels += "\"l" + std::to_string(i) + "\":\"" + std::string(500, 'x') + "\",";
  client.write("ConnectionSetupRequest", R"({"clientVersion":")" + std::string(100'000, 'v')
                                           + R"(","labels":{)" + labels + R"("module":"naming"}})");
  check_success(client.call(health, "{}"), "HealthCheckResponse");
  for (auto& x : node.context->connections.table.all()) {
    CHECK(x->info.client_version.size() <= 300);
    CHECK(x->info.labels.size() <= 40);
  }
}

TEST_CASE("long lists of services are read in the background, or refused if too many wait") {
  live_node node;
  instance one;
  one.ip = "1.1.1.1";
  one.port = 80;
  for (int i = 0; i <= 5'000; ++i)
    naming::register_instance(
      *node.context, make_service_ref({default_namespace, default_group, "s" + std::to_string(i)}),
      one, {change_reason::request}, nullptr);
  REQUIRE(node.eventually([&] { return node.context->naming.directory.listed() == 5'001; }));
  sdk_client client(node.address());
  client.connect();
  REQUIRE(node.eventually([&] { return client.call(health, "{}").type == "HealthCheckResponse"; }));
  auto ask = [&](int size) {
    return client.call("ServiceListRequest",
                       R"({"pageNo":1,"pageSize":)" + std::to_string(size) + "}");
  };
  check_success(ask(5'000), "ServiceListResponse");
  CHECK(node.reads_aside == 0);
  auto all = ask(2'147'483'647);
  check_success(all, "ServiceListResponse");
  CHECK(all.body.find("\"count\":5001") != all.body.npos);
  CHECK(all.body.find("\"s5000\"") != all.body.npos);
  CHECK(node.reads_aside == 1);
  node.has_room_aside = false;
  auto refused = ask(5'001);
  CHECK(refused.type == "ServiceListResponse");
  CHECK(refused.body.find("no room aside") != refused.body.npos);
}

TEST_CASE("line breaks in the labels of a setup can't start a new log line") {
  CHECK(loggable("Nacos-Java-Client:v2.5.1", 256) == "Nacos-Java-Client:v2.5.1");
  CHECK(loggable("a\r\nforged line\x1b[1m\x7f", 256) == "a  forged line [1m ");
  CHECK(loggable("\xff\xc3\xa9", 256) == "\xef\xbf\xbd\xc3\xa9");
  CHECK(loggable("abcdef", 3) == "abc…");
  live_node node;
  sdk_client client(node.address());
  auto setup =
    sdk_client::payload("ConnectionSetupRequest", R"({"clientVersion":"v1\n2026-01-01 forged"})");
  setup.mutable_metadata()->set_clientip("1.1.1.1\nforged" + std::string(300, 'x'));
  client.call("ServerCheckRequest", "{}");
  grpc::ClientContext context;
  auto stream = client.another_stream(context);
  stream->Write(setup);
  check_success(client.call(health, "{}"), "HealthCheckResponse");
  auto all = node.context->connections.table.all();
  REQUIRE(all.size() == 1);
  CHECK(all.front()->info.client_version == "v1 2026-01-01 forged");
  CHECK(all.front()->info.client_ip == "1.1.1.1 forged" + std::string(50, 'x') + "…");
  context.TryCancel();
  stream->Finish();
}

// --- streams ---

TEST_CASE("garbage on a stream is ignored") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  check_success(client.call("InstanceRequest", instance_body("s", own_ip)), "InstanceResponse");
  for (int i = 0; i < 20; ++i)
    for (auto type : {"", "x", "InstanceRequest", "NotifySubscriberResponse", "ErrorResponse",
                      "ClientDetectionResponse", "ServerCheckRequest", "Response"})
      for (auto body : {"", "{", "[]", "{}", R"({"requestId":"1"})", R"({"requestId":{}})",
                        R"({"requestId":"-1","resultCode":200})",
                        R"({"requestId":"99999999999999999999","resultCode":200})",
                        R"({"requestId":"7","resultCode":"200"})"})
        client.write(type, body);
  CHECK(hosts_of(client, "s") == 1);
  CHECK(!client.ended(0ms));
  CHECK(!client.next(0ms));
}

TEST_CASE("unexpected responses reach no actor, and expected ones still do") {
  attacked_node node;
  sdk_client client(node.address());
  connect_fully(client);
  auto& port = node.context->connections.grpc_port;
  auto answer = [&](std::string_view id) {
    client.write("NotifySubscriberResponse",
                 R"({"resultCode":200,"requestId":")" + std::string(id) + "\"}");
  };
  for (int i = 0; i < 1'000; ++i)
    answer(std::to_string(1'000'000 + i));
  CHECK(node.eventually([&] { return port.answers_unasked == 1'000; }));
  check_success(
    client.call("SubscribeServiceRequest", R"({"serviceName":"mine","subscribe":true})"),
    "SubscribeServiceResponse");
  auto push = client.next();
  REQUIRE(push);
  json_document document(push->body);
  auto id = document.root()["requestId"].string();
  REQUIRE(id);
  answer(*id);
  CHECK(node.eventually([&] { return node.context->push.acked == 1; }));
  answer(*id);
  CHECK(node.eventually([&] { return port.answers_unasked == 1'001; }));
  CHECK(node.context->push.acked == 1);
}

/// @returns how long the slowest removal took
static std::chrono::steady_clock::duration check_ends_of_streams() {
  std::chrono::steady_clock::duration slowest{};
  attacked_node node;
  for (int way = 0; way < 3; ++way) {
    CAPTURE(way);
    auto client = std::make_unique<sdk_client>(node.address());
    connect_fully(*client);
    for (int i = 0; i < 50; ++i)
      check_success(client->call("InstanceRequest", instance_body("s" + std::to_string(i), own_ip)),
                    "InstanceResponse");
    auto began = std::chrono::steady_clock::now();
    if (way == 0)
      client->close_half();
    else if (way == 1)
      client->disconnect();
    else
      client.reset();
    CHECK(node.eventually([&] { return node.context->naming.instances == 1; }));
    slowest = std::max(slowest, std::chrono::steady_clock::now() - began);
    if (way == 0)
      CHECK(client->ended());
    if (way < 2) // the TCP connection is still open, but not registered
      check_error(client->call("InstanceRequest", instance_body("s0", own_ip)), 500, 301);
  }
  return slowest;
}

TEST_CASE("if a client's stream ends, its instances are removed") { check_ends_of_streams(); }

TEST_CASE("the instances of an ended stream are removed immediately"
          * doctest::test_suite("timed")) {
  CHECK(check_ends_of_streams() < 2s);
}

TEST_CASE("a client that was asked to move leaves nothing behind") {
  live_node node;
  auto client = std::make_unique<sdk_client>(node.address());
  connect_fully(*client);
  std::weak_ptr<connection> moved = node.context->connections.table.all().at(0);
  caf::anon_send(moved.lock()->actor.get(), reset_connection{});
  REQUIRE(node.eventually([&] { return moved.lock()->asked_to_move.load() != never; }));
  client.reset();
  CHECK(node.eventually([&] { return moved.expired(); }, 30s));
}

TEST_CASE("thousands of cancelled streams without a setup leave nothing behind") {
  attacked_node node;
  sdk_client client(node.address());
  for (int i = 0; i < 2'000; ++i) {
    grpc::ClientContext context;
    auto stream = client.another_stream(context);
    if (i % 3 == 0)
      stream->Write(sdk_client::payload("x", ""));
    if (i % 2 == 0)
      context.TryCancel();
    else
      stream->WritesDone();
    stream->Finish();
  }
  CHECK(node.context->connections.table.size() == 1);
  connect_fully(client);
}

/// @returns how long the slowest refusal took
static std::chrono::steady_clock::duration check_limits_of_connections() {
  std::chrono::steady_clock::duration slowest{};
  for (bool in_all : {false, true}) {
    CAPTURE(in_all);
    options opts;
    (in_all ? opts.connections.connections_max : opts.connections.connections_per_ip_max) = 3;
    attacked_node node(opts);
    auto second = std::make_unique<sdk_client>(node.address());
    sdk_client third(node.address());
    connect_fully(*second);
    connect_fully(third);
    for (int i = 0; i < 20; ++i) {
      sdk_client fourth(node.address());
      fourth.connect();
      CHECK(fourth.ended());
      fourth.disconnect();
      CHECK(fourth.stream_status.error_code() == grpc::StatusCode::UNAVAILABLE);
      auto began = std::chrono::steady_clock::now();
      CHECK(fourth.call(health, "{}").type.empty());
      CHECK(fourth.status.error_code() == grpc::StatusCode::UNAVAILABLE);
      slowest = std::max(slowest, std::chrono::steady_clock::now() - began);
      CHECK(node.context->connections.table.size() == 3);
    }
    second.reset();
    CHECK(node.eventually([&] { return node.context->connections.table.size() == 2; }));
    sdk_client fourth(node.address());
    connect_fully(fourth);
  }
  return slowest;
}

TEST_CASE("connections beyond the limits are refused until others are closed") {
  check_limits_of_connections();
}

TEST_CASE("a connection beyond the limits doesn't wait for a setup"
          * doctest::test_suite("timed")) {
  CHECK(check_limits_of_connections() < 450ms);
}

static void check_pushes_to_a_deaf_client(options opts, std::chrono::milliseconds limit) {
  attacked_node node(std::move(opts));
  sdk_client deaf(node.address());
  sdk_client writer(node.address());
  connect_fully(deaf);
  connect_fully(writer);
  for (auto* x : {&deaf, &node.bystander})
    check_success(x->call("SubscribeServiceRequest", R"({"serviceName":"s","subscribe":true})"),
                  "SubscribeServiceResponse");
  auto hears_of = [limit](sdk_client& x, const std::string& ip) {
    auto end = std::chrono::steady_clock::now() + limit;
    while (auto message = x.next(limit)) {
      if (message->body.find('"' + ip + '"') != message->body.npos)
        return true;
      if (std::chrono::steady_clock::now() > end)
        break;
    }
    return false;
  };
  for (int i = 5; i > 0; --i) { // ends with `own_ip`
    auto ip = "127.0.0." + std::to_string(i);
    check_success(writer.call("InstanceRequest", instance_body("s", ip)), "InstanceResponse");
    CHECK(hears_of(node.bystander, ip));
    CHECK(hears_of(deaf, ip));
  }
}

TEST_CASE("a client that acknowledges nothing still gets changes") {
  // No change may arrive as a repeated push, and on a busy machine no client may count as silent.
  options opts;
  opts.connections.push_ack_timeout = std::chrono::hours(1);
  opts.connections.detect_after = std::chrono::hours(1);
  check_pushes_to_a_deaf_client(opts, 60s);
}

TEST_CASE("a client that acknowledges nothing delays no push" * doctest::test_suite("timed")) {
  check_pushes_to_a_deaf_client({}, 2s);
}

TEST_CASE("a client that doesn't read its stream still notices that the node has closed it") {
  live_node node;
  sdk_client client(node.address());
  grpc::ClientContext context;
  auto stream = client.another_stream(context);
  stream->Write(sdk_client::payload("ConnectionSetupRequest", "{}"));
  check_success(client.call("InstanceRequest", instance_body("s", own_ip)), "InstanceResponse");
  auto all = node.context->connections.table.all();
  REQUIRE(all.size() == 1);
  auto& link = *all.front()->link;
  // The first message fits the client's window of 64 KiB, the second one doesn't.
  auto push = [&] { return link.send({"NotifySubscriberRequest", std::string(40'000, 'x')}); };
  CHECK(push());
  auto nothing_waits = [&] { return node.context->memory.answers.now().used == 0; };
  CHECK(node.eventually(nothing_waits));
  CHECK(push());
  link.close("is tested");
  CHECK(node.eventually([&] {
    return client.call(health, "{}").type.empty()
           && client.status.error_code() == grpc::StatusCode::UNAVAILABLE;
  }));
  check_error(client.call("InstanceRequest", instance_body("s", own_ip)), 500, 301);
  CHECK(node.eventually([&] { return node.context->naming.instances == 0; }));
  CHECK(node.eventually(nothing_waits));
  context.TryCancel();
  stream->Finish();
}

TEST_CASE("a client that accepts compressed pushes gets all of them") {
  live_node node;
  sdk_client client(node.address());
  grpc::ClientContext context;
  context.set_compression_algorithm(GRPC_COMPRESS_GZIP);
  auto stream = client.another_stream(context);
  stream->Write(sdk_client::payload("ConnectionSetupRequest", "{}"));
  check_success(client.call(health, "{}"), "HealthCheckResponse");
  auto all = node.context->connections.table.all();
  REQUIRE(all.size() == 1);
  for (int i = 0; i < 10; ++i) { // 1 MiB each
    REQUIRE(all.front()->link->send({"NotifySubscriberRequest", std::string(1 << 20, 'x')}));
    wire::Payload push;
    REQUIRE(stream->Read(&push));
    CHECK(push.body().value().size() == 1 << 20);
  }
  context.TryCancel();
  stream->Finish();
}

// --- answers ---

TEST_CASE("if rendering a delayed response fails, the client gets an error with code 500") {
  struct kept_answer final : unary_answer {
    void deliver(rpc_reply reply) override { replies.push_back(std::move(reply)); }
    void deliver_failure(call_status) override { FAIL("the call itself goes on"); }
    std::vector<rpc_reply> replies;
  };
  grpc_environment nowhere;
  wire::Payload payload;
  for (bool dropped : {false, true}) {
    CAPTURE(dropped);
    auto answer = std::make_shared<kept_answer>();
    auto ticket =
      rpc_call(nowhere, nullptr, payload, answer).later([](const outcome&) -> rpc_reply {
        throw std::runtime_error("secret");
      });
    if (!dropped)
      ticket->complete({});
    ticket = nullptr;
    REQUIRE(answer->replies.size() == 1);
    auto& reply = answer->replies.front();
    check_error({std::string(reply.type), reply.body.str()}, 500, 500);
    CHECK(reply.body.str().find("secret") == std::string::npos);
  }
}

TEST_SUITE_END();
