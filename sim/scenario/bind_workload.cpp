// The workload of a plan: streams of operations by rate or think time, and scripts that name each operation.
#include <algorithm>
#include <limits>
#include <memory>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/zipf.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/plan/needs.hpp"
#include "sim/scenario/binding.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::int64_t kMostKeys = 1'000'000'000;
constexpr std::int64_t kMostAttempts = 1'000'000;
constexpr std::int64_t kMostRetries = 1'000;
constexpr std::int64_t kMostRepeats = 1'000'000;
constexpr std::int64_t kWeightUnit = 1'000'000;
constexpr std::int64_t kMostWeight = 1'000'000'000;  // their sum fits 32 bits

class WorkloadBinder {
 public:
  explicit WorkloadBinder(Binding& binding) : binding_(binding), read_(binding.read), plan_(binding.plan) {
    auto servers = std::make_shared<std::vector<std::string>>();
    for (const NodeId server : plan_.system_setup.servers) servers->push_back(plan_.nodes[server.value].name);
    for (const AddedNodes& group : binding.system.added)
      for (const NodeId node : plan_.system_setup.added_called(group.name))
        if (group.can_join) servers->push_back(plan_.nodes[node.value].name);
    servers_ = std::move(servers);
  }

  void run() {
    const JsonValue* list = given(binding_.root, "workload");
    if (list == nullptr || !read_.list(*list, "a list of workloads")) return;
    for (std::size_t i = 0; i < list->items.size(); ++i) {
      const JsonValue& workload = list->items[i];
      if (!read_.object(workload)) continue;
      const bool present = is_present(workload);
      if (const JsonValue* ops = given(workload, "ops"))
        script(workload, *ops, binding_.workloads[i], present);
      else
        stream(workload, binding_.workloads[i], present);
    }
  }

 private:
  /// Whether its chance puts it into this run. Its clients are there in any case.
  bool is_present(const JsonValue& workload) {
    const JsonValue* value = given(workload, "chance");
    if (value == nullptr) return true;
    const auto chance = read_.chance(*value);
    if (!chance || *chance == sim::billion) return true;
    const std::uint32_t picked = binding_.luck.pick("workload/" + element_name(workload) + "/chance", sim::billion);
    return picked >= sim::billion - *chance;
  }

  void leave_out(const std::string& id) {
    plan_.left_out.push_back({.id = sim::obligation_id(sim::topics::workload, id),
                              .level = ObligationLevel::waived,
                              .doubt = {"",
                                        {},
                                        fmt::format(R"(the "chance" of the workload "{}" left it out)", id),
                                        R"(run more seeds, or raise its "chance")"}});
  }

  void stream(const JsonValue& workload, const Binding::WorkloadCast& cast, bool present) {
    read_.check_keys(workload, workload_keys(), std::vector<std::string>{"ops", "repeat"});
    if (const JsonValue* repeat = given(workload, "repeat"))
      read_.fail(*repeat, "\"repeat\" applies only to workloads with \"ops\"");
    sim::StreamSetup setup;
    setup.workload = cast.id;
    setup.spec = kind_of(workload);
    if (setup.spec != nullptr) shape(workload, *setup.spec, setup.shape);
    setup.shape.servers = servers_;
    setup.shape.clients = static_cast<std::uint32_t>(std::max<std::size_t>(cast.clients.size(), 1));
    setup.shape.options = std::make_shared<const OptionValues>(plan_.system_setup.options);
    if (const JsonValue* value = given(workload, "timeout"))
      setup.timeout = read_.duration(*value).value_or(Duration{});
    if (const JsonValue* value = given(workload, "retry")) setup.retry = retry(*value, setup.spec);
    if (const JsonValue* value = given(workload, "from")) setup.from = read_.duration(*value).value_or(Duration{});
    if (const JsonValue* value = given(workload, "until"))
      if (const auto until = read_.duration(*value)) {
        if (*until <= setup.from) read_.fail(*value, "the end must be after the start");
        setup.until = *until;
      }
    pace(workload, cast.clients.size(), setup);
    if (setup.spec != nullptr) job(workload, setup);
    if (!present) return leave_out(cast.id);
    setup.first = static_cast<std::uint32_t>(plan_.streams.size());
    for (const NodeId client : cast.clients) {
      setup.client = client;
      plan_.streams.push_back(setup);
    }
  }

