#include "http/server/compression.hpp"

#include "net/gzip.hpp"
#include "protocol/model/client_agent.hpp"

namespace nacre {

void compress_for(const http_request& request, reply& answer) {
  if (!answer.long_part || !answer.long_part->deflated)
    return;
  answer.more_headers += "Vary: Accept-Encoding, User-Agent, Client-Version\r\n";
  if (!names_encoding(request.accept_encoding, "gzip")
      || may_ignore_encoding(request.user_agent, request.client_version))
    return;
  message_body plain(answer.body.append(answer.shared[0]));
  plain.shared = shared_part_ptr(answer.shared_owner, answer.long_part);
  plain.rest.append(answer.shared[2]).append(answer.tail);
  answer.set_body(gzip_packed_parts(plain));
  answer.more_headers += "Content-Encoding: gzip\r\n";
}

} // namespace nacre
