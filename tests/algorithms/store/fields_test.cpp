// Corrupts each field that is compared with the reference model, and expects the rule about that field.
#include <doctest/doctest.h>

#include "algorithms/store/protocol/client.hpp"
#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"
#include "tests/support/corruption.hpp"

namespace orrery::store::fields_test {
namespace {

using corruption::check;
using corruption::first_of;
using corruption::receives;
using corruption::value_of;

const corruption::Setup shrinking{"sharded-kv", R"("nodes": 5, "routers": 1, "vnodes": 4)", R"(
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "50/s", "keys": 1}],
    "faults": [{"at": "1s", "op": "leave n5", "client": "admin"}])"};

TEST_CASE("a corrupt field of a storage node in a handoff violates its rule") {
  const auto select = [](const Storage& node, const Step&) {
    return node.state.givers.empty() ? nullptr : &node.state;
  };
  check<Storage, StorageState>(
      shrinking, select,
      {
          {"incarnation", "store.starts_from_its_disk", [](auto& s) { ++s.incarnation; }},
          {"view", "store.follows_newest_view", [](auto& s) { s.view.active[0].members[0].weight = {}; }},
          {"synced", "store.takes_over", [](auto& s) { ++s.synced; }},
          {"unfinished givers", "store.takes_over", [](auto& s) { s.givers[0].done = true; }},
          {"givers.identity", "store.takes_over", [](auto& s) { ++s.givers[0].identity.incarnation; }},
          {"givers.after", "store.takes_over", [](auto& s) { s.givers[0].after = "x"; }},
      });
}

TEST_CASE("a corrupt field of a stored entry violates its rule") {
  const auto select = [](const Storage& node, const Step& step) {
    return receives<Write>(step) ? node.state.entries.find(step.message->as<Write>()->entry.key) : nullptr;
  };
  check<Storage, Entry>(shrinking, select,
                        {
                            {"entries", "store.replica_keeps_newest", [](auto& s) { s.value += "x"; }},
                        });
}

TEST_CASE("a corrupt field of a router's view violates its rule") {
  const auto select = [](const Router& node, const Step&) { return first_of(node.state.view.active); };
  check<Router, Configuration>(shrinking, select,
                               {
                                   {"view", "store.follows_newest_view", [](auto& s) { s.members.pop_back(); }},
                               });
}

TEST_CASE("a corrupt field of a router violates its rule") {
  const auto select = [](const Router& node, const Step&) {
    return node.state.operations.empty() ? nullptr : &node.state;
  };
  check<Router, RouterState>(
      shrinking, select,
      {
          {"boot", "store.carries_out_once", [](auto& s) { ++s.boot; }},
          {"begun", "store.carries_out_once", [](auto& s) { ++s.begun; }},
          {"asked.size", "store.carries_out_once", [](auto& s) { s.asked.clear(); }},
          {"asked.client", "store.carries_out_once", [](auto& s) { s.asked[0].client = no_node; }},
          {"asked.session", "store.carries_out_once", [](auto& s) { ++s.asked[0].session.boot; }},
          {"asked.serial", "store.carries_out_once", [](auto& s) { ++s.asked[0].serial; }},
          {"asked.answer", "store.carries_out_once", [](auto& s) { s.asked[0].answer = Message::of(Answer{}); }},
          {"rounds", "store.answer_fits_question", [](auto& s) { ++s.rounds; }},
          {"operations.session", "store.answer_fits_question", [](auto& s) { ++s.operations[0].session.boot; }},
          {"operations.serial", "store.answer_fits_question", [](auto& s) { ++s.operations[0].serial; }},
      });
}

