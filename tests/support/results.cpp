// The doctest listener behind results.hpp. It prints skips and the last line, "N passed, M failed, K skipped".
#include "tests/support/results.hpp"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <iostream>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <sys/resource.h>
#include <unistd.h>

namespace orrery::test_results {
namespace {

struct Clocks {
  double cpu_seconds = 0;  ///< includes the children that were waited for
  double wall_seconds = 0;
};

Clocks read_clocks() {
  Clocks clocks{0, std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count()};
  for (const int who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    getrusage(who, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime})
      clocks.cpu_seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  }
  return clocks;
}

std::string results_path;
Clocks case_start;
std::vector<std::string> missing_needs;  // of the running case

/// Opens the file for each event, so that tests inherit no descriptor and a crash loses nothing.
void write_event(std::string_view event, const doctest::TestCaseData& test, std::string_view detail = {}) {
  if (results_path.empty()) return;
  std::string name = test.m_name;
  std::replace_if(
      name.begin(), name.end(), [](char each) { return each == '\t' || each == '\n'; }, ' ');
  const Clocks now = read_clocks();
  std::ofstream(results_path, std::ios::app)
      << event << '\t' << test.m_file.c_str() << '\t' << name << '\t' << test.m_test_suite << '\t'
      << now.cpu_seconds - case_start.cpu_seconds << '\t' << now.wall_seconds - case_start.wall_seconds << '\t'
      << detail << '\n';
}

class Listener : public doctest::IReporter {
 public:
  explicit Listener(const doctest::ContextOptions& /*options*/) {}

  void report_query(const doctest::QueryData& query) override {
    for (unsigned i = 0; i < query.num_data; ++i) write_event("listed", *query.data[i]);
  }

  void test_case_start(const doctest::TestCaseData& test) override {
    running_ = &test;
    missing_needs.clear();
    case_start = read_clocks();
    write_event("started", test);
  }

  void test_case_end(const doctest::CurrentTestCaseStats& stats) override {
    if (is_forked_child()) return;
    if (!stats.testCaseSuccess) {
      ++failed_;
      write_event("failed", *running_);
    } else if (!missing_needs.empty()) {
      ++skipped_;
      std::string missing;
      for (const std::string& each : missing_needs) missing.append(missing.empty() ? "" : "; ").append(each);
      std::cout << "skipped: " << running_->m_name << ": needs " << missing << '\n' << std::flush;
      write_event("skipped", *running_, missing);
    } else if (stats.numAssertsCurrentTest == 0) {
      ++empty_;
      std::cout << "FAILED " << running_->m_name << ": made no assertion\n" << std::flush;
      write_event("failed", *running_, "made no assertion");
    } else {
      ++passed_;
      write_event("passed", *running_);
    }
  }

  void test_run_end(const doctest::TestRunStats& stats) override {
    if (is_forked_child()) return;
    // Listeners run before reporters, and doctest's own summary and exit status are computed from this object.
    auto& totals = const_cast<doctest::TestRunStats&>(stats);
    totals.numTestCasesPassingFilters -= skipped_;
    totals.numTestCasesFailed += empty_;
    has_run_ = true;
  }

  /// doctest destroys its listeners after it has printed everything else.
  ~Listener() override {
    if (has_run_) std::cout << passed_ << " passed, " << failed_ + empty_ << " failed, " << skipped_ << " skipped\n";
  }

  void test_run_start() override {}
  void test_case_reenter(const doctest::TestCaseData& /*test*/) override {}
  void test_case_exception(const doctest::TestCaseException& /*exception*/) override {}
  void subcase_start(const doctest::SubcaseSignature& /*subcase*/) override {}
  void subcase_end() override {}
  void log_assert(const doctest::AssertData& /*assertion*/) override {}
  void log_message(const doctest::MessageData& /*message*/) override {}
  void test_case_skipped(const doctest::TestCaseData& /*test*/) override {}  // deselected by a filter

 private:
  /// A process that a test forks inherits doctest's crash handlers, which would report its death as the case's.
  [[nodiscard]] bool is_forked_child() const { return getpid() != process_; }

  pid_t process_ = getpid();
  const doctest::TestCaseData* running_ = nullptr;
  unsigned passed_ = 0;
  unsigned failed_ = 0;
  unsigned skipped_ = 0;
  unsigned empty_ = 0;
  bool has_run_ = false;
};

}  // namespace

void install(int argc, const char* const* argv) {
  constexpr std::string_view option = "--orrery-results=";
  for (int i = 1; i < argc; ++i)
    if (const std::string_view argument = argv[i]; argument.starts_with(option))
      results_path = argument.substr(option.size());
  doctest::registerReporter<Listener>("orrery-results", 0, false);
}

void record_skip(const std::string& missing) {
  if (std::find(missing_needs.begin(), missing_needs.end(), missing) == missing_needs.end())
    missing_needs.push_back(missing);
}

}  // namespace orrery::test_results
