// The reference model of the sharded store, written for readability: what a node in a given state must do on a given
// event. It shares only the messages, the options and the ring of algorithms/hashing with the real nodes, and every
// step of a real node is checked against it (reference_judge.cpp). The data path is in reference.cpp, the coordinator
// in reference_coordinator.cpp and the client in reference_client.cpp.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/conformance/duties.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/store/protocol/messages.hpp"
#include "algorithms/store/protocol/options.hpp"
#include "algorithms/store/protocol/records.hpp"

namespace orrery::store::reference {

/// Each rule is an invariant. In the order of rule_infos().
enum class Rule : std::uint8_t {
  starts_from_its_disk,
  on_disk_first,
  follows_newest_view,
  answer_fits_question,
  reports_its_state,
  serves_its_epoch,
  replica_keeps_newest,
  keeps_its_share,
  takes_over,
  hands_off,
  asks_the_replicas,
  waits_for_majority,
  picks_newest_version,
  carries_out_once,
  ring_follows_members,
  handoff_ends_when_synced,
  obeys_the_operator,
  client_asks_again,
  client_tells_the_truth,
};
using Duties = conformance::Duties<Rule>;
using conformance::Event;

/// The replicas of a key in one configuration, in ascending order.
using Group = std::vector<Identity>;

/// A configuration as a ring: a key belongs to the group of the first point at or after its position.
struct Ring {
  struct Point {
    std::uint64_t place = 0;
    Group group;
  };
  Configuration configuration;
  std::vector<Point> points;  ///< in ascending order
  [[nodiscard]] const Group& at(std::uint64_t place) const;
};
/// A view, with a ring for each of its configurations.
struct Chart {
  View view;
  Stamp stamp{};
  std::vector<std::shared_ptr<const Ring>> rings;  ///< oldest first
};
/// The static configuration that all nodes know, and a cache of the rings computed from it.
struct Atlas {
  std::shared_ptr<const Config> config;
  std::vector<std::shared_ptr<const Ring>> recent{};
  [[nodiscard]] Chart chart(const View& view);
  [[nodiscard]] std::uint64_t place(const std::string& key) const;
};

/// Whether a majority of the group satisfies the predicate.
template <class Such>
[[nodiscard]] bool most_of(const Group& group, const Such& such) {
  return 2 * std::ranges::count_if(group, such) > std::ssize(group);
}

struct Storage {
  Incarnation disk{};
  Chart chart;
  Cow<std::map<std::string, Entry>> entries;
  Epoch synced{};
  std::vector<Group> sources;             ///< it needs all data from a majority of each
  std::map<Identity, std::string> pulls;  ///< unfinished senders, and the last key from each
};
void step(Atlas& atlas, Storage& node, const Event& event, Duties& duties);

/// A session's latest request to a router, and its status.
struct Question {
  NodeId client;
  kv::SessionId session{};
  kv::Serial serial{};
  std::optional<Answer> answer{};
};
/// A get or a put under way.
struct Task {
  kv::SessionId session;
  std::uint64_t number = 0;
  bool put = false;
  Entry entry;              ///< a put: what to write, with its version once it has one. A get: the newest found
  std::uint64_t place = 0;  ///< its key's position on the ring
  Monotonic deadline{};
  bool writing = false;
  std::uint64_t round = 0;
  std::vector<std::pair<Identity, Version>> heard{};  ///< replies in this round, one per node
};
struct Router {
  std::uint64_t boot = 0;
  Chart chart;
  std::uint64_t begun = 0;   ///< the number of tasks started
  std::uint64_t rounds = 0;  ///< the number of the last round
  std::vector<Task> tasks;
  std::vector<Question> questions;
};
void step(Atlas& atlas, Router& router, const Event& event, Duties& duties);

struct Candidate {
  Wanted wanted;
  Incarnation disk{};  ///< 0: not known
  Monotonic heard{};
  Epoch synced{};
};
struct Coordinator {
  Chart chart;
  std::map<NodeId, Candidate> nodes;
  Monotonic started{};
};
void step(Atlas& atlas, Coordinator& coordinator, const Event& event, Duties& duties);

struct Client {
  NodeId first_router = no_node;  ///< the router that it uses after a start
  kv::SessionId session{};
  kv::Serial serial{};
  NodeId router = no_node;
  std::uint64_t boot = 0;  ///< of that router; 0: not known
  std::uint64_t retries = 0;
  Operation operation;  ///< id 0: none in progress. `to`: the only node to contact
  Monotonic deadline{};
  std::uint32_t attempts = 0;
  bool backing_off = false;
};
void step(Atlas& atlas, Client& client, const Event& event, Duties& duties);

}  // namespace orrery::store::reference
