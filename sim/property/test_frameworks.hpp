// Makes an assertion of doctest, GoogleTest or Catch2 inside a node or a property fail the run. Runs happen in child
// processes, where the framework's own record of the failure is lost. The framework's header must be included before
// this one.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

// The two-file form of Catch2 has everything in one header.
#if defined(CATCH_TEST_MACROS_HPP_INCLUDED) && !defined(CATCH_AMALGAMATED_HPP_INCLUDED)
#include <catch2/reporters/catch_reporter_event_listener.hpp>
#include <catch2/reporters/catch_reporter_registrars.hpp>
#endif

namespace orrery::detail {

/// Does nothing outside the code of a node or property. `file` may be null.
void note_failed_assertion(const char* file, int line, std::string_view text);

struct FrameworkListener {
  std::string_view framework;
  /// Set if it cannot listen all the time. It then does so while the result exists.
  std::shared_ptr<void> (*start)() = nullptr;
};
/// Returns true.
bool add_framework_listener(FrameworkListener listener) noexcept;
[[nodiscard]] const std::vector<FrameworkListener>& framework_listeners();

#if defined(DOCTEST_LIBRARY_INCLUDED) && !defined(DOCTEST_CONFIG_DISABLE)
class DoctestListener final : public ::doctest::IReporter {
 public:
  explicit DoctestListener(const ::doctest::ContextOptions&) {}

  void log_assert(const ::doctest::AssertData& assertion) override {
    if (assertion.m_failed && (assertion.m_at & ::doctest::assertType::is_warn) == 0)
      note_failed_assertion(assertion.m_file, assertion.m_line, assertion.m_expr);
  }
  void log_message(const ::doctest::MessageData& message) override {
    if ((message.m_severity & ::doctest::assertType::is_warn) == 0)
      note_failed_assertion(message.m_file, message.m_line, {});
  }

  void report_query(const ::doctest::QueryData&) override {}
  void test_run_start() override {}
  void test_run_end(const ::doctest::TestRunStats&) override {}
  void test_case_start(const ::doctest::TestCaseData&) override {}
  void test_case_reenter(const ::doctest::TestCaseData&) override {}
  void test_case_end(const ::doctest::CurrentTestCaseStats&) override {}
  void test_case_exception(const ::doctest::TestCaseException&) override {}
  void test_case_skipped(const ::doctest::TestCaseData&) override {}
  void subcase_start(const ::doctest::SubcaseSignature&) override {}
  void subcase_end() override {}
};

inline const bool has_doctest_listener = []() noexcept {
  ::doctest::registerReporter<DoctestListener>("orrery", 0, false);
  return add_framework_listener({"doctest"});
}();
#endif

#ifdef GTEST_TEST
class GoogleTestListener final : public ::testing::EmptyTestEventListener {
  void OnTestPartResult(const ::testing::TestPartResult& result) override {
    if (result.failed()) note_failed_assertion(result.file_name(), result.line_number(), {});
  }
};

inline const bool has_googletest_listener = []() noexcept {
  ::testing::UnitTest::GetInstance()->listeners().Append(new GoogleTestListener);  // which takes ownership
  return add_framework_listener({"GoogleTest"});
}();
#endif

#ifdef CATCH_TEST_MACROS_HPP_INCLUDED
class Catch3Listener final : public ::Catch::EventListenerBase {
 public:
  using EventListenerBase::EventListenerBase;

  void assertionEnded(const ::Catch::AssertionStats& stats) override {
    const ::Catch::AssertionResult& result = stats.assertionResult;
    if (!result.isOk())
      note_failed_assertion(result.getSourceInfo().file, static_cast<int>(result.getSourceInfo().line),
                            result.getExpression());
  }
};

inline const bool has_catch3_listener = []() noexcept {
  const ::Catch::ListenerRegistrar<Catch3Listener> registrar("orrery");
  return add_framework_listener({"Catch2"});
}();
#elif defined(CATCH_VERSION_MAJOR) && CATCH_VERSION_MAJOR == 2 && CATCH_VERSION_MINOR == 13
/// Catch2 2 declares listeners only in the file with its main(). So while a test runs, this takes the place of the
/// object that receives all assertions.
class Catch2Listener final : public ::Catch::IResultCapture {
  using Info = ::Catch::AssertionInfo;
  using Reaction = ::Catch::AssertionReaction;
  using Result = ::Catch::ResultWas;

