// Reads whole files and pipes, within a limit on their size.
#pragma once

#include <cstddef>
#include <filesystem>
#include <istream>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "tools/base/console/descriptor.hpp"

namespace orrery::tools {

/// The size limit for scenarios and reports.
inline constexpr std::size_t most_bytes = 100'000'000;

/// The bytes of a file, or why there are none.
struct ReadBytes {
  std::optional<std::string> bytes;
  std::string why_not;  ///< `no such file`, `is a directory` ...: follows the file name in errors; empty on success
};

/// Reads a file, or a pipe such as `<(zcat FILE)`, to its end. A pipe's contents are cached for later reads. Rejects
/// devices, which may never end, pipes without a writer, and input larger than `most` bytes, of which it reads no more
/// than that.
[[nodiscard]] ReadBytes read_bytes(const std::filesystem::path& path, std::size_t most = most_bytes);

/// The contents of the pipes that have been read, by path; `-` is standard input. A restarted command needs them again.
[[nodiscard]] std::map<std::string, std::string_view> consumed_pipes();
/// Adds what was read from standard input to consumed_pipes().
void note_standard_input(std::string bytes);

/// The first `most` bytes of a file or a pipe; empty: it can't be read.
[[nodiscard]] std::string read_beginning(const std::filesystem::path& path, std::size_t most);

/// Registers a file that is read in chunks with largest_read().
void note_read(const std::string& name, std::size_t bytes);

/// The largest file or stream read so far, for out-of-memory errors: `history.edn (149 MB)`. Empty if there was none.
[[nodiscard]] std::string largest_read();

/// Like read_bytes(), but returns nothing on failure.
[[nodiscard]] std::optional<std::string> read_file(const std::filesystem::path& path);

/// Reads the whole stream, but stops soon after `most` bytes. The caller detects oversized input by the result's size.
[[nodiscard]] std::string read_stream(std::istream& in, std::size_t most = most_bytes);

/// The most similar name next to a missing file, for "did you mean". Empty if none is similar.
[[nodiscard]] std::string nearest_file(const std::filesystem::path& path);

}  // namespace orrery::tools
