// Reduces a trace with millions of requests to the few records that a load diagram needs. A node's number of requests
// in flight rises with each request and falls with each response. Within one short time slice, only the net change is
// kept.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "sim/trace/record.hpp"

namespace orrery::tools {

class LoadSieve {
 public:
  /// Appends the remaining records to `kept`, in an order that can be drawn. `kept` must outlive this object.
  LoadSieve(const trace::TraceHeader& header, std::vector<trace::TraceRecord>& kept);

  void add(const trace::TraceRecord& record);

 private:
  struct Request {
    std::uint64_t message = 0;
    std::size_t from = 0, to = 0;
    trace::TraceTime sent = 0, came = 0;
    const std::string* type = nullptr;  // of types_
  };

  void add(const trace::TraceRecord& record, const trace::Sent& sent);
  /// Emits the requests that arrived in this time slice and have no response yet.
  void end_moment();

  std::vector<trace::TraceRecord>& kept_;
  trace::TraceTime moment_;            // length of a time slice
  trace::TraceTime now_ = 0;           // index of the current slice
  std::map<std::string, bool> types_;  // request and response types; true for responses
  std::set<std::string> facts_;        // fact types that start or end something in a diagram
  std::unordered_map<std::uint64_t, Request> under_way_;
  std::map<std::size_t, std::vector<Request>> came_;  // requests in this time slice, by node
};

}  // namespace orrery::tools
