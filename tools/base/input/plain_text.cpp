// Encodings can be nested, such as UTF-16 inside gzip, so layers are removed until none is left.
#include "tools/base/input/plain_text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <utility>

#include <fmt/format.h>
#include <zlib.h>

#include "sim/scenario/json_trouble.hpp"
#include "sim/scenario/source_text.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/command_inputs.hpp"

namespace orrery::tools {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view gzip_mark = "\x1f\x8b"sv;
constexpr std::string_view utf8_mark = "\xef\xbb\xbf"sv;

struct ForeignKind {
  std::size_t at;
  std::string_view mark;
  std::string_view what;
};
/// Binary formats that users mistake for text files.
constexpr std::array foreign_kinds{
    ForeignKind{0, "PK\x03\x04"sv, "is a zip archive; unpack it first"},
    ForeignKind{0, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"sv,
                "is an old Excel or Word file; save the column or text that you need as plain text or CSV"},
    ForeignKind{0, "{\\rtf"sv, "is formatted text (RTF); save it as plain text"},
    ForeignKind{0, "SQLite format 3"sv, "is an SQLite database, not a text file"},
    ForeignKind{0, "7z\xbc\xaf\x27\x1c"sv, "is a 7z archive; unpack it first"},
    ForeignKind{257, "ustar"sv, "is a tar archive; unpack it first"},
    ForeignKind{0, "\x28\xb5\x2f\xfd"sv,
                "is compressed with zstd; decompress it first, or use gzip, which is supported"},
    ForeignKind{0, "\xfd\x37zXZ\0"sv, "is compressed with xz; decompress it first, or use gzip, which is supported"},
    ForeignKind{0, "BZh\x39\x31\x41\x59\x26\x53\x59"sv,
                "is compressed with bzip2; decompress it first, or use gzip, which is supported"},
    ForeignKind{0, "%PDF-"sv, "is a PDF document, not a text file"},
    ForeignKind{0, "\x89PNG\r\n"sv, "is an image, not a text file"},
};

/// Recognizes office files, which are zip archives for which "unpack it" is bad advice. Member names and the
/// OpenDocument type are stored uncompressed.
std::string_view office_file(std::string_view bytes) {
  if (!bytes.starts_with("PK\x03\x04"sv)) return "";
  const auto names = [&](std::string_view part) { return bytes.contains(part); };
  if (names("xl/workbook.") || names("application/vnd.oasis.opendocument.spreadsheet"))
    return "is an Excel or LibreOffice workbook; save the column or sheet that you need as plain text or CSV";
  if (names("word/document.xml") || names("application/vnd.oasis.opendocument.text"))
    return "is a Word or LibreOffice document; save it as plain text";
  return "";
}

/// Inflates all members of a gzip file, one after the other.
class Gunzip {
 public:
  explicit Gunzip(std::string_view packed) : rest_(packed) {
    constexpr int gzip_only = 16 + MAX_WBITS;
    ready_ = inflateInit2(&stream_, gzip_only) == Z_OK;
  }
  Gunzip(const Gunzip&) = delete;
  Gunzip& operator=(const Gunzip&) = delete;
  ~Gunzip() {
    if (ready_) inflateEnd(&stream_);
  }

  PlainText run(std::size_t most) {
    PlainText result;
    std::string part(std::size_t{1} << 16, '\0');
    while (ready_) {
      feed();
      stream_.next_out = reinterpret_cast<Bytef*>(part.data());
      stream_.avail_out = static_cast<uInt>(part.size());
      const int status = inflate(&stream_, Z_NO_FLUSH);
      result.text.append(part.data(), part.size() - stream_.avail_out);
      if (result.text.size() > most) return refused(fmt::format("decompresses to more than {} bytes", most));
      if (status == Z_STREAM_END) {
        if (!next_member()) return result;
      } else if (status == Z_BUF_ERROR) {
        result.cut = true;
        return result;
      } else if (status != Z_OK) {
        break;
      }
    }
    return refused("is a corrupt gzip file; compress or copy it again");
  }

 private:
  static PlainText refused(std::string why) { return {"", std::move(why), false}; }

  /// Supplies the input in chunks, because zlib's input length has only 32 bits.
  void feed() {
    if (stream_.avail_in > 0) return;
    const std::size_t next = std::min<std::size_t>(rest_.size(), std::numeric_limits<std::uint32_t>::max());
    stream_.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(rest_.data()));  // zlib only reads it
    stream_.avail_in = static_cast<uInt>(next);
    rest_.remove_prefix(next);
  }

  /// Whether another gzip member follows. Trailing padding does not count.
  bool next_member() {
    feed();
    return stream_.avail_in > 1 && stream_.next_in[0] == 0x1f && stream_.next_in[1] == 0x8b &&
           inflateReset(&stream_) == Z_OK;
  }

