// A commit order saves the search if it is right, and changes no verdict if it is wrong.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "sim/history/monitor.hpp"

namespace orrery::history::witness_test {
namespace {

HistoryCall call(Call what, const std::string& argument = "") {
  return {what, "x", argument.empty() ? HistoryValue() : argument, {}};
}

Monitor with_commit_order() {
  Monitor monitor(*model_named("key-value"));
  monitor.try_commit_order();
  return monitor;
}

void read(Monitor& monitor, const std::string& value) {
  monitor.invoke(0, call(Call::read), {});
  monitor.finish(0, Outcome::ok, value, {});
}

}  // namespace

TEST_CASE("the commit order decides a history on which the search gives up") {
  const auto verdict = [](Monitor monitor) {
    std::string all;
    for (std::uint32_t i = 0; i < 200; ++i) {
      monitor.invoke(1, call(Call::append, std::to_string(i)), {});
      monitor.finish(1, Outcome::unknown, {}, {});
    }
    for (std::uint32_t i = 199; i > 0; --i) {
      monitor.commit(1, call(Call::append, std::to_string(i)));
      all += std::to_string(i);
    }
    read(monitor, all);
    return monitor.verdict();
  };
  CHECK(verdict(Monitor(*model_named("key-value"))) == Verdict::unknown);
  CHECK(verdict(with_commit_order()) == Verdict::yes);
}

TEST_CASE("a commit order that excuses a wrong result is not believed") {
  Monitor monitor = with_commit_order();
  monitor.invoke(1, call(Call::append, "a"), {});
  monitor.commit(1, call(Call::append, "a"));
  SUBCASE("an operation is committed twice") {
    monitor.finish(1, Outcome::unknown, {}, {});
    monitor.commit(1, call(Call::append, "a"));
    read(monitor, "aa");
  }
  SUBCASE("nobody invoked the operation") {
    monitor.commit(1, call(Call::write, "b"));
    read(monitor, "b");
  }
  SUBCASE("the operation is then reported as failed") {
    read(monitor, "a");
    monitor.finish(1, Outcome::fail, {}, {});
  }
  monitor.settle();
  CHECK(monitor.verdict() == Verdict::no);
}

}  // namespace orrery::history::witness_test
