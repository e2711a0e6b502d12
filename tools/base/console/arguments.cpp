// The only file that sees CLI11. What it says of bad arguments is made ours: one line and what was probably meant.
#include "tools/base/console/arguments.hpp"

#include <algorithm>
#include <limits>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/text_values.hpp"
#include "sim/language/value_error.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/processors.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"

namespace orrery::tools {
namespace {

std::vector<std::string> names_of_commands(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    names.push_back(command->get_name());
  return names;
}

/// What the program's help says of `orrery`, with the name that it has.
std::string in_own_name(std::string text) {
  if (program_name() == "orrery") return text;
  for (const std::string_view before : {"  ", "`"}) {
    const std::string said = fmt::format("{}orrery ", before);
    for (std::size_t at = text.find(said); at != std::string::npos; at = text.find(said, at + 1))
      text.replace(at + before.size(), 6, program_name());
  }
  return text;
}

std::string examples_text(std::string_view examples) {
  std::string text;
  while (!examples.empty()) {
    const std::size_t end = std::min(examples.find('\n'), examples.size());
    const std::string_view line = examples.substr(0, end);
    examples.remove_prefix(std::min(end + 1, examples.size()));
    const bool of_shipped = line.find("scenarios/") != line.npos || line.find("raft") != line.npos;
    if (program_name() == "orrery" || !of_shipped) text += (text.empty() ? "" : "\n") + in_own_name(std::string(line));
  }
  return text.empty() ? text : "Examples:\n" + text;
}

/// The first word that is no option, unless it is a command.
void check_verb(const CLI::App& app, const std::vector<std::string>& words) {
  const std::vector<std::string> names = names_of_commands(app);
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "--color") {
      ++i;
    } else if (!words[i].starts_with('-')) {
      if (std::find(names.begin(), names.end(), words[i]) != names.end()) return;
      const std::string meant = did_you_mean(words[i], names);
      throw BadInput(fmt::format("unknown command \"{}\"{}", words[i],
                                 meant.empty() ? fmt::format("; expected one of {}", fmt::join(names, ", ")) : meant));
    }
  }
}

/// The option that was probably meant by one that does not exist.
std::string nearest_option(const CLI::App& app, const std::vector<std::string>& words) {
  std::vector<std::string> names;
  const auto add = [&names](const CLI::App& of) {
    for (const CLI::Option* option : of.get_options())
      for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  };
  add(app);
  for (const CLI::App* command : app.get_subcommands()) add(*command);
  for (const std::string& word : words) {
    const std::string given = word.substr(0, word.find('='));
    const bool known = std::find(names.begin(), names.end(), given) != names.end();
    if (given.starts_with("--") && !known) return did_you_mean(given, names);
  }
  return {};
}

std::string chosen_command(const CLI::App& app) {
  const auto chosen = app.get_subcommands();
  return chosen.empty() ? std::string() : chosen.front()->get_name();
}

/// What is larger could not be written into a scenario.
constexpr std::uint64_t kLargestNumber = std::numeric_limits<std::int64_t>::max();

/// The number given with an option. Throws BadInput.
std::uint64_t whole_number_of(const std::string& option, const std::string& text) {
  const auto number = sim::number_in<std::uint64_t>(text);
  if (number && *number <= kLargestNumber) return *number;
  throw BadInput(fmt::format("{} {}: expected a whole number from 0 to {}", option, text, kLargestNumber));
}

/// Declares `-o,--output FILE`: what stands after the blank names the value in the help.
template <class Into>
CLI::Option& add(CLI::App& app, const std::string& name, Into& into, const std::string& about) {
  const std::size_t blank = std::min(name.find(' '), name.size());
  CLI::Option& option = *app.add_option(name.substr(0, blank), into, in_own_name(about));
  if (blank < name.size()) option.type_name(name.substr(blank + 1));
  if (!name.starts_with('-')) option.type_name("");
  return option;
}

}  // namespace

void Arguments::flag(const char* name, bool& into, const char* about) {
  app_->add_flag(name, into, in_own_name(about));
}

void Arguments::flag(const char* name, std::optional<bool>& into, const char* about) {
  app_->add_flag_function(
      name, [&into](std::int64_t sum) { into = sum > 0; }, in_own_name(about));
}

void Arguments::option(const char* name, std::string& into, const std::string& about) { add(*app_, name, into, about); }

void Arguments::option(const char* name, std::optional<std::uint64_t>& into, const char* about) {
  const std::string declared = name;
  const std::size_t blank = std::min(declared.find(' '), declared.size());
  const std::string option = declared.substr(0, blank);
  const auto take = [option, &into](const std::string& text) { into = whole_number_of(option, text); };
  CLI::Option& added = *app_->add_option_function<std::string>(option, take, about);
  added.type_name(declared.substr(std::min(blank + 1, declared.size())));
}

