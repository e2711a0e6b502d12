// A step's records are applied before its messages are checked, so a reply cannot get ahead of its record unnoticed.
#include "algorithms/store/invariants/steps/replicas.hpp"

#include <algorithm>
#include <span>
#include <utility>
#include <variant>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/store/invariants/quorums.hpp"
#include "algorithms/store/protocol/records.hpp"

namespace orrery::store {
namespace {

const Storage& storage_of(const Step& step) { return *step.process.as<Storage>(); }

}  // namespace

void ReplicaChecker::on_step(const StoreStep& step) {
  if (step.kind == EventKind::start) on_start(step);
  if (const Epoch epoch = storage_of(step).stamp().epoch; std::exchange(epoch_, epoch) != epoch) received_.clear();
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect)) on_append(step, *append);
  if (const auto* batch = step.received<HandOff>()) on_batch(step, *batch);
  for (const Effect& effect : step.effects)
    if (const auto* send = std::get_if<Send>(&effect)) on_send(step, *send);
}

void ReplicaChecker::on_start(const StoreStep& step) {
  *this = {};
  const Durable& journal = *step.inputs.journal;
  for (const JournalRecord& record : std::span(journal.records).first(inspect(journal).usable)) apply(record.content);
}

void ReplicaChecker::on_append(const StoreStep& step, const Append& append) {
  appended_ = append.lsn;
  if (const auto* stored = append.record.as<EntryStored>()) {
    const Entry& entry = stored->entry;
    const Version before = std::exchange(versions_[entry.key], entry.version);
    return step.check(StepClaim::versions_grow, entry.version >= before, [&] {
      return cited(step.world, "{} replaces version {} of {} with the older version {}", step.node, before.counter,
                   CitedKey{entry.key}, entry.version.counter);
    });
  }
  apply(append.record);
  const auto* forgotten = append.record.as<KeysForgotten>();
  if (forgotten == nullptr) return;
  const Layout& layout = *storage_of(step).layout();
  const Identity own = storage_of(step).identity(step.node);
  for (const std::string& key : forgotten->keys)
    for (std::uint32_t i = 0; i < layout.configuration_count(); ++i)
      step.check(StepClaim::handoff_complete, !std::ranges::contains(layout.replicas(i, layout.segment_of(key)), own),
                 [&] {
                   return cited(step.world, "{} deletes {} while it is a replica in an active configuration", step.node,
                                CitedKey{key});
                 });
}

void ReplicaChecker::on_batch(const StoreStep& step, const HandOff& batch) {
  if (batch.epoch != epoch_) return;
  Received& received = received_[{step.from, batch.incarnation}];
  const auto is_stored = [&](const Entry& entry) { return version_of(entry.key) >= entry.version; };
  if (batch.after > received.upto || !std::ranges::all_of(batch.entries, is_stored)) return;
  if (!batch.entries.empty()) received.upto = std::max(received.upto, batch.entries.back().key);
  received.is_complete |= batch.last;
}

void ReplicaChecker::on_send(const StoreStep& step, const Send& send) {
  const Message& sent = send.message;
  if (const auto* read = step.received<Read>(); read != nullptr && sent.as<ReadReply>() != nullptr) {
    check_current(step, {read->epoch, read->oldest});
    const Version reported = sent.as<ReadReply>()->entry.version;
    step.check(StepClaim::versions_grow, reported >= version_of(read->key), [&] {
      return cited(step.world, "{} reports version {} of {} although it has stored version {}", step.node,
                   reported.counter, CitedKey{read->key}, version_of(read->key).counter);
    });
  } else if (const auto* write = step.received<Write>(); write != nullptr && sent.as<WriteReply>() != nullptr) {
    check_current(step, {write->epoch, write->epoch});
    check_has(step, write->entry);
  } else if (const auto* pull = step.received<Pull>(); pull != nullptr && sent.as<HandOff>() != nullptr) {
    check_current(step, {pull->epoch, pull->oldest});
    check_batch(step, *pull, *sent.as<HandOff>());
  } else if (const auto* beat = sent.as<Heartbeat>()) {
    if (std::exchange(synced_, beat->synced) < beat->synced) check_synced(step, beat->synced);
  } else {
    return;
  }
  step.check(StepClaim::promises_are_durable,
             send.after >= appended_ || step.world.truly_durable(step.node) >= appended_, [&] {
               return cited(step.world, "{} sends {} to {} before its log is on disk", step.node, sent.type().name,
                            send.to);
             });
}

