// Long commands: what would fail at the end fails at the beginning, progress is shown on a terminal alone, Ctrl-C ends
// in a report of what was done.
#include <chrono>
#include <csignal>
#include <sstream>
#include <string>
#include <thread>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/tools/program.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/progress.hpp"

namespace orrery::tools::long_run_test {
namespace {

using Json = nlohmann::json;

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

using SignalHandler = void (*)(int);

SignalHandler sigint_handler() {
  struct sigaction action {};
  sigaction(SIGINT, nullptr, &action);
  return action.sa_handler;
}

SignalHandler handler_outside_commands = nullptr;

void press_if_handled(int /*signal*/) {
  if (sigint_handler() == handler_outside_commands) return;  // the timer fires again
  const itimerval none{};
  setitimer(ITIMER_REAL, &none, nullptr);
  std::raise(SIGINT);
}

/// Somebody presses Ctrl-C in `after`, or as soon after that as the command has installed its handler.
class Presses {
 public:
  explicit Presses(std::chrono::milliseconds after) : before_(std::signal(SIGALRM, press_if_handled)) {
    handler_outside_commands = sigint_handler();
    itimerval timer{};
    timer.it_interval = {0, 10'000};
    timer.it_value = {after.count() / 1000, after.count() % 1000 * 1000};
    setitimer(ITIMER_REAL, &timer, nullptr);
  }
  Presses(const Presses&) = delete;
  Presses& operator=(const Presses&) = delete;
  ~Presses() {
    const itimerval none{};
    setitimer(ITIMER_REAL, &none, nullptr);
    std::signal(SIGALRM, before_);
  }

 private:
  void (*before_)(int);
};

TEST_CASE_FIXTURE(EchoFile, "interrupted between runs: the report tells of those that were done") {
  Ran ran;
  Json report;
  std::chrono::milliseconds after(300);
  do {  // a busy machine may not get as far as the end of the first run
    const Presses soon(after);
    ran = orrery({"run", file, "--set", "runs=1000000", "--json"});
    report = Json::parse(ran.out);
    after *= 3;
  } while (report.at("results").empty() && after < std::chrono::minutes(1));
  CHECK(ran.status == 130);
  CHECK(has(ran.err, "interrupted: "));
  CHECK(has(ran.err, " of 1,000,000 runs done"));
  CHECK(report.at("summary").at("interrupted") == true);
  REQUIRE_FALSE(report.at("results").empty());
  const Json& result = report.at("results").at(0);
  const auto runs = result.at("runs").get<std::uint32_t>();
  CHECK(runs > 0);
  CHECK(runs < 1'000'000);
  CHECK(result.at("outcome") == "pass");
}

TEST_CASE_FIXTURE(EchoFile, "interrupted in the first run: there is nothing to tell, and no picture") {
  const Presses soon(std::chrono::milliseconds(200));
  const Ran ran = orrery({"run", file, "--set", "duration=10000h", "--json", "--trace", folder.at("t.jsonl")});
  CHECK(ran.status == 130);
  CHECK(Json::parse(ran.out).at("results").empty());
  CHECK(folder.files() == 1);
}

TEST_CASE_FIXTURE(EchoFile, "nothing else hears of Ctrl-C afterwards, and the next command starts afresh") {
  {
    const InterruptWatch watch;
    std::raise(SIGINT);
    CHECK(InterruptWatch::interrupted());
  }
  CHECK(orrery({"run", file}).status == 0);
}

TEST_CASE("whoever ends programs is heard, and who says it twice at once says it once") {
  for (const int number : ending_signals) {
    CAPTURE(number);
    const auto inherited = std::signal(number, SIG_DFL);  // nohup ignores SIGHUP
    {
      const InterruptWatch watch;
      CHECK_FALSE(InterruptWatch::interrupted());
      for (int i = 0; i < 3; ++i) std::raise(number);
      CHECK(InterruptWatch::interrupted());
    }
    std::signal(number, inherited);
  }
}

/// How a process ends that is asked to by `first`, and more than a second later by `second`.
int asked_twice(int first, int second) {
  const pid_t process = fork();
  if (process == 0) {
    const InterruptWatch watch;
    std::raise(first);
    std::this_thread::sleep_for(std::chrono::milliseconds(1'100));
    std::raise(second);
    _exit(0);
  }
  int status = 0;
  waitpid(process, &status, 0);
  return status;
}

TEST_CASE("asked once more after a while, the program ends at once") {
  const int status = asked_twice(SIGINT, SIGTERM);
  CHECK(WIFSIGNALED(status));
  CHECK(WTERMSIG(status) == SIGTERM);
}

TEST_CASE("nohup holds") {
  const auto before = std::signal(SIGHUP, SIG_IGN);
  {
    const InterruptWatch watch;
    std::raise(SIGHUP);
    CHECK_FALSE(InterruptWatch::interrupted());
    std::raise(SIGTERM);
    CHECK(InterruptWatch::interrupted());
  }
  std::signal(SIGHUP, before);
}

TEST_CASE("progress: on a terminal, and gone at the end") {
  std::istringstream in;
  std::ostringstream out;
  std::ostringstream err;
  Console console{in, out, err, {}};
  SUBCASE("a terminal") {
    console.progress = true;
    {
      Progress progress(console, 1'200, std::chrono::milliseconds(0));
      progress.advance("Echo");
      CHECK(err.str() == "\r\x1b[K1 of 1,200 runs  Echo");
    }
    CHECK(err.str().ends_with("Echo\r\x1b[K"));
  }
  SUBCASE("a file") {
    Progress(console, 10, std::chrono::milliseconds(0)).advance("Echo");
    CHECK(err.str().empty());
  }
  SUBCASE("a terminal, but soon done") {
    console.progress = true;
    Progress(console, 10, std::chrono::hours(1)).advance("Echo");
    CHECK(err.str().empty());
  }
  CHECK(out.str().empty());
}

TEST_CASE_FIXTURE(EchoFile, "a place that can't be written is told before the run, not after it") {
  for (const char* option : {"--trace", "--diagram"}) {
    CAPTURE(option);
    const Ran ran = orrery({"run", file, "--set", "duration=10000h", option, folder.at("no/such/x.dot")});
    CHECK(ran.status == 2);
    CHECK(has(ran.err, "no/such/x.dot: cannot be written"));
  }
  CHECK(
      has(orrery({"run", file, "--set", "duration=10000h", "--diagram", folder.at("d.gif")}).err, ".svg, .png, .pdf"));
  CHECK(folder.files() == 1);
}

TEST_CASE("of several runs it is told how many did what") {
  const Folder folder;
  Json scenario = Json::parse(broken_scenario);
  scenario["runs"] = 40;
  scenario["expect"] = {{"violates", "echo.remembers"}};
  const std::string file = folder.write("some.json", scenario.dump());
  const Json result = Json::parse(orrery({"run", file, "--json"}).out).at("results").at(0);
  const auto broken = result.at("outcome_runs").get<int>();
  REQUIRE(broken > 0);
  REQUIRE(broken < 40);
  CHECK(result.at("expectations").at(0).at("runs_missed") == 40 - broken);
  const Ran ran = orrery({"run", file});
  CHECK(has(ran.out, fmt::format("and there is none ({} of 40 runs failed)", 40 - broken)));
  CHECK(has(ran.out, fmt::format("got pass (in {} of 40 runs, first with seed ", 40 - broken)));
}

}  // namespace
}  // namespace orrery::tools::long_run_test
