// A record with the same members costs by the keys that it lists. One that changes the members also visits the node's
// other keys, because it implies that they keep their owners. A node that restarts reports its ring from scratch.
#include "algorithms/spec/ring_checker.hpp"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/ranges.h>

#include "algorithms/process/exploring.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/spec/ring_rules.hpp"

namespace orrery::spec {

namespace {

/// In the order of ring_specification().
enum class RingRule : std::uint8_t { owners_are_members, agree, monotone, balanced };

using RingMembers = std::map<std::string, Ratio>;

/// What one node has reported since it started.
struct NodeRing {
  RingMembers members;
  std::map<std::string, std::string> owners;   ///< by key
  std::map<std::string, std::uint64_t> loads;  ///< by owner
  std::optional<Ratio> balance;
  std::uint64_t event = 0;  ///< of its last record
};

struct FirstOwner {
  std::string owner;
  NodeId reporter;
  std::uint64_t event = 0;
};
/// By key, for one set of members.
using FirstOwners = std::map<std::string, FirstOwner>;

double number_in_ratio(Ratio ratio) { return static_cast<double>(ratio.parts_per_billion) / 1e9; }

Ratio weight_among(const RingMembers& members, const std::string& member) {
  const auto found = members.find(member);
  return found == members.end() ? Ratio{} : found->second;
}

/// Such as "c joins" or "a leaves, the weight of b changes".
std::string member_changes_text(const RingMembers& before, const RingMembers& after) {
  std::vector<std::string> changes;
  for (const auto& [member, weight] : before) {
    if (!after.contains(member))
      changes.push_back(member + " leaves");
    else if (after.at(member) != weight)
      changes.push_back(fmt::format("the weight of {} changes", member));
  }
  for (const auto& [member, weight] : after)
    if (!before.contains(member)) changes.push_back(member + " joins");
  return changes.empty() ? "no member changes" : fmt::format("{}", fmt::join(changes, ", "));
}

/// One record, and where to report the rules that it violates.
struct RingReport {
  const Step& step;
  const RingRecord& record;
  Verdicts& verdicts;

  /// The node's previous record is cited if the owner was still a member there.
  void check_member(const NodeRing& ring, const std::string& key, const std::string& owner) const {
    verdicts.check(RingRule::owners_are_members, record.members.contains(owner), step.node, [&] {
      ViolationCitations cites;
      if (ring.members.contains(owner)) cites.events = {ring.event, step.event};
      return cited(step.world, cites, "{} assigns {} to {}, which is not a member", step.node, CitedKey{key}, owner);
    });
  }

  void check_agreement(const std::string& key, const std::string& owner, FirstOwners& firsts) const {
    const FirstOwner& first = firsts.try_emplace(key, FirstOwner{owner, step.node, step.event}).first->second;
    verdicts.check(RingRule::agree, first.owner == owner, step.node, [&] {
      return cited(step.world,
                   {.events = {first.event}, .reason = first.reporter == step.node ? "same-node" : "other-node"},
                   "{} assigns {} to {}, but with the same members {} assigned it to {}", step.node, CitedKey{key},
                   owner, first.reporter, first.owner);
    });
  }

  /// `ring` still has the members that the node had before the record.
  void check_move(const NodeRing& ring, const std::string& key, const std::string& from, const std::string& to) const {
    const auto change_of = [&](const std::string& member) {
      return weight_change(weight_among(ring.members, member), weight_among(record.members, member));
    };
    verdicts.check(RingRule::monotone, is_minimal_move(change_of(from), change_of(to)), step.node, [&] {
      return cited(step.world, {.events = {ring.event}}, "{} moves {} from {} to {} when {}", step.node, CitedKey{key},
                   from, to, member_changes_text(ring.members, record.members));
    });
  }

