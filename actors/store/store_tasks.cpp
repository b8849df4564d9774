#include "actors/store/store_tasks.hpp"

#include <fstream>
#include <limits>
#include <memory>
#include <ostream>
#include <set>

#include <unistd.h>

#include "actors/store/config_effects.hpp"
#include "actors/store/config_writes.hpp"
#include "actors/store/durable_files.hpp"
#include "actors/store/file_owner.hpp"
#include "actors/store/replicated_state.hpp"
#include "actors/store/replicated_state_json.hpp"
#include "actors/store/restore_space.hpp"
#include "actors/store/scratch_folder.hpp"
#include "actors/store/sqlite_disk.hpp"
#include "actors/store/sqlite_statement.hpp"
#include "protocol/configs/named_content.hpp"
#include "protocol/wire/store_codec.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view store_name = "store.db";

/// Separates the file name from the reason in errors of `sqlite_disk`.
constexpr std::string_view unusable = " can't be used: ";

/// The files of a store. They must be copied in this order while a node uses it.
constexpr std::string_view store_files[] = {"store.db.mark", "store.db", "store.db-wal",
                                            "store.db-shm"};

/// Applies the whole log. This node doesn't know whether the last entries were committed, but
/// clients may have got an acknowledgement for them.
/// @param changes gets the changes of configurations in the log
replicated_state state_of(const stored_contents& found,
                          std::vector<configs::effect>* changes = nullptr) {
  auto note = [&](const configs::effect& x) {
    if (changes && (x.content || !x.events.empty()))
      changes->push_back(x);
  };
  try {
    auto state = found.state.empty() ? replicated_state() : replicated_state::load(found.state);
    for (auto& x : found.member.entries)
      if (x.kind == raft::entry_kind::command)
        for_each_config_effect(state.apply(decode_request(x.data), x.at.index), note);
    return state;
  } catch (const unreadable_frame& bad) {
    throw store_error(std::string("its contents can't be read by this version of nacre: ")
                      + bad.what()
                      + ". A newer version has probably written them: start that "
                        "version, or restore a backup from before the upgrade");
  }
}

raft::position end_of(const raft::stored_member& x) {
  return x.entries.empty() ? x.base : x.entries.back().at;
}

/// A store that could be read completely.
struct sound_store {
  std::unique_ptr<sqlite_disk> disk;
  stored_contents found;
  replicated_state state;
  std::vector<configs::effect> changes_in_log;
};

/// @param folder a copy, because SQLite may change it @param name the original's name for errors
sound_store read_copy(const fs::path& folder, const std::string& name) {
  try {
    auto disk = std::make_unique<sqlite_disk>(folder.string());
    auto found = disk->load();
    if (!found)
      throw store_error("no node has written to it yet");
    std::vector<configs::effect> changes;
    auto state = state_of(*found, &changes);
    return {std::move(disk), std::move(*found), std::move(state), std::move(changes)};
  } catch (const store_error& failed) {
    std::string_view why = failed.what();
    if (auto text = why.find(unusable); text != why.npos)
      why.remove_prefix(text + unusable.size());
    throw store_error(name + std::string(unusable) + std::string(why));
  }
}

/// Calls `use` with all rows of contents and history, a few at a time, except for damaged ones.
template <class Use>
void for_all_rows(const sound_store& x, Use use) {
  for (config_gap left{0, x.state.configs().last_number}; !left.empty();) {
    sound_rows found;
    try {
      found = x.disk->configs().rows(left);
    } catch (const damaged_file&) {
      left.after = config_archive::end_of(config_archive::first_in(left));
      if (config_archive::first_in(left) > left.until)
        return;
      continue;
    }
    use(found);
    left = found.rows.empty() ? config_gap{} : config_gap{found.rows.back().place, left.until};
  }
}

