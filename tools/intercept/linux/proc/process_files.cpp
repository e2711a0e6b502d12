// The host kernel knows the IDs, names, credentials, signal sets and address ranges of a process, and they are the same
// in every run. Those fields are copied from its file, by name or position, so that a field which a newer kernel adds
// cannot leak. States and times come from the simulator, and sizes from the machine model. Formats: proc(5).
#include "tools/intercept/linux/proc/process_files.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "tools/intercept/linux/proc/machine_model.hpp"
#include "tools/intercept/linux/proc/memory_maps.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

/// Reads through the program's own open file, so that IDs are those of its namespaces. Nothing on an error.
std::optional<std::string> kernel_content(int descriptor) {
  std::string content;
  std::array<char, 4096> part{};
  ssize_t got = 0;
  while ((got = pread(descriptor, part.data(), part.size(), std::ssize(content))) > 0)
    content.append(part.data(), static_cast<std::size_t>(got));
  return got == 0 ? std::optional(std::move(content)) : std::nullopt;
}

/// The lines "NAME:\tVALUE" of `text` that have one of the names, in the order of `names`.
std::string copy_fields(const std::string& text, std::initializer_list<std::string_view> names) {
  const std::string lines = "\n" + text;
  std::string copied;
  for (const std::string_view name : names)
    if (const std::size_t begin = lines.find(fmt::format("\n{}:", name)); begin != std::string::npos)
      copied += lines.substr(begin + 1, lines.find('\n', begin + 1) - begin);
  return copied;
}

/// What the simulator knows about a process or thread. The defaults describe a zombie, which it no longer traces.
struct TaskSummary {
  std::string_view state = "Z (zombie)";
  Duration started{};
  Duration cpu_time{};
  int nice = 0;
  std::uint64_t virtual_bytes = 0;
  std::uint64_t resident_bytes = 0;
  const Credentials* credentials = nullptr;  ///< null: those that the host kernel reports
};

constexpr TaskSummary init_summary{.state = "S (sleeping)",
                                   .virtual_bytes = machine_model::virtual_bytes,
                                   .resident_bytes = machine_model::resident_bytes};

std::string_view task_state(const Thread& thread, const Thread& reader) {
  if (thread.state == Thread::State::zombie) return "Z (zombie)";
  if (thread.process->is_stopped) return "T (stopped)";
  const bool is_waiting = thread.state == Thread::State::blocked || thread.state == Thread::State::asleep;
  return is_waiting && &thread != &reader ? "S (sleeping)" : "R (running)";
}

TaskSummary summarize_task(const Kernel& kernel, const Thread& reader, const ProcessFile& file) {
  const Thread* const thread = kernel.processes.find(file.id);
  if (thread == nullptr) return file.id == 1 ? init_summary : TaskSummary{};
  return {task_state(*thread, reader),
          thread->started,
          file.is_task ? thread->cpu_time : thread->process->cpu_time,
          thread->nice,
          machine_model::virtual_bytes,
          machine_model::resident_bytes,
          &thread->credentials};
}

std::string task_stat(const std::string& real, const TaskSummary& task) {
  const std::size_t name_end = real.rfind(')') + 1;  // the name may contain any character
  constexpr std::size_t field_count = 50;            // from the state on
  std::array<std::string_view, field_count> fields{};
  std::string_view rest = std::string_view(real).substr(name_end);
  for (std::string_view& field : fields) {
    rest.remove_prefix(std::min<std::size_t>(rest.size(), 1));
    field = rest.substr(0, std::min(rest.find(' '), rest.size() - (rest.ends_with('\n') ? 1 : 0)));
    rest.remove_prefix(field.size());
  }
  const auto copy = [&](std::ptrdiff_t first, std::ptrdiff_t last) {  // numbered as in proc(5)
    return fmt::join(fields.begin() + first - 3, fields.begin() + last - 2, " ");
  };
  return fmt::format(
      "{} {} {} 0 0 0 0 0 {} 0 0 0 {} {} {} 0 {} {} {} {} 0 0 {} 0 0 0 {} 0 0 0 0 0 0 {}\n", real.substr(0, name_end),
      task.state.front(), copy(4, 8), machine_model::clock_ticks(task.cpu_time), 20 + task.nice, task.nice,
      copy(20, 20), machine_model::clock_ticks(task.started), task.virtual_bytes,
      task.resident_bytes / machine_model::page_bytes, copy(25, 28), copy(31, 34), copy(38, 38), copy(45, 52));
}

