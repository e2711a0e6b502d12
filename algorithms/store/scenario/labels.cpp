// Labels say which key, which version and which epoch; what a face shows anyway stays silent.
#include "algorithms/store/scenario/labels.hpp"

#include <string>

#include <fmt/format.h>

#include "algorithms/hashing/commands.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/ring_shown.hpp"
#include "algorithms/store/protocol/facts.hpp"
#include "algorithms/store/protocol/messages.hpp"

namespace orrery::store {

namespace {

std::string of_epoch(const View& view) { return fmt::format("epoch {}", view.stamp().epoch.value); }
std::string keys_text(std::uint64_t count) { return fmt::format("{} key{}", count, count == 1 ? "" : "s"); }

std::string label_heartbeat(const Message&) { return "heartbeat"; }
std::string label_ring_update(const Message& m) { return "ring of " + of_epoch(m.as<RingUpdate>()->view); }
std::string label_get_ring(const Message&) { return "get latest ring"; }
std::string label_read(const Message& m) { return fmt::format("read {}", m.as<Read>()->key); }
std::string label_read_reply(const Message& m) {
  const Entry& entry = m.as<ReadReply>()->entry;
  return entry.version == Version{} ? "not found"
                                    : fmt::format("{}={} v{}", entry.key, entry.value, entry.version.counter);
}
std::string label_write(const Message& m) {
  const Entry& entry = m.as<Write>()->entry;
  return fmt::format("write {}={} v{}", entry.key, entry.value, entry.version.counter);
}
std::string label_write_reply(const Message&) { return "stored"; }
std::string label_stale(const Message& m) { return "rejected: now " + of_epoch(m.as<Stale>()->view); }
std::string label_pull(const Message& m) { return fmt::format("get keys for epoch {}", m.as<Pull>()->epoch.value); }
std::string label_handoff(const Message& m) {
  const auto& part = *m.as<HandOff>();
  return keys_text(part.entries.size()) + (part.last ? "" : ", more follow");
}
std::string label_ask(const Message& m) {
  const Message& command = m.as<Ask>()->command;
  return hashing::is_command(command) ? hashing::command_text(command) : kv::command_text(command);
}
std::string label_answer(const Message& m) {
  const auto& answer = *m.as<Answer>();
  if (answer.status == AnswerStatus::other_boot) return "resend with my boot ID";
  if (answer.status == AnswerStatus::rejected) return "rejected";
  const std::string result = kv::result_text(answer.result);
  return result.empty() ? "ok" : "ok " + result;
}

std::string silent(const Message&) { return {}; }
std::string label_ring_changed(const Message& m) {
  const auto& changed = *m.as<RingChanged>();
  std::string label = fmt::format("epoch {}", changed.epoch.value);
  if (!changed.joined.empty()) label += fmt::format(", {} joined", changed.joined.size());
  if (!changed.left.empty()) label += fmt::format(", {} left", changed.left.size());
  return label;
}
std::string label_ended(const Message& m) { return fmt::format("epoch {} in sync", m.as<HandOffEnded>()->epoch.value); }
std::string label_took_over(const Message& m) { return "receives " + keys_text(m.as<TookOver>()->keys); }
std::string label_forgot(const Message& m) { return "deletes " + keys_text(m.as<Forgot>()->keys.size()); }
std::string label_corrected(const Message& m) {
  return fmt::format("learns of epoch {}", m.as<RouterCorrected>()->to.value);
}
std::string label_repaired(const Message& m) { return fmt::format("repairs {}", m.as<ReadRepaired>()->key); }

FactMeaning meaning_of_ring_change(const Message& m) {
  const auto& changed = *m.as<RingChanged>();
  if (changed.epoch.value == 1) return {};  // the initial ring
  std::string summary = "epoch {epoch} begins";
  if (!changed.joined.empty()) summary += ", adding {joined}";
  if (!changed.left.empty()) summary += ", removing {left}";
  return FactMeaning::decision(summary);
}
FactMeaning meaning_of_takeover(const Message& m) {
  const std::uint64_t keys = m.as<TookOver>()->keys;
  return keys == 0 ? FactMeaning() : FactMeaning::decision("{@} receives " + keys_text(keys) + " from {giver}");
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> message_specs() {
  return {
      {&type_of<Read>(), 0, false, label_read, "a router asks a storage node for its version of a key"},
      {&type_of<ReadReply>(), 0, true, label_read_reply, "the storage node's value and version of the key"},
      {&type_of<Write>(), 1, false, label_write,
       "a router tells a storage node to store a value, unless it has a newer one"},
      {&type_of<WriteReply>(), 1, true, label_write_reply,
       "the storage node confirms that this value or a newer one is on disk"},
      {&type_of<Ask>(), 2, false, label_ask,
       "a client requests an operation from a router, or a ring change from the coordinator"},
      {&type_of<Answer>(), 2, true, label_answer, "the result of a client's request",
       [](const Message& m) { return m.as<Answer>()->status == AnswerStatus::rejected; }},
      {&type_of<Pull>(), 3, false, label_pull,
       "a storage node asks a previous replica for the keys that it is now responsible for"},
      {&type_of<HandOff>(), 3, true, label_handoff, "a batch of those keys and their values, in key order"},
      {&type_of<GetRing>(), 4, false, label_get_ring, "a node requests a newer view of the ring"},
      {&type_of<RingUpdate>(), 4, true, label_ring_update, "the new view of the ring: which nodes hold the data"},
      {&type_of<Stale>(), 4, true, label_stale, "a storage node rejects a request from an old epoch",
       [](const Message&) { return true; }},
      {&type_of<Heartbeat>(), 5, false, label_heartbeat,
       "a storage node tells the coordinator that it is alive, and reports its progress"},
  };
}

[[gnu::cold]] std::vector<FactSpec> fact_specs() {
  return {
      {&type_of<RingChanged>(), "the coordinator begins an epoch, with a new set of ring members", label_ring_changed,
       meaning_of_ring_change},
      {&type_of<RingShown>(), "the state of the ring, for diagrams", silent},
      {&type_of<HandOffEnded>(), "the handoff is complete: the replicas of the newest ring have all the data",
       label_ended, FactMeaning::decision("the handoff of epoch {epoch} is complete")},
      {&type_of<Synced>(), "a storage node has all the keys that it is responsible for in this epoch", silent,
       FactMeaning{.summary = "{@} has all its keys of epoch {epoch}"}},
      {&type_of<TookOver>(), "a storage node took over keys from another", label_took_over, meaning_of_takeover},
      {&type_of<Forgot>(), "a storage node deleted keys that now belong to other nodes", label_forgot,
       FactMeaning{.summary = "{@} deletes keys that have moved"}},
      {&type_of<RouterCorrected>(), "a router was told that its ring is out of date", label_corrected,
       FactMeaning::decision("{@} learns that its ring is out of date")},
      {&type_of<ReadBegan>(), "a router begins a read", silent, FactMeaning{.summary = "{@} begins to read {key}"}},
      {&type_of<ReadRepaired>(), "a read found replicas that disagree", label_repaired,
       FactMeaning::decision("{@} repairs the replicas of {key}, which disagree")},
      {&type_of<Answered>(), "a router replies to a client", silent,
       [](const Message& m) {
         return FactMeaning{.summary = m.as<Answered>()->write ? "{@} acknowledges version {version.counter} of {key}"
                                                               : "{@} returns version {version.counter} of {key}"};
       }},
  };
}

const Showing& showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.ring = RingSpec{&type_of<RingShown>(),
                            {"store.no_acked_write_lost", "store.only_needed_moves", "store.replicas_distinct"}};
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::store
