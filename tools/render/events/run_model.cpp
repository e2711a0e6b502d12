// One pass over the records; what is still open at the end (a message in flight, a node down, a partition that never
// healed) stays open.
#include "tools/render/events/run_model.hpp"

#include <algorithm>
#include <map>
#include <sstream>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include <nlohmann/json.hpp>

#include "sim/trace/reading.hpp"
#include "tools/render/events/fault_wording.hpp"
#include "tools/render/events/label_meaning.hpp"
#include "tools/render/events/state_records.hpp"

namespace orrery::diagrams {
namespace {

std::string in_words(std::string name) {
  std::replace(name.begin(), name.end(), '_', ' ');
  return name;
}

bool is_list(const nlohmann::ordered_json& value) {
  return value.is_array() && !value.empty() && value.front().is_string();
}

// On one line; empty if it is too long for a label.
std::string list_text(const nlohmann::ordered_json& list) {
  constexpr std::size_t size_max = 30;
  std::string text;
  for (const nlohmann::ordered_json& element : list) {
    std::istringstream words(element.is_string() ? element.get<std::string>() : element.dump());
    for (std::string word; words >> word;) text += (text.empty() ? "" : " ") + word;
  }
  return text.size() <= size_max ? text : "";
}

// The values of what an operation got: "old", "not found". What is so is taken for granted, what is not is said.
std::string words_of_result(const JsonText& result) {
  const nlohmann::ordered_json fields = result.parse();
  if (!fields.is_object()) return {};
  if (const auto list = std::find_if(fields.begin(), fields.end(), is_list); list != fields.end())
    return list_text(*list);
  const auto told = [](const nlohmann::ordered_json& value) {
    return value.is_primitive() && !value.is_boolean() && !value.is_null() && value != "";
  };
  const auto count = std::count_if(fields.begin(), fields.end(), told);
  std::string words;
  for (const auto& [name, value] : fields.items()) {
    if (name == "token" && value == 0) continue;  // the lock has no fencing tokens
    std::string word;
    if (value.is_boolean() && !value.get<bool>()) word = "not " + in_words(name);
    if (told(value)) word = value.is_string() ? value.get<std::string>() : value.dump();
    if (told(value) && count > 1) word = in_words(name) + " " + word;
    if (!word.empty()) words += (words.empty() ? "" : ", ") + word;
  }
  return words;
}

// The end of a fault names what its beginning named.
std::string key_of(const FaultPhase& fault) {
  std::string key = fault.id + "\n" + fault.label;
  for (const std::size_t node : fault.nodes) key += "\n" + std::to_string(node);
  return key;
}

class ModelBuilder {
 public:
  explicit ModelBuilder(const TraceFile& trace) : header_(trace.header) {
    model_.nodes = header_.nodes;
    model_.types = header_.messages;
    last_face_.resize(header_.nodes.size());
    open_status_.resize(header_.nodes.size());
    // A fault that shows as a status of a node in its own event needs no mark beside it.
    for (const TraceRecord& record : trace.records) {
      const auto* changed = std::get_if<StatusChanged>(&record.what);
      if (changed != nullptr) (changed->status == NodeStatus::up ? boot_events_ : status_events_).insert(record.event);
    }
  }

  RunModel tell(const std::vector<TraceRecord>& records) {
    for (const TraceRecord& record : records) {
      model_.end = std::max(model_.end, record.time);
      std::visit([&](const auto& what) { add(record, what); }, record.what);
      ++record_;
      const auto* violated = std::get_if<ClaimViolated>(&record.what);
      if (violated == nullptr || !violated->shown) continue;
      for (const TraceRecord& earlier : records)
        if (earlier.node == record.node && earlier.time <= *violated->shown)
          model_.violations.back().shown = earlier.event;
    }
    for (FaultSpan& span : model_.fault_spans)
      if (span.seen_otherwise && span.to == kNever && !span.nodes.empty()) span.to = up_again(span);
    return std::move(model_);
  }

