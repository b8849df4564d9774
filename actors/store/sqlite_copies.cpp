#include "actors/store/sqlite_copies.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <mutex>
#include <utility>

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "actors/store/sqlite_statement.hpp"

namespace nacre {

namespace {

/// A commit that leaves this many frames in the WAL is followed by a checkpoint.
constexpr int frames_of_a_checkpoint = 2000;

constexpr std::size_t open_copies_max = 4;

/// A multiple of every page size.
constexpr std::uint64_t copied_part_bytes = 1024 * 1024;

/// A copy fails rather than take the last of the disk from writes.
constexpr std::uint64_t spare_disk_bytes = 32 * 1024 * 1024;

/// From sqlite.org/fileformat.html. A frame starts with the number of its page.
constexpr std::uint64_t wal_header_bytes = 32;
constexpr std::uint64_t frame_header_bytes = 24;
constexpr std::size_t write_version_offset = 18;
constexpr std::size_t read_version_offset = 19;
constexpr char version_without_wal = 1;

/// SQLite's own handle. Closing a second one would release the process's lock on the database.
sqlite3_file* handle_of(sqlite3* database, int which) {
  sqlite3_file* file = nullptr;
  if (sqlite3_file_control(database, "main", which, &file) != SQLITE_OK || !file || !file->pMethods)
    throw store_error("its file is not open");
  return file;
}

void read_at(sqlite3_file* file, std::uint64_t offset, void* to, std::uint64_t size) {
  auto code =
    file->pMethods->xRead(file, to, static_cast<int>(size), static_cast<sqlite3_int64>(offset));
  if (code != SQLITE_OK)
    throw store_error(sqlite3_errstr(code));
}

} // namespace

/// The database's file as it was at the start. Except for `size` and `read`, callers hold the lock.
class sqlite_copies::open_copy final : public disk_copy {
public:
  explicit open_copy(sqlite_copies& of)
    : of_(of), file_(handle_of(of.database_, SQLITE_FCNTL_FILE_POINTER)) {
    sqlite_statement page_size(of.database_, "PRAGMA page_size");
    page_size.step();
    page_bytes_ = page_size.number(0);
    sqlite3_int64 bytes = 0;
    if (auto code = file_->pMethods->xFileSize(file_, &bytes); code != SQLITE_OK)
      throw store_error(sqlite3_errstr(code));
    size_ = static_cast<std::uint64_t>(bytes);
  }
  open_copy(const open_copy&) = delete;
  open_copy& operator=(const open_copy&) = delete;
  ~open_copy() override { drop_saved_pages(); }

  std::uint64_t size() const override { return size_; }

  std::string read() override {
    std::lock_guard guard(of_.in_use_);
    if (!problem_.empty())
      throw store_error(problem_);
    std::string part(std::min(copied_part_bytes, size_ - done_), '\0');
    if (part.empty())
      return part;
    read_at(file_, done_, part.data(), part.size());
    for (std::uint64_t at = 0; !places_.empty() && at + page_bytes_ <= part.size();
         at += page_bytes_)
      if (auto place = places_[(done_ + at) / page_bytes_]; place != 0)
        if (pread(saved_, &part[at], page_bytes_, offset_of(place)) != whole_page())
          throw store_error("a saved page can't be read");
    if (done_ == 0) // the copy is a single file
      part[write_version_offset] = part[read_version_offset] = version_without_wal;
    done_ += part.size();
    if (done_ == size_)
      drop_saved_pages();
    return part;
  }

  /// Saves the pages that a checkpoint will overwrite. If that fails, only this copy does.
  void prepare_for_checkpoint(int frames) {
    try {
      for (int frame = 0; frame < frames && problem_.empty(); ++frame)
        save(page_in(static_cast<std::uint64_t>(frame)));
    } catch (const std::exception& failed) {
      drop_saved_pages();
      problem_ = failed.what();
    }
  }

private:
  /// Counts pages from 0.
  std::uint64_t page_in(std::uint64_t frame) const {
    std::array<unsigned char, 4> bytes{};
    read_at(handle_of(of_.database_, SQLITE_FCNTL_JOURNAL_POINTER),
            wal_header_bytes + frame * (frame_header_bytes + page_bytes_), bytes.data(),
            bytes.size());
    std::uint64_t number = 0;
    for (auto x : bytes)
      number = number << 8 | x;
    return number - 1;
  }

