// The checker has no ring of its own. It learns the owners from the nodes, so any balanced hash function passes. The
// operator asks only after a migration, so responses are checked only until a node receives the next list.
#include "tools/teach/labs/hashing/referee.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/ranges.h>

#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/spec/ring_rules.hpp"
#include "tools/teach/labs/hashing/operator.hpp"
#include "tools/teach/labs/world/referee.hpp"

namespace orrery::labs::hashing {
namespace {

using maelstrom::in_short;
using maelstrom::text_in;

/// With this many keys and 100 ring points per member, each bound is at least five standard deviations from the mean.
constexpr std::uint64_t keys_for_balance = 100;  // for each member
constexpr double most_shares = 2;
constexpr double least_part_of_share = 3;

enum class Claim : std::uint8_t {
  settles,
  owners_are_members,
  agree,
  monotone,
  balanced,
  routes,
  serves,
  only_at_owner,
  keeps_writes,
  hands_over,
};

constexpr std::array infos{
    eventually("ring.settles", "every node responds to each request from the client `operator`",
               std::chrono::seconds(1)),
    always("ring.owners_are_members", "every key has an owner that is in the latest membership list"),
    always("ring.agree", "given the same members, all nodes agree on the owner of a key"),
    always("ring.monotone", "a key changes its owner only if the old owner leaves or the new owner joins"),
    always("ring.balanced", "each member owns between one third of its fair share of the keys and twice that share"),
    always("ring.routes", "while no migration is in progress, the first node that a client asks returns the result"),
    eventually("ring.serves", "every client request gets a response", std::chrono::seconds(3)),
    always("ring.only_at_owner", "after a migration, a key is stored only at its owner"),
    always("ring.keeps_writes", "after a migration, the owner of a key has the value that was written to it"),
    always("ring.hands_over",
           "exactly the keys that change owner are sent in handoff messages, from the old owner to the new one"),
};
static_assert(infos.size() == static_cast<std::size_t>(Claim::hands_over) + 1);

using Members = std::set<std::string>;

class RingReferee final : public Referee {
 public:
  explicit RingReferee(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RingReferee>(*this); }

  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView&, Duration) const override {
    if (static_cast<Claim>(claim) == Claim::settles)
      return fmt::format("the operator is still waiting for {}", unanswered_);
    if (waiting_.empty()) return {};
    return fmt::format("{} gets no response to `{}`", name(waiting_.front()), pending_.at(waiting_.front()).text);
  }

 private:
  static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

  struct Owner {
    std::string name;
    NodeId told_by;
    std::uint64_t epoch;  // the epoch in which that happened
  };
  /// A client's write. Its times are given as event numbers.
  struct Write {
    std::string text;
    std::string value;
    bool replaces;
    NodeId client;
    std::uint64_t began;
    std::uint64_t ended = never;
  };
  /// A client's pending operation.
  struct Pending {
    std::string text;
    std::string key;
    std::uint64_t msg_id = 0;
    std::uint64_t calm_epoch = 0;  // the epoch, if its rebalancing was done when this began; otherwise 0
    NodeId asked = no_node;
    bool writes = false;
  };
  struct Move {
    std::string key;
    NodeId from;
    NodeId to;
    // NOLINTNEXTLINE(modernize-use-nullptr): the comparison has a 0 in it that nobody writes
    auto operator<=>(const Move&) const = default;
  };

  /// The number of the latest member list that any node has received.
  [[nodiscard]] std::uint64_t epoch() const { return lists_.size() - 1; }
  [[nodiscard]] const std::string& name(NodeId node) const { return config_->names[node.value]; }

  /// Empty if no node has reported the owner yet.
  [[nodiscard]] std::string owner_of(const std::string& key, std::uint64_t epoch) const {
    const auto owners = owners_.find(lists_[epoch]);
    if (owners == owners_.end()) return {};
    const auto owner = owners->second.find(key);
    return owner == owners->second.end() ? std::string() : owner->second.name;
  }

