// Each message gets a rank by how much it adds to the bars, and the ranks are drawn in order while they fit.
#include "tools/render/diagrams/views/lock_arrows.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "tools/render/diagrams/scene/filter.hpp"

namespace orrery::diagrams {
namespace {

enum class LockArrowRank : std::uint8_t {
  scripted,  ///< the request of a scripted operation that no bar stands for
  unusual,   ///< a request to a resource, a slow message, or the first loss on a link
  distinct,
  repeat
};

struct LockArrow {
  const Flight* flight = nullptr;
  LockArrowRank rank = LockArrowRank::repeat;
  const Operation* operation = nullptr;  ///< the one that it stands for
};

/// The least duration for which a request and its reply do not lie on each other.
TraceTime least_slanted_duration(TimeSpan window) { return (window.to - window.from) / 200; }

std::vector<LockArrow> ranked_lock_arrows(const LanePanel& panel, const ViewInput& input,
                                          const std::map<std::size_t, Index>& lanes,
                                          const std::set<std::size_t>& resources) {
  const Filter filter(input.model, input.options.only);
  std::set<Index> expressed;
  for (const SpanMark& span : panel.spans) expressed.insert(span.mark.records.begin(), span.mark.records.end());
  std::set<std::pair<std::size_t, std::size_t>> lossy_links;
  std::vector<LockArrow> arrows;
  for (const Event& event : input.graph.events) {
    if (event.kind != Event::Kind::message) continue;
    const Flight& flight = input.model.flights[event.detail];
    if (input.model.is_client(flight.from) == input.model.is_client(flight.to) || !lanes.contains(flight.from) ||
        !lanes.contains(flight.to) || !panel.window.contains(flight.sent) || !filter.passes(flight))
      continue;
    LockArrow& arrow = arrows.emplace_back(LockArrow{&flight});
    if (!event.is_repeat) arrow.rank = LockArrowRank::distinct;
    const bool is_first_loss = flight.fate == Fate::lost && flight.where != LossPlace::receiver &&
                               lossy_links.emplace(flight.from, flight.to).second;
    const bool is_slow =
        flight.fate == Fate::delivered && flight.ended - flight.sent >= 4 * least_slanted_duration(panel.window);
    if (is_first_loss || (!event.is_repeat && (is_slow || resources.contains(flight.to))))
      arrow.rank = LockArrowRank::unusual;
    if (event.invoke == none || !input.model.is_client(flight.from)) continue;
    const Operation& operation = input.model.operations[input.graph.events[event.invoke].detail];
    if (operation.scripted && operation.from == flight.sent && !expressed.contains(operation.record))
      arrow = {&flight, LockArrowRank::scripted, &operation};
  }
  return arrows;
}

/// Whether the typical message takes long enough to be seen at this scale.
bool are_mostly_slanted(const std::vector<LockArrow>& arrows, TimeSpan window) {
  const auto is_slanted = [&](const LockArrow& arrow) {
    return arrow.flight->ended - arrow.flight->sent >= least_slanted_duration(window);
  };
  return 2 * std::ranges::count_if(arrows, is_slanted) > std::ssize(arrows);
}

}  // namespace

Style client_style(const RunModel& model, std::size_t client) {
  const auto earlier = std::span(model.nodes).first(client);
  return {Tone::owner,
          static_cast<std::size_t>(std::ranges::count(earlier, model.nodes[client].kind, &TraceNode::kind))};
}

std::size_t add_lock_arrows(LanePanel& panel, const ViewInput& input, const std::map<std::size_t, Index>& lanes,
                            const std::set<std::size_t>& resources) {
  std::vector<LockArrow> arrows = ranked_lock_arrows(panel, input, lanes, resources);
  const std::size_t all = arrows.size();
  const bool are_asked_for = !input.options.only.empty();
  const std::size_t limit = are_asked_for ? 90 : input.options.size == PageSize::slide ? 24 : 48;
  const bool are_legible = are_asked_for || are_mostly_slanted(arrows, panel.window);
  for (const LockArrowRank rank : {LockArrowRank::repeat, LockArrowRank::distinct, LockArrowRank::unusual}) {
    const std::size_t most = rank == LockArrowRank::repeat ? limit * 3 / 2 : limit;  // repeats need no labels
    if (arrows.size() > most || (!are_legible && rank != LockArrowRank::unusual))
      std::erase_if(arrows, [&](const LockArrow& arrow) { return arrow.rank == rank; });
    if (arrows.size() <= most && are_legible) break;
  }

  for (const auto& [flight, rank, operation] : arrows) {
    ArrowMark arrow = arrow_of(input.model, *flight, lanes.at(flight->from), lanes.at(flight->to));
    if (!flight->refusal)
      arrow.mark.style = client_style(input.model, input.model.is_client(flight->from) ? flight->from : flight->to);
    if (rank == LockArrowRank::repeat) arrow.mark.text.clear();
    if (rank == LockArrowRank::distinct) arrow.mark.detail = 2;
    if (!arrow.mark.text.empty() && flight->fate == Fate::lost) arrow.mark.text += " (lost)";
    if (operation != nullptr) arrow.mark.records.push_back(operation->record);
    // The resource's lane shows the rejection.
    if (operation != nullptr && operation->outcome == OperationPhase::fail && resources.contains(flight->to))
      arrow.mark.records.push_back(operation->end_record);
    const auto twin = std::ranges::find_if(panel.arrows, [&](const ArrowMark& other) {
      return std::tie(other.from, other.to, other.sent.time, other.fate, other.mark.text) ==
             std::tie(arrow.from, arrow.to, arrow.sent.time, arrow.fate, arrow.mark.text);
    });
    if (twin == panel.arrows.end())
      panel.arrows.push_back(std::move(arrow));
    else  // its receivers share a lane
      std::ranges::copy(arrow.mark.records, std::back_inserter(twin->mark.records));
  }
  return all - arrows.size();
}

}  // namespace orrery::diagrams
