// A doubt keeps a result from being a pass, although nothing was seen to go wrong. The verdict is then "undecided".
// Each kind of doubt has a name, by which a scenario's "check" can dismiss it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace orrery {

enum class DoubtKind : std::uint8_t {
  suspicion,    ///< a guess from output or traffic that something is wrong; "check" can promote it to a violation
  unfinished,   ///< a check could not reach a verdict on this run
  unexercised,  ///< this run did not get to a check; another run can make up for that
  no_evidence,  ///< faults, load and checks did not meet in this run; one run in which they do makes up for that
};

struct DoubtSpec {
  std::string_view name;
  DoubtKind kind{};
  std::string_view about;
  std::string_view remedy{};         ///< what to do about it, other than to promote or dismiss it
  std::string_view property{};       ///< what a promoted suspicion violates; excluding that dismisses the suspicion
};

/// What a scenario makes of a doubt.
enum class Stance : std::uint8_t { open, promoted, dismissed };

/// By DoubtSpec::name. Those that are not listed are open.
using Stances = std::map<std::string, Stance, std::less<>>;

[[nodiscard]] inline Stance stance_on(const DoubtSpec& doubt, const Stances& stances) {
  const auto found = stances.find(doubt.name);
  return found == stances.end() ? Stance::open : found->second;
}

struct Doubt {
  std::string name;
  DoubtKind kind{};
  std::string reason;
  std::string remedy{};  ///< what to change in order to get a verdict
};

/// How many operations the clients of a run have performed so far.
struct LoadCounts {
  std::uint64_t attempted = 0;
  std::uint64_t succeeded = 0;
};

/// What a pass rests on.
struct PassEvidence {
  std::uint64_t faults_fired = 0;
  std::uint64_t operations_succeeded = 0;
  std::uint64_t checks_after_fault = 0;
};

}  // namespace orrery
