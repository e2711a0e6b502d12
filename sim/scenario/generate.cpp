// A configuration is drawn from the bottom up: the network and the nodes, the options that fit them, and then load and
// faults on the scale of those options. One that the system refuses is drawn again.
#include "sim/scenario/generate.hpp"

#include <algorithm>
#include <limits>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/plan/needs.hpp"
#include "sim/plan/option_ranges.hpp"
#include "sim/scenario/generate_parts.hpp"
#include "sim/scenario/merge.hpp"

namespace orrery::scenario {
namespace {

const std::vector<std::string>& generated_parts() {
  static const std::vector<std::string> names{"all", "system", "network", "disk", "clock", "workload", "faults"};
  return names;
}

/// The longest timer that a deadline depends on, or else a time in which something can happen.
Duration time_scale_of(const sim::Plan& plan) {
  Duration scale = std::max<Duration>(10 * plan.system_setup.delays.round_trip, std::chrono::milliseconds(1));
  for (const sim::DefaultDeadline& deadline : plan.deadlines)
    for (const DeadlineTerm& term : deadline.terms)
      if (term.count > 0) scale = std::max(scale, term.each);
  if (std::ranges::all_of(plan.deadlines, [](const auto& each) { return sum_of(each.terms) == Duration(0); }))
    for (const OptionSpec& option : plan.system->options)
      if (const auto* time = std::get_if<Duration>(sim::values_of(plan, option).front()))
        scale = std::max(scale, *time);
  return std::chrono::ceil<std::chrono::milliseconds>(std::min<Duration>(scale, std::chrono::days(1)));
}

/// How late a message is if every fault that is expected in `period` delays it as much as it can.
Duration longest_delay(const sim::Plan& plan, Duration period) {
  Duration delay{};
  for (const sim::Action& fault : plan.faults)
    if (fault.verb == sim::Verb::delay || fault.verb == sim::Verb::duplicate)
      delay += fault.by.upper() * (fault.every ? 1 + period / fault.every->mean() : 1);
  return delay;
}

/// One attempt to complete a document.
class ConfigurationDraw {
 public:
  ConfigurationDraw(const JsonValue& root, const System& system, const std::vector<std::string>& parts,
                    const Sampler& random)
      : given_(root), root_(root), system_(system), parts_(parts), random_(random) {}

  /// Nothing if there are errors.
  std::optional<JsonValue> run(const BindDocument& bind, bool checks_given, ErrorList& errors) {
    draw_hardware();
    draw_nodes();
    if (draws_length_) supply(root_, "duration", R"("1000h")");  // until the options are known
    ErrorList with_default_options;
    plan_ = bind(root_, with_default_options);
    if (const OptionSpec* const option =
            generate_options(root_, plan_, random_["options"], {draws("system"), checks_given})) {
      errors.add(root_.find("system")->error(fmt::format(
          "no sensible value of `{}` fits the settings of this scenario; expected a value for it", option->name)));
      return std::nullopt;
    }
    plan_ = bind(root_, errors);
    if (!errors.errors().empty()) return std::nullopt;
    const FaultTimes times = draw_length();
    draw_clocks();
    for (std::size_t i = 0; i < loads_.size(); ++i) draw_pace(i, times.period);
    if (draws_faults_) generate_faults(root_, plan_, random_["faults"], times);
    for (const ConfigurationSpace::Limitation& limitation : space_.limitations)
      if (sim::has_what_it_needs(plan_, limitation.when))
        leave_out(limitation);
      else if (is_chosen(limitation.when))
        keep(limitation);
    plan_ = bind(root_, errors);
    if (draws_faults_) waive_drawn_faults();
    drop_idle_blocking();
    if (draws_length_) set_length(times);  // deadlines also depend on the load
    return errors.errors().empty() ? std::optional(std::move(root_)) : std::nullopt;
  }

  [[nodiscard]] const std::vector<Obligation>& obligations() const { return obligations_; }

 private:
  [[nodiscard]] bool draws(std::string_view part) const {
    return sim::contains(parts_, "all") || sim::contains(parts_, part);
  }

