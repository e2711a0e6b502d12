// An observer keeps its own copy of the history, for the statistics that no property needs.
#include "tools/intercept/maelstrom/summary.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "algorithms/kv/commands.hpp"
#include "sim/trace/operation_text.hpp"
#include "tools/intercept/maelstrom/claims.hpp"
#include "tools/intercept/maelstrom/operations.hpp"
#include "tools/intercept/maelstrom/verdict.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::maelstrom {
namespace {

Validity validity_of(const Value& part) {
  const Value& valid = part.at("valid?");
  return valid == true ? Validity::valid : valid == false ? Validity::invalid : Validity::unknown;
}

Value value_of(Validity validity) {
  return validity == Validity::unknown ? Value(":unknown") : Value(validity == Validity::valid);
}

/// Formats a map key as EDN: letters become a keyword, digits a number, and anything else a string.
std::string edn_key(const std::string& name) {
  const auto all_are = [&](std::string_view besides, int (*is)(int)) {
    return !name.empty() && std::ranges::all_of(name, [&](char each) {
      return is(static_cast<unsigned char>(each)) != 0 || besides.contains(each);
    });
  };
  if (all_are(".", std::isdigit)) return name;
  return all_are("-_?", std::isalnum) ? ":" + name : Value(name).dump();
}

/// Formats a value as EDN. `column` is the column at which it starts.
std::string edn_of(const Value& value, std::size_t column) {
  if (value.is_null()) return "nil";
  if (value.is_string() && value.get<std::string>().starts_with(':')) return value.get<std::string>();
  if (!value.is_structured()) return value.dump(-1, ' ', false, Value::error_handler_t::replace);
  const std::string next_line = "\n" + std::string(column + 1, ' ');
  std::string text;
  for (const auto& [name, part] : value.items()) {
    const std::string key = value.is_object() ? edn_key(name) + " " : "";
    if (!text.empty()) text += value.is_object() ? "," + next_line : part.is_number() ? " " : next_line;
    text += key + edn_of(part, column + 1 + key.size());
  }
  return value.is_object() ? "{" + text + "}" : "[" + text + "]";
}

class TestObserver final : public sim::Observer {
 public:
  TestObserver(const sim::Plan& plan, const Listeners& listeners, Summary& summary)
      : plan_(plan),
        config_(config_of(plan.system_setup)),
        history_(config_),
        listeners_(listeners),
        summary_(summary) {}

  void on_invoke(const sim::World& world, NodeId client, const Operation& operation) override {
    history_.invoke(world, world.now(), client, operation);
  }
  void on_finish(const sim::World& world, NodeId, const Finish& end) override { history_.finish(world.now(), end); }
  void on_send(const sim::World& world, sim::SendId, sim::Link link, const Message& message, sim::SendId) override {
    count(world, link, message, &Traffic::sent, listeners_.sent);
  }
  void on_event(const sim::World& world, const sim::Event& event) override {
    if (event.kind == EventKind::deliver)
      count(world, {event.from, event.node}, event.message, &Traffic::received, listeners_.received);
  }
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override {
    if (const auto* misfit = fact.as<Misfit>(); misfit != nullptr && summary_.warnings.empty())
      summary_.warnings.push_back(misfit->what + ". The outcome of such an operation is treated as unknown");
    const auto* const printed = fact.as<programs::Printed>();
    if (printed == nullptr) return;
    summary_.logs[config_.names[node.value]] += printed->line + "\n";
    if (listeners_.printed)
      listeners_.printed(
          fmt::format("{} {} {}", print_duration(world.now()), config_.names[node.value], printed->line));
  }

