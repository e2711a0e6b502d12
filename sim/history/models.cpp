// The models that come with the checker: registers and the key-value store, lists, sets, queues, counters and locks.
#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/ensure.hpp"
#include "sim/history/fenced_mutex.hpp"
#include "sim/history/model.hpp"

namespace orrery::history {
namespace {

constexpr ValueId as_value(State state) { return static_cast<ValueId>(state); }
bool succeeded(const Operation& operation) { return operation.outcome == Outcome::ok; }

/// Told nothing, or told this.
bool agrees(const Operation& operation, bool flag) {
  return !succeeded(operation) || operation.result == Values::nil || operation.result == Values::flag(flag);
}

/// Called as it is told, with a value as its state unless it says otherwise.
class NamedModel : public Model {
 public:
  NamedModel(std::string_view name, std::string_view about, std::vector<Call> calls)
      : name_(name), about_(about), calls_(std::move(calls)) {}
  std::string_view name() const override { return name_; }
  std::string_view about() const override { return about_; }
  std::span<const Call> calls() const override { return calls_; }
  std::string print(State state, const Values& values, std::span<const std::string>) const override {
    return values.print(as_value(state));
  }
  State copied(State state, const Values& from, Values& to) const override { return to.copied(from, as_value(state)); }

 private:
  std::string_view name_;
  std::string_view about_;
  std::vector<Call> calls_;
};

/// A value that is read and replaced. The state is the value.
class ValueModel final : public NamedModel {
 public:
  using NamedModel::NamedModel;
  State initial(Values&, ValueId value) const override { return value; }

  State step(State state, const Operation& operation, Values& values) const override {
    switch (operation.call) {
      case Call::read:
        return !succeeded(operation) || operation.result == state ? state : impossible;
      case Call::write:
        return operation.argument;
      case Call::cas: {
        const bool matches = state == operation.argument;
        if (!agrees(operation, matches)) return impossible;
        return matches ? operation.second : state;
      }
      case Call::append:
        if (!takes_more(state, values)) return impossible;
        return values.concatenated(as_value(state), operation.argument);
      case Call::erase:
        return agrees(operation, state != Values::nil) ? State{Values::nil} : impossible;
      default:
        break;
    }
    ensure_failed("the model knows the call", "step");
  }

  bool observes(const Operation& operation) const override {
    const bool swaps_nothing =
        operation.call == Call::cas && operation.result == Values::yes && operation.argument == operation.second;
    return swaps_nothing || Model::observes(operation);
  }
  Asked asked(State state, const Operation& operation, const Values& values) const override {
    const bool refused = operation.result == Values::no;
    const bool told = operation.result != Values::nil;
    switch (operation.call) {
      case Call::read:
        return {Asked::What::one, operation.result};
      case Call::write:
        return {Asked::What::nothing};
      case Call::append:
        return {takes_more(state, values) ? Asked::What::nothing : Asked::What::some};
      case Call::cas:
        // It fails in this state and in all that appends can make of it.
        if (refused && !may_grow(state, operation.argument, values)) return {Asked::What::nothing};
        if (succeeded(operation) && (refused || !told)) return {};
        return {Asked::What::one, operation.argument};
      case Call::erase:
        if (refused) return {Asked::What::one, Values::nil};
        return {told && state == Values::nil ? Asked::What::some : Asked::What::nothing};
      default:
        return {};
    }
  }
  bool forgets(const Operation& operation) const override {
    const bool swaps = operation.call == Call::cas && operation.result == Values::yes;
    return operation.call == Call::read || operation.call == Call::write || operation.call == Call::erase || swaps;
  }
  bool may_grow(State state, State goal, const Values& values) const override {
    if (state == goal) return true;
    if (!takes_more(state, values) || values.kind(as_value(goal)) != ValueKind::text) return false;
    return state == Values::nil || values.text_of(as_value(goal)).starts_with(values.text_of(as_value(state)));
  }

