// Most invariants are violated at the cause of a bug, long before it does damage, so a few seeds are enough for a
// grade. All of them allow the extensions in Ongaro's thesis: pre-votes with custom messages, denying votes while a
// leader is active, a no-op entry at the start of a term, and a leader that sends an entry while it writes it to disk.
// A response is matched to the last request of its type from that node.
#include "tools/teach/labs/raft/referee.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/citing_checker.hpp"
#include "algorithms/process/demand.hpp"
#include "tools/teach/labs/raft/known_log.hpp"
#include "tools/teach/labs/world/referee.hpp"

namespace orrery::labs::raft {
namespace {

using maelstrom::in_short;
using maelstrom::text_in;
using std::chrono::milliseconds;

constexpr Duration shortest_timeout = milliseconds(300);
constexpr Duration slack = milliseconds(50);  // allows for a disk write between request and response
constexpr Duration time_to_spread = milliseconds(500);
constexpr std::uint64_t most_applied_in_log = 20;

enum class Claim : std::uint8_t {
  terms_grow,
  one_vote,
  elected_by_majority,
  refuses_old_terms,
  waits_for_timeout,
  elects,
  votes_for_up_to_date,
  checks_previous,
  keeps_entries,
  commits_by_majority,
  commits_own_term,
  applies_in_order,
  same_commands,
  answers_committed,
  serves,
  catches_up,
  restores_forward,
  restores_store,
  compacts,
};

constexpr std::array infos{
    always("raft.terms_grow", "a node's term is never lower than a term that it has been in or has seen in a message"),
    always("raft.one_vote", "a node casts at most one vote per term, including a vote for itself"),
    always("raft.elected_by_majority", "a node becomes leader only with votes from a majority in that term"),
    always("raft.refuses_old_terms", "a node accepts a request only if the request's term is the node's current term"),
    always("raft.waits_for_timeout",
           "a node does not start an election within 300 ms of hearing from its leader or granting a vote"),
    eventually("raft.elects", "eventually, a majority of the nodes responds to the same leader"),
    always("raft.votes_for_up_to_date",
           "a node votes only for a candidate whose log is at least as up to date as its own"),
    always("raft.checks_previous",
           "a follower accepts entries only if its log matches the leader's at the preceding entry"),
    always("raft.keeps_entries",
           "a node keeps the entries that it has acknowledged, unless a leader's entry conflicts with them"),
    always("raft.commits_by_majority", "an entry is committed only when a majority has it"),
    always("raft.commits_own_term",
           "an entry from an earlier term is committed only together with an entry from the leader's current term"),
    always("raft.applies_in_order", "a node applies each entry once, in index order"),
    always("raft.same_commands", "all nodes apply the same command at each index"),
    always("raft.answers_committed", "a write is acknowledged to the client only after it has been applied"),
    eventually("raft.serves", "eventually, a client gets a response"),
    eventually("raft.catches_up", "eventually, every reachable node applies all committed entries"),
    always("raft.restores_forward", "a node never restores a snapshot that is older than the entries it has applied"),
    always("raft.restores_store", "a snapshot contains the result of all writes up to its index"),
    always("raft.compacts", "a node's log contains at most 20 entries that it has already applied"),
};
static_assert(infos.size() == static_cast<std::size_t>(Claim::compacts) + 1);

Position position_in(const Value& body, const char* term, const char* index) {
  return {number_in(body, term), number_in(body, index)};
}
Position previous_in(const Value& body) { return position_in(body, "prev_log_term", "prev_log_index"); }
Position last_in(const Value& body) { return position_in(body, "last_log_term", "last_log_index"); }
Position snapshot_in(const Value& body) { return position_in(body, "last_included_term", "last_included_index"); }

/// Returns the index of the last entry.
std::uint64_t put_entries(KnownLog& log, const Value& request) {
  log.put(previous_in(request));
  std::uint64_t index = number_in(request, "prev_log_index");
  for (const Value& entry : request.at("entries")) log.put({number_in(entry, "term"), ++index});
  return index;
}

/// The client that requested a command, and its sequence number. An empty entry has no client.
using RequestId = std::pair<std::string, std::uint64_t>;
RequestId id_of(const Value& command) {
  const bool has_number = command.contains("msg_id") && is_of_kind(command.at("msg_id"), Kind::number);
  return {text_in(command, "client"), has_number ? number_in(command, "msg_id") : 0};
}

class RaftReferee final : public Referee, public CitingChecker {
 public:
  explicit RaftReferee(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RaftReferee>(*this); }

  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration now) const override {
    const NodeId behind = who_is_behind(world, now);
    if (static_cast<Claim>(claim) == Claim::catches_up && behind != no_node)
      return fmt::format("{} has applied entries up to {}, but another node has applied up to {}", world.name(behind),
                         servers_.at(behind).life.applied, applied_.size());
    if (static_cast<Claim>(claim) == Claim::serves)
      return served_ ? fmt::format("the last response to a client was at {} ms", *served_ / milliseconds(1))
                     : "no client has ever received a response";
    if (static_cast<Claim>(claim) != Claim::elects) return {};
    if (terms_.empty()) return "no node has requested a vote";
    const auto led = std::find_if(terms_.rbegin(), terms_.rend(), [](const auto& each) { return each.second.is_led; });
    return fmt::format("the last election was for term {}; {}", terms_.rbegin()->first,
                       led == terms_.rend() ? std::string("no node has ever sent append_entries")
                                            : fmt::format("the last leader was in term {}", led->first));
  }
  void cite(std::string_view property, const WorldView&, ViolationCitations& cites) const override {
    const auto is = [&](Claim claim) { return property == infos[static_cast<std::size_t>(claim)].name; };
    if (is(Claim::serves)) cites.reason = served_ ? "stopped_responding" : "never_responded";
    if (is(Claim::elects)) cites.reason = terms_.empty() ? "no_election" : "no_winner";
  }

