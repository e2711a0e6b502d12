// Messages say what they are for; facts that come with every period say nothing.
#include "algorithms/membership/scenario/swim_labels.hpp"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/membership/protocol/facts.hpp"
#include "algorithms/membership/protocol/messages.hpp"

namespace orrery::membership {

namespace {

std::string with_news(std::string_view words, const Updates& updates) {
  return updates.empty() ? std::string(words)
                         : fmt::format("{}, {} update{}", words, updates.size(), updates.size() == 1 ? "" : "s");
}
template <class M>
MessageSpec spec_of(std::uint32_t family, bool reply, std::string about, std::string (*label)(const Message& message)) {
  return {&type_of<M>(), family, reply, label, std::move(about)};
}
std::string nothing(const Message&) { return {}; }

FactMeaning meaning_of_joining(const Message& m) {
  return m.as<Joined>()->again ? FactMeaning::decision("{subject} is a member again") : FactMeaning();
}
FactMeaning meaning_of_trust(const Message& m) {
  return m.as<Trusted>()->suspected ? FactMeaning::decision("{subject} is no longer suspected") : FactMeaning();
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> swim_message_specs() {
  return {
      spec_of<Ping>(0, false, "a direct probe of a member",
                    [](const Message& m) { return with_news("ping", m.as<Ping>()->updates); }),
      spec_of<Ack>(0, true, "the reply to a direct probe",
                   [](const Message& m) { return with_news("ack", m.as<Ack>()->updates); }),
      spec_of<PingReq>(1, false, "a member whose ping was not answered asks another to probe the target",
                       [](const Message& m) { return with_news("ping-req", m.as<PingReq>()->updates); }),
      spec_of<PingReqAck>(1, true, "a member that probed indirectly reports that the target answered",
                          [](const Message& m) { return with_news("indirect ack", m.as<PingReqAck>()->updates); }),
      spec_of<Nack>(1, true, "a member that probed indirectly reports that the target did not answer it either",
                    [](const Message& m) { return with_news("nack", m.as<Nack>()->updates); }),
      spec_of<Gossip>(2, false, "membership updates, sent without waiting for a probe",
                      [](const Message& m) { return with_news("gossip", m.as<Gossip>()->updates); }),
      spec_of<Join>(2, false,
                    "the sender's full membership list, because it is joining or has lost contact with others",
                    [](const Message& m) { return with_news("join", m.as<Join>()->updates); }),
      spec_of<Welcome>(2, true, "the receiver's full membership list, in reply",
                       [](const Message& m) { return with_news("welcome", m.as<Welcome>()->updates); }),
      spec_of<Order>(3, false, "an operator tells a node to join, or to leave",
                     [](const Message& m) { return std::string(m.as<Order>()->join ? "join" : "leave"); }),
      spec_of<OrderTaken>(3, true, "the node acknowledges the operator's request",
                          [](const Message&) { return std::string("done"); }),
  };
}

[[gnu::cold]] std::vector<FactSpec> swim_fact_specs() {
  return {
      {&type_of<Began>(), "a node starts or restarts", nothing},
      {&type_of<Raised>(), "a member increments its incarnation number, to refute a suspicion or to rejoin",
       [](const Message& m) { return fmt::format("incarnation {}", m.as<Raised>()->incarnation.value); },
       FactMeaning{.summary = "{@} moves to incarnation {incarnation}"}},
      {&type_of<Accused>(), "a member learns that it is suspected or declared dead", nothing,
       FactMeaning{.summary = "{@} learns that it is suspected"}},
      {&type_of<Refuted>(), "a member refutes a suspicion or a report of its death",
       [](const Message&) { return std::string("refutes"); },
       FactMeaning::decision("{@} refutes the suspicion with incarnation {incarnation}")},
      {&type_of<Departed>(), "a member has left", [](const Message&) { return std::string("leaves"); },
       FactMeaning::decision("{@} leaves the group")},
      {&type_of<Probed>(), "a member begins to probe another", nothing, FactMeaning{.summary = "{@} probes {subject}"}},
      {&type_of<HelpersAsked>(), "a ping timed out, and other members are asked to probe indirectly", nothing,
       FactMeaning{.summary = "{@} gets no answer from {subject}, and asks for indirect probes"}},
      {&type_of<Saved>(), "an indirect probe reached a member that had not answered",
       [](const Message&) { return std::string("reached indirectly"); },
       FactMeaning::decision("{@} reaches {subject} only with an indirect probe")},
      {&type_of<PeriodEnded>(), "a member's protocol period ends", nothing},
      {&type_of<Joined>(), "a member adds another to its membership list",
       [](const Message& m) { return std::string(m.as<Joined>()->again ? "readmits" : ""); }, meaning_of_joining},
      {&type_of<Suspected>(), "a member suspects another", [](const Message&) { return std::string("suspects"); },
       FactMeaning::decision("{by} suspects {subject}")},
      {&type_of<Trusted>(), "a member learns that another is alive with a higher incarnation number",
       [](const Message& m) { return std::string(m.as<Trusted>()->suspected ? "trusts again" : ""); },
       meaning_of_trust},
      {&type_of<RanOut>(), "a member's own suspicion of another times out", nothing},
      {&type_of<Died>(), "a member marks another as dead", [](const Message&) { return std::string("declares dead"); },
       FactMeaning::decision("{by} declares {subject} dead")},
      {&type_of<Left>(), "a member learns that another has left",
       [](const Message&) { return std::string("sees a member leave"); }},
  };
}

const Showing& swim_showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.intervals = {
        {"suspects",
         false,
         &type_of<Suspected>(),
         {&type_of<Trusted>(), &type_of<Died>(), &type_of<Left>()},
         "subject",
         "",
         true},
        {"evicts", false, &type_of<Died>(), {&type_of<Joined>(), &type_of<Left>()}, "subject", "", true},
    };
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::membership