  std::string_view rest_;
  z_stream stream_{};
  bool ready_ = false;
};

PlainText from_utf16(std::string_view bytes) {
  const bool marked = bytes.starts_with("\xff\xfe"sv) || bytes.starts_with("\xfe\xff"sv);
  const bool big_end_first = marked ? bytes[0] == '\xfe' : bytes[0] == '\0';
  if (marked) bytes.remove_prefix(2);
  const auto unit = [&](std::size_t at) {
    const auto first = static_cast<unsigned char>(bytes[at]);
    const auto second = static_cast<unsigned char>(bytes[at + 1]);
    return static_cast<std::uint32_t>(big_end_first ? first << 8 | second : second << 8 | first);
  };
  PlainText result;
  result.text.reserve(bytes.size() / 2);
  constexpr std::uint32_t unknown_letter = 0xfffd;  // replaces an unpaired surrogate
  std::size_t at = 0;
  for (; at + 1 < bytes.size(); at += 2) {
    std::uint32_t letter = unit(at);
    if (letter >= 0xd800 && letter < 0xe000) {
      const std::uint32_t low = letter < 0xdc00 && at + 3 < bytes.size() ? unit(at + 2) : 0;
      const bool is_pair = low >= 0xdc00 && low < 0xe000;
      letter = is_pair ? 0x10000 + ((letter - 0xd800) << 10) + (low - 0xdc00) : unknown_letter;
      if (is_pair) at += 2;
    }
    scenario::append_utf8(result.text, letter);
  }
  result.cut = at < bytes.size();
  return result;
}

/// Converts \r\n and \r to \n in place, and also the \r\r\n that results from converting a file twice.
void plain_line_ends(std::string& text) {
  std::size_t from = text.find('\r');
  if (from == std::string::npos) return;
  std::size_t to = from;
  while (from < text.size()) {
    if (text[from] == '\r') {
      const std::size_t behind = std::min(text.find_first_not_of('\r', from), text.size());
      if (behind < text.size() && text[behind] == '\n') from = behind;
      text[to++] = '\n';
      ++from;
    } else {
      text[to++] = text[from++];
    }
  }
  text.resize(to);
}

std::size_t line_of(std::string_view text, std::size_t at) {
  const std::string_view before = text.substr(0, at);
  return 1 + static_cast<std::size_t>(std::ranges::count(before, '\n'));
}

}  // namespace

PlainText plain_text(std::string bytes, std::size_t most) {
  PlainText plain{std::move(bytes), "", false};
  const auto unwrap = [&](PlainText inner) {
    inner.cut = inner.cut || plain.cut;
    plain = std::move(inner);
  };
  constexpr int most_layers = 4;
  for (int layer = 0; layer < most_layers && plain.text.starts_with(gzip_mark); ++layer)
    unwrap(Gunzip(plain.text).run(most));
  if (!plain.why_not.empty()) return plain;
  const auto refused = [](std::string why) { return PlainText{"", std::move(why), false}; };
  if (const std::string_view office = office_file(plain.text); !office.empty()) return refused(std::string(office));
  for (const ForeignKind& kind : foreign_kinds)
    if (plain.text.size() > kind.at && std::string_view(plain.text).substr(kind.at).starts_with(kind.mark))
      return refused(std::string(kind.what));
  const std::string_view encoding = scenario::other_encoding(plain.text);
  if (encoding == "UTF-32") return refused("looks like UTF-32; save it as UTF-8");
  if (encoding == "UTF-16") unwrap(from_utf16(plain.text));
  if (plain.text.starts_with(utf8_mark)) plain.text.erase(0, utf8_mark.size());
  plain_line_ends(plain.text);
  // A log may contain NUL bytes after a power failure, but a binary file has them near its start.
  constexpr std::size_t start = 8000;
  if (const std::size_t zero = std::string_view(plain.text).substr(0, start).find('\0'); zero != std::string::npos)
    return refused(fmt::format("is not a text file: line {} contains a NUL byte", line_of(plain.text, zero)));
  return plain;
}

PlainText read_plain(const std::filesystem::path& path, std::size_t most) {
  ReadBytes read = read_bytes(path, most);
  if (!read.bytes) return {"", std::move(read.why_not), false};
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
  if (plain.cut)
    throw BadInput(fmt::format("{}: the file is truncated (line {})", name, line_of(plain.text, plain.text.size())));
  return std::move(plain.text);
}

std::optional<std::string> foreign_letter(std::string_view text) {
  const std::optional<std::size_t> at = scenario::first_invalid_utf8(text);
  if (!at) return std::nullopt;
  return fmt::format(
      "line {}: the byte {:02X} is not valid UTF-8; the file may use a Windows code page: save it as UTF-8",
      line_of(text, *at), static_cast<unsigned char>(text[*at]));
}

}  // namespace orrery::tools