  void supply_sometimes(std::string_view path, const std::string& json) {
    if (random_[path]["present"].one_in(4)) supply(root_, path, json);
  }

  void supply_latency(std::string_view path, Duration longest) {
    const Sampler own = random_[path];
    const Duration upper = own.between(std::min<Duration>(std::chrono::microseconds(200), longest), longest);
    supply(root_, path, json_string(sim::text_of(own["shape"].spread(upper))));
  }

  void draw_hardware() {
    if (draws("network")) {
      supply_latency("network.latency", space_.latency_max);
      const std::int64_t loss_max = space_.loss_max.parts_per_billion;
      if (loss_max > 0)
        supply_sometimes("network.loss", print_ratio({random_["loss"].between(loss_max / 10, loss_max)}));
      supply_sometimes("network.reorder", "0.05");
      if (random_["ordered"].one_in(4))
        supply(root_, "network.ordered", "true");
      else
        supply_sometimes("network.duplicate", "0.05");
    }
    if (draws("disk")) {
      supply_latency("disk.sync", space_.latency_max);
      supply_sometimes("disk.blocks", "true");
    }
  }

  /// Whether a disk blocks matters only when it stalls.
  void drop_idle_blocking() {
    JsonValue* const disk = root_.members.value_of("disk");
    if (disk != nullptr && find_path(given_, "disk.blocks") == nullptr &&
        std::ranges::count(plan_.faults, sim::Verb::disk_stall, &sim::Action::verb) == 0)
      disk->members.erase("blocks");
  }

  /// Conditions on groups and workloads are evaluated on a plan that has only those.
  void draw_nodes() {
    sim::Plan cast;
    cast.system = &system_;
    const auto set_size = [&](const std::string& group, std::size_t size) {
      if (const JsonValue* const own = root_.find("system")->find(group))
        size = static_cast<std::uint16_t>(own->as_integer().value_or(std::ssize(own->items)));
      (group == "nodes" ? cast.system_setup.servers : cast.system_setup.added[group]).resize(size);
    };
    const auto is_present = [&](const auto& part, const Sampler& own) {
      return sim::has_what_it_needs(cast, part.needs) && (!part.is_optional || own["present"].one_in(2));
    };
    set_size("nodes", system_.default_nodes);
    for (const AddedNodes& group : system_.added) set_size(group.name, group.standard);
    if (draws("system"))
      for (const ConfigurationSpace::Group& group : space_.groups) {
        const Sampler own = random_["groups"][group.name];
        const std::uint32_t size = is_present(group, own) ? group.min + own.below(group.max - group.min + 1) : 0;
        supply(root_, "system." + group.name, fmt::to_string(size));
        set_size(group.name, size);
      }
    if (!draws("workload") || root_.find("workload") != nullptr || system_.workloads.empty()) return;
    std::vector<std::string> workloads;
    const std::vector<ConfigurationSpace::Load> by_default{{system_.workloads.front().kind}};
    for (const ConfigurationSpace::Load& load : space_.loads.empty() ? by_default : space_.loads) {
      const Sampler own = random_["loads"][load.kind];
      if (!is_present(load, own)) continue;
      cast.streams.emplace_back().spec = &*std::ranges::find(system_.workloads, load.kind, &WorkloadSpec::kind);
      loads_.push_back(load);
      workloads.push_back(fmt::format(R"({{"id": "load{}", "kind": {}, "clients": {}, "think": "0s"}})", loads_.size(),
                                      json_string(load.kind), 1 + own.below(load.clients_max)));
    }
    supply(root_, "workload", fmt::format("[{}]", fmt::join(workloads, ", ")));
  }

  FaultTimes draw_length() {
    const Duration scale = time_scale_of(plan_);
    if (!draws_length_) {
      const Duration length = std::min<Duration>(plan_.duration, std::chrono::days(1));
      const bool adds_recovery = draws_faults_ && plan_.calm == Duration(0);
      if (adds_recovery) supply(root_, "recovery", json_string(sim::text_of(length / 2)));
      return {scale, std::max(length - (adds_recovery ? length / 2 : plan_.calm), length / 100)};
    }
    const FaultTimes times{scale, random_["length"].between(4 * scale, 12 * scale)};
    own_recovery_ = plan_.calm;
    set_length(times);
    return times;
  }

