// Tests the common reader for text files: the encoding does not affect the result, and anything but text is refused.
#include "tools/base/input/plain_text.hpp"

#include <sstream>
#include <string>
#include <string_view>

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/base/input/name_list.hpp"
#include "tools/base/input/nodes.hpp"

namespace orrery::tools::plain_text_test {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t most = 1'000'000;
constexpr std::string_view two_lines = "user:1\nuser:2\n";
/// `printf 'user:1\nuser:2\n' | gzip -n`, GNU gzip 1.12.
constexpr std::string_view gzipped =
    "\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03\x2b\x2d\x4e\x2d\xb2\x32\xe4\x2a\x05\x51\x46\x5c\x00\xc7\x53\xf6"
    "\xfe\x0e\x00\x00\x00"sv;

std::string text_of(std::string_view bytes) {
  const PlainText plain = plain_text(std::string(bytes), most);
  return plain.why_not.empty() ? plain.text : "refused: " + plain.why_not;
}

/// As Windows writes it: two bytes for each ASCII letter, the low one first.
std::string utf16(std::string_view ascii, bool high_first = false) {
  std::string bytes;
  for (const char letter : ascii) {
    if (high_first) bytes.push_back('\0');
    bytes.push_back(letter);
    if (!high_first) bytes.push_back('\0');
  }
  return bytes;
}

TEST_CASE("text reads the same after a Windows editor, PowerShell or gzip") {
  CHECK(text_of(two_lines) == two_lines);
  CHECK(text_of("\xef\xbb\xbfuser:1\nuser:2\n") == two_lines);
  CHECK(text_of("user:1\r\nuser:2\r\n") == two_lines);
  CHECK(text_of("user:1\ruser:2\r") == two_lines);
  CHECK(text_of("\xff\xfe" + utf16("user:1\r\nuser:2\r\n")) == two_lines);
  CHECK(text_of("\xfe\xff" + utf16(two_lines, true)) == two_lines);
  CHECK(text_of(gzipped) == two_lines);
  CHECK(text_of(std::string(gzipped) + std::string(gzipped)) == std::string(two_lines) + std::string(two_lines));
  CHECK(text_of(std::string(gzipped) + std::string(512, '\0')) == two_lines);
}

TEST_CASE("UTF-16 surrogate pairs are decoded") {
  // U+1F600 is D83D DE00 (Unicode 15, table 3-5), F0 9F 98 80 in UTF-8.
  CHECK(text_of("\xfe\xff\0a\xd8\x3d\xde\x00\0\n"sv) == "a\xf0\x9f\x98\x80\n");
  CHECK(text_of("\xff\xfe\xe9\x00\xac\x20"sv) == "\xc3\xa9\xe2\x82\xac");  // é€
  for (const std::string_view bad : {"\xfe\xff\xd8\x3d\0a"sv, "\xfe\xff\xd8\x3d"sv, "\xfe\xff\0a\0"sv})
    CHECK(text_of(bad) == "refused: line 1: the UTF-16 text is truncated or invalid");
}

TEST_CASE("a truncated gzip file is an error") {
  const Folder folder;
  std::istringstream none;
  for (std::size_t size = 2; size < gzipped.size(); ++size) {
    const std::string file = folder.write("half.gz", gzipped.substr(0, size));
    CHECK_THROWS_WITH((void)plain_input(none, file), doctest::Contains("half.gz: is a truncated gzip file"));
  }
}

TEST_CASE("input that is not UTF-8 text is refused with the place") {
  CHECK(text_of("a\nb\0\xffqqqqq"sv) == "refused: line 2 contains a NUL byte; expected plain text in UTF-8");
  CHECK(text_of(utf16(two_lines)) == "refused: line 1 contains a NUL byte; expected plain text in UTF-8");
  CHECK(text_of("a long first line\nm\xfcller\n") ==
        "refused: line 2, column 2: the byte FC is not valid UTF-8; save the file as UTF-8");
  CHECK(text_of("m\xc3\xbcller \xef\xbf\xbd") == "m\xc3\xbcller \xef\xbf\xbd");
  std::string damaged(gzipped);
  damaged[12] = '\x7f';
  CHECK(text_of(damaged) == "refused: is a corrupt gzip file; compress or copy it again");
  CHECK(plain_text(std::string(gzipped), 5).why_not == "decompresses to more than 5 bytes");
}

TEST_CASE("a list of nodes in every supported format") {
  const std::vector<std::string> abc{"a", "b", "c"};
  for (const std::string_view text :
       {"a,b,c", "a, b, c", "a;b;c", "a\nb\nc\n", " a\n\n b\n c \n\n", "a,\nb,\nc", "[\"a\", \"b\", \"c\"]",
        "[\n  \"a\",\n  \"b\",\n  \"c\"\n]\n", "\"a\",\"b\",\"c\"", "'a'\n'b'\n'c'", "['a', 'b', 'c']"}) {
    CAPTURE(text);
    CHECK(names_in(text) == abc);
  }
  CHECK(names_in("[1, 2.50]") == std::vector<std::string>{"1", "2.50"});
  CHECK(names_in("[::1]:80,[::2]:80") == std::vector<std::string>{"[::1]:80", "[::2]:80"});
  CHECK(names_in("a,,b") == std::vector<std::string>{"a", "", "b"});
  CHECK(names_in("").empty());
}

TEST_CASE("keys may contain anything, and ambiguous ones are reported") {
  const std::vector<std::string> two{"user:1", "user:2"};
  struct Row {
    std::string_view text;
    std::size_t notes;
  };
  for (const Row& row :
       {Row{"user:1\nuser:2", 0}, Row{"user:1\n\nuser:2\n\n  \n", 0}, Row{"[\"user:1\",\n\"user:2\"]", 0},
        Row{"user:1 \nuser:2 \n", 1}, Row{"\"user:1\"\n\"user:2\"\n", 1}}) {
    CAPTURE(row.text);
    const KeyList list = keys_in(row.text);
    CHECK(list.keys == two);
    CHECK(list.notes.size() == row.notes);
  }
  CHECK(keys_in("Smith, John\n").keys == std::vector<std::string>{"Smith, John"});
  CHECK(keys_in("a;b;c").notes.size() == 1);
  CHECK(keys_in("a,1\nb,2\n").keys == std::vector<std::string>{"a,1", "b,2"});
  CHECK(keys_in("a,1\nb,2\n").notes.size() == 1);
  CHECK(keys_in("a,1\nb\n\"c\"\n").keys == std::vector<std::string>{"a,1", "b", "\"c\""});
}

}  // namespace
}  // namespace orrery::tools::plain_text_test
