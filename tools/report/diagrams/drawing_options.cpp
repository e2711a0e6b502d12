// Each option is one row: its name, its words and what they set. The command line and the key `draw` of scenarios share
// the rows.
#include <cstdint>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/text_values.hpp"
#include "sim/language/value_error.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/drawing_names.hpp"
#include "tools/report/runs/show_entries.hpp"

namespace orrery::tools {
namespace {

using diagrams::ViewOptions;
using scenario::JsonValue;

constexpr std::uint64_t kMost = 1'000'000'000;

/// Where an option was given, for errors: `--from` or `crash.json: draw.from`.
using OptionName = std::string;

std::size_t position_among(const OptionName& place, const std::string& word, const std::vector<std::string>& names) {
  if (const auto found = std::ranges::find(names, word); found != names.end())
    return static_cast<std::size_t>(found - names.begin());
  throw BadInput(fmt::format("{}: expected one of {}, found \"{}\"{}", place, fmt::join(names, ", "), word,
                             did_you_mean(word, names)));
}

template <NamedEnum E>
E enum_called(const OptionName& place, const std::string& word) {
  return static_cast<E>(position_among(place, word, {value_names<E>().begin(), value_names<E>().end()}));
}

diagrams::TraceTime time_of(const OptionName& place, const std::string& text) {
  try {
    return sim::parse_duration(text).count();
  } catch (const sim::ValueError& error) {
    throw BadInput(fmt::format("{} {}: {}", place, text, error.what()));
  }
}

std::uint64_t number_of(const OptionName& place, const std::string& text, std::uint64_t least, std::uint64_t most) {
  const auto number = sim::number_in<std::uint64_t>(text);
  if (number && *number >= least && *number <= most) return *number;
  throw BadInput(fmt::format("{}: expected a number from {} to {}, found \"{}\"", place, least, most, text));
}

}  // namespace

const diagrams::View* view_called(const OptionName& place, const std::string& name) {
  std::vector<std::string> names;
  names.reserve(diagrams::views().size());
  for (const diagrams::View& view : diagrams::views()) names.emplace_back(view.name);
  return &diagrams::views()[position_among(place, name, names)];
}

namespace {

/// An option with one value. Views and words are data; everything else about options is here.
struct Option {
  const char* key;
  std::string DrawingWords::*word;
  std::string value;  ///< how the help names its value
  std::string about;
  void (*set)(Drawing& drawing, const OptionName& place, const std::string& word);
};

/// Whether an option of a picture means something to the view.
bool takes(const diagrams::View& view, const std::string& key) {
  for (const char* common : {"view", "theme", "size", "footer"})
    if (key == common) return true;
  if (key == "only" || key == "highlight") return view.plot == nullptr;
  if (key == "variants" || key == "show" || key == "build") return view.scenes != nullptr;
  if (key == "rename") return view.plot == nullptr;
  if (key == "hide" || key == "order") return takes(view, "nodes");
  return view.takes.contains(" " + key + " ");
}

std::string views_help() {
  std::string text = "the kind of diagram (default: chosen from what happens in the run):";
  for (const diagrams::View& view : diagrams::views()) text += fmt::format("\n{}: {}", view.name, view.help);
  return text;
}

const std::vector<Option>& options() {
  static const std::vector<Option> all{
      {"view", &DrawingWords::view, "NAME", views_help(),
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.view = view_called(place, word);
         into.is_view_named = true;
       }},
      {"from", &DrawingWords::from, "TIME", "start the diagram at this simulated time, such as 950ms",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.from = time_of(place, word);
       }},
      {"to", &DrawingWords::to, "TIME", "end the diagram at this simulated time",
       [](Drawing& into, const OptionName& place, const std::string& word) { into.options.to = time_of(place, word); }},
      {"time", &DrawingWords::time, "compressed|linear|events",
       "the scale of the time axis: with idle time removed, proportional to time, or with evenly spaced events "
       "(default: compressed)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.time = enum_called<diagrams::TimeMode>(place, word);
       }},
      {"direction", &DrawingWords::direction, "down|right",
       "the direction in which time runs in the view sequence (default: down)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.direction = enum_called<diagrams::Direction>(place, word);
       }},
      {"event", &DrawingWords::event, "N", "the event that the diagram focuses on",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.event = number_of(place, word, 0, kMost);
       }},
      {"messages", &DrawingWords::messages, "N", "the maximum number of messages per page (default: 60)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.max_messages = number_of(place, word, 1, kMost);
       }},
      {"pages", &DrawingWords::pages, "N|all",
       "draw the whole selected range on at most this many pages (default: what the view needs)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.pages = word == "all" ? kMost : number_of(place, word, 1, kMost);
       }},
      {"build", &DrawingWords::build, "N|all",
       "for slides: draw N figures with the same layout, each revealing more of the run; all: one for each entry of "
       "--show (default: 1)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.build =
             word == "all" ? diagrams::every_step
                           : number_of(place, word.starts_with("1..") ? word.substr(3) : word, 1, diagrams::every_step);
       }},
      {"x", &DrawingWords::x, "PATH",
       "for a sweep's curves: the swept setting to put on the x axis (default: the first); for the view cdf: the "
       "statistic to plot",
       [](Drawing& into, const OptionName&, const std::string& word) { into.options.x = word; }},
      {"theme", &DrawingWords::theme, "light|dark|print", "the color theme (default: light)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.theme = enum_called<diagrams::ThemeName>(place, word);
       }},
      {"size", &DrawingWords::size, "a4|slide|column", "the page size (default: a4)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.size = enum_called<diagrams::PageSize>(place, word);
       }},
      {"footer", &DrawingWords::footer, "on|off", "show the file, seed and properties in the footer (default: on)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.footer = position_among(place, word, {"on", "off"}) == 0;
       }},
      {"packets", &DrawingWords::packets, "on|off",
       "for unmodified binaries: draw every packet, including ACKs, handshakes and retransmissions, instead of the "
       "decoded requests (default: off)",
       [](Drawing& into, const OptionName& place, const std::string& word) {
         into.options.packets = position_among(place, word, {"on", "off"}) == 0;
       }}};
  return all;
}