  /// The run ends soon after it has recovered, so a long recovery period costs only in a run that needs it.
  void set_length(FaultTimes times) {
    const auto [scale, period] = times;
    Duration longest = scale;
    for (const sim::DefaultDeadline& each : plan_.deadlines) longest = std::max(longest, each.length());
    for (const sim::ClaimSetup& each : plan_.claims) longest = std::max(longest, each.within.value_or(longest));
    for (const sim::WrittenClaim& each : plan_.written_claims) longest = std::max(longest, each.within);
    const Duration needed = longest_delay(plan_, period) + 2 * longest + period;
    const Duration recovery =
        own_recovery_ > Duration(0) ? own_recovery_ : std::chrono::ceil<std::chrono::seconds>(needed);
    root_.members.erase("duration");
    root_.members.erase("recovery");
    supply(root_, "duration.max", json_string(sim::text_of(period + recovery)));
    supply(root_, "duration.after_recovery", json_string(sim::text_of(scale)));
    supply(root_, "recovery", json_string(sim::text_of(recovery)));
  }

  void draw_clocks() {
    if (!draws("clock")) return;
    const std::string offset =
        sim::text_of(random_["offset"].between(std::chrono::milliseconds(1), std::chrono::hours(1)));
    if (tolerates(plan_, "clock_jump")) supply_sometimes("clock.offset", fmt::format(R"("-{0}..{0}")", offset));
    if (tolerates(plan_, "clock_drift")) supply_sometimes("clock.drift_ppm", R"("-200..200")");
  }

  void draw_pace(std::size_t index, Duration period) {
    const ConfigurationSpace::Load& load = loads_[index];
    const Sampler own = random_["pace"][load.kind];
    JsonValue& workload = root_.members.value_of("workload")->items[index];
    Duration shortest = std::max(period / load.operations_max, Duration(1));
    const Duration longest = 5 * shortest;
    for (const RangeEnd& end : load.interval_min)
      if (const auto limit = sim::lower_limit(plan_, end)) shortest = std::max(shortest, Duration(limit->value));
    const Duration interval = own.between(shortest, std::max(longest, shortest + shortest / 2));
    const std::int64_t per_minute = std::chrono::minutes(1) / interval;
    workload.members.erase("think");
    if (per_minute > 0 && own["open"].one_in(2))
      supply(workload, "rate",
             json_string(per_minute < 600 ? fmt::format("{}/m", per_minute) : fmt::format("{}/s", per_minute / 60)));
    else
      supply(workload, "think", json_string(sim::text_of(interval * workload.find("clients")->as_integer().value())));
    if (!sim::has_word(std::ranges::find(system_.workloads, load.kind, &WorkloadSpec::kind)->ignores, "keys"))
      supply(workload, "keys", fmt::to_string(own["keys"].between(1, 16)));
  }

  /// Whether the document decides this condition, so that no other seed makes up for what it leaves out.
  [[nodiscard]] bool is_chosen(std::string_view condition) const {
    const auto is_given = [this](const Need& need) {
      const JsonValue* value = given_.find("system");
      for (const std::string_view key : sim::parts_of(need.name, '.'))
        value = value == nullptr ? value : value->find(key);
      return value != nullptr || !draws("system");
    };
    return !condition.empty() && std::ranges::all_of(parse_needs(condition), [&](const AnyNeed& any) {
      return std::ranges::all_of(any, is_given);
    });
  }

