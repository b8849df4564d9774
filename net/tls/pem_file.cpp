#include "net/tls/pem_file.hpp"

#include <fstream>
#include <iterator>

#include <openssl/err.h>
#include <openssl/pem.h>

namespace nacre {

namespace {

/// The content of a file, in which each block starts on a new line.
class pem_text {
public:
  explicit pem_text(const tls_file& file) {
    file.check_readable();
    std::ifstream in(file.path, std::ios::binary);
    text_.assign(std::istreambuf_iterator<char>(in), {});
    constexpr std::string_view begin = "-----BEGIN ";
    for (auto at = text_.find(begin); at != text_.npos; at = text_.find(begin, at + begin.size()))
      text_.insert(at, 1, '\n');
    bio_.reset(BIO_new_mem_buf(text_.data(), static_cast<int>(text_.size())));
  }

  BIO* get() const { return bio_.get(); }

private:
  std::string text_;
  std::unique_ptr<BIO, freed_by<BIO_free>> bio_;
};

/// Gives OpenSSL the password of a key. Without this, it would ask on the terminal.
int copy_password(char* space, int size, int, void* password) {
  auto& text = *static_cast<const std::string*>(password);
  return static_cast<int>(text.copy(space, static_cast<std::size_t>(size)));
}

} // namespace

std::vector<certificate_ptr> read_pem_certificates(const tls_file& file) {
  pem_text text(file);
  std::vector<certificate_ptr> result;
  while (certificate_ptr next{PEM_read_bio_X509_AUX(text.get(), nullptr, nullptr, nullptr)})
    result.push_back(std::move(next));
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) // the end of the file
    throw file.unusable("its certificate " + std::to_string(result.size() + 1)
                        + " is incomplete or damaged");
  ERR_clear_error();
  return result;
}

key_ptr read_pem_key(const tls_file& file, const std::string& password) {
  pem_text text(file);
  return key_ptr(PEM_read_bio_PrivateKey(text.get(), nullptr, copy_password,
                                         const_cast<std::string*>(&password)));
}

} // namespace nacre
