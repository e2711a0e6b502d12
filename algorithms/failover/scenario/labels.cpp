// Labels say which epoch and whom; facts that occur all the time have none.
#include "algorithms/failover/scenario/labels.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/protocol/registry.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/raft/messages.hpp"
#include "algorithms/raft/scenario/labels.hpp"
#include "algorithms/raft/system.hpp"

namespace orrery::failover {
namespace {

std::string spaced(std::string_view name) {
  std::string words(name);
  std::replace(words.begin(), words.end(), '_', ' ');
  return words;
}

std::string silent(const Message&) { return {}; }
std::string label_ship(const Message& m) {
  const auto& ship = *m.as<Ship>();
  if (ship.entries.empty()) return "heartbeat";
  const std::uint64_t first = ship.prev_index.value + 1;
  if (ship.entries.size() > 1) return fmt::format("entries {} to {}", first, first + ship.entries.size() - 1);
  const auto* request = ship.entries.front().request.as<kv::Request>();
  return fmt::format("entry {}{}", first, request == nullptr ? "" : ": " + kv::command_text(request->command));
}
std::string label_ship_reply(const Message& m) {
  const auto& reply = *m.as<ShipReply>();
  return reply.ok ? fmt::format("ack {}", reply.index.value)
                  : fmt::format("rejected, resend after {}", reply.index.value);
}
std::string label_request(const Message& m) { return kv::command_text(m.as<kv::Request>()->command); }
std::string label_answer(const Message& m) {
  const auto& answer = *m.as<Answer>();
  if (answer.status != AnswerStatus::done) return "rejected: " + spaced(name_of(answer.status));
  const std::string result = kv::result_text(answer.result);
  return result.empty() ? "ok" : "ok " + result;
}
std::string label_ask(const Message& m) { return fmt::format("vote in epoch {}?", m.as<AskVote>()->epoch.value); }
std::string label_vote(const Message& m) { return m.as<Vote>()->granted ? "vote" : "no vote"; }
std::string label_lease_left(const Message& m) { return "lease ends in " + print_duration(m.as<LeaseLeft>()->left); }
std::string label_configure(const Message& m) {
  return fmt::format("config v{1} of epoch {0}", m.as<Configure>()->config.epoch.value,
                     m.as<Configure>()->config.version);
}
std::string label_promote(const Message& m) {
  return fmt::format("promote, epoch {}", m.as<Promote>()->config.epoch.value);
}
std::string label_announce(const Message& m) {
  return fmt::format("primary of epoch {}", m.as<Announce>()->epoch.value);
}
/// What the monitors' log gets.
std::string label_append(const Message& m) {
  const auto& entries = m.as<raft::AppendEntries>()->entries;
  const auto* request = entries.empty() ? nullptr : entries.back().command.as<kv::Request>();
  if (request == nullptr) return entries.empty() ? "heartbeat" : "log entry";
  if (const auto* open = request->command.as<OpenEpoch>()) return fmt::format("opens epoch {}", open->epoch.value);
  return label_configure(request->command);
}
std::string label_fence(const Message& m) { return fmt::format("fence epochs < {}", m.as<FenceOrder>()->epoch.value); }
std::string label_outgoing(const Message&) { return "reply"; }
std::string label_beat(const Message&) { return "heartbeat"; }
std::string label_ack(const Message&) { return "ack"; }
std::string label_killed(const Message&) { return "connection closed"; }
std::string label_hello(const Message&) { return "gossip"; }
std::string label_configured(const Message&) { return "config saved"; }
std::string label_hand_over(const Message&) { return "hand over"; }
std::string label_handed_over(const Message&) { return "handed over"; }
std::string label_transfer_order(const Message&) { return "switch primary"; }
std::string label_fence_report(const Message&) { return "fenced"; }
std::string label_power_off(const Message&) { return "you are fenced"; }

std::string label_belief(const Message& m) { return std::string(name_of(m.as<BeliefChanged>()->belief)); }
std::string label_agreed(const Message& m) { return fmt::format("{} agree: primary down", m.as<Agreed>()->monitors); }
std::string label_elected(const Message& m) {
  return fmt::format("coordinates epoch {}", m.as<Elected>()->epoch.value);
}
std::string label_fencing(const Message&) { return "starts fencing"; }
std::string label_fenced(const Message& m) { return m.as<FencingEnded>()->done ? "fenced" : "fence failed"; }
std::string label_catching_up(const Message&) { return "promoted"; }
std::string label_took_over(const Message& m) {
  return fmt::format("primary of epoch {}", m.as<TookOver>()->epoch.value);
}
std::string label_abdicated(const Message& m) {
  return fmt::format("steps down ({})", spaced(name_of(m.as<Abdicated>()->cause)));
}
std::string label_discarded(const Message& m) {
  const auto& cut = *m.as<Discarded>();
  return fmt::format("truncates log: {} acknowledged write{} lost", cut.acknowledged, cut.acknowledged == 1 ? "" : "s");
}
std::string label_in_sync(const Message& m) {
  return fmt::format("in-sync set now has {}", m.as<InSyncChanged>()->count);
}
std::string label_lost_disk(const Message&) { return "lost its disk"; }
std::string label_regained(const Message&) { return "caught up"; }
std::string label_blocked(const Message&) { return "reply blocked"; }
std::string label_recovery(const Message&) { return "waits: the last failover is too recent"; }
std::string label_failed_back(const Message&) { return "failback"; }
std::string label_transferred(const Message&) { return "planned failover"; }

FactMeaning meaning_of_belief(const Message& m) {
  const Belief belief = m.as<BeliefChanged>()->belief;
  if (belief == Belief::suspect) return {};
  return FactMeaning::decision(belief == Belief::dead ? "{of} is considered dead" : "{of} is heard from again");
}
FactMeaning meaning_of_fencing(const Message& m) {
  return m.as<FencingEnded>()->done ? FactMeaning::decision("{of} is fenced")
                                    : FactMeaning::harm("{@} fails to fence {of}");
}
FactMeaning meaning_of_abdication(const Message& m) {
  switch (m.as<Abdicated>()->cause) {
    case Cause::newer_epoch:
      return FactMeaning::decision("{@} learns of a newer epoch and steps down");
    case Cause::lease:
      return FactMeaning::decision("{@} steps down because its lease has expired");
    case Cause::fenced:
      return FactMeaning::decision("{@} learns that it is fenced and steps down");
    case Cause::handed_over:
      break;
  }
  return FactMeaning::decision("{@} steps down for a planned failover");
}
FactMeaning meaning_of_discarding(const Message& m) {
  const std::uint64_t lost = m.as<Discarded>()->acknowledged;
  if (lost == 0) return FactMeaning::harm("{@} discards log entries that were never acknowledged");
  return FactMeaning::harm(lost == 1 ? "{@} discards an acknowledged write"
                                     : "{@} discards {acknowledged} acknowledged writes");
}

std::optional<LogExtent> log_extent(const FaceBox& box) {
  const auto* face = box.get<NodeFace>();
  if (face == nullptr) return {};
  return LogExtent{1, face->last_index.value, face->settled.value};
}
LogCell log_cell(const Process& process, std::uint64_t index) {
  const Entry& entry = process.as<Node>()->state.log[index - 1].entry;
  const auto* request = entry.request.as<kv::Request>();
  return {entry.epoch.value, request == nullptr ? std::string("-") : kv::command_text(request->command)};
}

/// Requests that a node with these options serves in a second; 0: as many as come.
std::uint64_t capacity_of(const OptionValues& values) {
  const auto given = values.find("service_time");
  const Spread* const time = given == values.end() ? nullptr : std::get_if<Spread>(&given->second);
  const std::int64_t mean = time == nullptr ? 0 : time->mean().count();
  return mean <= 0 ? 0 : static_cast<std::uint64_t>(std::chrono::nanoseconds(std::chrono::seconds(1)).count() / mean);
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> message_specs() {
  std::vector<MessageSpec> specs{
      {&type_of<kv::Request>(), 0, false, label_request,
       "a client's request to a node, with a serial number that retries reuse"},
      {&type_of<Answer>(), 0, true, label_answer, "the result of an operation, or a redirect to the primary",
       [](const Message& m) { return m.as<Answer>()->status != AnswerStatus::done; }},
      {&type_of<Outgoing>(), 0, true, label_outgoing,
       "a node's response on its way through the fencing controller, which can block it"},
      {&type_of<NodeBeat>(), 1, false, label_beat, "a node's heartbeat to every monitor, with its log position"},
      {&type_of<BeatAck>(), 1, true, label_ack, "a monitor acknowledges a heartbeat and renews the lease"},
      {&type_of<NodeKilled>(), 1, true, label_killed,
       "with a preset, the kernel of a killed node closes its connection to a monitor"},
      {&type_of<Hello>(), 2, false, label_hello,
       "a monitor sends the others its view of the nodes and the configurations that it has accepted"},
      {&type_of<AskVote>(), 3, false, label_ask, "a monitor requests votes to become the coordinator of an epoch"},
      {&type_of<Vote>(), 3, true, label_vote,
       "a monitor grants or refuses its vote, and includes the newest shard configuration that it knows",
       [](const Message& m) { return !m.as<Vote>()->granted; }},
      {&type_of<LeaseLeft>(), 3, true, label_lease_left,
       "a monitor that has voted tells the coordinator how much remains of the old primary's lease"},
      {&type_of<Configure>(), 4, false, label_configure,
       "a coordinator or a primary proposes a new configuration to every monitor"},
      {&type_of<Configured>(), 4, true, label_configured,
       "a monitor confirms that it has written the proposed configuration to disk"},
      {&type_of<Promote>(), 5, false, label_promote, "a coordinator makes a node the primary"},
      {&type_of<Announce>(), 5, false, label_announce, "a monitor announces the current primary to the clients"},
      {&type_of<HandOver>(), 5, false, label_hand_over,
       "a coordinator asks a healthy primary to hand over to another node"},
      {&type_of<HandedOver>(), 5, true, label_handed_over,
       "a primary confirms that it has stopped serving and that its successor has its whole log"},
      {&type_of<TransferOrder>(), 5, false, label_transfer_order,
       "an operator asks a monitor to make a node the primary"},
      {&type_of<Ship>(), 6, false, label_ship, "a primary ships log entries to a replica, or none as a heartbeat"},
      {&type_of<ShipReply>(), 6, true, label_ship_reply,
       "a replica reports how far the log on its disk matches the primary's",
       [](const Message& m) { return !m.as<ShipReply>()->ok; }},
      {&type_of<FenceOrder>(), 7, false, label_fence,
       "a coordinator asks a controller to block a node's responses from older epochs"},
      {&type_of<FenceReport>(), 7, true, label_fence_report, "a controller reports that the node is fenced"},
      {&type_of<PowerOff>(), 7, false, label_power_off,
       "a fencing controller tells its node that the node's responses are now blocked"},
      {&type_of<kv::Reply>(), 8, true, silent, "the result of a request to the monitors' Raft group"},
  };
  for (MessageSpec spec : raft::message_specs()) {
    if (spec.type == &type_of<kv::Request>() || spec.type == &type_of<kv::Reply>()) continue;
    spec.family += 8;
    if (spec.type == &type_of<raft::AppendEntries>()) spec.label = label_append;
    specs.push_back(spec);
  }
  return specs;
}

[[gnu::cold]] std::vector<FactSpec> fact_specs() {
  std::vector<FactSpec> specs{
      {&type_of<HeartbeatMissed>(), "a heartbeat did not arrive on time", silent},
      {&type_of<BeliefChanged>(), "a monitor now considers a node alive, suspect or dead", label_belief,
       meaning_of_belief},
      {&type_of<VacancyBelieved>(), "a monitor finds that a shard has no serving primary, or has one again", silent,
       [](const Message& m) {
         return FactMeaning{.summary = m.as<VacancyBelieved>()->vacant ? "{@} considers the primary down"
                                                                       : "{@} sees a primary again"};
       }},
      {&type_of<Agreed>(), "a monitor learns that a quorum considers a primary down", label_agreed,
       FactMeaning::decision("a quorum of monitors agrees that {of} is down")},
      {&type_of<RestartAgreed>(), "a monitor learns that a quorum has heard a primary restart",
       [](const Message&) { return std::string("primary restarted"); },
       FactMeaning::decision("a quorum of monitors agrees that {of} has restarted")},
      {&type_of<Voted>(), "a monitor votes for a coordinator", silent,
       FactMeaning{.summary = "{@} votes for {to} in epoch {epoch}"}},
      {&type_of<Elected>(), "a monitor is elected coordinator of an epoch", label_elected,
       FactMeaning::decision("{@} coordinates the failover to epoch {epoch}")},
      {&type_of<FencingBegan>(), "a coordinator begins to fence the old primary", label_fencing},
      {&type_of<FencingEnded>(), "fencing of the old primary succeeds or fails", label_fenced, meaning_of_fencing},
      {&type_of<Candidate>(), "a node is a candidate for promotion", silent,
       FactMeaning{.summary = "{of} is a candidate, with {last_index} log entries"}},
      {&type_of<Chosen>(), "a coordinator has chosen the next primary", silent,
       FactMeaning{.summary = "{@} chooses {of} as the primary of epoch {epoch}"}},
      {&type_of<Promoted>(), "a replica is promoted in place of another node", silent},
      {&type_of<CatchingUp>(), "a promoted node catches up before it takes over", label_catching_up},
      {&type_of<TookOver>(), "a node takes over as primary", label_took_over,
       FactMeaning::decision("{@} becomes the primary of epoch {epoch}")},
      {&type_of<Abdicated>(), "a primary stops serving because it may no longer accept writes", label_abdicated,
       meaning_of_abdication},
      {&type_of<GaveWay>(), "a primary has handed its role over to another node", silent,
       FactMeaning{.summary = "{@} hands over after entry {last_index}"}},
      {&type_of<Routed>(), "a client now sends a shard's writes to this node", silent},
      {&type_of<Accepted>(), "a primary appends a request to its log", silent,
       FactMeaning{.summary = "{@} logs entry {index} in epoch {epoch}"}},
      {&type_of<Acknowledged>(), "a node acknowledges a write", silent,
       FactMeaning{.summary = "{by} acknowledges entry {index} of epoch {epoch}"}},
      {&type_of<Blocked>(), "a fencing controller blocks a response from a deposed primary", label_blocked,
       FactMeaning::harm("a reply from {of}, the primary of epoch {epoch}, is blocked")},
      {&type_of<Discarded>(), "a node truncates its log where it diverges from the primary's", label_discarded,
       meaning_of_discarding},
      {&type_of<LostDisk>(), "a node finds that its disk is empty and its data is lost", label_lost_disk,
       FactMeaning::harm("{@} finds its disk empty")},
      {&type_of<RegainedAll>(), "a node that lost its disk has caught up again", label_regained,
       FactMeaning::decision("{@} has caught up after losing its disk")},
      {&type_of<InSyncChanged>(), "the set of in-sync replicas of a shard changes", label_in_sync,
       FactMeaning::decision("the size of the in-sync set is now {count}")},
      {&type_of<FailedBack>(), "a shard's original primary is primary again (failback)", label_failed_back,
       FactMeaning::decision("the shard fails back to {of}")},
      {&type_of<Transferred>(), "a node is primary because an operator asked for it", label_transferred,
       FactMeaning::decision("{of} is primary, as the operator asked")},
      {&type_of<PortFenced>(), "a fencing controller starts to block a node's responses from older epochs", silent},
      {&type_of<RecoveryBlocked>(), "a failover is delayed because the previous one was too recent", label_recovery,
       FactMeaning::harm("the failover is delayed because the last one is too recent")},
  };
  for (const FactSpec& spec : raft::fact_specs()) specs.push_back(spec);
  return specs;
}

std::vector<const Type*> record_types() {
  std::vector<const Type*> types = raft::system().records;
  for (const Type* type :
       {&type_of<DiskLabel>(), &type_of<EntryLogged>(), &type_of<LogCut>(), &type_of<EpochSeen>(), &type_of<Promised>(),
        &type_of<ConfigAgreed>(), &type_of<PortClosed>(), &type_of<OpenEpoch>(), &type_of<Ruled>()})
    types.push_back(type);
  return types;
}

const Showing& showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.log = LogSpec{"settled", "epoch", "E", log_extent, log_cell};
    showing.intervals = {
        {"believes", false, &type_of<BeliefChanged>(), {}, "", "of"},
        {"starts fencing", true, &type_of<FencingBegan>(), {&type_of<FencingEnded>()}, "", "of"},
        {"primary", true, &type_of<TookOver>(), {&type_of<Abdicated>()}, "shard", ""},
        {"sends to", false, &type_of<Routed>(), {}, "shard", "to", false, true},
    };
    HandoverSpec handover;
    handover.role = "primary";
    handover.request = &type_of<kv::Request>();
    handover.sign = &type_of<NodeBeat>();
    handover.missed = &type_of<HeartbeatMissed>();
    handover.whom = "of";
    handover.belief = "believes";
    handover.beliefs.assign(enum_names<Belief>.begin(), enum_names<Belief>.end());
    handover.fence = "starts fencing";
    handover.route = "sends to";
    handover.phases = {{"detect", &type_of<Agreed>()},      {"elect", &type_of<Elected>()},
                       {"fence", &type_of<FencingEnded>()}, {"agree", &type_of<CatchingUp>()},
                       {"catch up", &type_of<TookOver>()},  {"first write", &type_of<Acknowledged>()}};
    handover.claims = {"failover.one_primary_per_epoch", "failover.fenced_before_promotion",
                       "failover.no_acknowledged_write_lost", "failover.loses_only_the_unshipped"};
    handover.capacity = capacity_of;
    showing.handover = std::move(handover);
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::failover