  Retry retry(const JsonValue& value, const WorkloadSpec* spec) {
    Retry result;
    if (!read_.object(value)) return result;
    read_.check_keys(value, retry_keys());
    if (spec != nullptr && !spec->retries)
      read_.fail(value, fmt::format("the clients of \"{}\" have their own retry policy", spec->kind));
    if (const JsonValue* attempts = given(value, "attempts"))
      result.attempts = static_cast<std::uint32_t>(read_.count(*attempts, 1, kMostAttempts).value_or(1));
    if (const JsonValue* backoff = given(value, "backoff"))
      result.backoff = read_.duration(*backoff).value_or(Duration{});
    if (const JsonValue* budget = given(value, "budget"))
      if (const auto parts = read_.scaled(*budget, sim::billion)) {
        if (*parts < 0 || *parts > kMostRetries * sim::billion)
          read_.fail_expected(*budget, fmt::format("a number of retries from 0 to {}", kMostRetries));
        result.budget = Ratio{*parts};
      }
    return result;
  }

  void skew(const JsonValue& value, WorkloadShape& into) {
    const auto exponent = read_.parsed(value, "a skew such as \"zipf(1.1)\"", sim::parse_skew);
    if (!exponent) return;
    if (into.keys > sim::most_skewed_keys)
      return read_.fail(value, fmt::format("a skew supports at most {} keys", sim::most_skewed_keys));
    into.key_weights = std::make_shared<const std::vector<std::uint32_t>>(sim::zipf_sums(into.keys, *exponent));
  }

  const WorkloadSpec* kind_of(const JsonValue& workload) {
    const JsonValue* kind = given(workload, "kind");
    if (kind == nullptr) {
      read_.fail(workload, "\"kind\" is missing (or \"ops\", a list of operations)");
      return nullptr;
    }
    std::vector<std::string> kinds;
    for (const WorkloadSpec& spec : binding_.system.workloads) kinds.push_back(spec.kind);
    const auto chosen = read_.one_of(*kind, kinds, "workload");
    return chosen ? &binding_.system.workloads[*chosen] : nullptr;
  }

  void shape(const JsonValue& workload, const WorkloadSpec& spec, WorkloadShape& into) {
    if (const JsonValue* keys = given(workload, "keys"))
      if (const auto count = read_.count(*keys, 1, kMostKeys)) into.keys = static_cast<std::uint32_t>(*count);
    if (const JsonValue* value = given(workload, "skew")) skew(*value, into);
    const JsonValue* mix = given(workload, "mix");
    const JsonValue* reads = given(workload, "reads");
    if (mix != nullptr && reads != nullptr) return read_.fail(*reads, "use either \"mix\" or \"reads\", not both");
    if (reads != nullptr) return share_of_reads(*reads, spec, into);
    if (mix == nullptr || !read_.object(*mix)) return;
    const std::size_t before = read_.errors().errors().size();
    std::vector<std::pair<std::int64_t, std::size_t>> drawn;  // weight, and which operation of the kind
    for (const JsonMember& member : mix->members) {
      if (member.value.is(Kind::null)) continue;
      const auto operation = std::ranges::find(spec.operations, member.key);
      if (operation == spec.operations.end()) {
        const auto near = sim::nearest(member.key, spec.operations);
        read_.errors().add(
            member.error(fmt::format("the workload \"{}\" has no operation \"{}\"", spec.kind, member.key),
                         fmt::format("{}", fmt::join(spec.operations, ", ")), near.value_or("")));
        continue;
      }
      const auto weight = read_.scaled(member.value, kWeightUnit);
      if (!weight) continue;
      if (*weight < 0) {
        read_.fail(member.value, "a weight must not be negative");
        continue;
      }
      drawn.emplace_back(*weight, static_cast<std::size_t>(operation - spec.operations.begin()));
    }
    if (read_.errors().errors().size() != before) return;
    // Keys have no order, and what is drawn needs one: the heavier first, of equal ones the read, a kind's first, last.
    std::ranges::sort(drawn, [&](const auto& a, const auto& b) {
      const auto turn = [&](std::size_t operation) { return operation == 0 ? spec.operations.size() : operation; };
      return std::pair(-a.first, turn(a.second)) < std::pair(-b.first, turn(b.second));
    });
    std::vector<std::int64_t> weights;
    for (const auto& [weight, operation] : drawn) {
      into.mix.emplace_back(spec.operations[operation], 0);
      weights.push_back(weight);
    }
    settle_weights(*mix, weights, into);
  }

