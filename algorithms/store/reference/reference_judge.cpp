// The rules of the store's reference model as invariants, and which rule each kind of mismatch violates.
#include "algorithms/store/reference/reference_judge.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <variant>
#include <vector>

#include "algorithms/process/exploring.hpp"
#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"
#include "algorithms/store/reference/reference.hpp"
#include "algorithms/store/reference/reference_fields.hpp"

namespace orrery::store {

namespace {

using reference::Rule;

/// Reachability properties, which follow the rules in rule_infos().
enum class Seen : std::uint8_t {
  answer_to_earlier_boot = static_cast<std::uint8_t>(Rule::client_tells_the_truth) + 1,
  answer_to_earlier_session,
  part_of_earlier_epoch,
  lost_for_good,
  left_unreplaced,
  learned_again,
};

}  // namespace

std::span<const ClaimInfo> rule_infos() {
  static constexpr std::array infos{
      rule_claim("store.starts_from_its_disk", "A node recovers its state from its disk",
                 "After a start, a node has the identity, view, keys and operator requests that are in its write-ahead "
                 "log. With an empty disk it takes a new identity."),
      rule_claim(
          "store.on_disk_first", "Nothing is sent before it is on disk",
          "A storage node or the coordinator sends a reply, heartbeat or view only after all its writes are on disk."),
      rule_claim("store.follows_newest_view", "Only newer views are adopted and passed on",
                 "A node adopts every newer view of the ring and no other, and sends it to nodes that have an older "
                 "one. A router requests it in time, and restarts its pending reads and writes in the new view."),
      rule_claim("store.answer_fits_question", "A reply counts only for its own request",
                 "Each read or write phase (round) has a unique number. A reply counts once, and only for the round, "
                 "handoff batch or operation that it identifies."),
      rule_claim("store.reports_its_state", "Heartbeats are accurate",
                 "In each heartbeat, a storage node reports its disk identity, its view, and the epoch for which it "
                 "actually has all its data."),
      rule_claim("store.serves_its_epoch", "A storage node serves its own epoch and no other",
                 "A storage node answers a request from an older epoch only with its current view of the ring. If the "
                 "request is from a newer epoch, it asks the sender for that view."),
      rule_claim("store.replica_keeps_newest", "A replica keeps and returns the newest version",
                 "A storage node writes every entry that is newer than its own and no other, and answers a read with "
                 "the newest version that it was sent."),
      rule_claim("store.keeps_its_share", "A node deletes exactly the keys that moved",
                 "When it adopts a new view of the ring, a storage node deletes exactly those keys for which it is not "
                 "a replica in any configuration that is still in use."),
      rule_claim("store.takes_over", "A new replica pulls from a majority of the old replicas",
                 "A storage node requests its new keys from all their previous replicas, with retries. It reports that "
                 "it has all its data exactly when a majority of each previous replica group has sent everything."),
      rule_claim("store.hands_off", "A handoff transfers all needed keys, in order",
                 "A handoff batch contains the next entries that the receiver needs from this sender, and is marked as "
                 "the last only if none remain."),
      rule_claim("store.asks_the_replicas", "A router retries until the replicas reply",
                 "A router reads from the replicas of every active configuration and writes to those of the newest. It "
                 "retries replicas that have not replied for as long as the client waits."),
      rule_claim(
          "store.waits_for_majority", "A read or write phase ends exactly when majorities reply",
          "A read or write phase ends exactly when a majority of the replicas has replied in each ring configuration "
          "that it needs. A replica whose disk has since been replaced does not count (Attiya, Bar-Noy and Dolev)."),
      rule_claim("store.picks_newest_version", "A get returns the newest version; a put writes a higher one",
                 "A get returns the newest version that it found, after writing it back if too few replicas have it. A "
                 "put chooses one version, higher than all that it found."),
      rule_claim(
          "store.carries_out_once", "A request is executed once",
          "A router executes only a client session's latest request, once, and only if the router has not restarted "
          "since the client addressed it. A duplicate gets the same reply as before."),
      rule_claim("store.ring_follows_members", "An epoch begins exactly when the members change",
                 "The coordinator's next ring consists of the nodes that should be members and are alive, plus any "
                 "that are needed to place the replicas. All nodes are notified."),
      rule_claim("store.handoff_ends_when_synced", "A handoff ends exactly when the data has moved",
                 "The coordinator drops the older ring configurations exactly when a majority of every key's replicas "
                 "has reported that it has all its data for this epoch."),
      rule_claim("store.obeys_the_operator", "Operator requests are persisted",
                 "The coordinator writes every operator request that changes something before it acknowledges it, and "
                 "rejects a request that would leave too few nodes."),
      rule_claim("store.client_asks_again", "A client retries when that is safe",
                 "A client retries on time, as its retry settings allow, and switches to another router unless the "
                 "first may have executed its put."),
      rule_claim("store.client_tells_the_truth", "A client reports only what it knows",
                 "An operation completes with its reply, or as unknown if it times out or the router that handled its "
                 "put has restarted."),
      sometimes_claim("store.answer_to_earlier_boot", "A router receives a reply to a request from before its restart.",
                      "crash a router for 20ms while the fault `delay` holds back `ReadReply` messages"),
      sometimes_claim("store.answer_to_earlier_session",
                      "A client receives a reply to a request from before its restart.",
                      "crash a client for 20ms while the fault `delay` holds back `Answer` messages"),
      titled("A node receives a batch from an earlier handoff",
             sometimes_claim("store.part_of_earlier_epoch",
                             "A node that is taking over keys receives a batch from an earlier handoff.",
                             "apply the fault `delay` to `HandOff` messages while nodes join and leave")),
      sometimes_claim("store.lost_for_good", "A write succeeds while a member has been down for 25 seconds.",
                      "crash a node permanently (the fault `crash` with `stays`) early in the run"),
      titled("An operator's request shrinks the ring",
             sometimes_claim("store.left_unreplaced",
                             "An operator's request leaves the ring with fewer members than it had.",
                             "run the operation `leave` for a member, and no `join` afterward", "operation=leave")),
      titled("A node takes over keys again after deleting all of its own",
             sometimes_claim(
                 "store.learned_again", "A node takes over keys again after it has deleted all that it had.",
                 "a node that is unreachable for longer than `suspect_after` and learns that it was removed; or "
                 "`leave`, then `join`")),
  };
  static_assert(infos.size() == static_cast<std::size_t>(Seen::learned_again) + 1);
  return infos;
}

namespace {

/// Selects the violated rule by which field of the message is wrong.
Rule blame_field(Rule rule, NodeId, const Message& owed, const Message& sent) {
  if (const auto* read = owed.as<Read>())
    return read->round != sent.as<Read>()->round ? Rule::answer_fits_question : Rule::asks_the_replicas;
  if (const auto* write = owed.as<Write>()) {
    if (write->round != sent.as<Write>()->round) return Rule::answer_fits_question;
    return write->entry != sent.as<Write>()->entry ? Rule::picks_newest_version : Rule::asks_the_replicas;
  }
  if (const auto* answer = owed.as<Answer>(); answer != nullptr && rule == Rule::waits_for_majority)
    return answer->result != sent.as<Answer>()->result ? Rule::picks_newest_version : Rule::answer_fits_question;
  return owed.as<Heartbeat>() != nullptr ? Rule::reports_its_state : rule;
}

class ReferenceJudge final : public Judge {
 public:
  ReferenceJudge(std::shared_ptr<const Config> config, std::span<const NodeId> clients)
      : atlas_{std::move(config)}, nodes_(atlas_.config->names.size()) {
    const std::vector<NodeId>& routers = atlas_.config->routers;
    nodes_[atlas_.config->coordinator.value].write().state = reference::Coordinator{};
    for (const NodeId router : routers) nodes_[router.value].write().state = reference::Router{};
    for (std::size_t rank = 0; rank < clients.size(); ++rank)
      nodes_[clients[rank].value].write().state.emplace<reference::Client>().first_router =
          routers[rank % routers.size()];
  }
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return rule_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override { return conformance::is_eventful(step); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<ReferenceJudge>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    return true;
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    Followed& node = nodes_[step.node.value].write();
    if (step.kind == EventKind::start || step.kind == EventKind::fault)
      node.down_since = step.world.up(step.node) ? Duration::max() : std::min(node.down_since, step.now);
    if (step.kind == EventKind::fault || (step.kind != EventKind::start && !node.conduct.conforms)) return;
    const conformance::Event event(step);
    std::visit(
        [&](auto& state) {
          reference::Duties duties(step, event, terms.at(node.state.index()), node.conduct);
          check_reachability(step, state, verdicts);
          reference::step(atlas_, state, event, duties);
          duties.close();
          compare(step.after, state, duties);
          duties.pronounce(verdicts);
          if (node.conduct.conforms) reference::compare_fields(state, step, verdicts);
        },
        node.state);
  }

