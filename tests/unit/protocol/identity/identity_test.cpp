#include "config/company_logins.hpp"
#include "config/service_url.hpp"
#include "protocol/access/access_change.hpp"
#include "protocol/access/access_view.hpp"
#include "protocol/identity/code_flow.hpp"
#include "protocol/identity/ldap_text.hpp"
#include "protocol/identity/provider_token.hpp"
#include "tests/kit/provider_key.hpp"

#include <doctest/doctest.h>

#include <map>
#include <string>
#include <vector>

TEST_SUITE_BEGIN("company logins");

using namespace nacre;
using namespace nacre::test;

namespace {

using texts = std::vector<std::string>;

oidc_options provider_options() {
  oidc_options x;
  x.issuer = "https://id.example.org/";
  x.client_id = "nacre";
  return x;
}

/// Valid claims at the time 1000, with these changes. An empty value removes a claim.
std::string claims_with(std::map<std::string, std::string> changes) {
  changes.insert({{"iss", R"("https://id.example.org")"},
                  {"aud", R"("nacre")"},
                  {"sub", R"("17")"},
                  {"iat", "990"},
                  {"exp", "1100"}});
  std::string json;
  for (auto& [name, value] : changes)
    if (!value.empty())
      json.append(json.empty() ? "{\"" : ",\"").append(name).append("\":").append(value);
  return json + '}';
}

struct with_provider {
  /// The name and the groups of the user, or the error.
  std::string read(const std::string& token, std::optional<std::string_view> nonce = {}) const {
    auto result = read_provider_token(token, read_key_set(key.key_set()), opts, 1000,
                                      nonce ? token_use{token_use::kind::id, *nonce} : token_use{});
    if (auto* error = std::get_if<std::string_view>(&result))
      return std::string(*error);
    auto& user = std::get<provider_claims>(result).user;
    auto text = user.name;
    for (auto& group : user.groups)
      text += ' ' + group;
    return text;
  }

  std::string with(std::map<std::string, std::string> changes,
                   std::optional<std::string_view> nonce = {}) const {
    return read(key.token(claims_with(std::move(changes))), nonce);
  }

  provider_key key{"one"};
  oidc_options opts = provider_options();
};

std::string identity_of(const outside_user& x) {
  return make_identity(x, [](auto&) { return false; });
}

std::string complaint_about(const access_options& x) {
  std::vector<std::string> errors;
  check_company_logins(errors, x);
  return errors.empty() ? "" : errors.front();
}

} // namespace

TEST_CASE("URLs of LDAP servers and providers are read, and invalid ones are refused") {
  auto servers = parse_ldap_urls("ldap://a, ldaps://[::1] ldaps://b:1636/");
  REQUIRE(servers.size() == 3);
  CHECK((servers[0].port == 389 && !servers[0].uses_tls));
  CHECK((servers[1].host == "::1" && servers[1].port == 636 && servers[1].uses_tls));
  CHECK((servers[2].host == "b" && servers[2].port == 1636));
  for (auto* wrong : {"", "a", "ldap://", "ldap://a:0", "ldap://a:65536", "ldap://a/dc=b",
                      "ldap://a ldapi://b", "ldap://u:p@a"})
    CHECK_MESSAGE(parse_ldap_urls(wrong).empty(), wrong);
  CHECK(parse_web_url("https://a/b?c=d").value_or(service_url{}).target == "/b?c=d");
  for (auto* wrong : {"javascript:x", "https://a/b c", "https://a/\r\n", "http://a#b", "https:/a"})
    CHECK_MESSAGE(!parse_web_url(wrong), wrong);
}

TEST_CASE("incomplete settings are errors, and unsafe ones cause warnings") {
  access_options x;
  x.enabled = true;
  x.type = "ldap";
  CHECK(complaint_about(x).starts_with("LDAP needs nacos.plugin.auth.ldap.base-dn"));
  x.ldap.base_dn = "dc=org";
  CHECK(complaint_about(x).ends_with("add this line: nacre.auth.ldap.group-base-dn=dc=org"));
  x.ldap.group_base_dn = "dc=org";
  x.ldap.user_dn = "cn=reader";
  CHECK(complaint_about(x).ends_with("needs nacos.plugin.auth.ldap.password"));
  x.ldap.password = "secret";
  CHECK(complaint_about(x).empty());
  x.ldap.urls = "ldap://127.0.0.2 ldaps://a.example.org ldap://b.example.org";
  CHECK(complaint_about(x).ends_with("add this line: nacre.auth.ldap.start-tls=false"));
  for (bool chosen : {false, true}) {
    x.ldap.start_tls = chosen;
    CHECK(complaint_about(x).empty());
  }
  x.type = "oidc";
  CHECK(complaint_about(x).starts_with("OIDC needs nacos.plugin.auth.oidc.issuer-uri"));
  x.oidc.issuer = "http://id.example.org";
  CHECK(complaint_about(x).ends_with("client-id"));
  x.oidc.client_id = "nacre";
  CHECK(complaint_about(x).ends_with("add this line: nacos.plugin.auth.oidc.allow-http=true"));
  x.oidc.allows_http = true;
  CHECK(complaint_about(x).empty());
  CHECK(company_login_warnings(x).empty());
  x.oidc.checks_audience = false;
  CHECK(company_login_warnings(x).size() == 1);
}

TEST_CASE("a name can't change a filter or a distinguished name") {
  ldap_options opts;
  CHECK(user_filter(opts, "*)(uid=\\") == R"((uid=\2a\29\28uid=\5c))");
  opts.group_filter = "(|(a={dn})(b={name}))";
  CHECK(group_filter(opts, "cn={name}(", {"{dn}"}) == R"((|(a=cn={name}\28)(b={dn})))");
  CHECK(!login_from_pattern(opts, "ann"));
  opts.user_dn = "cn={0},dc=org";
  CHECK(login_from_pattern(opts, "#a,ou=b+c ") == R"(cn=\23a\2cou\3db\2bc\20,dc=org)");
  CHECK(opts.user_attribute() == "cn");
  opts.user_dn = "{0}@example.org";
  CHECK(login_from_pattern(opts, "a b") == "a b@example.org");
  CHECK(opts.user_attribute() == "sAMAccountName");
  CHECK(escaped_for_filter(std::string("a\0", 2)) == R"(a\00)");
}

TEST_CASE("empty passwords never reach an LDAP server") {
  for (auto& wrong : texts{"", " ", std::string("\0a", 2), std::string(1025, 'a')})
    CHECK(!is_possible_ldap_password(wrong));
  CHECK(is_possible_ldap_password(std::string(100, 'a')));
}

TEST_CASE("a user of LDAP has one name, however it is typed") {
  ldap_options opts;
  for (auto* typed : {"ZOE", "other"})
    CHECK(stored_names(opts, typed, "UID=zoe, dc=org", {"other", "Zoe", "Alias"})
          == texts{"Zoe", "Alias", "other"});
  CHECK(stored_names(opts, " ann", "cn=a,dc=org", {"Ann"}).empty());
  CHECK(stored_names(opts, "émile", "cn=a,dc=org", {"Émile"}) == texts{"Émile"});
  opts.case_sensitive = false;
  CHECK(stored_names(opts, "ANN", "cn=a,dc=org", {"Ann"}) == texts{"ann"});
  CHECK(name_from_nacos("LDAP_ann") == "ldap:ann");
  CHECK(name_from_nacos("ann") == "ann");
}

TEST_CASE("outside users have the roles of their entries, and never those of local users") {
  auto state = std::make_shared<access_state>();
  state->users = {{"ann", {"hash"}},
                  {"ldap:ann", {}},
                  {"group:dev", {}},
                  {"group:ops", {"hash"}},
                  {"ldap:bob", {"hash"}}};
  state->roles = {{"ann", {"ROLE_ADMIN"}},
                  {"ldap:ann", {"own"}},
                  {"group:dev", {"shared"}},
                  {"group:ops", {"local"}}};
  state->permissions["shared"] = {{"ns:*:*", "r"}};
  access_view view(state);
  auto user_of = [&](const outside_user& x) {
    return view.outsider(identity_of(x), {"root"}).value_or(access_view::user{});
  };
  auto ann = user_of({"ldap:ann", {"ops", "dev", "ann", "ROLE_ADMIN", "x\nroot"}});
  CHECK(ann.roles == texts{"own", "shared"});
  CHECK(!ann.is_admin);
  CHECK(is_allowed(&ann, {needs_naming, access_action::read, "ns", "g", "s"}));
  CHECK(!is_allowed(&ann, {needs_naming, access_action::write, "ns", "g", "s"}));
  CHECK(!view.find(ann.identity()));
  CHECK(user_of({"ldap:new", {"shared"}}).roles.empty());
  CHECK(user_of({"ldap:new", {"root"}}).is_admin);
  CHECK(user_of({"ldap:bob", {}}).name.empty());
}

TEST_CASE("of too many groups, those that give permissions stay") {
  outside_user x{"oidc:ann", {"zz", "zy"}};
  for (int i = 0; i < 1000; ++i)
    x.groups.push_back("team-" + std::to_string(i));
  auto identity = make_identity(x, [](auto& group) { return group.starts_with('z'); });
  CHECK(identity.size() <= x.name.size() + 1 + group_bytes_per_user_max);
  auto groups = read_identity(identity).groups;
  REQUIRE(groups.size() > 100);
  CHECK(texts{groups[0], groups[1]} == texts{"zy", "zz"});
}

TEST_CASE_FIXTURE(with_provider, "a provider's token needs the right issuer, audience and times") {
  CHECK(with({}) == "oidc:17");
  CHECK(with({{"iss", R"("https://id.example.org/other")"}}) == "token has another issuer");
  CHECK(with({{"aud", R"(["a","nacre"])"}}) == "oidc:17");
  CHECK(with({{"aud", R"("a")"}, {"azp", R"("nacre")"}}) == "oidc:17");
  CHECK(with({{"aud", R"("a")"}}) == "token has another audience");
  CHECK(with({{"exp", "999"}}) == "token expired!");
  CHECK(with({{"nbf", "1061"}}) == "token is not valid yet");
  for (auto* required : {"sub", "exp", "iat"})
    CHECK(with({{required, ""}}) == "token invalid!");
  opts.checks_audience = false;
  CHECK(with({{"aud", R"("a")"}}) == "oidc:17");
  CHECK(with({{"aud", R"("a")"}, {"nonce", R"("n")"}}, "n") == "token has another audience");
}

TEST_CASE_FIXTURE(with_provider, "only a key of the provider can sign a token") {
  auto claims = claims_with({});
  CHECK(read(provider_key("one").token(claims)) == no_key_verifies);
  CHECK(read(key.token(claims, "RS256")) == no_key_verifies);
  for (auto* algorithm : {"none", "HS256", ""})
    CHECK(read(key.token(claims, algorithm)) == "unsupported signature algorithm");
  auto token = key.token(claims);
  for (std::size_t size = 0; size < token.size(); ++size)
    CHECK(!read(token.substr(0, size)).starts_with("oidc:"));
  CHECK(read_key_set(R"({"keys":[{"kty":"RSA","n":"AQAB","e":"AQAB"},{"kty":"oct","k":"AQAB"},7,)"
                     R"({"kty":"EC","crv":"P-256","x":"AQAB","y":"AQAB"}]})")
          .empty());
}

TEST_CASE_FIXTURE(with_provider, "an ID token must belong to the login") {
  CHECK(with({{"nonce", R"("n")"}}, "n") == "oidc:17");
  CHECK(with({}, "n") == "token belongs to another login");
  opts.needs_nonce = false;
  CHECK(with({}, "n") == "oidc:17");
  CHECK(with({{"nonce", R"("m")"}}, "n") == "token belongs to another login");
}

TEST_CASE_FIXTURE(with_provider, "claims give the name and the groups") {
  auto suffix = '#' + account_of("https://id.example.org", "17");
  CHECK(with({{"preferred_username", R"("ann")"}, {"email", R"("a@b")"}}) == "oidc:ann" + suffix);
  CHECK(with({{"email", R"("a@b")"}, {"email_verified", "true"}}) == "oidc:a@b" + suffix);
  CHECK(!access::check_name(with({{"preferred_username", '"' + std::string(190, 'a') + '"'}})));
  CHECK(with({{"email", R"("a@b")"}}) == "oidc:17");
  CHECK(with({{"email", R"("a@b")"}, {"email_verified", "false"}}) == "oidc:17");
  CHECK(with({{"preferred_username", R"("a\nnacos-admin")"}}) == "token has no usable user name");
  CHECK(with({{"roles", R"("a")"},
              {"realm_access", R"({"roles":["b"]})"},
              {"resource_access", R"({"nacre":{"roles":["c"]},"other":{"roles":["x"]}})"},
              {"groups", R"(["d",7])"}})
        == "oidc:17 a d b c");
  opts.roles_claim = "org.teams";
  CHECK(with({{"org", R"({"teams":["a"]})"}}) == "oidc:17 a");
}

TEST_CASE_FIXTURE(with_provider, "claims that an administrator has chosen have no substitutes") {
  opts.name_claims = "upn";
  CHECK(
    with({{"email", R"("boss")"}, {"email_verified", "true"}}).starts_with("token has no claim"));
  opts.name_claims = "upn, sub";
  CHECK(with({}) == "oidc:17");
  CHECK(with({{"upn", R"("ann")"}}) == "oidc:ann");
  opts.roles_claim = "app_roles";
  opts.admin_roles = "nacos-admin";
  CHECK(with({{"groups", R"(["nacos-admin","dev"])"}}) == "oidc:17 dev");
  opts.group_claims = "";
  CHECK(with({{"groups", R"(["dev"])"}, {"app_roles", R"([{"name":"nacos-admin"}])"}})
        == "oidc:17 nacos-admin");
}

TEST_CASE_FIXTURE(with_provider, "other audiences can be listed, but other kinds of tokens not") {
  opts.audiences = "api://default, https://nacre.example.org";
  CHECK(with({{"aud", R"("https://nacre.example.org")"}}) == "oidc:17");
  CHECK(with({{"aud", R"("api://other")"}}) == "token has another audience");
  CHECK(with({{"aud", R"("api://default")"}, {"nonce", R"("n")"}}, "n")
        == "token has another audience");
  for (auto [claim, value] : {std::pair("events", "{}"), std::pair("typ", R"("Refresh")"),
                              std::pair("tokenType", R"("refresh-token")")})
    CHECK(with({{claim, value}}).starts_with("token is a logout or refresh token"));
}

TEST_CASE_FIXTURE(with_provider, "a program can't use a person's login at another application") {
  const std::pair other("azp", R"("shop")");
  const std::pair session("sid", R"("s")");
  const std::string refusal = "token belongs to a login at another application";
  CHECK(with({other}) == "oidc:17");
  CHECK(with({other, session}) == refusal);
  CHECK(with({{"client_id", R"("shop")"}, {"auth_time", "900"}}) == refusal);
  CHECK(with({{"azp", R"("nacre")"}, session}) == "oidc:17");
  CHECK(with({other, session, {"sub", R"("shop")"}}) == "oidc:shop");
  CHECK(with({other, session, {"preferred_username", R"("service-account-shop")"}})
          .starts_with("oidc:service-account-shop#"));
  opts.audiences = "nacre";
  CHECK(with({other, session}) == "oidc:17");
}

TEST_CASE_FIXTURE(with_provider, "a program can't use an ID token") {
  for (auto mark : {std::pair("typ", R"("ID")"), std::pair("token_use", R"("id")"),
                    std::pair("at_hash", R"("h")"), std::pair("nonce", R"("n")")})
    CHECK(with({mark}).starts_with("token is an ID token"));
  CHECK(with({{"typ", R"("Bearer")"}, {"nonce", R"("n")"}}) == "oidc:17");
  CHECK(with({{"nonce", R"("")"}}) == "oidc:17");
  opts.audiences = "nacre";
  CHECK(with({{"at_hash", R"("h")"}}) == "oidc:17");
}

TEST_CASE("a removal ends the logins under each name and spelling of the account") {
  auto state = std::make_shared<access_state>();
  auto ann = account_of("issuer", "1");
  auto other = account_of("issuer", "2");
  auto valid_from = [&](const outside_user& x) {
    return access_view(state).outsider(identity_of(x), {}).value().tokens_from_s;
  };
  state->accounts["oidc:Ann"] = ann;
  access::end_logins(*state, "oidc:Ann", 7'500);
  CHECK(valid_from({"oidc:renamed", {}, ann}) == 8);
  CHECK(valid_from({name_with_account("oidc:ann", other), {}, other}) == 8);
  CHECK(valid_from({"oidc:bob", {}, other}) == 0);
  access::end_logins(*state, "oidc:Ann", 7'600);
  CHECK(valid_from({"oidc:Ann", {}, ann}) == 9);
  access::end_logins(*state, name_with_account("oidc:earlier", other), 9'500);
  CHECK(valid_from({"oidc:bob", {}, other}) == 10);
}

TEST_CASE("the permissions of a name follow the account that it is linked to") {
  auto state = std::make_shared<access_state>();
  state->users = {{"oidc:ann", {}}};
  state->roles = {{"oidc:ann", {"own"}}};
  auto ann = account_of("issuer", "1");
  auto user_of = [&](const std::string& name, const std::string& account) {
    return access_view(state)
      .outsider(identity_of({name, {}, account}), {})
      .value_or(access_view::user{});
  };
  CHECK(user_of("oidc:ann", ann).unlinked_entries == texts{"oidc:ann"});
  state->accounts["oidc:ann"] = ann;
  auto renamed = user_of("oidc:ann.lee", ann);
  CHECK(renamed.name == "oidc:ann");
  CHECK(renamed.roles == texts{"own"});
  auto other = user_of("oidc:ann", account_of("issuer", "2"));
  CHECK(other.name.starts_with("oidc:ann#"));
  CHECK(other.roles.empty());
  // A token of an earlier release, and an account after the provider has moved.
  CHECK(user_of("oidc:ann", "").roles == texts{"own"});
  CHECK(user_of("oidc:ann", account_of("new issuer", "2")).roles == texts{"own"});
}

TEST_CASE("names of LDAP groups are compared as a directory does") {
  CHECK(ldap_name_key("Staff") == ldap_name_key("staff"));
  CHECK(ldap_name_key(R"(CN=A\, b, OU=Été)") == ldap_name_key(R"(cn=a\2C B,ou=\C3\A9t\C3\A9)"));
  CHECK(ldap_name_key(R"(cn=a\,ou=b,dc=c)") != ldap_name_key("cn=a,ou=b,dc=c"));
}

TEST_CASE("a discovery document must name the issuer, and keep TLS") {
  auto is_usable = [](const std::string& issuer, const std::string& keys) {
    return read_discovery(R"({"issuer":")" + issuer + R"(","jwks_uri":")" + keys + R"("})",
                          "https://a", false)
      .has_value();
  };
  CHECK(is_usable("https://a/", "https://b/keys"));
  CHECK(!is_usable("https://b", "https://b/keys"));
  CHECK(!is_usable("https://a", "http://a/keys"));
  CHECK(!is_usable("https://a", ""));
  for (bool allows_http : {false, true})
    CHECK(read_discovery(R"({"issuer":"http://localhost","jwks_uri":"http://b/keys"})",
                         "http://localhost", allows_http)
            .has_value()
          == allows_http);
}

TEST_CASE("the provider's login page gets neither the secret nor the verifier of a login") {
  auto attempt = start_attempt("https://n/callback", "random", 1000);
  provider_endpoints endpoints{"", "https://a/login?tenant=1", "https://a/token"};
  auto opts = provider_options();
  auto url = login_page_url(attempt, endpoints, opts);
  CHECK(url.starts_with("https://a/login?tenant=1&response_type=code&client_id=nacre&"));
  CHECK(url.find("random") == url.npos);
  CHECK(url.find(attempt.verifier()) == url.npos);
  CHECK(attempt.state() != login_attempt{attempt.secret, "https://m/callback"}.state());
  CHECK(!attempt.has_expired(1900));
  CHECK(attempt.has_expired(1901));
  opts.client_secret = "a:b";
  CHECK(code_request(attempt, "c", endpoints, opts).authorization == "Basic bmFjcmU6YSUzQWI=");
  endpoints.wants_secret_in_form = true;
  CHECK(code_request(attempt, "c", endpoints, opts).form.back().second == "a:b");
}

TEST_SUITE_END();