  /// Weights in lowest terms.
  void settle_weights(const JsonValue& mix, const std::vector<std::int64_t>& weights, WorkloadShape& into) {
    const std::int64_t sum = std::accumulate(weights.begin(), weights.end(), std::int64_t{0});
    std::int64_t common = 0;
    for (const std::int64_t weight : weights) common = std::gcd(common, weight);
    if (common == 0) return read_.fail(mix, "at least one weight must be above zero");
    if (sum / common > kMostWeight) return read_.fail(mix, "these weights are too far apart or too precise");
    for (std::size_t i = 0; i < weights.size(); ++i)
      into.mix[i].second = static_cast<std::uint32_t>(weights[i] / common);
  }

  /// By convention the first operation of a kind is its read and the second its write.
  void share_of_reads(const JsonValue& reads, const WorkloadSpec& spec, WorkloadShape& into) {
    if (spec.operations.size() < 2)
      return read_.fail(reads, fmt::format("the workload \"{}\" does not consist of reads and writes", spec.kind));
    const auto share = read_.chance(reads);
    if (!share) return;
    into.mix = {{spec.operations[0], 0}, {spec.operations[1], 0}};
    settle_weights(reads, {*share, std::int64_t{sim::billion} - *share}, into);
  }

  void pace(const JsonValue& workload, std::size_t clients, sim::StreamSetup& setup) {
    const JsonValue* rate = given(workload, "rate");
    const JsonValue* think = given(workload, "think");
    if (rate != nullptr && think != nullptr) return read_.fail(*think, "use either \"rate\" or \"think\", not both");
    if (rate == nullptr && think == nullptr)
      return read_.fail(workload, "\"rate\" is missing (or \"think\", for clients that wait for each response)");
    const Duration span = std::min(setup.until, plan_.duration) - setup.from;
    if (think != nullptr) {
      setup.closed = true;
      setup.interval = read_.duration(*think).value_or(Duration{});
      if (setup.timeout > Duration(0))  // the longest that an operation can take
        check_frequency(binding_, read_, *think, setup.interval + setup.timeout, span, clients);
      return;
    }
    if (const auto slot = read_slot(read_, *rate, clients)) setup.interval = *slot;
    check_frequency(binding_, read_, *rate, setup.interval, span, clients);
  }

  void job(const JsonValue& workload, sim::StreamSetup& setup) {
    const JsonValue* const value = given(workload, "job");
    if (value == nullptr) return note_waits_within_jobs(workload, setup);
    setup.shape.job = read_.spread(*value);
    if (setup.spec->operations_per_job > 0) return;
    std::vector<std::string_view> kinds;
    for (const WorkloadSpec& spec : binding_.system.workloads)
      if (spec.operations_per_job > 0) kinds.push_back(spec.kind);
    read_.fail(*value,
               fmt::format("the workload \"{}\" has no jobs{}", setup.spec->kind,
                           kinds.empty() ? "" : fmt::format("; expected the kind {}", fmt::join(kinds, " or "))));
  }

