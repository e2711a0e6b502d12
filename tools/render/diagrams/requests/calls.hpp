// Groups the messages of a run into calls. A call is a request and its replies, together with the requests that the
// server made while handling it, like a trace in distributed tracing. Binaries pass no trace IDs, so a nested request
// is attributed by its timing and by the identifiers that it shares with the outer one.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "tools/render/diagrams/requests/identifiers.hpp"
#include "tools/render/diagrams/requests/output.hpp"
#include "tools/render/diagrams/scene/view.hpp"
#include "tools/render/traffic/messages.hpp"

namespace orrery::diagrams::requests {

struct Call {
  std::vector<std::size_t> messages;  ///< indices, in the order of sending; never empty
  TraceTime from = 0;
  TraceTime to = 0;  ///< when its last message was read, or sent if it never was
  Words words;       ///< of its messages, except for long lists such as the result of a final check
};

/// What the requests view needs to know about a run.
struct Activity {
  const Recording* recording = nullptr;
  std::vector<traffic::Message> messages;
  /// For each message, when the receiver could first read it: on arrival, or when its pause ended.
  std::vector<traffic::Instant> readable;
  std::vector<Call> calls;  ///< in the order of their first messages
  std::vector<OutputLine> output;
  TraceTime usual_latency = 0;  ///< the median

  /// Whether the network or a pause held the message up, or it was lost.
  [[nodiscard]] bool is_held_up(std::size_t message) const;
};

/// `recording` must outlive the result.
[[nodiscard]] Activity activity_of(const Recording& recording);

}  // namespace orrery::diagrams::requests
