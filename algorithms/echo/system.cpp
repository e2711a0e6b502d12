// Echo, as the world and its users see it.
#include <algorithm>
#include <string>

#include "algorithms/echo/claims.hpp"
#include "algorithms/echo/echo.hpp"

namespace orrery::echo {
namespace {

template <Role role>
bool holds_role(const FaceBox& face) {
  const auto* server = face.get<ServerFace>();
  return server != nullptr && server->role == role;
}

Message parse_say(std::span<const std::string_view> arguments) {
  if (arguments.size() != 1) throw OperationError("expected one argument: say TEXT");
  return Message::of(Say{std::string(arguments[0])});
}

Message generate_say(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  static constexpr Site site("echo.word");
  return Message::of(Say{"word" + std::to_string(pick_key(picker, site, shape))});
}

Parts bind(const SystemSetup& setup, const std::vector<OptionSpec>& specs) {
  const Mutants<Mutant> mutants(setup.mutants);
  const auto options_of = [&](NodeId node) {
    const auto own = read_options<Options>(specs, setup.options_of(node));
    if (own.retry <= Duration(0)) throw OptionError("retry", "expected a duration above 0");
    return own;
  };
  std::vector<Options> options(setup.node_count(), options_of(no_node));
  for (const NodeId client : setup.clients) options[client.value] = options_of(client);  // with its `per_node`
  Parts parts;
  parts.server = [mutants](NodeId) { return std::make_unique<Server>(mutants); };
  parts.client = [servers = setup.servers, clients = setup.clients, options](NodeId node) {
    const auto rank = static_cast<std::size_t>(std::find(clients.begin(), clients.end(), node) - clients.begin());
    return std::make_unique<Client>(servers[rank % servers.size()], options[node.value]);
  };
  parts.judges = [] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_judge());
    return judges;
  };
  return parts;
}

System make_system() {
  System system;
  system.name = "echo";
  system.about = "servers that log each request to disk: the smallest complete system, meant as a template";
  system.options = {option("retry", &Options::retry, "how long a client waits before it retries")
                        .local_to("clients")
                        .sensible(multiple_of(2, "round_trip"), std::chrono::seconds(10))};
  system.servers = {process_spec<Server>()};
  system.clients = {process_spec<Client>()};
  system.roles = {
      {"quiet", RoleStyle::idle, "a server that has everything that it received on disk", holds_role<Role::quiet>},
      {"busy", RoleStyle::active, "a server that has received something that is not yet on disk",
       holds_role<Role::busy>}};
  system.messages = {
      {&type_of<Say>(), 0, false, [](const Message& m) { return "say " + m.as<Say>()->text; }, "a client sends a text"},
      {&type_of<Heard>(), 0, true, [](const Message& m) { return "heard " + std::to_string(m.as<Heard>()->count); },
       "the server confirms that the text is on disk; `count` is its position in the log"}};
  system.client_timers = {"retry"};
  system.bundles = {{"echo", {"echo.remembers", "echo.hears_somebody"}}};
  system.mutants = {{"echo.answer_before_durable", "the reply is sent before the record is durable", "echo.remembers",
                     "a common bug in hand-written logs; compare etcd#14370"}};
  system.operations = {{"say", "say TEXT", "sends a text to the server", parse_say}};
  system.workloads = {{"words",
                       "clients that send the texts word0, word1, ...; `keys` sets how many different texts there are",
                       {"say"},
                       generate_say}};
  system.workloads.front().ignores = "timeout";  // a client retries until it gets a reply
  system.default_nodes = 1;
  system.space.groups = {{"nodes", 1, 3}};  // for `orrery fuzz generated:echo`
  system.space.required_fault = "crash:servers";
  system.bind = [specs = system.options](const SystemSetup& setup) { return bind(setup, specs); };
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::echo