TEST_CASE("a corrupt field of a router's operation violates its rule") {
  const auto select = [](const Router& node, const Step& step) {
    return receives<ReadReply>(step) ? first_of(node.state.operations) : nullptr;
  };
  check<Router, Routed>(
      shrinking, select,
      {
          {"operations.number", "store.carries_out_once", [](auto& s) { ++s.number; }},
          {"operations.client", "store.carries_out_once", [](auto& s) { s.client = no_node; }},
          {"operations.write", "store.carries_out_once", [](auto& s) { s.write ^= true; }},
          {"operations.round", "store.waits_for_majority", [](auto& s) { s.round = Round::write; }},
          {"operations.heard.identity", "store.waits_for_majority", [](auto& s) { s.heard.at(0).identity = {}; }},
          {"operations.round_number", "store.answer_fits_question", [](auto& s) { ++s.round_number; }},
          {"operations.heard.size", "store.answer_fits_question", [](auto& s) { s.heard.clear(); }},
          {"operations.given_up", "store.asks_the_replicas", [](auto& s) { s.given_up += Duration(1); }},
          {"operations.heard.version", "store.picks_newest_version", [](auto& s) { ++s.heard.at(0).version.counter; }},
          {"operations.entry", "store.picks_newest_version", [](auto& s) { s.entry.value += "x"; }},
          {"operations.versioned", "store.picks_newest_version", [](auto& s) { s.versioned ^= true; }},
      });
}

TEST_CASE("a corrupt field of the coordinator violates its rule") {
  const auto select = [](const Coordinator& node, const Step&) {
    return node.state.view.empty() ? nullptr : &node.state;
  };
  check<Coordinator, CoordinatorState>(
      shrinking, select,
      {
          {"view", "store.ring_follows_members", [](auto& s) { s.view.active[0].members[0].weight = {}; }},
          {"started", "store.ring_follows_members", [](auto& s) { s.started += Duration(1); }},
          {"nodes.size", "store.ring_follows_members", [](auto& s) { s.nodes.pop_back(); }},
          {"nodes.incarnation", "store.ring_follows_members", [](auto& s) { ++s.nodes[0].incarnation; }},
          {"nodes.heard", "store.ring_follows_members", [](auto& s) { s.nodes[0].heard += Duration(1); }},
          {"nodes.wanted", "store.obeys_the_operator", [](auto& s) { s.nodes[0].wanted.member = false; }},
          {"nodes.synced", "store.handoff_ends_when_synced", [](auto& s) { ++s.nodes[0].synced; }},
      });
}

TEST_CASE("a corrupt field of the store's client violates its rule") {
  const auto select = [](const Client& node, const Step&) { return node.state.asking ? &node.state : nullptr; };
  check<Client, ClientState>(shrinking, select,
                             {
                                 {"session", "store.answer_fits_question", [](auto& s) { ++s.session.boot; }},
                                 {"serial", "store.answer_fits_question", [](auto& s) { ++s.serial; }},
                                 {"router", "store.client_asks_again", [](auto& s) { s.router = no_node; }},
                                 {"boot", "store.client_asks_again", [](auto& s) { ++s.boot; }},
                                 {"retries", "store.client_asks_again", [](auto& s) { ++s.retries; }},
                             });
}

TEST_CASE("a corrupt field of a store client's operation violates its rule") {
  const auto select = [](const Client& node, const Step&) { return value_of(node.state.asking); };
  check<Client, Asking>(shrinking, select,
                        {
                            {"asking.operation", "store.client_tells_the_truth", [](auto& s) { ++s.operation; }},
                            {"asking.asked_boot", "store.client_tells_the_truth", [](auto& s) { ++s.asked_boot; }},
                            {"asking.command", "store.client_asks_again", [](auto& s) { s.command = {}; }},
                            {"asking.whom", "store.client_asks_again", [](auto& s) { s.whom = no_node; }},
                            {"asking.only", "store.client_asks_again", [](auto& s) { s.only = s.whom; }},
                            {"asking.deadline", "store.client_asks_again", [](auto& s) { s.deadline += Duration(1); }},
                            {"asking.attempts", "store.client_asks_again", [](auto& s) { ++s.attempts; }},
                            {"asking.attempts_max", "store.client_asks_again", [](auto& s) { ++s.attempts_max; }},
                            {"asking.backoff", "store.client_asks_again", [](auto& s) { s.backoff += Duration(1); }},
                            {"asking.backing_off", "store.client_asks_again", [](auto& s) { s.backing_off ^= true; }},
                            {"asking.budget", "store.client_asks_again", [](auto& s) { s.budget = Ratio{1}; }},
                        });
}

}  // namespace
}  // namespace orrery::store::fields_test
