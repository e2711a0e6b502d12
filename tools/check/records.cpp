// Handles operations that are written as one record with start and end times, as Porcupine and many harnesses do. A
// client with overlapping operations is split into several.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "tools/check/interpret.hpp"
#include "tools/check/moments.hpp"
#include "tools/check/nemesis.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::tools {
namespace {

using history::ValueId;

/// Splits clients with concurrent operations into clients with one operation at a time.
class Lanes {
 public:
  explicit Lanes(history::Values& values) : values_(values) {}

  ValueId take(ValueId client) {
    std::vector<Lane>& own = lanes_[client];
    auto free = std::ranges::find_if(own, [](const Lane& each) { return !each.is_busy; });
    if (free == own.end()) {
      const ValueId name =
          own.empty() ? client : values_.text(fmt::format("{} ({})", name_of(values_, client), own.size() + 1));
      free = own.insert(own.end(), {name, false});
    }
    free->is_busy = true;
    return free->name;
  }
  void leave(ValueId client, ValueId name) {
    for (Lane& each : lanes_[client])
      if (each.name == name) each.is_busy = false;
  }

 private:
  struct Lane {
    ValueId name;
    bool is_busy;
  };
  history::Values& values_;
  std::map<ValueId, std::vector<Lane>> lanes_;
};

struct Half {
  Duration time;
  bool is_return;
  std::size_t record;
};

bool is_call(const Entry& entry) { return entry.type == EntryType::invoke; }

/// Whether the entry is a whole operation with its own start time, rather than a separate invocation or completion.
bool is_record(const Entry& entry) { return entry.begun != absent && entry.type <= EntryType::end && !is_call(entry); }

class Records {
 public:
  explicit Records(RawHistory& raw) : raw_(raw), values_(raw.values), clock_(raw.time_unit), lanes_(raw.values) {}

  void run() {
    std::vector<Entry>& all = raw_.entries;
    for (const Entry& each : all) see(each);
    if (clock_.is_mixed())
      raw_.cursor().fail(all.front().place,
                         "some timestamps are dates and others are numbers, so they cannot be compared");
    for (std::size_t i = 0; i < all.size(); ++i) part(all[i], i);
    if (!any_has_ended_) fail_without_ends();
    std::ranges::stable_sort(halves_, [](const Half& a, const Half& b) {
      return a.time != b.time ? a.time < b.time : a.is_return < b.is_return;
    });
    keep_locks_in_order();
    std::vector<Entry> events;
    events.reserve(halves_.size());
    lane_of_.resize(all.size());
    for (const Half& half : halves_) events.push_back(event(half));
    all = std::move(events);
  }

 private:
  void see(const Entry& entry) {
    if (!is_record(entry))
      raw_.cursor().fail(entry.place, "this entry is a single event, but others hold both a call and its return");
    clock_.see(moment_of(values_, entry.begun));
    if (entry.ended != absent) clock_.see(moment_of(values_, entry.ended));
  }

  void part(const Entry& entry, std::size_t index) {
    const Duration begun = time_of(entry, entry.begun, "start");
    halves_.push_back({begun, false, index});
    Duration ended = entry.ended == absent || entry.ended == history::Values::nil ? history::no_time
                                                                                  : time_of(entry, entry.ended, "end");
    const Ending ending = ending_of(entry);
    if (ending == Ending::fail && ended == history::no_time) ended = begun;
    any_has_ended_ = any_has_ended_ || ended != history::no_time || ending > Ending::ok;
    if (ended == history::no_time || ended == Duration::max() || ending == Ending::unknown) return;
    if (ended < begun) raw_.cursor().fail(entry.place, "the operation returns before it was called");
    halves_.push_back({ended, true, index});
  }

  Duration time_of(const Entry& entry, ValueId value, std::string_view what) const {
    const Duration time = clock_.at(moment_of(values_, value));
    if (time == history::no_time)
      raw_.cursor().fail(entry.place, fmt::format("the {} of the operation must be a timestamp (a number, or a date "
                                                  "such as 2026-01-31T10:00:00.5Z), got {}",
                                                  what, values_.print(value)));
    return time;
  }

  [[noreturn]] void fail_without_ends() const {
    raw_.cursor().fail(
        raw_.entries.front().place,
        "no operation in the history has an end time: expected one in \"end\" or \"return\"" + raw_.hint("end"));
  }

