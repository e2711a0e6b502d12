// MyLock, as the world and its users see it.
#include <algorithm>
#include <string>

#include "claims.hpp"
#include "my_lock.hpp"

namespace my_lock {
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
  static constexpr Site site("my_lock.word");
  return Message::of(Say{"word" + std::to_string(picker.pick(site, shape.keys))});
}

Parts bind(const SystemSetup& setup, const std::vector<OptionSpec>& specs) {
  const Mutants<Mutant> mutants(setup.mutants);
  const auto options = read_options<Options>(specs, setup.options);
  if (options.retry <= Duration(0)) throw OptionError("retry", "expected a duration above 0");
  Parts parts;
  parts.server = [mutants](NodeId) { return std::make_unique<Server>(mutants); };
  parts.client = [servers = setup.servers, clients = setup.clients, options](NodeId node) {
    const auto rank = static_cast<std::size_t>(std::find(clients.begin(), clients.end(), node) - clients.begin());
    return std::make_unique<Client>(servers[rank % servers.size()], options);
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
  system.name = "my_lock";
  system.about = "servers that write down what they hear: a small system to begin with";
  system.options = {option("retry", &Options::retry, "how long a client waits before it says it again")};
  system.servers = {process_spec<Server>()};
  system.clients = {process_spec<Client>()};
  system.roles = {{"quiet", RoleStyle::idle, "all it heard is durable", holds_role<Role::quiet>},
                  {"busy", RoleStyle::active, "something it heard is not yet durable", holds_role<Role::busy>}};
  system.messages = {
      {&type_of<Say>(), 0, false, [](const Message& m) { return "say " + m.as<Say>()->text; },
       "a client says something"},
      {&type_of<Heard>(), 0, true, [](const Message& m) { return "heard " + std::to_string(m.as<Heard>()->count); },
       "a server has written it down, as number `count`"}};
  system.client_timers = {"retry"};
  system.bundles = {{"my_lock", {"my_lock.remembers", "my_lock.hears_somebody"}}};
  system.mutants = {{"my_lock.answer_before_durable", "the answer leaves before the record is durable", "my_lock.remembers",
                     "the mistake of every hand-written log; compare etcd#14370"}};
  system.operations = {{"say", "say TEXT", "tell the server something", parse_say}};
  system.workloads = {{"words", "says word0, word1, ... (`keys` of them)", {"say"}, generate_say}};
  system.default_nodes = 1;
  system.bind = [specs = system.options](const SystemSetup& setup) { return bind(setup, specs); };
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace my_lock
