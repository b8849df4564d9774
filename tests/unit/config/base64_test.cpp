#include "config/base64.hpp"

#include <doctest/doctest.h>

#include <string>

TEST_SUITE_BEGIN("base64");

using namespace nacre;

TEST_CASE("Base64 is decoded in both alphabets, with and without padding") {
  const std::string bytes(32, '\xFB');
  auto standard = "+/v7" + std::string("+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/s=");
  CHECK(decode_token_key(standard) == bytes);
  CHECK(decode_token_key("-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_s") == bytes);
  CHECK(from_base64("Zm9vYmE=") == "fooba");
  CHECK(from_base64("Zm9vYg") == "foob");
  CHECK(from_base64("") == "");
  for (auto* text : {"Zm9v YmE=", "Zm9vYmE=x", "\xC3\xA4"})
    CHECK(!from_base64(text));
}

TEST_CASE("a key for tokens needs 32 bytes") {
  for (auto* text : {"", "+/v7", "not Base64, but long enough for a key of 32 bytes",
                     "-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_v7-_s=x"})
    CHECK(!decode_token_key(text));
}

TEST_CASE("a digit that is left over at the end of a key is ignored, as in Nacos") {
  const std::string digits(68, 'Q');
  REQUIRE(decode_token_key(digits));
  CHECK(decode_token_key(digits + 'Q') == decode_token_key(digits));
}

TEST_CASE("published keys for tokens are known in plain text, in Base64, and in other lengths") {
  for (auto key : public_token_keys)
    CHECK(is_public_token_key(key));
  for (auto* key : {"VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=",
                    "VGhpc0lzQ3VzdG9tU2VjcmV0S2V5MEluSXRzVmVyeVNhZmU=",
                    "VGhpc0lzQ3VzdG9tU2VjcmV0S2V5MEluSXRzVmVyeVNhZmUK", // from echo
                    "U2VjcmV0S2V5MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTI=",
                    "SecretKey0123456789012345678901234567890123456789"})
    CHECK_MESSAGE(is_public_token_key(key), key);
}

TEST_CASE("a home-made key for tokens may contain words of the published ones") {
  for (auto* key : {"", "SecretKeyOfTheShop7f3a9c1e5b8d2046a1c3e5f7b9d0",
                    "U2VjcmV0S2V5T2ZUaGVTaG9wN2YzYTljMWU1YjhkMjA0Ng=="})
    CHECK_MESSAGE(!is_public_token_key(key), key);
}

TEST_SUITE_END();
