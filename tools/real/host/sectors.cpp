// At most one group is unsynced at a time. An unwritten sector may therefore be followed by sectors of its own group,
// but not of a later group: that would prove that it was synced and then lost.
#include "tools/real/host/sectors.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <optional>
#include <type_traits>
#include <utility>

#include "algorithms/process/digest.hpp"
#include "tools/real/host/wire.hpp"

namespace orrery::host {
namespace {

constexpr std::uint64_t content_bytes = 488;
/// Stays nonzero if any one bit, or every bit, is flipped.
constexpr std::uint8_t written_mark = 0xa5;

struct Sector {
  std::uint64_t lsn = 0;
  std::uint32_t index = 0;  // position within its group
  std::uint32_t count = 0;  // sectors in its group
  std::array<char, content_bytes> content{};
  std::uint16_t used = 0;
  GroupKind kind{};  // NOLINT(bugprone-invalid-enum-default-initialization): zero, as in an unwritten sector
  std::array<std::uint8_t, 4> checksum{};
  std::uint8_t mark = 0;  // the last byte; zero means that the write did not get this far
};
static_assert(sizeof(Sector) == sector_bytes && std::has_unique_object_representations_v<Sector>);

std::array<std::uint8_t, 4> checksum_of(const Sector& sector, std::string_view file, std::uint64_t at) {
  const std::string_view bytes(reinterpret_cast<const char*>(&sector), offsetof(Sector, checksum));
  return std::bit_cast<std::array<std::uint8_t, 4>>(
      checksum(bytes, static_cast<std::uint32_t>(mix(name_hash(file), at))));
}

/// Returns nullopt if the sector was never written.
std::optional<Sector> sector_at(std::string_view content, std::string_view file, std::uint64_t at) {
  Sector sector;
  std::memcpy(&sector, content.data() + at, sizeof sector);
  if (sector.count > 0 && sector.used <= content_bytes && sector.checksum == checksum_of(sector, file, at))
    return sector;
  if (sector.mark != 0) throw Damage(at, "checksum mismatch in this sector");
  return std::nullopt;
}

}  // namespace

std::uint64_t room_for(std::uint64_t bytes) {
  return std::max<std::uint64_t>((bytes + content_bytes - 1) / content_bytes, 1) * sector_bytes;
}

std::string sectors_of(const Group& group, std::string_view file) {
  std::string bytes(room_for(group.bytes.size()), '\0');
  const auto count = static_cast<std::uint32_t>(bytes.size() / sector_bytes);
  for (std::uint32_t index = 0; index < count; ++index) {
    Sector sector{group.lsn.value, index, count};
    sector.used =
        static_cast<std::uint16_t>(group.bytes.copy(sector.content.data(), content_bytes, index * content_bytes));
    sector.kind = group.kind;
    sector.checksum = checksum_of(sector, file, group.at + index * sector_bytes);
    sector.mark = written_mark;
    std::memcpy(&bytes[index * sector_bytes], &sector, sizeof sector);
  }
  return bytes;
}

ReadGroups groups_in(std::string_view content, std::string_view file) {
  if (content.size() % sector_bytes != 0) throw Damage(content.size(), "the file ends in the middle of a sector");
  ReadGroups read;
  read.written = (content.find_last_not_of('\0') + sector_bytes) / sector_bytes * sector_bytes;
  Group group;
  std::optional<std::uint64_t> gap;
  for (std::uint64_t at = 0; at < read.written; at += sector_bytes) {
    const std::optional<Sector> sector = sector_at(content, file, at);
    if (!sector) {
      gap = gap.value_or(at);
      continue;
    }
    if (at - sector->index * sector_bytes != read.end)
      throw Damage(gap.value_or(at), "this sector is missing, but data written after it is present");
    if (gap) continue;
    group.bytes.append(sector->content.data(), sector->used);
    if (sector->index + 1 < sector->count) continue;
    read.groups.push_back({sector->kind, {sector->lsn}, std::exchange(group.bytes, {}), read.end});
    read.end = at + sector_bytes;
  }
  return read;
}

}  // namespace orrery::host
