// In every lab, the solutions get full points, the starter code gets none, and each typical bug violates the expected
// property in the expected stage.
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/check_system.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/executor/instrumentation.hpp"
#include "tools/teach/labs/grader/grading.hpp"
#include "tools/teach/labs/grader/handout.hpp"
#include "tools/teach/labs/grader/manifest.hpp"
#include "tools/teach/labs/systems.hpp"

namespace orrery::tools::labs_test {
namespace {

using Json = nlohmann::json;
using Words = std::vector<std::string>;

Json mistakes_of(const std::string& lab) {
  return Json::parse(read_file(fmt::format("tools/teach/labs/kit/{}/mistakes.json", lab)).value_or(""));
}

/// As a lecturer has it.
struct Course {
  explicit Course(const std::string& lab) {
    // Nodes do not see the paths that this process has written as outputs, so the lab is moved.
    const Folder written;
    REQUIRE(orrery({"lab", "new", lab, "--for", "lecturers", "-o", written.str()}).status == 0);
    std::filesystem::rename(written.str(), folder.str());
  }
  [[nodiscard]] Json grades(const Words& submissions, Words words) const {
    words.insert(words.begin(), {"lab", "grade", "--tests", folder.str(), "--unconfined", "--json", "--no-shrink"});
    for (const std::string& submission : submissions) words.push_back(folder.at(submission));
    const Ran ran = orrery(words);
    REQUIRE_MESSAGE(ran.status <= 1, ran.err);
    return Json::parse(ran.out).at("submissions");
  }
  Folder folder;
};

TEST_CASE("labs: each is declared like any system, and has a bug and a hint for its properties") {
  REQUIRE(labs::lab_names().size() == labs::systems().size());
  for (const System* system : labs::systems()) {
    CHECK(fmt::format("{}", fmt::join(check_system(*system), "\n")) == "");
    const std::string lab = system->name.substr(0, system->name.find('-'));
    const labs::Manifest manifest = labs::manifest_in(fmt::format("tools/teach/labs/kit/{}/handout", lab));
    std::set<std::string> broken;
    for (const Json& mistake : mistakes_of(lab)) broken.insert(mistake.at("claim").get<std::string>());
    CHECK(mistakes_of(lab).size() >= 10);
    for (const ClaimInfo& claim : claims_of(*system)) {
      const std::string name(claim.name);
      if (name.starts_with("lab.")) continue;
      CHECK_MESSAGE(broken.contains(name), name);
      CHECK_MESSAGE(
          std::ranges::any_of(manifest.stages, [&](const labs::Stage& stage) { return stage.hints.contains(name); }),
          name);
    }
  }
}

TEST_CASE("labs: the scaffolding has fewer than 100 lines, and students get no solution") {
  CHECK(labs::language_names() == std::vector<std::string>{"c++", "go", "java", "javascript", "python", "rust"});
  for (const std::string& language : labs::language_names()) {
    int frames = 0;
    for (const NewFile& file : labs::files_for_students("raft", language)) {
      CHECK(file.path.find("solution") == std::string::npos);
      CHECK(file.path.find("mistake") == std::string::npos);
      const std::string stem = std::filesystem::path(file.path).stem().string();
      if (stem != "frame" && stem != "Frame") continue;
      ++frames;
      CHECK_MESSAGE(std::ranges::count(file.text, '\n') < 100, language);
    }
    CHECK_MESSAGE(frames == 1, language);
  }
}

void check_python_solutions(const std::string& seeds) {
  NEEDS(need::seccomp());
  for (const std::string& lab : labs::lab_names()) {
    const Course course(lab);
    const Json both = course.grades({"solutions/python", "."}, {"--seeds", seeds});
    CHECK_MESSAGE(both.at(0).at("points") == 100, both.dump());
    const Json& given = both.at(1);
    CHECK_MESSAGE(given.at("points") == 0, given.dump());
    CHECK(given.at("trouble") == "");
  }
}

TEST_CASE("labs: the Python solution gets full points and the starter code none" * tier::nightly()) {
  check_python_solutions(campaign::has_sanitizer() ? "1" : "6");
}

TEST_CASE("labs: the same holds for the first seed of each stage" * tier::slow()) { check_python_solutions("1"); }

TEST_CASE("labs: the Python solution passes the first seed of the first stage" * tier::slow()) {
  NEEDS(need::seccomp());
  for (const std::string& lab : labs::lab_names()) {
    const Json grade = Course(lab).grades({"solutions/python"}, {"--stage", "1", "--seeds", "1"}).at(0);
    CHECK_MESSAGE(grade.at("stages").at(0).at("passed") == true, grade.dump());
  }
}

/// Grades a bug in its stage, with one seed or else all of the stage's. Returns the seed that failed first, if it
/// violated the expected property. It calls the grader directly, because the command would also draw the failure.
std::optional<std::uint64_t> seed_that_shows(const Json& bug, const Course& course,
                                             std::optional<std::uint64_t> seed = {}) {
  labs::Grading grading;
  grading.tests = course.folder.str();
  grading.stages = {bug.at("stage").get<std::string>()};
  grading.may_be_unconfined = true;
  grading.listen = [](const labs::Grade&) {};
  if (seed) grading.seeds = campaign::Seeds::parse(fmt::format("{0}..{0}", *seed), 1);
  std::stringstream unused;
  Console console{unused, unused, unused, with_shipped({})};
  const std::string name = bug.at("name");
  const auto failure = labs::grade(course.folder.at("mistakes/" + name), grading, console).value().stages.at(0).failure;
  if (failure && failure->claim == bug.at("claim").get<std::string>()) return failure->seed;
  MESSAGE(name, " violates ", (failure ? failure->claim + ": " + failure->evidence : "nothing"));
  return std::nullopt;
}

TEST_CASE("labs: each typical bug violates the expected property in the expected stage" * tier::slow()) {
  NEEDS(need::seccomp());
  for (const std::string& lab : labs::lab_names()) {
    const Course course(lab);
    std::map<std::string, std::uint64_t> seeds;  // by stage
    for (const labs::Stage& stage : labs::manifest_in(course.folder.str()).stages) seeds[stage.name] = stage.seeds;
    std::set<std::string> graded;
    for (const Json& bug : mistakes_of(lab)) {
      const std::string stage = bug.at("stage");
      if (!graded.insert(stage).second && !need::is_met(need::no_sanitizer())) continue;
      const std::string name = fmt::format("{}-lab {}", lab, bug.at("name").get<std::string>());
      const auto pinned = pins::pinned_seed(name, seeds.at(stage));
      if (pinned && seed_that_shows(bug, course, pinned)) continue;
      const auto found = seed_that_shows(bug, course);
      CHECK_MESSAGE(found.has_value(), name);
      if (found) pins::print_new_pin(name, *found);
    }
  }
}

TEST_CASE("labs: for each typical bug, no earlier seed of its stage violates another property" * tier::nightly()) {
  NEEDS(need::seccomp());
  NEEDS(need::no_sanitizer());
  for (const std::string& lab : labs::lab_names()) {
    const Course course(lab);
    for (const Json& bug : mistakes_of(lab)) CHECK(seed_that_shows(bug, course).has_value());
  }
}

/// Grades the solution in `language` of each lab that has one.
void check_solutions_in(const std::string& language) {
  NEEDS(need::seccomp());
  NEEDS(need::no_sanitizer());
  const std::string solution = "solutions/" + language;
  int graded = 0;
  for (const std::string& lab : labs::lab_names()) {
    const Course course(lab);
    if (!course.folder.has(solution)) continue;
    const auto recipe = labs::recipe_in(course.folder.at(solution));
    for (const auto& each : recipe.needs)
      NEEDS(each.first.starts_with('/') ? need::file(each.first) : need::program(each.first));
    const Json grade = course.grades({solution}, {"--seeds", "2"}).at(0);
    CHECK_MESSAGE(grade.at("points") == 100, grade.dump());
    ++graded;
  }
  CHECK(graded > 0);
}

TEST_CASE("labs: the solutions in C++ pass" * tier::nightly()) { check_solutions_in("c++"); }
TEST_CASE("labs: the solutions in Go pass" * tier::nightly()) { check_solutions_in("go"); }
TEST_CASE("labs: the solutions in Java pass" * tier::nightly()) { check_solutions_in("java"); }
TEST_CASE("labs: the solutions in JavaScript pass" * tier::nightly()) { check_solutions_in("javascript"); }
TEST_CASE("labs: the solutions in Rust pass" * tier::nightly()) { check_solutions_in("rust"); }

}  // namespace
}  // namespace orrery::tools::labs_test