void Arguments::option_or_flag(const char* name, std::optional<std::string>& into, const std::string& about) {
  const std::string declared = name;
  const std::size_t blank = std::min(declared.find(' '), declared.size());
  const auto take = [&into](const CLI::results_t& values) {
    into = values.empty() ? std::string() : values.front();
    return true;
  };
  CLI::Option& added = *app_->add_option(declared.substr(0, blank), take, in_own_name(about));
  added.expected(0, 1)->type_name(declared.substr(std::min(blank + 1, declared.size())));
}

void Arguments::required(const char* name, std::string& into, const char* about) {
  add(*app_, name, into, about).required();
}

void Arguments::list(const char* name, std::vector<std::string>& into, const char* about) {
  add(*app_, name, into, about);
}

void Arguments::comma_list(const char* name, std::vector<std::string>& into, const char* about) {
  add(*app_, name, into, about).delimiter(',');
}

void Arguments::repeatable(const char* name, std::vector<std::string>& into, const char* about) {
  add(*app_, name, into, about).allow_extra_args(false)->take_all();
}

void Arguments::ignored_flag(const char* name) {
  app_->add_flag_callback(
      name, [] {}, "has no effect; accepted for older scripts");
}

void Arguments::shorthand(const char* name, std::vector<std::string>& into, const std::string& prefix,
                          const std::vector<std::string>& words, const char* about) {
  choice_of(name, words, about, [&into, prefix, words](std::size_t index) { into.push_back(prefix + words[index]); });
}

void Arguments::on_selected(std::function<void()> selected) {
  app_->preparse_callback([selected = std::move(selected)](std::size_t) { selected(); });
}

void Arguments::choice_of(const char* name, std::vector<std::string> words, const char* about,
                          std::function<void(std::size_t index)> set) {
  const std::string all = fmt::format("{}", fmt::join(words, "|"));
  const auto take = [name, words = std::move(words), set = std::move(set)](const std::string& word) {
    const auto found = std::find(words.begin(), words.end(), word);
    if (found == words.end()) {
      const std::string meant = did_you_mean(word, words);
      throw CLI::ValidationError(
          name, fmt::format("expected one of {}, found \"{}\"{}", fmt::join(words, ", "), word, meant));
    }
    set(static_cast<std::size_t>(found - words.begin()));
  };
  app_->add_option_function<std::string>(name, take, about)->type_name(all);
}

Program::Program(const std::string& about, const std::string& footer, std::string_view examples)
    : app_(std::make_unique<CLI::App>(about, program_name())) {
  app_->require_subcommand(1);
  app_->footer(footer + "\n" + examples_text(examples));
}

Program::~Program() = default;

void Program::answer(const char* name, std::string text, const char* about) {
  app_->add_flag_callback(
      name, [text = std::move(text)] { throw CLI::CallForVersion(text, 0); }, about);
}

Arguments Program::command(const char* name, const char* about, std::string_view examples) {
  CLI::App& command = *app_->add_subcommand(name, in_own_name(about));
  command.footer(examples_text(examples));
  command.group(group_);
  command.fallthrough();
  return Arguments(command);
}

Asked Program::parse(std::vector<std::string> words) {
  if (words.empty()) words.emplace_back("--help");
  check_verb(*app_, words);
  try {
    app_->parse(std::vector<std::string>(words.rbegin(), words.rend()));
  } catch (const CLI::CallForVersion& version) {
    return {{}, version.what()};
  } catch (const CLI::Success&) {
    const auto chosen = app_->get_subcommands();
    return {{}, chosen.empty() ? app_->help() : chosen.front()->help(app_->get_name())};
  } catch (const CLI::ParseError& error) {
    const std::string command = chosen_command(*app_);
    throw BadInput(fmt::format("{}{}\nsee: {}{}{} --help", error.what(), nearest_option(*app_, words), app_->get_name(),
                               command.empty() ? "" : " ", command));
  }
  return {chosen_command(*app_), std::nullopt};
}

std::chrono::milliseconds positive_time(const char* option, const std::string& text) {
  try {
    const auto time = std::chrono::ceil<std::chrono::milliseconds>(sim::parse_duration(text));
    if (time > std::chrono::milliseconds(0)) return time;
  } catch (const sim::ValueError&) {
  }
  throw BadInput(fmt::format("{} {}: expected a time above 0, such as 30s or 10m", option, text));
}

unsigned jobs_of(std::optional<std::uint64_t> jobs) {
  if (!jobs) return usable_processors();
  if (*jobs == 0 || *jobs > 1'024) throw BadInput(fmt::format("--jobs {}: expected a number from 1 to 1024", *jobs));
  return static_cast<unsigned>(*jobs);
}

}  // namespace orrery::tools
