// The output of `orrery new` runs and passes unchanged for every system. tests/outside/build checks that a new project
// builds.
#include <algorithm>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/catalog.hpp"
#include "algorithms/guest/system.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/cli/templates/new_system.hpp"

namespace orrery::tools::new_test {
namespace {

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

TEST_CASE("a new scenario of any system passes, in the layout of fmt, and its fault fires" * tier::slow()) {
  for (const System* system : catalog()) {
    CAPTURE(system->name);
    const Folder folder;
    const std::string file = folder.at("new.json");
    const Ran made = orrery({"new", "try-" + system->name, "--system", system->name, "-o", file});
    REQUIRE_MESSAGE(made.status == 0, made.err);
    const std::string text = read_file(file).value();
    CHECK(formatted("new", text) == text);
    CHECK(has(text, "\"//\""));
    const std::string_view package = guest::missing_package(system->name);
    if (package == "libopendht-dev" && !need::is_met(need::no_sanitizer())) continue;  // never built with them
    if (!package.empty() && !need::is_met(need::library(package, guest::hosted_version(system->name)))) continue;
    const Ran ran = orrery({"run", file, "--json"});
    CHECK_MESSAGE(ran.status == 0, ran.err);
    const auto results = nlohmann::json::parse(ran.out).at("results");
    REQUIRE(results.size() == 2);
    CHECK(results.at(0).at("faults").empty());
    CHECK(results.at(1).at("faults").at(0).at("fired") == 1);
    for (const auto& result : results) CHECK(result.at("outcome") == "pass");
    CHECK(folder.has(nlohmann::json::parse(text).at("$schema").get<std::string>()));
    const Ran fuzzed = orrery({"fuzz", file, "--seeds", "1"});
    CHECK_MESSAGE(fuzzed.status == 0, fuzzed.out);
  }
}

TEST_CASE("to standard output on demand") {
  const Ran ran = orrery({"new", "x", "-o", "-"});
  CHECK(ran.status == 0);
  CHECK(nlohmann::json::parse(ran.out).at("name") == "x");
  CHECK_FALSE(has(ran.out, "$schema"));
}

TEST_CASE("nothing is overwritten; names and systems are checked") {
  const Folder folder;
  const std::string file = folder.write("here.json", "mine");
  const Ran again = orrery({"new", "here", "-o", file});
  CHECK(again.status == 2);
  CHECK(has(again.err, "already exists"));
  CHECK(read_file(file) == "mine");
  for (const char* bad : {"a/b", "1a", "a b", "a.json", "a#b"}) {
    const Ran ran = orrery({"new", bad, "-o", folder.at("x.json")});
    CHECK(ran.status == 2);
    CHECK(has(ran.err, "is not a valid name"));
  }
  CHECK(has(orrery({"new", "x", "--system", "rft", "-o", folder.at("x.json")}).err, "did you mean \"raft\"?"));
  CHECK(has(orrery({"new", "x", "-o", folder.at("no/such/x.json")}).err, "cannot be written"));
  CHECK(folder.files() == 1);
}

TEST_CASE("a new project has a system named after it and declares its dependency on Orrery") {
  const Folder folder;
  const std::string project = folder.at("Two-Phase");
  const Ran made = orrery({"new", "--project", project, "--git", "https://git.example/orrery.git"});
  REQUIRE_MESSAGE(made.status == 0, made.err);
  CHECK(has(read_file(project + "/src/main.cpp").value(), "{&two_phase::system()}"));
  CHECK(has(read_file(project + "/src/two_phase.hpp").value(), "ORRERY_DESCRIBE_AS(\"TwoPhaseServer\""));
  CHECK(has(read_file(project + "/subprojects/orrery.wrap").value(), "url = https://git.example/orrery.git\n"));
  CHECK(has(read_file(project + "/scenarios/crash.json").value(), "\"kind\": \"two_phase\""));
  for (const auto& entry : std::filesystem::recursive_directory_iterator(project)) {
    if (!entry.is_regular_file()) continue;
    std::string text = read_file(entry.path()).value();
    std::transform(text.begin(), text.end(), text.begin(), [](char c) { return c == 'E' ? 'e' : c; });
    CHECK_MESSAGE(!has(text, "echo"), entry.path());
  }
  const Ran again = orrery({"new", "--project", project});
  CHECK(again.status == 2);
  CHECK(has(again.err, "expected a new or empty directory"));
  CHECK(has(orrery({"new", "--project", folder.at("class")}).err, "is not a valid system name"));
  CHECK(has(orrery({"new", "x", "--project", folder.at("y")}).err, "expected one of NAME"));
  CHECK_FALSE(folder.has("y"));
}

TEST_CASE("a new in-tree algorithm is registered everywhere it needs to be") {
  const std::vector<NewFile> files = algorithm_files("ledger", ".");
  const auto text_of = [&](std::string_view path) {
    const auto found = std::find_if(files.begin(), files.end(), [&](const NewFile& file) { return file.path == path; });
    REQUIRE_MESSAGE(found != files.end(), path);
    return found->text;
  };
  CHECK(has(text_of("algorithms/ledger/system.cpp"), "namespace orrery::ledger {"));
  CHECK(has(text_of("algorithms/catalog.cpp"), "#include \"algorithms/ledger/ledger.hpp\"\n"));
  CHECK(has(text_of("algorithms/catalog.cpp"), "&ledger::system(),\n"));
  CHECK(has(text_of("tools/dev/layout_rules.py"), "\"algorithms/ledger\": {_PROCESS},\n"));
  const std::string build = text_of("algorithms/meson.build");
  CHECK(has(build, "subdir('ledger')\n"));
  CHECK(has(build, "own_systems = [ledger_dep, ]\n"));
  CHECK(has(text_of("algorithms/ledger/meson.build"), "ledger_dep = "));
  CHECK_THROWS_WITH_AS(static_cast<void>(algorithm_files("raft", ".")),
                       doctest::Contains("already exists and was not changed"), BadInput);
  const Folder elsewhere;
  CHECK_THROWS_WITH_AS(static_cast<void>(algorithm_files("ledger", elsewhere.str())),
                       doctest::Contains("a checkout of Orrery"), BadInput);
}

}  // namespace
}  // namespace orrery::tools::new_test
