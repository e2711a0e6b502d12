// The verdict always comes from trying a feature. Settings such as sysctls are read only afterwards, to explain a
// failure, because no list of settings covers every container runtime and security module.
#include "tools/intercept/doctor/diagnosis.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/statvfs.h>
#include <sys/utsname.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/intercept/images/cache.hpp"
#include "tools/intercept/images/engines.hpp"
#include "tools/intercept/images/fetch.hpp"
#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/sandbox/isolation.hpp"
#include "tools/intercept/linux/sandbox/probes.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"

namespace orrery::programs::doctor {
namespace {

constexpr const char* docker_tracing = "in Docker, add --security-opt seccomp=unconfined --cap-add SYS_PTRACE";
constexpr const char* docker_mounting =
    "in Docker, add --security-opt seccomp=unconfined --security-opt apparmor=unconfined --cap-add SYS_ADMIN";
constexpr std::uint64_t comfortable_free_bytes = 1'000'000'000;

/// Empty if this kernel has no such setting.
std::string sysctl_value(std::string name) {
  std::ranges::replace(name, '.', '/');
  std::string value;
  std::ifstream("/proc/sys/" + name) >> value;
  return value;
}

/// Adds the command that changes a sysctl, if it has the value `blocking`.
void suggest_sysctl(Check& check, const char* name, const char* blocking, const char* wanted) {
  if (sysctl_value(name) == blocking) check.fixes.push_back(fmt::format("sudo sysctl -w {}={}", name, wanted));
}

/// The check of a probe. `verdict` and `fix` apply only if it has failed.
Check probed(const char* name, const std::string& failure, const char* feature, Verdict verdict, const char* fix) {
  if (failure.empty()) return {name, Verdict::ok, fmt::format("can {}", feature)};
  return {name, verdict, fmt::format("cannot {} ({})", feature, failure), {fix}};
}

std::string free_space_text(std::uint64_t bytes) {
  if (bytes < comfortable_free_bytes) return fmt::format("{} MB free", bytes / 1'000'000);
  return fmt::format("{:.1f} GB free", static_cast<double>(bytes) / 1e9);
}

void check_machine(std::vector<Check>& checks) {
  utsname machine{};
  uname(&machine);
  checks.push_back({"architecture", Verdict::ok, machine.machine});
  if (std::string_view(machine.machine) != "x86_64")
    checks.back() = {"architecture", Verdict::no_binaries, machine.machine, {"use an x86-64 machine"}};
  checks.push_back({"kernel", Verdict::ok, fmt::format("Linux {}", machine.release)});
}

void check_interception(std::vector<Check>& checks) {
  Check tracing = probed("ptrace", probes::try_ptrace(), "trace a child process", Verdict::no_binaries, docker_tracing);
  if (tracing.verdict != Verdict::ok) {
    suggest_sysctl(tracing, "kernel.yama.ptrace_scope", "2", "1");
    if (sysctl_value("kernel.yama.ptrace_scope") == "3")
      tracing.fixes.emplace_back("set kernel.yama.ptrace_scope=1 in /etc/sysctl.d and reboot; 3 cannot be lowered");
    tracing.fixes.emplace_back("use a real x86-64 kernel: emulation of x86-64 on ARM and gVisor lack parts of ptrace");
  }
  checks.push_back(std::move(tracing));
  checks.push_back(probed("seccomp", probes::try_seccomp(), "install a filter and turn off address randomization",
                          Verdict::no_binaries, docker_tracing));
  checks.push_back(probed("system_calls", probes::try_recent_system_calls(), "use openat2 and close_range",
                          Verdict::no_binaries, docker_tracing));
  if (checks.back().verdict != Verdict::ok)
    checks.back().fixes.emplace_back("upgrade Linux; in a container, that is the host's kernel");
  checks.push_back(probed("cpuid", probes::try_cpuid_faulting(), "intercept the CPUID instruction", Verdict::note,
                          "replay a failure on the same kind of processor that found it"));
}

/// Returns the namespaces that a sandbox would get, or 0 if it could not mount anything in them.
int check_namespaces(std::vector<Check>& checks) {
  std::string failure;
  constexpr int essential = CLONE_NEWPID | CLONE_NEWNS;
  for (const int each : {all_namespaces, all_namespaces | CLONE_NEWUSER, essential, essential | CLONE_NEWUSER}) {
    failure = probes::try_mounting(each);
    if (failure.starts_with("clone:")) continue;  // a sandbox too takes the first set that it can create
    if (!failure.empty()) break;
    checks.push_back({"namespaces", Verdict::ok,
                      fmt::format("can create PID and mount namespaces{}",
                                  (each & CLONE_NEWUSER) != 0 ? ", within a user namespace" : "")});
    return each;
  }
  Check check{"namespaces", Verdict::no_images,
              fmt::format("cannot create and use PID and mount namespaces ({}); without them nodes see the host's "
                          "processes, and can write only to their own and temporary directories",
                          failure)};
  suggest_sysctl(check, "kernel.apparmor_restrict_unprivileged_userns", "1", "0");
  suggest_sysctl(check, "kernel.unprivileged_userns_clone", "0", "1");
  for (const char* const limit : {"user.max_user_namespaces", "user.max_mnt_namespaces", "user.max_pid_namespaces"})
    suggest_sysctl(check, limit, "0", "15000");
  check.fixes.emplace_back(docker_mounting);
  checks.push_back(std::move(check));
  return 0;
}

Check check_space(const std::string& directory) {
  struct statvfs status {};
  statvfs(directory.c_str(), &status);
  const std::uint64_t free_bytes = status.f_bavail * status.f_frsize;
  Check check{"shm", Verdict::ok,
              fmt::format("nodes keep their files in {}, {}", directory, free_space_text(free_bytes))};
  if (free_bytes < comfortable_free_bytes) {
    check.verdict = free_bytes == 0 ? Verdict::no_binaries : Verdict::note;
    check.detail += "; a database may fill that";
    check.fixes = {fmt::format("sudo mount -o remount,size=4g {}", directory), "in Docker, add --shm-size 4g"};
  }
  if ((status.f_flag & ST_NOEXEC) != 0) {
    if (check.verdict == Verdict::ok) check.verdict = Verdict::note;
    check.detail += "; it is mounted noexec, so nodes may be unable to run programs from /node or from a volume";
    check.fixes.push_back(fmt::format("sudo mount -o remount,exec {}", directory));
    check.fixes.emplace_back("in Docker, add --tmpfs /dev/shm:exec,size=4g");
  }
  return check;
}

void check_sandbox(std::vector<Check>& checks) {
  const int namespaces = check_namespaces(checks);
  if (namespaces != 0) {
    checks.push_back(probed("nested_pids", probes::try_nested_pid_namespace(namespaces),
                            "make an image's command PID 1 of a nested namespace", Verdict::no_images,
                            "sudo sysctl -w user.max_pid_namespaces=15000"));
    checks.push_back(probed("proc", probes::try_fresh_proc(namespaces),
                            "mount a /proc that shows only a node's processes", Verdict::note,
                            "in Docker, add --security-opt systempaths=unconfined"));
  }
  try {
    Folders folders;
    const std::filesystem::path scratch = folders.create();
    checks.push_back(check_space(scratch.parent_path()));
    if (namespaces == 0) return;
    checks.push_back(probed("overlayfs", probes::try_overlay(namespaces, scratch), "give a node a writable layer",
                            Verdict::no_images,
                            "sudo modprobe overlay, and make sure that /dev/shm is a writable tmpfs"));
  } catch (const NotAllowed& error) {
    checks.push_back({"shm", Verdict::no_binaries, error.what(), {"mount a writable tmpfs on /dev/shm"}});
  }
}

Check check_cache() {
  const std::string move_it =
      fmt::format("set {} to a directory of yours with more space", image_store::cache_variable);
  try {
    const image_store::ImageCache cache;
    struct statvfs status {};
    statvfs(cache.path().c_str(), &status);
    const std::uint64_t free_bytes = status.f_bavail * status.f_frsize;
    const std::string detail = fmt::format("{}, {}", cache.path(), free_space_text(free_bytes));
    if ((status.f_flag & ST_RDONLY) != 0)
      return {"cache", Verdict::note, cache.path() + " is read-only, so no image can be added", {move_it}};
    if (free_bytes == 0) return {"cache", Verdict::no_images, detail, {move_it}};
    if (free_bytes < comfortable_free_bytes) return {"cache", Verdict::note, detail, {move_it}};
    return {"cache", Verdict::ok, detail};
  } catch (const tools::BadInput& error) {
    return {"cache", Verdict::no_images, error.what()};  // the message has the fix
  }
}

Check check_fetching() {
  std::vector<std::string> states;
  bool has_tool = !tools::installed_program("skopeo").empty();
  states.emplace_back(has_tool ? "skopeo is installed" : "skopeo: not installed");
  for (const char* const engine : image_store::engine_programs) {
    const tools::ToolResult result = image_store::probe_engine(engine);
    states.push_back(result.succeeded ? fmt::format("{} works", engine) : fmt::format("{}: {}", engine, result.reason));
    has_tool = has_tool || result.succeeded;
  }
  if (image_store::is_offline()) states.push_back(fmt::format("{} forbids pulling", offline_variable));
  Check check{"fetching", has_tool ? Verdict::ok : Verdict::note, fmt::format("{}", fmt::join(states, "; "))};
  if (!has_tool) check.fixes = {"to pull images, install the package skopeo; archives and directories need no tool"};
  return check;
}

}  // namespace

std::vector<Check> diagnose() {
  std::vector<Check> checks;
  check_machine(checks);
  check_interception(checks);
  check_sandbox(checks);
  checks.push_back(check_cache());
  checks.push_back(check_fetching());
  return checks;
}

}  // namespace orrery::programs::doctor
