// The client's rare paths: asking too soon, and asking the wrong server first.
#pragma once

#include <array>
#include <cstdint>
#include <span>

#include "algorithms/process/rare_path.hpp"

namespace orrery::kv {

/// In the order of rare_paths_of().
enum class Rare : std::uint8_t { impatient, wrong_server };

/// By what factor `impatient` shortens the retry timeout.
inline constexpr std::int64_t impatience = 20;

inline constexpr std::array rare_path_list{
    RarePath{Site("kv.impatient"), 8, "a client retries after a twentieth of its usual retry timeout"},
    RarePath{
        Site("kv.wrong_server"), 8,
        "a client sends its request to the next server in its list instead of the one that it believes is the leader"},
};
[[nodiscard]] constexpr std::span<const RarePath> rare_paths_of(Rare) { return rare_path_list; }

}  // namespace orrery::kv