  void follow(const Scene& scene, const Deed& deed) override {
    if (deed.kind == Deed::Kind::hears && config_->is_client(deed.other)) return hear(scene, deed);
    if (deed.kind != Deed::Kind::says) return;
    if (!config_->is_client(deed.other)) {
      if (deed.type == "handoff" && deed.other != scene.step.node) judge_handoff(scene, deed);
    } else if (name(deed.other) != operator_name) {
      if (deed.type == "error") judge_refusal(scene, deed);
    } else if (deed.type == "owners_ok" || deed.type == "inventory_ok") {
      const auto question = questions_.find(number_in(deed.body, "in_reply_to"));
      if (question == questions_.end() || text_in(question->second, "type") + "_ok" != deed.type) return;
      if (deed.type == "owners_ok") return judge_owners(scene, question->second.at("keys"), deed.body.at("owners"));
      judge_inventory(scene, deed.body.at("store"));
    }
  }

  void hear(const Scene& scene, const Deed& deed) {
    if (name(deed.other) != operator_name) {
      pending_[deed.other].asked = scene.step.node;
      return;
    }
    const std::uint64_t number = number_in(deed.body, "epoch");
    if (deed.type == "members" && number > epoch()) {
      lists_.resize(number + 1, deed.body.at("members").get<Members>());
      announced_ = scene.step.event;
      is_settled_ = false;
      questions_.clear();
      have_told_.clear();
    } else if (deed.type != "members" && number == epoch()) {
      is_settled_ = is_settled_ || deed.type == "owners";
      if (is_settled_) questions_.try_emplace(number_in(deed.body, "msg_id"), deed.body);
    }
  }