  /// REQUIRES: the summary has the result of the run.
  void close() {
    const sim::RunResult& result = summary_.result;
    const Verdict workload = verdict_on(config_, history_);
    const Verdict availability = verdict_on_availability(config_, history_);
    Value all{
        {"stats", stats()}, {"net", net()}, {"availability", availability.summary}, {"workload", workload.summary}};
    if (result.outcome != sim::RunOutcome::pass) {
      summary_.findings = {result.violation ? fmt::format("{}: {}", result.violation->claim, result.violation->evidence)
                                            : result.failure};
      // Maelstrom has no rule against message storms: its verdict would depend on the speed of the machine.
      const bool is_storm = result.violation && result.violation->claim == storm_claim;
      if (!history_.is_over() || validity_of(availability.summary) == Validity::valid)
        all["workload"]["valid?"] = is_storm ? value_of(Validity::unknown) : Value(false);
      if (!history_.is_over()) all["availability"]["valid?"] = all["stats"]["valid?"] = ":unknown";
    } else if (validity_of(workload.summary) != Validity::valid) {
      summary_.findings.emplace_back("the workload's checker did not report a valid result: see :workload");
    }
    for (const Value& part : all) summary_.validity = std::max(summary_.validity, validity_of(part));
    all["valid?"] = value_of(summary_.validity);
    all["seed"] = result.seed;
    summary_.edn = edn_of(all, 0) + "\n";
    summary_.json = all.dump(2, ' ', false, Value::error_handler_t::replace) + "\n";
  }

 private:
  struct Traffic {
    std::uint64_t sent = 0;
    std::uint64_t received = 0;
  };

  void count(const sim::World& world, sim::Link link, const Message& message, std::uint64_t Traffic::*what,
             const Listeners::Line& listener) {
    const std::string* const body = body_of(message);
    if (body == nullptr) return;
    Traffic& traffic = message.as<Peer>() != nullptr ? servers_ : clients_;
    ++(traffic.*what);
    if (listener)
      listener(fmt::format("{} {} -> {} {}", print_duration(world.now()), config_.names[link.from.value],
                           config_.names[link.to.value], *body));
  }

  /// Jepsen's name (:f) for the operation.
  [[nodiscard]] std::string function_of(const Message& command) const {
    if (command.as<Final>() != nullptr) return config_.workload == Workload::kafka ? "poll" : "read";
    if (command.as<kv::Get>() != nullptr) return "read";
    if (command.as<kv::Put>() != nullptr) return "write";
    const std::string text = trace::operation_text(plan_.system->operations, command);
    return text.substr(0, text.find(' '));
  }

  /// As in jepsen.checker/stats, the verdict is unknown for a kind of operation that never succeeded.
  Value stats() {
    const Value none{{"count", 0}, {"ok-count", 0}, {"fail-count", 0}, {"info-count", 0}, {"valid?", true}};
    Value all = none;
    Value by_function = Value::object();
    for (const Asked& each : history_.operations()) {
      const char* const outcome = each.is_ok()                    ? "ok-count"
                                  : each.outcome == Outcome::fail ? "fail-count"
                                                                  : "info-count";
      for (Value* counts : {&all, &by_function.emplace(function_of(each.command), none).first.value()})
        for (const char* name : {"count", outcome}) (*counts)[name] = counts->at(name).get<std::uint64_t>() + 1;
    }
    for (const auto& [name, counts] : by_function.items()) {
      if (counts.at("ok-count") != 0) continue;
      all["valid?"] = counts["valid?"] = ":unknown";
      summary_.findings.push_back(
          fmt::format("no {} operation succeeded, so the test cannot tell whether these operations are correct", name));
    }
    all["by-f"] = std::move(by_function);
    return all;
  }

  [[nodiscard]] Value net() const {
    const auto figures = [&](const Traffic& traffic, bool per_operation) {
      Value part{{"send-count", traffic.sent}, {"recv-count", traffic.received}, {"msg-count", traffic.sent}};
      if (const std::uint64_t operations = history_.operations().size(); per_operation && operations > 0) {
        const std::uint64_t thousandths = traffic.sent * 1000 / operations;
        part["msgs-per-op"] = static_cast<double>(thousandths) / 1000;
      }
      return part;
    };
    return {{"all", figures({servers_.sent + clients_.sent, servers_.received + clients_.received}, true)},
            {"clients", figures(clients_, false)},
            {"servers", figures(servers_, true)},
            {"valid?", true}};
  }

  const sim::Plan& plan_;
  Config config_;
  History history_;
  const Listeners& listeners_;
  Summary& summary_;
  Traffic servers_;
  Traffic clients_;
};

}  // namespace

Summary run_test(const sim::Plan& plan, const Listeners& listeners,
                 const std::function<sim::RunResult(sim::Observer&)>& run) {
  Summary summary;
  TestObserver observer(plan, listeners, summary);
  summary.result = run(observer);
  observer.close();
  return summary;
}

}  // namespace orrery::maelstrom
