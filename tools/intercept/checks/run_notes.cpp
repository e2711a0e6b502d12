// Only data counts as talking: nodes that try to connect in vain exchange packets too.
#include "tools/intercept/checks/run_notes.hpp"

#include <algorithm>
#include <span>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/intercept/linux/net/segment.hpp"
#include "tools/intercept/nodes/line_patterns.hpp"

namespace orrery::programs {

void RunNotes::add_packet(NodeId from, NodeId to, const Message& packet) {
  const auto* const segment = packet.as<Segment>();
  const auto* const datagram = packet.as<Datagram>();
  const bool has_data = segment != nullptr ? !segment->bytes.empty() : datagram != nullptr && !datagram->unreachable;
  if (has_data && from != to) talked_.insert({from, to});
}

void RunNotes::blame(NodeId node, std::string signature) {
  if (blamed_ != no_node) return;
  blamed_ = node;
  signature_ = std::move(signature);
}

void RunNotes::set_failed_tests(NodeId node, const std::vector<FailedTest>& tests) {
  std::vector<Remarks::FailedTest>& own = failed_tests_[node];
  own.clear();
  for (const FailedTest& test : tests) own.push_back({config_.names[node.value], test.name, test.message});
}

bool RunNotes::raise(const DoubtSpec& doubt, NodeId node, std::string reason) {
  const auto is_same = [&](const Raised& each) {
    return each.doubt == &doubt && (doubt.kind == DoubtKind::suspicion || each.reason == reason);
  };
  if (std::ranges::none_of(raised_, is_same)) raised_.push_back({&doubt, node, std::move(reason)});
  return is_promoted(doubt);
}

std::optional<Phases::Overdue> RunNotes::conclude() {
  const auto first = std::ranges::find_if(raised_, [this](const Raised& each) { return is_promoted(*each.doubt); });
  if (first == raised_.end()) return std::nullopt;
  blame(first->node, signature_of_line(first->reason));
  return Phases::Overdue{first->doubt->property, first->node, first->reason};
}

void RunNotes::review_traffic(const WorldView& world, bool is_needed) {
  if (world.node_count() < 2) return;
  const auto expect = [&](std::string_view between, bool has_talked, std::string reason) {
    if (is_needed)
      count(sim::obligation_id("traffic", between), has_talked ? 1 : 0, doubts::network, std::move(reason));
    else if (!has_talked && stance_on(doubts::network, config_.stances) == Stance::open)
      warn(std::move(reason));
  };
  expect("nodes", !talked_.empty(), "the nodes exchanged no data; check the addresses and ports in the log");
  if (talked_.empty()) return;
  std::vector<std::string_view> silent;
  for (const auto& [node, plan] : config_.plans) {
    const bool has_talked =
        std::ranges::any_of(talked_, [id = node](const auto& each) { return each.first == id || each.second == id; });
    if (!has_talked && (plan.kind == NodeKind::server || plan.kind == NodeKind::driver))
      silent.push_back(world.name(node));
  }
  if (!silent.empty()) warn(fmt::format("{} exchanged no data with any other node", fmt::join(silent, ", ")));
  const auto is_server = [&](NodeId node) { return std::ranges::count(config_.servers, node) != 0; };
  const bool is_cluster = config_.servers.size() > 1 && !config_.options.leader.empty();
  const auto are_servers = [&](const auto& each) { return is_server(each.first) && is_server(each.second); };
  if (is_cluster)
    expect("servers", std::ranges::any_of(talked_, are_servers),
           "the servers exchanged no data with each other, so they did not form a cluster");
}

/// A pattern may describe a line that must never be printed. One with an index is there to compare what nodes print.
void RunNotes::review_patterns() {
  for (const auto& [name, text] : config_.options.facts) {
    std::string id = sim::obligation_id(sim::topics::pattern, name);
    std::string reason = fmt::format(R"(no line matched the pattern "{}" in "facts")", name);
    if (LinePattern("facts", name, text, std::nullopt).captures_index())
      writer()
          .count(std::move(id), matches_[name], doubts::pattern, std::move(reason), "compare it with the log")
          .cause = "output";
    else
      writer().waive(std::move(id), matches_[name], std::move(reason));
  }
  if (!config_.options.facts.empty())
    count(
        "output", output_.empty() ? 0 : 1, doubts::pattern,
        R"(no program printed anything, so the patterns in "facts" checked nothing; a check that has to finish belongs in "final")");
  if (!config_.options.leader.empty())
    count("pattern:leader", has_leader_ ? 1 : 0, doubts::pattern,
          R"(no node became the leader: no line matched "leader" without also matching the pattern of another role)");
}

void RunNotes::remark(const WorldView& world, bool needs_traffic, Remarks& remarks) {
  constexpr std::size_t lines_of_blamed = 8;
  constexpr std::size_t lines_of_others = 3;
  review_traffic(world, needs_traffic);
  review_patterns();
  std::vector<std::string_view> without_image;
  for (const auto& [node, options] : config_.own)
    if (!options.missing_image.empty()) without_image.push_back(world.name(node));
  if (!without_image.empty()) {
    const std::string reason =
        fmt::format("{} ran this machine's programs instead of a container image", fmt::join(without_image, ", "));
    writer().raise(doubts::image, reason);
    clues_.insert(reason);
  }
  for (std::size_t i = 0; i < raised_.size(); ++i) {
    const auto& [doubt, node, reason] = raised_[i];
    const auto earlier = std::ranges::count(std::span(raised_).first(i), doubt, &Raised::doubt);
    if (is_promoted(*doubt)) continue;
    // Suspicions of one name are one obligation, because their reasons differ from run to run.
    if (earlier == 0)
      writer().raise(*doubt, reason);
    else if (doubt->kind != DoubtKind::suspicion)
      count(sim::obligation_id(doubt->name, std::to_string(earlier + 1)), 0, *doubt, reason);
    else if (stance_on(*doubt, config_.stances) == Stance::open)
      warn(reason);
  }
  remarks.warnings.assign(warnings_.begin(), warnings_.end());
  remarks.clues.assign(clues_.begin(), clues_.end());
  remarks.obligations = obligations_;
  for (const auto& [node, tail] : output_) {
    std::vector<std::string> lines = tail.last(node == blamed_ ? lines_of_blamed : lines_of_others);
    if (const auto hint = hints_.find(node); hint != hints_.end()) lines.push_back(hint->second);
    if (!lines.empty()) remarks.last_lines.push_back({std::string(world.name(node)), std::move(lines)});
  }
  remarks.signature = signature_;
  if (const auto tests = failed_tests_.find(blamed_); tests != failed_tests_.end())
    remarks.failed_tests = tests->second;
}

}  // namespace orrery::programs
