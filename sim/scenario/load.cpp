// Load: a document at a time, an alternative at a time.
#include "sim/scenario/load.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/plan/bind_names.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/generate.hpp"
#include "sim/scenario/meant.hpp"
#include "sim/scenario/seed_shapes.hpp"
#include "sim/scenario/settings_review.hpp"
#include "sim/scenario/time_scale.hpp"
#include "sim/scenario/unsuitable_settings.hpp"
#include "sim/scenario/variable_length.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::uint32_t kMostAlternatives = 16;

const System* find_system(const Document& document, std::span<const System* const> systems, const Reader& read) {
  std::vector<std::string> kinds;
  for (const System* system : systems) kinds.push_back(system->name);
  const JsonValue* object = given(document.root, "system");
  if (object == nullptr) {
    read.fail(document.root, "\"system\" is missing");
    return nullptr;
  }
  if (!read.object(*object)) return nullptr;
  const JsonValue* kind = given(*object, "kind");
  if (kind == nullptr) {
    read.fail(*object, fmt::format("\"kind\" is missing; expected one of {}", fmt::join(kinds, ", ")));
    return nullptr;
  }
  const auto chosen = read.one_of(*kind, kinds, "system");
  return chosen ? systems[*chosen] : nullptr;
}

/// Whether the system is there in another place or form: then says how it is written, and takes those keys away.
bool tell_meant_system(JsonValue& root, std::span<const System* const> systems, const Reader& read) {
  std::vector<std::string> kinds;
  for (const System* system : systems) kinds.push_back(system->name);
  const std::optional<MeantSystem> meant = meant_system(root, kinds);
  if (!meant) return false;
  read.errors().add(root.members.find(meant->used.front())->error("write the system as " + meant->system));
  for (const std::string& key : meant->used) root.members.erase(key);
  return true;
}

/// The object that a key belongs in, if that is not the top level; otherwise empty.
std::string_view object_with_key(std::string_view key, const System& system) {
  if (find_keyword(top_level_keys(), key) != nullptr) return "";
  if (find_keyword(system_keys(), key) != nullptr || std::ranges::contains(system.options, key, &OptionSpec::name))
    return "system";
  for (const KeyTable& table : key_tables())
    if (has_word("network disk clock", table.path) && find_keyword(table.keys, key) != nullptr) return table.path;
  return "";
}

/// Reports the top-level keys that belong in an object below it, and removes them.
void report_misplaced_keys(JsonValue& root, const System& system, const Reader& read) {
  std::vector<std::string> misplaced;
  for (const JsonMember& member : std::as_const(root.members))
    if (const std::string_view object = object_with_key(member.key, system); !object.empty()) {
      read.fail(member, fmt::format(R"(the key "{}" belongs in "{}")", member.key, object),
                fmt::format("{}.{}", object, member.key));
      misplaced.push_back(member.key);
    }
  for (const std::string& key : misplaced) root.members.erase(key);
}

struct Bound {
  std::optional<sim::Plan> plan;  // nothing if there were errors
  const System* system = nullptr;
  bool varies = false;
  std::uint32_t alternatives = 0;
  std::vector<ScenarioError> warnings{};
};

/// Binds a document without picks, as far as its errors allow.
sim::Plan bind_plan(const JsonValue& root, const Document& document, const std::string& file, const System& system,
                    Luck& luck, const Reader& read, SettingsReview* review = nullptr) {
  const auto is_valid = [&, before = read.errors().errors().size()] { return read.errors().errors().size() == before; };
  Binding binding{root, system, read, luck, Names(system), {}, {}, {}, {}, {}, {}, {}};
  binding.plan.file = file;
  binding.plan.variant = document.variant;
  binding.plan.sweep = document.sweep;
  for (const auto& [path, value] : document.swept) binding.swept.push_back(path);
  binding.plan.system = &system;
  read.check_keys(root, top_level_keys());
  bind_frame(binding);
  bind_cast(binding);
  bind_system(binding);
  binding.names.set_setup(binding.plan.system_setup);
  bind_network(binding);
  bind_workloads(binding);
  bind_faults(binding);
  bind_steps(binding);
  bind_questions(binding);
  bind_claims(binding);
  bind_expectation(binding);
  bind_deadlines(binding);
  bind_draw(binding);
  if (is_valid()) check_calm(binding);
  if (is_valid()) bind_variable_end(binding);
  if (is_valid() && review != nullptr) review->add(binding, document);
  return std::move(binding.plan);
}