struct ListOption {
  const char* key;
  std::vector<std::string> DrawingWords::*words;
  std::string value;
  std::string about;
  std::vector<std::string> ViewOptions::*set;  ///< null: it is not an option of the view
  bool has_commas = false;                     ///< so the flag is repeated for each word
};

const std::vector<ListOption>& list_options() {
  static const std::vector<ListOption> all{
      {"show", &DrawingWords::show, "'EVENTS: CAPTION'",
       "what the diagram is about, once for each entry: the name of a message, fact, operation, role or fault, an "
       "event of a condition, or 'EVENTS until EVENTS'; the caption is optional",
       &ViewOptions::show, true},
      {"nodes", &DrawingWords::nodes, "N1,N2", "draw only these nodes", &ViewOptions::nodes},
      {"only", &DrawingWords::only, "KIND,KIND",
       "draw only these elements: message types such as AppendEntries or Request*, messages, losses, roles, facts, "
       "operations, faults",
       &ViewOptions::only},
      {"rename", &DrawingWords::rename, "OLD=NEW,...",
       "display names for nodes, roles, message types or words of labels, such as 'c1=Client 1'", nullptr},
      {"hide", &DrawingWords::hide, "NAME,NAME",
       "omit the lanes of these nodes, or these messages and facts: a type such as PreVote*, or the first word of a "
       "label, such as heartbeat",
       nullptr},
      {"order", &DrawingWords::order, "N1,N2", "put these nodes first, in this order", nullptr},
      {"highlight", &DrawingWords::highlight, "WORD,WORD", "emphasize these nodes, message types or words of labels",
       &ViewOptions::highlight},
      {"y", &DrawingWords::y, "NAME,NAME",
       "for a sweep's curves: the statistics to plot, such as messages.sent, one panel each", &ViewOptions::y},
      {"by", &DrawingWords::by, "PATH,PATH",
       "for a sweep's curves: the swept settings that distinguish the curves, in this order", &ViewOptions::by},
      {"variants", &DrawingWords::variants, "A,B", "draw these two variants side by side, at the same scale", nullptr}};
  return all;
}

void apply(const DrawingWords& words, const std::string& prefix, Drawing& into) {
  for (const Option& option : options())
    if (const std::string& word = words.*option.word; !word.empty()) option.set(into, prefix + option.key, word);
  for (const ListOption& option : list_options())
    if (const auto& list = words.*option.words; !list.empty() && option.set != nullptr) into.options.*option.set = list;
  check_entries(words.show, prefix);
  read_presentation(words, prefix, into.presentation);
  if (!words.variants.empty()) into.variants = words.variants;
  if (into.variants.size() > 2)
    throw BadInput(fmt::format("{}variants: expected one or two, found {}", prefix, into.variants.size()));
}

std::vector<std::string> given_keys(const DrawingWords& words) {
  std::vector<std::string> keys;
  for (const Option& option : options())
    if (!(words.*option.word).empty()) keys.emplace_back(option.key);
  for (const ListOption& option : list_options())
    if (!(words.*option.words).empty()) keys.emplace_back(option.key);
  return keys;
}

/// The key `draw` of a scenario, in words.
DrawingWords words_of(const JsonValue& draw, const std::string& prefix) {
  DrawingWords words;
  std::vector<std::string> known{"note"};
  for (const Option& option : options()) known.emplace_back(option.key);
  for (const ListOption& option : list_options()) known.emplace_back(option.key);
  for (const scenario::JsonMember& member : draw.members) {
    const OptionName place = prefix + member.key;
    if (member.key == "note" || member.value.is(JsonValue::Kind::null)) continue;
    if (!sim::contains(known, member.key))
      throw BadInput(fmt::format("{}: unknown diagram option{}", place, did_you_mean(member.key, known)));
    for (const Option& option : options())
      if (member.key == option.key) words.*option.word = single_word(place, member.value);
    for (const ListOption& option : list_options())
      if (member.key == option.key) words.*option.words = listed_words(place, member.value);
  }
  return words;
}

