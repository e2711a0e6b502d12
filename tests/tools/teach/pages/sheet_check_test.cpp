// The exercise sheet checker reports each flaw with its location, and passes once the suggested fix is applied. No
// bundled exercise has a flaw.
#include "tools/teach/pages/sheet_check.hpp"

#include <cstdint>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/ranges.h>

#include "sim/trace/json_value.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/teach/pages/answer_trials.hpp"
#include "tools/teach/pages/courses.hpp"
#include "tools/teach/pages/sheet.hpp"
#include "tools/teach/pages/wording.hpp"

namespace orrery::tools::sheet_check_test {
namespace {

using trace::Json;
using Kinds = std::vector<std::string>;

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

/// The leader of three is cut off at 1 s. `patch` is laid over that.
std::string exercise(const std::string& patch) {
  Json file = Json::parse(R"json({"name": "A cut", "duration": "3s", "system": {"kind": "raft", "nodes": 3},
    "network": {"latency": "1ms..3ms"}, "check": ["!defaults"], "budget": "none",
    "faults": [{"id": "cut", "at": "1s", "isolate": "leader", "as": "old"}],
    "ask": [{"when": "fault cut started", "judge": "2s", "question": "Does it still lead a second later?",
             "options": [{"text": "it goes on", "if": "old is leader"}, {"text": "it resigns", "if": "not old is leader"}]}]})json");
  file.merge_patch(Json::parse(patch));
  return file.dump(1);
}

Kinds found_in(const std::string& patch) {
  const Ran ran = orrery({"validate", "-", "--sheets", "--json"}, exercise(patch));
  REQUIRE_MESSAGE(ran.status < 2, ran.out);
  Kinds kinds;
  const Json report = Json::parse(ran.out);
  for (const Json& each : report.at("files").at(0).at("findings")) kinds.push_back(each.at("kind"));
  CHECK(ran.status == (kinds.empty() ? 0 : 1));
  return kinds;
}

TEST_CASE("variants with the same question and different answers are flagged until each states its rule") {
  CHECK(found_in("{}").empty());
  CHECK(found_in(R"({"variants": {"a": {}, "b": {"system.check_quorum": true}}})") == Kinds{"untold", "twins"});
  CHECK(found_in(R"({"teach": {"given": "There may be check-quorum."},
                     "variants": {"a": {}, "b": {"system.check_quorum": true}}})") == Kinds{"twins"});
  CHECK(found_in(R"({"variants": {"a": {}, "b": {"system.check_quorum": true, "teach.given": "With check-quorum."}}})")
            .empty());
  // What comes after the question is in no picture.
  CHECK(found_in(R"({"variants": {"a": {}, "b": {"faults.cut.for": "600ms"}}})") == Kinds{"twins"});
}

TEST_CASE("a setting that determines the answer must be stated with its value") {
  const std::string asks =
      R"j("ask": [{"when": "fault cut started", "judge": "1700ms", "question": "How many lead then?",
    "answer": "count(leader)", "options": [1, 2]}], "duration": "6s")j";
  const std::string slow = R"(, "system": {"election_timeout": "850ms..950ms"})";
  CHECK(found_in("{" + asks + "}").empty());
  CHECK(found_in("{" + asks + slow + "}") == Kinds{"untold"});
  CHECK(found_in("{" + asks + slow + R"(, "teach": {"given": "Election timeouts are long."}})") == Kinds{"untold"});
  CHECK(found_in("{" + asks + slow + R"(, "teach": {"given": "Timeouts are 0.85 to 0.95 s."}})").empty());
}

TEST_CASE("a rule that appears only in the explanation is flagged as unstated") {
  const std::string asks = R"j("ask": [{"when": "fault cut started", "judge": "2s", "question": "How many lead then?",
    "answer": "count(leader)", "options": [1, 2], "explain": "There is no check-quorum."}])j";
  CHECK(found_in("{" + asks + "}") == Kinds{"untold"});
  CHECK(found_in("{" + asks + R"(, "teach": {"given": ["Raft without check-quorum."]}})").empty());
}

