// Creates one record for each observer callback, in the same order. Strings are made valid UTF-8 here, so that a record
// is the same whether it comes from a run or from its trace.
#include "sim/trace/recorder.hpp"

#include <algorithm>
#include <span>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "sim/plan/backend.hpp"
#include "sim/trace/fact_summary.hpp"
#include "sim/trace/operation_text.hpp"
#include "sim/trace/reading.hpp"
#include "sim/world/choice_sources.hpp"
#include "sim/world/citations.hpp"
#include "sim/world/event_text.hpp"
#include "sim/world/world.hpp"

namespace orrery::trace {
namespace {

std::optional<std::size_t> index_of(NodeId node) {
  return node == no_node ? std::nullopt : std::optional<std::size_t>(node.value);
}

std::vector<std::size_t> indices_of(std::span<const NodeId> nodes) {
  std::vector<std::size_t> indices;
  for (const NodeId node : nodes) indices.push_back(node.value);
  return indices;
}

std::optional<TraceTime> time_of(std::optional<Duration> time) {
  return time ? std::optional(time->count()) : std::nullopt;
}

LossPlace place_of(sim::Loss why, bool at_receiver) {
  if (why == sim::Loss::partition) return LossPlace::cut;
  return at_receiver ? LossPlace::receiver : LossPlace::sender;
}

Significance recorded(FactSignificance significance) {
  if (significance == FactSignificance::routine) return Significance::routine;
  return significance == FactSignificance::harm ? Significance::harm : Significance::decision;
}

/// The object that the history's model says a command is about, or else a field with one of the usual names.
std::string key_of(const System& system, const Message& command, const JsonTextVisitor::NameOf& name_of) {
  if (command.empty()) return {};
  if (system.history.call != nullptr)
    if (const std::optional<HistoryCall> call = system.history.call(command)) return call->key;
  for (const std::string_view field : {"key", "lock", "resource"})
    if (const std::optional<std::string> value = field_in_words(command, field, name_of)) return *value;
  return {};
}

/// JSON strings cannot hold arbitrary bytes. For each text field of a packet that is not valid UTF-8, this adds a
/// member with its exact bytes in hexadecimal to the packet's JSON: `bytes_hex` for the field `bytes`.
class BinaryFields final : public Visitor {
 public:
  /// REQUIRES: `object` is the JSON of the visited message, which has no nested objects.
  explicit BinaryFields(std::string& object) : object_(object) {}

  void key(std::string_view name) override { key_ = name; }
  void text(std::string_view value) override {
    if (as_utf8(value) == value) return;
    object_.insert(object_.size() - 1,
                   fmt::format(R"(,"{}_hex":"{:02x}")", key_,
                               fmt::join(std::vector<std::uint8_t>(value.begin(), value.end()), "")));
  }
  void begin_object(std::string_view) override {}
  void end_object() override {}
  void begin_list(std::uint64_t) override {}
  void end_list() override {}
  void number(std::uint64_t) override {}
  void negative(std::int64_t) override {}
  void boolean(bool) override {}
  void duration(Duration) override {}
  void ratio(Ratio) override {}
  void node(NodeId) override {}
  void enumerator(std::string_view) override {}
  void nothing() override {}

