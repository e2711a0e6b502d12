// A few words for each message and fact, as a diagram has room for.
#include "algorithms/locking/scenario/labels.hpp"

#include <utility>

#include <fmt/format.h>

#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"

namespace orrery::locking {

namespace {

std::string with_token(std::string_view words, Token token) {
  return token == Token{} ? std::string(words) : fmt::format("{}, token {}", words, token.value);
}

std::string reply_text(const Message& message) {
  const auto& reply = *message.as<LeaseReply>();
  switch (reply.status) {
    case LeaseStatus::done:
      return with_token("ok", reply.token);
    case LeaseStatus::refused:
      return "denied";
    case LeaseStatus::elsewhere:
      return "rejected: try another";
  }
  return {};
}

bool is_freed_by_another(const Message& m) { return m.as<Freed>()->asked.client != m.as<Freed>()->client; }

FactMeaning meaning_of_release(const Message& m) {
  return is_freed_by_another(m) ? FactMeaning::harm("{asked.client} releases {lock}, which {client} holds")
                                : FactMeaning();
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> lease_message_specs() {
  return {
      {&type_of<SetNx>(), 0, false, [](const Message& m) { return fmt::format("acquire {}", m.as<SetNx>()->lock); },
       "a client acquires a lock if it is free"},
      {&type_of<Extend>(), 0, false, [](const Message& m) { return fmt::format("extend {}", m.as<Extend>()->lock); },
       "a client extends its lease if it still holds the lock"},
      {&type_of<Free>(), 0, false, [](const Message& m) { return fmt::format("release {}", m.as<Free>()->lock); },
       "a client releases a lock if it still holds it"},
      {&type_of<LeaseReply>(), 0, true, reply_text, "a server tells a client whether it holds the lock",
       [](const Message& m) { return m.as<LeaseReply>()->status != LeaseStatus::done; }},
      {&type_of<Replicate>(), 1, false,
       [](const Message& m) { return fmt::format("replicate {}", m.as<Replicate>()->offset); },
       "the primary sends a change to a replica"},
      {&type_of<Snapshot>(), 1, false,
       [](const Message& m) { return fmt::format("snapshot, leases: {}", m.as<Snapshot>()->table.leases.size()); },
       "the primary sends its full state to a replica, which may have missed a change"},
      {&type_of<Replicated>(), 1, true,
       [](const Message& m) { return fmt::format("ack {}", m.as<Replicated>()->offset); },
       "a replica acknowledges all changes up to this one"},
      {&type_of<Write>(), 2, false,
       [](const Message& m) { return with_token("write " + m.as<Write>()->value, m.as<Write>()->token); },
       "a client writes to a resource while holding a lock"},
      {&type_of<WriteReply>(), 2, true,
       [](const Message& m) { return std::string(m.as<WriteReply>()->accepted ? "ok" : "rejected: old token"); },
       "whether the storage accepted the write, or rejected it because a later holder has written",
       [](const Message& m) { return !m.as<WriteReply>()->accepted; }},
  };
}

[[gnu::cold]] std::vector<FactSpec> lease_fact_specs() {
  return {
      {&type_of<Granted>(), "the service grants a lock to a client, or continues an existing grant",
       [](const Message& m) { return with_token("grants " + m.as<Granted>()->lock, m.as<Granted>()->token); },
       [](const Message& m) {
         return FactMeaning::decision(with_token("{lock} is granted to {client}", m.as<Granted>()->token));
       }},
      {&type_of<Extended>(), "a lease is extended", [](const Message&) { return std::string(); },
       FactMeaning{.summary = "{@} extends {client}'s lease on {lock}"}},
      {&type_of<Freed>(), "a lock is released",
       [](const Message& m) {
         return is_freed_by_another(m) ? m.as<Freed>()->lock + " released by the wrong client" : "";
       },
       meaning_of_release},
      {&type_of<Expired>(), "a lease expires",
       [](const Message& m) { return "lease of " + m.as<Expired>()->lock + " expired"; },
       FactMeaning::harm("{client}'s lease on {lock} expires at {@}")},
      {&type_of<Wanted>(), "a client requests a lock", [](const Message&) { return std::string(); },
       FactMeaning{.summary = "{@} asks for {lock}"}},
      {&type_of<Forgone>(), "a client gives up without acquiring the lock",
       [](const Message&) { return std::string(); }},
      {&type_of<AttemptFailed>(), "an attempt to acquire a lock fails", [](const Message&) { return std::string(); },
       FactMeaning{.summary = "{@} fails to acquire {lock}"}},
      {&type_of<HoldBegan>(), "a client believes that it holds a lock",
       [](const Message& m) { return with_token("holds " + m.as<HoldBegan>()->lock, m.as<HoldBegan>()->token); },
       FactMeaning{.summary = "{@} believes that it holds {lock}"}},
      {&type_of<HoldEnded>(), "a client starts to release a lock", [](const Message&) { return std::string(); }},
      {&type_of<Released>(), "a client receives confirmation that a lock is released",
       [](const Message&) { return std::string(); }, FactMeaning{.summary = "{@} considers {lock} released"}},
      {&type_of<HoldLost>(), "a client learns that it has lost a lock",
       [](const Message& m) { return "lost " + m.as<HoldLost>()->lock + ": " + m.as<HoldLost>()->why; },
       FactMeaning::harm("{@} learns that it has lost {lock}")},
      {&type_of<WriteAccepted>(), "a resource accepts a write",
       [](const Message& m) { return with_token(m.as<WriteAccepted>()->value, m.as<WriteAccepted>()->token); },
       [](const Message& m) {
         return FactMeaning{.summary = with_token("{@} accepts {owner.client}'s write", m.as<WriteAccepted>()->token)};
       }},
      {&type_of<WriteFenced>(), "a resource rejects a write because it has seen a newer fencing token",
       [](const Message& m) {
         return fmt::format("rejected: {} < {}", m.as<WriteFenced>()->token.value, m.as<WriteFenced>()->newest.value);
       },
       FactMeaning::harm("{@} rejects {client}'s write because token {token} is older than {newest}")},
      {&type_of<TookOver>(), "a replica has become the primary",
       [](const Message&) { return std::string("takes over"); }, FactMeaning::decision("{@} takes over as primary")},
  };
}

const Showing& showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.intervals = {
        {"believes", false, &type_of<HoldBegan>(), {&type_of<HoldEnded>(), &type_of<HoldLost>()}, "lock", ""},
        {"holds", true, &type_of<Granted>(), {&type_of<Freed>(), &type_of<Expired>()}, "lock", "client"},
        {"resource", true, &type_of<WriteAccepted>(), {}, "resource", ""},
    };
    IntervalSpec waits{"waits", false, &type_of<Wanted>(), {&type_of<HoldBegan>(), &type_of<Forgone>()}, "lock", ""};
    waits.wants = true;
    showing.intervals.push_back(std::move(waits));
    showing.refusals = {&type_of<WriteFenced>()};
    showing.renewals = {&type_of<Extended>()};
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::locking
