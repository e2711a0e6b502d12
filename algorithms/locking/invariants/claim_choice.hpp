// The claims that one recipe makes, out of all that a judge can judge: what is not chosen is not judged, and costs
// nothing. A judge speaks of claims by name, and here is where each stands in its list.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"

namespace orrery::locking {

/// `Claim` is an enum in the order of `all`.
template <class Claim>
class ClaimChoice {
 public:
  /// Lists `chosen`. Those in `unjudged` are not promised with these settings, and are checked only if the scenario
  /// names them. REQUIRES: `all` has at most 64 elements.
  ClaimChoice(std::span<const ClaimInfo> all, std::span<const Claim> chosen, std::span<const Claim> unjudged = {})
      : places_(all.size(), not_chosen) {
    for (const Claim claim : chosen) {
      places_[static_cast<std::size_t>(claim)] = static_cast<std::int32_t>(infos_.size());
      infos_.push_back(all[static_cast<std::size_t>(claim)]);
    }
    for (const Claim claim : unjudged) unjudged_ |= bit(claim);
  }

  [[nodiscard]] std::span<const ClaimInfo> infos() const { return infos_; }
  [[nodiscard]] bool has(Claim claim) const { return place(claim) != not_chosen && (unjudged_ & bit(claim)) == 0; }
  [[nodiscard]] bool is_named(const Verdicts& verdicts, Claim claim) const {
    return place(claim) != not_chosen && verdicts.is_named(place(claim));
  }
  template <class Evidence>
  void check(Verdicts& verdicts, Claim claim, bool holds, NodeId node, Evidence&& evidence) const {
    if (has(claim) || is_named(verdicts, claim))
      verdicts.check(static_cast<std::size_t>(place(claim)), holds, node, std::forward<Evidence>(evidence));
  }
  /// Whether this is the claim at that place of infos().
  [[nodiscard]] bool is(std::size_t at, Claim claim) const { return place(claim) == static_cast<std::int32_t>(at); }
  void reach(Verdicts& verdicts, Claim claim, bool reached) const {
    if (has(claim)) verdicts.reach(static_cast<std::size_t>(place(claim)), reached);
  }
  void hold(Verdicts& verdicts, Claim claim, bool holds) const {
    if (has(claim)) verdicts.hold(static_cast<std::size_t>(place(claim)), holds);
  }
  void excuse(Verdicts& verdicts, Claim claim) const {
    if (has(claim)) verdicts.excuse(static_cast<std::size_t>(place(claim)));
  }

 private:
  static constexpr std::int32_t not_chosen = -1;
  [[nodiscard]] static std::uint64_t bit(Claim claim) { return std::uint64_t{1} << static_cast<unsigned>(claim); }
  [[nodiscard]] std::int32_t place(Claim claim) const { return places_[static_cast<std::size_t>(claim)]; }

  std::vector<ClaimInfo> infos_;
  std::vector<std::int32_t> places_;
  std::uint64_t unjudged_ = 0;
};

}  // namespace orrery::locking
