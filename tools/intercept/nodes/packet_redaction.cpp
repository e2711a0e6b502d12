#include "tools/intercept/nodes/packet_redaction.hpp"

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
  tools::ScenarioVariables known = variables_of_run(system(), setup);
  if (known.values().empty()) return {};
  return [variables = std::move(known)](const Message& message) {
    const auto blanked = [&](auto packet) {
      packet.bytes = variables.blanked(std::move(packet.bytes));
      return Message::of(std::move(packet));
    };
    if (const auto* const segment = message.as<Segment>()) return blanked(*segment);
    if (const auto* const datagram = message.as<Datagram>()) return blanked(*datagram);
    return message;
  };
}

}  // namespace orrery::programs
