#pragma once

#include "cli/call.hpp"

/// The arguments and options that commands about one configuration share.
namespace nacre::cli {

argument config_argument();
argument content_argument();
option type_option();
option force_option();

/// `namespaceId`, `groupName` and `dataId` for the argument `CONFIG`.
fields config_of(const call& c);

/// Adds `--type`, `--message` and `--force` to the parameters, as far as the user has given them.
void add_publish_options(const call& c, fields& parameters);

} // namespace nacre::cli