 private:
  /// The state that is lost in a crash.
  struct Life {
    std::uint64_t term_heard = 0;
    std::uint64_t applied = 0;
    std::optional<Duration> reassured;                 // when it last heard from its leader or voted
    std::optional<std::uint64_t> unsaved;              // the first of its own entries that the disk may not have yet
    std::map<std::pair<NodeId, Rpc>, Value> requests;  // the last unanswered request per sender and type
  };
  struct Server {
    std::uint64_t term_said = 0;
    std::uint64_t most_applied = 0;
    std::map<std::uint64_t, std::uint64_t> offered;  // by term: the last entry that it was sent, or may have made
    std::map<std::uint64_t, NodeId> votes;           // by term
    KnownLog log;
    Life life;
  };
  struct Term {
    bool is_led = false;
    std::map<NodeId, std::set<NodeId>> voters;  // by candidate: the votes that it has received
    std::uint64_t first_own = 0;                // index; 0: its leader has sent no entry of this term
    std::map<NodeId, std::uint64_t> matched;    // by follower
    std::map<NodeId, Duration> answered;        // the leader's last response from each follower
  };
  struct Applied {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
    Value command;
    NodeId by;
    Duration at;
  };

  [[nodiscard]] std::size_t others_needed() const { return config_->servers.size() / 2; }

  void follow(const Scene& scene, const Deed& deed) override {
    Server& server = servers_[scene.step.node];
    const std::optional<Rpc> rpc = rpc_of(deed);
    if (deed.kind == Deed::Kind::boots) return boot(server);
    if (deed.kind == Deed::Kind::hears) server.life.unsaved.reset();  // inputs are delivered only after a save
    if (deed.kind == Deed::Kind::reports)
      return deed.type == "apply" ? judge_apply(scene, server, deed.body) : judge_restore(scene, server, deed.body);
    if (deed.kind == Deed::Kind::says && config_->is_client(deed.other)) return judge_answer(scene, deed);
    if (!rpc) return;
    if (deed.kind == Deed::Kind::hears) return hear(scene, server, *rpc, deed);
    judge_term(scene, server, deed);
    if (rpc == Rpc::request_vote) return judge_standing(scene, server, deed.body);
    if (rpc == Rpc::append_entries || rpc == Rpc::install_snapshot) return judge_leading(scene, server, *rpc, deed);
    const auto request = server.life.requests.extract({deed.other, static_cast<Rpc>(static_cast<int>(*rpc) - 1)});
    scene.expect(Claim::refuses_old_terms, !request.empty(), "sends {} to {} without a matching request", deed.type,
                 scene.name(deed.other));
    if (request.empty()) return;
    if (rpc == Rpc::request_vote_ok) return judge_vote(scene, server, deed, request.mapped());
    if (rpc == Rpc::append_entries_ok) return judge_acknowledgement(scene, server, deed, request.mapped());
    if (deed.body.at("term") != request.mapped().at("term")) return;
    server.log.install(snapshot_in(request.mapped()));
    match(scene, number_in(deed.body, "term"), snapshot_in(request.mapped()).index);
  }

  /// Requests that were unanswered at the crash may or may not have changed the log.
  static void boot(Server& server) {
    for (const auto& [from, request] : server.life.requests)
      if (from.second != Rpc::request_vote)
        server.log.forget_after(from.second == Rpc::append_entries ? previous_in(request).index : 0);
    if (server.life.unsaved) server.log.forget_after(*server.life.unsaved - 1);
    server.life = {};
  }

