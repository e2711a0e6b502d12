// Uses the build ID, a digest that the linker stores in the file and the loader maps into memory. For a file without
// one, its size and modification time are used.
#include "tools/engine/fuzz/program_digest.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

#include <fmt/format.h>
#include <link.h>
#include <sys/stat.h>

#include "algorithms/process/digest.hpp"

namespace orrery::campaign {
namespace {

constexpr std::size_t padded(std::size_t size) { return (size + 3) / 4 * 4; }

constexpr std::string_view owner("GNU\0", 4);  // the owner name in ELF notes

/// The build ID in a segment's ELF notes, or empty if there is none.
std::string_view build_id_in(const char* notes, std::size_t size) {
  while (size >= sizeof(ElfW(Nhdr))) {
    const auto* const note = reinterpret_cast<const ElfW(Nhdr)*>(notes);
    const std::size_t name = sizeof *note;
    const std::size_t text = name + padded(note->n_namesz);
    const std::size_t end = text + padded(note->n_descsz);
    if (end > size) return {};
    if (note->n_type == NT_GNU_BUILD_ID && std::string_view(notes + name, note->n_namesz) == owner)
      return {notes + text, note->n_descsz};
    notes += end;
    size -= end;
  }
  return {};
}

std::uint64_t age_and_size(const char* path) {
  struct stat about {};
  if (stat(path, &about) != 0) return 0;
  return mix(static_cast<std::uint64_t>(about.st_size),
             mix(static_cast<std::uint64_t>(about.st_mtim.tv_sec), static_cast<std::uint64_t>(about.st_mtim.tv_nsec)));
}

int add_object(dl_phdr_info* object, std::size_t, void* into) {
  auto& sum = *static_cast<std::uint64_t*>(into);
  const std::string_view name = object->dlpi_name;
  if (name.contains("vdso")) return 0;  // part of the kernel, which varies by machine
  std::uint64_t own = 0;
  for (std::size_t i = 0; i < object->dlpi_phnum && own == 0; ++i) {
    const ElfW(Phdr)& segment = object->dlpi_phdr[i];
    if (segment.p_type != PT_NOTE) continue;
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader tells addresses as numbers
    const auto* const notes = reinterpret_cast<const char*>(object->dlpi_addr + segment.p_vaddr);
    const std::string_view id = build_id_in(notes, segment.p_memsz);
    if (!id.empty()) own = name_hash(id);
  }
  if (own == 0) own = age_and_size(name.empty() ? "/proc/self/exe" : object->dlpi_name);
  sum += mix(own, 1);  // independent of the load order
  return 0;
}

}  // namespace

const std::string& program_digest() {
  static const std::string digest = [] {
    std::uint64_t sum = 0;
    dl_iterate_phdr(add_object, &sum);
    return fmt::format("{:016x}", sum);
  }();
  return digest;
}

}  // namespace orrery::campaign
