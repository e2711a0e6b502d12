// Each seed takes a subset of the faults (swarm testing), because one fault can hide what another would show. Some
// strike any server, some the node in a role, and some the node that has just reported a change of its state.
// scenarios/applications/_faults.json and scenarios/libraries/_raft.json have the same ones, and the examples beside
// them show which bugs they find.
#include "tools/intercept/commands/default_faults.hpp"

#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::tools {
namespace {

using trace::Json;

constexpr const char* new_leader = "fact StateChanged[what==role] by leader";
/// Faults that can keep a cluster without a leader wait until then, or many runs would never commit an entry.
constexpr const char* after_first_commits = "4s";

Json one_of_values(Json::initializer_list_t values) { return {{"pick", Json::array(values)}}; }

class FaultMix {
 public:
  explicit FaultMix(const ProgramsPlan& plan)
      : plan_(plan),
        victim_(plan.spares_primary ? fmt::format("1 of [{}]", fmt::join(plan.clients.store.replicas, ", "))
                                    : "1 of servers"),
        may_crash_(plan.spares_primary || !plan.checks_linearizability || !plan.clients.store.is_volatile) {}

  Json faults() && {
    add_server_faults();
    if (plan_.is_application()) add_client_library_faults();
    if (is_raft_) add_transport_faults();
    if (is_raft_ && plan_.servers.size() > 1) add_late_messages();
    if (is_raft_ && plan_.servers.size() > 1) add_election_storms();
    if (is_raft_ && plan_.loads_store) add_raft_requests();
    if (is_raft_ && plan_.loads_store && plan_.servers.size() > 1) add_backlog();
    if (plan_.has(ProgramNode::Role::driver))
      repeat("driver_pause", 0.3, {{"pause", "1 of drivers"}, {"for", "1s..3s"}});
    if (plan_.spares_primary) return faults_;
    if (plan_.servers.size() > 1 && may_have_leader()) add_leader_faults();
    if (plan_.servers.size() > 1 && may_crash_) add_restart_of_all();
    if (plan_.is_application()) add_holder_pause();
    add_faults_at_state_changes();
    return faults_;
  }

 private:
  [[nodiscard]] bool may_have_leader() const { return !plan_.records || is_raft_; }

  void add(const char* id, double chance, Json timing, const Json& action) {
    faults_.push_back({{"id", id}, {"chance", chance}});
    timing.update(action);
    faults_.back().update(timing);
  }
  /// These begin within about ten seconds, while a short driver still runs.
  void repeat(const char* id, double chance, const Json& action) {
    add(id, chance, {{"every", "1s..5s"}, {"times", 3}}, action);
  }
  void often(const char* id, double chance, int times, const Json& action) {
    add(id, chance, {{"every", "1s..3s"}, {"times", times}}, action);
  }
  void when(const char* id, double chance, const std::string& condition, int times, const Json& action) {
    add(id, chance, {{"when", condition}, {"times", times}}, action);
  }
  void once(const char* id, double chance, const Json& action) { add(id, chance, {{"at", "1s..7s"}}, action); }
  /// This fires even in the shortest run, and in one of every five seeds, so that a few seeds have tried all of them.
  void seldom(const char* id, const Json& action) { add(id, 0.2, {{"at", "3s..10s"}}, action); }
  /// Raft needs calm between the faults to elect a leader and commit, and gets more faults from its roles.
  void server_fault(const char* id, const Json& action) { is_raft_ ? seldom(id, action) : repeat(id, 0.6, action); }

  void add_server_faults() {
    server_fault("partition", {{"isolate", victim_}, {"for", "100ms..2s"}});
    // TCP retransmits, so a reply can arrive after its timeout or after a later message. Because only some are lost, a
    // request with several steps can fail at any of them.
    if (!plan_.spares_primary)
      server_fault("replies",
                   {{"drop", "Segment[kind==data,by_opener==false]"}, {"probability", 0.5}, {"for", "1s..3s"}});
    server_fault("pause", {{"pause", victim_}, {"for", "100ms..2s"}});
    if (may_crash_) {
      server_fault("kill", {{"crash", victim_}, {"lose", "nothing"}, {"for", "100ms..1s"}});
      server_fault("power", {{"crash", victim_}, {"for", "100ms..1s"}});
    }
    server_fault("clock", {{"clock_jump", victim_}, {"by", "-3s..3s"}});
  }

