// Parsing, drawing and naming of what operators ask.
#include "algorithms/raft/commands.hpp"

#include <array>
#include <cstdint>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::raft {

namespace {

using Arguments = std::span<const std::string_view>;

template <class Command>
Message parse_one(Arguments arguments) {
  if (arguments.size() != 1)
    throw OperationError(fmt::format("expected the name of one server, got {} argument(s)", arguments.size()));
  return Message::of(Command{std::string(arguments.front())});
}
Message parse_voters(Arguments arguments) {
  if (arguments.empty()) throw OperationError("expected the names of the servers that should be voters");
  return Message::of(SetVoters{{arguments.begin(), arguments.end()}});
}

constexpr Site operation_site{"raft.operation"};
constexpr Site server_site{"raft.server"};
constexpr std::array<std::pair<std::string_view, std::uint32_t>, 5> usual_mix{
    {{"add_server", 4}, {"remove_server", 3}, {"transfer", 1}, {"set_voters", 1}, {"add_learner", 1}}};

template <class Mix>
std::string_view pick_operation(Picker& picker, const Mix& mix) {
  std::uint32_t total = 0;
  for (const auto& each : mix) total += each.second;
  ENSURE(total > 0);
  std::uint32_t draw = picker.pick(operation_site, total);
  for (const auto& [operation, weight] : mix) {
    if (draw < weight) return operation;
    draw -= weight;
  }
  ensure_failed("draw is below the sum of the weights", "pick_operation");
}

/// All servers but a few: as many as may be missing from a majority.
Message generate_voters(Picker& picker, const std::vector<std::string>& servers) {
  const auto count = static_cast<std::uint32_t>(servers.size());
  SetVoters wanted{servers};
  for (std::uint32_t leave = picker.pick(server_site, (count - 1) / 2 + 1); leave > 0; --leave)
    wanted.servers.erase(wanted.servers.begin() +
                         picker.pick(server_site, static_cast<std::uint32_t>(wanted.servers.size())));
  return Message::of(std::move(wanted));
}

Message generate(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  ENSURE(shape.servers != nullptr && !shape.servers->empty());
  const std::vector<std::string>& servers = *shape.servers;
  const std::string_view operation =
      shape.mix.empty() ? pick_operation(picker, usual_mix) : pick_operation(picker, shape.mix);
  if (operation == "set_voters") return generate_voters(picker, servers);
  const std::string& server = servers[picker.pick(server_site, static_cast<std::uint32_t>(servers.size()))];
  if (operation == "add_server") return Message::of(AddServer{server});
  if (operation == "remove_server") return Message::of(RemoveServer{server});
  if (operation == "add_learner") return Message::of(AddLearner{server});
  ENSURE(operation == "transfer");
  return Message::of(TransferLeadership{server});
}

}  // namespace

bool is_operators(const Message& command) {
  return command.as<AddServer>() != nullptr || command.as<RemoveServer>() != nullptr ||
         command.as<AddLearner>() != nullptr || command.as<SetVoters>() != nullptr ||
         command.as<TransferLeadership>() != nullptr;
}

std::string command_text(const Message& command) {
  if (const auto* add = command.as<AddServer>()) return "add_server " + add->server;
  if (const auto* add = command.as<AddLearner>()) return "add_learner " + add->server;
  if (const auto* remove = command.as<RemoveServer>()) return "remove_server " + remove->server;
  if (const auto* transfer = command.as<TransferLeadership>()) return "transfer " + transfer->server;
  if (const auto* force = command.as<ForceNewCluster>()) return "force_new_cluster " + force->server;
  if (const auto* voters = command.as<SetVoters>())
    return fmt::format("set_voters {}", fmt::join(voters->servers, " "));
  return {};
}

std::vector<OperationSpec> operators_operations() {
  return {
      change_operation<AddServer>({"add_server", "add_server SERVER",
                                   "adds the server as a voter, once it has caught up", parse_one<AddServer>}),
      change_operation<AddLearner>({"add_learner", "add_learner SERVER",
                                    "adds the server as a learner, which receives the log but does not vote",
                                    parse_one<AddLearner>}),
      change_operation<RemoveServer>(
          {"remove_server", "remove_server SERVER", "removes the server from the cluster", parse_one<RemoveServer>}),
      change_operation<SetVoters>(
          {"set_voters", "set_voters SERVER...", "makes these servers the voters, using joint consensus", parse_voters},
          all_arguments),
      change_operation<TransferLeadership>(
          {"transfer", "transfer SERVER", "transfers leadership to the server", parse_one<TransferLeadership>}),
      change_operation<ForceNewCluster>({"force_new_cluster", "force_new_cluster SERVER",
                                         "forces the server to become the only member of the cluster, without asking a "
                                         "quorum; entries that it lacks are "
                                         "lost",
                                         parse_one<ForceNewCluster>}),
  };
}

WorkloadSpec membership_workload() {
  WorkloadSpec spec;
  spec.kind = "membership";
  spec.about = "simulated administrators who add, remove and replace servers and transfer leadership";
  spec.operations = {"add_server", "add_learner", "remove_server", "set_voters", "transfer"};
  spec.generate = generate;
  spec.ignores = "keys skew";
  return spec;
}

}  // namespace orrery::raft