 private:
  struct Followed {
    conformance::Conduct conduct;
    std::variant<reference::Storage, reference::Router, reference::Coordinator, reference::Client> state;
    Duration down_since = Duration::max();
    bool emptied = false;  ///< a storage node: it has deleted all its keys since it started
  };
  static constexpr std::array<std::string_view, 2> storage_timers{"heartbeat", "pull"};
  static constexpr std::array<std::string_view, 2> router_timers{"retry", "refresh"};
  static constexpr std::array<std::string_view, 1> coordinator_timers{"watch"};
  static constexpr std::array<std::string_view, 1> client_timers{"retry"};
  /// As the alternatives of Followed::state.
  static constexpr std::array<conformance::Terms<Rule>, 4> terms{{
      {Rule::on_disk_first, nullptr, storage_timers, blame_field},
      {Rule::on_disk_first, nullptr, router_timers, blame_field},
      {Rule::on_disk_first, nullptr, coordinator_timers, nullptr},
      {Rule::on_disk_first, nullptr, client_timers, nullptr},
  }};

  template <class Face>
  static void compare_view(const Face& face, const reference::Chart& chart, reference::Duties& duties) {
    duties.shows(duties.governing(), "epoch", face.epoch.value, chart.stamp.epoch.value);
    duties.shows(duties.governing(), "oldest epoch", face.oldest.value, chart.stamp.oldest.value);
  }
  static void compare(const FaceBox& box, const reference::Storage& node, reference::Duties& duties) {
    compare_view(*box.get<StorageFace>(), node.chart, duties);
    duties.shows(duties.governing(), "a key count of", box.get<StorageFace>()->keys, node.entries->size());
  }
  static void compare(const FaceBox& box, const reference::Router& router, reference::Duties& duties) {
    compare_view(*box.get<RouterFace>(), router.chart, duties);
    duties.shows(duties.governing(), "an operation count of", box.get<RouterFace>()->operations, router.tasks.size());
  }
  static void compare(const FaceBox& box, const reference::Coordinator& coordinator, reference::Duties& duties) {
    compare_view(*box.get<CoordinatorFace>(), coordinator.chart, duties);
  }
  static void compare(const FaceBox&, const reference::Client&, reference::Duties&) {}

