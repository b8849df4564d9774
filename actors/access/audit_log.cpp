#include "actors/access/audit_log.hpp"

#include <algorithm>

#include "actors/access/audit_text.hpp"
#include "containers/keyed_hash.hpp"
#include "logging/background_file.hpp"
#include "logging/logs.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Changes are rare, so each entry may try to open a failed file again.
constexpr disk_policy for_audits = {
  500, std::chrono::seconds(0),
  [](std::string_view reason) {
    logs::auth.error("audit-log-fails {}; changes are not recorded", reason);
  },
  [](std::string_view path) { logs::auth.info("audit-log-works {} again", path); }};

constexpr std::size_t why_bytes_max = 1'024;

constexpr std::string_view main_name = "audit";
constexpr std::string_view refusals_name = "audit.refused";
constexpr std::size_t refusal_files = 2;

std::size_t share_of_refusals(const audit_options& opts) { return opts.file_bytes_max / 10; }

std::vector<std::filesystem::path> files_named(const std::filesystem::path& folder,
                                               std::string_view name, std::size_t count) {
  std::vector<std::filesystem::path> all;
  for (std::size_t i = 0; i < count; ++i)
    all.push_back(folder / (std::string(name) + (i == 0 ? "" : '.' + std::to_string(i)) + ".log"));
  return all;
}

std::unique_ptr<background_file> open_files(const std::vector<std::filesystem::path>& files,
                                            std::size_t file_bytes_max) {
  return std::make_unique<background_file>(
    std::make_unique<rotating_file>(files.front(), rotation{file_bytes_max, files.size()},
                                    plain_lines(), false),
    for_audits);
}

} // namespace

std::string_view to_string(audit_result x) {
  constexpr std::string_view names[] = {"ok", "refused", "failed"};
  return names[static_cast<std::size_t>(x)];
}

audit_log::audit_log(const std::filesystem::path& folder, const audit_options& opts,
                     const node_clock& clock)
  : options_(opts),
    clock_(clock),
    folder_(folder),
    file_(open_files(files(), opts.file_bytes_max)),
    share_left_(share_of_refusals(opts)) {}

audit_log::~audit_log() = default;

void audit_log::add(std::string_view call, audit_result result, std::string_view why) {
  json_writer out;
  out.begin_object().field("result", to_string(result));
  if (!why.empty())
    out.field("why", shortened(why, why_bytes_max));
  out.end_object();
  auto now = clock_.steady();
  auto& failures = names_user(call) ? failures_of_users_ : failures_of_others_;
  if (result != audit_result::ok && !failures.is_new(keyed_hash({call, out.view()}), now))
    return;
  std::lock_guard guard(lock_);
  last_ms_ = next_ms();
  auto line = "{\"at\":" + std::to_string(last_ms_) + ',';
  line.append(call).append(",").append(out.view().substr(1));
  file_for(result, line.size()).log({"", spdlog::level::info, line});
}

background_file& audit_log::file_for(audit_result result, std::size_t bytes) {
  if (result == audit_result::ok) {
    share_left_ = std::min(share_left_ + bytes, share_of_refusals(options_));
    return *file_;
  }
  if (bytes <= share_left_) {
    share_left_ -= bytes;
    return *file_;
  }
  if (!refusals_)
    refusals_ = open_files(files_of_refusals(), options_.file_bytes_max);
  return *refusals_;
}

std::int64_t audit_log::next_ms() const {
  constexpr std::int64_t ahead_max = 1'000; // more means that the clock was set back
  auto now = to_ms(clock_.wall());
  return now > last_ms_ || last_ms_ - now > ahead_max ? now : last_ms_ + 1;
}

void audit_log::flush() const {
  file_->wait_until_written();
  std::unique_lock guard(lock_);
  auto* refusals = refusals_.get();
  guard.unlock();
  if (refusals)
    refusals->wait_until_written();
}

std::vector<std::filesystem::path> audit_log::files() const {
  return files_named(folder_, main_name, options_.files_max);
}

std::vector<std::filesystem::path> audit_log::files_of_refusals() const {
  return files_named(folder_, refusals_name, refusal_files);
}

} // namespace nacre
