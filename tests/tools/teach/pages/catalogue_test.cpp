// Tests the commands for exercise sheets, exports and the catalog: their output is reproducible, they overwrite no
// unrelated files, and a student's sheet does not contain the answer.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/encodings.hpp"
#include "tools/base/input/files.hpp"
#include "tools/render/html/html.hpp"
#include "tools/teach/pages/site_progress.hpp"

namespace orrery::tools::catalogue_test {
namespace {

constexpr std::string_view asking_scenario = R"({
  "name": "Echo & <asks>", "duration": "500ms", "about": "A word is heard.",
  "teach": {"objective": "Counting", "needs": ["other/thing"], "minutes": 7},
  "system": {"kind": "echo", "nodes": 1},
  "network": {"latency": "1ms"},
  "workload": [{"id": "words", "kind": "words", "clients": 1, "rate": "50/s"}],
  "faults": [{"id": "power", "at": "200ms", "crash": "n1", "for": "50ms"}],
  "check": ["echo"],
  "budget": "none",
  "variants": {"right": {}, "wrong": {"expect": {"violates": "echo.remembers"}}},
  "ask": [
    {"at": "100ms", "question": "Will n1 have heard a word by 150 ms?", "judge": "150ms",
     "options": [{"text": "it will", "if": "n1.heard >= 1"}, {"text": "it won't", "if": "n1.heard == 0"}],
     "explain": "Clients speak 50 times a second."}
  ]
})";

std::map<std::string, std::string> contents_of(const std::filesystem::path& folder) {
  std::map<std::string, std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder))
    if (entry.is_regular_file())
      files[entry.path().lexically_relative(folder).generic_string()] = read_file(entry.path()).value_or("");
  return files;
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

