// The system of a plan: its options, its nodes' disks and clocks, its mutants. What is given for a name beats what is
// given for a group, and that beats what is given for all; two groups that disagree about a node are an error.
#include <algorithm>
#include <limits>
#include <map>

#include <fmt/format.h>

#include "algorithms/process/check_system.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/spec/record_checker.hpp"
#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/option_ranges.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/merge.hpp"
#include "sim/scenario/migration/old_keys.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::string_view kInitial = "initial.";

/// The keys that options are written under in the object at `prefix`: of `balancer.policy` at the top its first word.
std::vector<std::string> written_keys(const System& system, std::string_view prefix = "") {
  std::vector<std::string> names;
  for (const OptionSpec& spec : system.options) {
    if (!spec.name.starts_with(prefix)) continue;
    const std::string_view rest = std::string_view(spec.name).substr(prefix.size());
    const std::string key(rest.substr(0, rest.find('.')));
    if (!sim::contains(names, key)) names.push_back(key);
  }
  return names;
}

/// Whether the options below this one are written as an object.
bool is_part(const System& system, std::string_view name) {
  const std::string prefix = fmt::format("{}.", name);
  return std::ranges::any_of(system.options, [&](const OptionSpec& spec) { return spec.name.starts_with(prefix); });
}

const OptionSpec* find_option(const System& system, std::string_view name) {
  for (const OptionSpec& spec : system.options)
    if (spec.name == name) return &spec;
  return nullptr;
}

bool is_empty_string(const JsonValue& value) { return value.is(Kind::string) && value.text.empty(); }

/// {"name": "text"}, or a list of its lines in the place of the text. `ends_last_line`: with a newline.
std::optional<OptionValue> read_texts(const Reader& read, const JsonValue& value, bool ends_last_line) {
  if (!value.is(Kind::object)) {
    read.fail_expected(value, "an object that maps names to strings");
    return std::nullopt;
  }
  Texts texts;
  for (const JsonMember& member : value.members) {
    if (member.value.is(Kind::null)) continue;
    std::string& text = texts[member.key];
    if (!member.value.is(Kind::array) && !is_empty_string(member.value))
      text = read.text(member.value, "a string, or a list of lines").value_or("");
    for (const JsonValue& line : member.value.items) {
      if (!line.is(Kind::string)) read.fail_expected(line, "a line of text");
      text += line.text + "\n";
    }
    if (!ends_last_line && !member.value.items.empty()) text.pop_back();
  }
  return texts;
}

std::optional<OptionValue> read_kind(const Binding& binding, const Reader& read, const OptionSpec& spec,
                                     const JsonValue& value) {
  switch (spec.kind) {
    case OptionKind::flag:
      if (const auto flag = read.flag(value)) return *flag;
      break;
    case OptionKind::count:
      if (const auto count = read.count(value, spec.min, spec.max)) return *count;
      break;
    case OptionKind::ratio:
      if (const auto parts = read.scaled(value, sim::billion)) return Ratio{*parts};
      break;
    case OptionKind::duration:
      if (const auto duration = read.duration(value)) return *duration;
      break;
    case OptionKind::range: {
      const auto spread = read.spread(value);
      if (spread && (spread->is_fixed() || spread->kind() == Spread::Kind::uniform))
        return DurationRange{spread->first(), spread->second()};
      if (spread) read.fail_expected(value, "a range such as \"150ms..300ms\"");
      break;
    }
    case OptionKind::spread:
      if (const auto spread = read.spread(value)) return *spread;
      break;
    case OptionKind::nodes: {
      const auto nodes = read_nodes(binding, value);
      if (!nodes) break;
      if (auto known = known_nodes(binding.plan, *nodes)) return std::move(*known);
      read.fail(value,
                "these nodes must be known before the run starts: roles and counts such as \"1 of\" are not allowed");
      break;
    }
    case OptionKind::choice: {
      const std::vector<std::string> choices(spec.choices.begin(), spec.choices.end());
      if (const auto chosen = read.one_of(value, choices, fmt::format("value for {}", spec.name)))
        return choices[*chosen];
      break;
    }
    case OptionKind::text:
      if (const auto text = read.text(value, "a string")) return *text;
      break;
    case OptionKind::texts:
      return read_texts(read, value, spec.name != "requests");  // the newline would be part of an HTTP body
  }
  return std::nullopt;
}

/// Whether the option is the period or the timeout of a timer: a time that is declared to be sensible only above zero.
bool is_timer(const OptionSpec& spec) {
  return (spec.kind == OptionKind::duration || spec.kind == OptionKind::range) &&
         std::ranges::any_of(spec.lower_ends, [](const RangeEnd& end) { return end.amount > 0; });
}

