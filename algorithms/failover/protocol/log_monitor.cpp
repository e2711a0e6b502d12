// Events go to the part that knows them; then the two parts talk.
#include "algorithms/failover/protocol/log_monitor.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/kv/wire.hpp"
#include "algorithms/process/boot_id.hpp"

namespace orrery::failover {
namespace {

std::shared_ptr<const raft::Config> raft_config_of(const Config& config, NodeId monitor) {
  auto own = std::make_shared<raft::Config>(*config.log);
  own->options = config.options_of(monitor).raft;
  return own;
}

}  // namespace

LogMonitor::LogMonitor(const std::shared_ptr<const Config>& config, NodeId self)
    : monitor_(config, self), log_(raft_config_of(*config, self), self) {}

bool LogMonitor::digest(DigestSink& sink) const {
  encode(sink, seen_);
  encode(sink, boot_);
  encode(sink, commands_);
  return monitor_.digest(sink) && log_.digest(sink);
}

void LogMonitor::on_start(Context& context, const Durable& durable) {
  boot_ = pick_boot_id(context);
  Context of_log = context.child(log_timers);
  log_.on_start(of_log, durable);
  monitor_.on_start(context, {});
  read_log(context);
  settle(context);
}

void LogMonitor::on_message(Context& context, NodeId from, const Message& message) {
  static const std::vector<const Type*> of_monitors = Monitor::handled();
  if (message.as<kv::Reply>() != nullptr) return;  // to what it has put into its own log, where it has read it
  if (std::find(of_monitors.begin(), of_monitors.end(), &message.type()) != of_monitors.end()) {
    monitor_.on_message(context, from, message);
  } else {
    Context of_log = context.child(log_timers);
    log_.on_message(of_log, from, message);
  }
  settle(context);
}

void LogMonitor::on_timer(Context& context, TimerId timer) {
  if (timer.value < log_timers) {
    monitor_.on_timer(context, timer);
  } else {
    Context of_log = context.child(log_timers);
    log_.on_timer(of_log, {timer.value - log_timers});
  }
  settle(context);
}

void LogMonitor::on_durable(Context& context, Lsn upto) {
  Context of_log = context.child(log_timers);
  log_.on_durable(of_log, upto);
  settle(context);
}

void LogMonitor::settle(Context& context) {
  for (;;) {
    const raft::State& log = log_.state;
    // A leader that has carried out an entry of its own term knows all that those before it have committed.
    const bool leads = log.role == raft::Role::leader && log.log.term_at(log.applied_index) == log.term;
    if (const LogSeen now{log.log.last_hash(), log.applied_index, leads}; now != seen_) {
      seen_ = now;
      read_log(context);
    }
    const std::vector<Message> wanted = std::exchange(monitor_.state.proposals, {});
    if (wanted.empty()) return;
    for (const Message& command : wanted)
      if (leads && logged_.take(command)) write_log(context, command);
  }
}

void LogMonitor::read_log(Context& context) {
  const raft::State& log = log_.state;
  const Registry decided = *log.machine.state.as<Registry>();
  logged_ = decided;
  for (raft::LogIndex index = log.applied_index + 1; index <= log.log.last_index(); ++index)
    if (const auto* request = log.log.at(index).entry.command.as<kv::Request>()) logged_.take(request->command);
  const bool votes = log_.configuration().votes(context.self(), log.replica);
  monitor_.heed(context, decided, logged_, seen_.leads, votes);
}

void LogMonitor::write_log(Context& context, Message command) {
  Context of_log = context.child(log_timers);
  const kv::SessionId own{context.self(), boot_};
  log_.on_message(of_log, context.self(), Message::of(kv::Request{own, {++commands_}, std::move(command)}));
}

[[gnu::cold]] std::vector<ProcessSpec> monitor_specs() {
  ProcessSpec with_log = process_spec<Monitor>();
  for (const Type* type : raft::Server::handled()) with_log.handled.push_back(type);
  with_log.handled.push_back(&type_of<kv::Reply>());
  return {process_spec<Monitor>(), std::move(with_log)};
}

std::vector<std::string> monitor_timers() { return {"hello", "watch", "election timeout", "raft heartbeat"}; }

std::unique_ptr<Process> make_monitor(const std::shared_ptr<const Config>& config, NodeId self) {
  if (config->log != nullptr) return std::make_unique<LogMonitor>(config, self);
  return std::make_unique<Monitor>(config, self);
}

}  // namespace orrery::failover
