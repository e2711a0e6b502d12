// Arguments reach the program unchanged through the shell, even if they contain shell metacharacters.
#include "tools/base/input/shell_words.hpp"

#include <array>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace orrery::tools::shell_words_test {
namespace {

using Words = std::vector<std::string>;

std::string said_by_shell(const std::string& command) {
  std::FILE* const shell = popen(command.c_str(), "r");  // NOLINT(bugprone-command-processor): the oracle
  REQUIRE(shell != nullptr);
  std::string said;
  std::array<char, 4096> part{};
  for (std::size_t size = 0; (size = std::fread(part.data(), 1, part.size(), shell)) > 0;)
    said.append(part.data(), size);
  CHECK(pclose(shell) == 0);
  return said;
}

TEST_CASE("quoted words pass through a shell unchanged") {
  for (const std::string_view word :
       {"",        " ",       "a b",          "it's", "'",    "''",   "\"q\"", "$HOME", "$$",     "`id`",
        "$(id)",   "${X:-1}", "\\",           "\\n",  "a\nb", "\t",   "*",     "~",     "#x",     "-n",
        "é",       "!x",      "a;b&&c|d>e<f", "%s",   "x=y",  "\x01", "{a,b}", "[a-z]", "{node}", "{ip}",
        "{ip:n2}", "{cwd}/x", "{{node}}",     "a{cwd"}) {
    CAPTURE(word);
    CHECK(said_by_shell("printf %s " + quoted_word(word)) == word);
  }
}

TEST_CASE("placeholders of a node's command are not expanded in user-supplied words") {
  for (const std::string_view word : {"{node}", "{ip}", "{ip:n2}", "{cwd}/x", "{{node}}"})
    for (const std::string_view mark : {"{node}", "{ip}", "{ip:", "{cwd}"})
      CHECK(quoted_word(word).find(mark) == std::string::npos);
}

TEST_CASE("names and paths are replaced where they stand alone, the longest first") {
  const std::array<Replacement, 3> places{{{"/data", "\"$PWD\"/data"}, {"/data/old", "old"}, {"my-db", "my_db"}}};
  CHECK(quoted_word("--dir=/data/x", places) == "--dir=\"$PWD\"/data/x");
  CHECK(quoted_word("/data/old/x", places) == "old/x");
  CHECK(quoted_word("http://my-db:80/my-db", places) == "http://my_db:80/my-db");
  CHECK(quoted_word("my-db,my-db", places) == "my_db,my_db");
  for (const char* other : {"/var/data", "/database", "/data.txt", "my-db2", "not-my-db", "/etc/my-db/x", "my-db.conf"})
    CHECK(quoted_word(other, places) == other);
}

TEST_CASE("a string is split into words as docker compose does it") {
  CHECK(words_in("redis-server --save ''  \"a b\"'c' d\\ e\n") == Words{"redis-server", "--save", "", "a bc", "d e"});
  CHECK(words_in("  ").empty());
  CHECK(words_in("sh -c 'a && b'") == Words{"sh", "-c", "a && b"});
  for (const char* bad : {"a 'b", "a && b", "a > b", "a \\"})
    CHECK_THROWS_AS(static_cast<void>(words_in(bad)), BadText);
}

}  // namespace
}  // namespace orrery::tools::shell_words_test
