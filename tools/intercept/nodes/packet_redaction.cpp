#include "tools/intercept/nodes/packet_redaction.hpp"

#include <utility>

#include "tools/base/input/scenario_variables.hpp"
#include "tools/intercept/linux/net/segment.hpp"
#include "tools/intercept/nodes/config.hpp"
#include "tools/intercept/nodes/system.hpp"

namespace orrery::programs {

Redaction packet_redaction(const SystemSetup& setup) {
  const auto sources = read_options<Options>(system().options, setup.options).variables;
  if (sources.empty()) return {};
  return [variables = tools::ScenarioVariables::read(sources)](const Message& message) {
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
