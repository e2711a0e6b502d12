// An assertion of Catch2 inside a node fails the run.
#if __has_include(<catch2/catch_test_macros.hpp>)
#include <catch2/catch_test_macros.hpp>
#else
#define CATCH_CONFIG_MAIN
#include <catch2/catch.hpp>
#endif
#include <orrery/test.hpp>

namespace {

struct Done {
  ORRERY_DESCRIBE(Done);
};

orrery::Report report_of(void (*assertion)()) {
  orrery::Test test("assertions");
  test.faults(orrery::Faults::none()).dismiss("evidence.faults");
  test.always("any", [](Done) { return true; }).node("a", [assertion](orrery::Node& node) -> orrery::Task<> {
    assertion();
    co_return node.observe(Done{});
  });
  return test.fuzz({.seeds = 3});
}

}  // namespace

TEST_CASE("a false assertion fails the run, and a true one does not") {
  for (const orrery::Report& report : {report_of([] { CHECK(1 + 1 == 3); }), report_of([] { REQUIRE(1 + 1 == 3); })}) {
    INFO(report.text);
    CHECK(report.text.find("a fails the assertion at catch2.cpp:") != std::string::npos);
    CHECK(!report.passed);
  }
  const orrery::Report report = report_of([] { CHECK(1 + 1 == 2); });
  INFO(report.text);
  CHECK(report.text.find("Catch2") == std::string::npos);
  CHECK(report.passed);
}
