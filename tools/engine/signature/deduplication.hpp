// Deduplication: decides which failures are probably the same bug although their last events differ. A property is
// violated where the bug is noticed, and that can vary: at the next message or the next timer, or in a leader that was
// elected in either of two ways. Two bugs that violate the same property stay separate if their failure signatures
// ("signatures") have nothing in common.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::campaign {

/// The name for failures whose run differs in a fresh process, which means that the code is not deterministic.
inline constexpr std::string_view nondeterminism = "nondeterminism";
/// The kinds of failure other than a violated property.
inline constexpr std::array<std::string_view, 5> other_failures{"crash", "hang", "stuck", "expectation",
                                                                nondeterminism};

/// Whether two failures of one property look like the same bug. They do if their signatures are equal, or if the
/// property belongs to the system, their causes (cause.hpp) do not differ, and
/// - both were noticed at clients, at any event, since clients only see what servers did; or
/// - both were noticed at the same kind of event; or
/// - both nodes had the same role, and either acquired it in the same way or were both handling a message (many message
///   types can carry the same information).
[[nodiscard]] bool look_alike(std::string_view claim, const std::vector<std::string>& a,
                              const std::vector<std::string>& b);

/// Whether both signatures have a cause, and differ at most in kinds of fault that only `failure` needs.
[[nodiscard]] bool explains(std::string_view claim, const std::vector<std::string>& bug,
                            const std::vector<std::string>& failure);

}  // namespace orrery::campaign
