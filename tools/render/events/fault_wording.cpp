#include "tools/render/events/fault_wording.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/render/events/label_meaning.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

/// `{}` stands for the operands: the nodes or the messages, and any details. `(s)` is for a single node.
struct FaultWords {
  std::string_view verb, start, end{};
};

constexpr std::array fault_words{
    FaultWords{"crash", "{} crash(es)", "{} restart(s)"},
    FaultWords{"restart", "{} restart(s)"},
    FaultWords{"pause", "{} (is) paused", "{} resume(s)"},
    FaultWords{"isolate", "{} (is) isolated", "{} (is) reachable again"},
    FaultWords{"replace", "{} get(s) an empty disk"},
    FaultWords{"slow", "{} slow(s) down", "{} (is) fast again"},
    FaultWords{"erring", "errors at {}", "no more errors at {}"},
    FaultWords{"disk_lie", "fsync lies on {}", "fsync works again on {}"},
    FaultWords{"disk_rot", "a record rots on the disk of {}"},
    FaultWords{"disk_slow", "slow disk on {}", "fast disk again on {}"},
    FaultWords{"disk_full", "full disk on {}", "free disk space again on {}"},
    FaultWords{"clock_jump", "the clock of {} jumps"},
    FaultWords{"clock_drift", "the clock of {} drifts", "the clock of {} stops drifting"},
    FaultWords{"dns_fail", "DNS lookups fail on {}", "DNS works again on {}"},
    FaultWords{"dns_slow", "slow DNS on {}", "fast DNS again on {}"},
    FaultWords{"dns_stale", "stale DNS answers on {}", "fresh DNS answers again on {}"},
    FaultWords{"tcp_reset", "a connection is reset at {}"},
    FaultWords{"tcp_truncate", "TCP data is cut short at {}", "TCP data is whole again at {}"},
    FaultWords{"tcp_drop_idle", "idle connections are dropped at {}", "idle connections stay again at {}"},
    FaultWords{"drop", "the network drops {}", "the network stops dropping {}"},
    FaultWords{"delay", "the network delays {}", "the network stops delaying {}"},
    FaultWords{"duplicate", "the network duplicates {}", "the network stops duplicating {}"},
    FaultWords{"hold", "the network holds back {}", "the network releases {}"},
    FaultWords{"degrade", "the network degrades {}", "the network recovers {}"}};

std::string fault_nodes(const RunModel& model, const std::vector<std::size_t>& nodes,
                        const std::string& separator = ", ") {
  std::vector<std::string> names(nodes.size());
  std::ranges::transform(nodes, names.begin(), [&](std::size_t node) { return model.nodes[node].name; });
  return joined(names, separator);
}

/// "Ping no. 2 to 4" for "Ping#2..4".
std::string with_ordinals_in_words(std::string_view word) {
  if (word.ends_with("#1")) return fmt::format("the first {}", word.substr(0, word.size() - 2));
  if (word.ends_with("..")) return sim::replaced(sim::replaced(std::string(word), "#", " no. "), "..", " and later");
  return sim::replaced(sim::replaced(std::string(word), "#", " no. "), "..", " to ");
}

/// "Ping from n1" for "Ping n1->all".
std::string with_links_in_words(const std::string& operands) {
  std::vector<std::string> words;
  for (const std::string_view word : sim::words_in(operands)) {
    const std::size_t arrow = word.find("->");
    const bool is_both_ways = word.contains("<->");
    if (arrow == std::string_view::npos) {
      words.push_back(word.contains('#') ? with_ordinals_in_words(word) : std::string(word));
      continue;
    }
    std::string from(word.substr(0, arrow - (is_both_ways ? 1 : 0)));
    if (words.size() > 1 && words.back() == "of") {  // "1 of servers"
      from = fmt::format("{} of {}", words[words.size() - 2], from);
      words.resize(words.size() - 2);
    }
    const std::string_view to = word.substr(arrow + 2);
    if (words.empty()) words.emplace_back("messages");
    if (is_both_ways) words.push_back(fmt::format("between {} and {}", from, to));
    if (!is_both_ways && from != "all") words.push_back(fmt::format("from {}", from));
    if (!is_both_ways && to != "all") words.push_back(fmt::format("to {}", to));
  }
  return joined(words, " ");
}

/// The larger of two sides is "the rest", which may have nodes that play no part.
std::string sides_text(const RunModel& model, const FaultPhase& fault) {
  constexpr std::size_t names_max = 4;
  std::vector<std::string> sides;
  sides.reserve(fault.groups.size());
  for (const std::vector<std::size_t>& group : fault.groups) sides.push_back(fault_nodes(model, group));
  if (fault.verb == "cut" && sides.size() == 2) {
    // In "between n1, n2 and n3", only the second side can be a list.
    if (!fault.one_way && fault.groups[0].size() > fault.groups[1].size()) std::swap(sides[0], sides[1]);
    return fmt::format(
        fmt::runtime(fault.one_way ? "the link from {} to {} is {}" : "the link between {} and {} is {}"), sides[0],
        sides[1], fault.start ? "cut" : "restored");
  }
  if (!fault.start) return "the partition heals";
  const auto largest = std::ranges::max_element(fault.groups, {}, &std::vector<std::size_t>::size);
  if (sides.size() == 2 && largest->size() > names_max &&
      fault.groups[0].size() + fault.groups[1].size() == model.nodes.size())
    sides = {sides[largest == fault.groups.begin() ? 1 : 0], "the rest"};
  return "the network is partitioned: " + joined(sides, " | ");
}

std::string fault_action(const RunModel& model, const FaultPhase& fault) {
  if ((fault.nodes.empty() || fault.verb == "partition") && !fault.groups.empty()) return sides_text(model, fault);
  const FaultLabel label = label_parts(fault);
  std::string subject = fault_nodes(model, fault.nodes);
  const std::string nodes = fault_nodes(model, fault.nodes, " ");
  std::string details = label.operands.starts_with(nodes) ? label.operands.substr(nodes.size()) : "";
  if (subject.empty()) subject = with_links_in_words(std::exchange(details, ""));
  const auto* const words = std::ranges::find(fault_words, fault.verb, &FaultWords::verb);
  if (label.is_note && subject.empty()) return {};
  if (words == fault_words.end() || (!fault.start && words->end.empty()))
    return (fault.start ? "" : "end of ") + sim::replaced(fault.verb, "_", " ") + (subject.empty() ? "" : " ") +
           subject + details;
  std::string text(fault.start ? words->start : words->end);
  const bool is_one = fault.nodes.size() == 1;
  text = sim::replaced(sim::replaced(text, "(s)", is_one ? "s" : ""), "(es)", is_one ? "es" : "");
  text = sim::replaced(text, "(is)", is_one ? "is" : "are");
  return sim::replaced(text, "{}", subject.empty() ? "messages" : subject) + (fault.start ? details : "");
}

}  // namespace

std::string fault_text(const RunModel& model, const FaultPhase& fault) {
  std::string action = fault_action(model, fault);
  if (!label_parts(fault).is_note || (!fault.start && !action.empty())) return action;
  return (fault.start ? "" : "ended: ") + fault.label;
}

std::string fault_sentence(const RunModel& model, const FaultPhase& fault) {
  const std::string text = fault_text(model, fault);
  const std::string action = fault_action(model, fault);
  return action.empty() || action == text ? text : fmt::format("{} ({})", text, action);
}

}  // namespace orrery::diagrams
