// The faults of a plan: each action has at most one *when*, one verb whose value is *whom*, its parameters, and *how
// long*.
#include <algorithm>
#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/machine_faults.hpp"
#include "sim/scenario/meant.hpp"
#include "sim/scenario/meant_values.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;
using sim::Verb;

constexpr std::int64_t kMostTimes = 1'000'000'000;
constexpr std::int64_t kMostFactor = 1'000'000;
constexpr std::int64_t kMostRecords = 1'000'000;

/// Keys of actions that say when, which a step's place says.
constexpr std::string_view kNotOfSteps = "every from times chance";

/// "a b" as "a, b".
std::string listed(std::string_view words) {
  std::string text;
  for (const char c : words) text += c == ' ' ? std::string(", ") : std::string(1, c);
  return text;
}

class ActionBinder {
 public:
  ActionBinder(Binding& binding, const JsonValue& element, ActionPlace place)
      : binding_(binding), read_(binding.read), element_(element), place_(place) {}

  std::optional<sim::Action> run(const std::string& id) {
    if (!read_.object(element_) || has_foreign_words()) return std::nullopt;
    const sim::FaultKind* spec = the_verb();
    if (spec == nullptr) return std::nullopt;
    check_keys(*spec);
    action_.id = id;
    action_.key = name_hash(element_name(element_));
    action_.verb = spec->verb;
    binding_.names.allow_trigger(place_ == ActionPlace::fault && at("when") != nullptr && spec->verb != Verb::op);
    whom(*spec, *given(element_, verb_key(spec->verb)));
    binding_.names.allow_trigger(false);
    parameters(*spec);
    if (place_ == ActionPlace::fault) when();
    action_.is_step = place_ == ActionPlace::step;
    how_long(*spec);
    check_frequencies();
    naming(*spec);
    machine_fault(*spec);
    return std::move(action_);
  }

 private:
  /// Words of other tools: one error that shows the whole action.
  bool has_foreign_words() {
    const std::optional<MeantAction> meant = meant_action(element_);
    if (!meant) return false;
    const std::string words = fmt::format("{}", fmt::join(meant->words, ", "));
    read_.errors().add(meant->first->error(
        meant->action.empty()
            ? fmt::format("{}: one action cannot end another; give the fault that should end its own \"for\" or "
                          "\"until\", such as {{\"at\": \"1s\", \"partition\": \"halves\", \"until\": {}}}",
                          words, at("at") != nullptr ? shown(*at("at")) : "\"2s\"")
            : fmt::format("an action does not take {}; write this one as {}", words, meant->action)));
    return true;
  }

  const JsonValue* at(const char* key) const { return given(element_, key); }

  const sim::FaultKind* the_verb() {
    const std::vector<FoundVerb> verbs = verbs_of(element_);
    if (verbs.size() == 1) return verbs[0].spec;
    if (verbs.size() > 1) {
      read_.errors().add(verbs[1].member->error(fmt::format("an action takes exactly one verb, found \"{}\" and \"{}\"",
                                                            verbs[0].member->key, verbs[1].member->key)));
      return nullptr;
    }
    std::vector<std::string> known = fault_verbs();
    for (const Keyword& keyword : action_keys()) known.emplace_back(keyword.name);
    bool told = false;
    for (const JsonMember& member : element_.members)
      if (find_keyword(action_keys(), member.key) == nullptr &&
          find_keyword(action_parameters(), member.key) == nullptr) {
        if (fault_with_verb(member.key) != nullptr)
          read_.fail(member, fmt::format("\"{}\" is null; expected its target", member.key));
        else
          read_.unknown_key(member, known);
        told = true;
      }
    if (!told)
      read_.fail(element_, fmt::format("this action has no verb; expected one of {}", fmt::join(fault_verbs(), ", ")));
    return nullptr;
  }

