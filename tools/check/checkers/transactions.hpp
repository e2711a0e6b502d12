// Converts `txn` operations for algorithms/isolation, which uses Elle's models and anomaly names.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "algorithms/isolation/words.hpp"
#include "tools/check/checkers/operation.hpp"

namespace orrery::checkers {

class Transactions {
 public:
  /// A transaction's ID is its index in `ops`. Its steps are its result if it succeeded, and otherwise its value.
  Transactions(const Ops& ops, isolation::Datatype datatype);

  [[nodiscard]] const isolation::History& converted() const { return converted_; }
  /// This object must outlive the result.
  [[nodiscard]] isolation::Words words(std::function<std::string(isolation::TransactionId)> name) const;

 private:
  /// Assigns consecutive numbers to distinct values.
  struct Numbering {
    std::map<Json, std::uint32_t> numbers;
    std::vector<Json> values;

    std::uint32_t of(const Json& value);
  };

  void add_step(const Json& step, bool is_committed);

  isolation::History converted_;
  Numbering keys_;
  Numbering elements_;
};

}  // namespace orrery::checkers
