// What a person reads when a file is no JSON: our own words, at the place where it stops fitting, with what was
// probably forgotten.
#include "sim/scenario/json_trouble.hpp"

#include <string>
#include <string_view>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/json_document.hpp"

namespace orrery::scenario::json_trouble_test {
namespace {

using namespace std::string_view_literals;

std::string error_of(std::string_view text) {
  try {
    (void)read_json("x.json", text);
  } catch (const BadScenario& bad) {
    return bad.what();
  }
  return "read";
}

struct Row {
  std::string_view text;
  std::string_view error;
};

void check(std::initializer_list<Row> rows) {
  for (const Row& row : rows) {
    CAPTURE(std::string(row.text));
    CHECK(error_of(row.text) == row.error);
  }
}

}  // namespace

TEST_CASE("a comma that is missing or too many") {
  check({
      {"{\"a\": 1\n\n \"b\": 2}", "x.json:3:2: a comma is missing after line 1"},
      {"{\"a\": 1 \"b\": 2}", "x.json:1:9: a comma is missing before this"},
      {"[[1]\n[2]]", "x.json:2:1: a comma is missing after line 1"},
      {"{\"a\": 1,}", "x.json:1:8: trailing comma: nothing follows it"},
      {"{\"a\": [1, 2,\n]}", "x.json:1:12: trailing comma: nothing follows it"},
      {"[1,, 2]", "x.json:1:4: extra comma: there is no value before it"},
      {"{, \"a\": 1}", "x.json:1:2: extra comma: there is no member before it"},
      {"{\"a\": 1; \"b\": 2}", "x.json:1:8: expected a comma or }, found ;"},
  });
}

TEST_CASE("slips whose meaning is plain are told together, up to what leaves open how to read on") {
  check({
      {"{\n\"a\": {\"b\": 3,},\n\"c\": [\n  {\"d\": 1},\n],\n}",
       "x.json:2:13: trailing comma: nothing follows it\n"
       "x.json:4:11: trailing comma: nothing follows it\n"
       "x.json:5:2: trailing comma: nothing follows it"},
      {"{a: 'b', // why\n 'c': one of all, // and\n \"d\": True \"e\": .5}",
       "x.json:1:2: a key needs quotes: \"a\"\n"
       "x.json:1:5: a string needs double quotes: \"...\", not '...'\n"
       "x.json:1:10: JSON has no comments: add a \"//\": \"...\" member, which is ignored, or a "
       "\"note\"\n"
       "x.json:2:2: a string needs double quotes: \"...\", not '...'\n"
       "x.json:2:7: a string needs quotes: \"one\"\n"
       "x.json:3:7: True is not valid JSON; did you mean true?\n"
       "x.json:3:12: a comma is missing before this\n"
       "x.json:3:17: a number needs a digit before the decimal point; write 0.5"},
      {"{\"a\": [1,], \"b\" 2, \"c\": 3,}",
       "x.json:1:9: trailing comma: nothing follows it\n"
       "x.json:1:17: a colon is missing after the key \"b\""},
  });
  CHECK(json_troubles(std::string(100'000, ',')).size() == 1);
  CHECK(json_troubles("[" + std::string(100'000, ',')).size() == 20);
}

TEST_CASE("a bracket that is missing, too many or another") {
  check({
      {"{\"a\": [1,\n2", "x.json:2:2: the file ends, and the [ at line 1, column 7 is not closed: a ] is missing"},
      {"{\n  \"a\": {\n    \"b\": 1,\n  \"c\": 2\n}\n",
       "x.json:6:1: the file ends, and the { at line 1, column 1 is not closed: a } is missing; it probably belongs to "
       "the { at line 2, column 8, because the closing bracket on line 5 is indented differently"},
      {"[1}", "x.json:1:3: expected a ] for the [ at line 1, column 1, found }"},
      {"{\"a\": [1\n}", "x.json:2:1: expected a ] for the [ at line 1, column 7, found }"},
      {"{\"a\": 1]", "x.json:1:8: expected a } for the { at line 1, column 1, found ]"},
      {"{}\n]", "x.json:2:1: unmatched ]: all brackets are already closed"},
      {"{} {}", "x.json:1:4: unexpected text after the JSON value; a file holds exactly one value"},
      {",", "x.json:1:1: expected a JSON object, found ,"},
      {"{\"a\"", "x.json:1:5: the file ends, and the { at line 1, column 1 is not closed: a } is missing"},
  });
}

TEST_CASE("a text whose quotes are missing or others") {
  check({
      {"{\"a\": \"one,\n \"b\": 2}",
       "x.json:1:7: the string that starts here has no closing quote on its line (write a newline as \\n)"},
      {"{\"a\": \"one",
       "x.json:1:7: the file ends inside the string that starts here: it is truncated, or a closing quote is missing"},
      {"{\"a\": \"one, \"b\": 2}",
       "x.json:1:14: unexpected text after a closing quote: a quote is missing or extra, in or after the string at "
       "column 7 (inside a string, write \\\")"},
      {"{\"a: 1, \"b\": 2}",
       "x.json:1:10: unexpected text after a closing quote: a quote is missing or extra, in or after the string at "
       "column 2 (inside a string, write \\\")"},
      {"{'a': 1}", "x.json:1:2: a string needs double quotes: \"...\", not '...'"},
      {"{\"a\": 'b'}", "x.json:1:7: a string needs double quotes: \"...\", not '...'"},
      {"{a: 1}", "x.json:1:2: a key needs quotes: \"a\""},
      {"{\"a\": leader}", "x.json:1:7: a string needs quotes: \"leader\""},
      {"{\"a\": 5ms}", "x.json:1:7: a string needs quotes: \"5ms\""},
      {"{\"a\" 1}", "x.json:1:6: a colon is missing after the key \"a\""},
      {"{\"a\": }", "x.json:1:7: the value of \"a\" is missing"},
      {"{\"a\": \"b\tc\"}", "x.json:1:9: write a tab inside a string as \\t"},
      {"{\"a\": \"b\x01\"}", "x.json:1:9: write control character 1 inside a string as \\u0001"},
      {"{\"a\": \"\\x\"}",
       "x.json:1:8: invalid escape \\x; expected \\\" \\\\ \\/ \\b \\f \\n \\r \\t or \\u and four hex digits; write a "
       "backslash as \\\\"},
      {"{\"a\": \"\\u12\"}", "x.json:1:8: \\u needs four hex digits, such as \\u00e9"},
      {"{\"a\": \"\\ud800\"}",
       "x.json:1:8: unpaired surrogate: \\ud800..\\udbff and \\udc00..\\udfff must come in pairs"},
  });
}

TEST_CASE("a number or a word that JSON does not write so") {
  check({
      {"{\"a\": 01}", "x.json:1:7: a number cannot have leading zeros; write 1"},
      {"{\"a\": -007}", "x.json:1:7: a number cannot have leading zeros; write -7"},
      {"{\"a\": +1}", "x.json:1:7: a number cannot start with +; write 1"},
      {"{\"a\": .5}", "x.json:1:7: a number needs a digit before the decimal point; write 0.5"},
      {"{\"a\": 1.}", "x.json:1:7: a number needs a digit after the decimal point; write 1.0"},
      {"{\"a\": 1e}", "x.json:1:7: 1e is not a number"},
      {"{\"a\": 1e999}", "x.json:1:11: this number is too large"},
      {"{\"a\": True}", "x.json:1:7: True is not valid JSON; did you mean true?"},
      {"{\"a\": None}", "x.json:1:7: None is not valid JSON; did you mean null?"},
  });
}

TEST_CASE("a comment: the format has members for that") {
  const std::string words =
      "JSON has no comments: add a \"//\": \"...\" member, which is ignored, or a "
      "\"note\"";
  CHECK(error_of("// no\n{}") == "x.json:1:1: " + words);
  CHECK(error_of("{\"a\": 1, // one\n\"b\": 2}") == "x.json:1:10: " + words);
  CHECK(error_of("{\"a\": 1 /* one */}") == "x.json:1:9: " + words);
  CHECK(error_of("{\n# one\n\"b\": 2}") == "x.json:2:1: " + words);
}

TEST_CASE("of a file that a program wrote it is enough to know that it was cut off") {
  const std::string report = "{\n \"schema\": \"orrery.fuzz/1\",\n \"results\": [true, 17, \"a\\u00e9\"]\n}";
  for (std::size_t size = 1; size < report.size(); ++size) {
    const std::string cut = report.substr(0, size);
    CAPTURE(cut);
    if (cut.back() == ' ' || cut.back() == '\n') continue;  // the line before is the last that says something
    const int lines = size <= 2 ? 1 : size <= 30 ? 2 : 3;
    CHECK(why_no_json(cut) == "the file is truncated (line " + std::to_string(lines) + ")");
  }
  CHECK(why_no_json("") == "the file is empty");
  CHECK(why_no_json("{\"a\": 1\n\"b\": 2}") == "line 2, column 1: a comma is missing after line 1");
}

TEST_CASE("what is nested deeper than any file is no value, and has its words") {
  const auto nested = [](std::size_t depth) { return std::string(depth, '[') + std::string(depth, ']'); };
  CHECK(guarded_json(nested(json_depth_max)).is_array());
  CHECK(guarded_json(nested(json_depth_max + 1)).is_discarded());
  CHECK(guarded_json("{\"a\": \"" + std::string(5000, '[') + "\\\"{\"}").is_object());
  CHECK(why_no_json("\n" + nested(200'000)) == "line 2, column 1001: nested deeper than 1000 levels");
  CHECK(guarded_json("{").is_discarded());
}

TEST_CASE("an empty file") {
  check({
      {"", "x.json:1:1: the file is empty; expected a JSON object"},
      {" \n\t", "x.json:1:1: the file is empty; expected a JSON object"},
      {"\xEF\xBB\xBF", "x.json:1:1: the file is empty; expected a JSON object"},
  });
}

TEST_CASE("a place counts characters, after a byte order mark too") {
  CHECK(error_of("\xEF\xBB\xBF{\"\xC3\xA9\": 1,}") == "x.json:1:8: trailing comma: nothing follows it");
}

TEST_CASE("what is JSON has no trouble, and what has none is JSON") {
  for (const std::string_view text :
       {"{}"sv, "[]"sv, " [1, -0.5e+3, \"\\ud83d\\ude00\\n\", true, {\"a\": [null]}] "sv}) {
    CHECK_FALSE(json_trouble(text).has_value());
    CHECK(error_of(text) == "read");
  }
}

}  // namespace orrery::scenario::json_trouble_test