  void add_client_library_faults() {
    // These outlast the usual timeouts and retry limits.
    once("outage", 0.25, {{"crash", victim_}, {"lose", "nothing"}, {"for", "11s..30s"}});
    once("long_partition", 0.15, {{"isolate", victim_}, {"for", "11s..30s"}});
    // A client with a long-lived connection meets this one during the handshake of a reconnect.
    once("reconnect", 0.3, {{"crash", victim_}, {"syscall", "accept"}, {"lose", "nothing"}, {"for", "100ms..1s"}});
    // Unlike a kill, these leave the server and its other connections alone, so the client can reconnect at once. There
    // is no tcp_drop_idle: a NAT's timeout is longer than the run, and a shorter one would blame correct keepalives.
    repeat("reset", 0.3, {{"tcp_reset", victim_}});
    repeat("truncate", 0.3, {{"tcp_truncate", victim_}, {"for", "1s"}});
  }

  /// Raft has to tolerate lost, late and repeated messages. Over TCP, only a reset loses any.
  void add_transport_faults() {
    if (plan_.servers.size() > 1)
      seldom("bad_links", {{"degrade", "servers<->servers"},
                           {"loss", 0.1},
                           {"duplicate", 0.2},
                           {"latency", "tail(10ms, 1s)"},
                           {"for", "1s..3s"}});
    seldom("reset", {{"tcp_reset", victim_}});
  }

  /// Messages that outlive their term. TCP makes up for a single late segment by retransmitting it, so some of these
  /// delay everything on a link.
  void add_late_messages() {
    add("late", 0.25, {{"from", after_first_commits}},
        {{"delay", "servers<->servers"},
         {"probability", one_of_values({0.1, 0.3, 0.5, 0.9})},
         {"by", one_of_values({"0ms..300ms", "0ms..1500ms"})}});
    when("late_votes", 0.2, "fact StateChanged by candidate", 5,
         {{"from", after_first_commits},
          {"delay", "servers->trigger"},
          {"by", "500ms..1500ms"},
          {"for", "100ms..700ms"}});
    often("late_replies", 0.15, 5,
          {{"hold", one_of_values({"servers->leader", "leader->servers", "leader->1 of servers & !leader"})},
           {"for", "500ms..2s"}});
  }

  /// Short terms leave logs that diverge. The other faults make an election meet a compacted log, a leader that has not
  /// heard of it, or a voter that has just restarted.
  void add_election_storms() {
    when("depose", 0.4, new_leader, 20,
         {{"from", after_first_commits},
          {"after", one_of_values({"0ms..10ms", "0ms..300ms", "100ms..1s"})},
          {"cut", one_of_values({"trigger<->servers", "trigger<->servers", "servers->trigger"})},
          {"for", "600ms..1500ms"}});
    when("depose_at_snapshot", 0.15, "fact StateChanged[what==snapshot] by follower", 3,
         {{"cut", "leader<->servers"}, {"for", "600ms..1500ms"}});
    when("depose_at_candidate", 0.25, "fact StateChanged[what==role] by candidate", 5,
         {{"from", after_first_commits}, {"cut", "leader<->servers"}, {"for", "300ms..1500ms"}});
    if (may_crash_)
      when("forget_vote", 0.15, "fact StateChanged[what==vote] by follower", 5,
           {{"after", "0ms..5ms"}, {"crash", "trigger"}, {"for", "10ms..100ms"}});
    often("leader_pause", 0.15, 3, {{"pause", "leader"}, {"for", "1s..2500ms"}});
    often("lag", 0.25, 3, {{"cut", "leader<->1 of servers & !leader"}, {"for", "1s..2s"}});
  }

