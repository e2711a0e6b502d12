// The reference model of a lease server, in four parts: leases, pending replies, epochs and replicas.
#include "algorithms/locking/reference/lease/reference.hpp"

#include <algorithm>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/records.hpp"

namespace orrery::locking::reference {

namespace {

class LessorStep {
 public:
  LessorStep(const LeaseConfig& world, Lessor& server, const Event& what, Duties& duties)
      : config(world), options(world.options), s(server), event(what), must(duties) {}

  void run() {
    if (event.kind == EventKind::start) return start(*event.journal);
    if (const auto* take = event.brings<SetNx>()) return serve(*take);
    if (const auto* extend = event.brings<Extend>()) return serve(*extend);
    if (const auto* free = event.brings<Free>()) return serve(*free);
    if (const auto* change = event.brings<Replicate>()) return hear(*change);
    if (const auto* all = event.brings<Snapshot>()) return hear(*all);
    if (const auto* ack = event.brings<Replicated>()) return hear(*ack);
    if (event.fired(expiry_timer)) return expire();
    if (event.fired(open_timer)) return open(false);
    if (event.fired(replicate_timer)) return s.role == Role::primary ? heartbeat() : take_over();
    must.under(answers_when_safe);
    s.durable = event.durable;
    keep_promises();
  }

 private:
  using enum Rule;
  using Role = Lessor::Role;
  static constexpr TimerId expiry_timer{0}, replicate_timer{1}, open_timer{2};
  static constexpr std::uint64_t tokens_per_epoch = 1'000'000;

  // --- Leases. Only a primary serves, and only after it has removed expired leases.

  template <class Request>
  void serve(const Request& request) {
    must.under(s.role == Role::shut ? Rule::restarts_from_disk : Rule::follows_newest_epoch);
    if (s.role == Role::replica)
      must.send_now(Rule::follows_newest_epoch, event.from,
                    LeaseReply{request.round, LeaseStatus::elsewhere, {}, s.primary});
    if (s.role != Role::primary) return;
    expire();
    decide(request, lease_on(request.lock));
  }
  void decide(const SetNx& request, const Lease* held) {
    must.under(grants_what_is_free);
    if (held == nullptr)
      return change(grants_what_is_free, request.round,
                    {request.lock, request.owner, ++s.last, clock() + request.lease, request.lease}, false);
    if (held->owner != request.owner || options.keep_partial) return refuse(grants_what_is_free, request.round);
    promise({event.from, request.round, grants_what_is_free, *held, false});  // a duplicate request
  }
  void decide(const Extend& request, const Lease* held) {
    must.under(extends_what_is_held);
    if (held == nullptr || held->owner != request.owner) {
      must.reach(late_renewal, true);
      return refuse(extends_what_is_held, request.round);
    }
    change(extends_what_is_held, request.round,
           {request.lock, request.owner, held->token, clock() + request.lease, request.lease}, false);
  }
  void decide(const Free& request, const Lease* held) {
    must.under(frees_what_is_owned);
    if (held == nullptr || held->owner != request.owner) return refuse(frees_what_is_owned, request.round);
    change(frees_what_is_owned, request.round, Lease(*held), true);
  }
  void refuse(Rule rule, std::uint64_t round) {
    must.send_now(rule, event.from, LeaseReply{round, LeaseStatus::refused, {}, no_node});
  }
  /// Applies a change, sends it to the replicas, and queues the reply to its client.
  void change(Rule rule, std::uint64_t round, const Lease& lease, bool freed) {
    store(rule, lease, freed);
    ++s.offset;
    for (const Lessor::Replica& replica : s.replicas)
      must.send_now(replicates_in_order, replica.node, Replicate{s.epoch, s.offset, shifted(lease, -clock()), freed});
    promise({event.from, round, rule, lease, !freed});
  }
  void store(Rule rule, const Lease& lease, bool freed) {
    if (freed) {
      remove(lease.lock);
      if (persists()) must.write(rule, LeaseGone{lease.lock});
    } else {
      put(lease);
      if (persists()) must.write(rule, LeaseKept{lease});
    }
    await_next_end();
  }
  void expire() {
    std::erase_if(s.leases, [&](const Lease& each) {
      const bool over = each.until <= clock();
      if (over && persists()) must.write(expires_on_time, LeaseGone{each.lock});
      return over;
    });
    await_next_end();
  }
  void await_next_end() {
    if (s.leases.empty()) return must.release(expiry_timer);
    Duration first = Duration::max();
    for (const Lease& each : s.leases) first = std::min(first, each.until);
    must.wake_after(expires_on_time, expiry_timer, std::max(first - clock(), Duration(0)));
  }

