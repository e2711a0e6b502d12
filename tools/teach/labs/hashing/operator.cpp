// A request has the same `msg_id` for all nodes and in all retries.
#include "tools/teach/labs/hashing/operator.hpp"

#include <algorithm>
#include <chrono>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/kv/commands.hpp"
#include "sim/language/words.hpp"
#include "tools/intercept/maelstrom/client.hpp"

namespace orrery::labs::hashing {
namespace {

using maelstrom::text_in;

constexpr TimerId give_up{0};
constexpr TimerId ask_again{1};
constexpr Duration patience = std::chrono::milliseconds(300);
constexpr Site member_site{"ring.member"};
constexpr std::uint32_t greatest_count = 10'000;

std::uint32_t count_in(std::string_view word) {
  const std::uint32_t count = sim::number_in<std::uint32_t>(word).value_or(0);
  if (count == 0 || count > greatest_count)
    throw OperationError(fmt::format("expected a number from 1 to {}, got `{}`", greatest_count, word));
  return count;
}

Message parse_members(std::span<const std::string_view> arguments) {
  if (arguments.size() != 2)
    throw OperationError(fmt::format("expected `members COUNT KEYS`, got {} argument(s)", arguments.size()));
  return Message::of(ChangeMembers{count_in(arguments[0]), count_in(arguments[1])});
}

Message parse_inventory(std::span<const std::string_view> arguments) {
  if (!arguments.empty())
    throw OperationError(fmt::format("expected `inventory`, got {} argument(s)", arguments.size()));
  return Message::of(TakeInventory{});
}

/// The first keys, named as in a `kv` workload.
Value first_keys(std::uint32_t count) {
  Value keys = Value::array();
  for (std::uint32_t i = 0; i < count; ++i) keys.push_back(fmt::format("k{}", i));
  return keys;
}

}  // namespace

void declare_operator(System& system) {
  system.operations.insert(
      system.operations.end(),
      {change_operation<ChangeMembers>({"members", "members COUNT KEYS",
                                        "the client `operator` adds or removes nodes until there are COUNT members, "
                                        "then asks for the owners of KEYS "
                                        "keys",
                                        parse_members},
                                       0),
       {"inventory", "inventory", "the client `operator` asks every node what it stores", parse_inventory}});
  system.records.insert(system.records.end(), {&type_of<ChangeMembers>(), &type_of<TakeInventory>()});
  system.facts.push_back({&type_of<Unanswered>(), "retries a request to the nodes that have not responded",
                          [](const Message&) { return std::string(); }});
}

bool Operator::show(FaceBox& face) const {
  return face.update([this] { return maelstrom::ClientFace{no_node, operation_.has_value()}; });
}

void Operator::on_operation(Context& context, const Operation& operation) {
  operation_ = operation;
  if (operation.timeout > Duration(0)) context.set_timer(give_up, operation.timeout);
  if (operation.command.as<TakeInventory>() != nullptr) return ask_all(context, {{"type", "inventory"}});
  const auto* const change = operation.command.as<ChangeMembers>();
  if (change == nullptr) return finish(context, Outcome::fail);
  choose_members(context, change->count);
  ++epoch_;
  ask_all(context, {{"type", "members"}});
}

void Operator::choose_members(Context& context, std::uint32_t count) {
  const auto move_one = [&context](std::vector<NodeId>& from, std::vector<NodeId>& to) {
    const auto chosen = from.begin() + context.pick(member_site, static_cast<std::uint32_t>(from.size()));
    to.push_back(*chosen);
    from.erase(chosen);
  };
  while (members_.size() < count && !others_.empty()) move_one(others_, members_);
  while (members_.size() > count) move_one(members_, others_);
}

void Operator::ask_all(Context& context, Value request) {
  request_ = std::move(request);
  request_["epoch"] = epoch_;
  request_["msg_id"] = ++requests_;
  awaited_ = config_->servers;
  ask_awaited(context);
}

void Operator::ask_awaited(Context& context) {
  for (const NodeId node : awaited_) {
    if (request_.at("type") == "members") {  // in an order that differs between nodes
      std::vector<std::string> names = names_of(members_);
      std::rotate(names.begin(), names.begin() + static_cast<std::ptrdiff_t>(node.value % names.size()), names.end());
      request_["members"] = std::move(names);
    }
    context.send_now(node, maelstrom::message_of<maelstrom::Request>(request_));
  }
  context.set_timer(ask_again, patience);
}

void Operator::on_timer(Context& context, TimerId timer) {
  if (!operation_) return;
  if (timer == give_up) return finish(context, Outcome::unknown);
  context.observe(Unanswered{fmt::format("{}_ok for list {} from {}", text_in(request_, "type"), epoch_,
                                         fmt::join(names_of(awaited_), ", "))});
  ask_awaited(context);
}

void Operator::on_message(Context& context, NodeId from, const Message& message) {
  const auto* const reply = message.as<maelstrom::Reply>();
  if (reply == nullptr || !operation_ || reply->type != text_in(request_, "type") + "_ok") return;
  if (number_in(Value::parse(reply->body), "in_reply_to") != requests_) return;
  std::erase(awaited_, from);
  if (!awaited_.empty()) return;
  const auto* const change = operation_->command.as<ChangeMembers>();
  if (change == nullptr || reply->type == "owners_ok") return finish(context, Outcome::ok);
  ask_all(context, {{"type", "owners"}, {"keys", first_keys(change->keys)}});
}

void Operator::finish(Context& context, Outcome outcome) {
  if (operation_) context.finish(operation_->id, outcome, outcome == Outcome::ok ? Message::of(kv::Done{}) : Message());
  context.cancel_timer(give_up);
  context.cancel_timer(ask_again);
  operation_.reset();
}

std::vector<std::string> Operator::names_of(const std::vector<NodeId>& nodes) const {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const NodeId node : nodes) names.push_back(config_->names[node.value]);
  return names;
}

}  // namespace orrery::labs::hashing
