// What the host's /proc says about a traced thread or process. All IDs are those of the host's PID namespace.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <sys/types.h>

namespace orrery::programs {

/// The whole content of a file; empty if it cannot be read.
[[nodiscard]] std::string content_of(const std::string& path);
/// The target of a symbolic link; empty if there is none.
[[nodiscard]] std::string link_target(const std::string& path);
/// If Orrery runs in a chroot, /proc reports a node's paths from the root outside it. After this call for the init
/// process of any node, link_target() reports them as the node sees them.
void note_node_root(pid_t init);
/// Corrects the paths in the text of `maps` or `smaps` in the same way.
[[nodiscard]] std::string with_node_paths(const std::string& maps);

/// As in ps(1): R running, S in interruptible sleep, t stopped by the tracer, Z zombie; X if the thread is gone.
[[nodiscard]] char state_of(pid_t id);
/// The name of the thread, which the kernel truncates to 15 bytes.
[[nodiscard]] std::string name_of_thread(pid_t id);

/// A snapshot of /proc/ID/status.
class ProcStatus {
 public:
  explicit ProcStatus(pid_t id);
  /// The last number of a field such as "PPid"; 0 if there is none. Of "NSpid" that is the ID which the node sees.
  [[nodiscard]] pid_t id(std::string_view field) const;
  /// A signal set such as "SigCgt".
  [[nodiscard]] std::uint64_t signals(std::string_view field) const;

 private:
  [[nodiscard]] std::uint64_t last_number(std::string_view field, int base) const;

  std::string text_;
};

/// A line of /proc/PID/maps.
struct Mapping {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
  bool is_shared = false;
  std::uint64_t offset = 0;  ///< in the file
  std::string device;
  std::uint64_t inode = 0;
  std::string path;  ///< or a name such as [vdso]; empty for anonymous memory
  bool is_readable = false;
  bool is_executable = false;
};

[[nodiscard]] std::vector<Mapping> mappings_of(pid_t process);
[[nodiscard]] std::optional<Mapping> mapping_at(pid_t process, std::uint64_t address);
/// Names a code address as addr2line expects it: `libc.so.6+0x8a3f1`.
[[nodiscard]] std::string code_location(pid_t process, std::uint64_t address);

}  // namespace orrery::programs
