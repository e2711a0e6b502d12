// Each kind of object has its own key names (k0, L0, q0, n0), because in most stores a key has a fixed type.
#include "tools/intercept/clients/operations.hpp"

#include <array>
#include <iterator>
#include <optional>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"
#include "algorithms/locking/commands.hpp"
#include "sim/language/words.hpp"

namespace orrery::programs {
namespace {

using Arguments = std::span<const std::string_view>;

Message parse_enqueue(Arguments arguments) {
  if (arguments.size() != 2) throw OperationError("expected `enqueue QUEUE VALUE`");
  return Message::of(Enqueue{std::string(arguments[0]), std::string(arguments[1])});
}
Message parse_add(Arguments arguments) {
  const std::optional<std::int64_t> number =
      arguments.size() == 2 ? sim::number_in<std::int64_t>(arguments[1]) : std::nullopt;
  if (!number) throw OperationError("expected `add COUNTER NUMBER`, such as `add visits 1`");
  return Message::of(AddTo{std::string(arguments[0]), *number});
}
template <class Command>
Message parse_of_object(Arguments arguments) {
  if (arguments.size() != 1) throw OperationError("expected one argument: the name of the object");
  return Message::of(Command{std::string(arguments[0])});
}

constexpr Site kind_site{"programs.operation"};
constexpr Site key_site{"programs.key"};

/// Chooses at random between two operations, using the weights of the mix. Returns true for `first`.
bool is_first(Picker& picker, const WorkloadShape& shape, std::string_view first) {
  std::uint32_t own = 0;
  std::uint32_t all = 0;
  for (const auto& [operation, weight] : shape.mix) {
    own += operation == first ? weight : 0;
    all += weight;
  }
  return all == 0 ? picker.pick(kind_site, 2) == 0 : picker.pick(kind_site, all) < own;
}

Message generate_on_store(Picker& picker, const WorkloadShape& shape, NodeId client, std::uint64_t slot) {
  WorkloadShape with_mix = shape;
  if (with_mix.mix.empty()) with_mix.mix = {{"get", 1}, {"put", 1}};  // supported by every store
  return kv::workloads().front().generate(picker, with_mix, client, slot);
}
Message generate_on_queue(Picker& picker, const WorkloadShape& shape, NodeId client, std::uint64_t slot) {
  const bool puts = is_first(picker, shape, "enqueue");
  std::string queue = fmt::format("q{}", pick_key(picker, key_site, shape));
  return puts ? Message::of(Enqueue{std::move(queue), fmt::format("{}.{}", client.value, slot)})
              : Message::of(Dequeue{std::move(queue)});
}
Message generate_on_counter(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  const bool adds = is_first(picker, shape, "add");
  std::string counter = fmt::format("n{}", pick_key(picker, key_site, shape));
  return adds ? Message::of(AddTo{std::move(counter), 1}) : Message::of(ReadSum{std::move(counter)});
}

std::optional<HistoryCall> call_of(const Message& command) {
  if (const auto* take = command.as<locking::Acquire>()) return HistoryCall{Call::acquire, take->lock, {}, {}, "mutex"};
  if (const auto* give = command.as<locking::Release>()) return HistoryCall{Call::release, give->lock, {}, {}, "mutex"};
  if (const auto* put = command.as<Enqueue>()) return HistoryCall{Call::enqueue, put->queue, put->value, {}, "queue"};
  if (const auto* take = command.as<Dequeue>()) return HistoryCall{Call::dequeue, take->queue, {}, {}, "queue"};
  if (const auto* add = command.as<AddTo>()) return HistoryCall{Call::add, add->counter, add->number, {}, "counter"};
  if (const auto* read = command.as<ReadSum>()) return HistoryCall{Call::read, read->counter, {}, {}, "counter"};
  return kv::history().call(command);
}

HistoryValue value_of(const Message& result) {
  if (const auto* sum = result.as<Sum>()) return sum->sum;
  if (const auto* acquired = result.as<locking::Acquired>()) {
    if (acquired->token.value == 0) return {};
    return static_cast<std::int64_t>(acquired->token.value);
  }
  return kv::history().result(result);
}

}  // namespace

Words words_of(const Message& command, NodeId client) {
  Words words;
  words.client = fmt::format("client-{}", client.value);
  const auto say = [&](std::string_view verb, const std::string& key, std::string value = {}) {
    words.verb = verb;
    words.key = key;
    words.value = std::move(value);
  };
  if (const auto* get = command.as<kv::Get>()) say("get", get->key);
  if (const auto* put = command.as<kv::Put>()) say("put", put->key, put->value);
  if (const auto* append = command.as<kv::AppendTo>()) say("append", append->key, append->value);
  if (const auto* erase = command.as<kv::Delete>()) say("delete", erase->key);
  if (const auto* cas = command.as<kv::Cas>()) {
    say("cas", cas->key, cas->value);
    words.expected = cas->expected;
  }
  if (const auto* acquire = command.as<locking::Acquire>()) say("acquire", acquire->lock);
  if (const auto* release = command.as<locking::Release>()) say("release", release->lock);
  if (const auto* enqueue = command.as<Enqueue>()) say("enqueue", enqueue->queue, enqueue->value);
  if (const auto* dequeue = command.as<Dequeue>()) say("dequeue", dequeue->queue);
  if (const auto* add = command.as<AddTo>()) say("add", add->counter, std::to_string(add->number));
  if (const auto* read = command.as<ReadSum>()) say("sum", read->counter);
  return words;
}

Message result_of(const Message& command, bool did, std::string value) {
  const std::optional<std::int64_t> number = sim::number_in<std::int64_t>(sim::trimmed(value, " \t\r\n\""));
  if (command.as<kv::Get>() != nullptr || command.as<Dequeue>() != nullptr)
    return Message::of(did ? kv::Value{true, std::move(value)} : kv::Value{});
  if (command.as<kv::Delete>() != nullptr) return Message::of(kv::Deleted{did});
  if (command.as<kv::Cas>() != nullptr) return Message::of(kv::Swapped{did});
  if (command.as<AddTo>() != nullptr && number) return Message::of(Sum{*number});
  if (command.as<ReadSum>() != nullptr)  // other text stays, so that the violation shows it
    return number || value.empty() ? Message::of(Sum{number.value_or(0)})
                                   : Message::of(kv::Value{true, std::move(value)});
  if (command.as<locking::Acquire>() != nullptr)
    return did ? Message::of(locking::Acquired{locking::Token{static_cast<std::uint64_t>(number.value_or(0))}})
               : Message::of(locking::Refused{"held"});
  if (command.as<locking::Release>() != nullptr && !did) return Message::of(locking::Refused{"not_held"});
  return Message::of(kv::Done{});
}

std::vector<OperationSpec> operations() {
  std::vector<OperationSpec> all = kv::operations();
  for (OperationSpec& each : locking::operations())
    if (each.name == "acquire" || each.name == "release") all.push_back(std::move(each));
  all.push_back({"enqueue", "enqueue QUEUE VALUE", "appends a value to a queue", parse_enqueue});
  all.push_back(
      {"dequeue", "dequeue QUEUE", "removes and returns the first value of a queue", parse_of_object<Dequeue>});
  all.push_back({"add", "add COUNTER NUMBER", "adds to a counter", parse_add});
  all.push_back({"sum", "sum COUNTER", "reads a counter", parse_of_object<ReadSum>});
  return all;
}

std::vector<WorkloadSpec> workloads() {
  std::vector<WorkloadSpec> all = kv::workloads();
  for (WorkloadSpec& workload : all) workload.generate = generate_on_store;
  for (WorkloadSpec& each : locking::workloads())
    if (each.kind == "lock-pairs") all.push_back(std::move(each));
  all.push_back({"queue", "clients that enqueue and dequeue values", {"enqueue", "dequeue"}, generate_on_queue});
  all.push_back({"counter", "clients that add to counters and read them", {"add", "sum"}, generate_on_counter});
  return all;
}

HistorySpec history() { return {kv::history().model, call_of, value_of}; }

std::vector<const Type*> records() {
  std::vector<const Type*> all = kv::types();
  const std::array own{&type_of<locking::Acquire>(),
                       &type_of<locking::Release>(),
                       &type_of<locking::Acquired>(),
                       &type_of<locking::Refused>(),
                       &type_of<Enqueue>(),
                       &type_of<Dequeue>(),
                       &type_of<AddTo>(),
                       &type_of<ReadSum>(),
                       &type_of<Sum>()};
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

std::string result_text(const Message& result) {
  if (const auto* sum = result.as<Sum>()) return std::to_string(sum->sum);
  const std::string of_lock = locking::result_text(result);
  return of_lock.empty() ? kv::result_text(result) : of_lock;
}

}  // namespace orrery::programs