std::string task_statm(const TaskSummary& task) {
  const std::uint64_t resident = task.resident_bytes / machine_model::page_bytes;
  return fmt::format("{} {} 0 0 0 {} 0\n", task.virtual_bytes / machine_model::page_bytes, resident, resident);
}

std::string credential_fields(const Credentials& own) {
  const auto line = [](const IdSet& ids) {
    return fmt::format("{}\t{}\t{}\t{}", ids.real, ids.effective, ids.saved, ids.file_system);
  };
  return fmt::format("Uid:\t{}\nGid:\t{}\nGroups:\t{} \n", line(own.user), line(own.group), fmt::join(own.groups, " "));
}

std::string task_status(const std::string& real, const TaskSummary& task) {
  std::string text = copy_fields(real, {"Name", "Umask"}) + fmt::format("State:\t{}\n", task.state);
  text += copy_fields(real, {"Tgid"}) + "Ngid:\t0\n" + copy_fields(real, {"Pid", "PPid"}) + "TracerPid:\t0\n";
  const std::string ids = task.credentials == nullptr ? real : credential_fields(*task.credentials);
  text += copy_fields(ids, {"Uid", "Gid"}) + "FDSize:\t256\n" + copy_fields(ids, {"Groups"});
  text += copy_fields(real, {"NStgid", "NSpid", "NSpgid", "NSsid"});
  const auto add_sizes = [&](std::uint64_t bytes, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names) text += fmt::format("{}:\t{:>8} kB\n", name, bytes / 1024);
  };
  if (task.virtual_bytes != 0) {
    add_sizes(task.virtual_bytes, {"VmPeak", "VmSize"});
    add_sizes(0, {"VmLck", "VmPin"});
    add_sizes(task.resident_bytes, {"VmHWM", "VmRSS", "RssAnon"});
    add_sizes(0, {"RssFile", "RssShmem"});
    add_sizes(task.resident_bytes, {"VmData"});
    add_sizes(0, {"VmStk", "VmExe", "VmLib", "VmPTE", "VmSwap", "HugetlbPages"});
  }
  text += copy_fields(real, {"Threads"}) + "SigQ:\t0/16384\n";
  text += copy_fields(real, {"SigPnd", "ShdPnd", "SigBlk", "SigIgn", "SigCgt"});
  const bool has_capabilities = task.credentials == nullptr || task.credentials->has_capabilities();
  for (const std::string_view set : {"CapInh", "CapPrm", "CapEff", "CapBnd", "CapAmb"})
    text += has_capabilities ? copy_fields(real, {set}) : fmt::format("{}:\t{:016x}\n", set, 0);
  text += copy_fields(real, {"NoNewPrivs"});
  return text +
         "Seccomp:\t0\nCpus_allowed:\t1\nCpus_allowed_list:\t0\nMems_allowed:\t1\nMems_allowed_list:\t0\n"
         "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n";
}

std::string task_fdinfo(const std::string& real) {
  return copy_fields(real, {"pos", "flags"}) + "mnt_id:\t1\n" + copy_fields(real, {"eventfd-count", "sigmask", "Pid"});
}

/// Linux escapes the separators of a mount table, and the backslash, in octal.
std::string escaped_mount_path(std::string_view path) {
  std::string escaped;
  for (const char each : path) {
    if (each == ' ' || each == '\t' || each == '\n' || each == '\\')
      escaped += fmt::format("\\{:03o}", static_cast<int>(each));
    else
      escaped += each;
  }
  return escaped;
}

/// The mounts of node_mounts.cpp or image_mounts.cpp, as if the writable directories were parts of one disk.
std::string mount_table(const Places& places, bool is_mountinfo) {
  struct Mount {
    std::string_view device, root, path, access, type, source;
  };
  std::vector<Mount> mounts{
      {"254:0", "/", "/", places.image ? "rw" : "ro", "ext4", "/dev/vda"},
      {"0:2", "/", "/dev/shm", "rw", "tmpfs", "tmpfs"},
      {"0:3", "/", "/dev/pts", "rw", "devpts", "devpts"},
      {"0:4", "/", "/proc", "rw", "proc", "proc"},
      {"0:4", "/sys", "/proc/sys", "ro", "proc", "proc"},
      {"0:5", "/", "/sys", "ro", "sysfs", "sysfs"},
  };
  const auto add_disk = [&](std::string_view path, std::string_view access) {
    mounts.push_back({"254:0", path, path, access, "ext4", "/dev/vda"});
  };
  if (places.image) {
    for (auto place = places.over.rbegin(); place != places.over.rend(); ++place)
      if (!place->seen.empty() && !place->kept.empty()) add_disk(place->seen, place->is_read_only ? "ro" : "rw");
  } else {
    mounts.push_back({"0:6", "/", "/run", "rw", "tmpfs", "tmpfs"});
    for (const char* const path : {"/tmp", "/var"}) add_disk(path, "rw");
  }
  add_disk(places.home.seen, "rw");
  std::string text;
  for (int id = 1; const Mount& each : mounts)
    text += is_mountinfo ? fmt::format("{} 1 {} {} {} {},relatime - {} {} rw\n", id++, each.device,
                                       escaped_mount_path(each.root), escaped_mount_path(each.path), each.access,
                                       each.type, each.source)
                         : fmt::format("{} {} {} {},relatime 0 0\n", each.source, escaped_mount_path(each.path),
                                       each.type, each.access);
  return text;
}

