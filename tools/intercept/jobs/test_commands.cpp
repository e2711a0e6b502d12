// Files with other names, such as those that begin with `helper_`, are not commands.
#include "tools/intercept/jobs/test_commands.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/options.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/linux/scheduler/random_draws.hpp"

namespace orrery::programs {
namespace {

/// By TestCommands::Kind.
constexpr std::array<std::string_view, 7> command_prefixes{
    "first_", "parallel_driver_", "serial_driver_", "singleton_driver_", "anytime_", "eventually_", "finally_"};
constexpr std::size_t parallel_drivers_max = 4;
constexpr std::size_t launch_gap_max_ms = 200;

std::vector<std::filesystem::path> sorted_entries(const std::string& directory, const TestCommands::HostPath& on_host) {
  std::error_code failed;
  std::vector<std::filesystem::path> entries;
  for (const auto& each : std::filesystem::directory_iterator(on_host(directory), failed))
    entries.push_back(directory / each.path().filename());
  if (failed) throw OptionError("test_commands", fmt::format("{}: {}", directory, failed.message()));
  std::ranges::sort(entries);
  return entries;
}

}  // namespace

void TestCommands::add_template(NodeId node, const std::string& name, const std::string& directory,
                                const HostPath& on_host) {
  for (const std::filesystem::path& path : sorted_entries(directory, on_host)) {
    const std::string file = path.filename();
    const auto* const prefix =
        std::ranges::find_if(command_prefixes, [&](auto each) { return file.starts_with(each); });
    if (prefix == command_prefixes.end() || std::filesystem::is_directory(on_host(path))) continue;
    if (access(on_host(path).c_str(), X_OK) != 0)
      throw OptionError("test_commands", fmt::format("{}: expected an executable file; use chmod +x", path.string()));
    templates_[name].push_back({static_cast<Kind>(prefix - command_prefixes.begin()), node, path, file});
  }
}

void TestCommands::add_directory(NodeId node, const std::string& directory, const HostPath& on_host) {
  add_template(node, "", directory, on_host);
  for (const std::filesystem::path& path : sorted_entries(directory, on_host))
    if (std::filesystem::is_directory(on_host(path)) && !path.filename().string().starts_with("helper_"))
      add_template(node, path.filename(), path, on_host);
  for (const auto& [name, commands] : templates_)
    if (commands.back().node == node) return;
  throw OptionError("test_commands",
                    fmt::format("{}: expected files whose names begin with {}, here or in subdirectories", directory,
                                fmt::join(command_prefixes, ", ")));
}

std::size_t TestCommands::random_below(std::size_t count) { return random_draw(seed_, ++draws_) % count; }

TestCommands::Commands TestCommands::of_kinds(std::initializer_list<Kind> kinds) const {
  Commands found;
  for (const Kind kind : kinds)
    for (const TestCommand& command : *chosen_)
      if (command.kind == kind) found.push_back(&command);
  return found;
}

void TestCommands::choose_template(std::uint64_t seed) {
  seed_ = seed;
  chosen_ = &std::next(templates_.begin(), static_cast<std::ptrdiff_t>(random_below(templates_.size())))->second;
  if (const Commands first = of_kinds({Kind::first}); !first.empty()) first_ = first[random_below(first.size())];
  const Commands singletons = of_kinds({Kind::singleton_driver});
  if (!singletons.empty() && (of_kinds({Kind::parallel_driver, Kind::serial_driver}).empty() || random_below(2) == 0))
    singleton_ = singletons[random_below(singletons.size())];
}

void TestCommands::start(const TestCommand& command, Orders& orders) {
  running_[orders.run(command.node, Order::Kind::run_test, "exec " + tools::shell_word(command.path), command.name)] =
      &command;
}

bool TestCommands::run_first(Orders& orders) {
  if (first_ != nullptr) start(*std::exchange(first_, nullptr), orders);
  return running_.empty();
}

std::size_t TestCommands::count_running(Kind kind) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(running_, [kind](const auto& each) { return each.second->kind == kind; }));
}

bool TestCommands::may_start(const TestCommand& command) const {
  if (command.kind == Kind::anytime) return count_running(Kind::anytime) == 0;
  const std::size_t parallel_max = command.kind == Kind::parallel_driver ? parallel_drivers_max : 1;
  return count_running(Kind::serial_driver) == 0 && count_running(Kind::parallel_driver) < parallel_max;
}

bool TestCommands::drive(const WorldView& world, Duration now, Orders& orders) {
  if (singleton_ != nullptr && !has_singleton_started_ && world.up(singleton_->node)) {
    has_singleton_started_ = true;
    start(*singleton_, orders);
  }
  if (has_singleton_started_ && count_running(Kind::singleton_driver) == 0) {
    next_ = Duration::max();
    return true;
  }
  if (now < next_) return false;
  next_ = now + std::chrono::milliseconds(1 + random_below(launch_gap_max_ms));
  const Commands candidates = singleton_ != nullptr
                                  ? of_kinds({Kind::anytime})
                                  : of_kinds({Kind::parallel_driver, Kind::serial_driver, Kind::anytime});
  if (candidates.empty()) return false;
  const TestCommand& command =
      queued_ != nullptr ? *std::exchange(queued_, nullptr) : *candidates[random_below(candidates.size())];
  if (!world.up(command.node)) return false;
  if (may_start(command))
    start(command, orders);
  else if (command.kind == Kind::serial_driver && count_running(Kind::serial_driver) == 0)
    queued_ = &command;
  return false;
}

bool TestCommands::wind_down(Orders& orders) {
  if (!waits_at_end_)
    waits_at_end_ = !any_killed_ && !of_kinds({Kind::finally}).empty() &&
                    (of_kinds({Kind::eventually}).empty() || random_below(2) == 0);
  if (*waits_at_end_) return running_.empty();
  for (const auto& [ticket, command] : std::exchange(running_, {})) {
    orders.add(command->node, {Order::Kind::kill_command, ticket});
    outcomes_.try_emplace(command->name, command->name + " was killed before it had ended once");
    any_killed_ = true;
  }
  return true;
}

bool TestCommands::run_last(const WorldView& world, Orders& orders) {
  if (!last_) {
    last_ = any_killed_ ? of_kinds({Kind::eventually}) : of_kinds({Kind::finally, Kind::eventually});
    std::ranges::reverse(*last_);
    if (last_->empty())
      for (const TestCommand* check : of_kinds({Kind::finally}))
        outcomes_.try_emplace(check->name, check->name + " did not run, because another test command was killed");
  }
  if (running_.empty() && !last_->empty() && world.up(last_->back()->node)) {
    start(*last_->back(), orders);
    last_->pop_back();
  }
  return running_.empty() && last_->empty();
}

void TestCommands::lose_commands_of(NodeId node) {
  if (std::erase_if(running_, [node](const auto& each) { return each.second->node == node; }) > 0) any_killed_ = true;
}

std::vector<std::string> TestCommands::running() const {
  std::vector<std::string> names;
  names.reserve(running_.size());
  for (const auto& [ticket, command] : running_) names.push_back(command->name);
  return names;
}

std::vector<std::string> TestCommands::final_checks_of(NodeId node) const {
  std::vector<std::string> names;
  for (const TestCommand* check : chosen_ == nullptr ? Commands() : of_kinds({Kind::finally}))
    if (check->node == node) names.push_back(check->name);
  return names;
}

Asserted final_check_runs(const std::string& name, bool runs) {
  return {Asserted::Kind::reachable, "the final check " + name, runs, runs};
}

}  // namespace orrery::programs
