// The record of service: for each client and kind of operation, when it asked and with what result. Workloads, printed
// histories, lock records, probes, suites and decoded requests all feed one, and recovery.hpp reads it.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>

#include "algorithms/process/shared.hpp"
#include "algorithms/process/types.hpp"

namespace orrery {

/// Who asks for what.
struct RequestSource {
  NodeId node = no_node;
  std::string client;
  std::string kind{};    ///< such as `put` or `GET /orders/*`; empty if it is unknown
  std::string server{};  ///< empty if it is unknown

  auto operator<=>(const RequestSource&) const = default;  // NOLINT(modernize-use-nullptr)
};

enum class RequestResult : std::uint8_t {
  served,
  contended,  ///< another client had what it asked for
  refused,    ///< the system said no, as it may do in a conflict
  failed,     ///< an error or a timeout
  waiting,    ///< it has no result yet
  not_begun   ///< it is due, but its client is busy; only measurements have these
};

/// A value whose copies share what they have in common.
class ServiceRecord {
 public:
  struct Request {
    Duration asked{};
    Duration ended{};  ///< while it is waiting: the present time
    std::uint32_t source = 0;
    RequestResult result{};
    Duration queued{};           ///< how much of that time it waited for its own client
    Duration timeout{};          ///< how long its client waits for a result; 0 if that is unknown
    bool has_timed_out = false;  ///< if it is contended: measurements count it as failed all the same
  };

  /// The number of the source, which is added if it is new.
  [[nodiscard]] std::uint32_t number_of(const RequestSource& source) {
    if (const auto known = sources_->find(source); known != sources_->end()) return known->second;
    const auto number = static_cast<std::uint32_t>(sources_->size());
    sources_.write().emplace(source, number);
    return number;
  }
  /// Requests may be added in any order. Complexity: constant.
  void add(const Request& request) { requests_.push_back(request); }
  void add(const RequestSource& source, Duration asked, Duration ended, RequestResult result) {
    add({asked, ended, number_of(source), result});
  }

  [[nodiscard]] bool empty() const { return requests_.empty(); }
  [[nodiscard]] const Chunked<Request>& requests() const { return requests_; }
  [[nodiscard]] const std::map<RequestSource, std::uint32_t>& sources() const { return *sources_; }

 private:
  Cow<std::map<RequestSource, std::uint32_t>> sources_;
  Chunked<Request> requests_;
};

}  // namespace orrery
