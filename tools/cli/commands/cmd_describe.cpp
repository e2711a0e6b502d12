// orrery describe: what a name means, wherever in the systems or the format it is declared.
#include <algorithm>
#include <iterator>
#include <memory>
#include <optional>
#include <ostream>

#include <fmt/format.h>

#include "sim/scenario/migration/old_keys.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/report/results/glossary.hpp"
#include "tools/report/results/report_json.hpp"
#include "tools/report/results/standard_terms.hpp"

namespace orrery::tools {
namespace {

struct DescribeOptions {
  std::string name;
  std::vector<std::string> more_words;  ///< of an unquoted term such as `model checking`
  bool json = false;
};

Json json_of(const Term& term) {
  Json details = Json::object();
  for (const auto& [word, text] : term.details) details[word] = text;
  Json json{{"kind", term.kind}, {"name", term.name}, {"system", term.system}, {"about", term.about}};
  json["details"] = std::move(details);
  return json;
}

/// The standard term for a kind, for text output. JSON keeps the released word.
std::string_view displayed_kind(std::string_view kind) {
  if (kind == "claim") return "property";
  if (kind == "bundle") return "property group";
  return kind == "rare_path" ? "buggify point" : kind;
}

/// The same for the label of a detail.
std::string_view displayed_label(std::string_view label) { return label == "claims" ? "properties" : label; }

bool is_requirement(const std::pair<std::string, std::string>& detail) { return detail.first == "needs"; }

bool differ_only_in_system(Term one, Term other) {
  std::erase_if(one.details, is_requirement);
  std::erase_if(other.details, is_requirement);
  return one.kind == other.kind && one.name == other.name && one.about == other.about && one.details == other.details;
}

/// Merges terms that differ only in their system, and in what they need there, into one term that lists the systems.
std::vector<Term> merged_across_systems(const std::vector<Term>& terms) {
  std::vector<Term> merged;
  for (Term term : terms) {
    const auto is_same = [&](const Term& other) { return differ_only_in_system(term, other); };
    if (std::ranges::count_if(terms, is_same) > 1)
      for (auto& [label, text] : term.details)
        if (label == "needs" && !text.empty()) text += fmt::format(" (in {})", term.system);
    const auto same = std::ranges::find_if(merged, is_same);
    if (same == merged.end() || same->system.empty() || term.system.empty()) {
      merged.push_back(std::move(term));
      continue;
    }
    same->system += ", " + term.system;
    std::ranges::copy_if(term.details, std::back_inserter(same->details), is_requirement);
  }
  return merged;
}

void write_term(Console& console, const Term& term) {
  std::string kind(displayed_kind(term.kind));
  if (!term.system.empty() && term.kind != "system") kind = fmt::format("{} of {}", kind, term.system);
  console.out << fmt::format("{} ({})\n", console.painted(Paint::strong, term.name), kind);
  if (!term.about.empty()) console.out << "  " << term.about << '\n';
  std::size_t width = 12;
  for (const auto& [word, text] : term.details) width = std::max(width, displayed_label(word).size() + 2);
  for (const auto& [word, text] : term.details)
    if (!text.empty())
      console.out << "  " << console.painted(Paint::faint, fmt::format("{:<{}}", displayed_label(word), width)) << text
                  << '\n';
}

std::string detail(const Term& term, std::string_view word) {
  for (const auto& [name, text] : term.details)
    if (name == word) return text;
  return "";
}

/// What an option may be and what it is where nothing is said: `duration 50ms`. Times carry their unit.
std::string option_value(const Term& option) {
  std::string type = detail(option, "type");
  for (const char* more : {"bounds", "choices"})
    if (const std::string text = detail(option, more); !text.empty()) type += fmt::format(" ({})", text);
  return fmt::format("{}, {}", type, detail(option, "default"));
}

/// Where a mutant's mistake was really made: it stands behind what it does wrong.
std::string source_text(const Term& term) {
  const std::string source = detail(term, "source");
  return source.empty() ? "" : fmt::format(" [{}]", source);
}

/// Below a system, the names of what it has.
void write_contents(Console& console, const std::vector<Term>& all, const std::string& system) {
  for (const std::string_view kind : term_kinds()) {
    std::size_t width = 0;
    std::size_t value_width = 0;
    for (const Term& term : all) {
      if (term.system != system || term.kind != kind) continue;
      width = std::max(width, term.name.size());
      if (kind == "option") value_width = std::max(value_width, option_value(term).size() + 2);
    }
    if (width == 0 || kind == "system" || kind == "field") continue;
    const std::string heading = kind == "claim" ? "properties" : fmt::format("{}s", displayed_kind(kind));
    console.out << fmt::format("\n{}{}\n", heading, kind == "option" ? " (type, default)" : "");
    for (const Term& term : all)
      if (term.system == system && term.kind == kind)
        console.out << fmt::format("  {:<{}}  {:<{}}{}{}\n", term.name, width,
                                   kind == "option" ? option_value(term) : "", value_width, term.about,
                                   console.painted(Paint::faint, source_text(term)));
  }
}

/// `lose` of `faults.lose`: keys are asked for without their place too.
std::string_view last_step(std::string_view path) { return path.substr(path.rfind('.') + 1); }

/// Whether `name` is a key or a fault verb in either spelling, with or without its path.
bool is_spelling_of_key(std::string_view name, const Term& term) {
  if (term.kind != "key" && term.kind != "verb") return false;
  const std::string_view key = last_step(term.name);
  const std::string_view old = scenario::old_spelling(key);
  return name == key || name == old || name == term.name.substr(0, term.name.size() - key.size()) + std::string(old);
}

int describe_command(Console& console, DescribeOptions options) {
  for (const std::string& word : options.more_words) options.name += " " + word;
  require_system(console, options.name.substr(0, options.name.find('.')));
  // A person gets an answer from what is built, if there is one. A script gets the same answer from every build.
  const std::vector<Term> all = glossary(options.json ? systems_of(console) : built_systems(console));
  std::vector<std::string> names;
  std::vector<Term> found;
  for (const Term& term : all) {
    names.push_back(term.name);
    const bool exact = term.name == options.name || term.system + "." + term.name == options.name;
    if (exact || is_spelling_of_key(options.name, term)) found.push_back(term);
  }
  if (found.empty())  // deep in a process
    for (const Term& term : all)
      if (term.kind == "field" && last_step(term.name) == options.name) found.push_back(term);
  if (std::optional<Term> term = standard_term(options.name)) found.push_back(*std::move(term));
  for (const Term& term : standard_terms()) names.push_back(term.name);
  if (found.empty()) static_cast<void>(systems_of(console));
  if (found.empty())
    throw BadInput(fmt::format("unknown name \"{}\"{}; `{} list` shows the known names", options.name,
                               did_you_mean(options.name, names), program_name()));
  if (options.json) {
    Json list = Json::array();
    for (const Term& term : found) list.push_back(json_of(term));
    const Json json{{"schema", "orrery.describe/1"}, {"terms", std::move(list)}};
    console.out << json.dump(2) << '\n';
    return as_expected;
  }
  if (console.verbosity >= 0 && built_systems(console).size() < console.systems.size())
    console.err << "note: systems that are not built yet are left out; tools/build-all builds them\n";
  found = merged_across_systems(found);
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (i > 0) console.out << '\n';
    write_term(console, found[i]);
    if (found[i].kind == "system") write_contents(console, all, found[i].name);
  }
  return as_expected;
}

}  // namespace

Action add_describe(Program& program) {
  const auto options = std::make_shared<DescribeOptions>();
  Arguments command = program.command("describe", "explain a system, property, mutant, option, fault or standard term",
                                      "  orrery describe raft\n"
                                      "  orrery describe raft.election_safety");
  command.required("NAME", options->name,
                   "a name from `orrery list`, SYSTEM.OPTION, or a standard term such as invariant or fsync");
  command.list("WORD", options->more_words, "the rest of a term of several words, such as model checking");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return describe_command(console, *options); };
}

}  // namespace orrery::tools