  // --- Pending replies. A success is sent when the disk and `acks` replicas have all earlier changes.

  void promise(Lessor::Promise promise) {
    promise.offset = s.offset;
    promise.record = must.appended();
    if (promise.record > s.durable) must.sync(answers_when_safe);
    if (!is_safe(promise)) must.under(answers_when_safe);
    s.promises.push_back(std::move(promise));
    keep_promises();
  }
  [[nodiscard]] bool is_safe(const Lessor::Promise& promise) const {
    const auto have =
        std::ranges::count_if(s.replicas, [&](const auto& each) { return each.offset >= promise.offset; });
    return promise.record <= s.durable && have >= std::int64_t{options.acks};
  }
  void keep_promises() {
    if (s.promises.empty()) return;
    expire();
    for (const Lessor::Promise& each : s.promises) {
      if (!is_safe(each) || each.client == no_node) continue;
      const Lease* now = lease_on(each.lease.lock);
      const Token token = config.independent ? Token{} : each.lease.token;
      if (each.must_last && (now == nullptr || now->token != each.lease.token))
        must.send_now(answers_when_safe, each.client, LeaseReply{each.round, LeaseStatus::refused, {}, no_node});
      else
        must.send_now(each.rule, each.client, LeaseReply{each.round, LeaseStatus::done, token, no_node});
    }
    std::erase_if(s.promises, [&](const Lessor::Promise& each) { return is_safe(each); });
  }

  // --- Epochs. Of n servers, the k-th owns the epochs k, k + n, k + 2n and so on.

  void start(const Durable& journal) {
    must.under(restarts_from_disk);
    must.reach(late_renewal, false);
    const JournalCut cut = inspect(journal);
    if (!cut.broken.empty()) return must.halt(restarts_from_disk);
    s.last = Token{options.first_token} - 1;
    s.durable = journal.base + cut.usable;
    if (cut.usable == 0) return open(true);
    for (const JournalRecord& record : journal.records) {
      if (const auto* began = record.content.as<EpochBegan>()) s.epoch = began->epoch;
      if (const auto* kept = record.content.as<LeaseKept>()) put(kept->lease);
      if (const auto* gone = record.content.as<LeaseGone>()) remove(gone->lock);
      if (const auto* all = record.content.as<TableKept>()) adopt(all->table, Duration(0));
    }
    // A monotonic clock does not say how long the server was down.
    if (options.expiry_clock == ExpiryClock::monotonic)
      for (Lease& each : s.leases) each.until = clock() + each.length;
    s.boot = static_cast<std::uint64_t>(event.wall.time_since_epoch().count());
    if (persists() || !options.delayed_restart) return open(false);
    must.wake_after(restarts_from_disk, open_timer, options.lease + allowance(options));
  }
  void open(bool first_time) {
    if (alone() || (first_time && rank() == 0)) return take_over();
    first_time ? follow(config.servers.front(), 1) : follow(no_node, s.epoch);
  }
  void enter(Role role, NodeId primary, std::uint64_t epoch) {
    if (epoch != s.epoch) {
      must.write(follows_newest_epoch, EpochBegan{epoch});
      must.sync(follows_newest_epoch);
    }
    s.role = role;
    s.primary = primary;
    s.epoch = epoch;
    s.promises.clear();
    s.replicas.clear();
  }
  void follow(NodeId primary, std::uint64_t epoch) {
    enter(Role::replica, primary, epoch);
    await_primary();
  }
  void await_primary() {
    must.wake_after(follows_newest_epoch, replicate_timer, options.failover_after * (rank() + 1));
  }
  void take_over() {
    std::uint64_t epoch = static_cast<std::uint64_t>(rank()) + 1;
    while (epoch <= s.epoch) epoch += config.servers.size();
    enter(Role::primary, event.self, epoch);
    s.offset = 1;
    for (const NodeId other : config.servers)
      if (!alone() && other != event.self) s.replicas.push_back({other});
    // Unless its own disk has every token that was issued, it starts above all of them.
    if (!alone() || !persists())
      s.last = std::max(s.last, Token{options.first_token} - 1 + (epoch - 1) * tokens_per_epoch);
    expire();
    if (!s.leases.empty()) promise({no_node, 0, answers_when_safe, {}, false});  // keeping them counts as a change
    if (!alone()) heartbeat();
  }

