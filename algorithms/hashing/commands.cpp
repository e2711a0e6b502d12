// Parsing the operator's commands, and saying them again.
#include "algorithms/hashing/commands.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include <fmt/format.h>

namespace orrery::hashing {

namespace {

using Arguments = std::span<const std::string_view>;

template <class Command>
Message parse_named(Arguments arguments) {
  if (arguments.size() != 1) throw OperationError("expected one argument: the name of a node");
  return Message::of(Command{std::string(arguments[0])});
}

/// A weight in decimals: 1, 0.5, 2.25.
std::optional<Ratio> parse_weight(std::string_view text) {
  const std::size_t dot = std::min(text.find('.'), text.size());
  std::string digits(text.substr(0, dot));
  std::string decimals(dot == text.size() ? "" : text.substr(dot + 1));
  if (digits.empty() || decimals.size() > 9 || digits.size() > 6 || (dot != text.size() && decimals.empty())) return {};
  decimals.resize(9, '0');
  digits += decimals;
  std::int64_t parts = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), parts);
  if (error != std::errc() || end != digits.data() + digits.size() || parts <= 0) return {};
  return Ratio{parts};
}

Message parse_reweigh(Arguments arguments) {
  if (arguments.size() != 2) throw OperationError("expected `weight NODE WEIGHT`");
  const auto weight = parse_weight(arguments[1]);
  if (!weight)
    throw OperationError(
        fmt::format("{} is not a valid weight: expected a number above 0 and below 1000000", arguments[1]));
  return Message::of(Reweigh{std::string(arguments[0]), *weight});
}

std::string_view pick_command(Picker& picker, const WorkloadShape& shape) {
  static constexpr Site site("hashing.command");
  static const decltype(shape.mix) default_mix{{"leave", 2}, {"join", 3}, {"weight", 2}};
  const auto& mix = shape.mix.empty() ? default_mix : shape.mix;
  std::uint32_t total = 0;
  for (const auto& each : mix) total += each.second;
  auto chosen = mix.begin();
  for (std::uint32_t rest = picker.pick(site, total); rest >= chosen->second; ++chosen) rest -= chosen->second;
  return chosen->first;
}

/// The workload does not know the current members, so the system refuses some of its commands.
Message generate_command(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  static constexpr Site node_site("hashing.node");
  static constexpr Site weight_site("hashing.weight");
  static constexpr std::array weights{2000, 1000, 1000, 3000, 500, 1500};
  ENSURE(shape.servers != nullptr && !shape.servers->empty());
  const std::string& node = (*shape.servers)[picker.pick(node_site, static_cast<std::uint32_t>(shape.servers->size()))];
  const std::string_view command = pick_command(picker, shape);
  if (command == "join") return Message::of(Join{node});
  if (command == "leave") return Message::of(Leave{node});
  return Message::of(Reweigh{node, per_mille(weights[picker.pick(weight_site, std::uint32_t{weights.size()})])});
}

}  // namespace

WorkloadSpec membership_workload() {
  return {.kind = "membership",
          .about = "simulated operators who add and remove random nodes and change their weights",
          .operations = {"join", "leave", "weight"},
          .generate = generate_command,
          .ignores = "keys skew"};
}

std::vector<OperationSpec> operations() {
  return {change_operation<Join>({"join", "join NODE", "adds a node to the members", parse_named<Join>}),
          change_operation<Leave>({"leave", "leave NODE", "removes a member", parse_named<Leave>}),
          change_operation<Reweigh>({"weight", "weight NODE WEIGHT", "changes a member's weight", parse_reweigh})};
}

std::vector<const Type*> command_types() { return {&type_of<Join>(), &type_of<Leave>(), &type_of<Reweigh>()}; }

bool is_command(const Message& message) {
  return message.as<Join>() != nullptr || message.as<Leave>() != nullptr || message.as<Reweigh>() != nullptr;
}

std::string command_text(const Message& command) {
  if (const auto* join = command.as<Join>()) return "join " + join->node;
  if (const auto* leave = command.as<Leave>()) return "leave " + leave->node;
  if (const auto* reweigh = command.as<Reweigh>())
    return fmt::format("weight {} {}", reweigh->node, static_cast<double>(reweigh->weight.parts_per_billion) / 1e9);
  return {};
}

HistoryCall history_call(const Message& command) { return {Call::write, "members", command_text(command), {}}; }

}  // namespace orrery::hashing
