// Mermaid's grammar has traps, so that nothing from a trace is written as it is: `#`, `;`, `%%` and HTML are escaped,
// participants are numbered and keep their names as aliases, and colours are rgb(): a hex colour begins a comment.
#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/language/words.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/exports/formats.hpp"

namespace orrery::exports {
namespace {

using namespace diagrams;

constexpr std::size_t kMessagesByDefault = 80;  // where nobody asked for a window
constexpr std::size_t kEvidenceMax = 300;       // bytes
constexpr std::size_t kRoomForTheEnd = 800;     // bytes kept free for what is open and for the last note

std::string escaped(std::string_view text) {
  // An entity of HTML would be read, and two dollar signs begin a formula.
  static constexpr std::array<std::pair<char, std::string_view>, 7> kEscapes{
      {{'#', "#35;"}, {';', "#59;"}, {'%', "#37;"}, {'&', "#amp;"}, {'<', "#lt;"}, {'>', "#gt;"}, {'$', "#36;"}}};
  std::string out;
  for (const char c : text) {
    const auto* const escape =
        std::find_if(kEscapes.begin(), kEscapes.end(), [&](const auto& each) { return each.first == c; });
    if (escape != kEscapes.end())
      out += escape->second;
    else
      out += static_cast<unsigned char>(c) < 0x20 ? ' ' : c;
  }
  // On a line with one of these words, a colon and a colour, Mermaid drops the last semicolon, which is taken for that
  // of a style (encodeEntities in packages/mermaid/src/utils.ts); and every number here has the look of a colour.
  for (const std::string_view word : {"style", "classDef"})
    for (std::size_t at = out.find(word); at != std::string::npos; at = out.find(word, at))
      out.replace(at, 1, fmt::format("#{};", static_cast<int>(word.front())));
  // A text that begins so would be an order to wrap lines.
  for (const std::string_view order : {"wrap:", "nowrap:"})
    if (out.substr(0, order.size()) == order) out.replace(order.size() - 1, 1, "#58;");
  return out;
}

/// The beginning of a text, not cut inside a character.
std::string_view beginning(std::string_view text, std::size_t length) {
  if (text.size() <= length) return text;
  while (length > 0 && !sim::begins_character(text[length])) --length;
  return text.substr(0, length);
}

/// A participant's name: some words are keywords wherever they stand, so a letter of them is written as its number.
std::string escaped_name(std::string_view name) {
  static constexpr std::array<std::string_view, 20> kReserved{
      "participant", "actor", "as",  "activate", "deactivate", "note", "over", "loop",   "alt",     "else",
      "opt",         "par",   "and", "critical", "break",      "rect", "end",  "create", "destroy", "box"};
  std::string small(name);
  for (char& c : small) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  if (std::find(kReserved.begin(), kReserved.end(), small) == kReserved.end()) return escaped(name);
  return fmt::format("#{};{}", static_cast<int>(name.front()), escaped(name.substr(1)));
}

/// Writes the marks of a scene with lanes, in the order of the run.
class MermaidText {
 public:
  explicit MermaidText(Scene scene)
      : scene_(std::move(scene)), panel_(std::get<LanePanel>(scene_.parts.front().panel)) {
    for (const PointMark& point : panel_.points) add_point(point);
    for (const ArrowMark& arrow : panel_.arrows) add_arrow(arrow);
    add_partitions();
    sort_stably(lines_, {}, &Line::at);
  }

  [[nodiscard]] std::string text(const TraceHeader& header) const {
    const std::string title =
        fmt::format("{}{}, seed {}, {}", header.scenario, header.variant.empty() ? "" : " (" + header.variant + ")",
                    header.seed, time_range_text(panel_.window));
    // Mermaid decodes no escapes in accTitle. Only a line break or a directive would end its text.
    std::string plain = sim::replaced(title, "%%{", "%% {");
    std::ranges::replace_if(
        plain, [](char c) { return static_cast<unsigned char>(c) < 0x20; }, ' ');
    std::string out = fmt::format("sequenceDiagram\n  %% {}\n  accTitle: {}\n  title {}\n", tools::output_mark, plain,
                                  escaped(title));
    if (!has_numbers_) out += "  autonumber\n";
    for (Index lane = 0; lane < panel_.lanes.size(); ++lane)
      out += fmt::format("  participant {} as {}\n", id_of(lane), escaped_name(panel_.lanes[lane].name.text));
    for (const Mark& entry : scene_.entries) out += note(none, words_of(entry));
    std::size_t omitted = 0;
    bool is_full = false;
    for (const Line& line : lines_) {
      is_full = is_full || out.size() + line.text.size() + kRoomForTheEnd > mermaid_text_max;
      if (!is_full || line.is_block) out += line.text;
      omitted += is_full && line.is_message ? 1 : 0;
    }
    if (const auto& violation = scene_.violation)
      out +=
          "  rect rgb(255, 224, 224)\n" +
          note(none, fmt::format("violated: {}. {}", violation->title, beginning(violation->evidence, kEvidenceMax))) +
          "  end\n";
    if (omitted > 0) out += note(none, fmt::format("not shown: {} messages for lack of space", omitted));
    for (const std::string& phrase : scene_.caption)
      if (phrase.starts_with("not shown") || phrase.starts_with("hidden")) out += note(none, phrase);
    return out;
  }

