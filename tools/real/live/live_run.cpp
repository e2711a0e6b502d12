// Before a fault is injected, the node is stopped and all its events are replayed, so that its simulated replica (its
// "twin") is in the same state.
#include "tools/real/live/live_run.hpp"

#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/run/finish.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "sim/world/twins.hpp"
#include "tools/real/host/failure.hpp"
#include "tools/real/live/real_nodes.hpp"

namespace orrery::live {
namespace {

using sim::Status;

constexpr Duration longest_wait = std::chrono::milliseconds(100);
constexpr Duration between_looks = std::chrono::milliseconds(2);
constexpr Duration longest_end = std::chrono::seconds(2);
constexpr Duration longest_boot = std::chrono::seconds(60);

/// Thrown when a real process has exited but its simulated replica is still running.
class Death : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

std::uint32_t real_count(const sim::Plan& plan) {
  return static_cast<std::uint32_t>(
      std::ranges::count_if(plan.nodes, [](const sim::NodeSetup& node) { return node.kind() != "client"; }));
}

std::vector<NodeId> first_nodes(std::uint32_t count) {
  std::vector<NodeId> nodes(count);
  for (std::uint32_t node = 0; node < count; ++node) nodes[node] = {node};
  return nodes;
}

std::vector<Duration> sync_times(const Spread& sync, std::uint32_t slowness) {
  constexpr std::uint32_t quantiles = 256;
  constexpr std::uint32_t apart = (~std::uint32_t{0} / quantiles) + 1;
  std::vector<Duration> times(sync.is_fixed() ? 1 : quantiles);
  for (std::uint32_t i = 0; i < times.size(); ++i) times[i] = sync.at(i * apart + apart / 2) / 1000 * slowness;
  return times;
}

host::Conditions conditions_of(const sim::Node& twin) {
  return {sync_times(twin.sync, twin.slowness), twin.disk.stalls > 0, twin.disk.full, twin.slowness,
          twin.clock.drift_ppm()};
}

class Stage final : private sim::Twins::Reality, private host::Peers::Owner {
 public:
  Stage(const sim::Plan& plan, const std::filesystem::path& folder, LiveRun& run)
      : plan_(plan),
        run_(run),
        parts_(plan.system->bind(plan.system_setup)),
        real_(first_nodes(real_count(plan))),
        socket_(host::Address::loopback(0).listen()),
        nodes_(plan, real_count(plan), folder, host::Address::of_listener(socket_.number())),
        codec_(*plan.system, *parts_.server({0})),
        peers_(loop_, nodes_.cluster(), {real_count(plan)}, real_, codec_, *this),
        listener_(loop_, socket_.number(), [this](auto connection) { peers_.adopt(std::move(connection)); }),
        kept_(real_.size()) {
    run.processes = real_count(plan);
  }

  void begin(const std::vector<sim::Observer*>& observers);
  /// Returns false if it was interrupted.
  bool go(bool (*interrupted)());
  /// Null until the run has started.
  [[nodiscard]] sim::Twins* twins() { return twins_ ? &*twins_ : nullptr; }

 private:
  /// The proxy's state for one real node.
  struct Kept {
    host::Conditions told;
    std::optional<sim::RealEvent> start;
    Duration deadline{};        // for startup, on the steady clock
    bool is_ahead = false;      // the real node has started, but its simulated replica has not
    bool is_connected = false;  // the proxy is connected to this process, not to its predecessor
    bool may_boot = false;
    bool was_full = false;  // its disk was full at some time during this process's life
    bool stopped = false;
    bool paused = false;  // paused by a fault, not just stopped during fault injection
  };

  [[nodiscard]] Duration now() const { return std::min(host::steady_now() - zero_, plan_.duration); }
  void launch(NodeId node, host::Conditions conditions, std::vector<Message> first_records);
  [[nodiscard]] bool is_ready(NodeId node);
  void let_boot(NodeId node);
  void start_anew(NodeId node);
  [[nodiscard]] bool has_started(NodeId node);
  void wait(Duration most);
  void follow_heard();
  void take_due(Duration until);
  [[nodiscard]] bool prepare_fault(Duration until);
  void take_fault();
  void do_as_to_twin(NodeId node, const sim::NodeClock& before, std::uint32_t boot);
  void check_unexpected_exits();
  void forget(NodeId node);