  /// A harness may take a write of "transfer" or "members" as an operator's request. For any other it is a plain write.
  void add_raft_requests() {
    const auto request = [](const char* operation) {
      return Json{{"op", operation}, {"client", "admin"}, {"to", "leader"}, {"timeout", "200ms"}};
    };
    // A read at a deposed leader is stale only after a write at the new one, which the other clients have yet to find.
    when("fresh_write", 0.8, new_leader, 10,
         {{"from", after_first_commits},
          {"op", "put k0 1000000"},
          {"client", "writer3"},
          {"to", "leader"},
          {"timeout", "200ms"}});
    // A read right after an election is stale if the new leader does not know yet what is committed.
    when("stale_read", 0.9, fmt::format("fact RaftRecord by leader and count(leader) > 1 or {}", new_leader), 20,
         {{"after", one_of_values({"0ms..50ms", "0ms..300ms"})},
          {"op", "get k0"},
          {"client", "reader3"},
          {"to", "1 of leader"},
          {"timeout", one_of_values({"200ms", "2s"})}});
    add("transfer", 0.25, {{"every", "300ms..2s"}, {"times", 10}}, request("put transfer 1"));
    add("members", 0.4, {{"every", "100ms..1500ms"}, {"times", 10}}, request("put members 1"));
    when("members_at_election", 0.1, new_leader, 5, request("put members 1"));
  }

  /// Figure 8 of the Raft paper needs a new leader with more uncommitted entries than fit into one message. So the
  /// leader loses its quorum under steady writes. The followers return one by one, and the first can only reelect it.
  void add_backlog() {
    add("backlog", 0.4, {{"every", "50ms"}, {"times", 100}},
        {{"op", "put k1 1"}, {"client", "writer4"}, {"to", "leader"}, {"timeout", "30ms"}});
    when("quorum_loss", 0.8, "fact RaftRecord by leader and fault backlog started", 1,
         {{"after", "100ms..500ms"},
          {"isolate", "majority of servers & !leader"},
          {"stagger", "700ms..1s"},
          {"for", "1600ms..2s"}});
  }

  /// Clients still reach a partitioned leader, so it appends entries that the next leader has to overwrite.
  void add_leader_faults() {
    often("leader_partition", 0.5, 5, {{"cut", "leader<->servers"}, {"for", "500ms..3s"}});
    often("leader_links", is_raft_ ? 0.2 : 0.3, 5,
          {{"cut", one_of_values({"leader->servers", "servers->leader", "leader<->1 of servers & !leader"})},
           {"for", "500ms..3s"}});
    if (may_crash_) repeat("leader_crash", 0.2, {{"crash", "leader"}, {"for", "100ms..2s"}});
  }

  void add_restart_of_all() {
    // Only Raft promises to survive a power failure of all servers. Others may rely on replication instead of fsync.
    const Json lose = is_raft_ ? one_of_values({"nothing", "unsynced"}) : Json("nothing");
    add("restart_all", plan_.has_short_runs() ? 0.2 : 0.15, {{"at", "3s..10s"}},
        {{"crash", "servers"}, {"lose", lose}, {"for", "100ms..1s"}});
  }

  /// The length of the lease is not known, so each seed aims at one order of magnitude.
  void add_holder_pause() {
    add("holder_pause", 0.5, {{"every", "500ms..2s"}, {"times", 6}},
        {{"pause", "1 of holder"}, {"for", one_of_values({"1s..3s", "1s..3s", "3s..12s", "30s..35s"})}});
  }

  /// Changes come in bursts, such as an election. Each seed waits for one kind, or the first of a burst would always
  /// win.
  void add_faults_at_state_changes() {
    Json change = "fact StateChanged";
    if (is_raft_)
      change = one_of_values({"fact StateChanged by leader", "fact StateChanged by leader",
                              "fact StateChanged by candidate", "fact StateChanged[what==vote] by follower",
                              "fact StateChanged[what==truncation] or fact StateChanged[what==snapshot]", change});
    else if (may_have_leader())
      change = one_of_values({"fact StateChanged by leader", change});
    const Json timing = {{"from", one_of_values({"0s", "0s..8s"})}, {"when", change}, {"times", 3}};
    add("stall_at_change", is_raft_ ? 0.25 : 0.2, timing, {{"pause_thread", "trigger"}, {"for", "500ms..3s"}});
    if (may_crash_) add("crash_at_change", 0.2, timing, {{"crash", "trigger"}, {"for", "10ms..500ms"}});
  }

  const ProgramsPlan& plan_;
  bool is_raft_ = plan_.records == RecordKind::raft;
  std::string victim_;
  bool may_crash_;  // without violating linearizability by design
  Json faults_ = Json::array();
};

}  // namespace

Json default_faults(const ProgramsPlan& plan) { return FaultMix(plan).faults(); }

}  // namespace orrery::tools
