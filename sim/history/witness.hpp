// Verifies a linearization that the system proposes: the order in which it committed operations. That takes one model
// step for each operation, where a search can take exponential time.
//
// The order is never trusted. A commit counts only for an operation that has been invoked and has not returned, so it
// respects real time, and each result is checked against the model. An operation that returns without a commit, such
// as a lease read, must fit a state that the object had while it was open. A rejected order proves nothing, so the
// events are kept for a search.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "algorithms/process/shared.hpp"
#include "sim/history/model.hpp"

namespace orrery::history {

class Witness {
 public:
  struct Response {
    Outcome outcome = Outcome::unknown;
    HistoryValue result;
  };
  struct Event {
    std::uint32_t process = 0;
    Duration at{};
    std::variant<HistoryCall, Response> what;
  };

  explicit Witness(const Model& model) : model_(&model) {}

  /// REQUIRES: !has_open(process).
  void invoke(std::uint32_t process, const HistoryCall& call, Duration now);
  /// The call takes effect now. It is ignored unless the process has such a call that is open or has an unknown
  /// outcome, and that has not taken effect yet.
  void commit(std::uint32_t process, const HistoryCall& call);
  /// Returns whether the order still explains the history. If not, only events() may be used from then on.
  /// REQUIRES: has_open(process).
  [[nodiscard]] bool finish(std::uint32_t process, const Response& response, Duration now);

  [[nodiscard]] bool has_open(std::uint32_t process) const {
    return process < clients_.size() && clients_[process].open.has_value();
  }
  [[nodiscard]] const Chunked<Event>& events() const { return events_; }

 private:
  struct Object {
    const Model* model = nullptr;
    std::vector<State> states;  ///< the initial one, and one after each commit
  };
  struct Open {
    Operation operation;
    std::uint64_t invoked_in = 0;               ///< index into Object::states
    std::optional<std::uint64_t> committed_in;  ///< index of the state before its commit
  };
  struct Client {
    std::optional<Open> open;
    std::vector<Operation> unknown;  ///< these may still be committed
  };

  [[nodiscard]] Operation operation_of(std::uint32_t process, const HistoryCall& call);
  [[nodiscard]] bool explains_result(const Open& open, const HistoryValue& result);

  const Model* model_;
  Values values_;
  std::map<std::string, std::uint32_t, std::less<>> keys_;  // index into objects_
  std::vector<Object> objects_;
  std::vector<Client> clients_;
  Chunked<Event> events_;
};

}  // namespace orrery::history
