// The declaration of the options, and which of their values make no sense together.
#include "algorithms/cluster/monitoring/protocol/options.hpp"

#include <string>
#include <utility>

namespace orrery::monitoring {
namespace {

/// Their defaults are those of this metric.
std::vector<OptionSpec> thresholds_within(std::string_view name, Thresholds Options::*member, const std::string& what,
                                          Ratio lowest, Ratio highest) {
  const Thresholds standard = Options{}.*member;
  std::vector<OptionSpec> specs{
      option("soft", &Thresholds::soft,
             what + " above which the monitor marks a node as degraded, if it lasts for `monitor.grace`")
          .local_to("monitors")
          .needing("monitors")
          .sensible(percent_of(105, "leave"), multiple_of(1, "enter")),
      option("enter", &Thresholds::enter,
             what + " at which the monitor immediately marks a node as overloaded (under pressure)")
          .local_to("monitors")
          .needing("monitors")
          .sensible(percent_of(110, "leave"), highest),
      option("leave", &Thresholds::leave,
             what + " below which the monitor no longer considers a node degraded or overloaded")
          .local_to("monitors")
          .needing("monitors")
          .sensible(lowest, Ratio{highest.parts_per_billion / 10 * 9})};
  specs[0].standard = standard.soft;
  specs[1].standard = standard.enter;
  specs[2].standard = standard.leave;
  return options_within(name, member, std::move(specs));
}

[[gnu::cold]] std::vector<OptionSpec> make_specs() {
  using namespace std::chrono_literals;
  using M = MonitorOptions;
  using D = DampingOptions;
  constexpr std::string_view is_metered = "monitors/memory.leak/storage.per_request";
  std::vector<OptionSpec> specs = options_within(
      "monitor", &Options::monitor,
      {option("interval", &M::interval,
              "how often nodes sample and report their metrics, and monitors publish their status")
           .cluster_wide()
           .needing(is_metered)
           .sensible(percent_of(15, "balancer.timeout"), multiple_of(10, "balancer.timeout"))
           .at_least(multiple_of(5, "round_trip")),
       option("stale", &M::stale, "a node is unreachable if its last report is older than this many intervals", 1, 1000)
           .local_to("monitors servers")
           .needing("monitors")
           .sensible(2, 10),
       option("weight", &M::weight, "weight of the newest sample in the moving average, above 0 and at most 1")
           .local_to("monitors")
           .needing("monitors")
           .sensible(per_mille(100), per_mille(1000)),
       option(
           "hold", &M::hold,
           "the minimum time between two changes of a node's health state; only the change to unreachable is immediate")
           .local_to("monitors")
           .needing("monitors")
           .sensible(0s, multiple_of(30, "interval"))
           .at_most(multiple_of(300, "store.heartbeat")),
       option("grace", &M::grace,
              "how long a metric must stay above its warning threshold (`soft`) before the node is marked as degraded")
           .local_to("monitors")
           .needing("monitors")
           .sensible(0s, multiple_of(10, "interval")),
       option("recycle", &M::recycle,
              "a node that is under memory pressure for this long is told to restart; 0s: never")
           .local_to("monitors")
           .needing("monitors")
           .sensible(multiple_of(1, "interval"), multiple_of(10, "interval"))
           .or_zero()});
  const auto add = [&](std::vector<OptionSpec> more) {
    for (OptionSpec& spec : more) specs.push_back(std::move(spec));
  };
  add(options_within(
      "damping", &Options::damping,
      {option("penalty", &D::penalty, "flap damping: the penalty that is added each time a node becomes unusable", 0,
              100'000)
           .local_to("monitors")
           .needing("monitors suppress")
           .sensible(500, 3000),
       option("suppress", &D::suppress,
              "flap damping: a node is kept out of service (suppressed) once its penalty exceeds this; 0: never", 0,
              1'000'000)
           .local_to("monitors")
           .needing("monitors")
           .sensible(1000, 6000)
           .or_zero(),
       option("reuse", &D::reuse, "flap damping: a suppressed node is used again when its penalty falls below this", 1,
              1'000'000)
           .local_to("monitors")
           .needing("monitors suppress")
           .sensible(percent_of(12, "suppress"), percent_of(75, "suppress")),
       option("half_life", &D::half_life, "flap damping: the time in which a node's penalty decays by half")
           .local_to("monitors")
           .needing("monitors suppress")
           .sensible(multiple_of(2, "monitor.interval"), multiple_of(30, "monitor.interval"))
           .at_most(15min)
           .at_most(multiple_of(300, "store.heartbeat")),
       option("longest", &D::longest, "maximum time that a node stays suppressed after its last flap")
           .local_to("monitors")
           .needing("monitors suppress")
           .sensible(multiple_of(3, "half_life"), multiple_of(6, "half_life"))}));
  add(thresholds_within("cpu", &Options::cpu, "fraction of busy workers", per_mille(200), per_mille(1000)));
  add(thresholds_within("memory", &Options::memory_at, "fraction of memory in use", per_mille(300), per_mille(1000)));
  add(thresholds_within("storage", &Options::disk_at, "fraction of disk space in use", per_mille(1), per_mille(1000)));
  add(thresholds_within("waiting", &Options::waiting, "number of queued requests", per_mille(200), per_mille(200'000)));
  add(options_within(
      "memory", &Options::memory,
      {option("limit", &MemoryOptions::limit, "memory use in KiB at which a backend is killed and restarts", 1)
           .local_to("backends")
           .needing(is_metered)
           .sensible(1 << 17, 1 << 22)
           .at_least(multiple_of(5, "leak")),
       option("base", &MemoryOptions::base, "memory in KiB that an idle backend uses")
           .local_to("backends")
           .needing(is_metered)
           .sensible(percent_of(1, "limit"), percent_of(25, "limit")),
       option("per_request", &MemoryOptions::per_request, "memory in KiB for each request that a backend holds")
           .local_to("backends")
           .needing(is_metered)
           .sensible(64, percent_of(1, "limit")),
       option("leak", &MemoryOptions::leak, "memory in KiB that a backend leaks for each request served")
           .local_to("backends")
           .sensible(100, 200'000)
           .or_zero(),
       option("restart", &MemoryOptions::restart, "how long a restart takes")
           .local_to("backends")
           .needing(is_metered)
           .sensible(percent_of(10, "monitor.interval"), multiple_of(20, "monitor.interval"))}));
  add(options_within(
      "storage", &Options::disk,
      {option("size", &DiskOptions::size, "disk size in KiB; a backend with a full disk returns errors", 1)
           .local_to("backends")
           .needing("per_request")
           .sensible(multiple_of(2000, "per_request"), 1 << 21),
       option("per_request", &DiskOptions::per_request, "KiB that a backend writes for each request served")
           .local_to("backends")
           .sensible(4, 500)
           .or_zero(),
       option("rotate", &DiskOptions::rotate, "how often the written data is deleted; 0s: never")
           .local_to("backends")
           .needing(is_metered)
           .sensible(multiple_of(2, "monitor.interval"), 24h)
           .or_zero()}));
  return specs;
}

void check_thresholds(const std::string& name, const Thresholds& at) {
  if (at.leave.parts_per_billion < 0) throw OptionError(name + ".leave", "expected a number that is not negative");
  if (at.leave >= at.enter) throw OptionError(name + ".leave", "expected less than " + name + ".enter");
  if (at.soft <= at.leave || at.soft > at.enter)
    throw OptionError(name + ".soft", "expected more than " + name + ".leave and at most " + name + ".enter");
}
void check_period(const char* name, Duration value, Duration least, Duration most, const char* expected) {
  if (value < least || value > most) throw OptionError(name, expected);
}

}  // namespace

[[gnu::cold]] std::span<const OptionSpec> option_specs() {
  static const std::vector<OptionSpec> specs = make_specs();
  return specs;
}

void check_options(const Options& options) {
  using std::chrono::hours;
  using std::chrono::milliseconds;
  const MonitorOptions& monitor = options.monitor;
  check_period("monitor.interval", monitor.interval, milliseconds(1), hours(1), "expected a duration from 1ms to 1h");
  if (monitor.weight.parts_per_billion < 1'000'000 || monitor.weight.parts_per_billion > 1'000'000'000)
    throw OptionError("monitor.weight", "expected a number above 0 (at least 0.001) and up to 1");
  check_period("monitor.hold", monitor.hold, Duration(0), hours(1), "expected a duration from 0s to 1h");
  check_period("monitor.grace", monitor.grace, Duration(0), hours(1), "expected a duration from 0s to 1h");
  check_period("monitor.recycle", monitor.recycle, Duration(0), hours(1), "expected a duration from 0s to 1h");
  check_thresholds("cpu", options.cpu);
  check_thresholds("memory", options.memory_at);
  check_thresholds("storage", options.disk_at);
  check_thresholds("waiting", options.waiting);
  const DampingOptions& damping = options.damping;
  check_period("damping.half_life", damping.half_life, milliseconds(1), hours(1), "expected a duration from 1ms to 1h");
  check_period("damping.longest", damping.longest, milliseconds(1), hours(2), "expected a duration from 1ms to 2h");
  if (damping.suppress != 0) {
    if (damping.suppress <= damping.reuse) throw OptionError("damping.suppress", "expected more than damping.reuse");
    if (damping.longest > 20 * damping.half_life)
      throw OptionError("damping.longest", "expected at most 20 times damping.half_life");
    if (ceiling_of(damping) <= damping.suppress * whole_penalty)
      throw OptionError("damping.longest",
                        "expected enough time for a penalty of `damping.suppress` to decay to `damping.reuse`, given "
                        "`damping.half_life`");
  }
  check_period("memory.restart", options.memory.restart, milliseconds(1), hours(1),
               "expected a duration from 1ms to 1h");
  if (options.memory.base >= options.memory.limit) throw OptionError("memory.base", "expected less than memory.limit");
  check_period("storage.rotate", options.disk.rotate, Duration(0), hours(24), "expected a duration from 0s to 24h");
}

}  // namespace orrery::monitoring