  void save(std::uint64_t page) {
    if (page < done_ / page_bytes_ || page >= size_ / page_bytes_)
      return;
    if (saved_ < 0)
      create_file();
    if (places_[page] != 0)
      return;
    struct statvfs disk{};
    if (fstatvfs(saved_, &disk) == 0 && disk.f_blocks != 0
        && std::uint64_t{disk.f_bavail} * disk.f_frsize < spare_disk_bytes)
      throw store_error("the disk has no room for the pages that change during the copy");
    std::string bytes(page_bytes_, '\0');
    read_at(file_, page * page_bytes_, bytes.data(), bytes.size());
    places_[page] = ++saved_count_;
    if (pwrite(saved_, bytes.data(), bytes.size(), offset_of(saved_count_)) != whole_page())
      throw store_error("a page that changes during the copy can't be saved");
  }

  /// The file has no name, so that a killed process leaves nothing.
  void create_file() {
    auto name = of_.file_ + ".copy";
    unlink(name.c_str());
    saved_ = open(name.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (saved_ < 0)
      throw store_error(name + ": " + std::strerror(errno));
    unlink(name.c_str());
    places_.resize(size_ / page_bytes_);
  }

  void drop_saved_pages() {
    if (saved_ >= 0)
      close(std::exchange(saved_, -1));
  }

  off_t offset_of(std::uint32_t place) const {
    return static_cast<off_t>((place - 1) * page_bytes_);
  }
  ssize_t whole_page() const { return static_cast<ssize_t>(page_bytes_); }

  sqlite_copies& of_;
  sqlite3_file* const file_;
  std::uint64_t page_bytes_ = 0;
  std::uint64_t size_ = 0;
  /// The number of bytes that `read` has returned.
  std::uint64_t done_ = 0;
  /// The file with the saved pages.
  int saved_ = -1;
  std::uint32_t saved_count_ = 0;
  /// For each page, its place in that file, from 1 on. 0 if it is not saved.
  std::vector<std::uint32_t> places_;
  /// Why the copy can't be completed.
  std::string problem_;
};

sqlite_copies::sqlite_copies(sqlite3* database, fair_lock& in_use, std::string file)
  : database_(database), in_use_(in_use), file_(std::move(file)) {
  sqlite3_wal_hook(
    database_,
    [](void* self, sqlite3*, const char*, int frames) noexcept {
      static_cast<sqlite_copies*>(self)->on_commit(frames);
      return SQLITE_OK;
    },
    this);
}

sqlite_copies::~sqlite_copies() { sqlite3_wal_hook(database_, nullptr, nullptr); }

std::shared_ptr<disk_copy> sqlite_copies::start() {
  std::lock_guard guard(in_use_);
  drop_ended_copies();
  if (open_.size() >= open_copies_max)
    throw store_error(std::to_string(open_copies_max)
                      + " other copies are being downloaded, try again later");
  if (!checkpoint())
    throw store_error("the node can't write to its disk, use nacre backup --data-dir");
  return open_.emplace_back(std::make_shared<open_copy>(*this));
}

void sqlite_copies::on_commit(int frames) {
  frames_ = frames;
  drop_ended_copies();
  if (frames >= frames_of_a_checkpoint)
    checkpoint(); // after a failure, the next commit tries again
}

void sqlite_copies::drop_ended_copies() {
  std::erase_if(open_, [](auto& x) { return x.use_count() == 1; });
}

bool sqlite_copies::checkpoint() {
  for (auto& x : open_)
    x->prepare_for_checkpoint(frames_);
  int all = 0, written = 0;
  auto code =
    sqlite3_wal_checkpoint_v2(database_, "main", SQLITE_CHECKPOINT_PASSIVE, &all, &written);
  // A new store on a full disk has no WAL yet. Then both numbers are negative.
  if (code != SQLITE_OK || all < 0 || written != all)
    return false;
  frames_ = 0;
  return true;
}

} // namespace nacre