 private:
  std::string& object_;
  std::string_view key_;
};

}  // namespace

std::vector<TraceRecord> records_of_death(const sim::CrashContext& at, std::string_view how) {
  const NodeId node = at.kind == EventKind::fault ? no_node : at.node;
  return {{at.event, at.now.count(), index_of(node), {}, ClaimViolated{"crash", as_utf8(how)}},
          {at.event, at.now.count(), {}, {}, RunEnded{}}};
}

Recorder::Recorder(const sim::Plan& plan, Showing showing, Sink sink, Reach reach)
    : plan_(plan),
      showing_(std::move(showing)),
      redact_(showing_.redaction == nullptr ? nullptr : showing_.redaction(plan.system_setup)),
      sink_(std::move(sink)),
      reach_(reach),
      name_of_([&nodes = plan.nodes](NodeId node) -> std::string_view { return nodes.at(node.value).name; }),
      clocks_(plan.nodes.size(), reach.detail == Detail::all),
      disks_(plan),
      faces_(plan.nodes.size()),
      logs_(plan.nodes.size()) {}

template <class Kind>
void Recorder::add(const sim::World& world, NodeId node, Kind what) {
  sink_({world.events(), world.now().count(), index_of(node), {}, std::move(what)});
}

void Recorder::hand_on(TraceRecord& record, const sim::World& world, NodeId node) {
  record.event = world.events();
  record.time = world.now().count();
  record.node = node.value;
  sink_(record);
}

void Recorder::hand_on_step(TraceRecord& record, const sim::World& world, NodeId node) {
  record.clock = clocks_.step(node);
  hand_on(record, world, node);
}

std::string_view Recorder::text_of(const Message& message) {
  text_.clear();
  append_json(text_, message, name_of_);
  return text_.view();
}

bool Recorder::goes_on(const sim::World& world, const sim::Event* current) {
  if (ended_) return false;
  if (!std::exchange(begun_, true)) catch_up(world, current);
  return true;
}

/// A world boots its nodes during construction.
void Recorder::catch_up(const sim::World& world, const sim::Event* current) {
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (!world.node({i}).face.empty()) record_face(world, {i});
  if (reach_.detail == Detail::turns) return;
  if (current != nullptr && current->kind == EventKind::deliver)
    record_send(world, current->argument, {current->from, current->node}, current->message, current->argument);
  for (const sim::PendingEvent& event : world.pending())
    if (event.kind == EventKind::deliver)
      record_send(world, event.argument, {event.from, event.node}, *event.message, event.argument);
}

void Recorder::on_event(const sim::World& world, const sim::Event& event) {
  const TraceTime now = world.now().count();
  if (!ended_ && world.events() > reach_.events && now > last_) full_at_ = last_;
  ended_ = ended_ || full_at_ || now > reach_.time;
  last_ = now;
  if (event.kind == EventKind::deliver) causes_.note(world, event.node, event.message, event.from);
  std::vector<std::string> synced = disks_.on_event(world, event);
  if (!goes_on(world, &event) || reach_.detail == Detail::turns) return;
  switch (event.kind) {
    case EventKind::deliver:
      clocks_.receive(event.argument, event.node);
      cause_.what = Delivered{event.argument, event.from.value};
      break;
    case EventKind::timer:
      cause_.what = TimerFired{
          as_utf8(sim::timer_name(world.setup(), event.node, TimerId{static_cast<std::uint32_t>(event.argument)}))};
      break;
    case EventKind::durable:
      cause_.what = Durable{event.argument, std::move(synced)};
      break;
    case EventKind::start:
    case EventKind::arrival:
    case EventKind::fault:
      return;  // reported by status, op and fault
  }
  hand_on_step(cause_, world, event.node);
}

void Recorder::on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                       sim::SendId copy_of) {
  // A message that was in flight when the watching began has been recorded already.
  if (tells_causes(world) && !clocks_.is_on_its_way(send.value))
    record_send(world, send.value, link, message, copy_of.value);
}

void Recorder::record_send(const sim::World& world, std::uint64_t send, sim::Link link, const Message& message,
                           std::uint64_t copy_of) {
  LastSent& last = sent_[&message.type()];
  Sent& sent = std::get<Sent>(last.record.what);
  if (last.message != message) {
    if (last.message.empty()) sent.type = as_utf8(message.type().name);
    sent.label = label_of(plan_.system->messages, message, plan_.system_setup.names);
    make_utf8(sent.label);
    const MessageSpec* const spec = spec_of(plan_.system->messages, message);
    sent.refusal =
        spec != nullptr && spec->type == &message.type() && spec->is_refusal != nullptr && spec->is_refusal(message);
    if (reach_.detail == Detail::all) {
      const Message shown = redact_ ? redact_(message) : message;
      sent.body.text() = text_of(shown);
      if (sim::backend_of(*plan_.system).runs_binaries) {
        BinaryFields binary(sent.body.text());
        shown.type().visit(shown.value(), binary);
      }
    }
    last.message = message;
  }
  sent.message = send;
  sent.to = link.to.value;
  sent.copy_of = copy_of == send ? std::nullopt : std::optional(copy_of);
  hand_on_step(last.record, world, link.from);
  clocks_.send(send, link.from);
}