void ReplicaChecker::check_current(const StoreStep& step, Stamp request) const {
  const Stamp own = storage_of(step).stamp();
  step.check(StepClaim::old_epochs_sealed, request.epoch == epoch_ && request.oldest >= own.oldest, [&] {
    return cited(step.world, "{} serves {} from {} for the epochs {} to {}, but its own are {} to {}", step.node,
                 step.message->type().name, step.from, request.oldest.value, request.epoch.value, own.oldest.value,
                 own.epoch.value);
  });
}

void ReplicaChecker::check_has(const StoreStep& step, const Entry& entry) const {
  step.check(StepClaim::versions_grow, version_of(entry.key) >= entry.version, [&] {
    return cited(step.world, "{} acknowledges version {} of {}, but has logged only version {}", step.node,
                 entry.version.counter, CitedKey{entry.key}, version_of(entry.key).counter);
  });
}

void ReplicaChecker::check_batch(const StoreStep& step, const Pull& pull, const HandOff& batch) const {
  const Layout* layout = storage_of(step).layout();
  if (layout == nullptr) return;
  const auto is_needed = [&](const std::string& key) {
    const Segment segment = layout->segment_of(key);
    for (std::uint32_t older = 0; older < layout->newest(); ++older)
      if (std::ranges::contains(givers_of(*layout, older, segment, {step.from, pull.incarnation}),
                                storage_of(step).identity(step.node)))
        return true;
    return false;
  };
  auto sent = batch.entries.begin();
  for (auto own = versions_.upper_bound(batch.after); own != versions_.end(); ++own) {
    while (sent != batch.entries.end() && sent->key < own->first) ++sent;
    if (sent == batch.entries.end() && !batch.last) return;
    const bool is_sent = sent != batch.entries.end() && sent->key == own->first && sent->version >= own->second;
    step.check(StepClaim::handoff_complete, is_sent || !is_needed(own->first), [&] {
      return cited(step.world, "{} leaves {} out of its handoff to {}", step.node, CitedKey{own->first}, step.from);
    });
  }
}

void ReplicaChecker::check_synced(const StoreStep& step, Epoch epoch) const {
  const Layout* layout = storage_of(step).layout();
  const Identity own = storage_of(step).identity(step.node);
  const auto has_sent_all = [&](const Identity& giver) {
    const auto found = received_.find(giver);
    return giver == own || (found != received_.end() && found->second.is_complete);
  };
  bool is_complete = epoch == epoch_;
  for (std::uint32_t older = 0; is_complete && older < layout->newest(); ++older)
    for (Segment segment = 0; is_complete && segment < layout->segment_count(); ++segment) {
      const auto givers = givers_of(*layout, older, segment, own);
      is_complete = givers.empty() || has_majority(givers, has_sent_all);
    }
  step.check(StepClaim::handoff_complete, is_complete, [&] {
    return cited(
        step.world,
        "{} reports that it has its data for epoch {} before it has stored all keys from a majority of the old "
        "replicas",
        step.node, epoch.value);
  });
}

void ReplicaChecker::apply(const Message& record) {
  if (const auto* stored = record.as<EntryStored>()) versions_[stored->entry.key] = stored->entry.version;
  if (const auto* forgotten = record.as<KeysForgotten>())
    for (const std::string& key : forgotten->keys) versions_.erase(key);
}

Version ReplicaChecker::version_of(const std::string& key) const {
  const auto found = versions_.find(key);
  return found == versions_.end() ? Version{} : found->second;
}

}  // namespace orrery::store
