#pragma once

#include "config/load_options.hpp"

namespace nacre {

/// Nacos' start scripts add the variables JAVA_OPT and JAVA_OPT_EXT to the command line of Java.
/// Adds the options of the server in them as variables of their own: `-Dserver.port=9000` and
/// `--server.port=9000` become SERVER_PORT=9000. Other options are for Java itself.
/// @param is_in_image on other machines, JAVA_OPT may be meant for another program with Spring. So
/// Spring's keys don't count there, except for `server.address` and `server.ssl.…`
void add_java_options(environment& variables, bool is_in_image);

/// The keys of the server in these variables that `add_java_options` has left out.
std::vector<std::string> unused_java_options(const environment& variables);

/// The value of such a variable without the options of the server.
std::string unread_java_words(std::string_view value);

} // namespace nacre