  static void offer(Server& server, Position entry) {
    server.offered[entry.term] = std::max(server.offered[entry.term], entry.index);
  }

  void hear(const Scene& scene, Server& server, Rpc rpc, const Deed& deed) {
    const std::uint64_t term = number_in(deed.body, "term");
    if (rpc != Rpc::request_vote) server.life.term_heard = std::max(server.life.term_heard, term);
    if (rpc == Rpc::request_vote || rpc == Rpc::append_entries || rpc == Rpc::install_snapshot) {
      server.life.requests[{deed.other, rpc}] = deed.body;
      if (rpc == Rpc::install_snapshot) offer(server, snapshot_in(deed.body));
      if (rpc != Rpc::append_entries) return;
      std::uint64_t index = previous_in(deed.body).index;
      for (const Value& entry : deed.body.at("entries")) offer(server, {number_in(entry, "term"), ++index});
    } else if (rpc == Rpc::request_vote_ok) {
      if (deed.body.at("granted") == true) terms_[term].voters[scene.step.node].insert(deed.other);
    } else if (term == server.term_said && terms_.contains(term)) {
      std::map<NodeId, Duration>& answered = terms_[term].answered;
      answered[deed.other] = scene.step.now;
      const auto follows = [&](const auto& each) {
        return scene.step.now - each.second < shortest_timeout && !scene.step.world.parted(scene.step.node, each.first);
      };
      is_followed_ = static_cast<std::size_t>(std::ranges::count_if(answered, follows)) >= others_needed();
    }
  }

  static void judge_term(const Scene& scene, Server& server, const Deed& deed) {
    const std::uint64_t term = number_in(deed.body, "term");
    scene.expect(Claim::terms_grow, term >= server.term_said, "sends {} in term {}, but was already in term {}",
                 deed.type, term, server.term_said);
    scene.expect(Claim::terms_grow, term >= server.life.term_heard,
                 "sends {} in term {}, but has received a message from term {}", deed.type, term,
                 server.life.term_heard);
    server.term_said = term;
  }

  static void vote(const Scene& scene, Server& server, std::uint64_t term, NodeId candidate) {
    const NodeId first = server.votes.try_emplace(term, candidate).first->second;
    scene.expect(Claim::one_vote, first == candidate, "votes for {} in term {}, but already voted for {} in that term",
                 scene.name(candidate), term, scene.name(first));
  }

  void judge_standing(const Scene& scene, Server& server, const Value& request) {
    const std::uint64_t term = number_in(request, "term");
    vote(scene, server, term, scene.step.node);
    terms_.try_emplace(term);
    const Duration waited = scene.step.now - server.life.reassured.value_or(-shortest_timeout);
    scene.expect(Claim::waits_for_timeout, waited >= shortest_timeout - slack,
                 "starts an election for term {} only {} ms after hearing from its leader or granting a vote", term,
                 waited / milliseconds(1));
    const Position told = last_in(request);
    const Position known = server.log.last();
    scene.expect(Claim::keeps_entries, told >= known,
                 "says that its log ends with entry {} of term {}, but it had entry {} of term {}", told.index,
                 told.term, known.index, known.term);
  }

  void judge_leading(const Scene& scene, Server& server, Rpc rpc, const Deed& deed) {
    const std::uint64_t number = number_in(deed.body, "term");
    Term& term = terms_[number];
    term.is_led = true;
    offer(server, {number, std::numeric_limits<std::uint64_t>::max()});
    std::set<NodeId>& voters = term.voters[scene.step.node];
    if (const auto own = server.votes.find(number); own != server.votes.end() && own->second == scene.step.node)
      voters.insert(scene.step.node);
    scene.expect(Claim::elected_by_majority, voters.size() > others_needed(),
                 "acts as leader in term {} with only {} of {} votes in that term", number, voters.size(),
                 config_->servers.size());
    if (rpc == Rpc::install_snapshot) return;
    const std::uint64_t previous = previous_in(deed.body).index;
    const Position known = server.log.last();
    const std::uint64_t last = put_entries(server.log, deed.body);
    for (std::uint64_t index = previous + 1; index <= last; ++index) {
      if (server.log.term_at(index) != number) continue;
      if (term.first_own == 0 || index < term.first_own) term.first_own = index;
      if (!server.life.unsaved && Position{number, index} > known) server.life.unsaved = index;
    }
    judge_commit(scene, "announces as committed", number_in(deed.body, "leader_commit"));
    scene.expect(Claim::compacts, last == previous || previous + most_applied_in_log >= server.life.applied,
                 "has applied entries up to {}, but still sends entry {}", server.life.applied, previous + 1);
  }

