#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

/// The clients that get the version of a rollout. Pure, any thread.
namespace nacre {

using address_set = std::set<std::string, std::less<>>;

/// As the only address of a rollout, this stands for all clients.
inline constexpr std::string_view all_addresses = "*";
inline constexpr std::size_t rollout_addresses_max = 1'000;

/// Whether a rollout can name this address. Clients report any text as their address, and the
/// addresses of a rollout reach the operator's shell.
bool is_rollout_address(std::string_view text);

/// Reads and writes a list that is separated by commas.
address_set read_addresses(std::string_view list);
std::string address_list(const address_set& all, std::string_view separator = ",");

} // namespace nacre