/// The part of it that also applies if the command line selects another view.
DrawingWords words_for_any_view(const JsonValue& draw, const std::string& prefix) {
  DrawingWords words;
  if (const JsonValue* rename = scenario::given(draw, "rename"))
    words.rename = listed_words(prefix + "rename", *rename);
  if (const JsonValue* show = scenario::given(draw, "show")) words.show = listed_words(prefix + "show", *show);
  if (const JsonValue* order = scenario::given(draw, "order")) words.order = listed_words(prefix + "order", *order);
  return words;
}

/// Whether the command line says what to draw, in place of the scenario's `show` and the `note` about it.
bool names_subject(const DrawingWords& words) {
  return !words.show.empty() || !words.only.empty() || !words.highlight.empty() ||
         !(words.from + words.to + words.event + words.messages + words.pages + words.packets).empty();
}

/// Whether a scenario's options are of the view that the command line names, if it does. Those of another view would
/// not fit it.
bool is_about(const JsonValue& draw, const std::string& view) {
  if (view.empty()) return true;
  const JsonValue* own = draw.find("view");
  return own == nullptr ? view == diagrams::views().front().name : own->text == view;
}

}  // namespace

void add_drawing(Arguments& command, DrawingWords& into) {
  for (const Option& option : options())
    command.option(fmt::format("--{} {}", option.key, option.value).c_str(), into.*option.word, option.about);
  for (const ListOption& option : list_options())
    (command.*(option.has_commas ? &Arguments::repeatable : &Arguments::comma_list))(
        fmt::format("--{} {}", option.key, option.value).c_str(), into.*option.words, option.about.c_str());
}

Drawing drawing_of(const scenario::Scenario* scenario, const DrawingWords& words) {
  Drawing drawing{&diagrams::views().front(), {}};
  const JsonValue* draw = scenario == nullptr ? nullptr : scenario->document.root.find("draw");
  if (draw != nullptr) {
    const std::string prefix = scenario->file + ": draw.";
    apply(is_about(*draw, words.view) ? words_of(*draw, prefix) : words_for_any_view(*draw, prefix), prefix, drawing);
    drop_absent_nodes(*scenario, drawing.options.nodes);
    if (const JsonValue* note = scenario::given(*draw, "note")) drawing.options.note = note->text;
  }
  const JsonValue* origin = scenario == nullptr ? nullptr : scenario->document.root.find("origin");
  drawing.options.is_minimized = origin != nullptr && origin->find("actions") != nullptr;
  drawing.is_show_required = !words.show.empty();
  if (names_subject(words) && (drawing.is_show_required || !drawing.options.show.empty())) {
    drawing.options.show.clear();
    drawing.options.note.clear();
  }
  apply(words, "--", drawing);
  if (drawing.view->name == "requests" && !drawing.options.show.empty()) drawing.view = diagrams::find_view("sequence");
  if (!drawing.is_view_named && (drawing.options.direction || !drawing.options.highlight.empty()))
    drawing.view = diagrams::find_view("sequence");
  return drawing;
}

std::vector<std::string> unused_keys(const scenario::Scenario& scenario, const DrawingWords& words) {
  std::vector<std::string> unused;
  const JsonValue* draw = scenario.document.root.find("draw");
  if (draw == nullptr || !is_about(*draw, words.view)) return unused;
  const Drawing drawing = drawing_of(&scenario, words);
  for (const scenario::JsonMember& member : draw->members)
    if (member.key != "note" && !member.value.is(JsonValue::Kind::null) && !takes(*drawing.view, member.key))
      unused.push_back(member.key);
  return unused;
}

void check_drawing(const DrawingWords& words) {
  Drawing drawing{&diagrams::views().front(), {}};
  apply(words, "--", drawing);
}

bool takes_all(const DrawingWords& words, const diagrams::View& view) {
  return std::ranges::all_of(given_keys(words), [&](const std::string& key) { return takes(view, key); });
}

void check_taken(const DrawingWords& words, const diagrams::View& view) {
  for (const std::string& key : given_keys(words))
    if (!takes(view, key)) throw BadInput(fmt::format("--{} does not apply to the view {}", key, view.name));
}

void refuse_drawing(const DrawingWords& words, const std::string& what, std::string_view takes) {
  for (const std::string& key : given_keys(words))
    if (!takes.contains(" " + key + " ")) throw BadInput(fmt::format("--{} does not apply to {}", key, what));
}

std::vector<std::string> curve_settings(const DrawingWords& words) {
  const diagrams::View* view = words.view.empty() ? nullptr : diagrams::find_view(words.view);
  if (view == nullptr || view->plot == nullptr) return {};
  std::vector<std::string> settings{fmt::format("draw.view={}", words.view)};
  if (!words.x.empty()) settings.push_back("draw.x=" + trace::Json(words.x).dump());
  if (!words.y.empty()) settings.push_back("draw.y=" + trace::Json(words.y).dump());
  if (!words.by.empty()) settings.push_back("draw.by=" + trace::Json(words.by).dump());
  return settings;
}

}  // namespace orrery::tools
