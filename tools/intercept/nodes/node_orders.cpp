// The part of Node that carries out the coordinator's orders and exec faults, and reports how they ended.
#include <string>
#include <utility>

#include "sim/language/words.hpp"
#include "tools/intercept/nodes/node.hpp"
#include "tools/intercept/nodes/placeholders.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {

void Node::obey_orders(Context& context) {
  for (Order& order : coordinator_.take_orders(context.self())) {
    if (order.kind == Order::Kind::start) {
      if (started_at_) {  // a probe runs again
        seed_ = mix(seed_, ++restarts_);
        output_.forget_last_run();
      }
      start(context);
    } else if (order.kind == Order::Kind::announce_ready) {
      context.observe(Ready{std::move(order.name)});
    } else if (!face_.runs) {
      continue;
    } else if (order.kind == Order::Kind::stop) {
      stop(context);
    } else if (order.kind == Order::Kind::kill_command) {
      std::erase_if(commands_, [&](const auto& each) {
        if (each.second.ticket == order.ticket) machine_.program().kill_command(each.first);
        return each.second.ticket == order.ticket;
      });
    } else {
      const bool is_test = order.kind == Order::Kind::run_test;
      if (is_test) context.observe(JobStarted{order.name});
      if (sim::contains(coordinator_.tests().final_checks_of(context.self()), order.name))
        context.observe(final_check_runs(order.name, true));
      const CommandId id = machine_.program().start_command(config_.variables.in_command(order.line),
                                                            is_test ? CommandOutput::log : CommandOutput::discard);
      commands_[id] = std::move(order);
    }
  }
}

void Node::start_execs(NodeId self) {
  for (const MachineFault& fault : machine_.take_execs()) {
    Order order{.kind = Order::Kind::run_fault, .line = filled_in(fault.command, config_, self), .name = fault.id};
    const CommandId id = machine_.program().start_command(config_.variables.in_command(order.line), CommandOutput::log);
    commands_[id] = std::move(order);
  }
}

void Node::report_exec(Context& context, const std::string& fault, int status, const OutputTail& output) {
  machine_.finish_exec(fault, status);
  context.observe(Executed{fault, status, output.joined()});
}

void Node::report_ended_commands(Context& context) {
  for (const EndedCommand& ended : machine_.program().take_ended_commands()) {
    const auto command = commands_.extract(ended.id);
    if (!command) continue;
    const Order& order = command.mapped();
    OutputTail output;
    for (const std::string_view line : sim::parts_of(ended.output, '\n')) output.add(config_.variables.masked(line));
    refuse_missing_program(config_.names[context.self().value], ended.status, output);
    if (order.kind == Order::Kind::run_test)
      context.observe(JobEnded{order.name, ended.status, output.joined(), output.last_message()});
    if (order.kind == Order::Kind::run_fault)
      report_exec(context, order.name, ended.status, output);
    else
      coordinator_.command_ended(context.self(), order.ticket, ended.status, output.joined());
  }
}

void Node::report_exit(Context& context, int status) {
  const NodeId self = context.self();
  constexpr std::uint32_t restarts_to_start_max = 10;
  constexpr int command_not_found = 127;
  const bool may_still_start = config_.own.at(self).restart != RestartPolicy::no && restarts_ < restarts_to_start_max &&
                               status != command_not_found;
  if (status != 0 && !may_still_start && coordinator_.is_setting_up())
    blame_missing_image(config_, self, last_lines().empty() ? "exit status " + std::to_string(status) : last_lines());
  if (!config_.talks) refuse_missing_program(config_.names[self.value], status, output_.tail());
  const bool was_stopped = std::exchange(kill_at_, Monotonic::max()) != Monotonic::max();
  std::optional<TestReport> tests = output_.take_test_report(self, machine_.places().home.kept);
  if (config_.plans.at(self).is_probe() && !was_stopped)
    context.observe(coordinator_.probes().ended(self, {status, std::move(tests), output_.tail().last_message()}));
  else if (output_.ends().add_exit(context, {status, was_stopped, coordinator_.is_setting_up(), std::move(tests)},
                                   output_.tail()))
    plan_restart(context, was_stopped);
  else
    coordinator_.ended(self);
}

}  // namespace orrery::programs
