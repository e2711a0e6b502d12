// Nothing is cached here. The formats are those of proc(5).
#include "tools/intercept/linux/scheduler/proc_files.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <climits>
#include <cstddef>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include "sim/language/words.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {
namespace {

/// Removes the text up to `separator`, and the separators after it, from the front of `rest`.
std::string_view take_until(std::string_view& rest, char separator) {
  const std::string_view word = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.find_first_not_of(separator, word.size()), rest.size()));
  return word;
}

std::uint64_t parse_unsigned(std::string_view digits, int base) {
  std::uint64_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
  return number;
}

}  // namespace

std::string content_of(const std::string& path) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  std::string content;
  std::array<char, 4096> part{};
  for (ssize_t got = 0; (got = read(file.get(), part.data(), part.size())) > 0;)
    content.append(part.data(), static_cast<std::size_t>(got));
  return content;
}

namespace {

std::string& chroot_directory() {
  static std::string directory;
  return directory;
}

}  // namespace

void note_node_root(pid_t init) {
  if (const std::string root = link_target(fmt::format("/proc/{}/root", init)); root.size() > 1)
    chroot_directory() = root;
}

std::string link_target(const std::string& path) {
  std::array<char, PATH_MAX> text;  // NOLINT(cppcoreguidelines-init-variables): read only as far as it is filled
  const ssize_t size = readlink(path.c_str(), text.data(), text.size());
  if (size <= 0) return {};
  std::string target(text.data(), static_cast<std::size_t>(size));
  const std::string& outside = chroot_directory();
  if (outside.empty() || !path.starts_with("/proc/") || !(target + "/").starts_with(outside + "/")) return target;
  return target == outside ? "/" : target.substr(outside.size());
}

std::string with_node_paths(const std::string& maps) {
  return chroot_directory().empty() ? maps : sim::replaced(maps, " " + chroot_directory() + "/", " /");
}

char state_of(pid_t id) {
  const std::string line = content_of(fmt::format("/proc/{}/stat", id));
  const std::size_t name_end = line.rfind(')');  // the name may contain any character
  return name_end == std::string::npos ? 'X' : line.at(name_end + 2);
}

std::string name_of_thread(pid_t id) {
  const std::string name = content_of(fmt::format("/proc/{}/comm", id));
  return name.substr(0, name.find('\n'));
}

ProcStatus::ProcStatus(pid_t id) : text_(content_of(fmt::format("/proc/{}/status", id))) {}

pid_t ProcStatus::id(std::string_view field) const { return static_cast<pid_t>(last_number(field, 10)); }

std::uint64_t ProcStatus::signals(std::string_view field) const { return last_number(field, 16); }

std::uint64_t ProcStatus::last_number(std::string_view field, int base) const {
  const std::size_t begin = text_.find(fmt::format("\n{}:", field));
  if (begin == std::string::npos) return 0;
  std::string_view rest = std::string_view(text_).substr(begin + 1);
  const std::string_view line = take_until(rest, '\n');
  return parse_unsigned(line.substr(line.rfind('\t') + 1), base);
}

std::vector<Mapping> mappings_of(pid_t process) {
  const std::string text = with_node_paths(content_of(fmt::format("/proc/{}/maps", process)));
  std::vector<Mapping> mappings;
  for (std::string_view rest = text; !rest.empty();) {
    std::string_view line = take_until(rest, '\n');
    Mapping& mapping = mappings.emplace_back();
    mapping.begin = parse_unsigned(take_until(line, '-'), 16);
    mapping.end = parse_unsigned(take_until(line, ' '), 16);
    const std::string_view permissions = take_until(line, ' ');
    mapping.is_readable = permissions.starts_with('r');
    mapping.is_executable = permissions.contains('x');
    mapping.is_shared = permissions.ends_with('s');
    mapping.offset = parse_unsigned(take_until(line, ' '), 16);
    mapping.device = take_until(line, ' ');
    mapping.inode = parse_unsigned(take_until(line, ' '), 10);
    mapping.path = line;
  }
  return mappings;
}

std::optional<Mapping> mapping_at(pid_t process, std::uint64_t address) {
  for (Mapping& mapping : mappings_of(process))
    if (mapping.begin <= address && address < mapping.end) return std::move(mapping);
  return std::nullopt;
}

std::string code_location(pid_t process, std::uint64_t address) {
  const std::optional<Mapping> mapping = mapping_at(process, address);
  if (!mapping || mapping->path.empty()) return fmt::format("{:#x}", address);
  return fmt::format("{}+{:#x}", mapping->path.substr(mapping->path.rfind('/') + 1),
                     address - mapping->begin + mapping->offset);
}

}  // namespace orrery::programs
