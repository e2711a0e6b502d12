// Writes a file for the user. It appears whole or not at all, is on the disk once it has appeared, and never replaces a
// file of another kind.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "tools/base/console/descriptor.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/base/output/temporary_file.hpp"

namespace orrery::tools {

enum class WriteMode {
  atomic,  ///< commit() replaces the old file; without a commit, the old file stays
  live,    ///< for a log that somebody follows: each write is visible at once, and stays without a commit
  append,  ///< the same, after the old contents
};

struct OutputOptions {
  WriteMode mode = WriteMode::atomic;
  bool is_private = false;  ///< mode 600. Otherwise a file keeps its permissions, and a new one follows the umask
};

/// Pipes and devices are written directly, and their reader may stop reading early. The constructor, flush() and
/// commit() throw BadInput, with the path and the reason.
class OutputFile {
 public:
  OutputFile(const std::filesystem::path& path, OutputKind kind, OutputOptions options = {});

  /// Never throws BadInput: the next flush() or commit() reports an error.
  void write(std::string_view text);
  void flush();
  /// Syncs the file, and puts it in place. Only a file that is not atomic may be written again afterward.
  void commit();

  /// For a writer that needs pwrite() or ftruncate().
  [[nodiscard]] int descriptor() const { return temporary_ ? temporary_->descriptor() : direct_.number(); }

 private:
  void write_buffer();

  Destination destination_;
  OutputOptions options_;
  std::optional<TemporaryOutput> temporary_;
  Descriptor direct_;  // open if there is no temporary file
  std::string buffer_;
  int error_ = 0;  // errno of the first failed write
};

/// Writes a whole file. Throws BadInput.
void write_output(const std::filesystem::path& path, OutputKind kind, std::string_view text,
                  OutputOptions options = {});

}  // namespace orrery::tools
