// Text in scripts other than Latin: its width, line breaks, fonts, and the names inside it.
#include <numeric>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tools/render/diagrams/output/fonts.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"
#include "tools/render/diagrams/output/unicode.hpp"
#include "tools/render/diagrams/renaming.hpp"

namespace orrery::diagrams::scripts_test {

using Lines = std::vector<std::string>;

TEST_CASE("a Chinese, Japanese or Korean character is one em wide") {
  for (const char* text : {"北京", "かな", "서울", "，。"}) CHECK(text_width(text, 10) == doctest::Approx(20));
}

TEST_CASE("a combining mark has no width and stays with its letter") {
  CHECK(text_width("e\u0301", 10) == text_width("e", 10));
  CHECK(wrap_text("e\u0301e\u0301", 1, 10) == Lines{"e\u0301", "e\u0301"});
}

TEST_CASE("Chinese lines break between characters, but not before a comma or inside a Latin word") {
  CHECK(wrap_text("领导者崩溃", 30, 10) == Lines{"领导者", "崩溃"});
  CHECK(wrap_text("崩溃了，于是", 30, 10) == Lines{"崩溃", "了，于", "是"});
  CHECK(wrap_text("使用Raft", 30, 10) == Lines{"使用", "Raft"});
}

TEST_CASE("wrapping loses nothing of a long word") {
  for (const std::string word : {"k9351714805832651138", "领导者崩溃了", "\x80\xE5x\xFF\x80\xE5\x8C"})
    for (const double width : {-1.0, 12.0, 35.0}) {
      const Lines lines = wrap_text(word, width, 10);
      CHECK(std::accumulate(lines.begin(), lines.end(), std::string()) == word);
      for (const std::string& line : lines) CHECK((width < 0 || text_width(line, 10) <= width));
    }
  CHECK(wrap_text("cut  pre-vote", 40, 10) == Lines{"cut", "pre-vote"});
}

TEST_CASE("each missing font is reported once, with its package") {
  const Lines warnings = missing_font_warnings("n1 é 北京 दिल्ली", "20-7e e9 20-7e ");
  REQUIRE(warnings.size() == 2);
  CHECK(warnings[0].ends_with("fonts-noto-core"));
  CHECK(warnings[1].ends_with("fonts-noto-cjk"));
  CHECK(missing_font_warnings("北京", "20-7e 4e00-9fff ").empty());
  CHECK(missing_font_warnings("北京", "").empty());
}

TEST_CASE("display names replace whole words, once") {
  CHECK(with_display_names("n1's log, n10, n1->n2", {{"n1", "n2"}, {"n2", "n1"}}) == "n2's log, n10, n2->n1");
  CHECK(with_display_names("北京西和北京和n1崩溃", {{"北京", "A"}, {"北京西", "B"}, {"n1", "C"}}) == "B和A和C崩溃");
  CHECK(with_display_names("Köln", {{"K", "x"}, {"ln", "y"}}) == "Köln");
  CHECK(with_display_names("no vote T1", {{"no vote", "nay"}, {"vote", "aye"}}) == "nay T1");
  CHECK(with_display_names("a is a leader of a and b", {{"a", "Ann"}}) == "Ann is a leader of Ann and b");
}

}  // namespace orrery::diagrams::scripts_test
