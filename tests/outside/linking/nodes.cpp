// Checks that a test sees what its nodes take from the C library, however this file is compiled and linked.
#include <cstdlib>
#include <ctime>
#include <iostream>
#include <random>
#include <thread>

#include <orrery/test.hpp>
using namespace std::chrono_literals;

namespace {

struct Drawn {
  bool has_simulated_clocks;
  unsigned random;
  ORRERY_DESCRIBE(Drawn, has_simulated_clocks, random);
};

orrery::Task<> drawer(orrery::Node& node) {
  const auto start = std::chrono::steady_clock::now();
  const std::time_t second = std::time(nullptr);
  co_await node.sleep(1s);
  node.observe(Drawn{std::chrono::steady_clock::now() - start == 1s && std::time(nullptr) == second + 1,
                     // NOLINTNEXTLINE(cert-msc30-c, cert-msc50-cpp, concurrency-mt-unsafe): it is what is tested
                     std::random_device()() ^ static_cast<unsigned>(std::rand())});
}

bool expect(bool is_right, const orrery::Report& report) {
  if (!is_right) std::cout << report;
  return is_right;
}

bool simulates() {
  orrery::Test test("simulated");
  test.faults(orrery::Faults::none()).node("a", drawer);
  test.always("clocks", [](Drawn drawn) { return drawn.has_simulated_clocks; });
  const orrery::Report first = test.run();
  return expect(first && first.text.find("random=") != std::string::npos && test.run().text == first.text, first);
}

bool refuses() {
  orrery::Test test("refused");
  test.node("a", [](orrery::Node&) -> orrery::Task<> { co_return std::thread([] {}).join(); });
  const orrery::Report report = test.run();
  return expect(!report && report.text.find("a starts a thread") != std::string::npos, report);
}

bool sees_records() {
  orrery::Test test("records");
  test.conforms_to("raft").nodes("n", 2, [](orrery::Node& node) -> orrery::Task<> {
    co_return node.observe(orrery::spec::RaftRecord{.role = orrery::spec::RaftRole::leader, .term = 1});
  });
  const orrery::Report report = test.run();
  return expect(report.violated == "raft.election_safety", report);
}

}  // namespace

[[gnu::visibility("default")]] int main() { return simulates() && refuses() && sees_records() ? 0 : 1; }
