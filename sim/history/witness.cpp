// A commit is applied before its result is known, and applied again with the result when the operation returns.
#include "sim/history/witness.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "algorithms/process/ensure.hpp"

namespace orrery::history {

Operation Witness::operation_of(std::uint32_t process, const HistoryCall& call) {
  const auto [key, is_new] = keys_.try_emplace(object_name(call), static_cast<std::uint32_t>(objects_.size()));
  if (is_new) {
    const Model* const model = call.model.empty() ? model_ : model_named(call.model);
    objects_.push_back({model, {model->initial(values_, Values::nil)}});
  }
  return {.call = call.call,
          .process = process,
          .key = key->second,
          .argument = values_.of(call.argument),
          .second = values_.of(call.second)};
}

void Witness::invoke(std::uint32_t process, const HistoryCall& call, Duration now) {
  ENSURE(!has_open(process));
  events_.push_back({process, now, call});
  if (process >= clients_.size()) clients_.resize(process + 1);
  const Operation operation = operation_of(process, call);
  clients_[process].open = Open{operation, objects_[operation.key].states.size() - 1, std::nullopt};
}

void Witness::commit(std::uint32_t process, const HistoryCall& call) {
  if (process >= clients_.size() || only_reads(call.call)) return;
  Operation operation = operation_of(process, call);
  const auto is_same = [operation](const Operation& other) {
    return other.call == operation.call && other.key == operation.key && other.argument == operation.argument &&
           other.second == operation.second;
  };
  Object& object = objects_[operation.key];
  object.model->normalize(operation, values_);
  const State next = object.model->step(object.states.back(), operation, values_);
  if (next == impossible) return;
  Client& client = clients_[process];
  if (client.open && !client.open->committed_in && is_same(client.open->operation))
    client.open->committed_in = object.states.size() - 1;
  else if (const auto late = std::ranges::find_if(client.unknown, is_same); late != client.unknown.end())
    client.unknown.erase(late);
  else
    return;
  object.states.push_back(next);
}

bool Witness::finish(std::uint32_t process, const Response& response, Duration now) {
  events_.push_back({process, now, response});
  Client& client = clients_[process];
  const Open open = std::exchange(client.open, std::nullopt).value();
  if (response.outcome == Outcome::ok) return explains_result(open, response.result);
  if (response.outcome == Outcome::fail) return !open.committed_in;
  if (!open.committed_in && !only_reads(open.operation.call)) client.unknown.push_back(open.operation);
  return true;
}

bool Witness::explains_result(const Open& open, const HistoryValue& result) {
  Operation operation = open.operation;
  operation.outcome = Outcome::ok;
  operation.result = values_.of(result);
  const Object& object = objects_[operation.key];
  object.model->normalize(operation, values_);
  const auto after = [&](State state) { return object.model->step(state, operation, values_); };
  const std::span<const State> states(object.states.data(), object.states.size());
  if (open.committed_in) {
    const auto at = static_cast<std::size_t>(*open.committed_in);
    return after(states[at]) == states[at + 1];
  }
  return std::ranges::any_of(states.subspan(static_cast<std::size_t>(open.invoked_in)),
                             [&](State state) { return after(state) == state; });
}

}  // namespace orrery::history
