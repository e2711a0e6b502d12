// Inference: from what transactions read to the order of each key's versions, as far as that shows, and so to the
// dependencies. What is wrong without any cycle is found on the way.
#pragma once

#include <cstdint>
#include <span>
#include <stdexcept>
#include <vector>

#include "algorithms/isolation/graph.hpp"

namespace orrery::isolation {

/// The same element is written to a key twice, by transactions that may both have committed.
class WrittenTwice : public std::runtime_error {
 public:
  WrittenTwice(OpId earlier, OpId later)
      : std::runtime_error("an element is written to one key twice"), first(earlier), second(later) {}
  OpId first;
  OpId second;
};

/// What a committed transaction left in a key, and who read just that.
struct Version {
  OpId write = none;
  std::vector<OpId> reads{};
};

struct Inferred {
  Graph graph;
  std::vector<Anomaly> anomalies{};  ///< the first of each kind
  std::vector<OpId> longest_read{};  ///< of lists, by key
  /// For each key that has several: the versions whose order among each other the graph may lack.
  std::vector<std::vector<Version>> unordered{};
};

/// Throws WrittenTwice. Complexity: linear in the size of the history, but for sorting.
[[nodiscard]] Inferred infer(const History& history, const Assumptions& assumptions);

/// One key at a time: what lists and registers have in common.
class KeyInference {
 public:
  KeyInference(const History& whole, const Assumptions& assumed, Inferred& into);

  /// Takes up the key of these operations: all its writes and the reads of transactions that ended ok, in their order.
  void take_up(std::span<const OpId> of_key);
  /// Transactions of unknown outcome whose writes to this key were read have committed.
  void note_commits();
  /// Finds what is wrong with a read by itself, and with a transaction by itself.
  void judge_reads();

  [[nodiscard]] const Op& op(OpId id) const { return history.ops[id]; }
  [[nodiscard]] bool is_committed(TransactionId id) const { return committed_[id]; }
  /// none: nobody wrote it.
  [[nodiscard]] OpId writer_of(Element element) const { return writers_[element]; }
  [[nodiscard]] bool was_aborted(Element element) const {
    return writer_of(element) != none && !is_committed(op(writer_of(element)).transaction);
  }
  /// The next write to the key in the transaction of this operation; none: there is none.
  [[nodiscard]] OpId next_write(OpId id) const { return next_write_[id]; }
  /// One more than the greatest.
  [[nodiscard]] std::size_t elements() const { return writers_.size(); }
  /// Calls `visit` with the operations of each transaction on the key.
  template <class Visit>
  void for_each_transaction(Visit&& visit) const {
    for (std::size_t first = 0, end = 0; first < ops.size(); first = end) {
      while (end < ops.size() && op(ops[end]).transaction == op(ops[first]).transaction) ++end;
      visit(ops.subspan(first, end - first));
    }
  }

  /// Nothing if both are of one transaction.
  void depend(Relation relation, Basis basis, OpId from, OpId to);
  /// Each of the reads misses each of the writes, but for that of its own transaction. Both are sorted.
  void miss(Basis basis, std::span<const OpId> reads, std::span<const OpId> writes);
  void report(Anomaly::Kind kind, std::vector<OpId> shown_by, Element element = nothing);

  const History& history;
  const Assumptions& assumptions;
  Inferred& inferred;
  std::span<const OpId> ops;

 private:
  void judge_found(OpId read);
  void judge_internally(std::span<const OpId> own);
  void find_lost_updates(std::vector<OpId> first_reads);

  std::vector<bool> committed_;   // by transaction
  std::vector<OpId> writers_;     // by element
  std::vector<OpId> last_found_;  // by element: the read that it was last met in
  std::vector<OpId> next_write_;  // by operation
};

/// The versions of lists: the longest read tells their order. Keeps its memory from key to key.
class ListVersions {
 public:
  explicit ListVersions(KeyInference& key) : key_(key), places_(key.elements(), none) {}
  void infer();

 private:
  void find_order();
  void order_writes();
  void place_read(OpId read);

  KeyInference& key_;
  OpId longest_ = none;
  std::vector<Element> order_;         // what it found, without the aborted and each once
  std::vector<std::uint32_t> places_;  // by element: in order_
  std::vector<OpId> unlisted_;         // of each committed transaction the first append that is not in order_
  std::vector<OpId> reads_of_all_;     // that found no append missing of those in order_
};

/// The versions of a register: a read tells only which one it found.
void infer_register(KeyInference& key);

}  // namespace orrery::isolation
