// Turns the bytes of a file into text. Parsers see only UTF-8 with lines that end in \n.
#pragma once

#include <cstddef>
#include <filesystem>
#include <istream>
#include <string>
#include <string_view>

#include "tools/base/input/files.hpp"

namespace orrery::tools {

struct PlainText {
  std::string text;     ///< despite an error, what a truncated file or one with invalid UTF-8 contains
  std::string why_not;  ///< the error, which follows the file name in a message; empty on success
};

[[nodiscard]] bool is_gzip(std::string_view bytes);

/// Decompresses gzip, converts UTF-16 that has a byte order mark, removes the mark, and turns \r\n and \r into \n. The
/// result must be UTF-8, and decompress to at most `most` bytes. O(size), and plain text is not copied.
[[nodiscard]] PlainText plain_text(std::string bytes, std::size_t most);

/// The same for a regular file. why_not also reports read errors.
[[nodiscard]] PlainText read_plain(const std::filesystem::path& path, std::size_t most = most_bytes);

/// The text of the file that an argument names, or of `in` for `-`. `place` is the real path, if it differs from the
/// name. Throws BadInput if the file is unreadable, not UTF-8, truncated or larger than `most` bytes. Suggests a
/// similar name for a missing file.
[[nodiscard]] std::string plain_input(std::istream& in, const std::string& file, std::size_t most = most_bytes,
                                      const std::filesystem::path& place = {});

}  // namespace orrery::tools