 private:
  std::size_t type_index(const std::string& name) {
    for (std::size_t i = 0; i < model_.types.size(); ++i) {
      if (model_.types[i].type == name) return i;
    }
    std::size_t family = 0;
    for (const TraceMessageType& type : model_.types) family = std::max(family, type.family + 1);
    model_.types.push_back({name, family, false});
    return model_.types.size() - 1;
  }

  void add(const TraceRecord& record, const Sent& sent) {
    Flight flight;
    flight.message = sent.message;
    flight.event = record.event;
    flight.from = *record.node;
    flight.to = sent.to;
    flight.type = type_index(sent.type);
    flight.label = sent.label.empty() ? sent.type : sent.label;
    flight.sent = record.time;
    flight.copy = sent.copy_of.has_value();
    flight.refusal = sent.refusal;
    flight.record = record_;
    flight_of_[sent.message] = model_.flights.size();
    model_.flights.push_back(std::move(flight));
  }

  void add(const TraceRecord& record, const Delivered& delivered) {
    Flight& flight = model_.flights[flight_of_.at(delivered.message)];
    flight.fate = Fate::delivered;
    flight.end_record = record_;
    flight.ended = record.time;
  }

  void add(const TraceRecord& record, const Lost& lost) {
    Flight& flight = model_.flights[flight_of_.at(lost.message)];
    flight.fate = Fate::lost;
    flight.end_record = record_;
    flight.ended = record.time;
    flight.where = lost.where;
    flight.why = lost.why;
  }

  void add(const TraceRecord&, const auto&) {}  // of anything else

  void add(const TraceRecord& record, const FaceChanged& changed) {
    FaceMark mark;
    mark.node = *record.node;
    mark.time = record.time;
    mark.event = record.event;
    mark.record = record_;
    mark.role = changed.role;
    mark.style = trace::style_of(header_, changed);
    mark.rank = trace::rank_of(header_, changed);
    std::optional<FaceMark>& last = last_face_[mark.node];
    mark.role_changed = !last || last->role != mark.role;
    if (!mark.role_changed && last->rank == mark.rank) return;
    last = mark;
    model_.faces.push_back(std::move(mark));
  }

  void add(const TraceRecord& record, const FactObserved& fact) {
    if (!fact.label.empty()) model_.reporters.insert(record.node.value());
  }

  void add(const TraceRecord& record, const OperationStep& step) {
    if (step.phase == OperationPhase::invoke) {
      operation_of_[step.id] = model_.operations.size();
      model_.operations.push_back({*record.node,
                                   step.label,
                                   record.time,
                                   kNever,
                                   OperationPhase::invoke,
                                   {},
                                   step.scripted,
                                   record_,
                                   none,
                                   step.key});
      return;
    }
    const auto it = operation_of_.find(step.id);
    if (it == operation_of_.end()) return;
    Operation& operation = model_.operations[it->second];
    operation.to = record.time;
    operation.end_record = record_;
    operation.outcome = step.phase;
    operation.result = words_of_result(step.result);
  }

  void add(const TraceRecord& record, const StatusChanged& changed) {
    std::optional<std::size_t>& open = open_status_[*record.node];
    if (open) {
      model_.statuses[*open].to = record.time;
      model_.statuses[*open].end_record = record_;
      open.reset();
    }
    if (changed.status == NodeStatus::up) return;
    // What a node is after a restart is said again; a pause changes nothing.
    if (changed.status != NodeStatus::paused) last_face_[*record.node].reset();
    open = model_.statuses.size();
    model_.statuses.push_back({*record.node, changed.status, record.time, kNever, changed.why, record_});
  }

  void add(const TraceRecord& record, const FaultPhase& fault) {
    if (!is_fault(fault)) return;
    const std::string text = fault_text(model_, fault);
    add_span(record, fault, text);
    if (fault.groups.size() >= 2) add_cut(record.time, fault, text);
  }

  void add(const TraceRecord& record, const NoteSaid& note) { model_.notes.push_back({record.time, note.text}); }