/// The init process is a copy of the simulator, so nothing is copied from its files.
std::optional<std::string> init_content(std::string_view name) {
  if (name == "cmdline") return std::string("init") + '\0';
  if (name == "comm") return "init\n";
  if (name == "oom_score_adj") return "0\n";
  if (name == "stat") {
    std::string real = "1 (init) S 0 1 1 0 -1";
    for (int field = 9; field <= 52; ++field) real += field == 20 ? " 1" : " 0";  // one thread
    return task_stat(real, init_summary);
  }
  if (name == "status")
    return task_status(
        fmt::format("Name:\tinit\nUmask:\t0022\nTgid:\t1\nPid:\t1\nPPid:\t0\nUid:\t0\t0\t0\t0\nGid:\t0\t0\t0\t0\n"
                    "Groups:\t\nThreads:\t1\nSigPnd:\t{0}\nShdPnd:\t{0}\nSigBlk:\t{0}\nSigIgn:\t{0}\nSigCgt:\t{0}\n",
                    "0000000000000000"),
        init_summary);
  return name == "children" ? std::nullopt : std::optional<std::string>("");
}

/// The files that hold only what the node's own programs have put there.
constexpr auto deterministic_process_files =
    std::to_array<std::string_view>({"auxv", "children", "cmdline", "comm", "coredump_filter", "environ", "mem",
                                     "oom_adj", "oom_score_adj", "personality"});

constexpr auto filtered_process_files =
    std::to_array<std::string_view>({"fdinfo", "maps", "smaps", "smaps_rollup", "stat", "status"});

std::optional<std::string> filtered_content(std::string_view name, int descriptor, const TaskSummary& task) {
  std::optional<std::string> real = kernel_content(descriptor);
  if (!real || real->empty()) return real;
  if (name == "stat") return task_stat(*real, task);
  if (name == "status") return task_status(*real, task);
  if (name == "fdinfo") return task_fdinfo(*real);
  return name == "maps" ? filter_maps(*real) : filter_smaps(*real);
}

}  // namespace

std::optional<std::string> process_file_content(const Kernel& kernel, const Thread& reader, const ProcessFile& file) {
  const std::string_view name = file.name.substr(0, file.name.find_first_of("/ "));  // or "stat (deleted)"
  const TaskSummary task = summarize_task(kernel, reader, file);
  if (name == "statm") return task_statm(task);
  if (name == "schedstat") return fmt::format("{} 0 0\n", task.cpu_time.count());
  if (name == "io")
    return "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n";
  if (name == "mounts" || name == "mountinfo") return mount_table(kernel.sandbox.places(), name == "mountinfo");
  if (const Thread* const thread = name == "limits" ? kernel.processes.find(file.id) : nullptr)
    return limits_file(thread->process->limits);
  if (name == "cgroup") return "0::/\n";
  if (name == "cpuset") return "/\n";
  if (file.name == "attr/current") return "unconfined\n";  // as with AppArmor; an empty label crashes `ss -p`
  if (name == "oom_score") return "0\n";
  if (name == "wchan") return "0";
  if (name == "loginuid" || name == "sessionid") return "4294967295";
  if (name == "uid_map" || name == "gid_map") return "         0          0 4294967295\n";
  if (file.id == 1 && kernel.processes.find(1) == nullptr) return init_content(name);
  if (std::ranges::count(deterministic_process_files, name) != 0) return std::nullopt;
  if (std::ranges::count(filtered_process_files, name) != 0) return filtered_content(name, file.descriptor, task);
  return "";
}

}  // namespace orrery::programs
