// The client in the store's reference model: it retries until it times out, never causes a put to execute twice, and
// reports only outcomes that it knows.
#include <algorithm>
#include <utility>

#include "algorithms/hashing/commands.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/store/reference/reference.hpp"

namespace orrery::store::reference {

namespace {

using enum Rule;

struct ClientRules {
  static constexpr TimerId retry_timer{0};
  const Config& config;
  Client& me;
  const Event& event;
  Duties& owed;
  Operation& operation = me.operation;

  void start() {
    const NodeId first = me.first_router;
    me = {};
    me.first_router = me.router = first;
    me.session = {event.self, static_cast<std::uint64_t>(event.wall.time_since_epoch().count())};
  }

  void begin() {
    operation = *event.operation;
    if (hashing::is_command(operation.command)) operation.to = config.coordinator;
    if (operation.to != me.router && std::ranges::count(config.routers, operation.to) > 0) turn_to(operation.to);
    ++me.serial;
    me.deadline =
        event.now + (operation.timeout > Duration(0) ? operation.timeout : config.of(event.self).client_timeout);
    me.attempts = 1;
    ask();
  }

  [[nodiscard]] NodeId whom() const { return operation.to == no_node ? me.router : operation.to; }
  /// A router executes only requests that name its current boot.
  [[nodiscard]] std::uint64_t named_boot() const { return whom() == me.router ? me.boot : 0; }
  [[nodiscard]] bool may_have_written() const {
    return operation.command.as<kv::Put>() != nullptr && named_boot() != 0;
  }
  void ask() {
    me.backing_off = false;
    const Duration patience = std::max(me.deadline - event.now, Duration(0));
    owed.send_now(client_asks_again, whom(), Ask{me.session, me.serial, named_boot(), patience, operation.command});
    wait_until(event.now + config.of(event.self).client_retry);
  }
  void wait_until(Monotonic then) { owed.wake(client_asks_again, retry_timer, std::min(then, me.deadline)); }
  void end(Outcome outcome, const Message& result = {}) {
    owed.finish(client_tells_the_truth, std::exchange(operation.id, {}), outcome, result);
    owed.release(retry_timer);
  }
  void turn_to(NodeId router) {
    me.router = router;
    me.boot = 0;
  }
  void turn_to_next() {
    if (operation.to != no_node) return;
    const auto place = static_cast<std::size_t>(std::ranges::find(config.routers, me.router) - config.routers.begin());
    turn_to(config.routers[(place + 1) % config.routers.size()]);
  }

  void accept_reply(const Answer& answer) {
    if (answer.session != me.session || answer.serial != me.serial)
      return owed.under(answer_fits_question, "the reply is for a different session or serial number");
    if (answer.status == AnswerStatus::ok) return end(Outcome::ok, answer.result);
    if (answer.status == AnswerStatus::rejected) return end(Outcome::fail);
    if (event.from != whom() || answer.boot == me.boot) return;
    const bool unknown = may_have_written();
    me.boot = answer.boot;
    unknown ? end(Outcome::unknown) : ask();
  }

  void no_answer() {
    const Retry& retry = operation.retry;
    if (event.now >= me.deadline || (retry.attempts > 0 && me.attempts == retry.attempts)) {
      end(Outcome::unknown);
      return turn_to_next();
    }
    if (!within_budget(retry.budget, me.serial.value, me.retries)) return wait_until(me.deadline);
    if (retry.backoff > Duration(0) && !std::exchange(me.backing_off, true))
      return wait_until(event.now + retry.backoff);
    ++me.attempts;
    ++me.retries;
    if (!may_have_written()) turn_to_next();
    ask();
  }
};

}  // namespace

void step(Atlas& atlas, Client& client, const Event& event, Duties& duties) {
  ClientRules rules{*atlas.config, client, event, duties};
  duties.under(event.kind == EventKind::deliver ? answer_fits_question : client_asks_again);
  if (event.kind == EventKind::start) return rules.start();
  if (event.kind == EventKind::arrival) return rules.begin();
  if (client.operation.id == OperationId{}) return;
  if (event.kind == EventKind::timer) rules.no_answer();
  if (const auto* answer = event.brings<Answer>()) rules.accept_reply(*answer);
}

}  // namespace orrery::store::reference
