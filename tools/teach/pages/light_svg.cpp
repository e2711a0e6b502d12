// Makes one pass over the tags. Graphviz always writes attributes in the same order, so a prefix identifies a tag that
// can be dropped.
#include "tools/teach/pages/light_svg.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstddef>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

namespace orrery::tools {
namespace {

constexpr std::string_view kSvgFont = R"( font-family="Helvetica,Arial,sans-serif")";

// An element that is removed entirely.
struct UnseenTag {
  std::string_view begin, end;
};
constexpr std::array<UnseenTag, 4> kUnseenTags{{{"<!--", "-->"},
                                                {"<!DOCTYPE", ">"},
                                                {"<title>", "</title>"},
                                                {R"(<polygon fill="none" stroke="black" stroke-width="0")", "/>"}}};

bool is_part_group(std::string_view tag) { return tag.starts_with("<g id=") && !tag.contains(" transform="); }

std::optional<double> number_at(std::string_view& text) {
  double value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  if (!text.empty() && (text.front() == ',' || text.front() == ' ')) text.remove_prefix(1);
  return value;
}

/// Rounds to hundredths, which is the precision of Graphviz's output.
std::string short_number(double value) {
  std::string text = fmt::format("{:.2f}", value);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text == "-0" ? "0" : text;
}

/// Rewrites an axis-aligned rectangle as a path of half the length. Returns nullopt for other shapes.
std::optional<std::string> box_as_path(std::string_view tag) {
  constexpr std::string_view name = "<polygon ", points = "points=\"", end = "\"/>";
  const std::size_t at = tag.find(points);
  if (!tag.starts_with(name) || at == std::string_view::npos || !tag.ends_with(end)) return std::nullopt;
  std::string_view rest = tag.substr(at + points.size());
  rest.remove_suffix(end.size());
  std::array<double, 10> p{};  // x and y of five corners, the last the first
  for (double& each : p) {
    const std::optional<double> value = number_at(rest);
    if (!value) return std::nullopt;
    each = *value;
  }
  const bool closed = rest.empty() && p[8] == p[0] && p[9] == p[1];
  const bool upright = p[3] == p[1] && p[4] == p[2] && p[7] == p[5] && p[6] == p[0];
  if (!closed || !upright) return std::nullopt;
  std::string look(tag.substr(name.size(), at - name.size()));
  constexpr std::string_view no_line = R"(stroke="transparent" )", no_width = R"(stroke-width="0" )";
  if (const std::size_t found = look.find(no_line); found != std::string::npos) {
    look.erase(found, no_line.size());
    if (const std::size_t width = look.find(no_width); width != std::string::npos) look.erase(width, no_width.size());
  }
  return fmt::format(R"(<path {}d="M{},{}h{}v{}H{}z"/>)", look, short_number(p[0]), short_number(p[1]),
                     short_number(p[2] - p[0]), short_number(p[5] - p[1]), short_number(p[0]));
}

struct At {
  double x = 0, y = 0;
};

std::optional<At> point_at(std::string_view& text) {
  const std::optional<double> x = number_at(text);
  const std::optional<double> y = x ? number_at(text) : std::nullopt;
  if (!y) return std::nullopt;
  return At{*x, *y};
}

/// Whether the curve from `a` to `d` is the line between them, drawn evenly.
bool is_straight(At a, At b, At c, At d) {
  constexpr double rounding = 0.02;
  const auto is_at = [&](At point, double part) {
    return std::abs(point.x - (a.x + (d.x - a.x) * part)) <= rounding &&
           std::abs(point.y - (a.y + (d.y - a.y) * part)) <= rounding;
  };
  return is_at(b, 1.0 / 3) && is_at(c, 2.0 / 3);
}

/// Graphviz writes straight lines as curves. Returns the tag with line segments instead, or nullopt if it has real
/// curves.
std::optional<std::string> lines_as_lines(std::string_view tag) {
  constexpr std::string_view name = "<path ", begin = " d=\"M", end = "\"/>";
  const std::size_t at = tag.find(begin);
  if (!tag.starts_with(name) || at == std::string_view::npos || !tag.ends_with(end)) return std::nullopt;
  std::string_view rest = tag.substr(at + begin.size());
  rest.remove_suffix(end.size());
  std::optional<At> from = point_at(rest);
  if (!from || !rest.starts_with('C')) return std::nullopt;
  rest.remove_prefix(1);
  std::string path = fmt::format("{}{}{},{}", tag.substr(0, at), begin, short_number(from->x), short_number(from->y));
  while (!rest.empty()) {
    const std::optional<At> b = point_at(rest);
    const std::optional<At> c = b ? point_at(rest) : std::nullopt;
    const std::optional<At> to = c ? point_at(rest) : std::nullopt;
    if (!to || !is_straight(*from, *b, *c, *to)) return std::nullopt;
    if (to->y == from->y)
      path += "H" + short_number(to->x);
    else if (to->x == from->x)
      path += "V" + short_number(to->y);
    else
      path += fmt::format("L{},{}", short_number(to->x), short_number(to->y));
    from = to;
  }
  return path + std::string(end);
}

class SvgSieve {
 public:
  SvgSieve(std::string_view svg, HoverWords words) : rest_(svg), words_(words) {}