TEST_CASE("a diagram that is empty or hides what the answer depends on is flagged") {
  const auto asking = [](const std::string& more) {
    return found_in(R"({"ask": [{"options": [{"text": "yes", "if": "count(leader) >= 1"}, "no"], )" + more + "}]}");
  };
  CHECK(asking(R"("at": "900ms", "question": "Does one lead?")").empty());
  CHECK(asking(R"("at": "900ms", "question": "Does one lead?", "view": "log")") == Kinds{"hidden"});
  CHECK(asking(R"("at": "900ms", "question": "Does one lead?", "explain": "It has won term 1.")") == Kinds{"hidden"});
  CHECK(asking(R"("at": "900ms", "question": "Does one lead term 1?", "explain": "It has won term 1.")").empty());
  CHECK(asking(R"("at": "10ms", "judge": "900ms", "question": "Will one lead?")") == Kinds{"hidden"});
}

TEST_CASE("which timeout expires first is random, even if it was chosen before the question") {
  const std::string asks = R"("ask": [{"when": "fault cut started", "judge": "2s", "question": "Who is elected?",
    "answer": "[leader & !old]", "options": ["n1", "n2", "n3"]}])";
  CHECK(found_in("{" + asks + "}") == Kinds{"luck"});
  CHECK(found_in("{" + asks + R"(, "luck": "quiet"})") == Kinds{"luck"});
}

