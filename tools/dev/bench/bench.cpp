// Benchmarks: choosing, timing and printing.
#include "tools/dev/bench/bench.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <thread>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "sim/language/nearest.hpp"

namespace orrery::bench {
namespace {

struct Named {
  std::string name;
  void (*run)(std::vector<Figure>&);
};
const std::array<Named, 19> benchmarks{{{"loop", bench_loop},
                                        {"raft", bench_raft},
                                        {"features", bench_features},
                                        {"simulated", bench_simulated},
                                        {"fork", bench_fork},
                                        {"load", bench_load},
                                        {"draw", bench_draw},
                                        {"check", bench_check},
                                        {"transactions", bench_transactions},
                                        {"seeds", bench_seeds},
                                        {"canonical", bench_canonical},
                                        {"guest", bench_guest},
                                        {"hashing", bench_hashing},
                                        {"locks", bench_locks},
                                        {"explore", bench_explore},
                                        {"balancing", bench_balancing},
                                        {"membership", bench_membership},
                                        {"programs", bench_programs},
                                        {"serve", bench_serve}}};

#ifdef __OPTIMIZE__
constexpr bool optimised = true;
#else
constexpr bool optimised = false;
#endif

void print(const Figure& figure, const std::optional<EarlierReport>& earlier) {
  std::string line = fmt::format("{:<58}{:>10} {:<22}", figure.name, short_number(figure.value), figure.unit);
  if (earlier) {
    const auto before = earlier->values.find(figure.name);
    line += fmt::format(
        " {:<28}", before == earlier->values.end() ? "not measured before" : compared(figure.value, before->second));
  }
  if (!figure.beside.empty()) line += fmt::format("  ({})", figure.beside);
  while (line.ends_with(' ')) line.pop_back();
  fmt::print("{}\n", line);
  std::fflush(stdout);
}

}  // namespace

double seconds(const std::function<void()>& work) {
  const auto begin = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

double median_of_7(const std::function<double()>& measure) {
  std::array<double, 7> values{};
  for (double& value : values) {
    value = measure();
    std::this_thread::sleep_for(std::chrono::milliseconds(150));
  }
  std::sort(values.begin(), values.end());
  return values[3];
}

Compared compared_7_times(const std::function<double()>& own, const std::function<double()>& peer) {
  std::array<double, 7> owns{};
  std::array<double, 7> peers{};
  std::array<double, 7> ratios{};
  for (std::size_t turn = 0; turn < 7; ++turn) {
    peers[turn] = peer();
    owns[turn] = own();
    ratios[turn] = owns[turn] / peers[turn];
  }
  for (auto* figures : {&owns, &peers, &ratios}) std::sort(figures->begin(), figures->end());
  return {owns[3], peers[3], ratios[3]};
}

int bench_main(const BenchOptions& options, const std::string& build) {
  const std::vector<std::string>& names = options.names;
  if (!optimised) {
    fmt::print(stderr, "orrery: bench: this build is not optimized; configure with --buildtype=release\n");
    return 2;
  }
  std::vector<std::string> known;
  for (const Named& each : benchmarks) known.push_back(each.name);
  for (const std::string& name : names)
    if (std::find(known.begin(), known.end(), name) == known.end()) {
      const auto meant = sim::nearest(name, known);
      fmt::print(stderr, "orrery: bench: no benchmark is called \"{}\"{}; there are: {}\n", name,
                 meant ? fmt::format(" (did you mean \"{}\"?)", *meant) : "", fmt::join(known, ", "));
      return 2;
    }
  nlohmann::ordered_json report = {
      {"schema", "orrery.bench/1"}, {"build", build}, {"figures", nlohmann::json::array()}};
  if (options.earlier && !options.json) fmt::print("old: {}\nnew: {}\n", options.earlier->build, build);
  for (const Named& each : benchmarks) {
    if (!names.empty() && std::find(names.begin(), names.end(), each.name) == names.end()) continue;
    if (isatty(STDERR_FILENO) != 0) fmt::print(stderr, "measuring {} ...\n", each.name);  // some take minutes
    std::vector<Figure> figures;
    each.run(figures);
    for (const Figure& figure : figures) {
      if (!options.json) {
        print(figure, options.earlier);
        continue;
      }
      nlohmann::ordered_json row = {
          {"benchmark", each.name}, {"name", figure.name}, {"value", figure.value}, {"unit", figure.unit}};
      if (!figure.beside.empty()) row["beside"] = figure.beside;
      if (figure.bar) row["bar"] = {{figure.at_least ? "at_least" : "at_most", *figure.bar}, {"met", figure.met()}};
      if (options.earlier)
        if (const auto before = options.earlier->values.find(figure.name); before != options.earlier->values.end()) {
          row["old"] = before->second;
          if (before->second != 0) row["ratio"] = figure.value / before->second;
        }
      report["figures"].push_back(std::move(row));
    }
  }
  if (options.json) fmt::print("{}\n", report.dump(2));
  return 0;
}

}  // namespace orrery::bench