void Recorder::on_lost(const sim::World& world, sim::SendId send, sim::Link link, const Message& message, sim::Loss why,
                       bool at_receiver) {
  if (!tells_causes(world)) return;
  if (!clocks_.is_on_its_way(send.value)) record_send(world, send.value, link, message, send.value);
  clocks_.lose(send.value);
  add(world, no_node, Lost{send.value, place_of(why, at_receiver), std::string(name_of(why))});
}

void Recorder::on_face(const sim::World& world, NodeId node) {
  if (goes_on(world)) record_face(world, node);
}

void Recorder::record_face(const sim::World& world, NodeId node) {
  const FaceBox& face = world.node(node).face;
  const RoleSpec* const role = role_of(*plan_.system, face);
  auto& changed = std::get<FaceChanged>(face_.what);
  if (std::exchange(role_, role) != role) changed.role = role == nullptr ? std::string() : as_utf8(role->name);
  text_.clear();
  faces_[node.value].append(text_, face, name_of_);
  changed.face.text() = text_.view();
  hand_on(face_, world, node);
  if (showing_.log) record_log(world, node);
}

void Recorder::record_log(const sim::World& world, NodeId node) {
  const LogSpec& spec = *showing_.log;
  const std::optional<LogExtent> extent = spec.extent(world.node(node).face);
  if (!extent) return;
  LastLog& log = logs_[node.value];
  if (extent->first != log.first) log = {extent->first, 0, {}, false};
  const auto cell = [&, first = extent->first](std::uint64_t position) {
    return spec.cell(world.process(node), first + position);
  };
  const std::uint64_t count = extent->last < extent->first ? 0 : extent->last - extent->first + 1;
  std::uint64_t same = std::min<std::uint64_t>(count, log.cells.size());
  if (std::exchange(log.doubtful, false)) {
    const std::uint64_t known = std::exchange(same, 0);
    while (same < known && cell(same) == log.cells[same]) ++same;
  } else {
    while (same > 0 && cell(same - 1) != log.cells[same - 1]) --same;
  }
  if (same == count && count == log.cells.size() && extent->settled == log.settled) return;
  log.settled = extent->settled;
  log.cells.resize(same);
  LogChanged changed{extent->first, extent->settled, extent->first + same, {}};
  for (std::uint64_t i = same; i < count; ++i) {
    const LogCell& added = log.cells.emplace_back(cell(i));
    changed.cells.push_back({added.rank, as_utf8(added.label)});
  }
  add(world, node, std::move(changed));
}

void Recorder::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  causes_.note(world, node, fact);
  if (ended_ || (reach_.detail == Detail::turns && !sim::backend_of(*plan_.system).runs_binaries)) return;
  const std::optional<ToldOperation> told =
      showing_.told_operation != nullptr ? showing_.told_operation(fact) : std::nullopt;
  if (!told || spec_of(plan_.system->facts, fact) != nullptr)  // an undeclared one only carries its operation
    record_fact(world, node, fact);
  if (told) record_told(world, node, *told);
}

void Recorder::record_fact(const sim::World& world, NodeId node, const Message& fact) {
  const FactMeaning meaning = meaning_of(*plan_.system, fact);
  add(world, node,
      FactObserved{as_utf8(fact.type().name), as_utf8(label_of(plan_.system->facts, fact, plan_.system_setup.names)),
                   JsonText(std::string(text_of(fact))), recorded(meaning.significance),
                   as_utf8(fact_summary(meaning.summary, fact, node, name_of_))});
}

void Recorder::record_told(const sim::World& world, NodeId node, const ToldOperation& told) {
  const std::pair key(node, told.process);
  if (const auto open = told_.extract(key))  // a client that starts another operation has crashed
    on_finish(world, node, {open.mapped(), told.outcome.value_or(Outcome::unknown), told.result});
  if (told.outcome) return;
  const OperationId id{first_told_operation + told_count_++};
  told_.emplace(key, id);
  record_invoke(world, node, id, told.words, {}, false);
}

