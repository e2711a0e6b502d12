// A TCP segment is new if it extends its stream, which a retransmission does not.
#include "tools/intercept/checks/state_checks.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/measure/running_statistics.hpp"
#include "sim/plan/bind_names.hpp"
#include "tools/intercept/linux/net/segment.hpp"

namespace orrery::programs {
namespace {

class NewDataTest {
 public:
  bool operator()(NodeId from, const Send& packet) {
    if (const auto* const datagram = packet.message.as<Datagram>()) return !datagram->unreachable;
    const auto* const segment = packet.message.as<Segment>();
    if (segment == nullptr || segment->bytes.empty()) return false;
    std::uint64_t& sent = stream_ends_[{from, packet.to, segment->number, segment->by_opener}];
    const std::uint64_t end = segment->first + segment->bytes.size();
    return std::exchange(sent, std::max(sent, end)) < end;
  }

 private:
  std::map<std::tuple<NodeId, NodeId, std::uint32_t, bool>, std::uint64_t> stream_ends_;
};

}  // namespace

std::vector<spec::RecordKind> printed_record_kinds() { return spec::record_kinds(NewDataTest()); }

void review_fields(sim::Plan plan, RunNotes& notes) {
  const auto is_declared = [&](const std::string& field) {
    const auto has = [&](const ProcessSpec& process) { return process.face->find(field) != nullptr; };
    return std::ranges::any_of(plan.system->servers, has) || std::ranges::any_of(plan.system->clients, has);
  };
  const std::set<std::string>& printed = notes.printed_fields();
  for (const sim::Path& path : sim::bind_names(plan)) {
    if (path.steps.empty() || sim::is_statistic(plan, path)) continue;
    const std::string& field = path.steps.front().name.text;
    if (is_declared(field) || printed.contains(field)) continue;
    notes.raise(doubts::field, no_node,
                fmt::format("a condition reads the field \"{}\", but the programs printed {}", field,
                            printed.empty() ? "no fields" : fmt::format("only {}", fmt::join(printed, ", "))));
  }
}

}  // namespace orrery::programs