std::optional<OptionValue> read_option(const Binding& binding, const Reader& read, const OptionSpec& spec,
                                       const JsonValue& value) {
  std::optional<OptionValue> option = read_kind(binding, read, spec, value);
  if (option && is_timer(spec)) check_frequency(binding, read, value, Duration(sim::extent_of(*option).high));
  if (option && spec.caution != nullptr)
    if (const std::string caution = spec.caution(*option); !caution.empty()) read.warn(value.error(caution));
  return option;
}

class SystemBinder {
 public:
  explicit SystemBinder(Binding& binding) : binding_(binding), read_(binding.read), plan_(binding.plan) {}

  void run() {
    const JsonValue& system = *given(binding_.root, "system");
    std::vector<std::string> keys = written_keys(binding_.system);
    for (const AddedNodes& group : binding_.system.added)
      if (!group.each.empty()) keys.push_back(group.name);
    read_.check_keys(system, system_keys(), keys);
    each_option(system, "", [&](const OptionSpec& spec, const JsonValue& value) {
      binding_.option_settings.push_back({&spec, &value});
      if (auto option = read_option(binding_, read_, spec, value))
        plan_.system_setup.options[spec.name] = std::move(*option);
    });
    everywhere("disk", disk_keys());
    everywhere("clock", clock_keys());
    per_node();
    commands(given(system, "nodes"));
    for (const AddedNodes& group : binding_.system.added)
      if (group.runs_commands) commands(given(system, group.name));
    declare_named_assertions(binding_);
    add_time_for_final_checks(binding_);
    mutants();
    rare_paths();
    ask_the_system();
  }

 private:
  /// Calls `take(spec, value)` for each option that the object gives; those of a part stand in an object of their own.
  template <class Take>
  void each_option(const JsonValue& object, const std::string& prefix, Take&& take) {
    for (const JsonMember& member : object.members) {
      if (member.value.is(Kind::null)) continue;
      const std::string name = prefix + member.key;
      if (const OptionSpec* spec = find_option(binding_.system, name)) {
        take(*spec, member.value);
      } else if (is_part(binding_.system, name) && read_.object(member.value)) {
        read_.check_keys(member.value, part_keys(), written_keys(binding_.system, name + "."));
        each_option(member.value, name + ".", take);
      }
    }
  }

  /// What one setting of one node is, and who says so.
  struct Setting {
    int rank;  // 0: all, 1: a group, 2: the name
    std::string by;
    std::string text;
    const JsonValue* value;
  };

  void everywhere(const char* key, std::span<const Keyword> keys) {
    const JsonValue* object = given(binding_.root, key);
    if (object == nullptr || !read_.object(*object)) return;
    read_.check_keys(*object, keys);
    for (std::uint32_t i = 0; i < plan_.nodes.size(); ++i)
      for (const JsonMember& member : object->members)
        if (!member.value.is(Kind::null)) apply({i}, fmt::format("{}.{}", key, member.key), member.value);
  }

  void per_node() {
    const JsonValue* all = given(binding_.root, "per_node");
    if (all == nullptr || !read_.object(*all)) return;
    std::map<std::pair<NodeId, std::string>, Setting> settings;
    for (const JsonMember& member : all->members)
      if (!member.value.is(Kind::null) && read_.object(member.value)) collect(member, settings);
    std::map<NodeId, std::map<std::string, const JsonValue*>> initial;
    for (const auto& [key, setting] : settings) {
      if (key.second.starts_with(kInitial))
        initial[key.first][key.second.substr(kInitial.size())] = setting.value;
      else
        apply(key.first, key.second, *setting.value);
    }
    for (const auto& [node, values] : initial) bind_initial(binding_, plan_.nodes[node.value], values);
  }

  void collect(const JsonMember& who, std::map<std::pair<NodeId, std::string>, Setting>& settings) {
    read_.check_keys(who.value, per_node_keys(), written_keys(binding_.system));
    for (const auto& [key, keys] : {std::pair{"disk", disk_keys()}, std::pair{"clock", clock_keys()}})
      if (const JsonValue* object = given(who.value, key); object != nullptr && read_.object(*object))
        read_.check_keys(*object, keys);
    if (const JsonValue* initial = given(who.value, "initial")) check_initial(*initial);
    const auto nodes = meant(who);
    if (!nodes) return;
    const bool by_name =
        std::ranges::any_of(plan_.nodes, [&](const sim::NodeSetup& node) { return node.name == who.key; });
    const int rank = by_name ? 2 : who.key == "all" || who.key == "*" ? 0 : 1;
    each_option(who.value, "", [&](const OptionSpec& spec, const JsonValue& value) {
      for (const NodeId node : *nodes) {
        add(settings, node, spec.name, {rank, who.key, canonical_text(value), &value});
        binding_.option_settings.push_back({&spec, &value, who.key, node});
      }
    });
    for (const NodeId node : *nodes)
      for (const JsonMember& member : who.value.members) {
        if (member.key == "picks")
          add(settings, node, member.key, {rank, who.key, canonical_text(member.value), &member.value});
        if (keyed(member, node)) {
          for (const JsonMember& inner : member.value.members)
            if (inner.key != "note")
              add(settings, node, fmt::format("{}.{}", member.key, inner.key),
                  {rank, who.key, canonical_text(inner.value), &inner.value});
        }
      }
  }

