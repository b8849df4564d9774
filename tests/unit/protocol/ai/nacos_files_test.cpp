#include "protocol/ai/nacos_files.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("files of Nacos");

using namespace nacre;

TEST_CASE("only the whole form of a group shows a file of Nacos") {
  for (const auto* group : {"skill_enc.61__enc.312e30", "prompt__enc.61__enc.31",
                            "agentspec__enc.61__enc.31", "skill_sha256.0a1b", "prompt__a__1.0.0"})
    CHECK_MESSAGE(ai::is_file_of_nacos({"public", group, "a"}), group);
  for (const auto* group :
       {"skill_center", "skill_", "skill_enc.61", "skill_enc.61__enc.", "skill_enc.xy__enc.31",
        "skill_center__1.0.0", "my_skill_enc.61__enc.31"})
    CHECK_MESSAGE(!ai::is_internal({"public", group, "a"}), group);
  CHECK(ai::is_file_of_nacos({"public", "skill_center", "skill_index.json"}));
  CHECK_FALSE(ai::is_internal({"public", "DEFAULT_GROUP", "skill_index.json"}));
}

TEST_CASE("the group of a prompt's file names the configuration that Nacos derives") {
  const config_key derived{"prod", "nacos-ai-prompt", "a-b.json"};
  const config_key long_one{"prod", "nacos-ai-prompt", std::string(60, 'a') + ".json"};
  ai::derived_configs all;
  all.add({"prod", "skill_enc.612d62__enc.31", "x"});
  all.add({"other", "prompt__sha256.0a1b", "x"});
  CHECK_FALSE((all.contains(derived) || all.may_contain(long_one)));
  all.add({"prod", "prompt__sha256.0a1b", "x"});
  CHECK((all.may_contain(long_one) && !all.may_contain(derived) && !all.contains(long_one)));
  all.add({"prod", "prompt__enc.612d62__enc.31", "x"});
  CHECK(all.contains(derived));
  CHECK_FALSE(ai::is_internal(derived));
  CHECK(ai::is_internal({"prod", "nacos-ai-prompt", "翻译.json"}));
}

TEST_SUITE_END();