  // --- Replicas. Expiry times are sent as remaining durations, and whatever is acknowledged is on disk.

  void heartbeat() {
    Snapshot all{s.epoch, s.offset, table(-clock()), 0};
    for (const Lessor::Replica& replica : s.replicas) {
      all.boot = replica.boot;
      must.send(replicates_in_order, replica.node, all);
    }
    must.wake_after(replicates_in_order, replicate_timer, options.heartbeat);
  }
  void hear(const Snapshot& all) {
    must.under(follows_newest_epoch);
    if (all.epoch < s.epoch || (all.epoch == s.epoch && s.role == Role::primary)) return;
    must.under(replicates_in_order);
    if (all.boot != s.boot) {  // it may be older than what this server acknowledged and then lost
      if (s.role != Role::shut) await_primary();
      return acknowledge(all.epoch, 0);
    }
    if (all.epoch == s.epoch && s.role == Role::replica && all.offset < s.offset) return await_primary();
    must.release(open_timer);
    follow(event.from, all.epoch);
    s.offset = all.offset;
    adopt(all.table, clock());
    if (persists()) must.write(replicates_in_order, TableKept{table(Duration(0))});
    await_next_end();
    acknowledge(s.epoch, s.offset);
  }
  void hear(const Replicate& change) {
    must.under(change.epoch == s.epoch ? replicates_in_order : follows_newest_epoch);
    if (s.role != Role::replica || change.epoch != s.epoch || change.offset != s.offset + 1) return;
    store(replicates_in_order, shifted(change.lease, clock()), change.freed);
    await_primary();
    acknowledge(s.epoch, ++s.offset);
  }
  void acknowledge(std::uint64_t epoch, std::uint64_t offset) {
    must.send(replicates_in_order, event.from, Replicated{epoch, offset, s.boot});
  }
  void hear(const Replicated& ack) {
    must.under(answers_when_safe);
    if (s.role != Role::primary || ack.epoch != s.epoch) return;
    for (Lessor::Replica& replica : s.replicas)
      if (replica.node == event.from && (ack.boot != replica.boot || ack.offset > replica.offset))
        replica = {replica.node, ack.offset, ack.boot};
    keep_promises();
  }

  // --- Helpers.

  [[nodiscard]] bool persists() const { return options.persistence == Persistence::always; }
  [[nodiscard]] bool alone() const { return config.independent || config.servers.size() == 1; }
  [[nodiscard]] std::int64_t rank() const {
    return std::ranges::find(config.servers, event.self) - config.servers.begin();
  }
  [[nodiscard]] Duration clock() const {
    const bool wall = options.expiry_clock == ExpiryClock::wall;
    return wall ? event.wall.time_since_epoch() : event.now.time_since_epoch();
  }
  static Lease shifted(Lease lease, Duration by) {
    lease.until += by;
    return lease;
  }
  [[nodiscard]] const Lease* lease_on(const std::string& lock) const {
    return find_where(s.leases, [&](const Lease& each) { return each.lock == lock; });
  }
  void remove(const std::string& lock) {
    std::erase_if(s.leases, [&](const Lease& each) { return each.lock == lock; });
  }
  void put(const Lease& lease) {
    const auto at = std::ranges::lower_bound(s.leases, lease.lock, {}, &Lease::lock);
    if (at != s.leases.end() && at->lock == lease.lock)
      *at = lease;
    else
      s.leases.insert(at, lease);
    s.last = std::max(s.last, lease.token);
  }
  void adopt(const LeaseTable& all, Duration shift) {
    s.leases.clear();
    for (const Lease& lease : all.leases) put(shifted(lease, shift));
    s.last = all.last;
  }
  [[nodiscard]] LeaseTable table(Duration shift) const {
    LeaseTable all{{}, s.last};
    for (const Lease& each : s.leases) all.leases.push_back(shifted(each, shift));
    return all;
  }

  const LeaseConfig& config;
  const LeaseOptions& options;
  Lessor& s;
  const Event& event;
  Duties& must;
};

}  // namespace

void step(const LeaseConfig& config, Lessor& server, const Event& event, Duties& must) {
  LessorStep(config, server, event, must).run();
}

}  // namespace orrery::locking::reference