  /// A release at the same timestamp at which the process's acquire returned comes after that acquire.
  void keep_locks_in_order() {
    const std::vector<Entry>& all = raw_.entries;
    std::map<ValueId, std::optional<Call>> known;  // keyed by operation name
    const auto call_of = [&](const Entry& entry) {
      if (entry.op == absent) return std::optional<Call>();
      const auto [at, is_new] = known.try_emplace(entry.op);
      if (is_new) at->second = call_named(name_of(values_, entry.op));
      return at->second;
    };
    std::map<ValueId, std::size_t> releases;  // each process's release at the current timestamp
    for (std::size_t i = 0; i < halves_.size(); ++i) {
      if (i > 0 && halves_[i - 1].time != halves_[i].time) releases.clear();
      const Entry& entry = all[halves_[i].record];
      const std::optional<Call> call = call_of(entry);
      if (call == Call::release && !halves_[i].is_return) releases[entry.process] = i;
      const auto own = releases.find(entry.process);
      if (call != Call::acquire || !halves_[i].is_return || own == releases.end()) continue;
      const std::size_t from = own->second;
      const auto begin = halves_.begin();
      std::rotate(begin + static_cast<std::ptrdiff_t>(from), begin + static_cast<std::ptrdiff_t>(i),
                  begin + static_cast<std::ptrdiff_t>(i) + 1);
      releases.erase(own);
      for (auto& [process, at] : releases)
        if (at >= from) ++at;
    }
  }

  Entry event(const Half& half) {
    Entry event = raw_.entries[half.record];
    const ValueId client = client_of(event);
    event.time = half.time;
    event.begun = event.ended = event.at = absent;
    if (half.is_return) {
      event.type = EntryType::end;
      if (event.has_input || event.has_arguments) event.value = absent;
      lanes_.leave(client, lane_of_[half.record]);
    } else {
      event.type = EntryType::invoke;
      lane_of_[half.record] = lanes_.take(client);
    }
    event.process = lane_of_[half.record];
    return event;
  }

  /// The identity of the client matters only for locks.
  ValueId client_of(const Entry& entry) {
    if (entry.process != absent) return entry.process;
    if (entry.id != absent) return entry.id;
    const auto call = entry.op == absent ? std::nullopt : call_named(name_of(values_, entry.op));
    if (call == Call::acquire || call == Call::release) raw_.cursor().fail(entry.place, "the operation has no process");
    return values_.text("client");
  }

  RawHistory& raw_;
  history::Values& values_;
  Clock clock_;
  Lanes lanes_;
  std::vector<Half> halves_;
  std::vector<ValueId> lane_of_;
  bool any_has_ended_ = false;
};

}  // namespace

Ending ending_of(const Entry& entry) {
  if (entry.ending > Ending::ok) return entry.ending;
  if (entry.status > Ending::ok) return entry.status;
  if (entry.ending == Ending::ok || entry.status == Ending::ok) return Ending::ok;
  return entry.has_error ? Ending::unknown : Ending::ok;
}

bool sort_by_time(std::vector<Entry>& entries) {
  if (std::ranges::any_of(entries, [](const Entry& each) { return each.time == history::no_time; })) return false;
  std::ranges::stable_sort(entries, [](const Entry& a, const Entry& b) { return a.time < b.time; });
  // On ties, calls come first, but never before the completion of their own process's previous operation.
  for (auto from = entries.begin(); from != entries.end();) {
    const auto to = std::find_if(from, entries.end(), [&](const Entry& each) { return each.time != from->time; });
    std::set<ValueId> met;
    std::stable_partition(from, to, [&](const Entry& each) {
      const bool is_first = met.insert(each.process == absent ? each.id : each.process).second;
      return is_first && is_call(each);
    });
    from = to;
  }
  return true;
}

bool part_records(RawHistory& raw) {
  const std::vector<Entry>& all = raw.entries;
  if (std::ranges::any_of(all, is_record) && std::ranges::none_of(all, is_call)) {
    Records(raw).run();
    return true;
  }
  const bool has_calls = std::ranges::any_of(all, [](const Entry& each) { return each.type != EntryType::end; });
  if (raw.format == "orrery" && !has_calls && !all.empty())
    raw.cursor().fail(all.front().place,
                      "the history has no invocations: an operation is either two entries, of type invoke and ok, or "
                      "one entry with start and end times");
  Clock clock(raw.time_unit);
  const auto written = [](const Entry& each) {
    return each.at != absent ? each.at : each.type == EntryType::invoke ? each.begun : each.ended;
  };
  for (const Entry& each : all)
    if (written(each) != absent) clock.see(moment_of(raw.values, written(each)));
  for (Entry& each : raw.entries) {
    if (each.type == EntryType::none)
      raw.cursor().fail(each.place, "this entry holds both a call and its return, but others are single events");
    if (written(each) != absent) each.time = clock.at(moment_of(raw.values, written(each)));
  }
  return false;
}

bool warn_of_contradicting_times(RawHistory& raw) {
  const Entry* latest = nullptr;  // of the completions so far
  for (const Entry& entry : raw.entries) {
    if (entry.time == history::no_time || entry.type > EntryType::end || is_nemesis(raw.values, entry)) continue;
    if (entry.type == EntryType::end) {
      if (ending_of(entry) != Ending::unknown && (latest == nullptr || entry.time > latest->time)) latest = &entry;
    } else if (latest != nullptr && entry.time < latest->time) {
      raw.remarks.push_back(fmt::format(
          "line {} has an earlier timestamp than line {} (by {}); the order of the lines is used unless you pass "
          "--order times",
          entry.place.line, latest->place.line, diagrams::time_text((latest->time - entry.time).count())));
      return true;
    }
  }
  return false;
}

}  // namespace orrery::tools
