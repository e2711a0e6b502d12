// Reconstructs a process's write-ahead log from its effects, and formats the evidence for a violated rule.
#include "algorithms/failover/reference/audit.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/process/visit.hpp"

namespace orrery::failover {

void Audit::follow_journal(bool syncs) {
  AuditState& own = audit_state_;
  const bool boots = step.kind == EventKind::start;
  if (boots) {
    const Lsn found = step.world.truly_durable(step.node);
    const bool wiped = (own.honest && found == Lsn{}) || std::ranges::any_of(step.effects, [](const Effect& effect) {
                         const auto* append = std::get_if<Append>(&effect);
                         return append != nullptr && append->lsn == Lsn{1};
                       });
    own.honest = wiped || (own.honest && found >= own.durable && found.value <= own.journal.size());
    own.survived = own.durable = own.honest && !wiped ? found : Lsn{};
    own.journal.truncate(own.survived.value);
    own.followed = own.honest;
    own.doubt.reset();
    own.clock.boot(step.now);
  } else if (step.kind == EventKind::durable) {
    const Lsn found = step.world.truly_durable(step.node);
    // If a sync completes but makes nothing durable, the disk has falsely acknowledged it.
    if (found <= own.durable && found.value < own.journal.size()) own.honest = own.followed = false;
    own.durable = found;
  }
  Lsn written{own.journal.size()};
  Lsn synced = written;
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) {
      if (written <= own.durable) continue;
      synced = std::max(synced, send->after);
      if (syncs && reference::is_promise(send->message))
        expect(Rule::on_disk_first, send->after >= written, "sends {} before its record {} is on disk", send->message,
               own.journal.back());
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      own.journal.push_back(append->record);
      if (append->lsn != ++written) own.honest = own.followed = false;
    } else if (const auto* sync = std::get_if<Sync>(&effect)) {
      synced = std::max(synced, sync->upto);
    } else if (std::holds_alternative<Halt>(effect) || std::holds_alternative<Checkpoint>(effect)) {
      own.honest = own.followed = false;
    }
  }
  if (synced < written && syncs && !boots)
    expect(Rule::on_disk_first, false, "writes {} but does not sync it", own.journal.back());
}

void Audit::tick(Duration span) {
  const bool steady = audit_state_.clock.tick(step.now, span);
  if (!audit_state_.doubt) return;
  AuditState::Doubt doubt = *std::exchange(audit_state_.doubt, std::nullopt);
  verdicts_.check(doubt.rule, !steady, step.node, [&] { return std::move(doubt.evidence); });
}

void Audit::fall(Rule rule, bool timed, std::string_view evidence, const std::vector<std::string>& values) {
  // The disk may have been wiped while the process was running.
  if (step.world.truly_durable(step.node) < audit_state_.durable) audit_state_.honest = false;
  if (!std::exchange(audit_state_.followed, false) || !audit_state_.honest) return;
  std::string text = shown(step.node) + " ";
  for (const std::string& value : values) {
    const std::size_t gap = evidence.find("{}");
    ENSURE(gap != std::string_view::npos);
    text.append(evidence.substr(0, gap)).append(value);
    evidence.remove_prefix(gap + 2);
  }
  text.append(evidence);
  if (timed)
    audit_state_.doubt = {rule, {"at " + shown(step.now) + ": " + text, {.events = {step.event}}}};
  else
    verdicts_.check(rule, false, step.node, [&] { return std::move(text); });
}

std::string Audit::shown(Duration span) {
  return print_duration(std::chrono::duration_cast<std::chrono::microseconds>(span));
}

std::string Audit::shown(const ShardConfig& shard) const {
  std::string text = "[epoch " + shown(shard.epoch) + " version " + shown(shard.version) + ", primary " +
                     shown(shard.primary) + " since epoch " + shown(shard.reign) + ", in sync:";
  for (const NodeId node : shard.in_sync) text.append(" ").append(shown(node));
  return text + "]";
}

}  // namespace orrery::failover
