// Host is the runtime that runs one node of any system outside the simulator. The node's process receives events from
// sockets, clocks and a write-ahead log, one at a time, as it does in a World. A few of the system's clients run next
// to it and serve the connections to its port.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/system.hpp"
#include "sim/world/clock.hpp"
#include "tools/real/host/hosted.hpp"
#include "tools/real/host/identity.hpp"
#include "tools/real/host/journal_writer.hpp"
#include "tools/real/host/peers.hpp"

namespace orrery::host {

/// Internal clients are numbered after all possible nodes, so their numbers do not change when the cluster grows.
inline constexpr std::uint32_t nodes_max = 256;
inline constexpr std::uint32_t clients_per_host = 16;
[[nodiscard]] constexpr NodeId client_at(NodeId node, std::uint32_t client) {
  return {nodes_max + node.value * clients_per_host + client};
}

/// Settings for a node of `orrery live`. It talks only to the last member of its cluster, a proxy that forwards its
/// messages, and reports every event to it. It boots when its Conditions say so, and has no clients.
struct Watched {
  std::vector<Message> first_records;  ///< used if it has no write-ahead log yet
};

struct Settings {
  const System* system = nullptr;
  SystemSetup setup;
  NodeId self{};
  Cluster cluster;
  Identity identity;
  std::optional<Watched> watched{};
};

/// The front end of a Host: handles incoming connections and receives notifications.
class Front {
 public:
  virtual ~Front() = default;
  /// Accepts a new connection. If it is from another node, it should be passed to Host::peers().
  virtual void take(std::unique_ptr<Connection> connection) = 0;
  /// Called in each loop iteration, after the processes have handled their events. Returns whether it invoked an
  /// operation on a client.
  virtual bool turn() { return false; }

  /// A log message from the runtime: an event name and a sentence.
  virtual void on_note(std::string_view /*event*/, std::string_view /*text*/) {}
  virtual void on_face(const FaceBox& /*face*/) {}
  virtual void on_fact(const Message& /*fact*/) {}
  virtual void on_sync(Duration /*took*/) {}
  /// Whether to call on_event(). That call comes before any effect of the event reaches the network or the disk.
  [[nodiscard]] virtual bool records() const { return false; }
  virtual void on_event(const Message& /*real_event*/) {}
};

class Host final : private Hosted::Surroundings, private Peers::Owner {
 public:
  /// `folder` and the listening socket must outlive this object. Throws BadInput if the write-ahead log is corrupt.
  Host(Settings settings, const Folder& folder, int listener);
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  ~Host() override = default;

  /// Runs until `goes_on`, called in each iteration, returns false. Throws Failure, and whatever the process throws.
  void run(Front& front, const std::function<bool()>& goes_on);

  /// Whether the node's process is running. With an empty data directory, the node first waits to hear from its peers.
  [[nodiscard]] bool has_booted() const { return writer_.has_value(); }
  /// Whether the client can accept an operation. REQUIRES: client < clients_per_host.
  [[nodiscard]] bool is_idle(std::uint32_t client) const { return has_booted() && !waiting_.at(client); }
  using Done = std::function<void(Outcome outcome, const Message& result)>;
  /// `done` must not invoke another operation. REQUIRES: is_idle(client); called from Front::turn().
  void ask(std::uint32_t client, Operation operation, Done done);
  /// Crashes the client and starts it again, so that it forgets all that it held for its caller. Does nothing if a
  /// client of its type holds nothing. REQUIRES: as for ask().
  void restart_client(std::uint32_t client);

  [[nodiscard]] const Settings& settings() const { return settings_; }
  [[nodiscard]] const Hosted& node() const { return hosted_.front(); }
  [[nodiscard]] Peers& peers() { return peers_; }
  [[nodiscard]] const Peers& peers() const { return peers_; }

  struct Counts {
    std::uint64_t events = 0;
    std::uint64_t sent = 0;      ///< to other hosts
    std::uint64_t received = 0;  ///< from them
    std::uint64_t records = 0;
    std::uint64_t checkpoints = 0;
  };
  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  [[nodiscard]] NodeId watcher() const { return {static_cast<std::uint32_t>(settings_.cluster.members.size() - 1)}; }
  [[nodiscard]] Hosted* hosted_at(NodeId node);
  [[nodiscard]] std::unique_ptr<Process> make_process() const;
  [[nodiscard]] bool is_founder() const;
  /// Whether any peer has reported earlier contact with this node.
  [[nodiscard]] bool is_remembered() const;
  [[nodiscard]] std::optional<std::vector<Message>> first_records() const;
  void try_to_boot();
  void open_journal(const std::vector<Message>& first_records);
  void boot();
  void turn();
  [[nodiscard]] Duration next_timer() const;
  void fire_timers();
  void deliver_own();
  void take(Hosted& hosted, sim::RealEvent event, const Operation* operation = nullptr);
  void tell(const sim::RealEvent& event);
  void suffer(const Conditions& conditions);

  void transmit(const sim::Envelope& envelope) override;
  void append(NodeId node, const Message& record) override;
  void checkpoint(NodeId node, const Checkpoint& checkpoint) override;
  void sync(NodeId node, Lsn upto) override;
  void observe(NodeId node, const Message& fact) override;
  void finish(NodeId node, const Finish& finish) override;

  void hear(NodeId peer, const Message& message) override;
  [[nodiscard]] bool has_met(NodeId peer) const override;
  void note(NodeId peer, std::string_view what) override;

  Settings settings_;
  const Folder& folder_;
  Parts parts_;
  KernelLuck luck_;
  std::deque<Hosted> hosted_;  // the node, then its clients
  Codec codec_;
  Loop loop_;
  Peers peers_;
  Listener listener_;
  JournalFiles files_;
  std::optional<JournalFiles::Opened> opened_;  // until the boot
  std::optional<JournalWriter> writer_;
  sim::NodeClock clock_;  // over the steady clock
  Front* front_ = nullptr;
  std::deque<sim::RealEvent> own_;  // events between the processes of this host
  std::vector<Done> waiting_;       // by client
  std::uint64_t operations_ = 0;
  Counts counts_;
};

}  // namespace orrery::host
