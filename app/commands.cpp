#include "app/commands.hpp"

#include "app/store_commands.hpp"
#include "cli/call.hpp"
#include "http/openapi/document.hpp"
#include "http/server/api_table.hpp"

namespace nacre {

namespace {

void print_openapi(cli::call& c) {
  auto http = options().http;
  c.out << openapi::document(all_calls(), "http://127.0.0.1:" + std::to_string(http.port),
                             http.context_path)
        << '\n';
}

} // namespace

void add_app_commands(cli::command_table& table) {
  add_store_commands(table);
  table.push_back({.subject = "Command line",
                   .name = "openapi",
                   .help = "Prints the OpenAPI document of the HTTP API. Asks no node, and assumes "
                           "the default port and context path.",
                   .run = print_openapi});
}

} // namespace nacre
