#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "actors/store/store_disk.hpp"
#include "protocol/wire/wire_archive.hpp"

/// Values in the database. Each has a checksum, because SQLite does not notice all damage.
namespace nacre {

inline constexpr std::size_t seal_bytes = 4;

/// Appends a checksum of `seal_bytes`.
std::string sealed(std::string bytes);

/// Whether the checksum at the end is right.
bool is_intact(std::string_view row);

/// Removes the checksum. @throws store_error if it is wrong @param what names the value
std::string unsealed(std::string bytes, const char* what);

inline constexpr std::uint8_t row_version = 1;

template <class Row>
std::string to_row(const Row& x) {
  return sealed(wire::to_bytes(row_version, x));
}

template <class Row>
Row from_row(std::string bytes, const char* what) {
  try {
    return wire::from_bytes<Row>(row_version, unsealed(std::move(bytes), what));
  } catch (const unreadable_frame& bad) {
    throw store_error(std::string("it is damaged: ") + what + ": " + bad.what());
  }
}

} // namespace nacre