 private:
  static bool takes_more(State state, const Values& values) {
    return state == Values::nil || values.kind(as_value(state)) == ValueKind::text;
  }
};

/// A list that only grows, read whole. The state is the list.
class ListModel final : public NamedModel {
 public:
  ListModel()
      : NamedModel("list-append", "append-only lists that are read whole: append, read", {Call::append, Call::read}) {}
  State initial(Values&, ValueId value) const override { return value == Values::nil ? Values::empty_list : value; }
  State step(State state, const Operation& operation, Values& values) const override {
    if (operation.call == Call::append) return values.extended(as_value(state), operation.argument);
    return !succeeded(operation) || operation.result == state ? state : impossible;
  }
  void normalize(Operation& operation, Values&) const override {
    if (operation.call == Call::read && operation.result == Values::nil) operation.result = Values::empty_list;
  }
};

/// The state is the list of the elements, in the order of their numbers.
class SetModel final : public NamedModel {
 public:
  SetModel()
      : NamedModel("set", "sets: add, remove, contains, read (the whole set)",
                   {Call::add, Call::remove, Call::contains, Call::read}) {}
  State initial(Values& values, ValueId value) const override {
    return value == Values::nil ? Values::empty_list : sorted(values.elements(value), values);
  }
  State step(State state, const Operation& operation, Values& values) const override {
    if (operation.call == Call::read) return !succeeded(operation) || operation.result == state ? state : impossible;
    std::vector<ValueId> elements = values.elements(as_value(state));
    const auto at = std::lower_bound(elements.begin(), elements.end(), operation.argument);
    const bool there = at != elements.end() && *at == operation.argument;
    if (operation.call == Call::contains) return agrees(operation, there) ? state : impossible;
    const bool adds = operation.call == Call::add;
    if (!agrees(operation, there != adds)) return impossible;
    if (there == adds) return state;
    if (adds)
      elements.insert(at, operation.argument);
    else
      elements.erase(at);
    return list_of(elements, values);
  }
  State copied(State state, const Values& from, Values& to) const override {
    std::vector<ValueId> elements;
    for (const ValueId each : from.elements(as_value(state))) elements.push_back(to.copied(from, each));
    return sorted(std::move(elements), to);
  }
  void normalize(Operation& operation, Values& values) const override {
    if (operation.call != Call::read || !succeeded(operation)) return;
    operation.result =
        operation.result == Values::nil ? Values::empty_list : sorted(values.elements(operation.result), values);
  }

 private:
  static ValueId list_of(const std::vector<ValueId>& elements, Values& values) {
    ValueId list = Values::empty_list;
    for (const ValueId each : elements) list = values.extended(list, each);
    return list;
  }
  static ValueId sorted(std::vector<ValueId> elements, Values& values) {
    std::ranges::sort(elements);
    elements.erase(std::unique(elements.begin(), elements.end()), elements.end());
    return list_of(elements, values);
  }
};

/// The state is the list of what was ever enqueued since the queue was last empty, and how much of it is gone.
class QueueModel final : public NamedModel {
 public:
  QueueModel()
      : NamedModel("queue", "a FIFO queue: enqueue, dequeue (returns nil if the queue is empty)",
                   {Call::enqueue, Call::dequeue}) {}
  State initial(Values&, ValueId value) const override {
    return state_of(value == Values::nil ? Values::empty_list : value, 0);
  }
  State step(State state, const Operation& operation, Values& values) const override {
    const ValueId list = static_cast<ValueId>(state >> 32U);
    const auto gone = static_cast<std::uint32_t>(state);
    if (operation.call == Call::enqueue) return state_of(values.extended(list, operation.argument), gone);
    const std::uint32_t left = values.length(list) - gone;
    if (left == 0) return !succeeded(operation) || operation.result == Values::nil ? state : impossible;
    if (succeeded(operation)) {
      ValueId head = list;
      for (std::uint32_t i = 1; i < left; ++i) head = values.front_of(head);
      if (values.last_of(head) != operation.result) return impossible;
    }
    return left == 1 ? state_of(Values::empty_list, 0) : state_of(list, gone + 1);
  }
  bool observes(const Operation& operation) const override {
    return operation.call == Call::dequeue && succeeded(operation) && operation.result == Values::nil;
  }
  std::string print(State state, const Values& values, std::span<const std::string>) const override {
    std::string words = "[";
    for (const ValueId each : values.elements(static_cast<ValueId>(state >> 32U), static_cast<std::uint32_t>(state)))
      words += (words.size() > 1 ? " " : "") + values.print(each);
    return words + "]";
  }
  State copied(State state, const Values& from, Values& to) const override {
    ValueId list = Values::empty_list;
    for (const ValueId each : from.elements(static_cast<ValueId>(state >> 32U), static_cast<std::uint32_t>(state)))
      list = to.extended(list, to.copied(from, each));
    return state_of(list, 0);
  }