store_gaps gaps_of(const sound_store& x) {
  std::set<std::uint64_t> in_log;
  for (auto& change : x.changes_in_log)
    in_log.insert(change.content_number);
  std::set<std::uint64_t> damaged;
  for_all_rows(x, [&](auto& found) { damaged.insert(found.damaged.begin(), found.damaged.end()); });
  store_gaps gaps;
  for (auto& [key, entry] : x.state.configs().entries)
    for (auto& content : contents_named_by(entry))
      if (!x.disk->configs().content(content.version())) {
        bool is_damaged = damaged.erase(content.number) > 0;
        if (!in_log.contains(content.number))
          gaps.contents.push_back((is_damaged ? "damaged: " : "missing: ") + content.text());
      }
  gaps.is_damaged = x.disk->configs().is_damaged() || !x.disk->is_sound();
  gaps.lacks_history = gaps.is_damaged || !damaged.empty() || !x.found.lacks.empty();
  return gaps;
}

/// Copies a file, or removes `to` if there is no such file.
void copy_if_there(const fs::path& from, const fs::path& to) {
  std::error_code failed;
  fs::copy_file(from, to, fs::copy_options::overwrite_existing, failed);
  if (failed == std::errc::no_such_file_or_directory)
    fs::remove(to, failed);
  if (failed)
    throw store_error(from.string() + " can't be copied to " + to.parent_path().string() + ": "
                      + failed.message());
}

/// The header of the WAL. It changes whenever SQLite starts to overwrite the WAL from its
/// beginning.
std::string wal_header(const fs::path& folder) {
  std::string bytes(32, '\0');
  std::ifstream(folder / "store.db-wal", std::ios::binary).read(bytes.data(), 32);
  return bytes;
}

/// Copies the files of a store while a node may write to it. The WAL only grows until the database
/// contains all of it; then SQLite starts it again. If that didn't happen during the copy, the
/// database and the later copy of the WAL are complete together (sqlite.org/walformat.html).
void copy_folder(const fs::path& from, const fs::path& to) {
  for (int tries = 0; tries < 100; ++tries) {
    auto before = wal_header(from);
    for (auto name : store_files)
      copy_if_there(from / name, to / name);
    if (wal_header(from) == before)
      return;
  }
  throw store_error(from.string() + " changes too fast to be copied; try again");
}

sound_store read_folder(const fs::path& folder, const scratch_folder& scratch) {
  if (!has_store(folder))
    throw store_error("there is no store in " + folder.string());
  copy_folder(folder, scratch.path());
  return read_copy(scratch.path(), (folder / store_name).string());
}

sound_store read_store(const fs::path& source, const scratch_folder& scratch) {
  std::error_code failed;
  if (fs::is_directory(source, failed))
    return read_folder(source, scratch);
  if (!fs::exists(source, failed))
    throw store_error("there is no store in " + source.string());
  if (!fs::is_regular_file(source, failed))
    throw store_error(source.string() + " is neither a data folder nor a file");
  if (source.filename() == store_name) // the newest changes may be in the WAL next to it
    return read_folder(fs::absolute(source).parent_path(), scratch);
  if (fs::file_size(source, failed) == 0)
    throw store_error(source.string() + " is empty, not a copy of a store");
  copy_if_there(source, scratch.path() / store_name);
  return read_copy(scratch.path(), source.string());
}

/// The bytes that `read_store` copies.
std::uintmax_t size_of_store(const fs::path& source) {
  std::error_code failed;
  auto size_of = [&](const fs::path& file) {
    auto size = fs::file_size(file, failed);
    return failed ? 0 : size;
  };
  auto database = fs::is_directory(source, failed) ? source / store_name : source;
  return size_of(database) + size_of(database.string() + "-wal");
}

/// Commands that only read put their copy here.
fs::path reading_place() {
  std::error_code failed;
  auto folder = fs::temp_directory_path(failed);
  if (failed || ::access(folder.c_str(), W_OK) != 0)
    throw store_error(
      "this command needs a writable folder for temporary files. Set TMPDIR to one");
  return folder / "nacre-store";
}

void require_new(const fs::path& file) {
  std::error_code failed;
  if (fs::exists(file, failed))
    throw store_error(file.string() + " already exists");
}

