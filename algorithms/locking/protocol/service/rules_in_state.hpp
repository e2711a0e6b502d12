// A replicated table is a plain value that is encoded into snapshots, yet it has to reach its rules. This member holds
// them, and encodes only a number that identifies them.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

#include "algorithms/process/codec.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::locking {

template <class Rules>
class RulesInState {
 public:
  /// The standard rules, whose number is 0.
  RulesInState() = default;
  RulesInState(std::uint64_t number, std::shared_ptr<const Rules> rules) : number_(number), rules_(std::move(rules)) {}

  const Rules& operator*() const {
    static const Rules standard;
    return rules_ == nullptr ? standard : *rules_;
  }
  const Rules* operator->() const { return &**this; }

  friend bool operator==(const RulesInState& a, const RulesInState& b) { return a.number_ == b.number_; }
  friend void encode(Sink& sink, const RulesInState& rules) { orrery::encode(sink, rules.number_); }
  /// Keeps the rules: a snapshot is decoded into a copy of the configured table, and all servers have the same.
  friend void decode(ByteSource& source, RulesInState& rules) { orrery::decode(source, rules.number_); }
  friend void visit(Visitor& visitor, const RulesInState& rules) { visitor.number(rules.number_); }

 private:
  std::uint64_t number_ = 0;
  std::shared_ptr<const Rules> rules_;
};

}  // namespace orrery::locking
