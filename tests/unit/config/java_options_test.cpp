#include "config/java_options.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("java options");

using namespace nacre;

namespace {

environment with_options(environment variables, bool is_in_image = true) {
  add_java_options(variables, is_in_image);
  variables.erase("JAVA_OPT");
  variables.erase("JAVA_OPT_EXT");
  return variables;
}

} // namespace

TEST_CASE("options of the server in JAVA_OPT become variables") {
  CHECK(with_options({{"SERVER_PORT", "1"}}) == environment{{"SERVER_PORT", "1"}});
  CHECK(with_options({{"JAVA_OPT", " -Xmx1g -Dserver.port=2\n-Duser.timezone=UTC -jar a=b"},
                      {"JAVA_OPT_EXT", "--nacos.core.param-check.enabled=a=b --nacos.x"},
                      {"SERVER_PORT", "1"}})
        == environment{{"SERVER_PORT", "2"}, {"NACOS_CORE_PARAMCHECK_ENABLED", "a=b"}});
}

TEST_CASE("the last value of an option for Java counts") {
  CHECK(with_options({{"JAVA_OPT", "-Dserver.port=1 -Dserver.port=2"}})
        == environment{{"SERVER_PORT", "2"}});
  CHECK(with_options({{"JAVA_OPT", "-Dserver.port=2"}, {"JAVA_OPT_EXT", "--server.port=3"}})
        == environment{{"SERVER_PORT", "3"}});
}

TEST_CASE("quotes around all options for Java don't belong to them") {
  CHECK(with_options({{"JAVA_OPT", "\"-Dserver.address=::1 -Dserver.port=2\""}})
        == environment{{"SERVER_ADDRESS", "::1"}, {"SERVER_PORT", "2"}});
}

TEST_CASE("outside of the image, Spring's keys in JAVA_OPT only count if they protect the node") {
  environment variables{{"JAVA_OPT", "-Dserver.port=2 -Dserver.address=::1 -Dnacre.log.level=warn "
                                     "-Dserver.ssl.enabled=true -Dnacos.standalone=false"}};
  CHECK(with_options(variables, false)
        == environment{{"SERVER_ADDRESS", "::1"},
                       {"NACRE_LOG_LEVEL", "warn"},
                       {"SERVER_SSL_ENABLED", "true"},
                       {"NACOS_STANDALONE", "false"}});
  add_java_options(variables, false);
  CHECK(unused_java_options(variables) == std::vector<std::string>{"server.port"});
}

TEST_SUITE_END();