/// What decides the choices of one binding.
struct DocumentChoices {
  Luck luck;
  std::optional<std::uint64_t> seed{};  ///< whose shape the run has; nothing: its faults are as written
};

/// The key is removed when the run is shortened, so a saved run is not shaped again.
bool has_seed_shapes(const JsonValue& root) {
  const JsonValue* const duration = given(root, "duration");
  return duration != nullptr && given(*duration, "faults") != nullptr;
}

/// Makes an ordinary scenario of a document whose picks are resolved. Returns false after reporting an error.
bool complete_document(JsonValue& root, const System& system, DocumentChoices& choices, const Reader& read,
                       std::vector<Obligation>& obligations) {
  const auto bind = [&](const JsonValue& draft, ErrorList& errors) {
    return bind_plan(draft, {}, {}, system, choices.luck, Reader(errors));
  };
  if (choices.seed && has_seed_shapes(root)) shape_seed(root, system, *choices.seed);
  shorten_run(root);
  return generate_configuration(root, system, choices.luck, bind, read, obligations);
}

/// An expected violation decides which properties are checked. So a saved failure is bound as if it expected its own,
/// and then shows it before any other. Returns whether `root` was changed.
bool expect_saved_violation(JsonValue& root) {
  const JsonValue* const origin = given(root, "origin");
  const JsonValue* const violates = origin != nullptr ? origin->find("violates") : nullptr;
  if (violates == nullptr) return false;
  JsonValue expect;
  if (const JsonValue* const own = given(root, "expect"); own != nullptr && own->text != "pass") {
    if (!own->is(Kind::object) || own->find("violates") != nullptr || own->find("if") != nullptr) return false;
    expect = *own;
  }
  expect.kind = Kind::object;
  expect.members.push_back({"violates", violates->place, *violates});
  root.members.erase("expect");
  root.members.push_back({"expect", {}, std::move(expect)});
  return true;
}

Bound bind_document(const Document& document, const std::string& file, std::span<const System* const> systems,
                    DocumentChoices choices, ErrorList& errors, const LoadOptions& options = {},
                    SettingsReview* review = nullptr) {
  Luck& luck = choices.luck;
  Document own = document;
  const std::size_t before = errors.errors().size();
  Bound result;
  const Reader read(errors, &result.warnings);
  resolve_picks(own.root, luck, errors);
  if (errors.errors().size() != before) return {};
  scale_times(own.root, read);
  const bool has_shapes = choices.seed && has_seed_shapes(own.root);
  const bool is_elsewhere = tell_meant_system(own.root, systems, read);
  ErrorList about_system;
  if (!is_elsewhere) result.system = find_system(own, systems, Reader(about_system));
  if (result.system == nullptr) {
    read.check_keys(own.root, top_level_keys());
    for (const ScenarioError& error : about_system.errors()) errors.add(error);
  } else {
    report_misplaced_keys(own.root, *result.system, read);
    if (options.before_binding) options.before_binding(*result.system);
    std::vector<Obligation> generated;
    if (!complete_document(own.root, *result.system, choices, read, generated)) return {};
    const bool has_saved_violation = expect_saved_violation(own.root);
    sim::Plan plan = bind_plan(own.root, own, file, *result.system, luck, read, review);
    if (has_saved_violation) {
      plan.saved_violation = std::exchange(plan.expect.violates, {});
      plan.expect.kind = sim::Expectation::Kind::pass;
    }
    std::ranges::move(generated, std::back_inserter(plan.left_out));
    if (errors.errors().size() == before) {
      plan.unsuitable_settings = unsuitable_settings(plan, document.root);
      sim::bind_names(result.plan.emplace(std::move(plan)));
    }
  }
  result.varies = luck.used() || has_shapes;
  result.alternatives = luck.most();
  return result;
}

