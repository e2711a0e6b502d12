// Turns payloads, which can be any bytes, into one line of valid UTF-8 that is safe to show.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace orrery::traffic {

/// The maximum length of a decoded message, in bytes. The rest is replaced by an ellipsis.
inline constexpr std::size_t text_size_max = 16'384;
inline constexpr std::string_view ellipsis = "\xE2\x80\xA6";

/// Writes control characters, invisible formatting characters and invalid UTF-8 as `\n` or `\xff`.
[[nodiscard]] std::string escaped(std::string_view bytes);

/// The escaped text without trailing whitespace, or `312 bytes` if the payload is mostly binary.
[[nodiscard]] std::string text_or_size(std::string_view bytes);

/// The runs of printable characters in a binary payload, each in quotes, like strings(1).
[[nodiscard]] std::string strings_in(std::string_view bytes);

/// Replaces each run of whitespace with one space, and removes it from both ends.
[[nodiscard]] std::string on_one_line(std::string_view text);

/// At most `size` bytes of UTF-8 text, followed by an ellipsis if there were more.
[[nodiscard]] std::string truncated(std::string_view text, std::size_t size);

/// Appends `part`, after `separator` unless `text` is empty. Ignores empty parts, and stops at text_size_max.
void append_part(std::string& text, std::string_view separator, std::string_view part);

/// The big-endian number of `size` bytes at `offset`. Bytes beyond the end count as 0. REQUIRES: size <= 4.
[[nodiscard]] std::uint32_t big_endian(std::string_view bytes, std::size_t offset, std::size_t size);

/// What follows the first `count` bytes; empty if there are no more.
[[nodiscard]] inline std::string_view after(std::string_view bytes, std::size_t count) {
  return count < bytes.size() ? bytes.substr(count) : std::string_view();
}

}  // namespace orrery::traffic