  void check_keys(const sim::FaultKind& spec) {
    const std::string_view verb = verb_key(spec.verb);
    std::vector<std::string> known{std::string(verb)};
    const bool step = place_ == ActionPlace::step;
    for (const Keyword& keyword : action_keys())
      if (!step || !has_word(kNotOfSteps, keyword.name)) known.emplace_back(keyword.name);
    if (step)
      for (const Keyword& keyword : step_keys()) known.emplace_back(keyword.name);
    for (const Keyword& keyword : action_parameters())
      if (has_word(spec.parameters, keyword.name)) known.emplace_back(keyword.name);
    for (const JsonMember& member : element_.members) {
      if (member.value.is(Kind::null) || sim::contains(known, member.key)) continue;
      if (step && has_word(kNotOfSteps, member.key))
        read_.fail(member, fmt::format("\"{}\" is not allowed in a step, which starts when the previous step is done",
                                       member.key));
      else if (find_keyword(action_parameters(), member.key) != nullptr)
        read_.errors().add(member.error(fmt::format("\"{}\" is not a parameter of {}", member.key, verb),
                                        spec.parameters.empty() ? "none" : listed(spec.parameters)));
      else
        read_.unknown_key(member, known);
    }
  }

  void whom(const sim::FaultKind& spec, const JsonValue& value) {
    if (const auto meant = meant_whom(spec.target, verb_key(spec.verb), value))
      return read_.fail(value, "write this as " + *meant);
    switch (spec.target) {
      case sim::FaultTarget::nodes:
        if (auto nodes = read_nodes(binding_, value)) action_.nodes = std::move(*nodes);
        break;
      case sim::FaultTarget::link:
        if (auto link = read_link(binding_, value)) action_.link = std::move(*link);
        break;
      case sim::FaultTarget::messages:
        if (auto messages = read_messages(binding_, value)) action_.messages = std::move(*messages);
        break;
      case sim::FaultTarget::partition:
        partition(value);
        break;
      case sim::FaultTarget::pin:
        pin(value);
        break;
      case sim::FaultTarget::workload:
        load(value);
        break;
      case sim::FaultTarget::operation:
        operation();
        break;
    }
  }

  /// Another rate for a workload that has one.
  void load(const JsonValue& value) {
    const auto id = read_.name(value, "the id of a workload");
    if (!id) return;
    std::vector<std::string> known;
    for (const Binding::WorkloadCast& cast : binding_.workloads) known.push_back(cast.id);
    const auto found = std::ranges::find(known, *id);
    if (found == known.end())
      return read_.fail(value, fmt::format("unknown workload \"{}\"", *id), sim::nearest(*id, known).value_or(""));
    action_.workload = *id;
    const auto index = static_cast<std::size_t>(found - known.begin());
    if (given(given(binding_.root, "workload")->items[index], "rate") == nullptr)
      return read_.fail(value, fmt::format("the workload \"{}\" has no rate to change", *id));
    if (const JsonValue* rate = at("rate"))
      action_.interval = read_slot(read_, *rate, binding_.workloads[index].clients.size()).value_or(Duration{});
  }

  /// A script of its own that runs when the action fires.
  void operation() {
    sim::Plan& plan = binding_.plan;
    sim::Script script;
    script.of_action = true;
    sim::ScriptedOperation& operation =
        script.operations.emplace_back(read_operation(binding_, element_, action_.id, Duration{}));
    operation.at.reset();  // when it comes is the action's affair
    operation.when.reset();
    operation.after.reset();
    const std::vector<NodeId>& clients = plan.system_setup.clients;
    const JsonValue* client = at("client");
    if (client == nullptr) {
      if (clients.empty()) return read_.fail(element_, "\"client\" is missing, and no workload has a client");
      script.client = clients.front();
    } else {
      for (const NodeId each : clients)
        if (client->is(Kind::string) && plan.nodes[each.value].name == client->text) script.client = each;
      if (!client->is(Kind::string)) return read_.fail_expected(*client, "a client name");
    }
    action_.script = static_cast<std::uint32_t>(plan.scripts.size());
    plan.scripts.push_back(std::move(script));
  }

