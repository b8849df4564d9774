#include "protocol/access/token.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "config/base64.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

constexpr std::string_view malformed = phrases::token_invalid;

std::optional<token_claims> read_claims(std::string_view json) {
  json_document document(json);
  auto user = document.root()["sub"].string();
  auto expires = time_claim(document.root()["exp"]);
  if (!user || !expires)
    return std::nullopt;
  return token_claims{std::string(*user),
                      *expires,
                      time_claim(document.root()["iat"]),
                      document.root()["mark"].text(),
                      document.root()["grp"].text(),
                      time_claim(document.root()["pwt"])};
}

struct algorithm {
  std::string_view name;
  /// The algorithm signs tokens whose key has at least this length.
  std::size_t key_bytes_min;
  hash_function hash;
};

constexpr algorithm algorithms[] = {
  {"HS512", 64, hash_function::sha512},
  {"HS384", 48, hash_function::sha384},
  {"HS256", 0, hash_function::sha256},
};

std::string header_of(const algorithm& x) {
  return to_base64url(std::string(R"({"alg":")").append(x.name).append(R"("})"));
}

/// Finds the algorithm by the encoded header. Like Nacos, accepts only its own spelling of it.
const algorithm* find_algorithm(std::string_view header) {
  static const std::array headers{header_of(algorithms[0]), header_of(algorithms[1]),
                                  header_of(algorithms[2])};
  for (std::size_t i = 0; i < headers.size(); ++i)
    if (headers[i] == header)
      return &algorithms[i];
  return nullptr;
}

std::string sign(std::string_view text, std::string_view key, const algorithm& how) {
  return to_base64url(hmac(text, key, how.hash));
}

bool is_signed(std::string_view text, std::string_view signature, const algorithm& how,
               const std::vector<std::string>& keys) {
  return std::ranges::any_of(
    keys, [&](auto& key) { return same_secret(signature, sign(text, key, how)); });
}

} // namespace

std::optional<std::int64_t> time_claim(const json_value& x) {
  constexpr double seconds_max = 1e15; // all smaller integers are exact
  auto number = x.number();
  if (!number || std::abs(*number) > seconds_max)
    return std::nullopt;
  return static_cast<std::int64_t>(*number);
}

std::string password_mark(std::string_view password_hash) {
  constexpr std::size_t bytes = 6;
  return password_hash.empty() ? "" : to_base64url(sha256_of(password_hash).substr(0, bytes));
}

bool has_nacos_header(std::string_view token) {
  return find_algorithm(token.substr(0, token.find('.'))) != nullptr;
}

std::string make_token_key() { return random_bytes(token_key_bytes_min); }

std::string make_token(const token_claims& claims, std::string_view key) {
  auto& how =
    *std::ranges::find_if(algorithms, [&](auto& x) { return key.size() >= x.key_bytes_min; });
  json_writer body;
  body.begin_object().field("sub", claims.user).field("exp", claims.expires_s);
  if (claims.issued_s)
    body.field("iat", *claims.issued_s);
  if (!claims.mark.empty())
    body.field("mark", claims.mark);
  if (claims.password_from_s)
    body.field("grp", claims.group).field("pwt", *claims.password_from_s);
  body.end_object();
  auto text = header_of(how) + '.' + to_base64url(body.take());
  return text + '.' + sign(text, key, how);
}

std::variant<token_claims, std::string_view>
read_token(std::string_view token, const std::vector<std::string>& keys, std::int64_t now_s) {
  auto first = token.find('.');
  auto last = token.rfind('.');
  // A token without a signature ends with the last dot.
  if (first == last || token.find('.', first + 1) != last || token.ends_with('.'))
    return malformed;
  auto* how = find_algorithm(token.substr(0, first));
  if (!how)
    return "unsupported signature algorithm";
  if (!is_signed(token.substr(0, last), token.substr(last + 1), *how, keys))
    return "Invalid signature";
  auto json = from_base64(token.substr(first + 1, last - first - 1));
  auto claims = json ? read_claims(*json) : std::nullopt;
  if (!claims)
    return malformed;
  if (claims->expires_s < now_s)
    return phrases::token_expired;
  return std::move(*claims);
}

} // namespace nacre
