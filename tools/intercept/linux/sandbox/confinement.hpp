// The sandbox in which a lab submission is built and run. The grading process enters it too, so that a symbolic link
// planted by the submission cannot redirect the grader's reads and writes.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/sandbox/visible_paths.hpp"

namespace orrery::programs {

class Confinement {
 public:
  enum class Kind : std::uint8_t {
    none,
    /// Files can neither be read nor written, but a build can still change their permissions and times, and reach the
    /// host's Unix sockets and UDP ports.
    landlock,
    namespaces,
  };

  /// The strongest that this machine allows.
  [[nodiscard]] static Kind available();

  /// Owns a temporary directory, so it must outlive the process that enters it. Throws tools::BadInput.
  Confinement(const std::filesystem::path& submission, VisiblePaths visible);

  /// Confines this process and its descendants as far as available() says. They can read the visible paths, and write
  /// only the submission and empty temporary directories. The submission becomes the working directory, with namespaces
  /// at the same path on every machine. Programs lose root's capabilities, and the environment keeps only what
  /// toolchains need. REQUIRES: this process has one thread, and exits when its work is done. Throws tools::BadInput.
  void enter() const;

  /// Runs a shell command in the working directory with resource limits. None of its processes survive. Returns an
  /// error message with the start of its output; empty on success. REQUIRES: this process has called enter().
  [[nodiscard]] std::string run_build(const std::string& command) const;

 private:
  void enter_namespace() const;
  void enter_landlock() const;
  [[noreturn]] void become_build(const std::string& command, int output) const;

  std::filesystem::path submission_;
  VisiblePaths visible_;
  Kind kind_ = available();
  Folders folders_{std::filesystem::temp_directory_path()};
  std::filesystem::path temporary_ = folders_.create();
};

}  // namespace orrery::programs