  void partition(const JsonValue& value) {
    if (value.is(Kind::string)) {
      std::vector<std::string> shapes(sim::partition_shape_names.begin() + 1, sim::partition_shape_names.end());
      if (const auto shape = read_.one_of(value, shapes, "partition shape"))
        action_.shape = static_cast<sim::PartitionShape>(*shape + 1);
      if (const JsonValue* of = at("of")) action_.of = read_nodes(binding_, *of);
      return;
    }
    if (!value.is(Kind::array))
      return read_.fail_expected(value, "groups, such as [[\"n1\", \"n2\"], [\"rest\"]], or a shape");
    if (const JsonValue* of = at("of"))
      read_.fail(*of, "\"of\" applies only to partition shapes; explicit groups already list their nodes");
    if (value.items.size() < 2) read_.fail(value, "a partition needs at least two groups");
    std::vector<bool> placed(binding_.plan.nodes.size());
    for (const JsonValue& item : value.items) {
      const JsonValue& only = item.is(Kind::array) && item.items.size() == 1 ? item.items.front() : item;
      if (only.is(Kind::string) && only.text == "rest") {
        if (&item != &value.items.back()) read_.fail(only, "\"rest\" must be the last group");
        action_.rest = true;
        continue;
      }
      auto group = read_nodes(binding_, item);
      if (!group) continue;
      if (const auto known = known_nodes(binding_.plan, *group)) overlap(item, *known, placed);
      action_.groups.push_back(std::move(*group));
    }
  }

  void overlap(const JsonValue& group, const std::vector<NodeId>& nodes, std::vector<bool>& placed) {
    for (const NodeId node : nodes) {
      if (placed[node.value])
        return read_.fail(group,
                          fmt::format("{} is in two groups of this partition", binding_.plan.nodes[node.value].name));
      placed[node.value] = true;
    }
  }

  /// "n1.backoff#2": a node, a site, and which of its picks there.
  void pin(const JsonValue& value) {
    constexpr std::string_view kExpected = "a random choice such as \"n1.election_timeout#2\"";
    if (!value.is(Kind::string)) return read_.fail_expected(value, kExpected);
    const std::string_view text = value.text;
    const std::size_t dot = text.find('.');
    const std::size_t hash = std::min(text.rfind('#'), text.size());
    if (dot == std::string_view::npos || hash < dot + 2) return read_.fail_expected(value, kExpected);
    action_.pin.node = std::string(text.substr(0, dot));
    action_.pin.site = std::string(text.substr(dot + 1, hash - dot - 1));
    if (hash < text.size()) {
      action_.pin.ordinal = sim::number_in<decltype(action_.pin.ordinal)>(text.substr(hash + 1)).value_or(0);
      if (action_.pin.ordinal == 0) return read_.fail_expected(value, kExpected);
    }
    const std::vector<std::string>& nodes = binding_.plan.system_setup.names;
    if (!sim::contains(nodes, action_.pin.node))
      read_.fail(value, fmt::format("unknown node \"{}\"", action_.pin.node),
                 sim::nearest(action_.pin.node, nodes).value_or(""));
  }

