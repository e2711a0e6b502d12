// A write is rejected if a newer token has been seen. Otherwise it is logged with its token and acknowledged once it is
// on disk.
#include "algorithms/locking/reference/reference_storage.hpp"

#include <algorithm>

#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/locking/protocol/records.hpp"

namespace orrery::locking::reference {

void step(bool fencing, Store& store, const Event& event, Duties& must) {
  using enum Rule;
  must.only(writes_kept);
  if (event.kind == EventKind::start) {
    const Durable& journal = *event.journal;
    if (!inspect(journal).broken.empty()) return must.halt(writes_kept);
    for (const JournalRecord& record : journal.records)
      if (const auto* kept = record.content.as<ResourceKept>())
        store.newest[kept->resource.name] = kept->resource.max_token;
  } else if (const auto* write = event.brings<Write>()) {
    Token& newest = store.newest[write->resource];
    if (fencing && write->token < newest)
      return must.send(fences_older_tokens, event.from, WriteReply{write->round, false});
    newest = std::max(newest, write->token);
    must.append(writes_kept, ResourceKept{{write->resource, write->value, newest, event.from, {}}});
    must.sync(writes_kept);
    store.unanswered.push_back({must.appended(), event.from, write->round});
  } else if (event.kind == EventKind::durable) {
    const auto is_kept = [&](const Store::Unanswered& each) { return each.record <= event.durable; };
    for (const Store::Unanswered& each : store.unanswered)
      if (is_kept(each)) must.send(writes_kept, each.client, WriteReply{each.round, true});
    std::erase_if(store.unanswered, is_kept);
  }
}

}  // namespace orrery::locking::reference