/// The seed and luck that a document asks for, as far as they can be read: what is wrong with them is found elsewhere.
DocumentChoices own_choices(const Document& document, std::optional<std::uint64_t> seed) {
  const JsonValue* luck = given(document.root, "randomness");
  if (luck != nullptr && luck->is(Kind::string) && luck->text == "quiet") return {Luck::quiet()};
  const JsonValue* value = given(document.root, "seed");
  const auto written = value != nullptr ? value->as_integer() : std::nullopt;
  const std::uint64_t number = seed.value_or(static_cast<std::uint64_t>(written.value_or(1)));
  return {Luck::seeded(number), number};
}

/// Binds more configurations than loading has, until every setting has had an effect in one of them.
void look_for_effects(SettingsReview& review, const std::vector<Document>& documents, const Scenario& loaded) {
  constexpr std::uint64_t seeds = 100;
  ErrorList ignored;
  for (const Document& document : documents)
    for (std::uint64_t seed = 1; seed <= seeds && !review.findings().empty(); ++seed)
      if (!bind_document(document, loaded.file, {&loaded.system, 1}, {Luck::seeded(seed)}, ignored, {}, &review).varies)
        break;
}

}  // namespace

std::vector<Scenario> load_scenarios(const std::string& file, std::string_view text,
                                     std::span<const System* const> systems, const ReadFile& read_file,
                                     const LoadOptions& options) {
  ErrorList errors;
  std::vector<Scenario> scenarios;
  SettingsReview settings;
  SettingsReview* const review = options.reviews_settings ? &settings : nullptr;
  for (Document& document : expand(file, text, read_file, options, errors)) {
    Bound bound = bind_document(document, file, systems, own_choices(document, std::nullopt), errors, options, review);
    for (std::uint32_t i = 0; i < std::min(bound.alternatives, kMostAlternatives); ++i)
      (void)bind_document(document, file, systems, {Luck::always(i)}, errors, options, review);
    if (!bound.plan) continue;
    scenarios.push_back(
        {std::move(document), file, bound.system, std::move(*bound.plan), bound.varies, std::move(bound.warnings)});
  }
  errors.without_repetition().throw_if_any();
  if (settings.findings().empty()) return scenarios;
  settings.close();
  LoadOptions all_variants = options;
  all_variants.variant.clear();
  look_for_effects(settings, expand(file, text, read_file, all_variants, errors), scenarios.front());
  // What the command line changes is one more variant: it may turn off a feature that the file configures.
  if (!options.set.empty() || !options.sweep.empty())
    look_for_effects(settings, expand(file, text, read_file, {}, errors), scenarios.front());
  for (Scenario& each : scenarios) {
    for (ScenarioError& finding : settings.findings(each.document.variant)) {
      each.plan.settings_without_effect.emplace(finding.path, finding.message);
      each.warnings.push_back(std::move(finding));
    }
  }
  return scenarios;
}

sim::Plan plan_of(const Scenario& scenario, std::uint64_t seed) {
  if (!scenario.varies) return scenario.plan;
  ErrorList errors;
  const System* const system = scenario.system;
  Bound bound = bind_document(scenario.document, scenario.file, std::span(&system, 1),
                              own_choices(scenario.document, seed), errors);
  errors.without_repetition().throw_if_any();
  sim::Plan& plan = bound.plan.value();
  plan.settings_without_effect.insert_range(scenario.plan.settings_without_effect);
  return std::move(plan);
}

JsonValue resolved(const Scenario& scenario) {
  ErrorList errors;
  JsonValue root = scenario.document.root;
  DocumentChoices choices = own_choices(scenario.document, std::nullopt);
  resolve_picks(root, choices.luck, errors);
  errors.throw_if_any();
  scale_times(root, Reader(errors));
  std::vector<Obligation> generated;
  complete_document(root, *scenario.system, choices, Reader(errors), generated);
  errors.throw_if_any();
  return root;
}

std::vector<sim::Plan> load(const std::string& file, std::string_view text, std::span<const System* const> systems,
                            const ReadFile& read_file, const LoadOptions& options) {
  std::vector<sim::Plan> plans;
  for (Scenario& scenario : load_scenarios(file, text, systems, read_file, options)) {
    scenario.plan.is_for_one_seed = scenario.varies && !scenario.plan.quiet;
    plans.push_back(std::move(scenario.plan));
  }
  return plans;
}

}  // namespace orrery::scenario
