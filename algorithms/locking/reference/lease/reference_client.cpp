// The reference model of a lease client, in four parts: acquiring, holding, releasing, and the requests that they send.
#include "algorithms/locking/reference/lease/reference_client.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/reference/lease/reference.hpp"

namespace orrery::locking::reference {

namespace {

class LesseeStep {
 public:
  LesseeStep(const LeaseConfig& world, Lessee& client, const Event& what, Duties& duties)
      : config(world), options(world.options), c(client), event(what), now(what.now), must(duties) {}

  /// First drops expired locks, and finally sets a timer for the next expiry.
  void run() {
    for (Tenure& tenure : c.tenures)
      if (!tenure.lost && tenure.until <= now) lose(tenure);
    react();
    Monotonic first = Monotonic::max();
    for (const Tenure& tenure : c.tenures)
      if (!tenure.lost) first = std::min(first, tenure.until);
    if (first == Monotonic::max()) return must.release(lapse_timer);
    must.wake(belief_ends_on_time, lapse_timer, first);
  }

 private:
  using enum Rule;
  using Asks = Lessee::Asks;
  using Question = Lessee::Question;
  using Tenure = Lessee::Tenure;
  static constexpr TimerId answer_timer{0}, retry_timer{1}, end_timer{2}, lapse_timer{3}, renew_timer{4};

  void react() {
    if (event.kind == EventKind::start) return start();
    if (event.kind == EventKind::arrival) return begin(*event.operation);
    if (const auto* reply = event.brings<LeaseReply>()) return hear(*reply);
    if (const auto* reply = event.brings<WriteReply>()) return hear(*reply);
    if (event.fired(renew_timer)) return renew();
    if (c.command.empty()) return;
    if (event.fired(retry_timer)) return attempt();
    if (event.fired(end_timer)) return time_is_over();
    if (event.fired(answer_timer)) return c.question->asks == Asks::take ? conclude_attempt() : release_again();
  }
  /// Attempts and rounds are numbered from the time of day, so that none has the number of one before a crash.
  void start() {
    must.reach(stale_answer, false);
    c.rounds = static_cast<std::uint64_t>(event.wall.time_since_epoch().count());
    c.owner = {event.self, c.rounds, 0};
    c.primary = config.servers.front();
  }
  void begin(const Operation& operation) {
    c.operation = operation.id;
    c.command = operation.command;
    c.attempts = 0;
    if (operation.to != no_node) c.primary = operation.to;
    must.wake_after(asks_again, end_timer,
                    operation.timeout > Duration(0) ? operation.timeout : options.client_timeout);
    if (const auto* hold = operation.command.as<Hold>()) return work(*hold);
    if (const auto* write = operation.command.as<WriteTo>()) return write_to(*write);
    if (const auto* given = operation.command.as<Release>()) return release(given->lock);
    attempt();
  }
  void time_is_over() {
    if (c.command.as<Hold>() != nullptr) return end(belief_ends_on_time, Outcome::ok);
    if (c.command.as<WriteTo>() != nullptr) return end(writes_under_own_lock, Outcome::unknown);
    if (c.command.as<Release>() != nullptr) return end(release_seen_through, Outcome::unknown);
    if (c.question || options.keep_partial) undo(c.question ? c.question->of : no_node);
    if (c.question && c.attempts == 1 && !config.independent) try_next_server();
    fail(asks_again, "timeout");
  }
  void end(Rule rule, Outcome outcome, const Message& result = {}) {
    must.finish(rule, c.operation, outcome, result);
    for (const TimerId timer : {answer_timer, retry_timer, end_timer}) must.release(timer);
    c.command = {};
    c.question.reset();
    c.write.reset();
  }
  void fail(Rule rule, const char* why) { end(rule, Outcome::fail, Message::of(Refused{why})); }

  // --- Acquiring a lock.

