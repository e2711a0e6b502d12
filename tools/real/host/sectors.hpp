// The on-disk format of the write-ahead log. Data is stored in groups, each written with one sync and made of
// self-describing sectors. A disk writes a sector atomically, so a crash can be distinguished from corruption, even in
// the last group: a crash leaves zeros where the group should continue, and corruption leaves a sector with a wrong
// checksum. The layout is in tools/real/README.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/types.hpp"

namespace orrery::host {

inline constexpr std::uint64_t sector_bytes = 512;

enum class GroupKind : std::uint8_t {
  head = 1,    ///< begins a file: its format and size
  records,     ///< consecutive log records
  seal,        ///< the log continues in the next file
  checkpoint,  ///< the one group of its file
};

struct Group {
  GroupKind kind = GroupKind::records;
  Lsn lsn{};  ///< of the next record; for a checkpoint, the last record that it covers
  std::string bytes{};
  std::uint64_t at = 0;  ///< where it begins in its file
};

/// The space on disk that a group of this many bytes takes.
[[nodiscard]] std::uint64_t room_for(std::uint64_t bytes);
/// Encodes a group for the file with this name. In any other file or position, it reads as corrupt.
[[nodiscard]] std::string sectors_of(const Group& group, std::string_view file);

/// Corruption that a crash cannot explain.
class Damage : public std::runtime_error {
 public:
  Damage(std::uint64_t byte, const std::string& what) : std::runtime_error(what), at(byte) {}
  std::uint64_t at;
};

struct ReadGroups {
  std::vector<Group> groups;
  std::uint64_t end = 0;      ///< the end of the last complete group
  std::uint64_t written = 0;  ///< only zeros follow this offset; if beyond `end`, a group is torn
};
/// Throws Damage.
[[nodiscard]] ReadGroups groups_in(std::string_view content, std::string_view file);

}  // namespace orrery::host