/// @throws store_in_use if a node uses the store
void require_unused(const fs::path& folder) {
  try {
    sqlite_disk in_use(folder.string());
  } catch (const store_in_use&) {
    throw;
  } catch (const store_error&) {
    // A damaged store may be replaced too.
  }
}

/// Moves the files of a store to a new subfolder, which is a complete data folder. The database
/// also stays in place until it is replaced. So if the machine fails, there is always an old or a
/// new one.
void put_aside(const fs::path& folder) {
  if (fs::exists(folder / store_name))
    require_unused(folder);
  fs::path aside;
  for (auto name : store_files) {
    if (!fs::exists(folder / name))
      continue;
    for (int number = 1; aside.empty(); ++number)
      if (auto next = folder / ("store.replaced-" + std::to_string(number));
          fs::create_directory(next))
        aside = next;
    std::error_code no_link = std::make_error_code(std::errc::not_supported);
    if (name == store_name)
      fs::create_hard_link(folder / name, aside / name, no_link);
    if (no_link)
      fs::rename(folder / name, aside / name);
  }
  if (aside.empty())
    return;
  take_owner_of(folder, aside);
  sync_to_disk(aside);
}

/// Copies the history, the changes that only the log has, and then each current content that is
/// still missing: a search for it may succeed where reading all rows does not.
void copy_configs(const sound_store& from, config_archive& to) {
  constexpr auto all = std::numeric_limits<std::size_t>::max(); // the node has its own limits
  to.set_limits({all, all, all});
  for_all_rows(from, [&](auto& found) { to.add_rows(found.rows, {}); });
  to.add(from.changes_in_log);
  config_writes found;
  auto write_found = [&] {
    if (auto batch = found.take(); batch.changes)
      to.add(*found.confirm(batch.batch));
  };
  for (auto& [key, entry] : from.state.configs().entries)
    for (auto& x : contents_named_by(entry)) {
      auto content =
        to.content(x.version()) ? std::nullopt : from.disk->configs().content(x.version());
      if (content)
        found.add(
          {key, entry, {}, std::make_shared<const std::string>(std::move(*content)), x.number});
      if (found.is_large())
        write_found();
    }
  write_found();
}

/// Writes the state as the store of a new group with one member.
void write_fresh_store(const fs::path& folder, const sound_store& from,
                       const store_identity& identity) {
  raft::membership alone{{identity.self}, {}};
  sqlite_disk to(folder.string());
  to.found(identity, alone);
  auto last = end_of(from.found.member);
  if (last.index == 0)
    return;
  raft::disk_round round;
  round.number = 1;
  round.vote = raft::vote_state{from.found.member.vote.term, raft::nobody};
  auto bytes = std::make_shared<const std::string>(from.state.save());
  round.state = raft::state_image{last, alone, std::move(bytes)};
  round.commit = last.index;
  to.write(round);
  copy_configs(from, to.configs());
}

store_gaps write_backup(const sound_store& from, const scratch_folder& scratch,
                        const fs::path& file, if_incomplete how) {
  if (from.found.member.group().voters.empty())
    throw store_error("the node has not received the data of its cluster yet");
  auto gaps = gaps_of(from);
  gaps.is_only_voter = from.found.member.group().voters == std::vector{from.found.identity.self};
  if (!gaps.contents.empty() && how == if_incomplete::refuse)
    return gaps;
  auto copy = scratch.path() / "copy";
  if (gaps.is_damaged) {
    auto rebuilt = scratch.path() / "rebuilt";
    fs::create_directory(rebuilt);
    write_fresh_store(rebuilt, from, from.found.identity);
    sqlite_disk(rebuilt.string()).copy_to(copy.string());
  } else {
    from.disk->copy_to(copy.string());
  }
  sync_to_disk(copy);
  try {
    rename_durably(copy, file);
  } catch (const store_error&) {
    std::error_code ignored;
    fs::remove(file, ignored);
    throw;
  }
  return gaps;
}

