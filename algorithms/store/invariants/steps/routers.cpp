// A round ends in the step that delivers its last reply, so that reply says which round a write or an answer rests on.
#include "algorithms/store/invariants/steps/routers.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "algorithms/kv/commands.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/store/invariants/quorums.hpp"
#include "algorithms/store/protocol/facts.hpp"
#include "algorithms/store/protocol/router.hpp"

namespace orrery::store {
namespace {

bool sends_answer(const Step& step, AnswerStatus status) {
  return std::ranges::any_of(step.effects, [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    const auto* answer = send == nullptr ? nullptr : send->message.as<Answer>();
    return answer != nullptr && answer->status == status;
  });
}

/// Null unless it is a get or a put.
const std::string* key_of_command(const Message& command) {
  if (const auto* put = command.as<kv::Put>()) return &put->key;
  const auto* get = command.as<kv::Get>();
  return get == nullptr ? nullptr : &get->key;
}

}  // namespace

const std::string& RouterChecker::OpenRound::key() const {
  return is_write() ? request.as<Write>()->entry.key : request.as<Read>()->key;
}

const Entry& RouterChecker::OpenRound::entry() const {
  return is_write() ? request.as<Write>()->entry : newest.as<ReadReply>()->entry;
}

void RouterChecker::on_step(const StoreStep& step) {
  if (step.kind == EventKind::start) on_start(step);
  if (step.face_changed) follow_view(step);
  const bool is_retry_tick = step.kind == EventKind::timer && step.inputs.timer == Router::retry_timer;
  if (is_retry_tick) {
    std::erase_if(rounds_, [&](const OpenRound& each) { return each.deadline <= step.inputs.now; });
    std::erase_if(puts_, [&](const auto& each) { return each.second.deadline <= step.inputs.now; });
  }
  const auto* ask = step.received<Ask>();
  const bool is_duplicate = ask != nullptr && !on_ask(step, *ask);
  const std::uint64_t replied = on_reply(step);
  bool has_ended = false;
  for (const Effect& effect : step.effects) {
    if (const auto* observe = std::get_if<Observe>(&effect))
      if (const auto* answered = observe->fact.as<Answered>()) puts_.erase(answered->operation);
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) continue;
    if (const auto* read = send->message.as<Read>(); read != nullptr && on_request(step, *send, read->round)) {
      step.check(StepClaim::put_executed_once, !is_duplicate, [&] {
        return cited(step.world, "{} executes a request of {} for {} that is not new", step.node, step.from,
                     CitedKey{read->key});
      });
    } else if (const auto* write = send->message.as<Write>();
               write != nullptr && on_request(step, *send, write->round)) {
      check_write(step, find_round(replied), write->entry);
      has_ended = true;
    } else if (const auto* answer = send->message.as<Answer>();
               answer != nullptr && answer->status == AnswerStatus::ok) {
      check_answer(step, find_round(replied), *answer);
      has_ended = true;
    }
  }
  if (has_ended) std::erase_if(rounds_, [&](const OpenRound& each) { return each.number == replied; });
  if (is_retry_tick && layout_ != nullptr) check_retries(step);
}

void RouterChecker::on_start(const StoreStep& step) {
  // A clock that does not advance, as in the model checker, cannot tell two boots apart.
  const std::uint64_t earlier = booted_ == step.inputs.wall ? 0
                                : first_round_ != 0         ? first_round_
                                                            : earlier_first_round_;
  *this = {};
  booted_ = step.inputs.wall;
  earlier_first_round_ = earlier;
}

void RouterChecker::follow_view(const StoreStep& step) {
  const View& view = step.process.as<Router>()->state.view;
  if (view.stamp() == stamp_) return;
  // A new replica may have replied before it had its data, so a read does not outlive even the end of a handoff.
  std::erase_if(rounds_, [&](const OpenRound& each) { return view.stamp().epoch != stamp_.epoch || !each.is_write(); });
  stamp_ = view.stamp();
  layout_ = layout_of(view, step.config);
}

bool RouterChecker::on_ask(const StoreStep& step, const Ask& ask) {
  if (sends_answer(step, AnswerStatus::other_boot)) return false;
  auto known = std::ranges::find(requests_, ask.session, &Request::session);
  if (known == requests_.end()) known = requests_.insert(known, {ask.session});
  if (ask.serial == known->serial && known->is_answered)
    step.check(StepClaim::retries_served, sends_answer(step, AnswerStatus::ok), [&] {
      return cited(step.world, "{} does not repeat its answer to {}, which asks again", step.node, step.from);
    });
  if (ask.serial <= known->serial) return false;
  *known = {ask.session, ask.serial, ask.command, step.inputs.now + ask.patience};
  latest_deadline_ = std::max(latest_deadline_, known->deadline);
  const RouterState& state = step.process.as<Router>()->state;
  step.check(StepClaim::put_executed_once, ask.boot == state.boot, [&] {
    return cited(step.world, "{} accepts a request of {} that is not addressed to its current boot", step.node,
                 step.from);
  });
  return true;
}

