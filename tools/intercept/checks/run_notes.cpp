// Only data counts as talking: nodes that try to connect in vain exchange packets too.
#include "tools/intercept/checks/run_notes.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/intercept/linux/net/segment.hpp"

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

void RunNotes::end_operation(NodeId client, bool has_succeeded) {
  if (has_succeeded)
    succeeded_.insert(open_operations_[client]);
  else
    ++failures_[open_operations_[client]];
}

void RunNotes::warn_of_failed_operations(Remarks& remarks) const {
  constexpr std::uint64_t failures_min = 3;
  if (failures_.empty() || talked_.empty()) return;
  const auto warn_of = [&](std::string_view what) {
    remarks.warnings.push_back(
        fmt::format("no {} of the built-in clients succeeded; --diagram shows the replies", what));
  };
  if (succeeded_.empty()) return warn_of("operation");
  for (const auto& [verb, count] : failures_)
    if (count >= failures_min && !succeeded_.contains(verb)) warn_of(verb);
}

void RunNotes::warn_of_silence(const WorldView& world, Remarks& remarks) const {
  constexpr std::string_view advice = "so network faults tested nothing; check the addresses and ports in the log";
  if (world.node_count() < 2) return;
  if (talked_.empty()) return remarks.warnings.push_back(fmt::format("the nodes exchanged no data, {}", advice));
  std::vector<std::string_view> silent;
  for (const auto& [node, plan] : config_.plans) {
    const bool has_talked =
        std::ranges::any_of(talked_, [id = node](const auto& each) { return each.first == id || each.second == id; });
    if (!has_talked && (plan.kind == NodeKind::server || plan.kind == NodeKind::driver))
      silent.push_back(world.name(node));
  }
  if (!silent.empty())
    remarks.warnings.push_back(fmt::format("{} exchanged no data with any other node", fmt::join(silent, ", ")));
  const auto is_server = [&](NodeId node) { return std::ranges::count(config_.servers, node) != 0; };
  const bool is_cluster = config_.servers.size() > 1 && !config_.options.leader.empty();
  if (is_cluster &&
      std::ranges::none_of(talked_, [&](const auto& each) { return is_server(each.first) && is_server(each.second); }))
    remarks.warnings.emplace_back("the servers exchanged no data with each other, so they did not form a cluster");
}

void RunNotes::remark(const WorldView& world, Remarks& remarks) const {
  constexpr std::size_t lines_of_blamed = 8;
  constexpr std::size_t lines_of_others = 3;
  remarks.warnings.assign(warnings_.begin(), warnings_.end());
  warn_of_silence(world, remarks);
  warn_of_failed_operations(remarks);
  std::vector<std::string_view> without_image;
  for (const auto& [node, options] : config_.own)
    if (!options.missing_image.empty()) without_image.push_back(world.name(node));
  if (!without_image.empty())
    remarks.warnings.push_back(
        fmt::format("{} ran this machine's programs instead of a container image", fmt::join(without_image, ", ")));
  if (output_.empty() && !config_.options.facts.empty())
    remarks.warnings.emplace_back(
        R"(no program printed anything, so the patterns in "facts" checked nothing; a check that has to finish belongs in "final")");
  if (!has_leader_ && !config_.options.leader.empty())
    remarks.warnings.emplace_back(R"(no node became the leader: of the role patterns, no line matched only "leader")");
  for (const auto& [node, tail] : output_) {
    std::vector<std::string> lines = tail.last(node == blamed_ ? lines_of_blamed : lines_of_others);
    if (const auto hint = hints_.find(node); hint != hints_.end()) lines.push_back(hint->second);
    if (!lines.empty()) remarks.last_lines.push_back({std::string(world.name(node)), std::move(lines)});
  }
  remarks.signature = signature_;
}

}  // namespace orrery::programs
