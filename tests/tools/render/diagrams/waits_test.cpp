// The wait-for graph, from facts that two servers report: each counts once, and the last request closes the cycle.
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/needs.hpp"
#include "tests/tools/render/diagrams/page_check.hpp"
#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams::waits_test {
namespace {

constexpr TraceTime kStep = 1'000'000;

// Two servers and the clients a and b; facts come one a millisecond.
class Facts {
 public:
  Facts() {
    TraceHeader& header = trace_.header;
    header.scenario = "Facts";
    header.nodes = {{"n1", "server"}, {"n2", "server"}, {"a", "client"}, {"b", "client"}};
    header.waits = TraceWaits{{"has", true, "Given", {"Freed"}, "lock", "who"},
                              {"waits for", true, "Queued", {"Given", "Left"}, "lock", "who"},
                              "number",
                              "Stuck",
                              "cycle"};
  }
  Facts& tell(std::size_t node, const std::string& fact, std::uint64_t number, const std::string& lock,
              const std::string& more) {
    const auto event = static_cast<std::uint64_t>(trace_.records.size()) + 1;
    const std::string body = fmt::format(R"({{"number": {}, "lock": "{}", {}}})", number, lock, more);
    trace_.records.push_back(
        {event, static_cast<TraceTime>(event) * kStep, node, {}, FactObserved{fact, "", JsonText(body)}});
    return *this;
  }
  [[nodiscard]] const TraceFile& trace() const { return trace_; }

 private:
  TraceFile trace_;
};

const std::string kA = R"("who": "a")";
const std::string kB = R"("who": "b")";

using Edges = std::vector<std::string>;

// Each as "FROM LABEL TO", with a "!" after those on the cycle.
Edges edges_of(const Facts& facts, const ViewOptions& options) {
  const Recording recording = recording_of(facts.trace());
  const Scene scene = find_view("waits")->scenes(ViewInput(recording, options)).at(0);
  const auto& graph = std::get<GraphPanel>(scene.parts.at(0).panel);
  Edges edges;
  for (const GraphPanel::Edge& edge : graph.edges)
    edges.push_back(fmt::format("{} {} {}{}", graph.nodes[edge.from].name.text, edge.mark.text,
                                graph.nodes[edge.to].name.text, edge.mark.style.tone == Tone::harm ? "!" : ""));
  return edges;
}

TEST_CASE("a replica that reports an old change late changes nothing") {
  Facts facts;
  facts.tell(0, "Given", 1, "X", kA).tell(0, "Queued", 2, "X", kB).tell(0, "Freed", 3, "X", kA);
  facts.tell(0, "Given", 3, "X", kB);
  facts.tell(1, "Given", 1, "X", kA).tell(1, "Queued", 2, "X", kB).tell(1, "Freed", 3, "X", kA);
  CHECK(edges_of(facts, {.to = 100 * kStep}) == Edges{"lock X is held by b"});
  const Edges queued{"lock X is held by a", "b waits for lock X"};
  CHECK(edges_of(facts, {.to = 2 * kStep}) == queued);
  CHECK(edges_of(facts, {}) == queued);  // when the most clients wait
}

TEST_CASE("the last request closes the cycle, and is on it although it was rejected") {
  NEEDS(need::program("dot"));
  Facts facts;
  facts.tell(0, "Given", 1, "X", kA).tell(0, "Given", 2, "Y", kB).tell(0, "Queued", 3, "Y", kA);
  facts.tell(0, "Stuck", 4, "X", R"("cycle": ["b", "a"])").tell(0, "Freed", 5, "X", kA);
  CHECK(edges_of(facts, {}) ==
        Edges{"lock X is held by a!", "b waits for lock X!", "lock Y is held by b!", "a waits for lock Y!"});
  CHECK(edges_of(facts, {.event = 4}) == edges_of(facts, {}));
  for (const PageSize size : {PageSize::slide, PageSize::a4, PageSize::column}) {
    const Figure figure = tests::pages("waits", facts.trace(), {.size = size}).at(0);
    CHECK(tests::has(figure.alt, "At 4 ms, b waits for X, which would deadlock"));
    CHECK(tests::faults_of_page(figure, size).empty());
  }
}

TEST_CASE("the name of a lock is drawn as it is, whatever it would mean to Graphviz") {
  NEEDS(need::program("dot"));
  Facts facts;
  facts.tell(0, "Given", 1, R"(<a> \"}; #1)", kA);
  CHECK(tests::written(tests::pages("waits", facts.trace()).at(0), R"(lock <a> "}; #1)") == 1);
}

TEST_CASE("a system that reports no waiting has no wait-for graph") {
  TraceFile trace;
  trace.header.nodes = {{"n1", "server"}};
  CHECK_THROWS_AS((void)diagrams::draw_view(*find_view("waits"), recording_of(std::move(trace)), {}),
                  std::invalid_argument);
}

}  // namespace
}  // namespace orrery::diagrams::waits_test