 private:
  struct Line {
    Instant at;
    std::string text;
    bool is_message = false, is_block = false;
  };

  [[nodiscard]] std::string id_of(Index lane) const { return fmt::format("p{}", panel_.lanes[lane].name.node); }
  [[nodiscard]] static std::string words_of(const Mark& mark) {
    return mark.is_numbered ? fmt::format("({}) {}", mark.entry, mark.text) : mark.text;
  }

  /// `lane` is none for a note over all.
  [[nodiscard]] std::string note(Index lane, std::string_view text) const {
    const auto last = static_cast<Index>(panel_.lanes.size() - 1);
    const std::string over = lane != none ? id_of(lane) : last == 0 ? id_of(0) : id_of(0) + "," + id_of(last);
    return fmt::format("  Note over {}: {}\n", over, escaped(text));
  }

  void add_point(const PointMark& point) {
    if (point.mark.is_hidden || words_of(point.mark).empty()) return;
    has_numbers_ |= point.mark.is_numbered;
    lines_.push_back({point.at, note(point.lane, (point.symbol == Symbol::log ? "log: " : "") + words_of(point.mark))});
  }

  void add_arrow(const ArrowMark& arrow) {
    if (arrow.mark.is_hidden) return;
    has_numbers_ |= arrow.mark.is_numbered;
    const char* const dash = arrow.mark.style.tone == Tone::request ? "-" : "--";
    const char* const head = arrow.fate == Fate::lost ? "x" : arrow.fate == Fate::in_flight ? ")" : ">>";
    const char* const fate = arrow.fate == Fate::lost ? " (lost)" : arrow.fate == Fate::in_flight ? " (in flight)" : "";
    lines_.push_back({arrow.sent,
                      fmt::format("  {}{}{}{}: {}\n", id_of(arrow.from), dash, head, id_of(arrow.to),
                                  escaped(words_of(arrow.mark) + fate)),
                      true});
  }

  /// Partitions may overlap and colored blocks may not: one block lasts as long as there is any.
  void add_partitions() {
    std::map<Instant, Instant> partitions;
    for (const SpanMark& span : panel_.spans)
      if (span.form == SpanMark::Form::side) partitions[span.from] = std::max(partitions[span.from], span.to);
    for (auto each = partitions.begin(); each != partitions.end();) {
      auto [from, to] = *each;
      for (; each != partitions.end() && each->first <= to; ++each) to = std::max(to, each->second);
      const auto is_inside = [&, begin = from, end = to](const Line& line) {
        return begin <= line.at && line.at <= end;
      };
      if (std::ranges::none_of(lines_, is_inside)) continue;
      lines_.insert(lines_.begin(), {from, "  rect rgb(237, 231, 246)\n", false, true});
      lines_.push_back({to, "  end\n", false, true});
    }
  }

  Scene scene_;
  const LanePanel& panel_;
  std::vector<Line> lines_;
  bool has_numbers_ = false;
};

}  // namespace

std::string mermaid(const Recording& recording, const ViewOptions& options, const Presentation& presentation) {
  const bool has_window = options.from || options.to;
  const bool has_all_messages = options.show.empty() && (has_window || options.packets || !options.only.empty());
  ViewOptions asked = options;
  asked.size = PageSize::a4;
  asked.direction = std::nullopt;
  asked.max_messages = has_window ? mermaid_messages_max : kMessagesByDefault;
  const View& view = *find_view(has_all_messages ? "space-time" : "sequence");
  Scene scene = first_scene(view, recording, asked, presentation);
  if (!options.note.empty()) scene.entries.insert(scene.entries.begin(), Mark{options.note});
  return MermaidText(std::move(scene)).text(recording.trace.header);
}

}  // namespace orrery::exports
