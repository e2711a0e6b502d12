// A tally in words, so that every command shows a verdict in the same way. No text here is escaped yet.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/doubts.hpp"
#include "tools/engine/verdict/tally.hpp"

namespace orrery::tools {

/// `12 faults fired, 340 operations succeeded, 96 checks after a fault`.
[[nodiscard]] std::string evidence_text(const PassEvidence& evidence);

/// `9 obligations met, 2 open, 1 waived`. Empty if there are none.
[[nodiscard]] std::string obligations_text(const Tally& tally);
/// `12 times in 10 runs`, or why it was not met.
[[nodiscard]] std::string outcome_text(const Tally& tally, const ListedObligation& obligation);

/// An open obligation that no other explains, with those that it does explain.
struct DoubtText {
  ListedObligation obligation;
  std::string headline;  ///< `suspicion.exception, in 2 of 20 runs: REASON`
  std::vector<std::string> effects{};
  std::string remedy{};

  /// The effects, and then the remedy.
  [[nodiscard]] std::vector<std::string> details() const;
};
[[nodiscard]] std::vector<DoubtText> doubt_texts(const Tally& tally, sim::Audience audience = sim::Audience::scenario);

}  // namespace orrery::tools
