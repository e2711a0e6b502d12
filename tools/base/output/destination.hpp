// Checks of where a command writes. A command checks all its destinations after it has loaded its inputs and before
// its work starts, so that a mistake in a path costs neither a file nor the work.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/base/output/output_kind.hpp"

namespace orrery::tools {

/// Forgets the inputs and destinations of the previous command in this process.
void begin_command_outputs();

/// Throws BadInput if the path cannot be written, is an input or another output of this command, or holds a file of
/// another kind. An empty path stands for an output that was not requested. Changes nothing, and opens no pipe.
void check_output(const std::filesystem::path& path, OutputKind kind);

/// A file in a directory of outputs.
struct NamedOutput {
  std::string name;
  OutputKind kind;
};

/// The same for a directory that is created when it is needed, and for these files in it.
void check_output_directory(const std::filesystem::path& directory, const std::vector<NamedOutput>& files = {});

/// For a saved failure whose name Orrery chooses: `path`, or else the first of STEM-2.json, STEM-3.json ... where it
/// and the files that go with it replace no input and no file of another kind.
[[nodiscard]] std::filesystem::path free_failure_path(const std::filesystem::path& path);

/// A saved failure, followed by the files that may go with it: its manifest, fault schedule and diagram.
[[nodiscard]] std::vector<NamedOutput> files_of_saved_failure(const std::filesystem::path& path);

/// Where a write to a path goes.
struct Destination {
  explicit Destination(const std::filesystem::path& given);

  /// Throws BadInput if a write of this kind would destroy something else.
  void check_replaceable(OutputKind kind) const;

  std::filesystem::path path;  ///< with symbolic links followed, so that a write replaces the target and not the link
  bool is_stream = false;      ///< a pipe, a device or a standard stream, which is written directly
  int standard_stream = -1;    ///< the descriptor, if standard output or standard error is redirected to this file
};

}  // namespace orrery::tools
