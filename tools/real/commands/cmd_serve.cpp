// orrery serve: runs one node with real sockets and files, or replays the recordings of such nodes in the simulator.
#include <memory>
#include <ostream>

#include <fmt/format.h>

#include "sim/world/twins.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/real/live/replay.hpp"
#include "tools/real/serve/server.hpp"

namespace orrery::tools {
namespace {

struct ServeOptions {
  serving::ServeFlags flags;
  std::vector<std::string> replay;
};

int replay_records(Console& console, const ServeOptions& options) {
  constexpr std::size_t record_bytes_max = std::size_t{2} << 30U;
  const serving::ServeFlags& flags = options.flags;
  const System& system = serving::system_of(flags, console);
  const std::vector<serving::ListedNode> nodes = serving::nodes_of(flags, system, console);
  const std::vector<std::string> servers = serving::servers_among(nodes, system);
  const std::vector<std::string> founders = serving::founders_of(flags, servers, console);
  const SystemSetup setup = serving::setup_of(flags, system, nodes, founders.empty() ? servers : founders);
  std::vector<live::RecordedText> records;
  records.reserve(options.replay.size());
  for (const std::string& file : options.replay)
    records.push_back({file, plain_input(console.in, file, record_bytes_max)});
  live::Replayed replayed;
  try {
    replayed = live::replay(system, setup, static_cast<std::uint32_t>(nodes.size()), records);
  } catch (const sim::TwinDiffers& differs) {
    throw Nondeterminism(fmt::format(
        "{}\nwere the recordings made by this build, with the same --nodes, --founders and --set?", differs.what()));
  }
  console.out << fmt::format(
      "replayed {} of {}, including {}: each event has the same digest in the simulator as in the recording\n",
      counted(replayed.events, "event"), counted(nodes.size(), "real node"), counted(replayed.restarts, "restart"));
  if (!replayed.violation) {
    console.out << fmt::format("{} {} passed\n", grouped(replayed.claims),
                               replayed.claims == 1 ? "property" : "properties");
    return as_expected;
  }
  console.out << fmt::format("{} is violated at {}: {}\n", replayed.violation->claim,
                             print_duration(replayed.violation->at), replayed.violation->evidence);
  return finding;
}

}  // namespace

Action add_serve(Program& program) {
  const auto options = std::make_shared<ServeOptions>();
  serving::ServeFlags& flags = options->flags;
  Arguments command = program.command(
      "serve", "run one node outside the simulator, with real sockets and files; connect with redis-cli",
      "  orrery serve --nodes n1=127.0.0.1:7001\n"
      "  orrery serve --nodes n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003 --node n1");
  command.required("--nodes LIST", flags.nodes,
                   "all nodes as NAME=HOST:PORT, or @FILE; use the same list on every node, with new nodes last");
  command.option("--node NAME", flags.node, "the name of this node");
  command.option("--data DIR", flags.data, "the data directory (default: orrery-NAME)");
  command.option("--founders LIST", flags.founders,
                 "the initial members of the cluster (default: all nodes that --nodes lists at the first start)");
  command.option("--secret-file FILE", flags.secret_file,
                 "a shared secret for nodes and clients; required unless the addresses are loopback");
  command.option("--listen HOST:PORT", flags.listen, "listen on this address instead of the one in --nodes");
  command.option("--system NAME", flags.system,
                 "the system to run (default: keyspace, or the first system in a custom testbed)");
  command.repeatable("--set OPTION=VALUE", flags.set, "set an option of the system; `describe` lists them");
  command.choice<serving::LogForm>("--log", flags.log,
                                   {{"text", serving::LogForm::text}, {"json", serving::LogForm::json}},
                                   "the format of the log on standard error (default: text)");
  command.option("--record FILE", flags.record,
                 "append each event, with its clock readings and random choices, to this file for --replay; - for "
                 "standard output");
  command.repeatable(
      "--replay FILE", options->replay,
      "instead of serving, replay the recordings of all nodes in the simulator and check the properties");
  return [options](Console& console) {
    return options->replay.empty() ? serving::serve(options->flags, console) : replay_records(console, *options);
  };
}

}  // namespace orrery::tools
