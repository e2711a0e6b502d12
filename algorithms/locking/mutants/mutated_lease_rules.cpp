// The seeded bugs of leases and of Redlock. Each overrides the rule that it breaks.
#include <algorithm>
#include <chrono>

#include "algorithms/locking/mutants/lease_mutants.hpp"
#include "algorithms/locking/protocol/lease/rules.hpp"

namespace orrery::locking {
namespace {

class MutatedLeaseRules final : public LeaseRules {
 public:
  explicit MutatedLeaseRules(Mutants<Mutant> mutants) : mutants_(mutants) {}

  std::vector<Lease> remove_expired(LeaseTable& table, Duration now) const override {
    return on(Mutant::no_expiry) ? std::vector<Lease>() : LeaseRules::remove_expired(table, now);
  }
  void schedule_expiry(Context& context, const LeaseTable& table, Duration now) const override {
    if (!on(Mutant::no_expiry)) LeaseRules::schedule_expiry(context, table, now);
  }
  std::optional<Lease> lease_to_extend(const LeaseTable& table, const Extend& request) const override {
    if (on(Mutant::extends_what_is_over) && table.find(request.lock) == nullptr)
      return Lease{request.lock, request.owner, table.last, {}, {}};
    return LeaseRules::lease_to_extend(table, request);
  }
  bool may_release(const Lease& held, const Owner& asker) const override {
    return on(Mutant::release_without_compare) || LeaseRules::may_release(held, asker);
  }
  bool is_on_disk(Lsn record, Lsn durable) const override {
    return on(Mutant::answers_before_disk) || LeaseRules::is_on_disk(record, durable);
  }
  bool must_delay_restart(const LeaseOptions& options, bool restarted) const override {
    return !on(Mutant::no_delayed_restart) && LeaseRules::must_delay_restart(options, restarted);
  }
  Token last_token_at_takeover(const LeaseOptions& options, std::uint64_t epoch, Token last,
                               bool has_replicas) const override {
    if (on(Mutant::token_starts_anew)) return Token{options.first_token} - 1;
    return LeaseRules::last_token_at_takeover(options, epoch, last, has_replicas);
  }
  bool is_stale_epoch(std::uint64_t own, std::uint64_t received) const override {
    return !on(Mutant::follows_old_primary) && LeaseRules::is_stale_epoch(own, received);
  }
  bool is_next_change(std::uint64_t own, std::uint64_t received) const override {
    return on(Mutant::skips_changes) ? received > own : LeaseRules::is_next_change(own, received);
  }

  std::uint32_t quorum(const LeaseConfig& config) const override {
    if (on(Mutant::quorum_of_half)) return std::max(static_cast<std::uint32_t>(config.servers.size()) / 2, 1U);
    return LeaseRules::quorum(config);
  }
  std::uint64_t rounds_at_boot(std::uint64_t boot) const override {
    return on(Mutant::rounds_start_anew) ? 0 : LeaseRules::rounds_at_boot(boot);
  }
  Duration time_to_retry(const LeaseOptions& options, Duration jitter) const override {
    return on(Mutant::retries_at_once) ? Duration(0) : LeaseRules::time_to_retry(options, jitter);
  }
  bool is_reply_to(const Round& round, const LeaseReply& reply) const override {
    return on(Mutant::takes_any_answer) || LeaseRules::is_reply_to(round, reply);
  }
  bool counts_reply(const Round& round, NodeId server) const override {
    return on(Mutant::counts_answers) || LeaseRules::counts_reply(round, server);
  }
  NodeId next_server(std::span<const NodeId> servers, NodeId silent) const override {
    return on(Mutant::asks_one_server) ? silent : LeaseRules::next_server(servers, silent);
  }
  std::span<const NodeId> servers_to_unlock(std::span<const NodeId> asked) const override {
    return on(Mutant::no_unlock_all) ? std::span<const NodeId>() : LeaseRules::servers_to_unlock(asked);
  }
  Monotonic lease_start(Monotonic requested, Monotonic replied) const override {
    // A client that does not look at the time that has passed takes the whole lease to be left.
    if (on(Mutant::lease_from_the_reply) || on(Mutant::no_clock_check)) return replied;
    if (on(Mutant::grants_look_expired)) return requested - std::chrono::days(1);
    return LeaseRules::lease_start(requested, replied);
  }
  std::optional<Monotonic> deadline(const Held& held) const override {
    return on(Mutant::never_doubts) ? std::nullopt : LeaseRules::deadline(held);
  }
  bool starts_renewal_timer(std::uint64_t locks_held) const override {
    return on(Mutant::renewal_postponed) || LeaseRules::starts_renewal_timer(locks_held);
  }
  bool must_renew(const Held& held) const override {
    return on(Mutant::renews_what_is_lost) || LeaseRules::must_renew(held);
  }
  Monotonic end_after_renewal(const Held& held, Monotonic renewed) const override {
    return on(Mutant::renewal_not_counted) ? held.until : LeaseRules::end_after_renewal(held, renewed);
  }
  bool outlasts_missed_renewal(const Held& held, Monotonic now) const override {
    return !on(Mutant::renewal_gives_up) && LeaseRules::outlasts_missed_renewal(held, now);
  }
  bool may_write(const LeaseOptions& options, const Held& held) const override {
    return on(Mutant::writes_unchecked) || LeaseRules::may_write(options, held);
  }

  bool is_stale(Token written, Token newest) const override {
    if (on(Mutant::fences_own_token)) return written <= newest;
    return !on(Mutant::fence_not_checked) && LeaseRules::is_stale(written, newest);
  }
  bool awaits_next_sync(bool has_pending_writes) const override {
    return !on(Mutant::answers_one_sync) && LeaseRules::awaits_next_sync(has_pending_writes);
  }
  Token token_to_persist(Token newest) const override {
    return on(Mutant::fence_not_durable) ? Token{} : LeaseRules::token_to_persist(newest);
  }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }

  Mutants<Mutant> mutants_;
};

}  // namespace

std::shared_ptr<const LeaseRules> lease_rules_with(Mutants<Mutant> mutants) {
  return std::make_shared<const MutatedLeaseRules>(mutants);
}

}  // namespace orrery::locking
