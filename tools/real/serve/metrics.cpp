// Metrics are derived in the same way for every system: each number in the node's observable state is a gauge, and each
// fact type is a counter.
#include "tools/real/serve/metrics.hpp"

#include <iterator>
#include <vector>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/raft/server.hpp"
#include "sim/trace/reading.hpp"

namespace orrery::serving {
namespace {

const raft::Server* raft_of(const host::Host& host) { return host.node().process().as<raft::Server>(); }

class MetricText {
 public:
  void begin(std::string_view name, std::string_view type, std::string_view help) {
    name_ = name;
    fmt::format_to(std::back_inserter(text_), "# HELP orrery_{0} {1}\n# TYPE orrery_{0} {2}\n", name, help, type);
  }
  /// `more`: a suffix for the name, labels, or both.
  void sample(std::string_view more, const auto& value) {
    fmt::format_to(std::back_inserter(text_), "orrery_{}{} {}\n", name_, more, value);
  }
  void counter(std::string_view name, std::string_view help, std::uint64_t value) {
    begin(name, "counter", help);
    sample("", value);
  }
  void gauge(std::string_view name, std::string_view help, const auto& value) {
    begin(name, "gauge", help);
    sample("", value);
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string name_;
  std::string text_;
};

/// Exports the top-level numbers and booleans of the observable state. Nested values, such as hashes, are not
/// quantities.
class FaceGauges final : public Visitor {
 public:
  explicit FaceGauges(MetricText& out) : out_(out) {}

  void begin_object(std::string_view) override { ++depth_; }
  void key(std::string_view name) override { key_ = name; }
  void end_object() override { --depth_; }
  void begin_list(std::uint64_t) override { ++depth_; }
  void end_list() override { --depth_; }
  void number(std::uint64_t value) override { put(value); }
  void negative(std::int64_t value) override { put(value); }
  void boolean(bool value) override { put(value ? 1 : 0); }
  void text(std::string_view) override {}
  void duration(Duration) override {}
  void ratio(Ratio) override {}
  void node(NodeId) override {}
  void enumerator(std::string_view) override {}
  void nothing() override {}

 private:
  void put(const auto& value) {
    if (depth_ == 1) out_.gauge(fmt::format("node_{}", key_), "A field of the node's observable state.", value);
  }

  MetricText& out_;
  std::string_view key_;
  int depth_ = 0;
};

}  // namespace

std::string trouble_of(const host::Host& host) {
  if (!host.has_booted()) return "it waits for the other nodes";
  const raft::Server* const server = raft_of(host);
  if (server == nullptr) return {};
  if (server->configuration().find(host.settings().self) == nullptr) return "it is no member";
  return server->state.leader == no_node ? "it knows no leader" : "";
}

std::string role_text(const host::Host& host) {
  const System& system = *host.settings().system;
  const RoleSpec* const role = trace::role_of(system, host.node().face());
  if (role == nullptr) return {};
  const std::string rank = trace::rank_value(system, host.node().face());
  std::string text = rank.empty() ? role->name : fmt::format("{} of {} {}", role->name, system.rank_field, rank);
  if (const raft::Server* server = raft_of(host))
    if (const NodeId leader = server->state.leader; leader != no_node && leader != host.settings().self)
      text += ", led by " + host.settings().setup.name_of(leader);
  return text;
}

void Metrics::count_sync(Duration took) {
  for (std::size_t bound = 0; bound < sync_bounds_us.size(); ++bound)
    if (took <= std::chrono::microseconds(sync_bounds_us.at(bound))) ++syncs_within_.at(bound);
  ++syncs_;
  sync_time_ += took;
}

std::string Metrics::sync_text() const {
  MetricText out;
  out.begin("journal_sync_seconds", "histogram", "Time to write and sync one batch of write-ahead log records.");
  for (std::size_t bound = 0; bound < sync_bounds_us.size(); ++bound)
    out.sample(fmt::format(R"(_bucket{{le="{}"}})", static_cast<double>(sync_bounds_us.at(bound)) / 1e6),
               syncs_within_.at(bound));
  out.sample(R"(_bucket{le="+Inf"})", syncs_);
  out.sample("_sum", std::chrono::duration<double>(sync_time_).count());
  out.sample("_count", syncs_);
  return out.text();
}

std::string Metrics::text(const host::Host& host, std::size_t callers) const {
  const host::Settings& settings = host.settings();
  MetricText out;
  out.gauge("healthy", "1 if /health reports ok.", trouble_of(host).empty() ? 1 : 0);
  out.begin("role", "gauge", "1 for each role that the node currently has.");
  for (const RoleSpec& role : settings.system->roles)
    out.sample(fmt::format(R"({{role="{}"}})", role.name), host.has_booted() && role.held(host.node().face()) ? 1 : 0);
  FaceGauges gauges(out);
  host.node().face().visit_with(gauges);
  if (const raft::Server* server = raft_of(host))
    if (const auto* keys = server->state.machine.state.as<keyspace::Keyspace>())
      out.gauge("keys", "Keys in this node's copy of the store.", keys->items.size());
  out.begin("peer_connected", "gauge", "1 if this node's outgoing connection to the peer is up.");
  for (NodeId peer{}; peer.value < settings.cluster.members.size(); ++peer.value)
    if (peer != settings.self)
      out.sample(fmt::format(R"({{peer="{}"}})", settings.cluster.members[peer.value].name),
                 host.peers().standing(peer).connected ? 1 : 0);
  out.gauge("callers", "Open client connections.", callers);
  out.counter("requests_total", "Client requests received.", requests_);
  out.counter("events_total", "Events handled by the node and its internal clients.", host.counts().events);
  out.counter("messages_sent_total", "Messages sent to other nodes.", host.counts().sent);
  out.counter("messages_received_total", "Messages received from other nodes.", host.counts().received);
  out.counter("journal_records_total", "Records appended to the write-ahead log.", host.counts().records);
  out.counter("journal_checkpoints_total", "Checkpoints started.", host.counts().checkpoints);
  out.begin("facts_total", "counter", "Facts emitted by the node, by type.");
  for (const FactSpec& spec : settings.system->facts) {
    const auto counted = facts_.find(spec.type->name);
    out.sample(fmt::format(R"({{fact="{}"}})", spec.type->name), counted == facts_.end() ? 0 : counted->second);
  }
  return out.text() + sync_text();
}

}  // namespace orrery::serving
