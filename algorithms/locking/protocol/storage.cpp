// Writes, in the order in which they come: the newest token counts, not the newest message.
#include "algorithms/locking/protocol/storage.hpp"

#include <algorithm>

#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/records.hpp"

namespace orrery::locking {

template <class Change>
void Storage::update(const std::string& name, Change change) {
  auto at = state.lower_bound(name);
  if (at == state.end() || at->name != name) at = state.insert(at, Resource{name, {}, {}, no_node, {}});
  auto node = state.extract(at++);
  change(node.value());
  state.insert(at, std::move(node));
}

void Storage::on_start(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  for (std::size_t i = 0; i < cut.usable; ++i)
    if (const auto* kept = durable.records[i].content.as<ResourceKept>())
      update(kept->resource.name, [&](Resource& resource) { resource = kept->resource; });
}

void Storage::on(Context& context, NodeId from, const Write& write) {
  update(write.resource, [&](Resource& resource) { write_to(context, resource, from, write); });
}

void Storage::write_to(Context& context, Resource& resource, NodeId from, const Write& write) {
  if (fencing_ && rules_->is_stale(write.token, resource.max_token)) {
    ++face_.fenced;
    context.observe(WriteFenced{write.resource, write.token, resource.max_token, from});
    return context.send_now(from, Message::of(WriteReply{write.round, false}));
  }
  resource.value = write.value;
  resource.writer = from;
  resource.max_token = std::max(resource.max_token, write.token);
  Resource kept{resource.name, resource.value, rules_->token_to_persist(resource.max_token), from, {}};
  const Lsn lsn = context.append(Message::of(ResourceKept{std::move(kept)}));
  context.sync();
  resource.pending.push_back({lsn, from, write});
  unsynced_.insert(resource.name);
}

void Storage::on_durable(Context& context, Lsn upto) {
  for (const std::string& name : std::exchange(unsynced_, {}))
    update(name, [&](Resource& resource) { answer_durable(context, resource, upto); });
}

void Storage::answer_durable(Context& context, Resource& resource, Lsn upto) {
  // A crash may undo what is not on disk, and nobody has been told of it: it has not been taken.
  for (const Pending& taken : resource.pending) {
    if (taken.lsn > upto) continue;
    ++face_.accepted;
    context.observe(WriteAccepted{resource.name, taken.write.value, taken.write.token, taken.write.owner});
    context.send_now(taken.client, Message::of(WriteReply{taken.write.round, true}));
  }
  std::erase_if(resource.pending, [&](const Pending& taken) { return taken.lsn <= upto; });
  if (rules_->awaits_next_sync(!resource.pending.empty())) unsynced_.insert(resource.name);
}

}  // namespace orrery::locking