  /// Without "job", a client also waits while it holds a lock. That is hardly meant if it outlasts the lease.
  void note_waits_within_jobs(const JsonValue& workload, const sim::StreamSetup& setup) {
    const std::uint32_t operations = setup.spec->operations_per_job;
    const JsonValue* const pace = given(workload, setup.closed ? "think" : "rate");
    const bool is_written = pace != nullptr && pace->file != nullptr && *pace->file == plan_.file;
    if (operations < 2 || !is_written || given(binding_.root, "origin") != nullptr) return;
    const Duration held = std::min(setup.interval, Spread::kLongest) * (operations - 1);
    for (const char* name : {"lease", "ttl"}) {
      const OptionSpec* const option = option_named(binding_.system.options, name);
      const auto* lease = option == nullptr ? nullptr : std::get_if<Duration>(sim::values_of(plan_, *option).front());
      if (lease != nullptr && held >= *lease)
        read_.warn(pace->error(fmt::format(
            R"("{0}" also separates the {1} operations of a job, so a client holds each lock for about {2}, although )"
            R"(the `{3}` is {4}; add a job's length, such as "job": "10ms", and "{0}" separates whole jobs)",
            setup.closed ? "think" : "rate", operations, print_duration(held), name, print_duration(*lease))));
    }
  }

  void script(const JsonValue& workload, const JsonValue& ops, const Binding::WorkloadCast& cast, bool present) {
    read_.check_keys(workload, script_keys());
    if (!read_.list(ops, "a list of operations")) return;
    if (ops.items.empty()) return read_.fail(ops, "expected at least one operation");
    sim::Script script;
    script.workload = cast.id;
    if (const JsonValue* repeat = given(workload, "repeat"))
      script.repeat = static_cast<std::uint32_t>(read_.count(*repeat, 1, kMostRepeats).value_or(1));
    Duration timeout{};
    if (const JsonValue* value = given(workload, "timeout")) timeout = read_.duration(*value).value_or(Duration{});
    for (std::size_t i = 0; i < ops.items.size(); ++i) {
      if (!read_.object(ops.items[i])) continue;
      if (const JsonValue* id = given(ops.items[i], "id"); id != nullptr && cast.clients.size() > 1)
        read_.fail(*id, "an operation with an id must belong to a single client, but this workload has several");
      read_.check_keys(ops.items[i], operation_keys());
      script.operations.push_back(read_operation(binding_, ops.items[i], cast.operation_ids[i], timeout));
    }
    if (!present) return leave_out(cast.id);
    if (given(workload, "chance") != nullptr)  // this run makes up for one that leaves it out
      plan_.left_out.push_back({.id = sim::obligation_id(sim::topics::workload, cast.id), .met = 1});
    for (const NodeId client : cast.clients) {
      sim::Script own = script;
      own.client = client;
      if (cast.clients.size() > 1)
        for (sim::ScriptedOperation& each : own.operations)
          each.id = fmt::format("{}_{}", each.id, plan_.nodes[client.value].name);
      plan_.scripts.push_back(std::move(own));
    }
  }

  Binding& binding_;
  const Reader& read_;
  sim::Plan& plan_;
  std::shared_ptr<const std::vector<std::string>> servers_;
};

}  // namespace

std::optional<Duration> read_slot(const Reader& read, const JsonValue& rate, std::size_t clients) {
  const auto written = read.rate(rate);
  if (!written) return std::nullopt;
  const auto count = static_cast<std::int64_t>(clients);
  if (count == 0) return std::nullopt;
  const std::int64_t per = written->per.count();
  if (written->is_zero()) {
    read.fail(rate, "a rate must be above zero");
  } else if (per > std::numeric_limits<std::int64_t>::max() / count) {
    read.fail(rate, "this rate is too low");
  } else if (const Duration slot(per * count / written->events); slot > Duration(0)) {
    return slot;
  } else {
    read.fail(rate, "this rate is too high: more than one operation per nanosecond");
  }
  return std::nullopt;
}

void bind_workloads(Binding& binding) { WorkloadBinder(binding).run(); }

}  // namespace orrery::scenario
