// gzread() would need a file descriptor, which standard input and cached pipes do not have here. iconv() would load its
// UTF-16 module at run time, which the statically linked program cannot do.
#include "tools/base/input/plain_text.hpp"

#include <algorithm>
#include <locale>
#include <memory>
#include <new>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <zlib.h>

#include "sim/scenario/source_text.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/command_inputs.hpp"

namespace orrery::tools {
namespace {

std::size_t line_of(std::string_view text, std::size_t at) {
  return 1 + static_cast<std::size_t>(std::ranges::count(text.substr(0, at), '\n'));
}

/// Inflates all members of a gzip file. Ignores padding after the last one.
PlainText from_gzip(std::string_view bytes, std::size_t most) {
  constexpr int gzip_only = 16 + MAX_WBITS;
  z_stream stream{};
  if (inflateInit2(&stream, gzip_only) != Z_OK) throw std::bad_alloc();
  const std::unique_ptr<z_stream, int (*)(z_stream*)> owner(&stream, inflateEnd);
  std::string text;
  std::string part(std::size_t{1} << 16, '\0');
  while (text.size() <= most) {
    const std::size_t offered = std::min(bytes.size(), part.size());
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));  // zlib only reads it
    stream.avail_in = static_cast<uInt>(offered);
    stream.next_out = reinterpret_cast<Bytef*>(part.data());
    stream.avail_out = static_cast<uInt>(part.size());
    const int status = inflate(&stream, Z_NO_FLUSH);
    bytes.remove_prefix(offered - stream.avail_in);
    text.append(part.data(), part.size() - stream.avail_out);
    if (status == Z_BUF_ERROR) return {std::move(text), "is a truncated gzip file; compress or copy it again"};
    if (status != Z_OK && status != Z_STREAM_END) return {"", "is a corrupt gzip file; compress or copy it again"};
    if (status == Z_OK || text.size() > most) continue;
    if (!is_gzip(bytes)) return {std::move(text), ""};
    inflateReset(&stream);
  }
  return {"", fmt::format("decompresses to more than {} bytes", most)};
}

/// REQUIRES: `bytes` starts with a byte order mark, which the result keeps.
PlainText from_utf16(std::string_view bytes) {
  const std::size_t high = bytes.starts_with('\xfe') ? 0 : 1;
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(bytes[at]); };
  std::u16string units(bytes.size() / 2, u'\0');
  for (std::size_t i = 0; i < units.size(); ++i)
    units[i] = static_cast<char16_t>(byte(2 * i + high) << 8 | byte(2 * i + 1 - high));
  std::string text(3 * units.size(), '\0');
  auto* const begin = reinterpret_cast<char8_t*>(text.data());
  char8_t* written = nullptr;
  const char16_t* read = nullptr;
  std::mbstate_t state{};
  std::use_facet<std::codecvt<char16_t, char8_t, std::mbstate_t>>(std::locale::classic())
      .out(state, units.data(), units.data() + units.size(), read, begin, begin + text.size(), written);
  text.resize(static_cast<std::size_t>(written - begin));
  if (2 * static_cast<std::size_t>(read - units.data()) == bytes.size()) return {std::move(text), ""};
  std::string why = fmt::format("line {}: the UTF-16 text is truncated or invalid", line_of(text, text.size()));
  return {std::move(text), std::move(why)};
}

/// Converts \r\n and \r to \n in place.
void plain_line_ends(std::string& text) {
  std::size_t to = text.find('\r');
  if (to == std::string::npos) return;
  for (std::size_t from = to; from < text.size(); ++from)
    if (text[from] != '\r')
      text[to++] = text[from];
    else if (text[from + 1] != '\n')
      text[to++] = '\n';
  text.resize(to);
}

}  // namespace

bool is_gzip(std::string_view bytes) { return bytes.starts_with("\x1f\x8b"); }

PlainText plain_text(std::string bytes, std::size_t most) {
  PlainText plain = is_gzip(bytes) ? from_gzip(bytes, most) : PlainText{std::move(bytes), ""};
  std::string& text = plain.text;
  if (text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff")) {
    PlainText converted = from_utf16(text);
    text = std::move(converted.text);
    if (plain.why_not.empty()) plain.why_not = std::move(converted.why_not);
  }
  if (text.starts_with(scenario::byte_order_mark)) text.erase(0, scenario::byte_order_mark.size());
  plain_line_ends(text);
  if (!plain.why_not.empty()) return plain;
  // A log may contain NUL bytes after a power failure, but a binary file has them near its start.
  constexpr std::size_t start = 8000;
  if (const std::size_t zero = std::string_view(text).substr(0, start).find('\0'); zero != std::string::npos)
    return {"", fmt::format("line {} contains a NUL byte; expected plain text in UTF-8", line_of(text, zero))};
  if (const std::optional<std::size_t> at = scenario::first_invalid_utf8(text)) {
    const scenario::Place place = scenario::SourceCursor(text).place_of_byte(*at);
    plain.why_not = fmt::format("line {}, column {}: the byte {:02X} is not valid UTF-8; save the file as UTF-8",
                                place.line, place.column, static_cast<unsigned char>(text[*at]));
  }
  return plain;
}

PlainText read_plain(const std::filesystem::path& path, std::size_t most) {
  ReadBytes read = read_bytes(path, most);
  if (!read.bytes) return {"", std::move(read.why_not)};
  return plain_text(*std::move(read.bytes), most);
}

std::string plain_input(std::istream& in, const std::string& file, std::size_t most,
                        const std::filesystem::path& place) {
  const bool is_stream = file == "-";
  const std::string name = is_stream ? "standard input" : file;
  std::string bytes = is_stream ? read_stream(in, most) : "";
  if (bytes.size() > most) throw BadInput(fmt::format("{}: is larger than {} bytes", name, most));
  const std::filesystem::path path = place.empty() ? std::filesystem::path(file) : place;
  if (!is_stream) note_command_input(path);
  PlainText plain = is_stream ? plain_text(std::move(bytes), most) : read_plain(path, most);
  if (!plain.why_not.empty()) {
    const std::string meant = plain.why_not == "no such file" ? nearest_file(file) : "";
    throw BadInput(fmt::format("{}: {}{}", name, plain.why_not,
                               meant.empty() ? "" : fmt::format("; did you mean \"{}\"?", meant)));
  }
  return std::move(plain.text);
}

}  // namespace orrery::tools
