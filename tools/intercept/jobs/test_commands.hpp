// Runs the executables of Antithesis test directories, in the nodes that have them. The prefix of a file's name says
// when it runs (see the manual's assertions.md). The seed chooses the template, and the order and times of the
// commands.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/jobs/orders.hpp"

namespace orrery::programs {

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

  /// Adds a directory of templates, or a single template. Throws OptionError if it has no test command.
  void add_directory(NodeId node, const std::string& directory);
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
  void command_ended(Ticket ticket) { running_.erase(ticket); }
  /// The node's processes are gone.
  void lose_commands_of(NodeId node);
  /// The names of the commands that are running.
  [[nodiscard]] std::vector<std::string> running() const;

 private:
  struct TestCommand {
    Kind kind{};
    NodeId node;
    std::string path;
    std::string name;
  };
  using Commands = std::vector<const TestCommand*>;

  void add_template(NodeId node, const std::string& name, const std::string& directory);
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
  Duration next_{};
};

}  // namespace orrery::programs