  // Whether it shows otherwise: as a cut, as a node that goes down, or as one that a fault of a moment brings up.
  [[nodiscard]] bool is_seen(const TraceRecord& record, const FaultPhase& fault) const {
    return fault.groups.size() >= 2 || status_events_.contains(record.event) ||
           (fault.once && boot_events_.contains(record.event));
  }

  void add_span(const TraceRecord& record, const FaultPhase& fault, const std::string& text) {
    if (fault.start) {
      const bool seen = is_seen(record, fault);
      if (!fault.once) fault_of_.emplace(key_of(fault), model_.fault_spans.size());
      model_.fault_spans.push_back(
          {record.time, fault.once ? record.time : kNever, text, fault.nodes, fault.once, seen, fault.id, record_});
      return;
    }
    const auto begun = fault_of_.find(key_of(fault));
    if (begun == fault_of_.end()) return;
    FaultSpan& span = model_.fault_spans[begun->second];
    span.to = record.time;
    span.end_record = record_;
    fault_of_.erase(begun);
  }

  // When the last of the nodes that a fault took down was up again.
  [[nodiscard]] TraceTime up_again(const FaultSpan& fault) const {
    TraceTime last = fault.from;
    for (const StatusSpan& span : model_.statuses)
      if (span.from == fault.from && std::find(fault.nodes.begin(), fault.nodes.end(), span.node) != fault.nodes.end())
        last = std::max(last, span.to);
    return last > fault.from ? last : kNever;
  }

  void add_cut(TraceTime time, const FaultPhase& fault, const std::string& text) {
    if (fault.start) {
      cut_of_.emplace(key_of(fault), model_.cuts.size());
      model_.cuts.push_back({text, time, kNever, fault.groups, fault.one_way});
    } else if (const auto begun = cut_of_.find(key_of(fault)); begun != cut_of_.end()) {
      model_.cuts[begun->second].to = time;
      cut_of_.erase(begun);
    }
  }

  void add(const TraceRecord& record, const ClaimViolated& violated) {
    model_.violations.push_back({record.node, record.time, record.event, violated.claim,
                                 with_node_names(violated.evidence, header_.nodes), record.event, violated.claim,
                                 record_});
  }

  void add(const TraceRecord&, const ClaimJudged& judged) {
    const bool own = is_defined_in_scenario(judged);
    for (ViolationMark& mark : model_.violations)
      if (mark.claim == judged.claim && !judged.title.empty()) mark.title = own ? in_words(judged.claim) : judged.title;
  }

  const TraceHeader& header_;
  RunModel model_;
  Index record_ = 0;
  std::unordered_map<std::uint64_t, std::size_t> flight_of_;
  std::map<std::string, std::size_t> operation_of_;
  std::multimap<std::string, std::size_t> cut_of_, fault_of_;      // those that have not ended, by what they name
  std::unordered_set<std::uint64_t> status_events_, boot_events_;  // in which a node goes down, comes up
  std::vector<std::optional<FaceMark>> last_face_;
  std::vector<std::optional<std::size_t>> open_status_;
};

}  // namespace

std::vector<std::size_t> Cut::groups_with(std::size_t node) const {
  std::vector<std::size_t> out;
  for (std::size_t group = 0; group < groups.size(); ++group)
    if (std::find(groups[group].begin(), groups[group].end(), node) != groups[group].end()) out.push_back(group);
  return out;
}

const FaceMark* FaceCursor::at(const TraceRecord& record) {
  if (next_ == model_->faces.size() || !std::holds_alternative<FaceChanged>(record.what)) return nullptr;
  const FaceMark& mark = model_->faces[next_];
  if (mark.node != record.node || mark.event != record.event || mark.time != record.time) return nullptr;
  ++next_;
  return &mark;
}

RunModel model_of(const TraceFile& trace) { return ModelBuilder(trace).tell(trace.records); }

Recording recording_of(TraceFile trace) {
  infer_meaning(trace);
  translate_state_records(trace);
  RunModel model = model_of(trace);
  return {std::move(trace), std::move(model)};
}

}  // namespace orrery::diagrams
