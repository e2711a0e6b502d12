// If there are too many, each label is given once with its count, and the earliest are kept.
#include "tools/render/diagrams/views/reactions.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/sequence/event_text.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t reactions_of_type_max = 24;  // more are routine
constexpr double width_per_reaction = 130;
constexpr TraceTime startup_fraction = 50;  // of the window

/// Of reactions about one node at the same place in the plot, the last is the result of the others.
void keep_results(std::vector<NoteMark>& all, TraceTime resolution) {
  const auto node_in = [](const NoteMark& mark) { return mark.text.substr(mark.text.rfind(' ') + 1); };
  for (std::size_t i = all.size(); i-- > 1;)
    if (all[i].time - all[i - 1].time <= resolution && node_in(all[i]) == node_in(all[i - 1]))
      all.erase(all.begin() + static_cast<std::ptrdiff_t>(i - 1));
}

std::vector<NoteMark> first_of_each_label(const std::vector<NoteMark>& all) {
  std::vector<NoteMark> firsts;
  for (auto each = all.begin(); each != all.end(); ++each) {
    if (std::ranges::find(all, each->text, &NoteMark::text) != each) continue;
    firsts.push_back(*each);
    if (const auto count = std::ranges::count(all, each->text, &NoteMark::text); count > 1)
      firsts.back().text += fmt::format(", first of {}", count);
  }
  return firsts;
}

}  // namespace

std::vector<NoteMark> reactions_in(const TraceFile& trace, TimeSpan window, const PageShape& page,
                                   const std::vector<std::string>& drawn) {
  const TraceTime from = std::max(window.from, window.to / startup_fraction);
  std::map<std::string_view, std::vector<NoteMark>> by_type;
  for (const TraceRecord& record : trace.records) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    if (fact == nullptr || fact->label.empty() || record.time < from || record.time > window.to) continue;
    if (std::ranges::count(drawn, fact->type) > 0 || by_type[fact->type].size() > reactions_of_type_max) continue;
    if (trace.header.gauges && fact->type == trace.header.gauges->state) continue;  // every node gets a first state
    std::string text = sequence::fact_text(trace.header, record.node.value(), *fact);
    if (text == fact->label) text = fmt::format("{}: {}", trace.header.nodes[record.node.value()].name, text);
    by_type[fact->type].push_back({record.time, text});
  }
  std::vector<NoteMark> all;
  for (const auto& [type, marks] : by_type)
    if (marks.size() <= reactions_of_type_max) all.insert(all.end(), marks.begin(), marks.end());
  std::ranges::stable_sort(all, {}, &NoteMark::time);
  keep_results(all, (window.to - window.from) / static_cast<TraceTime>(page.width));
  const auto most = static_cast<std::size_t>(std::max(1.0, page.width / width_per_reaction));
  if (all.size() > most) all = first_of_each_label(all);
  if (all.size() > most) all[most - 1].text += fmt::format("; {} more", all.size() - most);
  all.resize(std::min(all.size(), most));
  return all;
}

}  // namespace orrery::diagrams
