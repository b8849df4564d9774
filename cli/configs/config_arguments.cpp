#include "cli/configs/config_arguments.hpp"

namespace nacre::cli {

argument config_argument() { return {"CONFIG", "A data ID such as app.yaml, or group@@app.yaml."}; }

argument content_argument() { return {"FILE", "The content. Default: standard input.", true}; }

option type_option() {
  return {"--type",
          "TYPE",
          "The format. Default: the present one, or from the extension of the data ID.",
          {"text", "json", "xml", "yaml", "html", "properties", "toml"}};
}

option force_option() {
  return {"--force", "",
          "Accept a content that fails the syntax check, or that replaces an encrypted one."};
}

fields config_of(const call& c) {
  auto [group, name] = c.grouped("CONFIG");
  return {{"namespaceId", c.namespace_id()}, {"groupName", group}, {"dataId", name}};
}

void add_publish_options(const call& c, fields& parameters) {
  if (c.has("--type"))
    parameters.emplace_back("type", c["--type"]);
  if (c.has("--message"))
    parameters.emplace_back("message", c["--message"]);
  if (c.has("--force"))
    parameters.emplace_back("force", "true");
}

} // namespace nacre::cli
