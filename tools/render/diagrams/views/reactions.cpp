// If there are too many, each label is given once with its count, and the rarest are kept.
#include "tools/render/diagrams/views/reactions.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t reactions_of_type_max = 24;  // more are routine
constexpr double width_per_reaction = 130;
constexpr TraceTime startup_fraction = 50;  // of the window

using LabelCounts = std::map<std::string, std::size_t>;

/// Of reactions about one node at the same place in the plot, keeps the rarest, or else the last, which is the result
/// of the others.
void keep_results(std::vector<NoteMark>& all, const LabelCounts& counts, TraceTime resolution) {
  const auto node_in = [](const NoteMark& mark) { return mark.text.substr(mark.text.rfind(' ') + 1); };
  for (std::size_t i = all.size(); i-- > 1;) {
    if (all[i].time - all[i - 1].time > resolution || node_in(all[i]) != node_in(all[i - 1])) continue;
    const bool is_earlier_rarer = counts.at(all[i - 1].text) < counts.at(all[i].text);
    all.erase(all.begin() + static_cast<std::ptrdiff_t>(is_earlier_rarer ? i : i - 1));
  }
}

std::vector<NoteMark> rarest_labels(const std::vector<NoteMark>& all, const LabelCounts& counts, std::size_t most) {
  std::vector<NoteMark> firsts;
  for (const NoteMark& mark : all)
    if (std::ranges::count(firsts, mark.text, &NoteMark::text) == 0) firsts.push_back(mark);
  std::ranges::stable_sort(firsts, {}, [&](const NoteMark& mark) { return counts.at(mark.text); });
  const std::size_t labels = firsts.size();
  firsts.resize(std::min(labels, most));
  std::ranges::stable_sort(firsts, {}, &NoteMark::time);
  for (NoteMark& mark : firsts)
    if (const std::size_t count = counts.at(mark.text); count > 1) mark.text += fmt::format(", {} times", count);
  if (labels > most) firsts.back().text += fmt::format("; {} more", labels - most);
  return firsts;
}

}  // namespace

std::vector<NoteMark> reactions_in(const TraceFile& trace, const Story& story, TimeSpan window, const PageShape& page,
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
  for (const Operation* command : operator_commands(story))
    if (window.from <= command->from && command->from <= window.to)
      all.push_back({command->from, story.nodes[command->node].name + ": " + command->label});
  std::ranges::stable_sort(all, {}, &NoteMark::time);
  LabelCounts counts;
  for (const NoteMark& mark : all) ++counts[mark.text];
  keep_results(all, counts, (window.to - window.from) / static_cast<TraceTime>(page.width));
  const auto most = static_cast<std::size_t>(std::max(1.0, page.width / width_per_reaction));
  return all.size() > most ? rarest_labels(all, counts, most) : all;
}

std::vector<const Operation*> operator_commands(const Story& story) {
  constexpr std::size_t rarity = 20;
  const auto verb_of = [](const Operation& operation) { return operation.label.substr(0, operation.label.find(' ')); };
  LabelCounts verbs;
  for (const Operation& operation : story.operations) ++verbs[verb_of(operation)];
  std::vector<const Operation*> commands;
  for (const Operation& operation : story.operations)
    if (verbs[verb_of(operation)] * rarity <= story.operations.size() &&
        std::ranges::any_of(story.nodes, [&](const TraceNode& node) { return has_word(operation.label, node.name); }))
      commands.push_back(&operation);
  return commands;
}

}  // namespace orrery::diagrams
