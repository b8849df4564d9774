#include <iostream>
#include <sstream>

#include <unistd.h>

#include "actors/runtime/actor_threads.hpp"
#include "app/commands.hpp"
#include "app/node_log.hpp"
#include "app/node_process.hpp"
#include "app/start_obstacles.hpp"
#include "cli/run.hpp"
#include "config/join_list.hpp"
#include "config/load_options.hpp"
#include "config/local_options.hpp"
#include "config/usable_descriptors.hpp"
#include "containers/keyed_hash.hpp"
#include "logging/logs.hpp"
#include "net/choose_mode.hpp"
#ifdef NACRE_TEST_HOOK
#include "tests/kit/hook/kill_actor.hpp"
#include "tests/kit/hook/undescribed.hpp"
#endif

extern "C" {
/// jemalloc reads this when the process starts. All threads share the registry's data, so more
/// arenas would only add unused memory.
const char* malloc_conf = "narenas:2,dirty_decay_ms:1000,muzzy_decay_ms:0,max_background_threads:1";

/// Null in builds without jemalloc.
[[gnu::weak]] int mallctl(const char* name, void* old_value, std::size_t* old_size, void* value,
                          std::size_t size);
}

namespace {

using namespace nacre;

#ifdef NACRE_TEST_HOOK
void add_test_calls(api_table& table) {
  add_kill_call(table);
  add_undescribed_call(table);
}
#else
constexpr void (*add_test_calls)(api_table&) = nullptr;
#endif

/// Lowers the connection limits to what the limit of open files allows.
void fit_to_descriptors(options& opts) {
  auto descriptors = usable_descriptors();
  if (fit_connections(opts, descriptors) && descriptors < few_descriptors)
    logs::node.warn(
      "descriptor-limit-low {}: at most {} clients over HTTP and {} over gRPC; raise the "
      "limit of open files (ulimit -Hn, LimitNOFILE= of systemd)",
      descriptors, opts.http.connections_max, opts.connections.connections_max);
}

/// Starts jemalloc's background thread, which returns freed memory while the node is idle. If it
/// started before `main`, a static glibc would give it an executable stack, which systemd can deny.
void start_returning_memory() {
  bool is_on = true;
  if (mallctl)
    mallctl("background_thread", nullptr, nullptr, &is_on, sizeof is_on);
}

/// For people who expect a list of commands.
void explain_start(const std::filesystem::path& folder) {
  std::cerr << "starting a node with its data in " << shown_folder(folder)
            << "; for commands see nacre help" << std::endl;
}

void run_node(loaded_options& loaded) {
  auto& opts = loaded.values;
  start_returning_memory();
  node_log log(opts.log);
  for (auto& warning : loaded.warnings)
    logs::node.warn("config-warning: {}", warning);
  auto ignored = choose_mode(opts, loaded.mode_is_set);
  std::vector<std::string> obstacles; // those that depend on the mode
  add_start_obstacles(obstacles, opts, true);
  if (!obstacles.empty())
    throw config_error(join_list(obstacles, "\n"));
  fit_to_descriptors(opts);
  {
    node_process node(opts, loaded.mode_is_set, std::move(ignored), add_test_calls);
    if (node.start()) {
      try {
        node.serve();
      } catch (const std::exception&) {
        node.stop();
        throw;
      }
      node.stop();
    }
  }
  logs::node.info("node-stopped");
}

} // namespace

int main(int argc, char** argv) {
  choose_hash_key();
  try {
    if (auto status = cli::run(argc, argv, add_app_commands))
      return *status;
    auto loaded = load_options(argc, argv, process_environment(), add_start_obstacles);
    if (!loaded.answer.empty()) {
      std::cout << loaded.answer << std::flush;
      return 0;
    }
    if (argc == 1 && isatty(STDERR_FILENO) == 1)
      explain_start(loaded.values.data_dir);
    run_node(loaded);
    return 0;
  } catch (const std::system_error& failure) {
    // std::thread throws EAGAIN without adding any context to the message.
    bool is_of_thread = failure.code() == std::errc::resource_unavailable_try_again
                        && failure.what() == failure.code().message();
    std::cerr << "nacre: " << (is_of_thread ? explain_thread_failure(failure) : failure.what())
              << std::endl;
    return 1;
  } catch (const config_error& problems) {
    std::istringstream lines(problems.what());
    for (std::string line; std::getline(lines, line);)
      std::cerr << (line.starts_with(' ') ? "" : "nacre: ") << line << '\n';
    return 1;
  } catch (const std::exception& failure) {
    std::cerr << "nacre: " << failure.what() << std::endl;
    return 1;
  }
}