  void parameters(const sim::FaultKind& spec) {
    const std::string_view verb = verb_key(spec.verb);
    if (!spec.required.empty() && given(element_, spec.required) == nullptr)
      read_.fail(element_, fmt::format("{} needs \"{}\"", verb, spec.required));
    const auto parameter = [&](const char* key) { return has_word(spec.parameters, key) ? at(key) : nullptr; };
    if (const JsonValue* value = parameter("lose"))
      action_.lose = read_.enumerator<sim::Lose>(*value, "loss").value_or(action_.lose);
    if (const JsonValue* value = parameter("direction"))
      action_.direction = read_.enumerator<sim::Direction>(*value, "direction").value_or(action_.direction);
    if (const JsonValue* value = parameter("clock"))
      action_.clock = read_.enumerator<sim::ClockKind>(*value, "clock").value_or(action_.clock);
    if (const JsonValue* value = parameter("calls"))
      action_.calls = read_.enumerator<FailingCalls>(*value, "kind of system call").value_or(action_.calls);
    if (const JsonValue* value = parameter("path")) action_.path = read_.text(*value, "a file pattern").value_or("");
    if (!sim::backend_of(binding_.system).runs_binaries) refuse_files(spec, parameter("path"));
    if (const JsonValue* value = parameter("factor")) factor(*value);
    if (const JsonValue* value = parameter("probability")) action_.share = read_.chance(*value).value_or(action_.share);
    if (const JsonValue* value = parameter("records"))
      action_.records = static_cast<std::uint32_t>(read_.count(*value, 1, kMostRecords).value_or(1));
    if (const JsonValue* value = parameter("sync")) action_.sync = read_.spread(*value).value_or(Spread{});
    if (const JsonValue* value = parameter("by")) {
      const auto sign = spec.verb == Verb::clock_jump ? sim::Sign::allowed : sim::Sign::none;
      action_.by = read_.spread(*value, sign).value_or(Spread{});
    }
    if (const JsonValue* value = parameter("ppm"))
      if (const auto ppm = read_.integers(*value)) {
        if (ppm->lo < -kMostDrift || ppm->hi > kMostDrift)
          read_.fail_expected(*value, fmt::format("at most {} ppm in either direction", kMostDrift));
        action_.ppm = *ppm;
      }
    if (const JsonValue* value = parameter("to"); value != nullptr && spec.verb == Verb::pin)
      action_.pin.to = read_.duration(*value).value_or(Duration{});
    if (spec.verb == Verb::degrade) {
      action_.change = read_link_change(read_, element_);
      const std::vector<Keyword> keys(action_parameters().begin(), action_parameters().end());
      if (std::ranges::none_of(keys, [&](const Keyword& key) {
            return has_word(spec.parameters, key.name) && given(element_, key.name) != nullptr;
          }))
        read_.fail(element_, fmt::format("degrade needs at least one of {}", listed(spec.parameters)));
    }
  }

  void refuse_files(const sim::FaultKind& spec, const JsonValue* path) {
    const std::string why = fmt::format("a node of \"{}\" has a write-ahead log and no files", binding_.system.name);
    if (spec.verb == Verb::disk_error)
      read_.fail(element_,
                 fmt::format(
                     "disk_error applies only to unmodified binaries: {}; use disk_full to fail its next append", why));
    else if (spec.verb == Verb::terminate)
      read_.fail(element_, "terminate applies only to unmodified binaries; use crash to stop this node");
    else if (sim::needs_machine(spec.verb))
      read_.fail(element_, fmt::format("{} applies only to unmodified binaries", verb_key(spec.verb)));
    else if (path != nullptr)
      read_.fail(*path, fmt::format("\"path\" applies only to unmodified binaries: {}", why));
  }

  void machine_fault(const sim::FaultKind& spec) {
    action_.machine = read_machine_fault(binding_, element_, spec, action_);
    if (!action_.machine) return;
    if (const JsonValue* of = at("of"); of != nullptr && has_word(spec.parameters, "of"))
      action_.of = read_nodes(binding_, *of);
    MachineFault& planned = binding_.plan.system_setup.machine_faults.emplace_back(*action_.machine);
    planned.targets = known_nodes(binding_.plan, action_.nodes).value_or(std::vector<NodeId>());
  }

  void factor(const JsonValue& value) {
    const auto thousandths = read_.scaled(value, 1000);
    if (!thousandths) return;
    if (*thousandths <= 0 || *thousandths > kMostFactor)
      return read_.fail_expected(value, "a factor above 0 and at most 1000");
    action_.factor = static_cast<std::uint32_t>(*thousandths);
  }

