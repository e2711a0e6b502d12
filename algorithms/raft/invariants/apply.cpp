// The first server to apply an index records it. Every other server is compared with that.
#include "algorithms/raft/invariants/apply.hpp"

#include <algorithm>
#include <cstdint>
#include <variant>

#include <fmt/format.h>

#include "algorithms/kv/client.hpp"
#include "algorithms/raft/facts.hpp"

namespace orrery::raft {

namespace {

auto session_position(auto& sessions, kv::SessionId session) {
  return std::lower_bound(sessions.begin(), sessions.end(), session,
                          [](const AppliedSerial& each, kv::SessionId wanted) { return each.session < wanted; });
}

}  // namespace

void ApplyChecker::on_applied(const ServerEvent& event) {
  const LogIndex applied = std::min(event.after.applied_index, event.after.last_index);
  if (!event.booted())
    event.check(Claim::monotonic_applied_index, event.after.applied_index > event.before->applied_index,
                "the server's last applied index went back to {} from {}", event.after.applied_index,
                event.before->applied_index);
  const Log& log = event.log();
  const LogIndex shared = std::min(applied, LogIndex{applied_.size()});
  if (shared > LogIndex{} && shared >= log.base_index)
    event.check_citing(
        Claim::state_machine_safety, log.hash_at(shared) == applied_[shared.value - 1].hash,
        [&] { return Causes{applied_[shared.value - 1].applied}; },
        "the entries that the server applied up to index {} differ from another server's", shared);
  if (applied > shared) extend_applied(event, applied);
  const std::uint64_t distinct = applied == LogIndex{} ? 0 : applied_[applied.value - 1].distinct;
  event.check(Claim::serial_applied_once, event.server.state.machine.executed == distinct,
              "the number of distinct requests in the log up to index {} is {}, but the server executed {}", applied,
              distinct, event.server.state.machine.executed);
  const std::uint64_t sessions = applied == LogIndex{} ? 0 : applied_[applied.value - 1].sessions;
  const std::uint64_t kept = event.server.state.machine.sessions.table->size();
  event.check(Claim::state_machines_agree, kept == sessions,
              "the log up to index {} leaves {} client sessions, but the server has {}", applied, sessions, kept);
}

void ApplyChecker::on_finish(const Step& step, Verdicts& verdicts, const kv::Client& client, bool failed) {
  const kv::SessionId session = client.state.session;
  const kv::Serial serial = client.state.serial;
  verdicts.check(Claim::failed_never_applied, !failed || highest_serial(session) < serial, step.node,
                 [&] { return fmt::format("operation {} is reported as failed, but was applied", serial.value); });
  if (failed) failed_.write().push_back({session, serial});
}

void ApplyChecker::recall(const GhostNotes& notes) const {
  if (!applied_.empty()) notes.add(GhostNotes::applied, applied_.back().hash);
  for (const SerialOf& each : *failed_) notes.add_for(each.session.client, no_node, GhostNotes::failed, each.serial);
}

bool ApplyChecker::expired(const ServerEvent& event, LogIndex index) {
  if (event.config.options.sessions_max == 0) return false;
  return std::any_of(event.step.effects.begin(), event.step.effects.end(), [&](const Effect& effect) {
    const auto* observe = std::get_if<Observe>(&effect);
    const auto* over = observe == nullptr ? nullptr : observe->fact.as<RequestExpired>();
    return over != nullptr && over->index == index;
  });
}

AppliedSerial ApplyChecker::highest_of(kv::SessionId session) const {
  const auto at = session_position(*highest_, session);
  return at != highest_->end() && at->session == session ? *at : AppliedSerial{};
}

void ApplyChecker::extend_applied(const ServerEvent& event, LogIndex upto) {
  const Log& log = event.log();
  std::uint64_t distinct = applied_.empty() ? 0 : applied_.back().distinct;
  std::uint64_t sessions = applied_.empty() ? 0 : applied_.back().sessions;
  const std::uint64_t sessions_max = event.config.options.sessions_max;
  for (LogIndex index{applied_.size() + 1}; index <= upto; ++index) {
    const auto* request = log.at(index).entry.command.as<kv::Request>();
    const bool opens = request != nullptr && request->command.as<kv::OpenSession>() != nullptr;
    const bool counts = request != nullptr && !opens && !expired(event, index);
    const bool takes_effect = counts && request->serial > highest_serial(request->session);
    if (takes_effect) {
      ++distinct;
      event.verdicts.commit(request->session.client, request->command);
      set_highest({request->session, request->serial, index});
      const bool failed = std::any_of(failed_->begin(), failed_->end(), [&](const SerialOf& each) {
        return each.session == request->session && each.serial == request->serial;
      });
      event.check(Claim::failed_never_applied, !failed,
                  "operation {} from {} was reported as failed, but is applied at index {}", request->serial,
                  request->session.client, index);
    }
    sessions = sessions_max == 0 ? highest_->size() : std::min(sessions + (opens ? 1 : 0), sessions_max);
    applied_.push_back({log.hash_at(index), distinct, sessions, event.now()});
    if (event.config.options.reads != Reads::log)
      requests_.push_back(takes_effect ? log.at(index).entry.command : Message());
  }
}

void ApplyChecker::set_highest(const AppliedSerial& of_session) {
  auto& list = highest_.write();
  const auto at = session_position(list, of_session.session);
  if (at != list.end() && at->session == of_session.session)
    *at = of_session;
  else
    list.insert(at, of_session);
}

}  // namespace orrery::raft