/// Every local address of a page: `href="..."`, `src="..."`.
std::vector<std::string> links_of(const std::string& page) {
  static const std::regex address(R"re((?:href|src)="([^"#]*)")re");
  std::vector<std::string> out;
  for (auto it = std::sregex_iterator(page.begin(), page.end(), address); it != std::sregex_iterator(); ++it)
    out.push_back((*it)[1]);
  return out;
}

TEST_CASE("a student's sheet stops at the question, and the answer sheet continues") {
  const Folder folder;
  const std::string target = folder.write("asks.json", asking_scenario) + "#right";
  CHECK(orrery({"draw", target, "--sheet", "student", "-o", folder.at("s.html")}).status == 0);
  CHECK(orrery({"draw", target, "--sheet", "answers", "-o", folder.at("a.html")}).status == 0);
  const std::string student = *read_file(folder.at("s.html"));
  const std::string answers = *read_file(folder.at("a.html"));
  for (const std::string& page : {student, answers}) {
    CHECK(has(page, "Will n1 have heard a word by 150 ms?"));
    CHECK(has(page, "it won't"));
    CHECK(has(page, "<img src=\"data:image/svg+xml;base64,"));
    CHECK(has(page, "alt=\"The run up to 100 ms"));
    CHECK(has(page, "c1 to n1: "));  // a space-time diagram has arrows
  }
  CHECK_FALSE(has(student, "(correct)"));
  // What the scenario is called and teaches may be an answer.
  for (const char* word : {"Echo &amp; &lt;asks&gt;", "Counting"}) {
    CHECK_FALSE(has(student, word));
    CHECK(has(answers, word));
  }
  CHECK_FALSE(has(student, "Clients speak"));
  CHECK(has(answers, "it will (correct)"));
  CHECK(has(answers, "Clients speak 50 times a second."));
  CHECK_FALSE(has(answers, "it won't (correct)"));
  CHECK(folder.files() == 3);  // nothing is left of the drawing

  // From the trace alone they are the same, but for the words that it has not.
  CHECK(orrery({"run", target, "--trace", folder.at("t.jsonl"), "-q"}).status == 0);
  CHECK(orrery({"draw", folder.at("t.jsonl"), "--sheet", "answers", "-o", folder.at("b.html")}).status == 0);
  CHECK(has(*read_file(folder.at("b.html")), "it will (correct)"));
}

TEST_CASE("a sheet reports missing inputs") {
  const Folder folder;
  const std::string asks = folder.write("asks.json", asking_scenario) + "#right";
  const std::string plain = folder.write("plain.json", echo_scenario);
  const Ran nothing = orrery({"draw", plain, "--sheet", "student", "-o", folder.at("x.html")});
  CHECK(nothing.status == 2);
  CHECK(has(nothing.err, "asks questions"));
  CHECK(orrery({"draw", asks, "--sheet", "student", "-o", folder.at("x.svg")}).status == 2);
  CHECK(orrery({"draw", asks, "--sheet", "teacher", "-o", folder.at("x.html")}).status == 2);
  CHECK(orrery({"draw", asks, "--sheet", "student", "--as", "shiviz", "-o", folder.at("x.html")}).status == 2);
  CHECK_FALSE(folder.has("x.html"));
}

TEST_CASE("a question names its diagram, and an unknown view is rejected with the location") {
  const Folder folder;
  const auto asks = [&](const std::string& view) {
    std::string text(asking_scenario);
    text.replace(text.find("\"judge\""), 0, "\"view\": \"" + view + "\", ");
    return folder.write("asks.json", text);
  };
  const auto sheet = [&](const std::string& view) {
    return orrery({"draw", asks(view) + "#right", "--sheet", "student", "-o", folder.at("s.html")});
  };
  CHECK(sheet("timeline").status == 0);
  CHECK(has(*read_file(folder.at("s.html")), "alt=\"The run up to 100 ms."));
  CHECK_FALSE(has(*read_file(folder.at("s.html")), "c1 to n1: "));  // a timeline has no arrows
  const Ran unknown = sheet("timelin");
  CHECK(unknown.status == 2);
  CHECK(has(unknown.err, "asks.json: ask[0].view: expected one of space-time, "));
  CHECK(has(unknown.err, "did you mean \"timeline\"?"));
  CHECK(has(sheet("sweep").err, "ask[0].view: expected a view of one run, found \"sweep\""));
  const Ran unfit = sheet("membership");
  CHECK(unfit.status == 2);
  CHECK(has(unfit.err, "needs a system whose nodes suspect each other"));
}

TEST_CASE("a run is exported for other tools, from a scenario or from its trace") {
  const Folder folder;
  const std::string file = folder.write("echo.json", echo_scenario);
  CHECK(orrery({"run", file, "--trace", folder.at("t.jsonl"), "-q"}).status == 0);
  for (const std::string format : {"mermaid", "perfetto", "shiviz"}) {
    CHECK(orrery({"draw", file, "--as", format, "-o", folder.at(format)}).status == 0);
    CHECK(orrery({"draw", folder.at("t.jsonl"), "--as", format, "-o", folder.at("again")}).status == 0);
    CHECK(read_file(folder.at(format)) == read_file(folder.at("again")));
    CHECK(read_file(folder.at(format))->size() > 500);
  }
  CHECK(read_file(folder.at("mermaid"))->rfind("sequenceDiagram\n", 0) == 0);
  CHECK(orrery({"draw", file, "--as", "plantuml", "-o", folder.at("x")}).status == 2);
  CHECK(orrery({"draw", file, "--as", "mermaid", "--nodes", "n9", "-o", folder.at("x")}).status == 2);
  CHECK_FALSE(folder.has("x"));
}

/// Where a link of a page leads, from the site's folder.
std::string target_of(const std::string& page, const std::string& link) {
  return (std::filesystem::path(page).parent_path() / link).lexically_normal().generic_string();
}

TEST_CASE("a student site does not overwrite another site, and lecturers can print a whole class at once") {
  const Folder folder;
  folder.write("lessons/deep/asks.json", asking_scenario);
  folder.write("lessons/plain.json", echo_scenario);
  folder.write("lessons/courses.json", R"({"courses": [{"name": "echo", "title": "Echo", "about": "It answers.",
"steps": [{"lesson": "deep/asks#wrong", "say": "Ask."}]}]})");
  const std::string site = folder.at("site");
  REQUIRE(orrery({"catalogue", folder.at("lessons"), "-o", site, "--for", "lecturers"}).status == 1);
  const auto files = contents_of(site);
  const std::string& exercises = files.at("course-echo-class-1-exercises.html");
  CHECK(has(exercises, "<img src=\"deep/figures/asks-wrong-question-1.svg\""));
  CHECK_FALSE(has(exercises, "(correct)"));
  CHECK(has(files.at("course-echo-class-1-answers.html"), "(correct)"));
  CHECK(has(files.at("course-echo.html"), "href=\"course-echo-class-1-answers.html\""));

  const Ran students = orrery({"catalogue", folder.at("lessons"), "-o", site});
  CHECK(students.status == 2);
  CHECK(has(students.err, "contains a site for lecturers, which a site for students would overwrite"));
  CHECK(contents_of(site) == files);
}

