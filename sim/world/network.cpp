// The network: overlays, rules and bandwidth.
#include "sim/world/network.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/process/ensure.hpp"

namespace orrery::sim {
namespace {

/// Whether the change would have brought this fate about on a link that is otherwise `usual`.
bool causes_fate(const LinkChange& change, const LinkParameters& usual, LinkFate fate) {
  const LinkParameters own = changed(usual, change);
  switch (fate) {
    case LinkFate::cut:
      return change.cut || (own.loss == billion && usual.loss < billion);
    case LinkFate::lost:
      return own.loss > usual.loss;
    case LinkFate::corrupted:
      return own.corrupt > usual.corrupt;
    case LinkFate::overflowed:
      return own.queue != usual.queue || own.bandwidth != usual.bandwidth;
    case LinkFate::duplicated:
      return own.duplicate > usual.duplicate;
    case LinkFate::reordered:
      return own.reorder > usual.reorder;
    case LinkFate::timed:
      return own.latency != usual.latency || own.bandwidth != usual.bandwidth;
  }
  return false;
}

}  // namespace

LinkParameters changed(LinkParameters parameters, const LinkChange& change) {
  const auto take = [](auto& into, const auto& from) {
    if (from) into = *from;
  };
  take(parameters.latency, change.latency);
  take(parameters.loss, change.loss);
  take(parameters.duplicate, change.duplicate);
  take(parameters.reorder, change.reorder);
  take(parameters.corrupt, change.corrupt);
  take(parameters.bandwidth, change.bandwidth);
  take(parameters.queue, change.queue);
  take(parameters.ordered, change.ordered);
  parameters.cut = parameters.cut || change.cut;
  return parameters;
}

Network::Network(std::uint32_t nodes, LinkParameters standard)
    : nodes_(nodes), base_(std::size_t{nodes} * nodes, standard) {
  const LinkParameters own{Spread::fixed(Duration(0))};  // a message to oneself takes no time and no harm
  for (std::uint32_t i = 0; i < nodes; ++i) base_[index({{i}, {i}})] = own;
  rebuild();
}

std::uint16_t Network::class_for(const LinkParameters& parameters) {
  const auto found = std::find(classes_.begin(), classes_.end(), parameters);
  if (found != classes_.end()) return static_cast<std::uint16_t>(found - classes_.begin());
  ENSURE(classes_.size() < 0xffff);
  classes_.push_back(parameters);
  return static_cast<std::uint16_t>(classes_.size() - 1);
}

void Network::rebuild() {
  std::vector<LinkParameters> now = base_;
  for (const Overlay& overlay : overlays_)
    for (const Link link : overlay.links)
      if (link.from != link.to) now[index(link)] = changed(now[index(link)], overlay.change);
  classes_.clear();
  class_of_.resize(now.size());
  bool limited = false;
  bool ordered = false;
  for (std::size_t i = 0; i < now.size(); ++i) {
    class_of_[i] = class_for(now[i]);
    limited = limited || now[i].bandwidth > 0;
    ordered = ordered || now[i].ordered;
  }
  if (limited && busy_until_.empty()) busy_until_.resize(now.size());
  if (ordered) connections_.begin(now.size());
  update_awaits_hit();
}

void Network::update_awaits_hit() {
  awaits_hit_ =
      std::ranges::any_of(overlays_, [this](const Overlay& each) { return each.owner && !has_hit(*each.owner); });
}

void Network::note_fate(Link link, LinkFate fate) {
  if (link.from == link.to) return;
  for (const Overlay& each : overlays_) {
    if (!each.owner || has_hit(*each.owner) || !causes_fate(each.change, base_[index(link)], fate)) continue;
    if (std::ranges::count(each.links, link) == 0) continue;
    hit_by_.push_back(*each.owner);
    update_awaits_hit();
  }
}

bool Network::is_blocked(NodeId from, NodeId to) const {
  const LinkParameters& now = link(from, to);
  const std::size_t place = index({from, to});
  if (now.cut || (now.loss == billion && base_[place].loss < billion)) return true;
  return std::any_of(rules_.begin(), rules_.end(), [&](const MessageRule& rule) {
    const bool stops = rule.verb == RuleVerb::drop || rule.verb == RuleVerb::hold;
    const bool all = !rule.matches && rule.first == 1 && rule.last == ~std::uint64_t{0} && rule.share == billion;
    return stops && all && (rule.links.empty() || rule.links[place]);
  });
}

void Network::configure(std::span<const Link> links, const LinkChange& change) {
  for (const Link link : links)
    if (link.from != link.to) base_[index(link)] = changed(base_[index(link)], change);
  rebuild();
}

std::uint64_t Network::lay(std::vector<Link> links, const LinkChange& change, std::optional<std::uint32_t> owner) {
  overlays_.push_back({next_id_, std::move(links), change, owner});
  rebuild();
  return next_id_++;
}

void Network::lift(std::uint64_t overlay) {
  std::erase_if(overlays_, [&](const Overlay& each) { return each.id == overlay; });
  rebuild();
}

std::uint64_t Network::add_rule(MessageRule rule) {
  rule.id = next_id_++;
  rules_.push_back(std::move(rule));
  return rules_.back().id;
}
void Network::remove_rule(std::uint64_t id) {
  std::erase_if(rules_, [&](const MessageRule& rule) { return rule.id == id; });
}
const MessageRule* Network::rule(std::uint64_t id) const {
  const auto found = std::find_if(rules_.begin(), rules_.end(), [&](const MessageRule& rule) { return rule.id == id; });
  return found == rules_.end() ? nullptr : &*found;
}

std::vector<HeldMessage> Network::release(std::uint64_t rule) {
  std::vector<HeldMessage> released;
  std::erase_if(held_, [&](HeldMessage& held) {
    if (held.rule != rule) return false;
    released.push_back(std::move(held));
    return true;
  });
  return released;
}

std::optional<Duration> Network::transfer(NodeId from, NodeId to, std::uint64_t bytes, Duration now) {
  const LinkParameters& parameters = link(from, to);
  if (parameters.bandwidth == 0) return now;
  Duration& busy_until = busy_until_[index({from, to})];
  const Duration begin = std::max(busy_until, now);
  const auto waiting = static_cast<std::uint64_t>((begin - now).count()) / 1000 * parameters.bandwidth / 1'000'000;
  if (parameters.queue > 0 && waiting + bytes > parameters.queue) return std::nullopt;
  busy_until = begin + Duration(static_cast<std::int64_t>(bytes * billion / parameters.bandwidth));
  return busy_until;
}

}  // namespace orrery::sim
