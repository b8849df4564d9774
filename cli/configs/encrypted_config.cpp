#include "cli/configs/encrypted_config.hpp"

#include "cli/configs/config_arguments.hpp"
#include "config/config_error.hpp"
#include "protocol/configs/content_format.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre::cli {

std::string refuse_to_replace_encrypted(call& c) {
  // SDKs encrypt no other names.
  if (c.has("--force") || !c.grouped("CONFIG").name.starts_with("cipher-"))
    return {};
  auto key = config_of(c);
  key.insert(key.end(), {{"consistency", "linearizable"}, {"withVersion", "true"}});
  std::string state = " is encrypted";
  try {
    json_answer stored(c.node().get("/v3/admin/cs/config", key));
    if (stored.root()["data"]["encryptedDataKey"].string().value_or("").empty())
      return stored.root()["data"]["version"].text();
  } catch (const not_permitted& x) {
    state = " may be encrypted (" + std::string(x.what()) + ')';
  } catch (const failure& x) {
    if (x.status() == exit_status::not_found)
      return std::string(no_version);
    throw;
  }
  throw failure(printable(c["CONFIG"]) + state + std::string(loses_encryption)
                + ", or add --force");
}

} // namespace nacre::cli