  /// Whether the member is an object whose keys are settings of the node one by one. Clients keep nothing on disk.
  [[nodiscard]] bool keyed(const JsonMember& member, NodeId node) const {
    if (!member.value.is(Kind::object)) return false;
    return member.key == "disk" || member.key == "clock" || (member.key == "initial" && plan_.nodes[node.value].server);
  }

  void check_initial(const JsonValue& initial) {
    if (!read_.object(initial)) return;
    std::vector<std::string> keys;
    for (const InitialKey& key : binding_.system.initial.keys) keys.push_back(key.name);
    if (keys.empty())
      return read_.fail(initial,
                        fmt::format("the servers of \"{}\" always start with an empty disk", binding_.system.name));
    read_.check_keys(initial, part_keys(), keys);
  }

  std::optional<std::vector<NodeId>> meant(const JsonMember& who) {
    const auto nodes = read_nodes(binding_, who.key_value());
    if (!nodes) return std::nullopt;
    auto known = known_nodes(plan_, *nodes);
    if (!known)
      read_.fail(who,
                 "these nodes must be known before the run starts: roles and counts such as \"1 of\" are not allowed");
    return known;
  }

  void add(std::map<std::pair<NodeId, std::string>, Setting>& settings, NodeId node, const std::string& what,
           Setting setting) {
    if (setting.value->is(Kind::null)) return;
    const auto [found, is_new] = settings.emplace(std::pair{node, what}, setting);
    if (is_new || setting.rank < found->second.rank) return;
    if (setting.rank == found->second.rank && setting.rank == 1 && setting.text != found->second.text)
      read_.fail(*setting.value,
                 fmt::format("\"{}\" and \"{}\" disagree about the {} of {}: {} or {}", found->second.by, setting.by,
                             what, plan_.nodes[node.value].name, found->second.text, setting.text));
    found->second = std::move(setting);
  }

  /// Errors of one value are the same for every node that it is for: they are reported once.
  void apply(NodeId node, const std::string& what, const JsonValue& value) {
    sim::NodeSetup& setup = plan_.nodes[node.value];
    ErrorList trouble;
    std::vector<ScenarioError> cautions;
    const Reader read(trouble, &cautions);
    if (what == "disk.sync") {
      if (const auto sync = read.spread(value)) setup.sync = *sync;
    } else if (what == "disk.size") {
      setup.disk_size = read.size(value);
    } else if (what == "disk.blocks") {
      setup.disk_blocks = read.flag(value).value_or(false);
    } else if (what == "picks") {
      setup.boot_choices = std::make_shared<sim::Foretold>(read_picks(read, value));
    } else if (what == "clock.offset") {
      if (const auto offset = read.spread(value, sim::Sign::allowed)) {
        const auto u = offset->is_fixed() ? 0 : luck_of(what, setup.name, std::numeric_limits<std::uint32_t>::max());
        setup.wall_offset = offset->at(u);
      }
    } else if (what == "clock.drift_ppm") {
      if (const auto ppm = read.integers(value)) {
        if (ppm->lo < -kMostDrift || ppm->hi > kMostDrift)
          read.fail_expected(value, fmt::format("at most {} ppm in either direction", kMostDrift));
        else
          setup.drift_ppm = ppm->is_fixed()
                                ? ppm->lo
                                : binding_.luck.pick_between(name_hash(what + "/" + setup.name), ppm->lo, ppm->hi);
      }
    } else if (const OptionSpec* spec = find_option(binding_.system, what)) {
      if (auto option = read_option(binding_, read, *spec, value))
        plan_.system_setup.per_node[node][what] = std::move(*option);
    }
    for (const ScenarioError& error : trouble.errors()) read_.errors().add_once(error);
    if (!cautions.empty() && cautioned_.insert(&value).second)
      for (ScenarioError& caution : cautions) read_.warn(std::move(caution));
  }

  std::uint32_t luck_of(const std::string& what, const std::string& name, std::uint32_t count) {
    return binding_.luck.pick(what + "/" + name, count);
  }

  /// Programs by the names of their nodes: what `per_node` could say of each.
  void commands(const JsonValue* nodes) {
    if (nodes == nullptr || !nodes->is(Kind::object)) return;
    for (const JsonMember& member : nodes->members)
      for (const std::string& name : names_in(member.key))
        for (std::uint32_t i = 0; i < plan_.nodes.size(); ++i)
          if (plan_.nodes[i].name == name && !is_empty_string(member.value))  // an image has its own
            apply({i}, std::string(command_option), member.value);
  }