  void check_balance(const NodeRing& ring, double bound) const {
    double total_weight = 0;
    for (const auto& [member, weight] : ring.members) total_weight += number_in_ratio(weight);
    if (total_weight <= 0) return;
    for (const auto& each : ring.loads) {
      const double fair =
          fair_load(ring.owners.size(), number_in_ratio(weight_among(ring.members, each.first)), total_weight);
      // The limit is rounded up, as in consistent hashing with bounded loads (Mirrokni et al., 2018).
      verdicts.check(RingRule::balanced, static_cast<double>(each.second) < bound * fair + 1, step.node, [&] {
        return cited(step.world, "{} assigns {} of {} keys to {}, more than {} times its fair share of {:.1f}",
                     step.node, each.second, ring.owners.size(), each.first, bound, fair);
      });
    }
  }
};

class RingRecordChecker final : public RecordChecker {
 public:
  RingRecordChecker() : RecordChecker(ring_specification()) {}

  [[nodiscard]] bool concerns(const Step& step) const override {
    return (rings_.contains(step.node) && (step.kind == EventKind::start || reports<ProcessEnded>(step))) ||
           reports<RingRecord>(step);
  }
  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::start) rings_.erase(step.node);
    for (const Effect& effect : step.effects) {
      if (const auto* const record = record_in<RingRecord>(effect)) on_record({step, *record, verdicts});
      if (record_in<ProcessEnded>(effect) != nullptr) rings_.erase(step.node);
    }
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RingRecordChecker>(*this); }
  bool recall(Remembered& memory) const override;
  [[nodiscard]] CitedEvidence obstacle(std::size_t /*claim*/, const WorldView& /*world*/) const override { return {}; }

 private:
  void on_record(const RingReport& report);
  void check_owners(const RingReport& report, const std::map<std::string, std::string>& owners);

  std::map<NodeId, Cow<NodeRing>> rings_;
  std::map<RingMembers, Cow<FirstOwners>> first_owners_;
};

void RingRecordChecker::on_record(const RingReport& report) {
  const RingRecord& record = report.record;
  add_reported("ring");
  if (!record.owners.empty()) add_reported("owners");
  if (record.balance) add_reported("balance");
  NodeRing& ring = rings_[report.step.node].write();
  if (record.balance) ring.balance = record.balance;
  if (record.members.empty()) {  // No key can have an owner.
    for (const auto& [key, owner] : record.owners)
      if (!owner.empty()) report.check_member(ring, key, owner);
    ring = {.members = {}, .owners = {}, .loads = {}, .balance = ring.balance};
    return;
  }
  check_owners(report, record.owners);
  for (const auto& [key, owner] : record.owners) {
    const auto [known, is_new] = ring.owners.try_emplace(key, owner);
    if (!is_new && known->second == owner) continue;
    if (!is_new) {
      report.check_move(ring, key, known->second, owner);
      --ring.loads[std::exchange(known->second, owner)];
    }
    ++ring.loads[owner];
  }
  std::erase_if(ring.loads, [](const auto& each) { return each.second == 0; });
  if (ring.members != record.members && ring.owners.size() > record.owners.size()) check_owners(report, ring.owners);
  ring.members = record.members;
  ring.event = report.step.event;
  if (ring.balance) report.check_balance(ring, number_in_ratio(*ring.balance));
}

void RingRecordChecker::check_owners(const RingReport& report, const std::map<std::string, std::string>& owners) {
  FirstOwners& firsts = first_owners_[report.record.members].write();
  for (const auto& [key, owner] : owners) {
    report.check_member(*rings_.at(report.step.node), key, owner);
    report.check_agreement(key, owner, firsts);
  }
}

bool RingRecordChecker::recall(Remembered& memory) const {
  for (const auto& [node, ring] : rings_) memory.note_values("ring", node, ring->members, ring->owners, ring->balance);
  for (const auto& [members, firsts] : first_owners_)
    for (const auto& [key, first] : *firsts) memory.note_values("owner", members, key, first.owner);
  return true;
}

}  // namespace

std::unique_ptr<Judge> make_ring_checker() { return std::make_unique<RingRecordChecker>(); }

}  // namespace orrery::spec