  static void judge_vote(const Scene& scene, Server& server, const Deed& deed, const Value& request) {
    if (deed.body.at("granted") != true) return;
    const std::uint64_t term = number_in(deed.body, "term");
    scene.expect(Claim::refuses_old_terms, request.at("term") == term,
                 "grants its vote in term {} to {}, which requested the vote in term {}", term, scene.name(deed.other),
                 number_in(request, "term"));
    vote(scene, server, term, deed.other);
    const Position offered = last_in(request);
    const Position own = server.log.last();
    scene.expect(
        Claim::votes_for_up_to_date, offered >= own,
        "votes for {}, whose log ends with entry {} of term {}, but the voter's own log had entry {} of term {}",
        scene.name(deed.other), offered.index, offered.term, own.index, own.term);
    server.life.reassured = scene.step.now;
  }

  void judge_acknowledgement(const Scene& scene, Server& server, const Deed& deed, const Value& request) {
    const std::uint64_t term = number_in(deed.body, "term");
    const bool is_current = request.at("term") == term;
    const Position previous = previous_in(request);
    if (is_current) server.life.reassured = scene.step.now;
    if (deed.body.at("success") != true)  // what is applied may be in a snapshot, and then be refused
      return scene.expect(Claim::keeps_entries,
                          !is_current || !server.log.has(previous) || previous.index <= server.most_applied,
                          "has lost entry {} of term {}: it had that entry, but now rejects a request that follows it",
                          previous.index, previous.term);
    scene.expect(Claim::refuses_old_terms, is_current, "is in term {}, but accepts append_entries of term {} from {}",
                 term, number_in(request, "term"), scene.name(deed.other));
    const std::uint64_t own = server.log.term_at(previous.index);
    scene.expect(Claim::checks_previous, own == 0 || own == previous.term,
                 "accepts entries that follow entry {} of term {}, but its own entry {} is from term {}",
                 previous.index, previous.term, previous.index, own);
    scene.expect(Claim::checks_previous, previous.index <= std::max(server.most_applied, server.offered[previous.term]),
                 "accepts entries that follow entry {} of term {}, which was never sent to it", previous.index,
                 previous.term);
    match(scene, term, put_entries(server.log, request));
  }

  /// Records that this event's node has the log of this term's leader up to `index`.
  void match(const Scene& scene, std::uint64_t number, std::uint64_t index) {
    Term& term = terms_[number];
    term.matched[scene.step.node] = std::max(term.matched[scene.step.node], index);
    if (others_needed() == 0 || term.matched.size() < others_needed()) return;
    std::vector<std::uint64_t> indexes;
    indexes.reserve(term.matched.size());
    for (const auto& [follower, matched] : term.matched) indexes.push_back(matched);
    std::ranges::sort(indexes, std::greater());
    const std::uint64_t on_majority = indexes[others_needed() - 1];
    replicated_ = std::max(replicated_, on_majority);
    if (term.first_own != 0 && on_majority >= term.first_own) committed_ = std::max(committed_, on_majority);
  }

  void judge_commit(const Scene& scene, const char* deed, std::uint64_t index) const {
    if (others_needed() == 0) return;  // a single node is its own majority
    scene.expect(Claim::commits_by_majority, index <= replicated_,
                 "{} entry {}, but a majority has acknowledged entries only up to {}", deed, index, replicated_);
    scene.expect(Claim::commits_own_term, index <= committed_,
                 "{} entry {}, but no leader has replicated an entry of its own term to a majority beyond index {}",
                 deed, index, committed_);
  }

  void judge_apply(const Scene& scene, Server& server, const Value& report) {
    const std::uint64_t index = number_in(report, "index");
    const std::uint64_t before = std::exchange(server.life.applied, index);
    scene.expect(Claim::applies_in_order, index == before + 1, "applies entry {} after entry {}", index, before);
    judge_commit(scene, "applies", index);
    scene.expect(Claim::compacts, index + 2 * most_applied_in_log > server.most_applied,
                 "applies entry {} again, although it had applied entries up to {} before it restarted", index,
                 server.most_applied);
    server.most_applied = std::max(server.most_applied, index);
    const Value& command = report.at("command");
    if (index == applied_.size() + 1) {
      applied_.push_back({command, scene.step.node, scene.step.now});
      applied_ids_.insert(id_of(command));
    } else if (index > 0 && index <= applied_.size() && applied_[index - 1].command != command) {
      const Applied& first = applied_[index - 1];
      return scene.expect(Claim::same_commands, false, "applies {} at index {}, but {} applied {} there",
                          in_short(command.dump()), index, scene.name(first.by), in_short(first.command.dump()));
    }
    scene.expect(Claim::same_commands, true, "");
  }