TEST_CASE("a lesson's page has the view that suits its run, with the author's names") {
  const Folder folder;
  std::string lesson = read_file("tests/data/scenarios/views/lock-handover.json").value_or("{}");
  folder.write("lessons/lock.json", lesson.insert(1, R"("draw": {"rename": {"ann": "Client 1"}},)"));
  REQUIRE(orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site")}).status == 0);
  CHECK(has(read_file(folder.at("site/figures/lock-run-lock-narrow.svg")).value_or(""), "Client 1"));
}

TEST_CASE("a lesson offers the views lock and failover only for a run that has a lock or a failover") {
  const Folder folder;
  folder.write("lessons/swim.json", R"({"name": "Quiet", "duration": "2s", "system": {"kind": "swim", "nodes": 3}})");
  folder.write("lessons/pair.json", R"({"name": "Quiet", "duration": "1s", "system": {"kind": "failover"}})");
  REQUIRE(orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site")}).status == 0);
  const auto files = contents_of(folder.at("site/figures"));
  CHECK(files.contains("swim-run-timeline.svg"));
  CHECK_FALSE(files.contains("swim-run-lock.svg"));
  CHECK_FALSE(files.contains("pair-run-failover.svg"));
}

TEST_CASE("a catalog is complete, works offline and is reproducible") {
  const Folder folder;
  folder.write("lessons/asks.json", asking_scenario);
  folder.write("lessons/deep/plain.json", echo_scenario);
  const std::string site = folder.at("site");
  const Ran made = orrery({"catalogue", folder.at("lessons"), "-o", site});
  CHECK(made.status == 1);  // the variant that expects a violation has none
  CHECK(has(made.err, "2 lessons, 3 runs\n"));
  CHECK(has(made.err, "1 scenario did not end as expected"));
  CHECK(has(made.err, "not as expected: orrery run "));
  CHECK(has(made.err, "asks.json#wrong"));
  const auto files = contents_of(site);
  for (const char* name :
       {"index.html", "words.html", "asks.html", "deep/plain.html", "asks-right-student.html",
        "figures/asks-right-question-1.svg", "figures/asks-right-small.svg", "deep/figures/plain-run-space-time.svg",
        "deep/figures/plain-run-sequence-narrow.svg", "deep/figures/plain-run-history.svg"})
    CHECK_MESSAGE(files.contains(name), name);
  CHECK_FALSE(files.contains("deep/figures/plain-run-log.svg"));  // echo keeps no log
  CHECK_FALSE(files.contains("deep/plain-run-student.html"));     // it asks nothing
  for (const auto& file : files) {
    const std::string& name = file.first;
    const std::string& text = file.second;
    // The simulator's own page is there if it is built: tests/tools/teach/web/play_test.cpp.
    if (!name.ends_with(".html") || name == "orrery.html") continue;
    CHECK_FALSE(has(text, "http"));
    CHECK_FALSE(has(text, "<script"));
    CHECK_FALSE(has(text, "alt=\"\""));
    CHECK_FALSE(std::regex_search(text, std::regex("<a [^>]*></a>")));  // a link that nobody hears
    for (const std::string& link : links_of(text))
      CHECK_MESSAGE(files.contains(target_of(name, link)), name, " links to ", link);
  }
  const std::string index = files.at("index.html");
  CHECK(has(index, "Echo &amp; &lt;asks&gt;"));
  CHECK_FALSE(has(index, "Counting"));  // what a lesson teaches may answer its questions
  CHECK(has(index, "7 minutes"));
  CHECK(has(index, "wrong NOT as expected"));
  CHECK(has(files.at("asks.html"), "builds on other/thing"));
  CHECK(has(files.at("asks.html"), "orrery run "));
  CHECK(has(files.at("words.html"), "echo.remembers"));

  CHECK(orrery({"catalogue", folder.at("lessons"), "-o", folder.at("again"), "--jobs", "1"}).status == 1);
  CHECK(contents_of(folder.at("again")) == files);
  // A rebuild gives the same files, and keeps one that it did not write.
  std::ofstream(folder.at("site/figures/own.svg")) << "own";
  CHECK(orrery({"catalogue", folder.at("lessons"), "-o", site}).status == 1);
  auto rebuilt = contents_of(site);
  CHECK(rebuilt.erase("figures/own.svg") == 1);
  CHECK(rebuilt == files);
}

TEST_CASE("a lesson's own view is expanded and everything else is collapsed") {
  const Folder folder;
  std::string drawn(asking_scenario);
  drawn.replace(drawn.find('{'), 1, R"({"draw": {"view": "timeline"}, )");
  const std::string target = folder.write("asks.json", drawn) + "#right";
  CHECK(orrery({"catalogue", target, "-o", folder.at("site"), "--for", "readers"}).status == 0);
  const std::string page = *read_file(folder.at("site/asks.html"));
  const std::size_t own = page.find("src=\"figures/asks-right-timeline.svg\"");
  const std::size_t fold = page.find("<details>");
  const std::size_t other = page.find("src=\"figures/asks-right-history.svg\"");
  REQUIRE(other != std::string::npos);
  CHECK(own < fold);
  CHECK(fold < other);
  CHECK(other < page.find("</details>"));
}

TEST_CASE("answers are in the lecturers' site, and the students' site reveals none") {
  const Folder folder;
  const std::string target = folder.write("asks.json", asking_scenario) + "#right";
  const auto all_text = [&](const std::string& readers) {
    CHECK(orrery({"catalogue", target, "-o", folder.at(readers), "--for", readers}).status == 0);
    std::string text;
    for (const auto& [name, content] : contents_of(folder.at(readers))) text.append(name).append("\n").append(content);
    return text;
  };
  const std::string students = all_text("students");
  const std::string readers = all_text("readers");
  const std::string lecturers = all_text("lecturers");
  for (const char* answer :
       {"Clients speak 50 times a second.", "(correct)", "-answers.html", "figures/asks-right-answer-"}) {
    CHECK_MESSAGE(has(lecturers, answer), answer);
    CHECK_FALSE_MESSAGE(has(readers, answer), answer);
    CHECK_FALSE_MESSAGE(has(students, answer), answer);
  }
  // The story of the run: what the scenario says of it, how it ends, pictures of all of it.
  for (const char* story : {"A word is heard.", "All properties passed", "figures/asks-right-space-time.svg"}) {
    CHECK_MESSAGE(has(readers, story), story);
    CHECK_FALSE_MESSAGE(has(students, story), story);
  }
  CHECK(has(students, "Will n1 have heard a word by 150 ms?"));
  CHECK(orrery({"catalogue", target, "-o", folder.at("x"), "--for", "teachers"}).status == 2);
}

TEST_CASE("a sweep that requests a chart has it on its page, with all runs") {
  const Folder folder;
  std::string swept(echo_scenario);
  const std::string more =
      R"({"runs": 3, "sweep": {"network.loss": [0, 0.1]}, "draw": {"view": "sweep", "y": ["messages.sent"]}, )";
  swept.replace(swept.find('{'), 1, more);
  folder.write("lessons/swept.json", swept);
  folder.write("lessons/plain.json", echo_scenario);
  const Ran made = orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site")});
  CHECK(made.status != 2);
  const auto files = contents_of(folder.at("site"));
  REQUIRE_MESSAGE(files.contains("figures/swept-run-sweep.svg"), made.err);
  CHECK_FALSE(files.contains("figures/plain-run-sweep.svg"));
  CHECK(has(files.at("figures/swept-run-sweep.svg"), "3 runs"));
  const std::string& page = files.at("swept.html");
  const std::size_t sweep = page.find("src=\"figures/swept-run-sweep.svg\" alt=\"");
  CHECK(page.find("network.loss", sweep) < page.find('>', sweep));
  CHECK(sweep < page.find("<details>"));
  CHECK(has(page, "All 2 points of the sweep ended as expected"));
  CHECK_FALSE(has(files.at("plain.html"), "sweep"));
}

/// Stands before the real neato on PATH while it lives, and does `first` each time; the last line of its text names
/// the files, $diagram.
class NeatoBefore {
 public:
  NeatoBefore(const Folder& folder, const std::string& first) {
    if (const char* const path = std::getenv("PATH")) path_ = path;
    folder.write("bin/neato", "#!/bin/sh\ntext=" + folder.at("neato") +
                                  ".$$\ncat > $text\ndiagram=$(tail -n 1 $text)\n" + first +
                                  "\nPATH=${PATH#*:} exec neato \"$@\" < $text\n");
    std::filesystem::permissions(folder.at("bin/neato"), std::filesystem::perms::owner_all);
    setenv("PATH", (folder.at("bin") + ":" + path_).c_str(), 1);
  }
  NeatoBefore(const NeatoBefore&) = delete;
  NeatoBefore& operator=(const NeatoBefore&) = delete;
  ~NeatoBefore() { setenv("PATH", path_.c_str(), 1); }

 private:
  std::string path_;
};

TEST_CASE("a figure that Graphviz refuses is a line of text, and the rest of the site is made") {
  const Folder folder;
  const std::string target = folder.write("asks.json", asking_scenario) + "#right";
  {
    const NeatoBefore refusing(folder, R"sh(case "$diagram" in *-timeline.*|*-question-1.*)
  echo "Error: <stdin>: too hard" >&2; exit 1 ;; esac)sh");
    const Ran made = orrery({"catalogue", target, "-o", folder.at("site"), "-q", "--for", "readers"});
    CHECK(made.status == 1);
    CHECK(made.err ==
          "figures/asks-right-timeline.svg: neato failed: Error: the diagram: too hard\n"
          "figures/asks-right-question-1.svg: neato failed: Error: the diagram: too hard\n"
          "2 figures could not be drawn; the pages show a notice instead\n");
  }
  const std::string page = *read_file(folder.at("site/asks.html"));
  CHECK(has(page, "No diagram: it could not be drawn"));
  CHECK(has(page, "figures/asks-right-space-time.svg"));
  CHECK_FALSE(has(page, "figures/asks-right-timeline.svg"));
  CHECK(has(*read_file(folder.at("site/asks-right-student.html")), "No diagram: it could not be drawn"));
  // The next time it is tried again.
  CHECK(orrery({"catalogue", target, "-o", folder.at("site"), "-q", "--for", "readers"}).status == 0);
  CHECK(has(*read_file(folder.at("site/asks.html")), "figures/asks-right-timeline.svg"));
}

std::size_t lines_in(const std::string& file) {
  const std::string text = read_file(file).value_or("");
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

TEST_CASE("students do not get the event log of an exercise") {
  const Folder folder;
  folder.write("lessons/asks.json", asking_scenario);
  folder.write("lessons/asks.txt", "the answer is here\n");
  for (const std::string readers : {"students", "lecturers"}) {
    REQUIRE(orrery({"catalogue", folder.at("lessons"), "-o", folder.at(readers), "--for", readers}).status != 2);
    CHECK(has(contents_of(folder.at(readers)).at("asks.html"), "the answer is here") == (readers == "lecturers"));
  }
}

TEST_CASE("a rebuild draws only what changed and leaves the other files untouched") {
  const Folder folder;
  folder.write("lessons/asks.json", asking_scenario);
  folder.write("lessons/plain.json", echo_scenario);
  const NeatoBefore counting(folder, "echo \"$diagram\" >> " + folder.at("drawn.txt"));
  const auto make = [&] {
    std::filesystem::remove(folder.at("drawn.txt"));
    return orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site")});
  };
  make();
  CHECK(lines_in(folder.at("drawn.txt")) == 3);  // one Graphviz for each run
  const auto before = contents_of(folder.at("site"));
  // Another file with the same content is no change.
  folder.write("lessons/plain.json", echo_scenario);
  CHECK(has(make().err, "2 lessons, 3 runs (3 unchanged)"));
  CHECK(lines_in(folder.at("drawn.txt")) == 0);
  CHECK(contents_of(folder.at("site")) == before);

  const auto written = std::filesystem::last_write_time(folder.at("site/asks.html"));
  std::string longer(echo_scenario);
  longer.replace(longer.find("1s"), 2, "2s");
  folder.write("lessons/plain.json", longer);
  CHECK(has(make().err, "(2 unchanged)"));
  const std::string drawn = *read_file(folder.at("drawn.txt"));
  CHECK(has(drawn, "plain-run-space-time"));
  CHECK_FALSE(has(drawn, "asks"));
  CHECK(std::filesystem::last_write_time(folder.at("site/asks.html")) == written);
  CHECK(contents_of(folder.at("site")).at("figures/plain-run-history.svg") !=
        before.at("figures/plain-run-history.svg"));
}

TEST_CASE("an interrupted catalog build writes no partial site and resumes where it stopped" * tier::slow()) {
  const Folder folder;
  for (const char* name : {"a", "b", "c", "d"}) folder.write(fmt::format("lessons/{}.json", name), echo_scenario);
  const auto make = [&] { return orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site"), "--jobs", "1"}); };
  {
    // Ctrl-C while the second lesson is drawn.
    const NeatoBefore stopping(folder,
                               fmt::format("echo \"$diagram\" >> {}\ncase \"$diagram\" in *b-run-history.*) kill "
                                           "-INT {} ;; esac",
                                           folder.at("drawn.txt"), getpid()));
    const Ran stopped = make();
    CHECK(stopped.status == 130);
    CHECK(has(stopped.err, "Run the same command again to continue"));
  }
  CHECK_FALSE(folder.has("site"));
  const std::size_t drawn_before = lines_in(folder.at("drawn.txt"));
  const NeatoBefore counting(folder, "echo \"$diagram\" >> " + folder.at("drawn.txt"));
  CHECK(has(make().err, "4 lessons, 4 runs (2 unchanged)"));
  CHECK(lines_in(folder.at("drawn.txt")) == 2 * drawn_before);
  CHECK_FALSE(folder.has("site.part"));
  CHECK(orrery({"catalogue", folder.at("lessons"), "-o", folder.at("whole")}).status == 0);
  CHECK(contents_of(folder.at("site")) == contents_of(folder.at("whole")));
}

constexpr std::string_view two_courses = R"({"courses": [
  {"name": "early", "title": "Early", "about": "One.", "steps": [{"lesson": "m/b", "say": "See <b>."}]},
  {"name": "late", "title": "Late", "about": "Two.", "steps": [{"lesson": "z/asks#right", "say": "Ask & see."}]}]})";

void write_two_courses(const Folder& folder) {
  folder.write("lessons/courses.json", two_courses);
  folder.write("lessons/a.json", echo_scenario);
  folder.write("lessons/m/b.json", echo_scenario);
  std::string asks(asking_scenario);
  const std::string wrong = R"({"expect": {"violates": "echo.remembers"}})";
  asks.insert(asks.find("\"objective\""), R"("title": "Who <hears>?", "given": ["Nothing is lost."], )");
  folder.write("lessons/z/asks.json", asks.replace(asks.find(wrong), wrong.size(), "{}"));
}

TEST_CASE("a single course is built with the same URLs and parts as in the whole site") {
  const Folder folder;
  write_two_courses(folder);
  const Ran one = orrery({"catalogue", folder.at("lessons"), "--course", "late", "-o", folder.at("site")});
  REQUIRE_MESSAGE(one.status == 0, one.err);
  for (const char* name :
       {"course-late.html", "z/asks.html", "course-late-class-1-slides.html", "course-late-class-1-exercises.html"})
    CHECK_MESSAGE(folder.has(std::string("site/") + name), name);
  for (const char* name : {"course-early.html", "a.html", "m", "course-late-class-1-answers.html"})
    CHECK_FALSE_MESSAGE(folder.has(std::string("site/") + name), name);
  CHECK(has(*read_file(folder.at("site/course-late.html")), "href=\"course-late-class-1-slides.html\""));
  CHECK(has(orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site")}).err, "4 runs (2 unchanged)"));
}

TEST_CASE("an unknown course gets the closest match; without a directory the bundled courses are used") {
  const Folder folder;
  for (const char* option : {"--course", "--first"}) {
    const Ran refused = orrery({"catalogue", option, "rafft", "-o", folder.at("site")});
    CHECK(refused.status == 2);
    CHECK(has(refused.err, std::string(option) + ": expected one of raft, hashing, locks"));
    CHECK(has(refused.err, "did you mean \"raft\"?"));
  }
  folder.write("lessons/a.json", echo_scenario);
  CHECK(has(orrery({"catalogue", folder.at("lessons"), "--course", "raft", "-o", folder.at("site")}).err,
            "no courses found"));
  CHECK(folder.files() == 1);
}

TEST_CASE("courses are built first, and the requested one can be read while the rest is built") {
  const Folder folder;
  write_two_courses(folder);
  const auto make = [&](const std::string& site, std::vector<std::string> more) {
    more.insert(more.begin(), {"catalogue", folder.at("lessons"), "-o", folder.at(site)});
    return orrery(more);
  };
  const std::string plain = make("plain", {"--jobs", "1"}).err;
  CHECK(plain.starts_with("0 of 4 runs\n"));
  CHECK(has(plain, "\n1 of 4 runs, about "));
  CHECK(plain.find("m/b.json") < plain.find("z/asks.json"));
  CHECK(plain.find("z/asks.json") < plain.find("lessons/a.json"));
  {
    const NeatoBefore looking(folder, fmt::format("case \"$diagram\" in *a-run-*) ls {} > {} ;; esac",
                                                  folder.at("first"), folder.at("seen.txt")));
    const std::string said = make("first", {"--first", "late", "--jobs", "3"}).err;
    CHECK(said.find("z/asks.json") < said.find("course-late.html is ready to use"));
    CHECK(said.find("course-late.html is ready to use") < said.find("m/b.json"));
  }
  const std::string seen = read_file(folder.at("seen.txt")).value_or("");
  CHECK(has(seen, "course-late-class-1-slides.html"));
  CHECK_FALSE(has(seen, "course-early"));
  CHECK(contents_of(folder.at("first")) == contents_of(folder.at("plain")));
  CHECK_FALSE(folder.has("first.part"));
}

TEST_CASE("the remaining build time is estimated from the completed part") {
  using std::chrono::seconds;
  CHECK(progress_text(0, 480, seconds(3)) == "0 of 480 runs");
  CHECK(progress_text(120, 480, seconds(60)) == "120 of 480 runs, about 3 min left");
  CHECK(progress_text(400, 480, seconds(100)) == "400 of 480 runs, about 21 s left");
  CHECK(progress_text(480, 480, seconds(120)) == "480 of 480 runs");
}

TEST_CASE("a deck is one file; the students' has the questions, the lecturers' an answer after each") {
  const Folder folder;
  write_two_courses(folder);
  const auto deck = [&](const std::string& readers) {
    CHECK(orrery({"catalogue", folder.at("lessons"), "--course", "late", "--for", readers, "-o", folder.at(readers)})
              .status == 0);
    return read_file(folder.at(readers + "/course-late-class-1-slides.html")).value_or("");
  };
  const std::string students = deck("students");
  const std::string lecturers = deck("lecturers");
  const std::string question = "1. At 100 ms: Will n1 have heard a word by 150 ms?";
  for (const std::string& page : {students, lecturers}) {
    for (const char* words : {"Who &lt;hears&gt;?", "<p>Nothing is lost.</p>", "Ask &amp; see.", "<b>B</b> it won't",
                              "src=\"data:image/svg"})
      CHECK_MESSAGE(has(page, words), words);
    CHECK(has(page, question));
    for (const char* foreign : {"<script", "href=", "src=\"z/", "src=\"figures"}) CHECK_FALSE(has(page, foreign));
  }
  for (const char* answer : {"Answer 1: (A) it will", "Clients speak 50 times a second.", "Echo &amp; &lt;asks&gt;"}) {
    CHECK_FALSE(has(students, answer));
    CHECK(has(lecturers, answer));
    CHECK(lecturers.find(question) < lecturers.find(answer));
  }
  CHECK_FALSE(has(students, "id=\"slide-5\""));  // the class, the lesson, what is given, the question
}

TEST_CASE("a site can be built in an empty directory") {
  const Folder folder;
  folder.write("lessons/plain.json", echo_scenario);
  std::filesystem::create_directory(folder.at("site"));
  const Ran built = orrery({"catalogue", folder.at("lessons"), "-o", folder.at("site")});
  CHECK_MESSAGE(built.status == 0, built.err);
  CHECK(folder.has("site/plain.html"));
  CHECK_FALSE(folder.has("site.part"));
}

TEST_CASE("files that the catalog did not create are left alone") {
  const Folder folder;
  folder.write("lessons/plain.json", echo_scenario);
  folder.write("mine/thesis.txt", "years of work");
  const Ran refused = orrery({"catalogue", folder.at("lessons"), "-o", folder.at("mine")});
  CHECK(refused.status == 2);
  CHECK(has(refused.err, "not created by"));
  CHECK(read_file(folder.at("mine/thesis.txt")) == "years of work");
  CHECK(orrery({"catalogue", folder.at("lessons"), "-o", folder.at("lessons/plain.json")}).status == 2);
  CHECK(folder.files() == 2);
  CHECK(orrery({"catalogue", folder.at("nothing"), "-o", folder.at("site")}).status == 2);
  CHECK_FALSE(folder.has("site"));
  CHECK_FALSE(folder.has("site.part"));
}

TEST_CASE("a diagram that ends before the violation is not taken for nondeterminism" * tier::slow()) {
  const Folder folder;
  const Ran ran = orrery({"catalogue", "scenarios/locking/redlock-wall-clocks-chaos.json", "-o", folder.at("site")});
  CHECK_MESSAGE(ran.status == 0, ran.err);
}

TEST_CASE("bytes are encoded as a URL, and text as HTML") {
  CHECK(data_uri("text/plain", "") == "data:text/plain;base64,");
  CHECK(data_uri("text/plain", "M") == "data:text/plain;base64,TQ==");
  CHECK(data_uri("text/plain", "Ma") == "data:text/plain;base64,TWE=");
  CHECK(data_uri("text/plain", "Man\xFF") == "data:text/plain;base64,TWFu/w==");
  CHECK(escape_xml("a < \"b\" & c > d") == "a &lt; &quot;b&quot; &amp; c &gt; d");
}

}  // namespace
}  // namespace orrery::tools::catalogue_test
