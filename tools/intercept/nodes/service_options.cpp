// Signals are written as in a Dockerfile: SIGQUIT, QUIT, 3 or SIGRTMIN+3.
#include "tools/intercept/nodes/service_options.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstring>
#include <optional>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/intercept/linux/scheduler/clock.hpp"

namespace orrery::programs {
namespace {

std::optional<int> signal_called(std::string_view text) {
  if (text.starts_with("SIG")) text.remove_prefix(3);
  for (int signal = 1; signal < NSIG; ++signal) {
    const char* const name = sigabbrev_np(signal);
    const bool is_meant = text == std::to_string(signal) || (name != nullptr && text == name) ||
                          (signal >= SIGRTMIN && text == fmt::format("RTMIN+{}", signal - SIGRTMIN));
    if (is_meant) return signal;
  }
  return std::nullopt;
}

std::vector<std::string> aliases_in(std::string_view list) {
  std::vector<std::string> names;
  for (const std::string_view name : sim::parts_of(list, ','))
    if (!tools::trimmed(name).empty()) names.emplace_back(tools::trimmed(name));
  return names;
}

void check_host_name(const char* option, const std::string& name) {
  constexpr std::size_t size_max = 253;
  constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
  if (name.size() > size_max || name.find_first_not_of(letters) != std::string::npos)
    throw OptionError(option, fmt::format("expected a host name of letters, digits, -, _ and ., found \"{}\"", name));
}

}  // namespace

void check_service_options(const Config& config, NodeId node) {
  constexpr std::size_t host_name_max = 64;
  const Options& options = config.own.at(node);
  check_host_name("hostname", options.hostname);
  if (options.hostname.size() > host_name_max) throw OptionError("hostname", "expected at most 64 characters");
  for (const std::string& alias : aliases_in(config.plans.at(node).aliases)) check_host_name("aliases", alias);
  for (const auto& [name, value] : options.environment)
    if (name.empty() || name.contains('='))
      throw OptionError("environment", fmt::format("expected the name of a variable, found \"{}\"", name));
  if (!options.stop_signal.empty() && !signal_called(options.stop_signal))
    throw OptionError("stop_signal",
                      fmt::format("expected a signal such as SIGINT, found \"{}\"", options.stop_signal));
  static_cast<void>(start_time_of(config, node));
}

Duration start_time_of(const Config& config, NodeId node) {
  constexpr unsigned first_year = 2024;  // the host's files have the time first_day, which must not be in the future
  constexpr unsigned last_year = 2200;   // 64-bit nanoseconds end in 2262
  const std::string& text = config.own.at(node).start_date;
  if (text.empty()) return first_day;
  const std::vector<std::string_view> parts = sim::parts_of(text, '-');
  const auto part = [&](std::size_t index, std::size_t digits) {
    const bool has_form = parts.size() == 3 && parts[index].size() == digits;
    return has_form ? sim::number_in<unsigned>(parts[index]).value_or(0) : 0;
  };
  const unsigned year = part(0, 4);
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)), std::chrono::month(part(1, 2)),
                                         std::chrono::day(part(2, 2))};
  if (!date.ok() || year < first_year || year > last_year)
    throw OptionError("start_date", fmt::format("expected a date from {}-01-01 to {}-12-31, found \"{}\"", first_year,
                                                last_year, text));
  return std::chrono::sys_days(date).time_since_epoch();
}

std::vector<HostAlias> host_aliases(const Config& config) {
  std::vector<HostAlias> aliases;
  for (const auto& [node, plan] : config.plans) {
    std::vector<std::string> names = aliases_in(config.own.at(node).hostname + "," + plan.aliases);
    for (auto name = names.begin(); name != names.end(); ++name)
      if (*name != config.names[node.value] && std::find(names.begin(), name, *name) == name)
        aliases.push_back({*name, node});
  }
  return aliases;
}

int stop_signal_of(const Config& config, NodeId node) {
  std::string name = config.own.at(node).stop_signal;
  if (const auto found = config.containers.find(node); name.empty() && found != config.containers.end())
    name = found->second->image->config.stop_signal;
  if (name.empty()) return SIGTERM;
  if (const std::optional<int> signal = signal_called(name)) return *signal;
  throw tools::BadInput(fmt::format(R"({}: its image has the unknown stop signal "{}"; set "stop_signal")",
                                    config.names[node.value], name));
}

void blame_missing_image(const Config& config, NodeId node, std::string_view failure) {
  const std::string& command = config.own.at(node).missing_image;
  if (command.empty()) return;
  throw tools::BadInput(
      fmt::format("{} does not start without its image: {}\nInstall what it needs, or get the image and import the "
                  "project again with --image SERVICE=ARCHIVE:\n  {}",
                  config.names[node.value], failure, command));
}

}  // namespace orrery::programs
