// Whether clients get answers, judged from TCP segments, so that a client can be any program.
//
// A client is a driver, a built-in client, or a node that has never listened on a port. It asks when it connects or
// sends data on a connection that it opened. Any reply is an answer, except an HTTP status of 5xx.
// Other refusals show only in a printed history: the client loses an operation, and then does nothing but reconnect.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/phases.hpp"
#include "tools/intercept/checks/reply_reader.hpp"
#include "tools/intercept/linux/net/segment.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

inline constexpr std::string_view answers_property = "programs.answers";

class ClientAnswers {
 public:
  struct LongWait {
    NodeId client;
    NodeId server;
    std::uint32_t connection = 0;
    Duration since{};
    bool was_overtaken = false;  ///< by the answer to another request, so the client may have given it up
  };

  /// `config` must outlive it.
  explicit ClientAnswers(const Config& config) : config_(config) {}

  /// Call for every event of a node.
  void follow(const Step& step);
  /// The run ends. If every program waits, that can be long after the last event.
  void end_at(Duration now) { last_event_ = now; }
  /// The node has listened on a port, so it is no client unless it is a driver.
  void add_listener(NodeId node) { listeners_.insert(node); }

  /// Of the programs that were answered earlier and still ask: whether all got an answer to their last request. Nothing
  /// if there is no such program, or if a fault excuses it.
  [[nodiscard]] std::optional<bool> are_programs_answered(const WorldView& world, Duration now) const;
  /// For evidence: the first program that is not answered; empty if there is none.
  [[nodiscard]] std::string why_not(const WorldView& world, Duration now) const;
  /// For a failure signature: how the requests of `client` end, or with no_node those of the program that why_not()
  /// names. Empty for a built-in client.
  [[nodiscard]] std::string cause_of_trouble(const WorldView& world, NodeId client, Duration now) const;
  /// At the end of a run: a client that kept asking in the absence of faults, and never got a single answer.
  [[nodiscard]] std::optional<Phases::Overdue> never_answered(const WorldView& world, Duration now) const;
  /// At the end of a run: the clients that were answered at first, and whose later requests all failed or hung.
  [[nodiscard]] std::vector<Phases::Outage> outages(const WorldView& world) const;
  /// At the end of a run: the clients that were left without an answer, whether or not that proves a failure.
  /// Those that ended before `since` do not count.
  [[nodiscard]] std::vector<std::string> failing_requests(const WorldView& world, Duration since) const;
  /// The requests of programs that have had no answer for several seconds.
  [[nodiscard]] std::vector<LongWait> long_waits(Duration now) const;
  /// Since when a connection that the client opened has carried no data, if that is several seconds ago.
  [[nodiscard]] std::optional<LongWait> long_silence(NodeId client, NodeId server, std::uint32_t connection,
                                                     Duration now) const;
  /// The time of the last event that it has followed, or of the end of the run.
  [[nodiscard]] Duration last_event() const { return last_event_; }

 private:
  struct Request {
    Duration sent{};
    std::uint16_t port = 0;
    bool is_connected = false;
    std::uint64_t stream_end = 0;  // how much the client has sent on the connection
    bool is_open = true;           // it waits for an answer
    bool is_one_way = false;       // the client closed its side right after sending
    bool is_reply_due = false;     // by its protocol, or because a driver has blocked for one
    Duration last_data{};          // from the server
    ReplyReader replies{};
  };
  /// What a server's port has done before, and clients therefore wait for.
  struct PortHabits {
    std::uint32_t greetings = 0;  // in a row
    bool answers_after_fin = false;
  };
  /// A driver's last request, which it waited for in vain.
  struct Stall {
    NodeId server;
    Duration from{};
    Duration until{};
    bool is_http = false;
  };
  /// Requests that have failed in a row while no fault was active.
  struct Failures {
    std::uint32_t count = 0;
    Duration first{};
    Duration last{};
    void add(Duration now);
    [[nodiscard]] bool is_outage() const;
  };
  struct Asker {
    std::map<std::pair<NodeId, std::uint32_t>, Request> connections;  // by server and number
    bool was_answered = false;
    std::set<NodeId> answered_by;
    bool has_sent_data = false;
    bool has_awaited = false;    // it has waited in vain for a reply that was due, long enough to be a timeout
    bool was_disturbed = false;  // before its first answer
    bool runs = true;
    bool has_succeeded = false;  // a driver has exited with status 0
    Failures failures;           // since the last answer
    std::map<NodeId, Failures> failures_by_server;
    std::map<std::string, Failures> failures_by_endpoint;  // of HTTP
    bool last_failed = false;
    bool was_refused = false;  // the last failure was that of a connection attempt
    Duration last_activity{};
    Duration last_answer{};
    Duration last_served{};  // the last answer that was no mere handshake: HTTP, or it left no request open
    Duration slowest_answer{};
    std::optional<Stall> given_up;            // since the last answer
    std::optional<std::uint32_t> reconnects;  // since its last history entry, if that was an `info`
    Duration last_connect{};
    std::string reason;  // of the last failure
    std::string cause;   // the same without the server's name
    [[nodiscard]] bool is_waiting_on(const Request& request) const {
      return request.is_open && !request.is_one_way && request.sent >= last_activity;
    }
  };

  [[nodiscard]] bool is_program(NodeId node) const { return config_.plans.contains(node); }
  [[nodiscard]] bool is_driver(NodeId node) const;
  [[nodiscard]] bool is_client(NodeId node) const;
  [[nodiscard]] bool is_disturbed(const WorldView& world, NodeId client) const;
  /// Notes which answers a driver waits for. Call after the rest of a step.
  void begin_waits(const Step& step, Asker& asker) const;
  void sent(const Step& step, NodeId to, const Segment& segment);
  void received(const Step& step, const Segment& segment);
  void take_reply(const Step& step, NodeId server, Request& request, const ReplyReader::Reply& reply);
  void expire_half_closed(const Step& step, Asker& asker);
  void printed(NodeId node, const Message& fact);
  void fail(const Step& step, NodeId server, const Request& request, std::string_view reason);
  /// What is wrong with the program's requests now; empty if nothing is.
  [[nodiscard]] std::string trouble_of(const WorldView& world, NodeId node, const Asker& asker, Duration now) const;
  [[nodiscard]] std::optional<Stall> stall_of(const WorldView& world, NodeId node, const Asker& asker) const;

  const Config& config_;
  std::map<NodeId, Asker> askers_;
  std::set<NodeId> listeners_;
  std::map<std::pair<NodeId, std::uint16_t>, PortHabits> ports_;
  Duration last_event_{};
  Duration last_fault_{};  // its start or its end
};

}  // namespace orrery::programs
