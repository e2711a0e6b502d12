// A bug in a hosted library is reported with a seed. The tests wrap a small library in an adapter and run a fuzzing
// campaign that does not know which bug is enabled.
#include "tests/algorithms/guest/careless.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/echo/echo.hpp"
#include "algorithms/guest/memory.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"

namespace orrery::guest::careless_test {
namespace {

using Json = nlohmann::json;

/// An echo server that calls the library for each message.
class Host final : public Process {
 public:
  Host(std::uint32_t place, Mistake mistake) : memory_(place), mistake_(mistake), inner_({}) {}

  void on_start(Context& context, const Durable& durable) override { inner_.on_start(context, durable); }
  void on_message(Context& context, NodeId from, const Message& message) override {
    memory_.enter();
    active = &memory_;
    const CarelessHeap heap{[](std::size_t size) { return active->allocate_or_fail(size); },
                            [](void* memory) { active->release(memory); }};
    context.observe(echo::Say{std::to_string(careless_serve(heap, mistake_))});
    inner_.on_message(context, from, message);
  }
  void on_timer(Context& context, TimerId timer) override { inner_.on_timer(context, timer); }
  void on_durable(Context& context, Lsn upto) override { inner_.on_durable(context, upto); }
  bool show(FaceBox& face) const override { return inner_.show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<Host>(*this); }
  bool digest(DigestSink& sink) const override { return inner_.digest(sink); }
  bool visit_with(Visitor& visitor) const override { return inner_.visit_with(visitor); }
  [[nodiscard]] const void* tag() const override { return &Process::tag_of<Host>; }
  [[nodiscard]] const Process* core() const override { return &inner_; }

 private:
  static inline Memory* active = nullptr;
  Memory memory_;
  Mistake mistake_;
  echo::Server inner_;
};

struct Options {
  Mistake mistake{};
};

const System& careless() {
  static const System the_system = [] {
    System system = echo::system();
    system.name = "careless";
    system.mutants.clear();
    const std::vector<OptionSpec> own{option("mistake", &Options::mistake, "which one the library makes")};
    system.options.push_back(own.front());
    system.bind = [own, bind = system.bind](const SystemSetup& setup) {
      Parts parts = bind(setup);
      const auto options = read_options<Options>(own, setup.options);
      parts.server = [options](NodeId node) { return std::make_unique<Host>(node.value, options.mistake); };
      return parts;
    };
    return system;
  }();
  return the_system;
}

std::string scenario_with(std::string_view mistake) {
  return fmt::format(R"({{"name": "Careless", "duration": "2s", "calm": "1s",
"system": {{"kind": "careless", "nodes": 2, "mistake": "{}"}},
"workload": [{{"kind": "words", "clients": 2, "rate": "50/s"}}]}})",
                     mistake);
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

struct Finding {
  const char* mistake;
  const char* outcome;
  const char* evidence;
};

}  // namespace

TEST_CASE("a campaign reports the seed and the library's bug, however the run ends" * tier::slow()) {
  std::vector<Finding> findings{
      {"leak", "crash", "ENSURE(leaves_some_memory) failed in allocate_or_fail"},
      {"overflow", "crash", "ENSURE(is_written_within_its_bounds) failed in check"},
      {"release_twice", "crash", "ENSURE(is_released_once) failed in check"},
      {"hang", "hang", "took longer than 0.3 s"},
  };
  if (need::is_met(need::no_sanitizer())) findings.push_back({"abort", "crash", "signal 6"});
  const tools::Folder folder;
  for (const Finding& expected : findings) {
    CAPTURE(expected.mistake);
    const std::string file = folder.write("careless.json", scenario_with(expected.mistake));
    const tools::Ran ran = tools::testbed({&careless()}, {"fuzz", file, "--seeds", "3..4", "--jobs", "1", "--no-shrink",
                                                          "--seed-time", "300ms", "--json"});
    CHECK(ran.status == 1);
    const Json report = Json::parse(ran.out);
    REQUIRE(report.at("groups").size() == 1);
    const Json& group = report.at("groups").at(0);
    CHECK(group.at("outcome") == expected.outcome);
    CHECK(group.at("seeds") == 2);
    CHECK_MESSAGE(has(group.at("failure").at("evidence"), expected.evidence), group.dump());
  }
}

TEST_CASE("a rerun detects a read of the real clock; uninitialized memory is the same each time") {
  const tools::Folder folder;
  const auto twice = [&](std::string_view mistake) {
    const std::string file = folder.write("careless.json", scenario_with(mistake));
    return tools::testbed({&careless()}, {"run", file, "--verify-determinism"});
  };
  const tools::Ran clock = twice("read_clock");
  CHECK(clock.status != 0);
  const std::string words = clock.out + clock.err;
  CHECK_MESSAGE(has(words, "two runs differ"), words);
  CHECK_MESSAGE(has(words, "first difference: fact"), words);
  CHECK_MESSAGE(has(words, "reading the real clock"), words);
  CHECK(twice("read_unset").status == 0);
}

TEST_CASE("a different fill pattern detects a read of uninitialized memory") {
  const tools::Folder folder;
  const auto digest = [&](std::string_view mistake, int filling) {
    const int usual = std::exchange(Memory::filling, filling);
    const std::string file = folder.write("careless.json", scenario_with(mistake));
    const tools::Ran ran = tools::testbed({&careless()}, {"run", file, "--json"});
    Memory::filling = usual;
    return Json::parse(ran.out).at("results").at(0).at("digest").get<std::string>();
  };
  CHECK(digest("read_unset", 0xA5) != digest("read_unset", 0x11));
}

}  // namespace orrery::guest::careless_test