 public:
  Catch2Listener() { ::Catch::getCurrentMutableContext().setResultCapture(this); }
  Catch2Listener(const Catch2Listener&) = delete;
  Catch2Listener& operator=(const Catch2Listener&) = delete;
  ~Catch2Listener() override { ::Catch::getCurrentMutableContext().setResultCapture(replaced_); }

  void handleExpr(const Info& info, const ::Catch::ITransientExpression& test, Reaction& reaction) override {
    report(info, test.getResult() != ::Catch::isFalseTest(info.resultDisposition), reaction);
  }
  void handleMessage(const Info& info, Result::OfType result, const ::Catch::StringRef&, Reaction& reaction) override {
    report(info, ::Catch::isOk(result), reaction);
  }
  void handleNonExpr(const Info& info, Result::OfType result, Reaction& reaction) override {
    report(info, ::Catch::isOk(result), reaction);
  }
  void handleUnexpectedExceptionNotThrown(const Info& info, Reaction& reaction) override {
    report(info, false, reaction);
  }
  void handleUnexpectedInflightException(const Info& info, const std::string&, Reaction& reaction) override {
    report(info, false, reaction);
  }
  void handleIncomplete(const Info& info) override {
    Reaction ignored;
    report(info, false, ignored);
  }
  bool lastAssertionPassed() override { return has_passed_; }
  void assertionPassed() override { has_passed_ = true; }

  ::Catch::IGeneratorTracker& acquireGeneratorTracker(::Catch::StringRef name,
                                                      const ::Catch::SourceLineInfo& line) override {
    return replaced_->acquireGeneratorTracker(name, line);
  }
  [[nodiscard]] std::string getCurrentTestName() const override { return replaced_->getCurrentTestName(); }
  [[nodiscard]] const ::Catch::AssertionResult* getLastResult() const override { return nullptr; }
  bool sectionStarted(const ::Catch::SectionInfo&, ::Catch::Counts&) override { return true; }
  void sectionEnded(const ::Catch::SectionEndInfo&) override {}
  void sectionEndedEarly(const ::Catch::SectionEndInfo&) override {}
  void pushScopedMessage(const ::Catch::MessageInfo&) override {}
  void popScopedMessage(const ::Catch::MessageInfo&) override {}
  void emplaceUnscopedMessage(const ::Catch::MessageBuilder&) override {}
  void handleFatalErrorCondition(::Catch::StringRef) override {}
  void exceptionEarlyReported() override {}
#ifdef CATCH_CONFIG_ENABLE_BENCHMARKING
  void benchmarkPreparing(const std::string&) override {}
  void benchmarkStarting(const ::Catch::BenchmarkInfo&) override {}
  void benchmarkEnded(const ::Catch::BenchmarkStats<>&) override {}
  void benchmarkFailed(const std::string&) override {}
#endif

 private:
  void report(const Info& info, bool has_passed, Reaction& reaction) {
    has_passed_ = has_passed || ::Catch::shouldSuppressFailure(info.resultDisposition);
    if (has_passed_) return;
    note_failed_assertion(info.lineInfo.file, static_cast<int>(info.lineInfo.line),
                          static_cast<std::string>(info.capturedExpression));
    reaction.shouldThrow = !::Catch::shouldContinueOnFailure(info.resultDisposition);
  }

  ::Catch::IResultCapture* replaced_ = ::Catch::getCurrentContext().getResultCapture();
  bool has_passed_ = true;
};

inline const bool has_catch2_listener =
    add_framework_listener({"Catch2", []() -> std::shared_ptr<void> { return std::make_shared<Catch2Listener>(); }});
#endif

}  // namespace orrery::detail
