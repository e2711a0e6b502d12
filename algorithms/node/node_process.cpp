// What coroutines and handler classes have in common as processes.
#include "algorithms/node/node_process.hpp"

#include <exception>
#include <new>

#include <fmt/format.h>

namespace orrery::detail {

bool NodeProcess::show(FaceBox& face) const {
  const AnyState& shown = state();
  return shown.type()->show(shown.value(), face);
}

bool NodeProcess::visit_with(Visitor& visitor) const {
  state().type()->shape().visit(state().value(), visitor);
  return true;
}

std::optional<std::vector<Message>> NodeProcess::recover(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) {
    context.halt(cut.broken);
    return std::nullopt;
  }
  std::vector<Message> records(cut.usable);
  for (std::size_t i = 0; i < records.size(); ++i) records[i] = durable.records[i].content;
  return records;
}

void fail_with_current_exception(std::string_view thrower) {
  try {
    throw;
  } catch (const EnsureFailure&) {
    throw;
  } catch (const std::bad_alloc&) {  // depends on the machine
    throw;
  } catch (const std::exception& error) {
    throw EnsureFailure(fmt::format("{} threw an exception: {}", thrower, error.what()));
  } catch (...) {
    throw EnsureFailure(fmt::format("{} threw an exception", thrower));
  }
}

std::unique_ptr<Process> make_process(const Topology& topology, NodeId self, bool is_copyable) {
  const Behavior& behavior = topology.member(self).behavior;
  if (behavior.process != nullptr) return behavior.process->clone();
  return behavior.coroutine ? make_coroutine_process(topology, self, is_copyable)
                            : make_handler_process(topology, self);
}

const void* state_of(const Process& process, const Behavior& behavior) {
  return behavior.state_of != nullptr ? behavior.state_of(process)
                                      : static_cast<const NodeProcess&>(process).state().value();
}

}  // namespace orrery::detail
