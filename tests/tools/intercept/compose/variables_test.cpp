// Variables, by the rules of https://github.com/compose-spec/compose-spec/blob/main/12-interpolation.md.
#include "tools/base/input/variables.hpp"

#include <cstdlib>
#include <optional>
#include <string>
#include <utility>

#include <doctest/doctest.h>

#include "tools/base/console/failure.hpp"

namespace orrery::tools::variables_test {
namespace {

TEST_CASE("a variable expands to its value, its default or its alternative") {
  Variables variables(false);
  variables.add({{"SET", "1"}, {"EMPTY", ""}, {"NOT", std::nullopt}});
  for (const auto& [text, filled] : {std::pair{"$SET${SET}x", "11x"},
                                     {"${NOT-a}${NOT:-b}", "ab"},
                                     {"${EMPTY-a}${EMPTY:-b}", "b"},
                                     {"${SET+a}${EMPTY+b}${EMPTY:+c}${NOT+d}", "ab"},
                                     {"${NOT:-${EMPTY:-{\"a\": {}}}}", "{\"a\": {}}"},
                                     {"${SET:-${NOT?never asked}}", "1"},
                                     {"$$SET $${SET} 5$ $5 $", "$SET ${SET} 5$ $5 $"}}) {
    CHECK(variables.filled_in(text) == filled);
  }
  CHECK(variables.unset().empty());
  CHECK(variables.filled_in("$NOT") == "");
  CHECK(variables.unset().contains("NOT"));
  CHECK_THROWS_WITH_AS(static_cast<void>(variables.filled_in("${NOT?say $SET}")), "NOT is not set: say 1", BadText);
  for (const char* bad : {"${}", "${SET", "${SET!x}", "${SET:}", "${5}"})
    CHECK_THROWS_AS(static_cast<void>(variables.filled_in(bad)), BadText);
}

TEST_CASE("the environment overrides a file") {
  setenv("ORRERY_TEST_OF_VARIABLES", "outside", 1);
  Variables variables;
  variables.add({{"ORRERY_TEST_OF_VARIABLES", "file"}});
  CHECK(variables.filled_in("$ORRERY_TEST_OF_VARIABLES") == "outside");
  unsetenv("ORRERY_TEST_OF_VARIABLES");
  CHECK(variables.filled_in("$ORRERY_TEST_OF_VARIABLES") == "file");
}

TEST_CASE("a .env file has quotes, comments and variables") {
  const EnvVariables read = read_env("x.env", R"(# comment
PLAIN=a b # comment
HASH=a#b
export QUOTED="x\t\"y\" $PLAIN \$PLAIN" # comment
LITERAL='it\'s $PLAIN'
LINES="one
two"
EMPTY=
OUTSIDE
)",
                                     Variables(false));
  CHECK(read == EnvVariables{{"PLAIN", "a b"},
                             {"HASH", "a#b"},
                             {"QUOTED", "x\t\"y\" a b $PLAIN"},
                             {"LITERAL", "it's $PLAIN"},
                             {"LINES", "one\ntwo"},
                             {"EMPTY", ""},
                             {"OUTSIDE", std::nullopt}});
  for (const auto& [text, error] : {std::pair{"A=1\n\nnot this=1", "x.env:3: expected NAME=VALUE"},
                                    {"A=\"1\nB=2", "x.env:1: the \" of this value is not closed"},
                                    {"A='1' 2", "x.env:1: unexpected text after the closing quote"}})
    CHECK_THROWS_WITH_AS(static_cast<void>(read_env("x.env", text, Variables(false))), error, BadInput);
}

}  // namespace
}  // namespace orrery::tools::variables_test
