// Only a restart that has lost no record is compared, so nothing here needs to know what the records mean.
#include "algorithms/raft/invariants/restarts.hpp"

#include <utility>
#include <variant>

#include "algorithms/process/journal.hpp"

namespace orrery::raft {

void RestartChecker::on_boot(const ServerEvent& event) {
  const Step& step = event.step;
  const bool halts = !step.effects.empty() && std::holds_alternative<Halt>(step.effects.back());
  if (!halts || !event.node.started) nodes_.on_boot(event);  // a server that halts has not read its replica ID
  const Node last = std::exchange(nodes_[step.node], halts ? Node{} : Node{step.inputs.appended});
  const Face* const before = step.before.get<Face>();
  if (!last.written || before == nullptr || step.inputs.journal == nullptr) return;
  // A crash can lose a snapshot that was being installed, and keep the records after it.
  if (event.after.log.first_index <= last.installed) return;
  if (halts)
    return event.check(Claim::restart_keeps_state, !inspect(*step.inputs.journal).broken.empty(),
                       "the server halts at startup, although at most its last record is damaged");
  if (step.inputs.appended != *last.written) return;
  const Face& after = event.after;
  event.check(Claim::restart_keeps_state, after.term == before->term && after.voted_for == before->voted_for,
              "the server's disk kept all of its writes, but it restarts in term {} with another term or vote than it "
              "had in term {}",
              after.term, before->term);
  event.check(Claim::restart_keeps_state, after.last_index == before->last_index && after.log.hash == before->log.hash,
              "the server's disk kept all of its writes, but it restarts with another log, which ends at index {}; "
              "before the crash it ended at {}",
              after.last_index, before->last_index);
}

void RestartChecker::on_append(const ServerEvent& event, Lsn lsn) {
  std::optional<Lsn>& written = nodes_[event.step.node].written;
  written = written == lsn - 1 ? std::optional(lsn) : std::nullopt;
}

}  // namespace orrery::raft