 private:
  static State state_of(ValueId list, std::uint32_t gone) { return State{list} << 32U | gone; }
};

/// The state is the sum, with its sign bit turned over so that no sum is `impossible` but the greatest.
class CounterModel final : public NamedModel {
 public:
  CounterModel()
      : NamedModel("counter", "a counter: add NUMBER (may return the new sum), read", {Call::add, Call::read}) {}
  State initial(Values& values, ValueId value) const override {
    return state_of(value == Values::nil ? 0 : static_cast<std::uint64_t>(values.number(value)));
  }
  State step(State state, const Operation& operation, Values& values) const override {
    std::uint64_t sum = state_of(state);
    if (operation.call == Call::add) sum += static_cast<std::uint64_t>(values.number(operation.argument));
    const bool told = succeeded(operation) && (operation.call == Call::read || operation.result != Values::nil);
    if (told && (values.kind(operation.result) != ValueKind::integer ||
                 static_cast<std::uint64_t>(values.number(operation.result)) != sum))
      return impossible;
    return state_of(sum);
  }
  std::string print(State state, const Values&, std::span<const std::string>) const override {
    return fmt::format("{}", static_cast<std::int64_t>(state_of(state)));
  }
  State copied(State state, const Values&, Values&) const override { return state; }

 private:
  static constexpr State state_of(std::uint64_t sum) { return sum ^ (std::uint64_t{1} << 63U); }
};

/// A lock whose grants carry a growing number. The state is the list [holder, last token]; holder -1: it is free.
class MutexModel final : public NamedModel {
 public:
  MutexModel()
      : NamedModel("mutex",
                   "a lock: acquire (returns an increasing token, nothing, or false if the lock is held), release "
                   "[TOKEN] by its holder",
                   {Call::acquire, Call::release}) {}
  State initial(Values& values, ValueId) const override { return state_of(-1, std::int64_t{-1}, values); }
  State step(State state, const Operation& operation, Values& values) const override {
    const ValueId front = values.front_of(as_value(state));
    const std::int64_t holder = values.number(values.last_of(front));
    const std::int64_t last = values.number(values.last_of(as_value(state)));
    if (operation.call == Call::release) {
      if (holder != std::int64_t{operation.process}) return impossible;
      if (operation.argument != Values::nil && values.number(operation.argument) != last) return impossible;
      return state_of(-1, last, values);
    }
    if (succeeded(operation) && operation.result == Values::no) return holder >= 0 ? state : impossible;
    if (holder >= 0) return impossible;
    std::int64_t token = last;
    // A token that nobody saw is at least the next one; to take the least allows most.
    if (!succeeded(operation))
      token = last + 1;
    else if (values.kind(operation.result) == ValueKind::integer)
      token = values.number(operation.result);
    else
      return state_of(operation.process, last, values);
    return token > last ? state_of(operation.process, token, values) : impossible;
  }
  std::string print(State state, const Values& values, std::span<const std::string> processes) const override {
    const std::int64_t holder = values.number(values.last_of(values.front_of(as_value(state))));
    const std::int64_t last = values.number(values.last_of(as_value(state)));
    const std::string token = last < 0 ? "" : fmt::format(", last token {}", last);
    return (holder < 0 ? "free" : "held by " + process_name(holder, processes)) + token;
  }

 private:
  static State state_of(std::int64_t holder, std::int64_t last, Values& values) {
    const ValueId front = values.extended(Values::empty_list, values.integer(holder));
    return values.extended(front, values.integer(last));
  }
};

}  // namespace

bool Model::observes(const Operation& operation) const {
  if (operation.outcome != Outcome::ok) return false;
  const bool may_be_refused = operation.call == Call::cas || operation.call == Call::erase ||
                              operation.call == Call::add || operation.call == Call::remove ||
                              operation.call == Call::acquire;
  return only_reads(operation.call) || (may_be_refused && operation.result == Values::no);
}

std::string process_name(std::int64_t process, std::span<const std::string> processes) {
  const auto index = static_cast<std::size_t>(process);
  if (index >= processes.size()) return fmt::format("process {}", process);
  const std::string& name = processes[index];
  const bool is_number = name.find_first_not_of("0123456789") == std::string::npos;
  return is_number ? "process " + name : name;
}

bool Model::knows(Call call) const {
  const auto all = calls();
  return std::ranges::find(all, call) != all.end();
}

std::span<const Model* const> models() {
  static const ValueModel plain("register", "a single value: read, write", {Call::read, Call::write});
  static const ValueModel swapping("cas-register", "a single value: read, write, cas EXPECTED NEW",
                                   {Call::read, Call::write, Call::cas});
  static const ValueModel store("key-value", "one value per key: read (get), write (put), append, cas, erase (delete)",
                                {Call::read, Call::write, Call::append, Call::cas, Call::erase});
  static const ListModel list;
  static const SetModel set;
  static const QueueModel queue;
  static const CounterModel counter;
  static const MutexModel mutex;
  static const std::array<const Model*, 9> all{&plain, &swapping, &store, &list,          &set,
                                               &queue, &counter,  &mutex, &fenced_mutex()};
  return all;
}

const Model* model_named(std::string_view name) {
  for (const Model* model : models())
    if (model->name() == name) return model;
  return nullptr;
}

}  // namespace orrery::history
