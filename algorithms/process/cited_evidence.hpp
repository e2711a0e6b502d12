// Formats a violation's evidence and collects its citations in one step, so that the sentence and the data agree.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/citing_checker.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery {

/// Marks an argument of cited() as the name of a key, a lock or a resource.
struct CitedKey {
  std::string_view name;
};

namespace detail {

inline std::string_view printed_in_evidence(const WorldView& world, NodeId node) {
  return node == no_node ? "nobody" : world.name(node);
}
inline std::string_view printed_in_evidence(const WorldView&, CitedKey key) { return key.name; }
template <class T>
const T& printed_in_evidence(const WorldView&, const T& value) {
  return value;  // NOLINT(bugprone-return-const-ref-from-parameter): cited() formats it in the same expression
}
template <class T>
using PrintedInEvidence = decltype(printed_in_evidence(std::declval<const WorldView&>(), std::declval<const T&>()));

inline void add_citation(ViolationCitations& cites, NodeId node) {
  if (node != no_node) cites.nodes.push_back(node);
}
inline void add_citation(ViolationCitations& cites, CitedKey key) { cites.keys.emplace_back(key.name); }
void add_citation(ViolationCitations&, const auto&) {}

}  // namespace detail

/// Like fmt::format(), but a NodeId or a CitedKey is printed by name and cited. `cites` has what else the violation is
/// about.
template <class... Args>
[[nodiscard]] CitedEvidence cited(const WorldView& world, ViolationCitations cites,
                                  fmt::format_string<detail::PrintedInEvidence<Args>...> pattern, const Args&... args) {
  (detail::add_citation(cites, args), ...);
  return {fmt::format(pattern, detail::printed_in_evidence(world, args)...), std::move(cites)};
}
template <class... Args>
[[nodiscard]] CitedEvidence cited(const WorldView& world,
                                  fmt::format_string<detail::PrintedInEvidence<Args>...> pattern, const Args&... args) {
  return cited<Args...>(world, ViolationCitations(), pattern, args...);
}

/// A checker whose liveness properties cite the nodes that are stuck. If a property can be stuck in several ways, each
/// needs its own `reason`, so that the shrinker does not turn one into another.
class LivenessCitingJudge : public Judge, public CitingChecker {
 public:
  /// What keeps a liveness property, by its position in claims(), from being true now.
  [[nodiscard]] virtual CitedEvidence obstacle(std::size_t claim, const WorldView& world) const = 0;

  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration /*now*/) const override {
    return obstacle(claim, world).text;
  }
  void cite(std::string_view property, const WorldView& world, ViolationCitations& cites) const final {
    const auto found = std::ranges::find(claims(), property, &ClaimInfo::name);
    if (found != claims().end() && found->kind == ClaimKind::eventually)
      cites = obstacle(static_cast<std::size_t>(found - claims().begin()), world).cites;
  }
};

}  // namespace orrery
