// The formats are those of proc(5) in Linux 6.1. Only times and the number of threads ever change.
#include "tools/intercept/linux/proc/machine_files.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include <fmt/format.h>

#include "tools/intercept/linux/proc/machine_model.hpp"
#include "tools/intercept/linux/proc/processor_model.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

std::string proc_cpuinfo() {
  static const std::string flags = processor_flags();
  return fmt::format(
      "processor\t: 0\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\n"
      "model name\t: Orrery Virtual CPU @ 2.00GHz\nstepping\t: 4\nmicrocode\t: 0x1\ncpu MHz\t\t: 2000.000\n"
      "cache size\t: 16384 KB\nphysical id\t: 0\nsiblings\t: 1\ncore id\t\t: 0\ncpu cores\t: 1\napicid\t\t: 0\n"
      "initial apicid\t: 0\nfpu\t\t: yes\nfpu_exception\t: yes\ncpuid level\t: 13\nwp\t\t: yes\nflags\t\t:{}\n"
      "bugs\t\t:\nbogomips\t: 4000.00\nclflush size\t: 64\ncache_alignment\t: 64\n"
      "address sizes\t: 46 bits physical, 48 bits virtual\npower management:\n\n",
      flags);
}

std::string proc_meminfo() {
  constexpr std::uint64_t total = machine_model::memory_bytes / 1024;
  constexpr std::uint64_t unused = machine_model::free_memory_bytes / 1024;
  std::string text;
  const auto add = [&](std::uint64_t kilobytes, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names)
      text += fmt::format("{:<16}{:>8} kB\n", std::string(name) + ":", kilobytes);
  };
  add(total, {"MemTotal"});
  add(unused, {"MemFree", "MemAvailable"});
  add(0, {"Buffers", "Cached", "SwapCached"});
  add(total - unused, {"Active"});
  add(0, {"Inactive"});
  add(total - unused, {"Active(anon)"});
  add(0, {"Inactive(anon)", "Active(file)", "Inactive(file)", "Unevictable", "Mlocked", "SwapTotal", "SwapFree",
          "Dirty", "Writeback"});
  add(total - unused, {"AnonPages"});
  add(0, {"Mapped", "Shmem", "KReclaimable", "Slab", "SReclaimable", "SUnreclaim", "KernelStack", "PageTables"});
  add(total / 2, {"CommitLimit"});
  add(total - unused, {"Committed_AS"});
  add(0, {"VmallocTotal", "VmallocUsed", "VmallocChunk", "AnonHugePages"});
  for (const char* const count : {"Total:", "Free:", "Rsvd:", "Surp:"})
    text += fmt::format("HugePages_{:<13}0\n", count);
  add(2048, {"Hugepagesize"});
  add(0, {"Hugetlb"});
  return text;
}

std::string proc_vmstat() {
  std::string text = fmt::format("nr_free_pages {}\n", machine_model::free_memory_bytes / machine_model::page_bytes);
  for (const char* const counter : {"nr_mlock", "nr_dirty", "nr_writeback", "pgpgin", "pgpgout", "pswpin", "pswpout",
                                    "pgfree", "pgfault", "pgmajfault", "oom_kill"})
    text += fmt::format("{} 0\n", counter);
  return text;
}

/// The ID of the youngest thread that is alive, and how many there are. Both include init.
struct ThreadCensus {
  pid_t last_id = 1;
  int count = 1;

  explicit ThreadCensus(const ProcessTable& table) {
    for (const auto& thread : table.threads()) {
      if (thread->state == Thread::State::gone) continue;
      last_id = std::max(last_id, thread->own_id);
      ++count;
    }
  }
};

/// The processor is always idle: if it were charged with the time of processes, the sums would fall when one exits.
std::string proc_stat(const Kernel& kernel) {
  return fmt::format(
      "cpu  0 0 0 {0} 0 0 0 0 0 0\ncpu0 0 0 0 {0} 0 0 0 0 0 0\nintr 0\nctxt 0\nbtime {1}\nprocesses {2}\n"
      "procs_running 1\nprocs_blocked 0\nsoftirq 0 0 0 0 0 0 0 0 0 0 0\n",
      machine_model::clock_ticks(kernel.clock.now), to_timespec(kernel.clock.wall_offset).tv_sec,
      ThreadCensus(kernel.processes).last_id);
}

std::string proc_uptime(const Clock& clock) {
  const timespec time = to_timespec(clock.now);
  return fmt::format("{0}.{1:02} {0}.{1:02}\n", time.tv_sec, time.tv_nsec / 10'000'000);
}

std::string proc_loadavg(const ThreadCensus& threads) {
  return fmt::format("0.00 0.00 0.00 1/{} {}\n", threads.count, threads.last_id);
}

struct FixedProcFile {
  std::string_view name;
  std::string_view content;
};

constexpr auto fixed_machine_files = std::to_array<FixedProcFile>({
    {"cgroups", "#subsys_name\thierarchy\tnum_cgroups\tenabled\n"},
    {"cmdline", "root=/dev/vda ro\n"},
    {"devices", "Character devices:\n  1 mem\n  5 /dev/tty\n  5 /dev/ptmx\n136 pts\n\nBlock devices:\n254 virtblk\n"},
    {"diskstats", " 254       0 vda 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"},
    {"filesystems", "nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tdevpts\n\text4\n"},
    {"partitions", "major minor  #blocks  name\n\n"},
    {"swaps", "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"},
    {"tty/drivers", "pty_slave            /dev/pts      136 0-1048575 pty:slave\n"},
});

}  // namespace

std::string machine_file_content(const Kernel& kernel, std::string_view name) {
  if (name == "cpuinfo") return proc_cpuinfo();
  if (name == "loadavg") return proc_loadavg(ThreadCensus(kernel.processes));
  if (name == "meminfo") return proc_meminfo();
  if (name == "stat") return proc_stat(kernel);
  if (name == "uptime") return proc_uptime(kernel.clock);
  if (name == "vmstat") return proc_vmstat();
  if (name == "version")
    return fmt::format("Linux version {} (orrery@orrery) (gcc) {}\n", machine_model::kernel_release,
                       machine_model::kernel_version);
  if (name.starts_with("pressure/"))
    return fmt::format("some {0}\nfull {0}\n", "avg10=0.00 avg60=0.00 avg300=0.00 total=0");
  const auto* const found = std::ranges::find(fixed_machine_files, name, &FixedProcFile::name);
  return std::string(found == fixed_machine_files.end() ? "" : found->content);
}

}  // namespace orrery::programs
