// The doubts that a run of any system can raise, and the one way to report an obligation. A system declares its own
// doubts in System::doubts.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/doubt.hpp"
#include "algorithms/process/remarks.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::sim {
namespace doubts {

inline constexpr DoubtSpec no_faults{"evidence.faults", DoubtKind::no_evidence, "no fault fired"};
inline constexpr DoubtSpec no_load{"evidence.load", DoubtKind::no_evidence,
                                   "no operation succeeded, or no fault fired while the load ran"};
inline constexpr DoubtSpec no_checks{"evidence.checks", DoubtKind::no_evidence, "nothing was checked after a fault"};
inline constexpr DoubtSpec fault{"unchecked.fault", DoubtKind::unexercised, "a fault never fired",
                                 R"(change its time, its target or "budget")"};
inline constexpr DoubtSpec property{"unchecked.property", DoubtKind::unexercised,
                                    "a property that the scenario names was never evaluated",
                                    "add the load or the faults that it needs"};
inline constexpr DoubtSpec liveness{"unchecked.liveness", DoubtKind::unfinished,
                                    "the run ended before the time limit of a liveness property",
                                    R"(set a "recovery" period that is longer than its time limit)"};
/// Unlike a time limit that the end of a run cut short, this is made up for by a run in which the property came true.
inline constexpr DoubtSpec never_came_true{liveness.name, DoubtKind::unexercised, {}, liveness.remedy};
inline constexpr DoubtSpec linearizability{"unchecked.linearizable", DoubtKind::unfinished,
                                           "the linearizability checker gave up", R"(use more "keys")"};
inline constexpr DoubtSpec choices{"unchecked.choices", DoubtKind::unfinished,
                                   "the model checker only sampled a random choice",
                                   "choose among fewer values, and fuzz as well"};
inline constexpr DoubtSpec timing{"unchecked.timing", DoubtKind::unfinished,
                                  "the model checker only sampled how much time passes between events", "fuzz as well"};
inline constexpr DoubtSpec setting{"unchecked.setting", DoubtKind::unexercised, "a setting can have no effect",
                                   "remove the setting, or add what it needs"};

inline constexpr DoubtSpec operation{"unchecked.operation", DoubtKind::unexercised,
                                     "one kind of operation never succeeded"};
inline constexpr DoubtSpec limit{"unchecked.limit", DoubtKind::unexercised,
                                 "a limit on a statistic was not checked, or the statistic had no sample"};

inline constexpr DoubtSpec starvation{"suspicion.starvation", DoubtKind::suspicion,
                                      "some requests keep being refused, while others are served"};

inline constexpr std::array all{no_faults, no_load, no_checks, fault,     property, liveness,  linearizability,
                                choices,   timing,  setting,   operation, limit,    starvation};

}  // namespace doubts

/// Those above, and the system's own.
[[nodiscard]] std::vector<DoubtSpec> doubts_of(const System& system);

/// The first part of an obligation's ID.
namespace topics {
inline constexpr std::string_view fault = "fault";
inline constexpr std::string_view field = "field";
inline constexpr std::string_view limit = "limit";
inline constexpr std::string_view operation = "operation";
inline constexpr std::string_view pattern = "pattern";
inline constexpr std::string_view property = "property";
inline constexpr std::string_view script = "script";
inline constexpr std::string_view setting = "setting";
inline constexpr std::string_view violation = "violation";  ///< that the scenario expects
inline constexpr std::string_view workload = "workload";
}  // namespace topics

[[nodiscard]] std::string obligation_id(std::string_view topic, std::string_view subject);
[[nodiscard]] std::string_view topic_of(std::string_view id);
/// Empty for a doubt about the whole run.
[[nodiscard]] std::string_view subject_of(std::string_view id);

/// Who reads the advice: the author of a scenario file, or of an orrery::Test.
enum class Audience : std::uint8_t { scenario, test };
/// The doubt's remedy, followed by the way to dismiss it.
[[nodiscard]] std::string full_remedy(const Doubt& doubt, bool can_dismiss, Audience audience = Audience::scenario);

/// Adds obligations to a list, and waives those whose doubts the scenario has dismissed. A returned reference is valid
/// until the next call. A `remedy` replaces that of `spec`, unless it is empty.
class ObligationWriter {
 public:
  /// Both must outlive it. Meanwhile, others may append to the list, but not reorder it or change an ID.
  ObligationWriter(std::vector<Obligation>& list, const Stances& stances) : list_(list), stances_(stances) {}

  /// Something that was asked for has happened `met` times. `reason` applies if that is 0. If the ID is in the list
  /// already, only the count is added: whoever knows more about an obligation reports it first.
  Obligation& count(std::string id, std::uint64_t met, const DoubtSpec& spec, std::string reason,
                    std::string_view remedy = {});
  /// The same for something that need not happen, and why.
  void waive(std::string id, std::uint64_t met, std::string reason);
  /// A doubt about the run as a whole.
  Obligation& raise(const DoubtSpec& spec, std::string reason, std::string_view remedy = {});
  /// Adds it in place of any other with its ID.
  void replace(Obligation obligation);

  /// Whether the list has this obligation, and it was neither met nor waived.
  [[nodiscard]] bool is_open(std::string_view id) const;

 private:
  /// Null if the list has none with this ID.
  [[nodiscard]] Obligation* find(std::string_view id) const;

  std::vector<Obligation>& list_;
  const Stances& stances_;
  mutable std::map<std::string, std::size_t, std::less<>> positions_;  // of the first `indexed_` in the list
  mutable std::size_t indexed_ = 0;
};

}  // namespace orrery::sim
