// Conditions on a configuration: what an option needs in order to have an effect, or a property to be exercised.
//
//   pre_vote             an option is on: not false, 0 or empty
//   reads=lease|local    an option has one of these values
//   monitors, nodes>1    there are such nodes, or more than so many; `>` also compares an option that is a count
//   workload=membership  the scenario has that workload, or a script with one of its operations
//   operation=leave      a script has that operation
//   never                false: for an option of an embedded algorithm that this system has no use for
//   !stores              the opposite
//   a/b c                (a or b) and c
//   a !a                 an option differs between nodes
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery {

struct Need {
  bool is_negated = false;
  std::string_view name;
  char relation = 0;  ///< '=', '>' or 0
  std::string_view operand;
};
/// One of these must be met.
using AnyNeed = std::vector<Need>;

/// All of the result must be met. It points into `text`.
[[nodiscard]] std::vector<AnyNeed> parse_needs(std::string_view text);

/// The option that `name` means in the declaration of the option `user`: for `store.lease`, `fencing` is
/// `store.fencing` if that exists. Null if there is none.
[[nodiscard]] const OptionSpec* option_named(std::span<const OptionSpec> specs, std::string_view name,
                                             std::string_view user = {});

/// Whether the name is `nodes`, `servers`, `clients` or that of an added group.
[[nodiscard]] bool is_node_kind(const System& system, std::string_view name);
[[nodiscard]] std::vector<NodeId> nodes_of_kind(const SystemSetup& setup, std::string_view kind);

/// The condition in English, such as "`reads` is lease or `pre_vote` is on".
[[nodiscard]] std::string needs_text(const System& system, const AnyNeed& any, std::string_view user = {});
[[nodiscard]] std::string needs_text(const System& system, std::string_view needs, std::string_view user = {});

/// Such as `at least 10 x round_trip, at most 30s; or 0`; empty if the option declares no range.
[[nodiscard]] std::string sensible_range_text(const System& system, const OptionSpec& option);

/// The names in the conditions, scopes and ranges of a system that mean nothing, each as a sentence.
[[nodiscard]] std::vector<std::string> unknown_names_in(const System& system);

}  // namespace orrery
