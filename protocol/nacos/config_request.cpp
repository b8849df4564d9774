#include "protocol/nacos/config_request.hpp"

#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

void read_names(const object_reader& in, config_request& x) {
  x.tenant = in.text("tenant").value_or("");
  x.group = in.text("group").value_or("");
  auto data_id = in.text("dataId");
  x.has_data_id = data_id.has_value();
  x.data_id = std::move(data_id).value_or("");
}

} // namespace

config_key config_request::key() const { return {normal_namespace(tenant), group, data_id}; }

config_request parse_config_request(const parsed_body& body) {
  config_request request;
  read_names(body.fields(), request);
  request.tag = body.fields().text("tag");
  request.local_md5 = body.fields().text("localMd5").value_or("");
  return request;
}

config_publish_request parse_config_publish_request(const parsed_body& body) {
  auto& in = body.fields();
  config_publish_request request;
  read_names(in, request);
  request.content = in.text("content").value_or("");
  request.expected_md5 = in.text("casMd5").value_or("");
  request.type = in.text("type").value_or("");
  if (in["additionMap"].is_object())
    for (auto& [name, value] : in.map("additionMap"))
      if (!value.empty())
        request.more.emplace(name, value);
  auto force = request.more.find("force");
  request.is_forced = force != request.more.end() && equals_ignore_case(force->second, "true");
  return request;
}

config_listen_request parse_config_listen_request(const parsed_body& body) {
  config_listen_request request;
  request.starts = body.fields().boolean("listen", true);
  if (auto elements = body.fields().array("configListenContexts"))
    for (auto& x : *elements) {
      object_reader in(x);
      auto& one = request.configs.emplace_back();
      read_names(in, one);
      one.md5 = in.text("md5").value_or("");
    }
  return request;
}

} // namespace nacre
