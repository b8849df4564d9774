#include "app/node_log.hpp"

#include <string_view>

#include "logging/log_output.hpp"
#include "logging/logs.hpp"
#include "logging/standard_output.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// @param levels a level for all subjects, then exceptions: `info,store=debug`
void set_levels(std::string_view levels) {
  for (auto x : split(levels, ',')) {
    auto name_end = x.find('=');
    if (name_end == x.npos)
      logs::set_level("", x);
    else
      logs::set_level(x.substr(0, name_end), x.substr(name_end + 1));
  }
}

/// Its queue is shorter than that of a log file, to keep an idle node small. A queue takes all of
/// its memory at the start, and nearly every node has this one.
spdlog::sink_ptr queued_output(std::string_view format) {
  auto policy = disk_policy::for_logs;
  policy.waiting_max = 3'072;
  return std::make_shared<background_file>(standard_output(log_formatter(format)), policy);
}

} // namespace

node_log::node_log(const log_options& opts) {
  set_levels(opts.levels);
  log_output()->set_formatter(log_formatter(opts.format));
  sinks_before_ = log_output()->sinks();
  auto sinks = sinks_before_;
  if (standard_output_has_reader())
    sinks = {queued_output(opts.format)};
  if (!opts.file.empty())
    sinks.push_back(std::make_shared<background_file>(std::make_unique<rotating_file>(
      opts.file, rotation{opts.file_bytes_max, opts.files_max}, log_formatter(opts.format), true)));
  own_sinks_ = sinks;
  log_output()->set_sinks(std::move(sinks));
}

node_log::~node_log() { log_output()->set_sinks(sinks_before_); }

} // namespace nacre