  void judge_owners(const Scene& scene, const Value& keys, const Value& names) {
    scene.expect(Claim::owners_are_members, names.size() == keys.size(), "returns {} owners for {} keys", names.size(),
                 keys.size());
    if (names.size() != keys.size()) return;
    const Members& members = lists_.back();
    const std::string names_of_members = fmt::format("{}", fmt::join(members, ", "));
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const auto& owner = names[i].get_ref<const std::string&>();
      scene.expect(Claim::owners_are_members, members.contains(owner),
                   "says that {} owns {}, but the members in membership list {} are {}", in_short(owner),
                   keys[i].get_ref<const std::string&>(), epoch(), names_of_members);
    }
    std::map<std::string, Owner>& owners = owners_[members];
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const auto& key = keys[i].get_ref<const std::string&>();
      const auto& owner = names[i].get_ref<const std::string&>();
      const Owner& first = owners.try_emplace(key, Owner{owner, scene.step.node, epoch()}).first->second;
      scene.expect(
          Claim::agree, first.name == owner,
          "says that {} owns {} under membership list {}, but {} returned {} under list {}, which has the same members",
          owner, key, epoch(), name(first.told_by), first.name, first.epoch);
    }
    if (!have_told_.insert(scene.step.node).second || have_told_.size() < config_->servers.size()) return;
    judge_ring(scene, owners);
    for (const Move& move : moves_) judge_move(scene, move);
  }

  /// Checks a ring that all nodes agree on.
  void judge_ring(const Scene& scene, const std::map<std::string, Owner>& owners) const {
    const Members& members = lists_.back();
    std::map<std::string, std::uint64_t> loads;
    for (const auto& [key, owner] : owners) {
      ++loads[owner.name];
      const std::string before = owner_of(key, epoch() - 1);
      scene.expect(Claim::monotone,
                   before.empty() || before == owner.name || joins_or_leaves(before, owner.name, epoch()),
                   "and all other nodes say that membership list {} moves {} from {} to {}, but neither of those nodes "
                   "joined or left",
                   epoch(), key, before, owner.name);
    }
    if (owners.size() < keys_for_balance * members.size()) return;
    const double fair = spec::fair_load(owners.size(), 1, static_cast<double>(members.size()));
    for (const std::string& member : members) {
      const auto load = static_cast<double>(loads[member]);
      scene.expect(Claim::balanced, load <= most_shares * fair && load * least_part_of_share >= fair,
                   "and all other nodes say that {} owns {} of {} keys; the fair share for each of {} members is {}",
                   member, loads[member], owners.size(), members.size(), owners.size() / members.size());
    }
  }

  [[nodiscard]] bool joins_or_leaves(const std::string& from, const std::string& to, std::uint64_t epoch) const {
    const auto change_of = [&](const std::string& member) {
      return spec::weight_change(lists_[epoch - 1].count(member), lists_[epoch].count(member));
    };
    return spec::is_minimal_move(change_of(from), change_of(to));
  }

  /// Whether the move is required, as far as the owners are known.
  [[nodiscard]] bool is_due(const Move& move, std::uint64_t epoch) const {
    const auto may_own = [&](NodeId node, std::uint64_t when) {
      const std::string owner = owner_of(move.key, when);
      return owner.empty() ? lists_[when].contains(name(node)) : owner == name(node);
    };
    return may_own(move.from, epoch - 1) && may_own(move.to, epoch) &&
           joins_or_leaves(name(move.from), name(move.to), epoch);
  }

  void judge_handoff(const Scene& scene, const Deed& deed) {
    const Value& store = deed.body.at("store");
    for (auto each = store.begin(); each != store.end(); ++each)
      if (writes_.contains(each.key()))
        judge_move(scene, *moves_.insert({each.key(), scene.step.node, deed.other}).first);
  }

  /// A node may repeat the hand-off of an earlier list.
  void judge_move(const Scene& scene, const Move& move) const {
    bool was_due = false;
    for (std::uint64_t each = 1; each <= epoch() && !was_due; ++each) was_due = is_due(move, each);
    scene.verdicts.check(Claim::hands_over, was_due, move.from, [&] {
      const auto owner_by = [&](std::uint64_t when) {
        const std::string owner = owner_of(move.key, when);
        return owner.empty() ? std::string() : fmt::format("; under membership list {} its owner is {}", when, owner);
      };
      return fmt::format("{} handed off {} to {}, but no membership list requires that move{}{}", name(move.from),
                         move.key, name(move.to), owner_by(std::max<std::uint64_t>(epoch(), 1) - 1), owner_by(epoch()));
    });
  }

  void judge_inventory(const Scene& scene, const Value& store) const {
    const std::string& self = name(scene.step.node);
    for (const auto& [key, writes] : writes_) {
      const std::string owner = owner_of(key, epoch());
      if (owner == self)
        judge_value(scene, key, writes, store.value(key, Value()));
      else if (!owner.empty())
        scene.expect(Claim::only_at_owner, !store.contains(key),
                     "stores {}, which under membership list {} belongs to {}", key, epoch(), owner);
    }
  }

  /// Checks the value that the key's owner has. Null means that it has none.
  void judge_value(const Scene& scene, const std::string& key, const std::vector<Write>& writes,
                   const Value& value) const {
    const std::string found = value.is_null() ? "no value" : in_short(value.dump());
    for (const Write& write : writes) {
      if (write.ended == never) continue;
      const auto may_follow = [&](const Write& other) {
        return &other != &write && other.replaces && other.ended > write.began;
      };
      const bool is_kept = !value.is_null() && (value.get_ref<const std::string&>().contains(write.value) ||
                                                std::ranges::any_of(writes, may_follow));
      scene.expect(Claim::keeps_writes, is_kept,
                   "owns {} under membership list {} and stores {} for it, but {} was told that `{}` succeeded", key,
                   epoch(), found, name(write.client), write.text);
    }
    const std::string before = owner_of(key, epoch() - 1);
    const bool is_old = std::ranges::all_of(writes, [&](const Write& write) { return write.ended < announced_; });
    if (!is_old || value.is_null() || before.empty() || before == name(scene.step.node)) return;
    scene.expect(Claim::hands_over, moves_.contains({key, config_->node_called(before), scene.step.node}),
                 "stores {}, which belonged to {}, but no handoff carried that key in its \"store\"", key, before);
  }

  [[nodiscard]] bool is_calm(const Pending& pending) const { return is_settled_ && pending.calm_epoch == epoch(); }

  void judge_refusal(const Scene& scene, const Deed& deed) {
    const Pending& pending = pending_[deed.other];
    scene.expect(Claim::routes, !is_calm(pending) || number_in(deed.body, "in_reply_to") != pending.msg_id,
                 "rejects `{}` from {}, although all nodes have finished migrating to membership list {}", pending.text,
                 name(deed.other), epoch());
  }

  /// A liveness property passes once it has been true. So each of the two is reset whenever its wait begins or ends,
  /// and every operation gets the full time bound, counted from then or from the end of the faults.
  void conclude(const Scene& scene) override {
    const auto longest_waiting = [this] { return waiting_.empty() ? no_node : waiting_.front(); };
    const NodeId waited = longest_waiting();
    const bool operator_waited = operator_waits_;
    if (name(scene.step.node) == operator_name)
      follow_operator(scene.step);
    else if (config_->is_client(scene.step.node))
      follow_client(scene);
    scene.verdicts.hold(Claim::settles, false);
    if (!operator_waited || !operator_waits_) scene.verdicts.excuse(Claim::settles);
    scene.verdicts.hold(Claim::serves, false);
    if (waited == no_node || waited != longest_waiting() || epoch() == 0) scene.verdicts.excuse(Claim::serves);
  }

  void follow_operator(const Step& step) {
    if (step.inputs.operation != nullptr) operator_waits_ = true;
    for (const Effect& effect : step.effects) {
      if (std::holds_alternative<Finish>(effect)) operator_waits_ = false;
      const auto* const observed = std::get_if<Observe>(&effect);
      if (const auto* const silence = observed == nullptr ? nullptr : observed->fact.as<Unanswered>())
        unanswered_ = silence->what;
    }
  }

  void follow_client(const Scene& scene) {
    if (scene.step.inputs.operation != nullptr) begin(scene, *scene.step.inputs.operation);
    for (const Effect& effect : scene.step.effects) {
      if (const auto* const finish = std::get_if<Finish>(&effect)) end(scene.step, finish->outcome);
      const Pending& pending = pending_[scene.step.node];
      if (std::holds_alternative<AskAgain>(effect) && pending.asked != no_node)
        scene.expect(Claim::routes, !is_calm(pending),
                     "asked {} for `{}` and has no response after 300 ms, although all nodes have finished migrating "
                     "to membership list {}",
                     name(pending.asked), pending.text, epoch());
    }
  }

  void begin(const Scene& scene, const Operation& operation) {
    Pending& pending = pending_[scene.step.node];
    pending = {kv::command_text(operation.command), "", operation.id.value + 1, is_settled_ ? epoch() : 0};
    waiting_.push_back(scene.step.node);
    const std::optional<HistoryCall> call = kv::history().call(operation.command);
    if (!call || (call->call != Call::write && call->call != Call::append)) return;
    pending.key = call->key;
    pending.writes = true;
    writes_[call->key].push_back({pending.text, std::get<std::string>(call->argument), call->call == Call::write,
                                  scene.step.node, scene.step.event});
  }

  void end(const Step& step, Outcome outcome) {
    std::erase(waiting_, step.node);
    const Pending& pending = pending_[step.node];
    if (!pending.writes || outcome != Outcome::ok) return;
    std::vector<Write>& writes = writes_[pending.key];
    std::ranges::find(writes.rbegin(), writes.rend(), step.node, &Write::client)->ended = step.event;
  }

  std::shared_ptr<const Config> config_;
  std::vector<Members> lists_ = std::vector<Members>(1);  // by epoch
  std::uint64_t announced_ = 0;                           // the event that first delivered the latest list
  bool is_settled_ = false;                               // all nodes have answered it
  std::map<std::uint64_t, Value> questions_;              // the operator's requests since then, by `msg_id`
  std::set<NodeId> have_told_;                            // nodes that have reported the owners under that list
  std::map<Members, std::map<std::string, Owner>> owners_;
  std::set<Move> moves_;
  std::map<std::string, std::vector<Write>> writes_;  // by key
  std::map<NodeId, Pending> pending_;
  std::vector<NodeId> waiting_;  // clients, by the beginning of their operations
  bool operator_waits_ = false;
  std::string unanswered_;  // the request that was last retried
};

}  // namespace

std::span<const ClaimInfo> claim_infos() { return infos; }

std::unique_ptr<Judge> make_referee(std::shared_ptr<const Config> config) {
  return std::make_unique<RingReferee>(std::move(config));
}

}  // namespace orrery::labs::hashing
