// Each request of a transaction is an operation of the inner key-value client. Its completion is handled here, and all
// its other effects are passed on to the runtime.
#include "algorithms/transactions/protocol/client.hpp"

#include <algorithm>
#include <variant>

namespace orrery::transactions {
namespace {

/// With the mutants that reuse a snapshot, one in this many transactions takes a new one.
constexpr std::uint64_t snapshot_kept_for = 4;

class HostsPicks final : public Picker {
 public:
  explicit HostsPicks(Context& context) : context_(context) {}
  std::uint32_t pick(const Site& site, std::uint32_t count) override { return context_.pick(site, count); }

 private:
  Context& context_;
};

}  // namespace

ProcessSpec Client::spec() {
  ProcessSpec spec = process_spec<kv::Client>();
  spec.state = &shape_of<ClientState>();
  return spec;
}

bool Client::digest(DigestSink& sink) const {
  encode(sink, state);
  return requests_.digest(sink);
}

bool Client::visit_with(Visitor& visitor) const {
  visit(visitor, state);
  return true;
}

template <class Handle>
void Client::let_requests(Context& context, Handle&& handle) {
  HostsPicks picks(context);
  Effects effects;
  Lsn appended{};
  Context within(context.self(), {context.now(), context.wall()}, picks, effects, appended);
  handle(within);
  for (Effect& effect : effects) {
    if (auto* send = std::get_if<Send>(&effect)) context.send_now(send->to, std::move(send->message));
    if (const auto* set = std::get_if<SetTimer>(&effect)) context.set_timer(set->timer, set->after);
    if (const auto* cancel = std::get_if<CancelTimer>(&effect)) context.cancel_timer(cancel->timer);
    if (const auto* again = std::get_if<AskAgain>(&effect)) context.ask_again(again->operation);
    const auto* end = std::get_if<Finish>(&effect);
    if (end == nullptr) continue;
    if (end->outcome != Outcome::ok)
      take_silence(context);
    else if (const auto* listed = end->result.as<Listed>())
      take_list(context, *listed);
    else
      take_decision(context, end->result.as<Decided>()->committed);
  }
}

void Client::on_message(Context& context, NodeId from, const Message& message) {
  let_requests(context, [&](Context& within) { requests_.on_message(within, from, message); });
}

void Client::on_timer(Context& context, TimerId timer) {
  if (timer == think_timer) return go_on(context);
  let_requests(context, [&](Context& within) { requests_.on_timer(within, timer); });
}

void Client::ask(Context& context, Message command) {
  const Operation request{state.running->id, std::move(command), state.running->timeout, state.running->only};
  let_requests(context, [&](Context& within) { requests_.on_operation(within, request); });
}

void Client::on_operation(Context& context, const Operation& operation) {
  ENSURE(!state.running);
  Running& running = state.running.emplace();
  running.id = operation.id;
  running.transaction = *operation.command.as<Transaction>();
  running.timeout = operation.timeout;
  running.only = operation.to;
  if (keeps_snapshot() && ++state.begun % snapshot_kept_for != 0) running.commit.snapshot = state.kept;
  go_on(context);
}

bool Client::must_stay_unchanged(const Access& access) const {
  const Isolation isolation = config_->options.isolation;
  if (isolation == Isolation::read_committed || mutant(Mutant::nothing_validated) || mutant(Mutant::writes_in_place))
    return false;
  return isolation == Isolation::snapshot || mutant(Mutant::reads_not_validated) ? access.appends : !access.appends;
}

/// Runs up to the next read or the commit. A read-only transaction needs no commit: it is ordered at its snapshot.
void Client::go_on(Context& context) {
  Running& running = *state.running;
  Commit& commit = running.commit;
  const bool in_place = mutant(Mutant::writes_in_place);
  while (running.done < running.transaction.accesses.size() && (!in_place || commit.appends.empty())) {
    const std::size_t place = running.done++;
    const Access& access = running.transaction.accesses[place];
    if (must_stay_unchanged(access)) commit.unchanged.push_back(access.key);
    if (access.appends) {
      commit.appends.push_back({access.key, element_of(running.id, running.transaction, place)});
      continue;
    }
    const bool latest =
        config_->options.isolation == Isolation::read_committed || mutant(Mutant::snapshot_moves) || in_place;
    return ask(context, Message::of(ReadList{access.key, latest ? std::nullopt : commit.snapshot}));
  }
  if (commit.appends.empty()) return finish(context, Outcome::ok);
  running.has_sent_writes = true;
  ask(context, Message::of(commit));
}

void Client::take_list(Context& context, Listed listed) {
  Running& running = *state.running;
  Commit& commit = running.commit;
  const bool has_no_snapshot = config_->options.isolation == Isolation::read_committed;
  if (!has_no_snapshot || commit.unchanged.empty()) commit.snapshot = listed.snapshot;
  // A transaction that saw its own append at the end of a list must commit it at that position. Other databases ensure
  // this with a row lock.
  if (has_no_snapshot && std::ranges::count(commit.appends, listed.list.key, &KeyAppend::key) > 0)
    commit.unchanged.push_back(listed.list.key);
  if (keeps_snapshot() && std::exchange(state.kept, listed.snapshot) != listed.snapshot) state.committed_since.clear();
  const auto lay_over = [&](const std::vector<KeyAppend>& appends) {
    for (const KeyAppend& append : appends)
      if (append.key == listed.list.key) listed.list.elements.push_back(append.element);
  };
  lay_over(state.committed_since);
  if (!mutant(Mutant::own_writes_unseen)) lay_over(commit.appends);
  running.result.found.push_back(std::move(listed.list));
  if (config_->options.think > Duration(0)) return context.set_timer(think_timer, config_->options.think);
  go_on(context);
}

void Client::take_decision(Context& context, bool committed) {
  std::vector<KeyAppend>& appends = state.running->commit.appends;
  if (!committed) return finish(context, Outcome::fail);
  if (mutant(Mutant::cache_over_old_snapshot))
    state.committed_since.insert(state.committed_since.end(), appends.begin(), appends.end());
  appends.clear();
  go_on(context);
}

/// A transaction that has not sent its commit yet can be reported as definitely failed.
void Client::take_silence(Context& context) {
  const Running& running = *state.running;
  if (running.has_sent_writes && mutant(Mutant::retry_is_new)) return go_on(context);
  finish(context, running.has_sent_writes ? Outcome::unknown : Outcome::fail);
}

void Client::finish(Context& context, Outcome outcome) {
  Running& running = *state.running;
  Message result;
  if (outcome == Outcome::ok) {
    result = Message::of(std::move(running.result));
    state.found = result_text(result);
  }
  context.finish(running.id, outcome, std::move(result));
  state.running.reset();
}

}  // namespace orrery::transactions
