// PCT: a new chain gets a random priority above `depth`, and a demoted chain gets one below it.
#include "sim/search/pct.hpp"

#include <algorithm>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/ensure.hpp"

namespace orrery::sim {
namespace {

constexpr std::uint64_t of_change = 0x9c7;
constexpr std::uint64_t of_chain = 0xc4a1;

constexpr std::uint32_t no_chain = ~0U;

/// The chain that an event belongs to. Computed for every pending event at every step.
std::uint64_t line_of(const PendingEvent& event) {
  constexpr std::uint64_t most = (1U << 29U) - 1;
  const std::uint64_t other = event.kind == EventKind::arrival ? event.argument : event.from.value;
  return static_cast<std::uint64_t>(event.kind) << 61U | (other & most) << 32U | event.node.value;
}

/// What a chain's priority is drawn from.
std::uint64_t key_of(const PendingEvent& event) {
  const std::uint64_t about = event.kind == EventKind::arrival ? event.argument : 0;
  return mix(mix(static_cast<std::uint64_t>(event.kind), event.node.value), mix(event.from.value, about));
}

std::size_t place_of(std::uint64_t line) { return line * 0x9e37'79b9'7f4a'7c15 >> 40U; }

}  // namespace

Pct::Pct(const Setting& setting) : setting_(setting), places_(64, no_chain) {
  ENSURE(setting.depth >= 1 && setting.steps >= 1);
  for (std::uint64_t i = 1; i < setting.depth; ++i)
    changes_.push_back(1 + mix(mix(setting.seed, of_change), i) % setting.steps);
  std::sort(changes_.begin(), changes_.end());
}

Pct::Chain& Pct::chain_of(const PendingEvent& event) {
  const std::uint64_t line = line_of(event);
  const std::size_t mask = places_.size() - 1;
  std::size_t place = place_of(line) & mask;
  for (; places_[place] != no_chain; place = (place + 1) & mask)
    if (Chain& chain = chains_[places_[place]]; chain.line == line) return chain;
  // Initial priorities are above those of all demoted chains.
  const std::uint64_t own =
      std::max<std::uint64_t>(mix(mix(setting_.seed, of_chain), key_of(event)), setting_.depth + 1);
  places_[place] = static_cast<std::uint32_t>(chains_.size());
  chains_.push_back({line, own});
  if (2 * chains_.size() > places_.size()) make_room();
  return chains_.back();
}

void Pct::make_room() {
  places_.assign(2 * places_.size(), no_chain);
  const std::size_t mask = places_.size() - 1;
  for (std::uint32_t i = 0; i < chains_.size(); ++i) {
    std::size_t place = place_of(chains_[i].line) & mask;
    while (places_[place] != no_chain) place = (place + 1) & mask;
    places_[place] = i;
  }
}

std::optional<EventId> Pct::choose(const World& world, Duration until) {
  const std::optional<PendingEvent> first = world.first_pending();
  if (!first || first->at > until) return std::nullopt;
  if (leaves_it_to_time(world)) return first->id;
  ++looks_;
  std::optional<PendingEvent> fault;
  const auto meet = [&](const PendingEvent& event) {
    if (event.kind == EventKind::fault) {
      if (!fault || comes_before(event, *fault)) fault = event;
      return;
    }
    Chain& chain = chain_of(event);
    const bool waits = event.at != chain.at ? event.at > chain.at : event.id > chain.first;
    if (chain.seen == looks_ && waits) return;
    chain.seen = looks_;
    chain.at = event.at;
    chain.first = event.id;
  };
  const Duration latest = std::max(first->at, world.now() - setting_.window) + setting_.window;
  world.for_each_pending(meet, std::min(until, latest));
  Chain* best = nullptr;
  for (Chain& chain : chains_)
    if (chain.seen == looks_ && (best == nullptr || chain.priority > best->priority)) best = &chain;
  if (fault && (best == nullptr || fault->at <= std::max(world.now(), best->at))) return fault->id;
  ++step_;
  if (fallen_ < changes_.size() && step_ >= changes_[fallen_]) {
    best->priority = setting_.depth - 1 - fallen_;  // NOLINT(*.NullDereference)
    ++fallen_;
    --step_;
    return choose(world, until);
  }
  return best->first;  // NOLINT(*.NonNullParamChecker)
}

double Pct::bound() const {
  double bound = 1 / static_cast<double>(std::max<std::size_t>(chains_.size(), 1));
  for (std::uint32_t i = 1; i < setting_.depth; ++i) bound /= static_cast<double>(setting_.steps);
  return bound;
}

}  // namespace orrery::sim
