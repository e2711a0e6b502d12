// All flags are validated before the data directory is touched.
#include "tools/real/serve/server.hpp"

#include <algorithm>
#include <csignal>
#include <memory>
#include <ostream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/resource.h>
#include <unistd.h>

#include "algorithms/keyspace/system.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/real/host/event_lines.hpp"
#include "tools/real/host/failure.hpp"
#include "tools/real/serve/door.hpp"
#include "tools/real/serve/operation_service.hpp"
#include "tools/real/serve/out_of_memory.hpp"
#include "tools/real/serve/store_service.hpp"

namespace orrery::serving {
namespace {

using tools::BadInput;

NodeId place_of(const std::string& node, const std::vector<std::string>& names) {
  const auto own = std::ranges::find(names, node);
  if (own == names.end())
    throw BadInput(fmt::format(R"(--node: expected this node's name, one of {}, found "{}"{})", fmt::join(names, ", "),
                               tools::visible(node), tools::did_you_mean(node, names)));
  return {static_cast<std::uint32_t>(own - names.begin())};
}

void ask_for_secret(const host::Cluster& cluster, const host::Address& own) {
  const auto check = [&](const host::Address& address) {
    if (cluster.secret.empty() && !address.is_loopback())
      throw BadInput(
          fmt::format("{} is not a loopback address: expected --secret-file FILE, with the same secret on every node",
                      address.text()));
  };
  check(own);
  for (const host::Member& member : cluster.members) check(member.address);
}

/// Raises the descriptor limit to its maximum. Each connection needs one, and a shell's default is about a thousand.
std::size_t raise_descriptors() {
  rlimit limit{};
  getrlimit(RLIMIT_NOFILE, &limit);
  const rlimit raised{limit.rlim_max, limit.rlim_max};
  return setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur;
}

Door::Record recorder_to(const std::string& path, std::ostream& standard) {
  if (path.empty()) return nullptr;
  if (path == "-")
    return [&standard](const Message& event) {
      if (!(standard << host::event_line(event) << std::flush)) throw host::Failure(host::with_reason("--record -"));
    };
  const auto file =
      std::make_shared<tools::OutputFile>(path, tools::OutputKind::event_record,
                                          tools::OutputOptions{.mode = tools::WriteMode::append, .is_private = true});
  return [file](const Message& event) {
    try {
      file->write(host::event_line(event));
      file->flush();
    } catch (const BadInput& error) {
      throw host::Failure(fmt::format("--record {}", error.what()));
    }
  };
}

/// A process fails an ENSURE when it learns of a node that it does not know. Report that as an incomplete `--nodes`.
void report_incomplete_nodes(const host::Host& host) {
  const std::vector<host::Member>& members = host.settings().cluster.members;
  for (NodeId peer{}; peer.value < members.size(); ++peer.value)
    if (const std::uint64_t known = host.peers().standing(peer).members_known; known > members.size())
      throw BadInput(fmt::format("--nodes: expected the {} nodes that {} lists, found {}", known,
                                 members[peer.value].name, members.size()));
}

void run(host::Host& host, const ServerLog& log, const Door::Record& record) {
  std::unique_ptr<Service> service;
  if (host.settings().system == &keyspace::system())
    service = std::make_unique<StoreService>(host);
  else
    service = std::make_unique<OperationService>(host);
  Door door(host, *service, log, record, raise_descriptors());
  try {
    host.run(door, [] { return !tools::InterruptWatch::interrupted(); });
  } catch (const EnsureFailure&) {
    report_incomplete_nodes(host);
    throw;
  }
}

}  // namespace

int serve(const ServeFlags& flags, tools::Console& console) {
  host::Settings settings;
  const System& system = system_of(flags, console);
  const std::vector<ListedNode> nodes = nodes_of(flags, system, console);
  const std::vector<std::string> servers = servers_among(nodes, system);
  const std::vector<std::string> founders = founders_of(flags, servers, console);
  std::vector<std::string> names = setup_of(flags, system, nodes, founders.empty() ? servers : founders).names;
  names.resize(nodes.size());
  settings.system = &system;
  settings.self = place_of(flags.node.empty() && names.size() == 1 ? names.front() : flags.node, names);
  settings.cluster = {system.name, members_of(nodes), {}, secret_of(flags, console)};
  const host::Member self = settings.cluster.members[settings.self.value];
  const host::Address address = flags.listen.empty() ? self.address : host::Address::parse(flags.listen, "--listen");
  ask_for_secret(settings.cluster, address);
  const Door::Record record = recorder_to(flags.record, console.out);

  const tools::InterruptWatch watch;
  std::signal(SIGPIPE, SIG_IGN);  // the reader of the log may exit
  std::signal(SIGXFSZ, SIG_IGN);  // a write fails instead
  const ServerLog log(console.err, flags.log, console.verbosity, self.name);
  const OutOfMemoryExit out_of_memory_exit(log);
  try {
    const tools::Descriptor listener(address.listen());
    const host::Folder folder(flags.data.empty() ? "orrery-" + self.name : flags.data);
    settings.identity = identity_in(folder, {system.name, self.name, names, founders}, servers);
    settings.cluster.founders = settings.identity.founders;
    settings.setup = setup_of(flags, system, nodes, settings.cluster.founders);
    host::Host host(std::move(settings), folder, listener.number());
    log.say("start",
            fmt::format("{} is listening on {}, data directory {}", system.name, address.text(), folder.path_of("")));
    run(host, log, record);
  } catch (const host::Failure& failure) {
    log.say("failure", failure.what());
    return tools::finding;
  }
  log.say("stop", "shutdown requested");
  return tools::as_expected;
}

}  // namespace orrery::serving