  void mutants() {
    const JsonValue* list = given(binding_.root, "mutants");
    if (list == nullptr || !read_.list(*list, "a list of mutants")) return;
    std::vector<std::string> names;
    for (const MutantSpec& mutant : binding_.system.mutants) names.push_back(mutant.name);
    for (const JsonValue& item : list->items) {
      const auto chosen = read_.one_of(item, names, "mutant");
      if (!chosen) continue;
      if (std::ranges::count(plan_.mutants, names[*chosen]) != 0)
        read_.fail(item, fmt::format("duplicate mutant \"{}\" in this list", names[*chosen]));
      else
        plan_.mutants.push_back(names[*chosen]);
      plan_.system_setup.switch_on(*chosen);
    }
  }

  /// By the seed, each is armed in one run of four.
  void rare_paths() {
    const JsonValue* value = given(binding_.root, "buggify");
    if (value == nullptr || (value->is(Kind::string) && value->text == "off")) return;
    std::vector<std::string> names;
    for (const RarePath& path : binding_.system.rare_paths) names.emplace_back(path.site.name);
    const auto arm = [&](std::size_t index) { plan_.system_setup.rare_paths |= std::uint64_t{1} << index; };
    if (value->is(Kind::string) && value->text == "seed") {
      for (std::size_t i = 0; i < names.size(); ++i)
        if (binding_.luck.pick(fmt::format("{}/{}", old_spelling("buggify"), names[i]), 4) == 3) arm(i);
      return;
    }
    if (!value->is(Kind::array)) return read_.fail_expected(*value, "\"seed\", \"off\" or a list of names");
    for (const JsonValue& item : value->items) {
      if (names.empty() && read_.text(item, "the name of a buggify point"))
        read_.fail(item, fmt::format("unknown buggify point \"{}\"; the system \"{}\" declares none", item.text,
                                     binding_.system.name));
      if (names.empty()) continue;
      if (const auto chosen = read_.one_of(item, names, "buggify point")) arm(*chosen);
    }
  }

  /// Options that contradict each other are known to the system alone; so are its claims.
  void ask_the_system() {
    if (plan_.system_setup.servers.empty()) return learn_default_claims();
    const JsonValue& system = *given(binding_.root, "system");
    try {
      learn_claims(plan_.system_setup);
    } catch (const OptionError& error) {
      learn_default_claims();
      const JsonValue* value = place_of_error(error);
      if (value != nullptr)
        read_.fail(*value, error.what());
      else
        read_.fail(system, fmt::format("{}: {}", error.option(), error.what()));
    }
  }

  /// The setting that an error is about: one in `per_node` if the options are consistent without that. May be null.
  [[nodiscard]] const JsonValue* place_of_error(const OptionError& error) const {
    for (const Binding::OptionSetting& setting : binding_.option_settings) {
      if (setting.node == no_node || setting.option->name != error.option()) continue;
      SystemSetup common = plan_.system_setup;
      std::erase_if(common.per_node, [&](const auto& each) { return each.first != setting.node; });
      if (!is_refused(common)) continue;
      common.per_node.clear();
      if (!is_refused(common)) return setting.value;
    }
    return find_path(binding_.root, "system." + error.option());
  }

  [[nodiscard]] bool is_refused(const SystemSetup& setup) const try {
    binding_.system.bind(setup);
    return false;
  } catch (const OptionError&) {
    return true;
  }

  void learn_claims(const SystemSetup& setup) {
    binding_.parts = binding_.system.bind(setup);
    binding_.checkers = binding_.parts.judges();
    for (const std::unique_ptr<Judge>& judge : binding_.checkers)
      for (const ClaimInfo& claim : judge->claims())
        binding_.claims.push_back(
            {std::string(claim.name), claim.kind, claim.early, claim.needs == spec::needs_records, claim.within});
    if (!binding_.system.history.model.empty())
      binding_.claims.push_back({std::string(linearizable_claim.name), linearizable_claim.kind});
  }

  /// The system as it comes, so that a wrong option or node name causes no error for each property that is named.
  void learn_default_claims() {
    try {
      learn_claims(standard_setup(binding_.system));
    } catch (const OptionError&) {
      binding_.claims.clear();  // it needs more than that: then its claims are unknown
    }
  }

  Binding& binding_;
  const Reader& read_;
  sim::Plan& plan_;
  std::set<const JsonValue*> cautioned_;  ///< of values that several nodes have
};

}  // namespace

void bind_system(Binding& binding) { SystemBinder(binding).run(); }

}  // namespace orrery::scenario
