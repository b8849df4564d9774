#include "protocol/access/password.hpp"

#include <algorithm>
#include <cctype>
#include <memory>
#include <stdexcept>

#include <crypt.h>
#include <openssl/crypto.h>

#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The variant and cost of bcrypt that Nacos uses.
constexpr auto prefix = "$2a$";
constexpr unsigned long cost = 10;

/// bcrypt ignores all further bytes.
constexpr std::size_t password_bytes_max = 72;

/// Returns an empty text if `setting` is not a valid hash.
std::string bcrypt(const std::string& password, const std::string& setting) {
  auto space = std::make_unique<crypt_data>();
  auto* hash = crypt_rn(password.c_str(), setting.c_str(), space.get(), sizeof(crypt_data));
  std::string result = hash ? hash : "";
  OPENSSL_cleanse(space.get(), sizeof(crypt_data));
  return result;
}

} // namespace

std::string hash_password(std::string_view password) {
  char salt[CRYPT_GENSALT_OUTPUT_SIZE];
  if (!crypt_gensalt_rn(prefix, cost, nullptr, 0, salt, sizeof salt)) // takes random numbers itself
    throw std::runtime_error("the system's libcrypt can't create a salt for bcrypt");
  auto hash = bcrypt(std::string(password), salt);
  if (hash.empty())
    throw std::runtime_error("the system's libcrypt doesn't support bcrypt");
  return hash;
}

bool matches_password(std::string_view password, std::string_view hash) {
  static const auto nobodys_hash = hash_password("");
  bool is_possible = !hash.empty() && !check_password(password);
  auto expected = is_possible ? std::string(hash) : nobodys_hash;
  auto found = bcrypt(std::string(password.substr(0, password_bytes_max)), expected);
  return is_possible && same_secret(found, expected);
}

bool is_password_hash(std::string_view text) {
  constexpr std::size_t hash_bytes = 60, cost_at = 4, salt_at = 7;
  constexpr int cost_min = 4, cost_max = 14;
  if (text.size() != hash_bytes || text[salt_at - 1] != '$'
      || !(text.starts_with("$2a$") || text.starts_with("$2b$") || text.starts_with("$2y$")))
    return false;
  auto its_cost = parse_int32(text.substr(cost_at, 2)).value_or(0);
  auto is_digit = [](unsigned char x) { return std::isalnum(x) != 0 || x == '.' || x == '/'; };
  return its_cost >= cost_min && its_cost <= cost_max
         && std::ranges::all_of(text.substr(salt_at), is_digit);
}

std::string login_digest(std::string_view user, std::string_view password, std::string_view key) {
  // The length keeps two different pairs from giving the same text.
  auto text = std::to_string(user.size()).append(":").append(user).append(password);
  return hmac(text, key);
}

std::optional<std::string> check_password(std::string_view password) {
  if (is_blank(password))
    return "password is blank";
  if (password.size() > password_bytes_max)
    return "Password length must not exceed 72 characters";
  if (password.contains('\0'))
    return "password contains a zero byte";
  return std::nullopt;
}

} // namespace nacre
