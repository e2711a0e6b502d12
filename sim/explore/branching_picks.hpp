// BranchingPicks: the picks of the code as branches of a search. A move is taken once for each way to answer those of
// its picks that have few answers; the others, durations among them, are quiet.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/digest.hpp"
#include "sim/world/choice_sources.hpp"

namespace orrery::explore {

/// Unlike other sources it changes: one search has it, for one move at a time.
class BranchingPicks final : public sim::ChoiceSource {
 public:
  static constexpr std::uint32_t most_answers = 8;
  static constexpr std::uint32_t most_ways = 64;  ///< of all picks of one move together
  struct Pick {
    std::string_view site;
    std::uint32_t repetition = 0;
    std::uint32_t count = 0;
    std::uint32_t answer = 0;
  };
  using Picks = std::vector<Pick>;

  /// These get their answers, and whatever else is asked gets 0 and joins them.
  void answer(Picks picks) {
    picks_ = std::move(picks);
    luck_ = 0;
  }
  /// One way alone: what is asked gets an answer made of `luck`.
  void answer_by(std::uint64_t luck) {
    picks_.clear();
    luck_ = luck;
  }
  [[nodiscard]] const Picks& answered() const { return picks_; }
  /// Goes on to the next way to answer. False: that was the last.
  bool advance() {
    while (!picks_.empty() && ++picks_.back().answer == picks_.back().count) picks_.pop_back();
    return !picks_.empty();
  }
  /// As a scenario has them.
  [[nodiscard]] sim::Foretold::Answers foretold() const {
    sim::Foretold::Answers answers;
    for (const Pick& each : picks_) {
      std::vector<std::uint32_t>& of_site = answers[std::string(each.site)];
      of_site.resize(std::max<std::size_t>(of_site.size(), each.repetition + 1));
      of_site[each.repetition] = each.answer;
    }
    return answers;
  }

  [[nodiscard]] std::uint32_t pick(const Site& site, const sim::PickAddress& address,
                                   std::uint32_t count) const override {
    if (count == 1 || count > most_answers) return sim::Quiet().pick(site, address, count);
    std::uint32_t ways = count;
    for (const Pick& each : picks_) {
      if (each.site == site.name && each.repetition == address.repetition) return std::min(each.answer, count - 1);
      ways *= each.count;
    }
    if (ways > most_ways) return sim::Quiet().pick(site, address, count);
    const auto answer = static_cast<std::uint32_t>(luck_ == 0 ? 0 : mix(luck_, picks_.size()) % count);
    picks_.push_back({site.name, address.repetition, count, answer});
    return answer;
  }

 private:
  mutable Picks picks_;
  std::uint64_t luck_ = 0;
};

}  // namespace orrery::explore