  /// In the last stage, the store applies each client request once and ignores those older than the client's latest.
  [[nodiscard]] Value store_after(std::uint64_t index, bool has_sessions) const {
    Value store = Value::object();
    std::map<std::string, std::uint64_t> sessions;
    for (const Applied& each : std::span(applied_).first(index)) {
      const auto [client, serial] = id_of(each.command);
      if (text_in(each.command, "type") != "write" || (has_sessions && serial <= sessions[client])) continue;
      sessions[client] = serial;
      store[text_in(each.command, "key")] = text_in(each.command, "value");
    }
    return store;
  }

  void judge_restore(const Scene& scene, Server& server, const Value& report) const {
    const std::uint64_t index = number_in(report, "index");
    const std::uint64_t before = std::exchange(server.life.applied, index);
    scene.expect(Claim::restores_forward, index >= before,
                 "restores a snapshot up to index {}, but has already applied entries up to {}", index, before);
    scene.expect(Claim::applies_in_order, index <= applied_.size(),
                 "restores a snapshot up to index {}, but no node has applied entries beyond {}", index,
                 applied_.size());
    if (index > applied_.size()) return;
    server.most_applied = std::max(server.most_applied, index);
    const Value& store = report.at("store");
    const Value due = store_after(index, false);
    scene.expect(Claim::restores_store, store == due || store == store_after(index, true),
                 "restores {} as the store after entry {}, but the writes up to that entry produce {}",
                 in_short(store.dump()), index, in_short(due.dump()));
  }

  void judge_answer(const Scene& scene, const Deed& deed) const {
    if (deed.type != "write_ok" && deed.type != "append_ok" && deed.type != "cas_ok") return;
    const RequestId id{config_->names[deed.other.value], number_in(deed.body, "in_reply_to")};
    scene.expect(Claim::answers_committed, applied_ids_.contains(id),
                 "responds to request {} from {} with {}, but no node has applied it", id.second, id.first, deed.type);
  }

  /// Returns no_node if no node is behind.
  [[nodiscard]] NodeId who_is_behind(const WorldView& world, Duration now) const {
    const auto owed = static_cast<std::uint64_t>(
        std::ranges::upper_bound(applied_, now - time_to_spread, {}, &Applied::at) - applied_.begin());
    for (const auto& [node, server] : servers_)
      if (server.life.applied < owed && reaches_majority(world, node)) return node;
    return no_node;
  }

  [[nodiscard]] bool reaches_majority(const WorldView& world, NodeId node) const {
    const auto is_reached = [&](NodeId other) { return !world.parted(node, other); };
    return static_cast<std::size_t>(std::ranges::count_if(config_->servers, is_reached)) > others_needed();
  }

  /// A leader and progress are required again after every event: having had them does not satisfy the liveness
  /// properties.
  void conclude(const Scene& scene) override {
    scene.verdicts.hold(Claim::elects, std::exchange(is_followed_, false));
    scene.verdicts.hold(Claim::catches_up, who_is_behind(scene.step.world, scene.step.now) == no_node);
    bool serves = false;
    demand_.follow(
        scene.step, [](const Message&) { return true; }, [&](Outcome outcome) { serves = outcome == Outcome::ok; });
    if (serves) served_ = scene.step.now;
    if (demand_.is_there(scene.step.now))
      scene.verdicts.hold(Claim::serves, serves);
    else
      scene.verdicts.excuse(Claim::serves);
  }

  std::shared_ptr<const Config> config_;
  std::map<NodeId, Server> servers_;
  std::map<std::uint64_t, Term> terms_;
  std::uint64_t replicated_ = 0;  // the greatest index that a majority has acknowledged in one term
  std::uint64_t committed_ = 0;   // the same, where that was an entry of that term
  std::vector<Applied> applied_;  // as applied by the first node to do so
  std::set<RequestId> applied_ids_;
  Demand demand_;
  std::optional<Duration> served_;  // when a client was last served
  bool is_followed_ = false;        // this event's node has just heard from a majority
};

}  // namespace

std::span<const ClaimInfo> claim_infos() { return infos; }

std::unique_ptr<Judge> make_referee(std::shared_ptr<const Config> config) {
  return std::make_unique<RaftReferee>(std::move(config));
}

}  // namespace orrery::labs::raft
