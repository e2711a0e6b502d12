#include "tools/intercept/nodes/packet_redaction.hpp"

#include <cstdint>
#include <utility>

#include "tools/intercept/linux/net/segment.hpp"
#include "tools/intercept/nodes/config.hpp"
#include "tools/intercept/nodes/system.hpp"

namespace orrery::programs {

tools::ScenarioVariables variables_of_run(const System& system, const SystemSetup& setup) {
  if (system.name != programs::system().name) return {};
  return tools::ScenarioVariables::read(read_options<Options>(system.options, setup.options).variables);
}

Redaction packet_redaction(const SystemSetup& setup) {
  const tools::ScenarioVariables known = variables_of_run(system(), setup);
  if (known.values().empty()) return {};
  // A message does not name its nodes, so the connections of different nodes may share a stream's number.
  return [secrets = known.secrets(), streams = tools::StreamMask()](const Message& message) mutable {
    if (const auto* const segment = message.as<Segment>()) {
      Segment shown = *segment;
      const std::uint64_t stream = std::uint64_t{shown.number} * 2 + (shown.by_opener ? 1 : 0);
      shown.bytes = streams.blanked(secrets, stream, shown.first, shown.bytes);
      return Message::of(std::move(shown));
    }
    if (const auto* const datagram = message.as<Datagram>()) {
      Datagram shown = *datagram;
      shown.bytes = tools::StreamMask().blanked(secrets, 0, 0, shown.bytes);
      return Message::of(std::move(shown));
    }
    return message;
  };
}

}  // namespace orrery::programs