  sim::RealEvent boot(NodeId node) override;
  void pass_on(const sim::Envelope& envelope) override { peers_.send(envelope.to, Message::of(envelope)); }
  void hear(NodeId peer, const Message& message) override;
  void note(NodeId peer, std::string_view what) override;

  const sim::Plan& plan_;
  LiveRun& run_;
  Parts parts_;
  std::vector<NodeId> real_;
  tools::Descriptor socket_;
  RealNodes nodes_;
  host::Codec codec_;
  host::Loop loop_;
  host::Peers peers_;
  host::Listener listener_;
  std::vector<Kept> kept_;
  std::deque<Message> unreplayed_;  // RealEvents that have not been replayed yet
  Duration zero_{};                 // the run's start, on the steady clock
  std::optional<sim::Twins> twins_;
};

void Stage::begin(const std::vector<sim::Observer*>& observers) {
  sim::WorldSetup setup = static_cast<const sim::WorldSetup&>(plan_);
  setup.parts = parts_;
  setup.choices = plan_.quiet ? std::shared_ptr<const sim::ChoiceSource>(std::make_shared<sim::Quiet>())
                              : std::make_shared<sim::Seeded>(plan_.seed);
  for (const NodeId node : real_) {
    const sim::NodeSetup& own = plan_.nodes[node.value];
    launch(node, {.syncs = sync_times(own.sync, 1000), .drift_ppm = own.drift_ppm},
           own.initial.empty() && parts_.founding ? parts_.founding(node) : own.initial);
  }
  // All nodes boot at the same time, as their simulated replicas do.
  for (const NodeId node : real_)
    while (!is_ready(node)) wait(between_looks);
  for (const NodeId node : real_) let_boot(node);
  zero_ = host::steady_now();
  std::vector<sim::RealEvent> starts;
  starts.reserve(real_.size());
  for (const NodeId node : real_) starts.push_back(boot(node));
  const std::shared_ptr<const sim::Plan> shared(std::shared_ptr<const sim::Plan>(), &plan_);  // it outlives the world
  twins_.emplace(std::move(setup), std::make_unique<sim::ScenarioDriver>(shared, false), starts,
                 static_cast<Reality&>(*this), observers);
}

void Stage::launch(NodeId node, host::Conditions conditions, std::vector<Message> first_records) {
  kept_[node.value] = {std::move(conditions), {}, host::steady_now() + longest_boot, true};
  nodes_.start(node, {std::move(first_records)});
}

void Stage::start_anew(NodeId node) {
  const sim::Node& twin = twins_->world().node(node);
  forget(node);
  if (twin.disk.appended() == Lsn{}) nodes_.wipe(node);
  launch(node, conditions_of(twin), {});
}

/// Whether the node has read its write-ahead log and is waiting to boot, or has booted.
bool Stage::is_ready(NodeId node) {
  const Kept& kept = kept_[node.value];
  const bool has_ended = nodes_.has_ended(node);
  if (has_ended) loop_.wait({});
  if (kept.start) return true;  // even if it halted at once; its simulated replica will too
  if (has_ended || host::steady_now() > kept.deadline)
    throw Death(fmt::format("the real node {} failed to start: {}", plan_.nodes[node.value].name,
                            has_ended ? nodes_.last_words(node) : "timed out waiting for it"));
  return kept.is_connected && peers_.hears(node);
}

void Stage::let_boot(NodeId node) {
  Kept& kept = kept_[node.value];
  if (std::exchange(kept.may_boot, true)) return;
  host::Conditions conditions = kept.told;
  conditions.boots_at =
      twins_ ? twins_->world().node(node).clock.wall(now()) : Wall(plan_.nodes[node.value].wall_offset);
  peers_.send(node, Message::of(std::move(conditions)));
}

bool Stage::has_started(NodeId node) {
  if (is_ready(node)) let_boot(node);
  return kept_[node.value].start.has_value();
}

sim::RealEvent Stage::boot(NodeId node) {
  Kept& kept = kept_[node.value];
  if (!kept.is_ahead) start_anew(node);
  while (!has_started(node)) wait(between_looks);
  kept.is_ahead = false;
  return *std::exchange(kept.start, std::nullopt);
}

/// Kills the process if it is still running. Events that it reported but that were not replayed are discarded.
void Stage::forget(NodeId node) {
  if (nodes_.kill(node)) ++run_.kills;
  kept_[node.value] = {};
  std::erase_if(unreplayed_, [&](const Message& each) { return each.as<sim::RealEvent>()->node == node; });
  twins_->lose_underway(node);
}

void Stage::hear(NodeId peer, const Message& message) {
  const auto* event = message.as<sim::RealEvent>();
  Kept& kept = kept_.at(peer.value);
  if (event == nullptr || !kept.may_boot) return;
  if (event->kind == EventKind::start)
    kept.start = *event;
  else
    unreplayed_.push_back(message);
}

/// The last Conditions sent to the node may have been lost with the previous connection.
void Stage::note(NodeId peer, std::string_view) {
  Kept& kept = kept_[peer.value];
  kept.is_connected = peers_.standing(peer).connected;
  if (kept.is_connected && kept.may_boot && !kept.is_ahead) peers_.send(peer, Message::of(kept.told));
}

void Stage::wait(Duration most) {
  const Duration tended = peers_.tend();
  loop_.flush();
  loop_.wait(std::min(most, tended - host::steady_now()));
}

bool Stage::go(bool (*interrupted)()) {
  const sim::World& world = twins_->world();
  while (!world.stopped()) {
    if (interrupted != nullptr && interrupted()) return false;
    const Duration until = now();
    follow_heard();
    check_unexpected_exits();
    take_due(until);
    if (until == plan_.duration) break;
    wait(std::min(std::min(twins_->next_due(), plan_.duration) - now(), longest_wait));
  }
  if (!world.stopped()) twins_->pass_time(plan_.duration);
  return true;
}

void Stage::follow_heard() {
  const auto at = [](const Message& each) { return each.as<sim::RealEvent>()->at; };
  std::ranges::stable_sort(unreplayed_, {}, at);
  const sim::World& world = twins_->world();
  for (const Message& each : std::exchange(unreplayed_, {})) {
    const sim::RealEvent& event = *each.as<sim::RealEvent>();
    if (kept_[event.node.value].is_ahead) unreplayed_.push_back(each);
    if (world.stopped() || !world.up(event.node)) continue;
    twins_->pass_time(std::min(event.at - zero_, plan_.duration));
    twins_->follow(event);
    if (!world.up(event.node)) twins_->lose_underway(event.node);
  }
}

void Stage::take_due(Duration until) {
  while (!twins_->world().stopped() && twins_->next_due() <= until) {
    run_.lateness = std::max(run_.lateness, until - twins_->next_due());
    if (!twins_->is_fault_next())
      twins_->take_next();
    else if (prepare_fault(until))
      take_fault();
  }
}

/// Stops the nodes that the next fault affects and replays their events, which may change the fault's targets. Starts
/// the nodes that it restarts, and postpones the fault until they run, so that nothing else waits for them. Returns
/// whether the fault can be injected.
bool Stage::prepare_fault(Duration until) {
  const sim::World& world = twins_->world();
  const sim::World after = twins_->after_fault();
  std::vector<NodeId> struck;
  bool all_run = true;
  for (const NodeId node : real_) {
    const sim::Node& was = world.node(node);
    const sim::Node& is = after.node(node);
    const bool is_down = was.status == Status::crashed || was.status == Status::halted;
    if (is_down && is.boot != was.boot && is.status == Status::up && is.disk.durable() >= was.disk.durable()) {
      if (!kept_[node.value].is_ahead) start_anew(node);
      all_run = all_run && has_started(node);
    }
    const bool changes = is.status != was.status || is.boot != was.boot || is.disk.full != was.disk.full;
    if (was.status == Status::up && changes && !kept_[node.value].stopped) struck.push_back(node);
  }
  if (!all_run) twins_->put_off_fault(until + between_looks);
  if (!all_run || struck.empty()) return all_run;
  for (const NodeId node : struck) {
    nodes_.stop(node);
    kept_[node.value].stopped = true;
  }
  loop_.wait({});
  follow_heard();
  return false;
}

void Stage::take_fault() {
  const sim::World& world = twins_->world();
  std::vector<std::pair<sim::NodeClock, std::uint32_t>> before;
  before.reserve(real_.size());
  for (const NodeId node : real_) before.emplace_back(world.node(node).clock, world.node(node).boot);
  twins_->take_next();
  for (const NodeId node : real_) do_as_to_twin(node, before[node.value].first, before[node.value].second);
}

void Stage::do_as_to_twin(NodeId node, const sim::NodeClock& before, std::uint32_t boot) {
  const sim::World& world = twins_->world();
  const sim::Node& twin = world.node(node);
  Kept& kept = kept_[node.value];
  if (kept.is_ahead) return;
  if (twin.status == Status::crashed) return forget(node);
  host::Conditions conditions = conditions_of(twin);
  if (twin.boot == boot) {
    conditions.monotonic_jump = twin.clock.reading(world.now()) - before.reading(world.now());
    conditions.wall_jump = twin.clock.wall(world.now()) - before.wall(world.now());
  }
  if (conditions != kept.told) peers_.send(node, Message::of(conditions));
  kept.told = conditions_of(twin);
  kept.was_full = kept.was_full || twin.disk.full;
  if (twin.status == Status::paused) {
    if (!std::exchange(kept.paused, true)) ++run_.pauses;
    if (!std::exchange(kept.stopped, true)) nodes_.stop(node);
  } else if (std::exchange(kept.stopped, false)) {
    kept.paused = false;
    loop_.flush();
    nodes_.go_on(node);
  }
}

/// On a full disk, a simulated replica halts when it appends, but a real node also halts when it flushes earlier
/// appends.
void Stage::check_unexpected_exits() {
  for (const NodeId node : real_) {
    if (twins_->world().stopped() || !twins_->world().up(node) || peers_.hears(node)) continue;
    if (kept_[node.value].was_full) {
      twins_->halt(node, "the disk is full");
      continue;
    }
    const Duration deadline = host::steady_now() + longest_end;
    while (!nodes_.has_ended(node) && host::steady_now() < deadline) wait(between_looks);
    throw Death(fmt::format("the real node {} stopped unexpectedly: {}", plan_.nodes[node.value].name,
                            nodes_.has_ended(node) ? nodes_.last_words(node) : "its connection was lost"));
  }
}

}  // namespace

std::string why_not_live(const sim::Plan& plan) {
  if (sim::backend_of(*plan.system).runs_binaries)
    return "its nodes are unmodified binaries, which already run outside the simulator";
  if (!plan.steps.empty())
    return "it has \"steps\", which real nodes cannot follow; use faults that start at a time or on a condition "
           "instead";
  if (real_count(plan) > host::nodes_max) return fmt::format("it has more than {} nodes", host::nodes_max);
  for (const sim::Action& action : plan.faults)
    if (sim::fault_kind(action.verb).is(sim::FaultKind::simulator_only))
      return fmt::format(
          R"(its fault "{}" is a {}, which can only be injected in the simulator; disable it with --set faults.{}=null)",
          action.id, scenario::verb_key(action.verb), action.id);
  for (const sim::Action& action : plan.faults)
    if (action.lose == Lose::nothing || action.lose == Lose::torn)
      return fmt::format(
          R"(its fault "{0}" has "lose": "{1}", but SIGKILL loses whole records that the node has not yet written; use --set faults.{0}.lose=unsynced)",
          action.id, name_of(action.lose));
  return {};
}

sim::Plan live_plan(sim::Plan plan) {
  plan.limit_runs(1);
  plan.questions.clear();
  return plan;
}

LiveRun run_live(const sim::Plan& plan, const std::filesystem::path& folder,
                 const std::vector<sim::Observer*>& observers, bool (*interrupted)()) {
  LiveRun run;
  Stage stage(plan, folder, run);
  sim::RunEnding ending;
  try {
    stage.begin(observers);
    ending.cut_short = ending.interrupted = !stage.go(interrupted);
  } catch (const EnsureFailure& failure) {
    ending.crash = failure.what();
  } catch (const Death& death) {
    ending.crash = death.what();
  }
  auto* const twins = stage.twins();
  if (twins != nullptr) run.followed = twins->followed();
  run.result = sim::finish_run(plan, plan.seed, twins == nullptr ? nullptr : &twins->world(), std::move(ending));
  return run;
}

}  // namespace orrery::live
