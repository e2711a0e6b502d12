// Passes each record to the translator of its kind. Those keep what records leave out because it is unchanged.
#include "tools/render/events/state_records.hpp"

#include <algorithm>
#include <exception>
#include <utility>
#include <variant>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/spec/records.hpp"
#include "tools/render/events/reported_locks.hpp"
#include "tools/render/events/reported_logs.hpp"
#include "tools/render/events/reported_rings.hpp"
#include "tools/render/events/wording.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {
namespace {

// The facts of unmodified binaries, which this component cannot include.
constexpr std::string_view printed_fields_fact = "FieldsChanged";
constexpr std::string_view printed_hold_fact = "Holds";

template <class Record>
bool is_type(std::string_view name) {
  return name == Record::type_name;
}

bool has_fact_of_type(const TraceFile& trace, std::string_view type) {
  return std::ranges::any_of(trace.records, [&](const TraceRecord& record) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    return fact != nullptr && fact->type == type;
  });
}

bool declares_grants(const TraceHeader& header) {
  return std::ranges::any_of(header.intervals,
                             [](const TraceInterval& kind) { return kind.truth && !kind.ends.empty(); });
}

bool changes_fields(const TraceFile& trace, std::uint64_t event) {
  return std::ranges::any_of(trace.records, [&](const TraceRecord& record) {
    const auto* const state = std::get_if<FaceChanged>(&record.what);
    return record.event == event && state != nullptr && state->face.member("fields");
  });
}

}  // namespace

bool is_state_record(std::string_view fact_type) {
  return is_type<spec::RaftRecord>(fact_type) || is_type<spec::LockRecord>(fact_type) ||
         is_type<spec::RingRecord>(fact_type) || fact_type == printed_fields_fact;
}

struct StateRecordTranslator::Parts {
  TraceFile& trace;
  std::set<std::string> cited_keys;
  bool has_own_log = trace.header.log.has_value();
  bool has_own_grants = declares_grants(trace.header);
  bool has_own_ring = trace.header.ring.has_value();
  ReportedStates states{trace};
  ReportedLogs logs{trace, states};
  ReportedLocks locks{trace};
  ReportedRings rings{trace, cited_keys};

  /// Returns false if the fact is none of ours.
  bool translate(const TraceRecord& record, const FactObserved& fact) try {
    if (is_type<spec::RaftRecord>(fact.type) && !has_own_log)
      logs.add(record, fact.body.parse());
    else if (is_type<spec::LockRecord>(fact.type) && !has_own_grants)
      locks.add(record, fact.body.parse());
    else if (is_type<spec::RingRecord>(fact.type) && !has_own_ring)
      rings.add(record, fact.body.parse());
    else if (fact.type == printed_fields_fact)
      states.set_fields(record, fact.body.parse().at("values"));
    else
      return false;
    return true;
  } catch (const std::exception&) {  // a user's own type may have the same name
    return false;
  }
};

StateRecordTranslator::StateRecordTranslator(TraceFile& trace, std::set<std::string> cited_keys)
    : parts_(new Parts{trace, std::move(cited_keys)}) {}

StateRecordTranslator::~StateRecordTranslator() = default;

void StateRecordTranslator::add(TraceRecord record) {
  parts_->locks.advance_to(record.time);
  if (std::holds_alternative<FaceChanged>(record.what)) return parts_->states.publish(std::move(record));
  if (const auto* const fact = std::get_if<FactObserved>(&record.what);
      fact != nullptr && parts_->translate(record, *fact))
    return;
  if (const auto* const changed = std::get_if<StatusChanged>(&record.what);
      changed != nullptr && changed->status == NodeStatus::crashed) {
    parts_->states.crash(record.node.value());
    parts_->logs.crash(record.node.value());
    parts_->locks.crash(record.node.value());
    parts_->rings.crash(record.node.value());
  }
  auto* const sync = std::get_if<Durable>(&record.what);
  const std::vector<std::string> synced =
      sync == nullptr ? std::vector<std::string>() : std::exchange(sync->records, {});
  TraceFile& trace = parts_->trace;
  trace.records.push_back(std::move(record));
  if (synced.empty()) return;
  const TraceRecord origin = trace.records.back();
  append_like(trace, origin,
              FactObserved{std::string(sync_fact),
                           "syncs " + disk_records_text(synced, ""),
                           {},
                           Significance::routine,
                           trace.header.nodes[origin.node.value()].name + " syncs " + disk_records_text(synced, "`")});
}

void translate_state_records(TraceFile& trace) {
  std::set<std::string> cited_keys;
  bool has_state_records = false;
  for (const TraceRecord& record : trace.records) {
    if (const auto* const fact = std::get_if<FactObserved>(&record.what))
      has_state_records = has_state_records || is_state_record(fact->type);
    if (const auto* const sync = std::get_if<Durable>(&record.what)) has_state_records |= !sync->records.empty();
    if (const auto* const violated = std::get_if<ClaimViolated>(&record.what))
      cited_keys.insert(violated->keys.begin(), violated->keys.end());
  }
  if (!has_state_records) return;
  StateRecordTranslator translator(trace, std::move(cited_keys));
  for (TraceRecord& record : std::exchange(trace.records, {})) translator.add(std::move(record));
}

bool has_lock_records(const TraceHeader& header) {
  return std::ranges::count(header.intervals, ReportedLocks::held_fact, &TraceInterval::begins) > 0;
}

bool has_labeled_messages(const TraceFile& trace) {
  return !traffic::has_packets(trace.header) && !trace.header.messages.empty();
}

std::string log_records_needed() {
  return R"(this view needs logs, and no node reports one; print state records such as )"
         R"({"raft": "follower", "term": 1, "from": 1, "entries": [[1, "x"]]}, or observe spec::RaftRecord in a C++ test)";
}

RecordSubject subject_of_violation(const TraceFile& trace) {
  const auto record = std::ranges::find_if(
      trace.records, [](const TraceRecord& each) { return std::holds_alternative<ClaimViolated>(each.what); });
  if (record == trace.records.end()) return RecordSubject::other;
  const std::string& property = std::get<ClaimViolated>(record->what).claim;
  const bool is_crash =
      property == "programs.no_report" || property == "programs.runs_on" || property.starts_with(assertion_prefix);
  if ((is_crash || property.starts_with("raft.")) && has_fact_of_type(trace, ReportedLogs::progress_fact))
    return trace.header.log ? RecordSubject::log : RecordSubject::state;
  if ((is_crash || property.starts_with("ring.")) && has_fact_of_type(trace, ReportedRings::ring_fact))
    return RecordSubject::ring;
  if ((is_crash || property.starts_with("lock.")) && has_lock_records(trace.header))
    return has_labeled_messages(trace) ? RecordSubject::other : RecordSubject::lock;
  if ((property == "programs.lock" || property == "programs.history") && has_fact_of_type(trace, printed_hold_fact))
    return RecordSubject::lock;
  const bool is_scenarios_own = !property.contains('.') && property != "crash";
  return is_scenarios_own && changes_fields(trace, record->event) ? RecordSubject::state : RecordSubject::other;
}

}  // namespace orrery::diagrams