/// x is written to disks that lie, all servers crash, and x is read.
std::string lying(const std::string& options, const std::string& more) {
  return R"({"duration": "4s", "faults": [{"disk_lie": "servers"}, {"at": "1200ms", "crash": "servers", "for": "200ms"}],
    "workload": [{"id": "w", "clients": "c1", "ops": [{"at": "1s", "op": "put x 1"}, {"id": "read", "at": "2500ms", "op": "get x"}]}],
    "ask": [{"when": "op read invoked", "judge": "op read done", "question": "What does c1 read?", "options": )" +
         options + "}]" + more + "}";
}

TEST_CASE("what survives a crash on a lying disk is random, and both the check and the run report that") {
  const std::string options = R"([{"text": "1", "if": "op read == 1"}, {"text": "nothing", "if": "op read == nil"}])";
  const std::string by_seed = exercise(lying(options, ""));
  const Ran checked = orrery({"validate", "-", "--sheets"}, by_seed);
  CHECK(checked.status == 1);
  CHECK(has(checked.err, "/ask/0: luck: with the same diagram"));
  CHECK(has(checked.err, R"(with "randomness": "quiet" it loses all of it)"));
  CHECK(has(orrery({"run", "-"}, by_seed).out, "disk kept "));
  CHECK(orrery({"validate", "-"}, by_seed).status == 0);

  const std::string quiet = lying(options, R"(, "luck": "quiet")");
  CHECK(found_in(quiet).empty());
  CHECK_FALSE(has(orrery({"run", "-"}, exercise(quiet)).out, "disk kept "));
  const Json ran = Json::parse(orrery({"run", "-", "--json"}, exercise(quiet)).out);
  CHECK(ran.at("results").at(0).at("questions").at(0).at("right") == Json::array({1}));
}

TEST_CASE("an option that is correct for any read result must state the result") {
  const auto with = [](const std::string& text) {
    Json patch = Json::parse(lying(R"([{"text": ")" + text + R"(", "if": "op read ok"}, "an error"])", ""));
    patch["faults"] = Json::array();
    return found_in(patch.dump());
  };
  CHECK(with("nothing") == Kinds{"read"});
  CHECK(with("1").empty());
}

TEST_CASE("a question that no run reaches, or whose options are all true, is unanswered") {
  CHECK(found_in(R"({"ask": [{"when": "n1.term == 99", "question": "?", "answer": "n1.term", "options": [1, 2]}]})") ==
        Kinds{"unanswered"});
  CHECK(found_in(R"({"ask": [{"at": "1s", "question": "?", "answer": "n1.term", "options": [8, 9]}]})") ==
        Kinds{"unanswered"});
}

TEST_CASE("a name that reveals the answer needs a title for students") {
  CHECK(found_in(R"({"name": "A lonely leader goes on"})") == Kinds{"title"});
  CHECK(found_in(R"({"name": "A lonely leader goes on", "teach": {"title": "A lonely leader"}})").empty());
  const sim::QuestionReport asked{"Entry 2 is on a majority. Is it committed?", {"no", "yes"}, {0}, "", {}, {}};
  CHECK(gives_away("An old entry on a majority is not yet committed", asked, ""));
  CHECK_FALSE(gives_away("An entry is on a majority", asked, ""));
  CHECK_FALSE(gives_away("When is an entry committed?", asked, ""));
}

TEST_CASE("making a flawed sheet gives a warning with the location but still writes the sheet") {
  const Folder folder;
  const std::string file = folder.write("cut.json", exercise(R"({"name": "It goes on"})"));
  const Ran ran = orrery({"draw", file, "--sheet", "student", "-o", folder.at("s.html")});
  CHECK(ran.status == 0);
  CHECK(has(ran.err, "warning: " + file + ":2:10: /name: title: students see this text"));
  CHECK(folder.has("s.html"));
}

TEST_CASE("a site for students shows the student title, and one for readers the name") {
  const Folder folder;
  const std::string file =
      folder.write("cut.json", exercise(R"({"name": "It goes on", "teach": {"title": "A lonely leader"}})"));
  for (const std::string readers : {"students", "readers"}) {
    REQUIRE(orrery({"catalogue", file, "-o", folder.at(readers), "--for", readers}).status == 0);
    for (const char* page : {"/index.html", "/cut.html"}) {
      const std::string html = read_file(folder.at(readers + page)).value_or("");
      CHECK(has(html, "It goes on") == (readers == "readers"));
      CHECK(has(html, "A lonely leader") == (readers == "students"));
    }
  }
}

TEST_CASE("the example of write-exercises.md has no finding, and ends as expected") {
  const std::string page = read_file("tools/docs/how-to/write-exercises.md").value_or("");
  constexpr std::string_view fence = "```json\n";
  const std::size_t begin = page.find(fence) + fence.size();
  const std::string example = page.substr(begin, page.find("```", begin) - begin);
  const Ran checked = orrery({"validate", "-", "--sheets"}, example);
  CHECK_MESSAGE(checked.status == 0, checked.err);
  CHECK(orrery({"run", "-"}, example).status == 0);
}

/// The number of events of all runs of each shipped file, as the golden digests record it.
std::map<std::string, std::uint64_t> events_by_file() {
  std::map<std::string, std::uint64_t> by_file;
  std::ifstream golden("tests/golden/digests.txt");
  for (std::string line; std::getline(golden, line);) {
    std::string digest;
    std::uint64_t events = 0;
    std::string outcome;
    std::string target;
    if (std::istringstream(line) >> digest >> events >> outcome >> target)
      by_file[target.substr(0, target.find('#'))] += events;
  }
  return by_file;
}

/// Checks either the long bundled exercises or the others. Returns their number.
std::size_t check_exercises(bool are_long) {
  std::map<std::string, std::uint64_t> events = events_by_file();
  std::istringstream in;
  std::ostringstream out;
  Console console{in, out, out, with_shipped({})};
  const CourseBook book = courses_of({"scenarios"});
  std::size_t exercises = 0;
  for (const char* folder : {"cluster", "echo", "hashing", "locking", "papers", "raft", "transactions"})
    for (const Target& target : targets_of({std::string("scenarios/") + folder}, console, console.err)) {
      if ((events[target.file] > 100'000) != are_long) continue;
      const std::vector<scenario::Scenario> scenarios = load_target(target, {}, console);
      if (scenarios.front().plan.questions.empty()) continue;
      ++exercises;
      for (const SheetFinding& each : sheet_findings(scenarios)) FAIL_CHECK(finding_text(each));
      const SheetWords words = sheet_words(scenarios.front());
      CHECK_MESSAGE(!words.title.empty(), target.file, " has no teach.title");
      for (const Course& course : book.courses)
        for (const CourseStep& step : course.steps) {
          if (step.file != target.file) continue;
          const AnswerTrials trials(scenarios.front().plan);
          for (const sim::QuestionReport& question : trials.result().questions)
            if (right_option(question))
              CHECK_MESSAGE(!gives_away(step.say, question, fmt::format("{}", fmt::join(words.given, " "))), step.say);
        }
    }
  return exercises;
}

TEST_CASE("no short bundled exercise has a finding, and no course reveals its answer" * tier::slow()) {
  NEEDS(need::no_sanitizer());
  CHECK(check_exercises(false) > 80);
}

TEST_CASE("no long bundled exercise has a finding, and no course reveals its answer" * tier::nightly()) {
  NEEDS(need::no_sanitizer());
  CHECK(check_exercises(true) > 20);
}

}  // namespace
}  // namespace orrery::tools::sheet_check_test