  void attempt() {
    must.under(taken_by_quorum);
    if (const Tenure* had = tenure_of(wanted()); had != nullptr && !had->lost) return fail(taken_by_quorum, "held");
    std::erase_if(c.tenures, [&](const Tenure& each) { return each.lock == wanted(); });
    if (++c.attempts == 1 || !options.keep_partial) ++c.owner.serial;
    c.question = ask(asks_again, Asks::take, wanted(), c.owner);
    must.wake_after(asks_again, answer_timer, options.per_node_timeout);
  }
  /// All servers have replied or timed out.
  void conclude_attempt() {
    const Question asked = *std::exchange(c.question, std::nullopt);
    must.release(answer_timer);
    if (agreed(asked) && now < end_of(asked)) {
      if (options.renew > Duration(0) && std::ranges::all_of(c.tenures, &Tenure::lost))
        must.wake_after(renews_what_it_holds, renew_timer, options.renew);
      c.tenures.push_back({asked.lock, asked.owner, asked.token, end_of(asked)});
      return end(taken_by_quorum, Outcome::ok, Message::of(Acquired{asked.token}));
    }
    must.forbid_success(taken_by_quorum);
    const bool last = c.command.as<TryAcquire>() != nullptr || (config.independent && c.attempts > options.retry_count);
    if (last || !options.keep_partial) undo(asked.of);
    if (asked.answered.empty()) try_next_server();
    if (last) return fail(taken_by_quorum, "held");
    must.under(asks_again);
    must.wake(asks_again, retry_timer, now + options.retry_delay, now + options.retry_delay + options.retry_jitter);
  }
  /// Releases at every server that it contacted, because a grant may have been lost.
  void undo(NodeId of) { tell(failed_attempt_undone, of, Free{0, wanted(), c.owner}); }

  // --- Holding a lock.

  void work(const Hold& hold) {
    must.under(belief_ends_on_time);
    const Tenure* tenure = tenure_of(hold.lock);
    if (tenure == nullptr || tenure->lost) return fail(belief_ends_on_time, tenure == nullptr ? "not_held" : "lost");
    must.wake_after(belief_ends_on_time, end_timer, hold.length);
  }
  void lose(Tenure& tenure) {
    tenure.lost = true;
    if (const auto* hold = c.command.as<Hold>(); hold != nullptr && hold->lock == tenure.lock)
      fail(belief_ends_on_time, "lost");
  }
  void renew() {
    if (!c.renewals.empty()) try_next_server();
    c.renewals.clear();
    for (const Tenure& tenure : c.tenures)
      if (!tenure.lost) c.renewals.push_back(ask(renews_what_it_holds, Asks::extend, tenure.lock, tenure.owner));
    if (!c.renewals.empty()) must.wake_after(renews_what_it_holds, renew_timer, options.renew);
  }
  void hear_of_renewal(Question& renewal, const LeaseReply& reply) {
    must.under(renews_what_it_holds);
    Tenure* tenure = find_where(c.tenures, [&](const Tenure& each) { return each.owner == renewal.owner; });
    if (tenure == nullptr || tenure->lost) return;
    if (reply.status == LeaseStatus::elsewhere) return static_cast<void>(redirected(renewal, reply));
    count(renewal, reply);
    if (agreed(renewal))
      tenure->until = end_of(renewal);
    else if (turned_down(renewal))
      lose(*tenure);
    else
      return;
    std::erase_if(c.renewals, [&](const Question& each) { return each.round == reply.round; });
  }
  void write_to(const WriteTo& write) {
    must.under(writes_under_own_lock);
    if (c.tenures.empty()) return fail(writes_under_own_lock, "not_held");
    const Tenure& last = c.tenures.back();
    c.write = ++c.rounds;
    if (options.check_before_write && last.lost) return fail(writes_under_own_lock, "lost");
    must.send_now(writes_under_own_lock, config.storage,
                  Write{c.rounds, write.resource, write.value, last.token, last.owner});
  }
  void hear(const WriteReply& reply) {
    must.under(answer_fits_question);
    if (c.write != reply.round) return must.reach(stale_answer, true);
    if (reply.accepted) return end(writes_under_own_lock, Outcome::ok);
    lose(c.tenures.back());
    fail(writes_under_own_lock, "fenced");
  }

  // --- Releasing a lock. The client stops holding it as soon as it sends the request.

  void release(const std::string& lock) {
    must.under(release_seen_through);
    const Tenure* tenure = tenure_of(lock);
    if (tenure == nullptr) return fail(release_seen_through, "not_held");
    c.question = ask(release_seen_through, Asks::free, lock, tenure->owner);
    must.wake_after(release_seen_through, answer_timer, options.per_node_timeout);
    std::erase_if(c.tenures, [&](const Tenure& each) { return each.lock == lock; });
    std::erase_if(c.renewals, [&](const Question& each) { return each.lock == lock; });
  }
  /// Earlier replies still count, because a server that has freed the lock refuses a second release.
  void release_again() {
    Question& question = *c.question;
    if (agreed(question) || turned_down(question)) return conclude_release();
    try_next_server();
    question.round = ask(release_seen_through, Asks::free, question.lock, question.owner).round;
    must.wake_after(release_seen_through, answer_timer, options.per_node_timeout);
  }
  void conclude_release() {
    agreed(*c.question) ? end(release_seen_through, Outcome::ok) : fail(release_seen_through, "not_held");
  }

