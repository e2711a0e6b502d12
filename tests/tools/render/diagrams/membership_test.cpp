// Who doubted whom: only stretches that are declared as doubts are drawn, each once, below the member that it is about.
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams::membership_test {
namespace {

constexpr TraceTime kSecond = 1'000'000'000;

// Three members and an operator. n1 suspects n3 from 2 s and buries it at 4 s; n2 suspects it from 3 s to 5 s.
TraceFile doubts() {
  TraceFile trace;
  TraceHeader& header = trace.header;
  header.scenario = "Doubts";
  header.duration = 10 * kSecond;
  header.nodes = {{"n1", "server"}, {"n2", "server"}, {"n3", "server"}, {"admin", "client"}};
  header.roles = {{"member", RoleStyle::active}};
  header.intervals = {{"holds", false, "Held", {"Freed"}, "subject", "", false},
                      {"suspects", false, "Suspected", {"Trusted", "Died"}, "subject", "", true},
                      {"buries", false, "Died", {"Joined"}, "subject", "", true}};
  std::uint64_t event = 0;
  for (std::size_t node = 0; node < 3; ++node) trace.records.push_back({event, 0, node, {}, FaceChanged{"member", {}}});
  const auto tell = [&](int second, std::size_t node, const std::string& fact) {
    trace.records.push_back(
        {++event, second * kSecond, node, {}, FactObserved{fact, "", JsonText(R"({"subject": "n3"})")}});
  };
  tell(1, 1, "Held");
  tell(2, 0, "Suspected");
  tell(3, 1, "Suspected");
  tell(4, 0, "Died");
  tell(5, 1, "Trusted");
  tell(10, 1, "Freed");
  return trace;
}

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

TEST_CASE("each doubt is a bar, and what is no doubt is none") {
  const Figure figure = tests::pages("membership", doubts()).front();
  CHECK(says(figure.alt, "n1 suspects n3 2 to 4 s"));
  CHECK(says(figure.alt, "n1 buries n3 4 to 10 s"));
  CHECK(says(figure.alt, "n2 suspects n3 3 to 5 s"));
  CHECK(!says(figure.alt, "holds"));
  CHECK(says(figure.dot, "suspected by n1"));
  CHECK(says(figure.dot, "declared dead by"));
  CHECK(!says(figure.dot, "holds"));
  CHECK(!says(figure.dot, "admin"));
}

TEST_CASE("a doubt outside the window is not drawn") {
  ViewOptions options{.from = 6 * kSecond, .to = 9 * kSecond};
  const std::string alt = tests::pages("membership", doubts(), options).front().alt;
  CHECK(!says(alt, "n2 suspects n3"));
  CHECK(says(alt, "n1 buries n3"));
}

TEST_CASE("a doubt of the last moment is a bar that can be seen, with its name inside the picture") {
  TraceFile trace = doubts();
  trace.records.erase(trace.records.begin() + 5, trace.records.end());  // the last is that n1 suspects n3
  trace.header.duration = 2 * kSecond;
  const Figure figure = tests::pages("membership", std::move(trace)).front();
  CHECK(says(figure.alt, "n1 suspects n3"));
  CHECK(says(figure.dot, "suspected by n1"));
  CHECK(!says(figure.dot, "declared dead by"));
}

TEST_CASE("a system without doubts has no such picture") {
  TraceFile trace = doubts();
  for (TraceInterval& each : trace.header.intervals) each.doubt = false;
  CHECK_THROWS_AS((void)tests::pages("membership", std::move(trace)), std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::membership_test
