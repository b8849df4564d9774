#include "protocol/review/draft_base.hpp"

#include "protocol/access/crypto.hpp"

namespace nacre::reviews {

namespace {

/// The hash of several texts. Each has its length in front, so that they can't run together.
class text_fingerprint {
public:
  text_fingerprint& add(std::string_view x) {
    all_.append(std::to_string(x.size())).append(":").append(x);
    return *this;
  }

  /// Leaves out the details that only describe how a version was published.
  text_fingerprint& add(const config_details& details) {
    for (auto& [name, value] : details)
      if (name != approver_detail && name != message_detail)
        add(name).add(value);
    return *this;
  }

  text_fingerprint& add(const config_version& x) {
    return add(std::to_string(x.number)).add(x.details);
  }

  std::string hash() const { return hex_md5(all_); }

private:
  std::string all_;
};

} // namespace

const config_version* compared_version(const proposal& x, const config_entry* entry) {
  if (!entry)
    return nullptr;
  if (auto* gray = entry->gray(gray_of(x)))
    return &gray->version;
  return entry->formal ? &entry->formal : nullptr;
}

std::string base_of(const proposal& x, const config_entry* entry) {
  if (!entry)
    return text_fingerprint().hash();
  text_fingerprint base;
  if (auto* version = compared_version(x, entry))
    base.add(*version);
  bool removes_all = std::holds_alternative<configs::remove>(x) && gray_of(x).empty();
  for (auto& gray : entry->grays)
    if (removes_all || gray.name == gray_of(x))
      base.add(gray.clients).add(gray.version);
  return base.hash();
}

std::string digest_of(const config_draft& x) {
  text_fingerprint digest;
  digest.add(std::to_string(x.id)).add(std::to_string(x.submitted_ms)).add(x.author).add(x.base);
  digest.add(key_of(x.what).text()).add(gray_of(x.what)).add(std::to_string(x.publish_ms));
  if (auto* publish = std::get_if<configs::publish>(&x.what))
    digest.add(hex_md5(publish->content))
      .add(publish->clients)
      .add(publish->encrypted_key)
      .add(publish->details);
  return digest.hash();
}

} // namespace nacre::reviews
