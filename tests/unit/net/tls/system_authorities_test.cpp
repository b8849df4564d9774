#include "net/tls/system_authorities.hpp"

#include "tests/kit/tls_identity.hpp"

TEST_SUITE_BEGIN("tls files");

TEST_CASE("the authorities are found where each distribution keeps them") {
  namespace fs = std::filesystem;
  for (std::string path : {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
                           "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}) {
    nacre::test::scratch_files files;
    auto root = fs::path(files.write("unrelated", "")).parent_path().string();
    CHECK(nacre::find_authorities_file(root).empty());
    fs::create_directories(fs::path(root + path).parent_path());
    CHECK(nacre::find_authorities_file(root).empty());
    files.write(path.substr(1), "certificates");
    CHECK(nacre::find_authorities_file(root) == root + path);
  }
}

TEST_SUITE_END();