  /// A property that the document's "check" or "expect" names stays.
  void leave_out(const ConfigurationSpace::Limitation& limitation) {
    const ObligationLevel level = is_chosen(limitation.when) ? ObligationLevel::wanted : ObligationLevel::waived;
    std::string first;
    const auto report = [&](std::string id, std::string_view what, std::string remedy) {
      std::string reason = fmt::format(R"("generate" left out {}, because {})", what, limitation.why);
      obligations_.push_back(
          {.id = id, .level = level, .doubt = {"", {}, std::move(reason), std::move(remedy)}, .cause = first});
      if (first.empty()) first = std::move(id);
    };
    for (const std::string_view property : sim::words_in(limitation.properties)) {
      supply(root_, "check", "[]");
      std::vector<JsonValue>& check = root_.members.value_of("check")->items;
      const std::string exclusion = fmt::format("!{}", property);
      if (sim::contains(plan_.named_claims, property) || sim::contains(plan_.expect.violates, property) ||
          std::ranges::count(check, exclusion, &JsonValue::text) > 0)
        continue;
      check.push_back(read_json("generated", json_string(exclusion)));
      report(sim::obligation_id(sim::topics::property, property), property,
             fmt::format(R"(change the options, or add "{}" to "check" to see it fail)", property));
    }
    if (draws_faults_ && !limitation.faults.empty())
      report(sim::obligation_id("generate", limitation.faults),
             fmt::format("the faults {}", fmt::join(sim::words_in(limitation.faults), ", ")),
             R"(change the options, or write the "faults" yourself)");
  }

  /// With a "pick", this seed makes up for what another one leaves out.
  void keep(const ConfigurationSpace::Limitation& limitation) {
    for (const std::string_view property : sim::words_in(limitation.properties))
      obligations_.push_back({.id = sim::obligation_id(sim::topics::property, property), .met = 1});
    if (draws_faults_ && !limitation.faults.empty())
      obligations_.push_back({.id = sim::obligation_id("generate", limitation.faults), .met = 1});
  }

  /// The same ID is another fault in each seed.
  void waive_drawn_faults() {
    for (const sim::Action& each : plan_.faults)
      obligations_.push_back({.id = sim::obligation_id(sim::topics::fault, each.id),
                              .level = ObligationLevel::waived,
                              .doubt = {"", {}, fmt::format(R"(the generated fault "{}" never fired)", each.id)}});
  }

  [[nodiscard]] bool has_own_faults() const {
    const JsonValue* const faults = root_.find("faults");
    return faults != nullptr && !faults->items.empty();
  }

  const JsonValue& given_;
  JsonValue root_;
  const System& system_;
  const ConfigurationSpace& space_ = system_.space;
  const std::vector<std::string>& parts_;
  Sampler random_;
  bool draws_faults_ = draws("faults") && root_.find("faults") == nullptr;
  bool draws_length_ = root_.find("duration") == nullptr && !has_own_faults();
  Duration own_recovery_{};                      // that the document has
  std::vector<ConfigurationSpace::Load> loads_;  // of the generated workloads
  sim::Plan plan_;                               // of the document as far as it is drawn
  std::vector<Obligation> obligations_;
};

std::vector<std::string> read_generated_parts(const JsonValue& value, const Reader& read) {
  std::vector<std::string> parts;
  for (const JsonValue& item : value.is(JsonValue::Kind::array) ? std::span(value.items) : std::span(&value, 1))
    if (read.one_of(item, generated_parts(), "part to generate")) parts.push_back(item.text);
  return parts;
}

}  // namespace

bool generate_configuration(JsonValue& root, const System& system, Luck& luck, const BindDocument& bind,
                            const Reader& read, std::vector<Obligation>& obligations) {
  const JsonValue* const request = given(root, "generate");
  if (request == nullptr) return true;
  if (system.runs_programs) {
    read.fail(*request, "unmodified binaries declare no options to draw; expected a C++ system");
    return false;
  }
  const std::vector<std::string> parts = read_generated_parts(*request, read);
  root.members.erase("generate");
  const Sampler random(luck.pick("generate", std::numeric_limits<std::uint32_t>::max()));
  // The document's own values may fit no sensible configuration. Then the later attempts take them unchecked.
  constexpr int attempts = 200;
  ErrorList errors;
  for (int i = 0; i < attempts; ++i) {
    errors = {};
    ConfigurationDraw draw(root, system, parts, random[fmt::to_string(i)]);
    std::optional<JsonValue> complete = draw.run(bind, i < attempts / 2, errors);
    if (!complete) continue;
    obligations = draw.obligations();
    root = *std::move(complete);
    return true;
  }
  for (const ScenarioError& error : errors.errors()) read.errors().add(error);
  return false;
}

}  // namespace orrery::scenario
