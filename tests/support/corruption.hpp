// Corrupts one field of a node between a step and its check, as a bug in the handler would, and expects the reference
// model to report that field in that step. The tests of Raft and of the locks use it too.
#pragma once

#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"

namespace orrery::corruption {

/// A checker without properties, which runs before the real ones.
class StepHook final : public Judge {
 public:
  explicit StepHook(std::function<void(const Step&)> hook) : hook_(std::move(hook)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return {}; }
  [[nodiscard]] bool concerns(const Step& step) const override { return step.kind != EventKind::fault; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<StepHook>(*this); }
  void judge(const Step& step, Verdicts&) override { hook_(step); }

 private:
  std::function<void(const Step&)> hook_;
};

struct Setup {
  std::string kind;
  std::string options;  ///< further members of `system`
  std::string rest;     ///< further members of the scenario
};

/// Calls `corrupt` after each step until it returns true.
inline void expect_report(const Setup& setup, const std::string& field, const std::string& rule,
                          const std::function<bool(const Step&)>& corrupt) {
  bool corrupted = false;
  int later_steps = 0;
  const StepHook hook([&](const Step& step) {
    if (corrupted)
      ++later_steps;
    else
      corrupted = corrupt(step);
  });
  System hooked;
  for (const System* each : catalog())
    if (each->name == setup.kind) hooked = *each;
  hooked.bind = [&hook, bind = hooked.bind](const SystemSetup& system) {
    Parts parts = bind(system);
    parts.judges = [&hook, judges = parts.judges] {
      auto all = judges();
      all.insert(all.begin(), hook.clone());
      return all;
    };
    return parts;
  };
  const System* const system = &hooked;
  const std::string text = R"({"name": "corruption", "duration": "10s", "network": {"latency": "1ms"},
      "disk": {"sync": "1ms"}, "check": ["!defaults", "reference"], "system": {"kind": ")" +
                           setup.kind + "\", " + setup.options + "}, " + setup.rest + "}";
  const sim::RunResult result = sim::run(scenario::load("corruption.json", text, std::span(&system, 1)).front(), 1);
  const std::string report = result.violation ? result.violation->claim + ": " + result.violation->evidence : "";
  CAPTURE(field);
  CAPTURE(report);
  CHECK(corrupted);
  CHECK(later_steps == 0);
  CHECK(report.starts_with(rule + ": "));
  CHECK(report.find("has `" + field + "` = ") != std::string::npos);
}

template <class Part>
struct Row {
  const char* field;
  const char* rule;
  void (*corrupt)(Part&);
};

/// Runs the scenario once for each row. `select` returns the part to corrupt, or null to wait for a later step.
template <class Node, class Part>
void check(const Setup& setup, const Part* (*select)(const Node&, const Step&), std::initializer_list<Row<Part>> rows) {
  for (const Row<Part>& row : rows)
    expect_report(setup, row.field, row.rule, [&](const Step& step) {
      const Node* node = step.process.as<Node>();
      const Part* part = node == nullptr ? nullptr : select(*node, step);
      if (part != nullptr) row.corrupt(const_cast<Part&>(*part));
      return part != nullptr;
    });
}

template <class M>
bool receives(const Step& step) {
  return step.message != nullptr && step.message->as<M>() != nullptr;
}

template <class T>
const T* first_of(const std::vector<T>& all) {
  return all.empty() ? nullptr : &all.front();
}

template <class T>
const T* value_of(const std::optional<T>& value) {
  return value ? &*value : nullptr;
}

}  // namespace orrery::corruption
