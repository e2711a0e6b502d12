// Messages and a fixture for the tests of orrery::Test.
#pragma once

#include <cstdlib>
#include <string>

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/sdk/include/orrery/test.hpp"

namespace orrery::testing {

using namespace std::chrono_literals;

struct Ask {
  int value = 0;
  ORRERY_DESCRIBE(Ask, value);
};
struct Answer {
  int value = 0;
  ORRERY_DESCRIBE(Answer, value);
};
struct Seen {
  int value = 0;
  ORRERY_DESCRIBE(Seen, value);
};

inline Task<> echo(Node& node) {
  for (;;) {
    const auto ask = co_await node.receive<Ask>();
    node.reply(ask, Answer{ask->value});
  }
}

inline doctest::String text_of(const Report& report) { return report.text.c_str(); }

/// A test without faults that writes to a temporary directory.
struct Fixture {
  Fixture() {
    setenv("ORRERY_OUT", folder.str().c_str(), 1);
    test.faults(Faults::none()).dismiss("evidence.faults");
  }

  /// The values of the Seen that seed 1 observes, in order, or the report if it fails.
  [[nodiscard]] std::string seen() const {
    constexpr std::string_view mark = "observes Seen value=";
    const Report report = test.run();
    if (!report) return report.text;
    std::string values;
    for (std::size_t at = 0; (at = report.text.find(mark, at)) != std::string::npos;) {
      at += mark.size();
      values += (values.empty() ? "" : " ") + report.text.substr(at, report.text.find('\n', at) - at);
    }
    return values;
  }

  tools::Folder folder;
  Test test{"sample"};
};

}  // namespace orrery::testing