void Recorder::on_status(const sim::World& world, NodeId node, sim::Status status, std::string_view why) {
  if (!goes_on(world)) return;
  logs_[node.value].doubtful = true;
  StatusChanged changed{value_named<NodeStatus>(name_of(status)).value(), as_utf8(why)};
  disks_.on_status(world, node, changed);
  add(world, node, std::move(changed));
}

void Recorder::on_choice(const sim::World& world, NodeId node, const Site& site, std::uint32_t, std::uint32_t value) {
  if (site.id == sim::site_survivors.id) disks_.on_survivors(world, node, value);
}

void Recorder::on_invoke(const sim::World& world, NodeId node, const Operation& operation) {
  if (tells_causes(world))
    record_invoke(world, node, operation.id, operation_text(plan_.system->operations, operation.command),
                  key_of(*plan_.system, operation.command, name_of_), operation.scripted);
}

void Recorder::record_invoke(const sim::World& world, NodeId node, OperationId id, std::string_view words,
                             std::string_view key, bool scripted) {
  if (!tells_causes(world)) return;
  const std::string& label = operations_[id.value] = as_utf8(words);
  OperationStep step{std::to_string(id.value), label, OperationPhase::invoke, {}, scripted, as_utf8(key)};
  if (scripted) step.name = as_utf8(std::exchange(script_id_, {}));
  add(world, node, std::move(step));
}

void Recorder::on_finish(const sim::World& world, NodeId node, const Finish& finish) {
  if (!tells_causes(world)) return;
  const std::uint64_t id = finish.operation.value;
  OperationStep step{std::to_string(id), {}, value_named<OperationPhase>(name_of(finish.outcome)).value(), {}};
  if (const auto begun = operations_.extract(id)) step.label = std::move(begun.mapped());
  if (!finish.result.empty()) step.result.text() = text_of(finish.result);
  add(world, node, std::move(step));
}

void Recorder::on_violation(const sim::World& world, const sim::Violation& violation) {
  ViolationCitations cites = sim::citations_of(world, violation);
  causes_.cite(violation, cites);
  ClaimViolated violated{as_utf8(violation.claim), as_utf8(violation.evidence), time_of(violation.shown)};
  violated.events = cites.events;
  for (const NodeId node : cites.nodes)
    if (node.value < plan_.nodes.size() && std::ranges::count(violated.nodes, node.value) == 0)
      violated.nodes.push_back(node.value);
  for (const Duration time : cites.times)
    if (time >= Duration(0)) violated.times.push_back(static_cast<std::uint64_t>(time.count()));
  for (const std::string& key : cites.keys)
    if (!key.empty()) violated.keys.push_back(as_utf8(key));
  violated.index = cites.index;
  violated.reason = as_utf8(cites.reason);
  add(world, violation.node, std::move(violated));
}

void Recorder::on_fault(const sim::World& world, const FaultNote& note) {
  if (!goes_on(world)) return;
  FaultPhase phase{
      as_utf8(note.id), as_utf8(note.verb), as_utf8(note.label), {}, note.start, indices_of(note.nodes), {},
      note.one_way,     note.once};
  for (const std::vector<NodeId>& group : note.groups) phase.groups.push_back(indices_of(group));
  add(world, no_node, std::move(phase));
}

void Recorder::on_note(const sim::World& world, std::string_view text) {
  if (goes_on(world)) add(world, no_node, NoteSaid{as_utf8(text)});
}

void Recorder::finish(const sim::RunResult& result) {
  const auto tell = [&](auto what) { sink_({result.events, result.simulated.count(), {}, {}, std::move(what)}); };
  for (const sim::QuestionReport& each : result.questions)
    tell(Asked{each.question, each.explain, each.options, each.right, time_of(each.asked), time_of(each.judged)});
  for (const sim::ClaimReport& claim : result.claims)
    if (!claim.ignored)
      tell(ClaimJudged{as_utf8(claim.info.name), as_utf8(claim.info.about), claim.checks, status_of(result, claim),
                       as_utf8(title_of(claim.info)), std::string(name_of(claim.info.kind))});
  tell(RunEnded{to_string(result.digest)});
}

}  // namespace orrery::trace
