// All records are kept, because a crash may undo a truncation and bring the truncated entries back.
#include "algorithms/failover/invariants/stored_log.hpp"

#include "algorithms/failover/protocol/records.hpp"

namespace orrery::failover {

void StoredLog::add(const Append& append) {
  lose(append.lsn);
  Record record{append.lsn, Kind::entry, 0, {}};
  if (const auto* logged = append.record.as<EntryLogged>()) {
    record.number = hash_after(entries_.empty() ? 0 : entries_.back().hash, logged->entry);
    record.epoch = logged->entry.epoch;
  } else if (const auto* cut = append.record.as<LogCut>()) {
    record.kind = Kind::cut;
    record.number = cut->from.value;
  } else if (const auto* seen = append.record.as<EpochSeen>()) {
    record.kind = Kind::epoch;
    record.number = seen->epoch.value;
  } else if (const auto* label = append.record.as<DiskLabel>()) {
    record.kind = Kind::disk;
    record.number = label->disk.value;
  } else {
    return;
  }
  records_.push_back(record);
  apply(record);
}

void StoredLog::boot(Lsn survived) {
  lose(survived + 1);
  durable_ = survived;
}

void StoredLog::apply(const Record& record) {
  switch (record.kind) {
    case Kind::entry:
      entries_.push_back({record.lsn, record.epoch, record.number});
      break;
    case Kind::cut:
      entries_.truncate(std::min<std::size_t>(entries_.size(), record.number - 1));
      break;
    case Kind::epoch:
      followed_ = std::max(followed_, Epoch{record.number});
      break;
    case Kind::disk:
      disk_ = {record.number};
      break;
  }
}

void StoredLog::lose(Lsn from) {
  std::size_t kept = records_.size();
  while (kept > 0 && records_[kept - 1].lsn >= from) --kept;
  if (kept == records_.size()) return;
  records_.truncate(kept);
  entries_ = {};
  followed_ = {};
  disk_ = founding_disk;
  for (std::size_t i = 0; i < kept; ++i) apply(records_[i]);
}

}  // namespace orrery::failover