std::uint64_t RouterChecker::on_reply(const StoreStep& step) {
  const auto* read = step.received<ReadReply>();
  const auto* written = step.received<WriteReply>();
  if (read == nullptr && written == nullptr) return 0;
  OpenRound* round = find_round(read != nullptr ? read->round : written->round);
  if (round == nullptr || round->is_write() != (written != nullptr)) return 0;
  if ((read != nullptr ? read->epoch : written->epoch) != stamp_.epoch) return 0;
  const auto replica = std::ranges::find(round->replicas, step.from, &Replica::node);
  if (replica == round->replicas.end() || replica->replied) return round->number;
  replica->replied = read != nullptr ? read->incarnation : written->incarnation;
  replica->version = read != nullptr ? read->entry.version : round->entry().version;
  if (read != nullptr && (round->newest.empty() || replica->version > round->entry().version))
    round->newest = *step.message;
  return round->number;
}

bool RouterChecker::on_request(const StoreStep& step, const Send& send, std::uint64_t number) {
  OpenRound* round = find_round(number);
  const bool is_new = round == nullptr;
  const bool is_distinct =
      is_new ? number > last_round_ && number != earlier_first_round_ : round->request == send.message;
  step.check(StepClaim::rounds_unique, is_distinct, [&] {
    return cited(step.world, "{} sends {} to {} in round {}, which has ended or belongs to another request", step.node,
                 send.message.type().name, send.to, number);
  });
  if (is_new) {
    round = &rounds_.emplace_back(OpenRound{number, send.message, latest_deadline_});
    round->replicas.reserve(step.config.options.replicas);
    if (first_round_ == 0) first_round_ = number;
    last_round_ = number;
  }
  auto replica = std::ranges::find(round->replicas, send.to, &Replica::node);
  if (replica == round->replicas.end()) replica = round->replicas.insert(replica, {send.to});
  replica->sent_in = step.event;
  return is_new;
}

void RouterChecker::check_write(const StoreStep& step, const OpenRound* read, const Entry& entry) {
  const CitedKey key{entry.key};
  const bool has_read = read != nullptr && !read->is_write() && has_majorities(*read, 0, {});
  step.check(StepClaim::answers_follow_quorums, has_read, [&] {
    return cited(step.world, "{} writes {} before it has read from a majority of each active configuration", step.node,
                 key);
  });
  if (!has_read || entry == read->entry()) return;  // a get writes back what it found
  const auto [put, is_new] = puts_.try_emplace(entry.version.operation, VersionedPut{entry.version, latest_deadline_});
  step.check(StepClaim::put_executed_once, put->second.version == entry.version, [&] {
    return cited(step.world, "{} writes one put of {} as version {} and as version {}", step.node, key,
                 put->second.version.counter, entry.version.counter);
  });
  if (!is_new) return;  // a put that begins again keeps its version
  const bool is_own = entry.version.router == step.node && entry.version.boot == step.process.as<Router>()->state.boot;
  step.check(StepClaim::answers_follow_quorums, is_own && entry.version > read->entry().version, [&] {
    return cited(step.world,
                 "{} writes version {} of {}, which is neither version {} that it read nor a new one above it",
                 step.node, entry.version.counter, key, read->entry().version.counter);
  });
}

void RouterChecker::check_answer(const StoreStep& step, const OpenRound* round, const Answer& answer) {
  const auto request = std::ranges::find(requests_, answer.session, &Request::session);
  const bool is_latest = request != requests_.end() && request->serial == answer.serial;
  if (is_latest && std::exchange(request->is_answered, true)) return;  // repeated
  const auto* value = answer.result.as<kv::Value>();
  const bool has_read = round != nullptr && (round->is_write() || (value != nullptr && has_majorities(*round, 0, {})));
  const bool is_stored = has_read && has_majorities(*round, layout_->newest(), round->entry().version);
  step.check(
      StepClaim::answers_follow_quorums, is_stored && (value == nullptr || value->value == round->entry().value), [&] {
        return cited(step.world, "{} answers {} without the replies that show that a majority has the newest value",
                     step.node, answer.session.client);
      });
}

void RouterChecker::check_retries(const StoreStep& step) const {
  const auto is_served = [&](const Replica& each) { return each.replied || each.sent_in == step.event; };
  for (const Request& request : requests_) {
    if (request.is_answered || request.deadline <= step.inputs.now) continue;
    const std::string* key = key_of_command(request.command);
    if (key == nullptr) continue;
    const bool goes_on = std::ranges::any_of(rounds_, [&](const OpenRound& each) {
      return each.key() == *key && std::ranges::all_of(each.replicas, is_served);
    });
    step.check(StepClaim::retries_served, goes_on, [&] {
      return cited(step.world, "{} does not resend its request for {} to the silent replicas, although {} is waiting",
                   step.node, CitedKey{*key}, request.session.client);
    });
  }
}

RouterChecker::OpenRound* RouterChecker::find_round(std::uint64_t number) {
  const auto found =
      std::find_if(rounds_.rbegin(), rounds_.rend(), [&](const auto& each) { return each.number == number; });
  return found == rounds_.rend() ? nullptr : &*found;
}

bool RouterChecker::has_majorities(const OpenRound& round, std::uint32_t first, Version least) const {
  const auto counts = [&](const Identity& holder) {
    const auto replica = std::ranges::find(round.replicas, holder.node, &Replica::node);
    return replica != round.replicas.end() && replica->replied == holder.incarnation && replica->version >= least;
  };
  const Segment segment = layout_->segment_of(round.key());
  for (std::uint32_t i = first; i < layout_->configuration_count(); ++i)
    if (!has_majority(layout_->replicas(i, segment), counts)) return false;
  return true;
}

}  // namespace orrery::store