  std::string take() {
    while (!rest_.empty()) {
      const std::size_t tag = rest_.find('<');
      keep(tag);
      if (!rest_.empty() && !leave_out_unseen()) take_tag();
    }
    return std::move(out_);
  }

 private:
  void keep(std::size_t bytes) {
    out_ += rest_.substr(0, bytes);
    rest_.remove_prefix(std::min(bytes, rest_.size()));
  }
  // Also removes the newline if the line is otherwise empty.
  void leave_out(std::size_t bytes) {
    rest_.remove_prefix(std::min(bytes, rest_.size()));
    const bool begins_line = out_.empty() || out_.back() == '\n';
    if (begins_line && rest_.starts_with('\n')) rest_.remove_prefix(1);
  }

  bool leave_out_unseen() {
    for (const UnseenTag& unseen : kUnseenTags) {
      if (!rest_.starts_with(unseen.begin)) continue;
      const std::size_t end = rest_.find(unseen.end);
      if (end == std::string_view::npos) return false;
      leave_out(end + unseen.end.size());
      return true;
    }
    return false;
  }

  void take_tag() {
    const std::size_t end = rest_.find('>');
    const std::string_view tag = rest_.substr(0, end == std::string_view::npos ? end : end + 1);
    if (tag.starts_with("<g ") || tag == "<g>") {
      groups_.push_back(!is_part_group(tag));
      if (!groups_.back()) return leave_out(tag.size());
    } else if (tag == "</g>" && !groups_.empty()) {
      const bool kept = groups_.back();
      groups_.pop_back();
      if (!kept) return leave_out(tag.size());
    } else if (words_ == HoverWords::no && (tag.starts_with("<a xlink:title=") || tag == "</a>")) {
      return leave_out(tag.size());
    }
    std::optional<std::string> path = box_as_path(tag);
    if (!path) path = lines_as_lines(tag);
    if (path) {
      out_ += *path;
      return rest_.remove_prefix(tag.size());
    }
    keep(tag.size());
  }

  std::string_view rest_;
  HoverWords words_;
  std::string out_;
  std::vector<bool> groups_;  // for each open group, whether its tags were kept
};

std::string without(const std::string& text, std::string_view part) {
  std::string out;
  out.reserve(text.size());
  std::size_t from = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, from)) {
    out.append(text, from, at - from);
    from = at + part.size();
  }
  return out.append(text, from);
}

// Declares the font once for the whole SVG.
std::string with_font_named_once(std::string svg) {
  if (!svg.contains("<svg") || !svg.contains(kSvgFont)) return svg;
  svg = without(svg, kSvgFont);
  return svg.insert(svg.find("<svg") + 4, kSvgFont);
}

}  // namespace

std::string light_svg(std::string_view svg, HoverWords words) {
  return with_font_named_once(without(SvgSieve(svg, words).take(), R"( text-anchor="start")"));
}

}  // namespace orrery::tools
