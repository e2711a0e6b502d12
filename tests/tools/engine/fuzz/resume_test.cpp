// However a fuzzing campaign is interrupted, it resumes to the same result, and its findings are never overwritten.
#include <chrono>
#include <csignal>
#include <filesystem>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/support/needs.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/engine/fuzz/planted_campaign.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/engine/fuzz/directory_lock.hpp"

namespace orrery::tools::resume_test {
namespace {

using planted::fuzz;
using planted::Json;
using planted::orrery;
using planted::report_of;
using planted::steady;

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

/// Leaves the first `seeds` seeds of a finished campaign, as if it had been killed then.
void cut_back(const std::string& out, std::size_t seeds) {
  const std::string journal = *read_file(out + "/journal.jsonl");
  std::size_t end = 0;
  for (std::size_t done = 0; done < seeds; end = journal.find('\n', end) + 1) done += journal[end] == '[' ? 1U : 0U;
  std::filesystem::resize_file(out + "/journal.jsonl", end);
  std::filesystem::remove(out + "/report.json");
}

/// The program in a process of its own, which may be killed.
class Started {
 public:
  explicit Started(const std::vector<std::string>& arguments) : process_(fork()) {
    if (process_ == 0) _exit(orrery(arguments).status);
  }
  Started(const Started&) = delete;
  Started& operator=(const Started&) = delete;
  ~Started() { end(SIGKILL); }

  [[nodiscard]] pid_t process() const { return process_; }
  /// How it ended, as waitpid() has it.
  int end(int with) {
    int status = 0;
    if (process_ > 0) {
      kill(process_, with);
      waitpid(process_, &status, 0);
    }
    process_ = 0;
    return status;
  }

