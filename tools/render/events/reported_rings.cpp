// All keys are counted, but only the first ones and those that a violation cites are listed.
#include "tools/render/events/reported_rings.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/trace/json_value.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

using MemberWeights = std::map<std::string, double>;

/// "d joins, c leaves"; empty if the members and their weights are the same.
std::string membership_change_text(const MemberWeights& before, const MemberWeights& after) {
  constexpr std::size_t listed_max = 3;
  std::vector<std::string> changes;
  for (const auto& [member, weight] : after)
    if (!before.contains(member))
      changes.push_back(member + " joins");
    else if (before.at(member) != weight)
      changes.push_back(fmt::format("{} gets weight {}", member, weight));
  for (const auto& [member, weight] : before)
    if (!after.contains(member)) changes.push_back(member + " leaves");
  return changes.size() <= listed_max ? joined(changes) : fmt::format("{} members change", changes.size());
}

}  // namespace

void ReportedRings::add(const TraceRecord& origin, const nlohmann::ordered_json& record) {
  Ring& ring = rings_[origin.node.value()];
  const MemberWeights old_weights = std::exchange(ring.weights, {});
  for (const auto& member : record.at("members")) ring.weights[member.at(0)] = member.at(1);
  if (!record.at("bits").is_null()) ring.bits = std::clamp<std::uint64_t>(record.at("bits"), 1, 64);
  if (!record.at("points").is_null()) ring.points.clear();
  for (const auto& point : record.at("points")) ring.points[point.at("position")] = point.at("member");
  for (const auto& position : record.at("positions")) ring.positions[position.at(0)] = position.at(1);
  if (ring.weights.empty()) ring = {.epoch = ring.epoch, .bits = ring.bits};
  const std::size_t old_key_count = ring.owners.size();
  const std::uint64_t moved = assign_keys(ring, record.at("owners"));
  if (!trace_.header.ring) trace_.header.ring = TraceRing{std::string(ring_fact), {}};

  const std::string& node = trace_.header.nodes[origin.node.value()].name;
  const bool is_first = ring.epoch++ == 0;
  std::string change = is_first ? "" : membership_change_text(old_weights, ring.weights);
  FactObserved fact{
      std::string(ring_fact), {}, {}, change.empty() && moved == 0 ? Significance::routine : Significance::decision};
  if (change.empty() && !is_first)
    change = ring.owners.size() > old_key_count ? "keys are added" : "the members stay the same";
  fact.summary = is_first ? fmt::format("{}'s ring has {}", node, counted(ring.weights.size(), "member"))
                          : fmt::format("in {}'s ring, {}: {} of {} move", node, change, moved,
                                        counted(ring.owners.size(), "key"));
  if (fact.significance != Significance::routine) fact.label = change;
  nlohmann::ordered_json body = body_of(ring);
  body["change"] = change;
  if (!is_first) body["moved"] = moved;
  fact.body.text() = trace::line_of(body);
  append_like(trace_, origin, std::move(fact));
}

std::uint64_t ReportedRings::assign_keys(Ring& ring, const nlohmann::ordered_json& owners) {
  constexpr std::size_t sample_max = 200;
  std::uint64_t moved = 0;
  for (const auto& pair : owners) {
    const std::string owner = pair.at(1);
    const auto [entry, is_new] = ring.owners.try_emplace(pair.at(0), owner);
    if (sample_.size() < sample_max) sample_.insert(entry->first);
    ++ring.loads[owner];
    if (is_new) continue;
    if (--ring.loads[entry->second] == 0) ring.loads.erase(entry->second);
    if (std::exchange(entry->second, owner) != owner) ++moved;
  }
  return moved;
}

nlohmann::ordered_json ReportedRings::body_of(const Ring& ring) const {
  using Json = nlohmann::ordered_json;
  const auto scaled = [&](std::uint64_t position) { return position << (64 - ring.bits); };
  std::map<std::uint64_t, std::string> owner_by_end;
  for (const auto& [position, member] : ring.points) owner_by_end[scaled(position)] = member;
  Json arcs = Json::array();
  for (const auto& [end, member] : owner_by_end) arcs.push_back({{"end", end}, {"owner", member}, {"label", member}});

  Json keys = Json::array();
  for (const std::string& key : sample_) {
    if (!ring.owners.contains(key)) continue;
    keys.push_back({{"name", key}, {"owner", ring.owners.at(key)}});
    if (ring.positions.contains(key)) keys.back()["at"] = scaled(ring.positions.at(key));
  }

  std::map<std::string, std::uint64_t> counts = ring.loads;
  for (const auto& [member, weight] : ring.weights) counts.try_emplace(member);
  for (const auto& [end, member] : owner_by_end) counts.try_emplace(member);
  Json loads = Json::array();
  for (const auto& [member, count] : counts) loads.push_back({{"node", member}, {"keys", count}});

  std::string about = counted(ring.weights.size(), "member");
  if (!ring.points.empty()) about += " with " + counted(ring.points.size(), "point");
  return {{"epoch", ring.epoch}, {"about", about}, {"point", "point"},
          {"arcs", arcs},        {"keys", keys},   {"loads", loads}};
}

}  // namespace orrery::diagrams
