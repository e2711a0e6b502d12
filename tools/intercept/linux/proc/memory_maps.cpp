// The resident memory of the machine model is assigned to the lowest mappings, so that smaps adds up to VmRSS.
#include "tools/intercept/linux/proc/memory_maps.hpp"

#include <algorithm>
#include <cstdint>
#include <sstream>
#include <vector>

#include <fmt/format.h>

#include "tools/intercept/linux/proc/machine_model.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

struct MapsLine {
  std::uint64_t bytes = 0;
  std::string text;
};

std::vector<MapsLine> filtered_maps_lines(const std::string& real) {
  std::vector<MapsLine> lines;
  std::istringstream input(with_node_paths(real));
  for (std::string line; std::getline(input, line);) {
    if (line.find(':') < line.find(' ')) continue;  // a counter of smaps
    std::istringstream words(line);
    std::string range, permissions, offset, device, inode, path;
    std::getline(words >> range >> permissions >> offset >> device >> inode >> std::ws, path);
    const std::uint64_t begin = std::stoull(range, nullptr, 16);
    const std::uint64_t end = std::stoull(range.substr(range.find('-') + 1), nullptr, 16);
    const std::string head =
        fmt::format("{} {} {} {} ", range, permissions, offset, path.starts_with('/') ? "fe:00 1" : "00:00 0");
    lines.push_back({end - begin, path.empty() ? head + "\n" : fmt::format("{:<72} {}\n", head, path)});
  }
  return lines;
}

}  // namespace

std::string filter_maps(const std::string& real) {
  std::string text;
  for (const MapsLine& line : filtered_maps_lines(real)) text += line.text;
  return text;
}

std::string filter_smaps(const std::string& real) {
  std::string text;
  const auto add = [&](std::uint64_t bytes, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names)
      text += fmt::format("{:<16}{:>8} kB\n", std::string(name) + ":", bytes / 1024);
  };
  std::uint64_t unassigned = machine_model::resident_bytes;
  for (const MapsLine& line : filtered_maps_lines(real)) {
    const std::uint64_t resident = std::min(line.bytes, unassigned);
    unassigned -= resident;
    text += line.text;
    if (!line.text.ends_with("[rollup]\n")) {
      add(line.bytes, {"Size"});
      add(machine_model::page_bytes, {"KernelPageSize", "MMUPageSize"});
    }
    add(resident, {"Rss", "Pss"});
    add(0, {"Shared_Clean", "Shared_Dirty", "Private_Clean"});
    add(resident, {"Private_Dirty", "Referenced", "Anonymous"});
    add(0, {"AnonHugePages", "Swap", "SwapPss", "Locked"});
  }
  return text;
}

}  // namespace orrery::programs
