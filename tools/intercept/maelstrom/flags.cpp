// A test has three phases: the workload under faults, a recovery period, and one final operation at each node.
#include "tools/intercept/maelstrom/flags.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/intercept/maelstrom/options.hpp"

namespace orrery::maelstrom {
namespace {

using Json = nlohmann::ordered_json;
using std::chrono::milliseconds;
using std::chrono::seconds;
using tools::BadInput;

constexpr std::uint64_t most_nodes = 200;
constexpr std::uint64_t most_clients = 1000;
constexpr Duration to_recover = seconds(10);

template <class Words>
std::size_t place_among(const char* flag, const std::string& word, const Words& known) {
  const std::vector<std::string> words(known.begin(), known.end());
  const auto found = std::ranges::find(words, word);
  if (found != words.end()) return static_cast<std::size_t>(found - words.begin());
  const std::optional<std::string> near = sim::nearest(word, words);
  throw BadInput(fmt::format("{}: expected one of {}, found \"{}\"{}", flag, fmt::join(words, ", "), word,
                             near ? fmt::format("; did you mean {}?", *near) : ""));
}

double number_in(const char* flag, std::string_view text, double least, double most) {
  const auto number = sim::number_in<double>(text);
  if (number && *number >= least && *number <= most) return *number;
  throw BadInput(fmt::format("{}: expected a number from {} to {}, found \"{}\"", flag, least, most, text));
}

std::uint64_t count_in(const char* flag, std::uint64_t count, std::uint64_t least, std::uint64_t most) {
  if (count < least || count > most)
    throw BadInput(fmt::format("{}: expected a number from {} to {}, found {}", flag, least, most, count));
  return count;
}

Duration seconds_in(const char* flag, const std::string& text) {
  return milliseconds(std::llround(1000 * number_in(flag, text, 0.1, 86'400)));
}

std::string command_of(const Flags& flags) {
  namespace fs = std::filesystem;
  std::error_code failed;
  if (!fs::is_regular_file(flags.bin, failed)) {
    const std::string near = tools::nearest_file(flags.bin);
    throw BadInput(fmt::format("--bin: {} is not a file{}", flags.bin,
                               near.empty() ? "" : fmt::format("; did you mean {}?", near)));
  }
  if (access(flags.bin.c_str(), X_OK) != 0)
    throw BadInput(fmt::format("--bin: {0} is not executable; run chmod +x {0}", tools::shell_word(flags.bin)));
  std::string command = tools::shell_word(flags.bin.contains('/') ? flags.bin : "./" + flags.bin);
  for (const std::string& argument : flags.arguments) command += " " + tools::shell_word(argument);
  return command;
}

std::vector<std::string> nodes_of(const Flags& flags) {
  if (!flags.node_count)
    return flags.nodes.empty() ? std::vector<std::string>{"n1", "n2", "n3", "n4", "n5"} : flags.nodes;
  std::vector<std::string> names(count_in("--node-count", *flags.node_count, 1, most_nodes));
  for (std::size_t i = 0; i < names.size(); ++i) names[i] = fmt::format("n{}", i);
  return names;
}

/// Parses the concurrency: a count such as `10`, or `2n` for twice the number of nodes.
std::uint64_t clients_of(std::string_view concurrency, std::uint64_t nodes) {
  const bool per_node = concurrency.ends_with('n');
  if (per_node) concurrency.remove_suffix(1);
  const auto count = static_cast<std::uint64_t>(number_in("--concurrency", concurrency, 1, most_clients));
  return count_in("--concurrency", per_node ? count * nodes : count, 1, most_clients);
}

Json system_of(const Flags& flags, Workload workload, Duration latency) {
  Json system{
      {"kind", "maelstrom"}, {"nodes", nodes_of(flags)}, {"workload", flags.workload}, {"command", command_of(flags)}};
  if (!flags.topology.empty())
    system["topology"] = enum_names<Topology>.at(place_among("--topology", flags.topology, enum_names<Topology>));
  if (!flags.availability.empty())
    system["availability"] =
        flags.availability == "total" ? 1 : number_in("--availability (or total)", flags.availability, 0, 1);
  if (!flags.consistency_models.empty()) {
    std::vector<std::string_view> known;
    known.reserve(isolation::models.size());
    for (const isolation::NamedModel& each : isolation::models) known.emplace_back(each.name);
    for (const std::string_view part : sim::parts_of(flags.consistency_models, ','))
      if (const std::string name(sim::trimmed(part, " ")); !isolation::model_named(name))
        static_cast<void>(place_among("--consistency-models", name, known));
    system["consistency_models"] = flags.consistency_models;
  }
  if (flags.max_txn_length) system["max_txn_length"] = count_in("--max-txn-length", *flags.max_txn_length, 1, 100);
  if (flags.max_writes_per_key)
    system["max_writes_per_key"] = count_in("--max-writes-per-key", *flags.max_writes_per_key, 1, 1'000'000);
  if (workload == Workload::lin_kv && 10 * latency > seconds(1)) system["timeout"] = print_duration(10 * latency);
  return system;
}

/// Clients are colocated with their nodes. Every message has some latency, because Maelstrom needs time to forward it.
Json network_of(const Flags& flags, Duration latency) {
  const auto after = [](Duration time) {
    using std::chrono::microseconds;
    return fmt::format("{}..{}", print_duration(time + microseconds(100)), print_duration(time + microseconds(500)));
  };
  const std::array<std::string, 3> spreads{after(latency), "0s.." + print_duration(2 * latency),
                                           fmt::format("exp({})", print_duration(latency))};
  const std::size_t kind =
      place_among("--latency-dist", flags.latency_dist, std::array{"constant", "uniform", "exponential"});
  const bool is_constant = kind == 0 || latency == Duration(0);
  Json network{{"latency", spreads.at(is_constant ? 0 : kind)}};
  if (is_constant) network["ordered"] = true;
  if (latency > Duration(0)) network["links"].push_back({{"link", "clients<->all"}, {"latency", after(Duration(0))}});
  return network;
}

/// Partitions and heals alternate, one interval apart on average.
Json faults_of(const Flags& flags, std::uint64_t nodes) {
  const Duration interval = seconds_in("--nemesis-interval", flags.nemesis_interval);
  const auto between = [](Duration least, Duration most) {
    return print_duration(least) + ".." + print_duration(most);
  };
  Json faults = Json::array();
  for (const std::string& fault : flags.nemesis)
    static_cast<void>(place_among("--nemesis", fault, std::array{"partition"}));
  if (flags.nemesis.empty() || nodes < 2) return faults;
  Json shapes = Json::array({"one", "halves"});
  if (nodes >= 5) shapes.push_back("overlapping-majorities");
  const Json partition{{"partition", {{"pick", shapes}}},
                       {"of", "servers"},
                       {"for", between(interval / 2, 3 * interval / 2)},
                       {"chance", 1}};
  const Duration limit = seconds_in("--time-limit", flags.time_limit);
  faults.push_back({{"id", "first"}, {"at", between(milliseconds(50), std::min(interval, limit) / 2)}});
  if (limit > 2 * interval)
    faults.push_back({{"id", "later"},
                      {"from", print_duration(interval / 2)},
                      {"every", between(3 * interval / 2, 5 * interval / 2)}});
  for (Json& fault : faults) fault.update(partition);
  return faults;
}

}  // namespace

std::string scenario_of(const Flags& flags, std::uint64_t seed) {
  const auto workload = static_cast<Workload>(place_among("--workload", flags.workload, workload_names));
  const Duration latency = milliseconds(count_in("--latency", flags.latency.value_or(0), 0, 60'000));
  const Duration limit = seconds_in("--time-limit", flags.time_limit);
  const std::uint64_t nodes = nodes_of(flags).size();
  const Duration last = limit + (has_final_reads(workload)
                                     ? to_recover
                                     : std::max<Duration>(seconds(workload == Workload::lin_kv ? 1 : 5), 10 * latency));
  const Duration end = last + seconds(workload == Workload::kafka ? 17 : 7);  // the last operations may time out
  Json load = Json::array();
  if (const double rate = number_in("--rate", flags.rate, 0, 100'000); rate > 0) {
    load.push_back({{"id", "load"},
                    {"kind", flags.workload},
                    {"clients", clients_of(flags.concurrency, nodes)},
                    {"rate", fmt::format("{}/s", rate)},
                    {"until", print_duration(limit)}});
    if (workload >= Workload::lin_kv)
      load.back()["keys"] =
          count_in("--key-count", flags.key_count.value_or(workload == Workload::lin_kv ? 1 : 4), 1, 1000);
  }
  load.push_back({{"id", "last"},
                  {"kind", "final"},
                  {"clients", nodes},
                  {"rate", fmt::format("{}/s", 100 * nodes)},
                  {"from", print_duration(last)},
                  {"until", print_duration(last + milliseconds(10))}});
  Json file{{"orrery", 1},
            {"name", fmt::format("{} by {}", flags.workload, std::filesystem::path(flags.bin).filename().string())},
            {"seed", seed},
            {"duration", print_duration(end)},
            {"recovery", print_duration(end - limit)},
            {"stop", fmt::format("last.ops.ok == {}", nodes)},
            {"system", system_of(flags, workload, latency)},
            {"network", network_of(flags, latency)},
            {"workload", std::move(load)},
            {"faults", faults_of(flags, nodes)},
            {"budget", "none"}};
  if (file["faults"].empty()) file.erase("faults");
  return tools::formatted("scenario.json", file.dump(-1, ' ', false, Json::error_handler_t::replace));
}

}  // namespace orrery::maelstrom