  void when() {
    const JsonValue* first = nullptr;
    std::string_view first_key;
    for (const char* key : {"at", "every", "when"})
      if (const JsonValue* value = at(key)) {
        if (first != nullptr)
          read_.fail(*value, fmt::format("an action takes only one trigger, found \"{}\" and \"{}\"", first_key, key));
        else
          first_key = key;
        first = value;
      }
    if (const JsonValue* value = at("at")) {
      action_.at = read_.spread(*value);
      if (action_.at && (action_.at->is_fixed() || action_.at->kind() == Spread::Kind::uniform))
        before_end(*value, action_.at->first());
    }
    if (const JsonValue* value = at("every")) {
      action_.every = read_.spread(*value);
      if (action_.every && action_.every->upper() <= Duration(0)) read_.fail(*value, "\"every\" must be above 0s");
    }
    if (const JsonValue* value = at("when")) action_.when = read_condition(binding_, *value);
    if (const JsonValue* value = at("from"))
      if (const auto from = read_.spread(*value)) arm_from(*value, *from);
    if (const JsonValue* value = at("after")) action_.after = read_.spread(*value);
    if (const JsonValue* value = at("times")) {
      if (at("every") == nullptr && at("when") == nullptr) read_.fail(*value, "\"times\" needs \"every\" or \"when\"");
      if (const auto times = read_.count(*value, 1, kMostTimes)) action_.times = static_cast<std::uint32_t>(*times);
    }
    if (const JsonValue* value = at("chance")) action_.chance = read_.chance(*value);
    if (action_.verb == Verb::pin && first != nullptr)
      read_.fail(*first, "\"pin\" counts random choices from the start of the run, so it cannot have \"when\"");
  }

  /// The time is chosen once per run, so a fault with `when` meets an occurrence of its condition that the seed
  /// chooses.
  void arm_from(const JsonValue& value, const Spread& from) {
    if (from.is_fixed() || from.kind() == Spread::Kind::uniform) before_end(value, from.first());
    const std::string address = fmt::format("faults/{}/from", element_name(element_));
    action_.from =
        from.at(from.is_fixed() ? 0 : binding_.luck.pick(address, std::numeric_limits<std::uint32_t>::max()));
    earliest_ = from.is_fixed() || from.kind() == Spread::Kind::uniform ? from.first() : Duration(0);
  }

  /// Faults end `recovery` before the end, so what starts later never does.
  void before_end(const JsonValue& value, Duration time) {
    const sim::Plan& plan = binding_.plan;
    if (plan.duration <= Duration(0) || plan.duration == Duration::max()) return;
    const Duration end = plan.duration - plan.calm;
    if (time < end) return;
    read_.fail(value,
               fmt::format("{} is not before the time when all faults end, {}{}", sim::text_of(time), sim::text_of(end),
                           plan.calm > Duration(0) ? " (\"duration\" minus \"recovery\")" : ""));
  }

  void check_frequencies() const {
    const Duration end = action_.until_time.value_or(binding_.plan.duration - binding_.plan.calm);
    const Duration span = end - std::max(action_.from, action_.at.value_or(Spread()).upper());
    const bool ends_in_time = action_.times && *action_.times <= sim::RunLimits().events;
    if (action_.every && !ends_in_time) check_frequency(binding_, read_, *at("every"), action_.every->upper(), span);
    if (action_.interval == Duration(0)) return;
    const auto load = std::ranges::find(binding_.workloads, action_.workload, &Binding::WorkloadCast::id);
    check_frequency(binding_, read_, *at("rate"), action_.interval, action_.lasting ? action_.lasting->upper() : span,
                    load->clients.size());
  }

