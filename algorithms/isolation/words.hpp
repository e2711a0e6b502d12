// Anomalies in words: each step with the two operations that give it, so that a reader can hold it against the history.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "algorithms/isolation/anomaly.hpp"

namespace orrery::isolation {

/// What things are called by whoever made the history.
struct Names {
  std::function<std::string(TransactionId)> transaction;
  std::function<std::string(Key)> key;
  std::function<std::string(Element)> element;
};

class Words {
 public:
  /// The history must outlive it.
  Words(const History& history, Names names) : history_(history), names_(std::move(names)) {}

  [[nodiscard]] std::string name(TransactionId id) const { return names_.transaction(id); }
  /// `append x 3`, `read x [1 2]`; of a long list the end.
  [[nodiscard]] std::string op(OpId id) const;
  /// Why the one comes before the other.
  [[nodiscard]] std::string reason(const Dependency& step) const;
  /// What a case of no_version_order supposes.
  [[nodiscard]] std::string supposition(const Cycle& cycle) const;
  /// What is wrong, of an anomaly without a cycle.
  [[nodiscard]] std::string finding(const Anomaly& anomaly) const;
  /// Its name and all that shows it, in one line.
  [[nodiscard]] std::string sentence(const Anomaly& anomaly) const;

 private:
  [[nodiscard]] std::string key_in_words(Key key) const;
  [[nodiscard]] std::string did(OpId id, std::size_t around = none) const;
  [[nodiscard]] std::string found(const Op& read, std::size_t around) const;
  [[nodiscard]] std::string who(OpId id) const { return name(history_.ops[id].transaction); }
  [[nodiscard]] std::string element(OpId id) const { return names_.element(history_.ops[id].element); }
  [[nodiscard]] std::size_t place_in(OpId read, Element wanted) const;
  [[nodiscard]] std::string why_later(const Dependency& step) const;
  [[nodiscard]] std::string disorder(const std::vector<OpId>& ops) const;

  const History& history_;
  Names names_;
};

/// `ww`, `wr`, `rw`, `process`, `realtime`.
[[nodiscard]] std::string_view word_of(Relation relation);

/// The transactions that it speaks of, each once: those of a cycle in its order.
[[nodiscard]] std::vector<TransactionId> transactions_of(const History& history, const Anomaly& anomaly);

}  // namespace orrery::isolation
