// Decodes the requests of clients from TCP segments, so that a client can be any program, and records their results.
//
// A client is a driver, a built-in client, or a node that has never listened on a port. It asks when it connects or
// sends data on a connection that it opened. Any reply is an answer, except an HTTP status of 5xx.
// Other refusals show only in a printed history, whose entries are recorded too.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/phases.hpp"
#include "algorithms/process/service_record.hpp"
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
    bool was_overtaken = false;   ///< by the answer to another request, so the client may have given it up
    bool is_reply_due = false;    ///< by its protocol, or because a driver has blocked for one
    bool is_reply_usual = false;  ///< the server has answered the client before
  };

  /// `config` must outlive it.
  explicit ClientAnswers(const Config& config) : config_(config) {}

  /// Call for every event of a node.
  void follow(const Step& step);
  /// The run ends. If every program waits, that can be long after the last event.
  void end_at(Duration now) { last_event_ = now; }
  /// The node has listened on a port, so it is no client unless it is a driver.
  void add_listener(NodeId node);

  /// The requests of the programs that have been answered at least once, and the entries of printed histories.
  [[nodiscard]] ServiceRecord record(const WorldView& world, Duration now) const;
  /// The operations of printed histories that programs which still run have invoked and not completed.
  [[nodiscard]] ServiceRecord open_operations(const WorldView& world, Duration now) const;
  /// For evidence: what went wrong last for `client`, or with no_node for any client. May be empty.
  [[nodiscard]] std::string last_trouble(const WorldView& world, NodeId client) const;
  /// The same for a failure signature. Empty for a built-in client.
  [[nodiscard]] std::string cause_of_trouble(NodeId client, Duration now) const;
  /// At the end of a run: a client that kept asking in the absence of faults, and never got a single answer.
  [[nodiscard]] std::optional<Phases::Overdue> never_answered(const WorldView& world, Duration now) const;
  /// At the end of a run: the drivers that sent something which may or may not have needed the answer that it lacks.
  [[nodiscard]] std::vector<std::string> unanswered_data(const WorldView& world) const;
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
    bool is_open_http = false;  // it certainly needs an answer, and has not been recorded as failed
  };
  struct Invocation {
    std::string operation;
    Duration time{};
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
    // By server. A client that then connects may only have been waiting for the port, so they are not recorded yet.
    std::map<NodeId, std::vector<Duration>> refused_connections;
    std::map<std::string, Invocation> invocations;  // of a printed history, by process
    Duration last_stop = Duration::min();           // what it had invoked before then will never complete
    std::uint32_t failures = 0;                     // while no fault was active
    Duration first_failure{};
    Duration last_failure{};
    Duration last_activity{};
    Duration last_answer{};
    Duration last_served{};  // the last answer that was no mere handshake: HTTP, or it left no request open
    Duration slowest_answer{};
    std::optional<Stall> given_up;            // since the last answer
    std::optional<std::uint32_t> reconnects;  // since its last history entry, if that was an `info`
    Duration last_info{};
    Duration last_connect{};
    std::string reason;  // of the last failure
    std::string cause;   // the same without the server's name
    [[nodiscard]] bool is_waiting_on(const Request& request) const {
      return request.is_open && !request.is_one_way && request.sent >= last_activity;
    }
    [[nodiscard]] const std::pair<NodeId, std::uint32_t>* awaited_connection() const;
    /// It has lost an operation of its history, and has done nothing but reconnect since.
    [[nodiscard]] bool keeps_reconnecting() const;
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
  void printed(const Step& step, const Message& fact);
  void add_result(const Step& step, NodeId server, const Request& request, RequestResult result);
  void fail(const Step& step, NodeId server, const Request& request, std::string_view reason);
  /// Like fail(), but the request is not recorded.
  void note_failure(const Step& step, NodeId server, const Request& request, std::string_view reason);
  void add_open_requests(const WorldView& world, NodeId node, Duration now, ServiceRecord& record) const;
  /// The client that `client` names, or with no_node the one that has had trouble last. Null if there is none.
  [[nodiscard]] const std::pair<const NodeId, Asker>* troubled(NodeId client) const;
  [[nodiscard]] std::optional<Stall> stall_of(const WorldView& world, NodeId node, const Asker& asker,
                                              Duration now) const;

  const Config& config_;
  std::map<NodeId, Asker> askers_;
  ServiceRecord requests_;  // also of nodes that turn out to be no clients
  ServiceRecord history_;
  std::set<NodeId> listeners_;
  std::map<std::pair<NodeId, std::uint16_t>, PortHabits> ports_;
  Duration last_event_{};
  Duration last_fault_{};  // its start or its end
};

}  // namespace orrery::programs