  void how_long(const sim::FaultKind& spec) {
    const JsonValue* lasting = at("for");
    const JsonValue* until = at("until");
    if (lasting != nullptr && until != nullptr) read_.fail(*until, "use either \"for\" or \"until\", not both");
    const bool at_once = !action_.lasts();
    if (at_once)
      for (const JsonValue* value : {lasting, until})
        if (value != nullptr)
          read_.fail(*value,
                     fmt::format("{} is instantaneous, so it cannot have \"for\" or \"until\"", verb_key(spec.verb)));
    if (const JsonValue* value = at("permanent")) {
      action_.stays = read_.flag(*value).value_or(false);
      if (action_.stays && (at_once || lasting != nullptr || until != nullptr))
        read_.fail(*value,
                   at_once ? fmt::format("{} is instantaneous, so it cannot have \"permanent\"", verb_key(spec.verb))
                           : "a fault with \"permanent\" cannot have \"for\" or \"until\"");
    }
    if (lasting != nullptr) {
      action_.lasting = read_.spread(*lasting);
      cut_short(*lasting);
    }
    if (until == nullptr) return;
    if (until->is(Kind::string)) try {
        action_.until_time = sim::parse_duration(until->text);
        return ends_after_it_began(*until);
      } catch (const sim::ValueError&) {
        // Not a time: then a condition, which says itself what is wrong with it.
      }
    action_.until = read_condition(binding_, *until);
  }

  /// Warns of a fixed time that `recovery` cuts short.
  void cut_short(const JsonValue& lasting) {
    const sim::Plan& plan = binding_.plan;
    if (action_.is_step || plan.calm <= Duration(0) || !action_.at || !action_.at->is_fixed() || !action_.lasting ||
        !action_.lasting->is_fixed())
      return;
    const Duration end = plan.duration - plan.calm;
    if (action_.at->first() + action_.lasting->first() <= end) return;
    read_.warn(lasting.error(fmt::format(
        "this fault ends earlier, at {}, when all faults end (\"duration\" minus \"recovery\")", sim::text_of(end))));
  }

  /// That there is time between its earliest begin and its end.
  void ends_after_it_began(const JsonValue& until) {
    Duration begin = earliest_;
    const char* key = "from";
    const auto& at_time = action_.at;
    if (at_time && (at_time->is_fixed() || at_time->kind() == Spread::Kind::uniform)) {
      begin = at_time->first();
      key = "at";
    }
    if (at(key) != nullptr && *action_.until_time <= begin)
      read_.fail(until, fmt::format("\"until\" is measured from the start of the run: {} is not after \"{}\", {}",
                                    until.text, key, sim::text_of(begin)));
  }

  void naming(const sim::FaultKind& spec) {
    const bool one_by_one = spec.target == sim::FaultTarget::nodes;
    for (const char* key : {"stagger", "heal_order", "as"})
      if (const JsonValue* value = at(key); value != nullptr && !one_by_one)
        read_.fail(*value,
                   fmt::format("\"{}\" needs a verb that acts on nodes, and {} does not", key, verb_key(spec.verb)));
    if (const JsonValue* value = at("stagger")) action_.stagger = read_.spread(*value).value_or(Spread{});
    if (const JsonValue* value = at("heal_order")) {
      const std::vector<std::string> orders{"same", "shuffled"};
      action_.heal_shuffled = read_.one_of(*value, orders, "healing order").value_or(0) == 1;
    }
    if (const JsonValue* value = at("as"); value != nullptr && value->is(Kind::string)) action_.as = value->text;
    if (const JsonValue* value = at("note")) action_.note = read_.text(*value, "a string").value_or("");
  }

  Binding& binding_;
  const Reader& read_;
  const JsonValue& element_;
  ActionPlace place_;
  sim::Action action_;
  Duration earliest_{};  // that `from` can be
};

}  // namespace

std::optional<sim::Action> read_action(Binding& binding, const JsonValue& element, const std::string& id,
                                       ActionPlace place) {
  return ActionBinder(binding, element, place).run(id);
}

void bind_faults(Binding& binding) {
  const JsonValue* list = given(binding.root, "faults");
  if (list == nullptr || !binding.read.list(*list, "a list of faults")) return;
  for (std::size_t i = 0; i < list->items.size(); ++i)
    if (auto action = read_action(binding, list->items[i], binding.fault_ids[i], ActionPlace::fault))
      binding.plan.faults.push_back(std::move(*action));
}

}  // namespace orrery::scenario