 private:
  pid_t process_;
};

TEST_CASE_FIXTURE(planted::PlantedFile,
                  "kill -9 at any moment, and the campaign comes to the same end" * tier::slow()) {
  const std::string count = sanitized ? "1..40" : "1..1000";
  const std::vector<std::string> more{"--seeds", count, "--mutant", "planted.claim", planted::quick_shrink,
                                      "--jobs",  "2",   "--out"};
  const auto into = [&](const std::string& out) {
    std::vector<std::string> arguments{"fuzz", file, "-q"};
    arguments.insert(arguments.end(), more.begin(), more.end());
    arguments.push_back(out);
    return arguments;
  };
  const auto begin = std::chrono::steady_clock::now();
  CHECK(orrery(into(folder.at("whole"))).status == 1);
  const auto took = std::chrono::steady_clock::now() - begin;
  // Kill at many points: while running seeds, minimizing a failure and writing files.
  const std::string out = folder.at("out");
  for (const double share : {0.05, 0.2, 0.01, 0.35, 0.1, 0.5, 0.3}) {
    Started campaign(into(out));
    std::this_thread::sleep_for(took * share);
    if (!WIFSIGNALED(campaign.end(SIGKILL))) break;  // it was done
  }
  // On a busy machine every kill may have come before the journal was begun, which leaves nothing to resume.
  const auto has_journal = [&] { return has(read_file(out + "/journal.jsonl").value_or(""), "\n"); };
  if (!has_journal()) {
    const Started campaign(into(out));
    while (!has_journal()) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  const Ran last = orrery({"fuzz", "--resume", out, "-q"});
  CHECK(last.status == 1);
  const Json whole = steady(Json::parse(*read_file(folder.at("whole/report.json"))));
  CHECK(steady(Json::parse(*read_file(out + "/report.json"))) == whole);
  CHECK(whole.at("groups").at(0).at("shrunk") == !sanitized);
  // It leaves no files that the other campaign lacks.
  const auto names = [](const std::string& where) {
    std::set<std::string> all;
    for (const auto& entry : std::filesystem::directory_iterator(where)) all.insert(entry.path().filename().string());
    return all;
  };
  CHECK(names(out) == names(folder.at("whole")));
}

TEST_CASE_FIXTURE(planted::PlantedFile,
                  "a campaign that goes on ends by the options that it had, or by those that are given anew" *
                      tier::slow()) {
  NEEDS(need::no_sanitizer());  // several failures are made small
  const std::string out = folder.at("out");
  const auto begun = [&](std::vector<std::string> more) {
    std::filesystem::remove_all(out);
    more.insert(more.end(), {"--seeds", "1..40", "--out", out});
    const Ran ran = fuzz(file, more);
    CAPTURE(ran.err);
    cut_back(out, 10);
    return ran.status;
  };
  const auto resumed = [&](std::vector<std::string> more) {
    more.insert(more.begin(), {"fuzz", "--resume", out, "--json"});
    return orrery(more);
  };
  CHECK(begun({"--require-sometimes"}) == 1);
  CHECK(resumed({}).status == 1);
  cut_back(out, 10);
  CHECK(resumed({"--require-sometimes=false"}).status == 0);
  cut_back(out, 20);
  CHECK(resumed({}).status == 0);  // as it was told last

  CHECK(begun({"--mutant", "planted.claim", "--max-failures", "3", "--no-shrink"}) == 1);
  Json report = report_of(resumed({}));
  CHECK(report.at("failures").size() == 3);
  CHECK(report.at("cut_short") == true);
  CHECK(report.at("shortfalls").empty());
  CHECK(report.at("groups").at(0).at("shrunk") == false);
  cut_back(out, 10);
  report = report_of(resumed({"--max-failures", "4", "--no-shrink=false"}));
  CHECK(report.at("failures").size() == 4);
  CHECK(report.at("groups").at(0).at("shrunk") == true);

  const std::string known = folder.at("known");
  std::filesystem::create_directories(known);
  for (const auto& entry : std::filesystem::directory_iterator(out))
    if (entry.path().filename().string().starts_with("planted."))
      std::filesystem::copy(entry.path(), std::filesystem::path(known) / entry.path().filename());
  CHECK(begun({"--mutant", "planted.claim", "--known", known, "--max-failures", "1"}) == 0);
  const Ran with_known = resumed({});
  CHECK(with_known.status == 0);
  // Known failures count neither in the result nor toward stopping.
  CHECK(report_of(with_known).at("seeds_run") == 40);

  // The settings that define a campaign cannot change.
  for (const std::vector<std::string>& other : std::vector<std::vector<std::string>>{
           {"--seeds", "1..50"}, {"--mutant", "planted.canary"}, {"--seed-events", "1000"}, {"--shard", "1/2"}}) {
    CAPTURE(other.front());
    const Ran ran = resumed(other);
    CHECK(ran.status == 2);
    CHECK(has(ran.err, "differs from that of the original campaign"));
  }
}

TEST_CASE_FIXTURE(planted::PlantedFile, "a campaign that ends by the clock has the time that was left") {
  const std::string out = folder.at("out");
  const Json was = report_of(fuzz(file, {"--time", "200ms", "--out", out}));
  CHECK(was.at("seeds") == "1..");
  const Ran over = orrery({"fuzz", "--resume", out, "--json"});
  CHECK(report_of(over).at("seeds_run") == was.at("seeds_run"));
  Ran more;
  for (const char* time : {"200ms", "4s", "40s"}) {  // on a busy machine the time may be up before the first seed
    more = orrery({"fuzz", "--resume", out, "--json", "--time", time});
    if (report_of(more).at("seeds_run") > was.at("seeds_run")) break;
  }
  CHECK(report_of(more).at("seeds_run") > was.at("seeds_run"));
}

TEST_CASE_FIXTURE(planted::PlantedFile, "the same command again goes on with what is unfinished") {
  const std::string out = folder.at("out");
  const std::vector<std::string> more{"--seeds", "1..40", "--mutant", "planted.claim", "--no-shrink", "--out", out};
  const Json whole = steady(report_of(fuzz(file, more)));
  cut_back(out, 30);
  const Ran again = fuzz(file, more);
  CHECK(has(again.err, out + " holds an unfinished campaign of 40 seeds, 30 done: resuming it"));
  CHECK(steady(report_of(again)) == whole);

  // A different command starts a new campaign and leaves the old one resumable.
  cut_back(out, 30);
  const Ran other = fuzz(file, {"--seeds", "1..5", "--out", out});
  CHECK(other.status == 0);
  CHECK(report_of(other).at("seeds_run") == 5);
  CHECK(has(other.err, "holds an unfinished campaign of 40 seeds, 30 done; a command-line override differs"));
  CHECK(steady(report_of(orrery({"fuzz", "--resume", out + "/.earlier/1", "--json"}))) == whole);

  // So does one that finds all of its failures again.
  CHECK(steady(report_of(fuzz(file, more))) == whole);
  cut_back(out, 30);
  const std::vector<std::string> fewer{"--seeds", "1..39", "--mutant", "planted.claim", "--no-shrink", "--out", out};
  CHECK(fuzz(file, fewer).status == 1);
  CHECK(steady(report_of(orrery({"fuzz", "--resume", out + "/.earlier/2", "--json"}))) == whole);
}

TEST_CASE_FIXTURE(planted::PlantedFile, "what a finished campaign found stays until it is found again") {
  const std::string out = folder.at("out");
  const std::vector<std::string> more{"--seeds", "1..24", "--mutant", "planted.claim", "--no-shrink", "--out", out};
  const Json found = report_of(fuzz(file, more));
  const std::string name = found.at("groups").at(0).at("file");
  const Ran again = fuzz(file, more);
  CHECK(again.status == 1);
  CHECK(again.err.find(".earlier") == std::string::npos);
  CHECK(folder.has("out/" + name));
  CHECK_FALSE(folder.has("out/.earlier/1"));
  const std::string diagram = found.at("groups").at(0).at("diagram");
  const std::string page = diagram.substr(0, diagram.rfind('.')) + "-1.svg";
  folder.write("out/" + page, "<svg/>");
  const Ran mended = fuzz(file, {"--seeds", "1..24", "--out", out});
  CHECK(mended.status == 0);
  CHECK(
      has(mended.err, out + "/.earlier/1 has 1 distinct failure that an earlier campaign found and this one did not"));
  CHECK_FALSE(folder.has("out/" + name));
  CHECK_FALSE(folder.has("out/" + page));
  CHECK(folder.has("out/.earlier/1/" + page));
  CHECK(orrery({"run", out + "/.earlier/1/" + name}).status == 1);
  // Nor does --known take them for kept ones.
  CHECK(fuzz(file, {"--seeds", "1..24", "--mutant", "planted.claim", "--known", out}).status == 1);
}

TEST_CASE_FIXTURE(planted::PlantedFile, "one campaign at a time writes into a folder") {
  const std::string out = folder.at("out");
  Started first({"fuzz", file, "--seeds", "1..1000000", "--jobs", "1", "--out", out});
  while (!folder.has("out/journal.jsonl")) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  const std::string who = fmt::format("another campaign (process {}) is writing to {}", first.process(), out);
  for (const Ran& second : {fuzz(file, {"--seeds", "1..3", "--out", out}), orrery({"fuzz", "--resume", out})}) {
    CHECK(second.status == 2);
    CHECK_MESSAGE(has(second.err, who), second.err);
  }
  first.end(SIGKILL);
  const campaign::DirectoryLock free(out);  // at once
}

}  // namespace
}  // namespace orrery::tools::resume_test
