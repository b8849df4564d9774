#include "actors/bridge/page_text.hpp"
#include "actors/bridge/survey.hpp"
#include "actors/open_bridge.hpp"

namespace nacre {

namespace {

/// Runs before a link is added for which `may_open_nacos` is true.
class nacos_login_check final : public survey {
public:
  explicit nacos_login_check(const start& x) : survey(x) {
    find_login([this](auto login, auto& page) { complete(order_.answer, verdict(login, page)); });
  }

private:
  outcome verdict(nacos_login login, const nacos_page& page) const {
    auto open = describe_open_bridge(*node_, login);
    if (!open)
      return {};
    if (login != nacos_login::unknown)
      return {ec::login_refused, "nothing was changed: " + open->text()};
    auto why = failure_of(page);
    return {ec::unavailable, "nothing was changed: " + order_.link.servers.front() + ": "
                               + (why.empty() ? unreadable_text(page) : why) + ". So "
                               + open->text()};
  }
};

} // namespace

std::unique_ptr<survey> check_nacos_login(const survey::start& x) {
  return std::make_unique<nacos_login_check>(x);
}

} // namespace nacre
