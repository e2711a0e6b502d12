// A directory that a command writes again and again, and that may also hold files of the user's. Its record,
// `.orrery-files`, lists each file that Orrery wrote there, with its size and time. Only those are removed, and one
// that the user has edited, or an earlier saved failure, is moved to `.earlier/DIGEST/` before it is replaced.
#pragma once

#include <filesystem>
#include <map>
#include <string>

namespace orrery::tools {

/// While this object lives, every OutputFile below its directory is recorded, also in nested commands and in forked
/// processes. Its functions throw BadInput.
class OutputDirectory {
 public:
  /// Creates nothing.
  explicit OutputDirectory(const std::filesystem::path& path);
  OutputDirectory(const OutputDirectory&) = delete;
  OutputDirectory& operator=(const OutputDirectory&) = delete;
  ~OutputDirectory();

  /// The most recent of the live objects, if this file is below its directory; otherwise null.
  [[nodiscard]] static const OutputDirectory* holding(const std::filesystem::path& file);

  [[nodiscard]] bool lists(const std::filesystem::path& file) const;
  /// Lists the file that is open as `descriptor`, and is or will be at this path.
  void record(const std::filesystem::path& file, int descriptor) const;
  /// Lists a file from a version of Orrery that kept no record. It counts as edited, so it is never deleted.
  void adopt(const std::filesystem::path& file);

  /// Moves the file to `.earlier/DIGEST/`; a saved failure takes its manifest and diagram along.
  void move_aside(const std::filesystem::path& file) const;
  /// Moves the file aside if the user has edited it, or if it is a saved failure from before this object was created.
  void preserve(const std::filesystem::path& file) const;
  /// Removes the listed files and the record. Edited files are moved aside.
  void clear();

 private:
  using Stamps = std::map<std::string, std::string>;  // relative path -> size and time

  [[nodiscard]] std::string name_of(const std::filesystem::path& file) const;
  [[nodiscard]] Stamps read_record() const;

  std::filesystem::path path_;    // canonical
  const OutputDirectory* outer_;  // the one that was most recent before
  Stamps earlier_;                // as it was before this object, with the adopted files
};

}  // namespace orrery::tools
