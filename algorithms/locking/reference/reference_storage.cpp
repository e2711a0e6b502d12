// A write is rejected if a newer token has been seen. Otherwise it is logged with its token and acknowledged once it is
// on disk.
#include "algorithms/locking/reference/reference_storage.hpp"

#include <algorithm>

#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/locking/protocol/records.hpp"
#include "algorithms/locking/protocol/storage.hpp"

namespace orrery::locking::reference {

void step(bool fencing, Store& store, const Event& event, Duties& must) {
  using enum Rule;
  must.under(writes_kept);
  store.touched.clear();
  for (const Store::Unanswered& each : store.unanswered) store.touched.insert(each.resource);
  if (event.kind == EventKind::start) {
    const Durable& journal = *event.journal;
    if (!inspect(journal).broken.empty()) return must.halt(writes_kept);
    for (const JournalRecord& record : journal.records)
      if (const auto* kept = record.content.as<ResourceKept>())
        store.resources[kept->resource.name] = {kept->resource.max_token, kept->resource.value, kept->resource.writer};
    for (const auto& each : store.resources) store.touched.insert(each.first);
  } else if (const auto* write = event.brings<Write>()) {
    store.touched.insert(write->resource);
    Store::Written& written = store.resources[write->resource];
    if (fencing && write->token < written.newest)
      return static_cast<void>(must.send_now(fences_older_tokens, event.from, WriteReply{write->round, false}));
    written = {std::max(written.newest, write->token), write->value, event.from};
    must.write(writes_kept, ResourceKept{{write->resource, write->value, written.newest, event.from, {}}});
    must.sync(writes_kept);
    store.unanswered.push_back({must.appended(), event.from, write->round, write->resource});
  } else if (event.kind == EventKind::durable) {
    const auto is_kept = [&](const Store::Unanswered& each) { return each.record <= event.durable; };
    for (const Store::Unanswered& each : store.unanswered)
      if (is_kept(each)) must.send_now(writes_kept, each.client, WriteReply{each.round, true});
    std::erase_if(store.unanswered, is_kept);
  }
}

void compare_fields(const Store& model, const Step& step, const FieldCheck& same) {
  using enum Rule;
  const auto* node = step.process.as<Storage>();
  if (node == nullptr || !same(writes_kept, "resources.size", node->state.size(), model.resources.size())) return;
  const auto* write = Event(step).brings<Write>();
  const Resource absent;
  std::size_t pending = 0;
  for (const std::string& name : model.touched) {
    const auto at = node->state.lower_bound(name);
    const Resource& resource = at == node->state.end() ? absent : *at;
    pending += resource.pending.size();
    if (step.kind != EventKind::start && (write == nullptr || write->resource != name)) continue;
    const Store::Written& written = model.resources.at(name);
    same(writes_kept, "name", resource.name, name);
    same(write == nullptr ? writes_kept : fences_older_tokens, "max_token", resource.max_token, written.newest);
    same(writes_kept, "value", resource.value, written.value);
    same(writes_kept, "writer", resource.writer, written.writer);
    if (resource.pending.empty() || model.unanswered.empty()) continue;
    const Store::Unanswered& last = model.unanswered.back();
    if (last.record <= step.inputs.appended) continue;  // this write was rejected
    same(writes_kept, "pending.lsn", resource.pending.back().lsn, last.record);
    same(writes_kept, "pending.client", resource.pending.back().client, last.client);
    if (write != nullptr) same(writes_kept, "pending.write", resource.pending.back().write, *write);
  }
  same(writes_kept, "pending.size", pending, model.unanswered.size());
}

}  // namespace orrery::locking::reference