/// Somebody may have rejected or withdrawn these drafts after the backup.
std::size_t fail_scheduled_drafts(replicated_state& state, const store_identity& identity,
                                  wall_time now) {
  replicated::request x{.session = identity.self, .by = {}, .what = {}};
  auto reviews = state.reviews();
  for (auto& [id, draft] : reviews.drafts)
    if (draft->at == config_draft::stage::scheduled) {
      x.at_ms = std::max(to_ms(now), draft->publish_ms); // only a due draft can fail
      x.answered_below = ++x.number;
      x.what = replicated::change_review{
        reviews::publish_due{id, "it was scheduled in a backup that has been restored"}};
      state.apply(x, 0);
    }
  return x.number;
}

store_gaps restore_into(const fs::path& folder, const fs::path& file,
                        const store_identity& identity, wall_time now, if_incomplete how) {
  bool fits = require_space_to_restore(size_of_store(file), folder);
  scratch_folder copy(fits ? folder / "store.restoring" : reading_place());
  scratch_folder fresh(folder / "store.restoring");
  auto backup = read_store(file, copy);
  auto gaps = gaps_of(backup);
  if (!gaps.contents.empty() && how == if_incomplete::refuse)
    return gaps;
  gaps.failed_drafts = fail_scheduled_drafts(backup.state, identity, now);
  write_fresh_store(fresh.path(), backup, identity);
  for (auto name : {"store.db", "store.db.mark"})
    take_owner_of(folder, fresh.path() / name);
  put_aside(folder);
  for (auto name : {"store.db", "store.db.mark"})
    rename_durably(fresh.path() / name, folder / name);
  return gaps;
}

} // namespace

bool has_store(const fs::path& folder) {
  std::error_code hidden; // assume that there is a store: reading it will give a better error
  return fs::exists(folder / store_name, hidden) || hidden;
}

checked_store check_store(const fs::path& source) {
  scratch_folder scratch(reading_place());
  auto store = read_store(source, scratch);
  auto& found = store.found;
  auto& state = store.state;
  auto end = end_of(found.member);
  auto& group = found.member.group();
  auto gaps = gaps_of(store);
  return {"member " + std::to_string(found.identity.self) + " of group "
            + std::to_string(found.identity.group) + ", " + std::to_string(group.voters.size())
            + " voters, log " + std::to_string(found.member.base.index + 1) + " to "
            + std::to_string(end.index) + " of term " + std::to_string(end.term) + ": "
            + std::to_string(state.instances()) + " instances, "
            + std::to_string(state.services().size()) + " services, "
            + std::to_string(state.namespaces().size()) + " namespaces, "
            + std::to_string(state.configs().entries.size()) + " configurations; the store is "
            + (gaps.is_damaged         ? "damaged"
               : gaps.contents.empty() ? "sound"
                                       : "incomplete"),
          gaps};
}

void check_contents(const stored_contents& found) { state_of(found); }

void show_store(const fs::path& source, std::ostream& out) {
  scratch_folder scratch(reading_place());
  write_json(out, read_store(source, scratch).state);
}

store_gaps back_up_store(const fs::path& source, const fs::path& file, if_incomplete how) {
  require_new(file);
  scratch_folder scratch(file);
  return write_backup(read_store(source, scratch), scratch, file, how);
}

store_gaps back_up_store(const std::function<void(const fs::path&)>& fetch,
                         const std::string& origin, const fs::path& file, if_incomplete how) {
  require_new(file);
  scratch_folder scratch(file);
  fetch(scratch.path() / store_name);
  return write_backup(read_copy(scratch.path(), origin), scratch, file, how);
}

store_gaps restore_store(const fs::path& file, const fs::path& folder,
                         const store_identity& identity, bool replace, if_incomplete how,
                         wall_time now) {
  if (has_store(folder) && !replace)
    throw store_error(folder.string() + " already has a store; --replace moves it to a subfolder");
  auto created = create_folders(folder);
  auto remove_if_empty = [&] {
    std::error_code in_use;
    for (auto last = created.rbegin(); last != created.rend(); ++last)
      fs::remove(*last, in_use);
  };
  try {
    auto gaps = restore_into(folder, file, identity, now, how);
    remove_if_empty();
    return gaps;
  } catch (...) {
    remove_if_empty();
    throw;
  }
}

} // namespace nacre
