// These are the files that runtimes and databases read when they start. The layout is that of Linux 6.1.
#include "tools/intercept/linux/sandbox/sys_files.hpp"

#include <array>
#include <cstdint>
#include <initializer_list>
#include <utility>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/intercept/linux/proc/machine_model.hpp"

namespace orrery::programs {
namespace {

void add_attributes(const MountTree& tree, const std::string& directory,
                    std::initializer_list<std::pair<const char*, std::string>> attributes) {
  for (const auto& [name, value] : attributes) tree.add_file(fmt::format("/sys/{}/{}", directory, name), value + "\n");
}

void add_sys_processor(const MountTree& tree) {
  const std::string cpus = "devices/system/cpu";
  add_attributes(
      tree, cpus,
      {{"online", "0"}, {"possible", "0"}, {"present", "0"}, {"offline", ""}, {"isolated", ""}, {"kernel_max", "0"}});
  add_attributes(tree, cpus + "/cpu0/topology",
                 {{"core_id", "0"},
                  {"physical_package_id", "0"},
                  {"core_cpus", "1"},
                  {"core_cpus_list", "0"},
                  {"core_siblings", "1"},
                  {"core_siblings_list", "0"},
                  {"thread_siblings", "1"},
                  {"thread_siblings_list", "0"}});
  struct Cache {
    const char* level;
    const char* type;
    const char* size;
  };
  for (int index = 0; const Cache& cache : {Cache{"1", "Data", "32K"}, Cache{"1", "Instruction", "32K"},
                                            Cache{"2", "Unified", "1024K"}, Cache{"3", "Unified", "16384K"}})
    add_attributes(tree, fmt::format("{}/cpu0/cache/index{}", cpus, index++),
                   {{"level", cache.level},
                    {"type", cache.type},
                    {"size", cache.size},
                    {"coherency_line_size", "64"},
                    {"shared_cpu_map", "1"},
                    {"shared_cpu_list", "0"}});
  tree.add_link("/sys/devices/system/cpu/cpu0/node0", "../../node/node0");
  add_attributes(tree, "devices/system/clocksource/clocksource0",
                 {{"current_clocksource", "tsc"}, {"available_clocksource", "tsc "}});
}

void add_sys_memory(const MountTree& tree) {
  constexpr std::uint64_t total = machine_model::memory_bytes / 1024;
  constexpr std::uint64_t unused = machine_model::free_memory_bytes / 1024;
  add_attributes(tree, "devices/system/node",
                 {{"online", "0"}, {"possible", "0"}, {"has_cpu", "0"}, {"has_memory", "0"}});
  add_attributes(
      tree, "devices/system/node/node0",
      {{"cpulist", "0"},
       {"cpumap", "1"},
       {"distance", "10"},
       {"meminfo", fmt::format("Node 0 MemTotal: {:>14} kB\nNode 0 MemFree: {:>15} kB\nNode 0 MemUsed: {:>15} kB",
                               total, unused, total - unused)}});
  tree.add_link("/sys/devices/system/node/node0/cpu0", "../../cpu/cpu0");
  add_attributes(tree, "kernel/mm/transparent_hugepage",
                 {{"enabled", "always madvise [never]"},
                  {"defrag", "always defer defer+madvise madvise [never]"},
                  {"hpage_pmd_size", "2097152"}});
}

void add_sys_interfaces(const MountTree& tree, const std::string& address) {
  std::array<std::uint8_t, 4> bytes{};
  inet_pton(AF_INET, address.c_str(), bytes.data());
  add_attributes(tree, "class/net/lo",
                 {{"address", "00:00:00:00:00:00"},
                  {"broadcast", "00:00:00:00:00:00"},
                  {"ifindex", "1"},
                  {"iflink", "1"},
                  {"mtu", "65536"},
                  {"type", "772"},
                  {"flags", "0x9"},
                  {"operstate", "unknown"}});
  add_attributes(tree, "class/net/eth0",
                 {{"address", fmt::format("02:00:{:02x}", fmt::join(bytes, ":"))},
                  {"broadcast", "ff:ff:ff:ff:ff:ff"},
                  {"ifindex", "2"},
                  {"iflink", "2"},
                  {"mtu", "1500"},
                  {"type", "1"},
                  {"flags", "0x1003"},
                  {"operstate", "up"},
                  {"speed", "10000"},
                  {"duplex", "full"}});
  for (const std::string interface : {"class/net/lo", "class/net/eth0"}) {
    add_attributes(tree, interface, {{"addr_len", "6"}, {"carrier", "1"}, {"tx_queue_len", "1000"}});
    add_attributes(tree, interface + "/statistics",
                   {{"rx_bytes", "0"}, {"rx_packets", "0"}, {"tx_bytes", "0"}, {"tx_packets", "0"}});
  }
}

}  // namespace

void add_sys_files(const MountTree& tree, const std::string& address) {
  add_sys_processor(tree);
  add_sys_memory(tree);
  add_sys_interfaces(tree, address);
  for (const char* const empty : {"/sys/block", "/sys/dev/block", "/sys/fs/cgroup"}) tree.add_directory(empty);
}

}  // namespace orrery::programs