  // Checks the reachability properties, using the state before the step.
  void check_reachability(const Step& step, const reference::Storage& node, Verdicts& verdicts) {
    bool& emptied = nodes_[step.node.value].write().emptied;
    if (step.kind == EventKind::start) emptied = false;
    if (step.kind != EventKind::deliver) return;
    if (const auto* part = step.message->as<HandOff>(); part != nullptr && !node.pulls.empty()) {
      verdicts.reach(Seen::part_of_earlier_epoch, part->epoch < node.chart.stamp.epoch);
      verdicts.reach(Seen::learned_again, emptied && part->epoch == node.chart.stamp.epoch && !part->entries.empty());
    }
    if (step.message->as<RingUpdate>() == nullptr) return;
    for (const Effect& effect : step.effects)
      if (const auto* append = std::get_if<Append>(&effect))
        if (const auto* forgotten = append->record.as<KeysForgotten>())
          emptied |= forgotten->keys.size() == node.entries->size();
  }
  void check_reachability(const Step& step, const reference::Router& router, Verdicts& verdicts) const {
    if (step.kind != EventKind::deliver) return;
    if (const auto* reply = step.message->as<ReadReply>())
      verdicts.reach(Seen::answer_to_earlier_boot, reply->round - router.boot > router.rounds - router.boot);
    if (step.message->as<WriteReply>() == nullptr || step.effects.empty()) return;
    verdicts.reach(Seen::lost_for_good, std::ranges::any_of(atlas_.config->servers, [&](NodeId server) {
                     return nodes_[server.value]->down_since < step.now - std::chrono::seconds(25);
                   }));
  }
  void check_reachability(const Step& step, const reference::Coordinator& coordinator, Verdicts& verdicts) const {
    if (step.kind != EventKind::timer || coordinator.chart.view.active.size() != 1) return;
    const auto wanted = std::ranges::count_if(coordinator.nodes, [](const auto& n) { return n.second.wanted.member; });
    verdicts.reach(Seen::left_unreplaced, wanted < std::ssize(atlas_.config->servers) &&
                                              wanted == std::ssize(coordinator.chart.view.active.back().members));
  }
  static void check_reachability(const Step& step, const reference::Client& client, Verdicts& verdicts) {
    if (const auto* answer = step.kind == EventKind::deliver ? step.message->as<Answer>() : nullptr)
      verdicts.reach(Seen::answer_to_earlier_session, answer->session != client.session);
  }

  reference::Atlas atlas_;
  std::vector<Cow<Followed>> nodes_;  // by node
};

}  // namespace

std::unique_ptr<Judge> make_reference_judge(std::shared_ptr<const Config> config, std::span<const NodeId> clients) {
  return std::make_unique<ReferenceJudge>(std::move(config), clients);
}

}  // namespace orrery::store
