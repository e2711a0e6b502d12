// Runs the executables of Antithesis test directories, in the nodes that have them. The prefix of a file's name says
// when it runs (see the manual's assertions.md). The seed chooses the template, and the order and times of the
// commands.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/jobs/orders.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

/// Declares or reaches the property that a `finally_` command runs, so that a campaign fails if it never does.
[[nodiscard]] Asserted final_check_runs(const std::string& name, bool runs);

class TestCommands {
 public:
  enum class Kind : std::uint8_t {
    first,
    parallel_driver,
    serial_driver,
    singleton_driver,
    anytime,
    eventually,
    finally
  };

  /// Translates a path that the node sees.
  using HostPath = std::function<std::string(const std::string&)>;

  /// Adds a directory of templates, or a single template. Throws OptionError if it has no test command.
  void add_directory(NodeId node, const std::string& directory, const HostPath& on_host);
  [[nodiscard]] bool empty() const { return templates_.empty(); }
  /// Call once, before any of the following.
  void choose_template(std::uint64_t seed);

  // One function for each phase. Each is called after every event, until it returns true.
  [[nodiscard]] bool run_first(Orders& orders);
  /// Returns true only once a singleton driver has ended.
  [[nodiscard]] bool drive(const WorldView& world, Duration now, Orders& orders);
  /// Waits for the commands that are running, or kills them.
  [[nodiscard]] bool wind_down(Orders& orders);
  [[nodiscard]] bool run_last(const WorldView& world, Orders& orders);

  /// When drive() starts the next command.
  [[nodiscard]] Duration next_time() const { return next_; }
  void command_ended(Ticket ticket) {
    if (const auto command = running_.extract(ticket)) outcomes_[command.mapped()->name].clear();
  }
  /// The node's processes are gone.
  void lose_commands_of(NodeId node);
  /// The names of the commands that are running.
  [[nodiscard]] std::vector<std::string> running() const;
  /// The names of the node's `finally_` commands in this run's template.
  [[nodiscard]] std::vector<std::string> final_checks_of(NodeId node) const;
  /// The commands that were due, by name. Each has the reason why it never ended, or an empty string if it did.
  [[nodiscard]] const std::map<std::string, std::string>& outcomes() const { return outcomes_; }

 private:
  struct TestCommand {
    Kind kind{};
    NodeId node;
    std::string path;
    std::string name;
  };
  using Commands = std::vector<const TestCommand*>;

  void add_template(NodeId node, const std::string& name, const std::string& directory, const HostPath& on_host);
  [[nodiscard]] Commands of_kinds(std::initializer_list<Kind> kinds) const;
  [[nodiscard]] std::size_t count_running(Kind kind) const;
  [[nodiscard]] bool may_start(const TestCommand& command) const;
  [[nodiscard]] std::size_t random_below(std::size_t count);
  void start(const TestCommand& command, Orders& orders);

  std::map<std::string, std::vector<TestCommand>> templates_;
  const std::vector<TestCommand>* chosen_ = nullptr;
  std::uint64_t seed_ = 0;
  std::uint64_t draws_ = 0;
  const TestCommand* first_ = nullptr;      // until it starts
  const TestCommand* singleton_ = nullptr;  // null if the other drivers run instead
  bool has_singleton_started_ = false;
  const TestCommand* queued_ = nullptr;  // a serial driver that waits for the parallel ones to end
  std::map<Ticket, const TestCommand*> running_;
  bool any_killed_ = false;
  std::optional<bool> waits_at_end_;
  std::optional<Commands> last_;  // those that have yet to start, last one first
  std::map<std::string, std::string> outcomes_;
  Duration next_{};
};

}  // namespace orrery::programs
