// Takes a run of programs through its phases:
//
//   setup        servers start and become ready; setup jobs run, and then the probes. Faults are postponed.
//   test         faults, drivers and suites run, until the faults have healed and the drivers have ended or time is up.
//   recovery     the probes succeed repeatedly. Without any, the recovery period passes.
//   readiness    servers become ready again.
//   final        final checks run. The run ends with them.
//
// Without probes and final checks the test lasts until the end of the run. The last two phases have one time limit.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/process/phases.hpp"
#include "tools/intercept/checks/client_answers.hpp"
#include "tools/intercept/checks/hangs.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/jobs/orders.hpp"
#include "tools/intercept/jobs/probes.hpp"
#include "tools/intercept/jobs/readiness.hpp"
#include "tools/intercept/jobs/test_commands.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

inline constexpr std::string_view jobs_finish_property = "programs.jobs_finish";

[[nodiscard]] std::string unfinished_driver_text(const WorldView& world, NodeId driver);

class Coordinator final : public Phases {
 public:
  /// The arguments must outlive it. Throws OptionError.
  Coordinator(const Config& config, ClientAnswers& answers, RunNotes& notes);

  [[nodiscard]] bool is_active() const override { return is_active_; }
  [[nodiscard]] Requests advance(const WorldView& world, const Progress& progress) override;
  [[nodiscard]] Duration next_time() const override;
  [[nodiscard]] bool is_setting_up() const override { return phase_ == Phase::setup; }
  [[nodiscard]] bool is_over() const override { return phase_ == Phase::over; }
  [[nodiscard]] std::optional<Overdue> finish(const WorldView& world, Duration now) override;
  [[nodiscard]] std::optional<Overdue> check_whole_run(const WorldView& world) override;
  /// Whether the faults have healed and the drivers have ended. Never true in a run without final checks.
  [[nodiscard]] bool is_test_over() const { return phase_ > Phase::test; }

  /// Whether probes, or a final check that was answered, show that the servers work after the load has ended.
  [[nodiscard]] bool checks_service_itself();
  [[nodiscard]] bool have_faults_started() const { return have_faults_started_; }

  /// The node's image has been loaded. Call before its command starts.
  void use_container(NodeId node, const Container& container);
  /// Call for each node with an image, before the first node boots. Throws tools::BadInput.
  void add_test_commands(NodeId node, const Places* in_image);
  [[nodiscard]] const TestCommands& tests() const { return tests_; }
  [[nodiscard]] Probes& probes() { return probes_; }
  [[nodiscard]] LoadCounter& load() { return load_; }
  /// For a node without an image: expands the placeholders of its readiness check again.
  void renew_check(NodeId node);
  /// During the faults, this is kept up to date only with a rolling restart or the option `faulty_until_ready`.
  [[nodiscard]] bool is_ready(NodeId node) const;

  /// Called when the setup is over, before the first fault.
  std::function<void()> after_setup = [] {};
  /// Called when the run ends without a violation, for checks that need all of it.
  std::function<std::optional<Overdue>()> check_at_end = [] { return std::optional<Overdue>(); };

  // --- for nodes
  /// The node has booted. Returns whether its command starts at once; otherwise it may get an order to start.
  [[nodiscard]] bool boot(NodeId node, std::uint64_t seed);
  [[nodiscard]] std::vector<Order> take_orders(NodeId node) { return orders_.take(node); }
  /// The node's main command has exited.
  void ended(NodeId node);
  /// The node's main command is being stopped or has exited, and boot() will follow.
  void will_restart(NodeId node);
  void command_ended(NodeId node, Ticket ticket, int status, const std::string& output);
  /// A program has sent Antithesis' message that the setup is complete.
  void complete_setup() { awaits_setup_message_ = false; }

  /// The drivers that did not reach their end.
  [[nodiscard]] std::vector<NodeId> unfinished_drivers() const;

 private:
  enum class Phase : std::uint8_t { setup, test, recovery, readiness, final, over };
  enum class State : std::uint8_t { waiting, running, restarting, ended, stopped };
  struct Member {
    const NodePlan* plan;
    Readiness readiness;
    State state = State::waiting;
    Hang hang{};  // of a driver that was stopped
  };

  [[nodiscard]] bool is_done(NodeId node) const;
  [[nodiscard]] bool all_done(NodeKind kind) const;
  void start_those_due(NodeKind kind);
  void poll_server(const WorldView& world, NodeId server, Duration now);
  void poll_servers(const WorldView& world, Duration now);
  void poll_recovering_servers(const WorldView& world, Duration now);
  [[nodiscard]] bool run_setup(const WorldView& world, Duration now);
  [[nodiscard]] bool run_test(const WorldView& world, const Progress& progress);
  void begin_recovery(const WorldView& world, Duration now);
  [[nodiscard]] bool run_recovery(const WorldView& world, const Progress& progress);
  [[nodiscard]] bool wind_down_tests(const WorldView& world);
  [[nodiscard]] bool run_readiness(const WorldView& world, Duration now);
  /// Whether the final checks go on waiting for a server that is not ready.
  [[nodiscard]] bool awaits_server(const WorldView& world, NodeId server, Duration now);
  [[nodiscard]] bool run_final(const WorldView& world);
  [[nodiscard]] std::optional<Overdue> overdue_probe();
  /// What keeps the current phase from ending.
  [[nodiscard]] Overdue overdue(const WorldView& world, Duration now);
  /// Makes the hang the failure's signature, and returns its description.
  [[nodiscard]] std::string blame(const WorldView& world, NodeId job, const Hang& hang);

  const Config& config_;
  ClientAnswers& answers_;
  RunNotes& notes_;
  std::map<NodeId, Member> members_;
  TestCommands tests_;
  LoadCounter load_{config_};
  Probes probes_{config_, load_, notes_};
  Orders orders_;
  std::optional<Overdue> unanswered_;  // a driver that was stopped before it ever got an answer
  Phase phase_ = Phase::setup;
  bool is_active_ = false;
  bool has_final_ = false;
  bool has_rolling_restart_ = false;
  bool have_faults_started_ = false;
  bool has_seed_ = false;
  bool awaits_setup_message_ = false;
  Duration deadline_ = Duration::max();   // of the probes, and then of the final checks
  Duration next_poll_ = Duration::max();  // when a phase has something to do
};

}  // namespace orrery::programs