  // --- Requests. Each has its own round number, and only each server's first reply counts.

  Question ask(Rule rule, Asks asks, const std::string& lock, const Owner& owner) {
    const NodeId of = config.independent ? no_node : c.primary;
    ++c.rounds;
    if (asks == Asks::take) tell(rule, of, SetNx{c.rounds, lock, owner, options.lease});
    if (asks == Asks::extend) tell(rule, of, Extend{c.rounds, lock, owner, options.lease});
    if (asks == Asks::free) tell(rule, of, Free{c.rounds, lock, owner});
    return {asks, lock, owner, c.rounds, now, of};
  }
  template <class M>
  void tell(Rule rule, NodeId whom, const M& message) {
    if (whom != no_node) return static_cast<void>(must.send_now(rule, whom, message));
    for (const NodeId server : config.servers) must.send_now(rule, server, message);
  }
  void hear(const LeaseReply& reply) {
    must.under(answer_fits_question);
    if (Question* renewal = find_where(c.renewals, [&](const Question& each) { return each.round == reply.round; }))
      return hear_of_renewal(*renewal, reply);
    if (!c.question || c.question->round != reply.round) return must.reach(stale_answer, reply.round != 0);
    Question& question = *c.question;
    const bool takes = question.asks == Asks::take;
    if (reply.status == LeaseStatus::elsewhere && (redirected(question, reply) || !takes)) return;
    if (!count(question, reply)) return;
    must.under(takes ? taken_by_quorum : release_seen_through);
    if (question.answered.size() == voters()) takes ? conclude_attempt() : conclude_release();
  }
  bool redirected(Question& question, const LeaseReply& reply) {
    // Each renewal follows its own redirect, even if another request has already found the primary.
    const NodeId tried = question.asks == Asks::extend ? question.of : c.primary;
    if (reply.primary == no_node || reply.primary == tried) return false;
    c.primary = reply.primary;
    const Monotonic first = question.asked;
    question = ask(asks_again, question.asks, question.lock, question.owner);
    if (question.asks == Asks::take) question.asked = first;  // a copy of the first may have got the lease
    return true;
  }
  bool count(Question& question, const LeaseReply& reply) const {
    if (std::ranges::count(question.answered, event.from) > 0) return false;
    question.answered.push_back(event.from);
    if (reply.status != LeaseStatus::done) return true;
    ++question.yes;
    question.token = reply.token;
    return true;
  }
  void try_next_server() {
    const auto next = std::ranges::find(config.servers, c.primary) - config.servers.begin() + 1;
    c.primary = next < std::ssize(config.servers) ? *(config.servers.begin() + next) : config.servers.front();
  }

  // --- Helpers.

  [[nodiscard]] std::uint64_t voters() const { return config.independent ? config.servers.size() : 1; }
  [[nodiscard]] std::uint64_t quorum() const { return options.quorum != 0 ? options.quorum : voters() / 2 + 1; }
  [[nodiscard]] bool agreed(const Question& question) const { return question.yes >= quorum(); }
  [[nodiscard]] bool turned_down(const Question& question) const {
    return question.yes + (voters() - question.answered.size()) < quorum();
  }
  /// A lease is timed from the request, not from the reply.
  [[nodiscard]] Monotonic end_of(const Question& question) const {
    return question.asked + options.lease - allowance(options);
  }
  [[nodiscard]] const std::string& wanted() const {
    if (const auto* once = c.command.as<TryAcquire>()) return once->lock;
    const auto* waiting = c.command.as<Acquire>();
    ENSURE(waiting != nullptr);
    return waiting->lock;
  }
  [[nodiscard]] const Tenure* tenure_of(const std::string& lock) const {
    return find_where(c.tenures, [&](const Tenure& each) { return each.lock == lock; });
  }

  const LeaseConfig& config;
  const LeaseOptions& options;
  Lessee& c;
  const Event& event;
  Monotonic now;
  Duties& must;
};

}  // namespace

void step(const LeaseConfig& config, Lessee& client, const Event& event, Duties& must) {
  LesseeStep(config, client, event, must).run();
}

}  // namespace orrery::locking::reference
