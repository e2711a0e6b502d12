// The names and descriptions of the rules of hash rings, in the order of the enum RingRule in ring_checker.cpp.
#include "algorithms/spec/ring_checker.hpp"

namespace orrery::spec {

[[gnu::cold]] const Specification& ring_specification() {
  using enum ClaimKind;
  static const Specification specification(
      "ring", {rule("ring.owners_are_members", step, "owners", "Every key belongs to a member",
                    "The owner of every key is one of the members that the same node reports."),
               rule("ring.agree", step, "owners", "Equal members give equal owners",
                    "Given the same members and weights, all nodes agree on the owner of a key, at all times."),
               rule("ring.monotone", step, "owners", "A change moves only the keys that have to move",
                    "A key moves only from a member that leaves or loses weight, or to one that joins or gains weight "
                    "(Karger et al., 1997)."),
               rule("ring.balanced", step, "owners balance", "Keys are distributed evenly",
                    "No member owns more than `balance` times its fair share of the reported keys, rounded up.")});
  return specification;
}

}  // namespace orrery::spec
