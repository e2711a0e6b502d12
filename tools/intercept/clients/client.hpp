// A built-in client for an unmodified server. It uses the server's own protocol over one connection, runs one operation
// at a time, and reports each outcome as ok, failed or unknown.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "algorithms/process/process.hpp"
#include "tools/intercept/clients/protocols.hpp"
#include "tools/intercept/linux/net/tcp.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

struct ClientFace {
  NodeId server = no_node;  ///< the server that it contacts
  bool pending = false;
  ORRERY_DESCRIBE_AS("StoreClient", ClientFace, server, pending);
};

class Client final : public Process {
 public:
  /// `rank`: the client's index. Each client starts with a different server.
  Client(std::shared_ptr<const Config> config, std::uint32_t rank) : config_(std::move(config)), server_(rank) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_operation(Context& context, const Operation& operation) override;
  void on_message(Context& context, NodeId from, const Message& message) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}

  bool show(FaceBox& face) const override {
    return face.update([this] { return ClientFace{server(), operation_.has_value()}; });
  }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<Client>(*this); }
  bool digest(DigestSink&) const override { return false; }
  bool visit_with(Visitor&) const override { return false; }
  [[nodiscard]] const void* tag() const override { return &tag_of<Client>; }

 private:
  [[nodiscard]] NodeId server() const { return config_->servers[server_ % config_->servers.size()]; }
  void connect(Context& context, std::uint16_t port);
  /// Drops the connection, and makes `node` the server that it contacts.
  void turn_to(Context& context, NodeId node);
  /// Returns false if the redirect leads to no server, or the operation has had too many.
  [[nodiscard]] bool follow(Context& context, const Redirect& redirect);
  void ask(Context& context);
  void handle_tcp_events(Context& context);
  /// Parses the received bytes, which may hold a response. `ended`: the connection is closed.
  void handle_received(Context& context, bool ended);
  void finish(Context& context, Outcome outcome, Message result = {});
  void hang_up(Context& context);
  /// Drops the connection and moves on to another server.
  void switch_server(Context& context);
  /// Sends pending data, and sets a timer for the next thing to do.
  void flush_and_wait(Context& context);

  std::shared_ptr<const Config> config_;
  std::uint32_t server_;
  std::optional<Tcp> tcp_;
  std::optional<ConnectionId> connection_;
  bool is_open_ = false;
  bool is_greeted_ = false;  // the server has confirmed that it accepts requests
  std::string came_;
  std::optional<Operation> operation_;
  bool asked_ = false;           // the request has been sent
  std::uint32_t redirects_ = 0;  // of the operation
  std::string preface_;          // of the last redirect, until its response has arrived
  Monotonic deadline_ = Monotonic::max();
  Monotonic again_at_ = Monotonic::max();  // when to retry a lock that was held
  std::map<std::string, bool> locks_;      // locks that it holds; false: that it may hold
};

}  // namespace orrery::programs
