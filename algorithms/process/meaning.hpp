// What a system's facts and violations mean, as data. Summaries, diagrams and the shrinker read these declarations, so
// none of them has to interpret a label or a sentence.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery {

enum class FactSignificance : std::uint8_t {
  routine,   ///< part of normal work, such as a commit or a renewal
  decision,  ///< changes who does or owns what, such as a grant, a suspicion or a promotion
  harm       ///< something is lost, rejected or given up
};

struct FactMeaning {
  FactSignificance significance = FactSignificance::routine;
  /// A sentence for summaries, such as "{lock} is granted to {holder}". A name in braces is a field of the fact, and
  /// `{@}` is the reporting node. Reports of several nodes with the same sentence count as one. Empty: its label.
  std::string summary{};

  [[nodiscard]] static FactMeaning decision(std::string text = {}) {
    return {FactSignificance::decision, std::move(text)};
  }
  [[nodiscard]] static FactMeaning harm(std::string text = {}) { return {FactSignificance::harm, std::move(text)}; }

  /// As FactSpec::meaning, it applies to every fact of the type.
  [[nodiscard]] FactMeaning operator()(const Message& /*fact*/) const { return *this; }
};

/// What a violation is about, besides the event and the node at which it was detected. Every member is optional.
struct ViolationCitations {
  std::vector<std::uint64_t> events{};  ///< by Step::event
  std::vector<NodeId> nodes{};
  std::vector<Duration> times{};         ///< cites what these nodes did then, where the event's number is not known
  std::vector<std::string> keys{};       ///< of operations and facts, including the names of locks
  std::optional<std::uint64_t> index{};  ///< in a replicated log
  std::string reason{};                  ///< an identifier that distinguishes the ways in which one property can fail

  bool operator==(const ViolationCitations&) const = default;
};

/// The evidence function of Verdicts::check() may return this instead of a string.
struct CitedEvidence {
  std::string text;
  ViolationCitations cites{};
};

}  // namespace orrery
