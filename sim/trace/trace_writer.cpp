// One record for each thing that an observer is told, in the same order. In a vector clock a node's own entry counts
// its lines with a clock; a message carries its sender's, and the receiver takes the maximum.
#include "sim/trace/trace_writer.hpp"

#include <algorithm>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/json_value.hpp"
#include "sim/trace/operation_text.hpp"
#include "sim/trace/reading.hpp"
#include "sim/trace/shown.hpp"
#include "sim/world/event_text.hpp"
#include "sim/world/world.hpp"

namespace orrery::trace {
namespace {

std::string_view place_of(sim::Loss why, bool at_receiver) {
  if (why == sim::Loss::partition) return "cut";
  return at_receiver ? "receiver" : "sender";
}

template <class Numbers, class NumberOf>
void append_list(TextBuffer& out, const Numbers& numbers, NumberOf number_of) {
  out += '[';
  for (const auto& each : numbers) {
    if (out.back() != '[') out += ',';
    out.append_number(std::uint64_t{number_of(each)});
  }
  out += ']';
}

void append_indices(TextBuffer& out, std::span<const NodeId> nodes) {
  append_list(out, nodes, [](NodeId node) { return node.value; });
}

/// A declaration of shown.hpp, field by field.
template <class T>
Json json_of_shown(const T& value) {
  if constexpr (Described<T>) {
    Json object = Json::object();
    for_each_field(value, [&](std::string_view name, const auto& member) {
      if constexpr (std::is_same_v<std::remove_cvref_t<decltype(member)>, Mark>) {
        if (member) object[std::string(name)] = true;
      } else {
        object[std::string(name)] = json_of_shown(member);
      }
    });
    return object;
  } else if constexpr (requires { typename T::value_type; } && !std::is_same_v<T, std::string>) {
    Json list = Json::array();
    for (const auto& each : value) list.push_back(json_of_shown(each));
    return list;
  } else {
    return value;
  }
}

std::vector<std::string> names_of_types(std::span<const Type* const> types) {
  std::vector<std::string> names;
  for (const Type* type : types) names.emplace_back(type->name);
  return names;
}

ShownInterval shown(const IntervalSpec& spec) {
  return {spec.name,
          spec.truth,
          std::string(spec.begins->name),
          names_of_types(spec.ends),
          spec.of,
          spec.whom,
          spec.doubt,
          spec.single,
          spec.wants};
}

ShownHandover shown(const HandoverSpec& spec) {
  ShownHandover handover{spec.role,
                         std::string(spec.request->name),
                         std::string(spec.sign->name),
                         std::string(spec.missed->name),
                         spec.whom,
                         spec.belief,
                         spec.fence,
                         spec.route,
                         spec.beliefs,
                         {},
                         spec.claims};
  for (const HandoverSpec::Phase& phase : spec.phases)
    handover.phases.push_back({phase.name, std::string(phase.ends->name)});
  return handover;
}

/// An option of the run that is a ratio; nothing: it is none.
std::optional<double> ratio_of(const sim::Plan& plan, const std::string& name) {
  const OptionValue* value = nullptr;
  for (const OptionSpec& spec : plan.system->options)
    if (spec.name == name) value = &spec.standard;
  const auto given = plan.system_setup.options.find(name);
  if (given != plan.system_setup.options.end()) value = &given->second;
  const auto* ratio = value == nullptr ? nullptr : std::get_if<Ratio>(value);
  if (ratio == nullptr) return std::nullopt;
  return static_cast<double>(ratio->parts_per_billion) / 1e9;
}

/// A record for each line that was written.
std::vector<std::string> output_lines(const sim::Whereabouts& at, std::string_view output) {
  std::vector<std::string> records;
  while (!output.empty()) {
    const std::size_t end = std::min(output.find('\n'), output.size());
    Json record{{"k", "output"}, {"e", at.event}, {"t", at.now.count()}};
    if (at.node != no_node) record["n"] = at.node.value;
    record["text"] = output.substr(0, end);
    records.push_back(record.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
    output.remove_prefix(std::min(end + 1, output.size()));
  }
  return records;
}

ShownGauges shown(const sim::Plan& plan, const GaugesSpec& spec) {
  ShownGauges gauges{
      std::string(spec.sampled->name), std::string(spec.state->name), spec.whom, spec.state_field, {}, {}};
  for (const std::string_view word : spec.state->shape().find(spec.state_field)->words)
    gauges.states.emplace_back(word);
  for (const GaugesSpec::Line& line : spec.lines) {
    ShownGauges::Line& drawn = gauges.lines.emplace_back();
    drawn.field = line.field;
    for (const std::string& option : line.thresholds)
      if (const auto value = ratio_of(plan, option)) drawn.thresholds.push_back(*value);
  }
  return gauges;
}

}  // namespace

std::vector<std::string> lines_of_death(const sim::Whereabouts& at, std::string_view output, std::string_view how) {
  Json fall{{"k", "violation"}, {"e", at.event}, {"t", at.now.count()}};
  if (at.kind != EventKind::fault && at.node != no_node) fall["n"] = at.node.value;
  fall["claim"] = "crash";
  fall["evidence"] = how;
  const Json end{{"k", "end"}, {"e", at.event}, {"t", at.now.count()}, {"digest", ""}};
  std::vector<std::string> lines = output_lines(at, output);
  for (const Json& line : {fall, end})
    lines.push_back(line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
  return lines;
}

TraceWriter::TraceWriter(const sim::Plan& plan, const TraceOrigin& origin, Sink sink)
    : plan_(plan),
      showing_(origin.showing),
      sink_(std::move(sink)),
      hear_(origin.hear),
      name_of_([&nodes = plan.nodes](NodeId node) -> std::string_view { return nodes.at(node.value).name; }),
      clocks_(plan.nodes.size()),
      faces_(plan.nodes.size()),
      logs_(plan.nodes.size()) {
  write_header(origin);
}

void TraceWriter::write_header(const TraceOrigin& origin) {
  const System& system = *plan_.system;
  Json nodes = Json::array();
  for (std::uint32_t i = 0; i < plan_.nodes.size(); ++i) {
    nodes.push_back({{"name", plan_.nodes[i].name}, {"kind", plan_.nodes[i].kind()}});
    if (const std::string zone = plan_.system_setup.zone_of({i}); !zone.empty()) nodes.back()["zone"] = zone;
    if (!showing_.handover || showing_.handover->capacity == nullptr) continue;
    const std::uint64_t capacity = showing_.handover->capacity(plan_.system_setup.options_of({i}));
    if (capacity > 0) nodes.back()["capacity"] = capacity;
  }
  Json roles = Json::array();
  for (const RoleSpec& role : system.roles) roles.push_back({{"name", role.name}, {"style", name_of(role.style)}});
  Json messages = Json::array();
  for (const MessageSpec& message : system.messages)
    messages.push_back({{"type", message.type->name}, {"family", message.family}, {"reply", message.reply}});
  Json header{{"orrery_trace", trace_version},
              {"build", origin.build},
              {"scenario", plan_.name},
              {"file", plan_.file},
              {"variant", plan_.variant},
              {"seed", origin.seed},
              {"mutants", plan_.mutants},
              {"overrides", origin.overrides},
              {"duration_ns", plan_.duration == Duration::max() ? 0 : plan_.duration.count()},
              {"nodes", std::move(nodes)},
              {"roles", std::move(roles)}};
  if (!system.rank_field.empty()) header["rank"] = {{"field", system.rank_field}, {"letter", system.rank_letter}};
  header["messages"] = std::move(messages);
  if (showing_.log)
    header["log"] = json_of_shown(ShownLog{showing_.log->settled, showing_.log->rank, showing_.log->letter});
  for (const IntervalSpec& interval : showing_.intervals) header["intervals"].push_back(json_of_shown(shown(interval)));
  for (const Type* refusal : showing_.refusals) header["refusals"].push_back(refusal->name);
  if (showing_.waits)
    header["waits"] =
        json_of_shown(ShownWaits{shown(showing_.waits->has), shown(showing_.waits->waits), showing_.waits->number,
                                 std::string(showing_.waits->stuck->name), showing_.waits->cycle});
  if (showing_.handover) header["handover"] = json_of_shown(shown(*showing_.handover));
  if (showing_.gauges) header["gauges"] = json_of_shown(shown(plan_, *showing_.gauges));
  if (showing_.ring)
    header["ring"] = json_of_shown(ShownRing{std::string(showing_.ring->shown->name), showing_.ring->claims});
  sink_(header.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
}

void TraceWriter::write_output() {
  if (!hear_) return;
  if (const std::string output = hear_(); !output.empty())
    for (const std::string& line : output_lines(heard_at_, output)) sink_(line);
}

void TraceWriter::write_questions(std::uint64_t events, Duration simulated,
                                  std::span<const sim::QuestionReport> questions) {
  write_output();
  for (const sim::QuestionReport& question : questions) {
    nlohmann::ordered_json line{{"k", "ask"},
                                {"e", events},
                                {"t", simulated.count()},
                                {"question", question.question},
                                {"options", question.options},
                                {"right", question.right},
                                {"explain", question.explain}};
    if (question.asked) line["asked"] = question.asked->count();
    if (question.judged) line["judged"] = question.judged->count();
    sink_(line.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n");
  }
}

void TraceWriter::write_claims(std::uint64_t events, Duration simulated, std::span<const JudgedClaim> claims) {
  for (const JudgedClaim& claim : claims) {
    const Json line{{"k", "claim"},
                    {"e", events},
                    {"t", simulated.count()},
                    {"claim", claim.info.name},
                    {"kind", name_of(claim.info.kind)},
                    {"about", claim.info.about},
                    {"title", title_of(claim.info)},
                    {"checks", claim.checks},
                    {"status", claim.status}};
    sink_(line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
  }
}

void TraceWriter::finish(std::uint64_t events, Duration simulated, const Digest& digest) {
  line_.clear();
  line_ += "{\"k\":\"end\"";
  add("e", events);
  add("t", static_cast<std::uint64_t>(simulated.count()));
  add("digest", to_string(digest));
  write();
}

void TraceWriter::catch_up(const sim::World& world, const sim::Event* current) {
  if (std::exchange(begun_, true)) return;
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (!world.node({i}).face.empty()) write_face(world, {i});
  if (current != nullptr && current->kind == EventKind::deliver)
    write_send(world, current->argument, {current->from, current->node}, current->message, current->argument);
  for (const sim::PendingEvent& event : world.pending())
    if (event.kind == EventKind::deliver)
      write_send(world, event.argument, {event.from, event.node}, *event.message, event.argument);
}

void TraceWriter::on_event(const sim::World& world, const sim::Event& event) {
  write_output();
  heard_at_.begin(world.events(), world.now(), event);
  catch_up(world, &event);
  switch (event.kind) {
    case EventKind::deliver: {
      clocks_.receive(event.argument, event.node);
      tick("deliver", world, event.node);
      add("m", event.argument);
      add("from", event.from.value);
      write();
      break;
    }
    case EventKind::timer: {
      tick("timer", world, event.node);
      add("timer", sim::timer_name(world.setup(), event.node, TimerId{static_cast<std::uint32_t>(event.argument)}));
      write();
      break;
    }
    case EventKind::durable: {
      tick("durable", world, event.node);
      add("upto", event.argument);
      write();
      break;
    }
    case EventKind::start:
    case EventKind::arrival:
    case EventKind::fault:
      break;  // told by status, op and fault
  }
}

void TraceWriter::on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                          sim::SendId copy_of) {
  catch_up(world, nullptr);
  // A message that was in flight when the watching began has been written already.
  if (!clocks_.is_on_its_way(send.value)) write_send(world, send.value, link, message, copy_of.value);
}

void TraceWriter::write_send(const sim::World& world, std::uint64_t send, sim::Link link, const Message& message,
                             std::uint64_t copy_of) {
  tick("send", world, link.from);
  add("m", send);
  add("to", link.to.value);
  write_message(message);
  if (copy_of != send) add("copy_of", copy_of);
  clocks_.send(send, link.from);
  write();
}

void TraceWriter::write_message(const Message& message) {
  WrittenMessage& last = messages_[&message.type()];
  if (last.message == message) {
    line_ += std::string_view(last.text);
    return;
  }
  const std::size_t begin = line_.size();
  add("type", message.type().name);
  add("label", label_of(plan_.system->messages, message));
  add_key("body");
  append_json(line_, message, name_of_);
  last.message = message;
  last.text = line_.view().substr(begin);
}

void TraceWriter::on_lost(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                          sim::Loss why, bool at_receiver) {
  catch_up(world, nullptr);
  if (!clocks_.is_on_its_way(send.value)) write_send(world, send.value, link, message, send.value);
  clocks_.lose(send.value);
  begin("lost", world);
  add("m", send.value);
  add_name("where", place_of(why, at_receiver));
  add_name("why", name_of(why));
  write();
}

void TraceWriter::on_face(const sim::World& world, NodeId node) {
  catch_up(world, nullptr);
  write_face(world, node);
}

void TraceWriter::write_face(const sim::World& world, NodeId node) {
  const FaceBox& face = world.node(node).face;
  const RoleSpec* const role = role_of(*plan_.system, face);
  begin("face", world);
  add("n", node.value);
  add("role", role == nullptr ? std::string_view() : role->name);
  add_key("face");
  faces_[node.value].append(line_, face, name_of_);
  write();
  if (showing_.log) write_log(world, node);
}

void TraceWriter::write_log(const sim::World& world, NodeId node) {
  const LogSpec& spec = *showing_.log;
  const std::optional<LogExtent> extent = spec.extent(world.node(node).face);
  if (!extent) return;
  WrittenLog& log = logs_[node.value];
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
  begin("log", world);
  add("n", node.value);
  add("first", extent->first);
  add("settled", extent->settled);
  add("from", extent->first + same);
  add_key("cells");
  line_ += '[';
  for (std::uint64_t i = same; i < count; ++i) {
    const LogCell& written = log.cells.emplace_back(cell(i));
    if (i != same) line_ += ',';
    line_ += "{\"rank\":";
    line_.append_number(std::uint64_t{written.rank});
    add("label", written.label);
    line_ += '}';
  }
  line_ += ']';
  write();
}

void TraceWriter::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  begin("fact", world);
  add("n", node.value);
  add("type", fact.type().name);
  add("label", label_of(plan_.system->facts, fact));
  add_key("body");
  append_json(line_, fact, name_of_);
  write();
  if (showing_.told_operation == nullptr) return;
  if (const std::optional<ToldOperation> told = showing_.told_operation(fact)) write_told(world, node, *told);
}

void TraceWriter::write_told(const sim::World& world, NodeId node, const ToldOperation& told) {
  const std::pair key(node, told.process);
  if (const auto open = told_.extract(key))  // who begins anew has crashed
    on_finish(world, node, {open.mapped(), told.outcome.value_or(Outcome::unknown), told.result});
  if (told.outcome) return;
  constexpr std::uint64_t first_told = std::uint64_t{1} << 48U;  // beyond those that the world numbers
  const OperationId id{first_told + told_count_++};
  told_.emplace(key, id);
  write_invoke(world, node, id, told.words);
}

void TraceWriter::on_status(const sim::World& world, NodeId node, sim::Status status, std::string_view why) {
  catch_up(world, nullptr);
  logs_[node.value].doubtful = true;
  begin("status", world);
  add("n", node.value);
  add_name("status", name_of(status));
  add("why", why);
  write();
}

void TraceWriter::on_invoke(const sim::World& world, NodeId node, const Operation& operation) {
  write_invoke(world, node, operation.id, operation_text(plan_.system->operations, operation.command));
}

void TraceWriter::write_invoke(const sim::World& world, NodeId node, OperationId id, std::string text) {
  catch_up(world, nullptr);
  const std::string& words = operations_[id.value] = std::move(text);
  begin("op", world);
  add("n", node.value);
  add("id", fmt::format("{}", id.value));
  add("phase", "invoke");
  add("label", words);
  write();
}

void TraceWriter::on_finish(const sim::World& world, NodeId node, const Finish& finish) {
  catch_up(world, nullptr);
  begin("op", world);
  add("n", node.value);
  add("id", fmt::format("{}", finish.operation.value));
  add_name("phase", name_of(finish.outcome));
  add("label", operations_[finish.operation.value]);
  if (!finish.result.empty()) {
    add_key("result");
    append_json(line_, finish.result, name_of_);
  }
  operations_.erase(finish.operation.value);
  write();
}

void TraceWriter::on_violation(const sim::World& world, const sim::Violation& violation) {
  begin("violation", world);
  if (violation.node != no_node) add("n", violation.node.value);
  add("claim", violation.claim);
  add("evidence", violation.evidence);
  if (violation.shown) add("shown", static_cast<std::uint64_t>(violation.shown->count()));
  write();
}

void TraceWriter::on_fault(const sim::World& world, const FaultNote& note) {
  catch_up(world, nullptr);
  begin("fault", world);
  add("id", note.id);
  add("verb", note.verb);
  add("phase", note.start ? "start" : "end");
  add_key("nodes");
  append_indices(line_, note.nodes);
  if (!note.groups.empty()) {
    add_key("groups");
    line_ += '[';
    for (const std::vector<NodeId>& group : note.groups) {
      if (line_.back() != '[') line_ += ',';
      append_indices(line_, group);
    }
    line_ += ']';
  }
  if (note.one_way) line_ += ",\"one_way\":true";
  if (note.once) line_ += ",\"once\":true";
  add("label", note.label);
  write();
}

void TraceWriter::on_note(const sim::World& world, std::string_view text) {
  catch_up(world, nullptr);
  begin("note", world);
  add("text", text);
  write();
}

void TraceWriter::begin(std::string_view kind, const sim::World& world) {
  line_.clear();
  line_ += "{\"k\":";
  line_.append_in_quotes(kind);
  if (!moment_.empty() && world.events() == event_ && world.now() == time_) {
    line_ += std::string_view(moment_);
    return;
  }
  const std::size_t before = line_.size();
  add("e", event_ = world.events());
  add("t", static_cast<std::uint64_t>((time_ = world.now()).count()));
  moment_ = line_.view().substr(before);
}

void TraceWriter::tick(std::string_view kind, const sim::World& world, NodeId node) {
  clocks_.step(node);
  begin(kind, world);
  add("n", node.value);
  add_key("vc");
  clocks_.append(line_, node);
}

void TraceWriter::write() {
  line_ += "}\n";
  sink_(line_.view());
}

}  // namespace orrery::trace
