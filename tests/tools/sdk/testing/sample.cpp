// A program with one orrery::Test, for programs_test.py. Without arguments it fuzzes; SAMPLE_CRASHES makes it segfault.
#include <cstdlib>
#include <iostream>

#include <orrery/test.hpp>

using namespace std::chrono_literals;

struct Add {
  std::map<std::string, int> amounts;
  ORRERY_DESCRIBE(Add, amounts);
};
struct Total {
  int value = 0;
  ORRERY_DESCRIBE(Total, value);
};

int* volatile nowhere = nullptr;

[[gnu::noinline]] int amount_of(const orrery::Received<Add>& add) {
  return std::getenv("SAMPLE_CRASHES") != nullptr ? *nowhere : add->amounts.at("x");
}

orrery::Task<> server(orrery::Node& node) {
  for (int total = static_cast<int>(node.recovered<Add>().size());;) {
    const auto add = co_await node.receive<Add>();
    co_await node.persist(*add);
    node.reply(add, Total{total += amount_of(add)});
  }
}

orrery::Task<> client(orrery::Node& node) {
  for (const Add add{{{"x", 1}}};;) {
    const auto total = co_await node.call<Total>(node.id("server"), add, 200ms);
    if (total) node.observe(*total);
    if (total && std::getenv("SAMPLE_PRINTS") != nullptr) std::cout << "total " << total->value << '\n' << std::flush;
    co_await node.sleep(node.random(1ms, 20ms));
  }
}

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
  orrery::Test test("sample");
  test.node("server", server).node("client", client);
  test.always("grows", [](Total total, int& last) { return std::exchange(last, total.value) < total.value; });
  if (argc > 1) return test.main(argc, argv);
  const orrery::Report report = test.fuzz({.seeds = 10});
  std::cout << report;
  return report ? 0 : 1;
}
