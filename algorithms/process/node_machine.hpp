// NodeMachine is the disk and kernel of a node that keeps files instead of a write-ahead log, such as an unmodified
// binary. It outlives the node's process. The runtime reports the scenario's faults to it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/choices.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/process/spread.hpp"

namespace orrery {

/// What the disk loses in a crash.
enum class Lose : std::uint8_t {
  nothing,   ///< all that was written survives, synced or not
  unsynced,  ///< any part of the unsynced data; all of it with default choices
  torn,      ///< like unsynced, but the first lost write survives in part
  all,       ///< everything: a wiped disk
};

/// The system calls that fail with an I/O error.
enum class FailingCalls : std::uint8_t { write, sync, read };

struct DiskFault {
  enum class Kind : std::uint8_t { lie, stall, slow, full, error, rot, lose, misdirect, wipe };
  Kind kind{};
  std::uint64_t key = 0;      ///< identifies the action that caused the fault
  std::string path{};         ///< a pattern for the affected files; empty: all
  Spread sync{};              ///< slow
  std::uint32_t sectors = 1;  ///< rot, lose, an error of reads
  FailingCalls calls{};       ///< error
};

/// How a failing name server responds.
enum class DnsError : std::uint8_t { servfail, nxdomain, timeout };

/// A fault that only a machine can have, and that the runtime passes on without interpreting it.
struct MachineFault {
  enum class Kind : std::uint8_t {
    exec,
    restart,  ///< precedes a crash or a graceful stop, and says how the node starts from then on
    dns_slow,
    dns_fail,
    dns_stale,
    pause_thread,
    tcp_reset,
    tcp_truncate,
    tcp_drop_idle
  };
  Kind kind{};
  std::string id{};             ///< of the action, for messages
  std::uint64_t key = 0;        ///< identifies this occurrence of the action
  std::uint64_t seed = 0;       ///< for the fault's random choices
  std::string command{};        ///< exec; restart: empty keeps the command line
  std::string image{};          ///< restart: empty keeps the image
  bool new_address = false;     ///< restart
  bool rolling = false;         ///< restart: the next node waits until this one is_ready()
  Spread delay{};               ///< dns_slow
  DnsError error{};             ///< dns_fail
  std::vector<NodeId> names{};  ///< DNS and TCP: the nodes whose names or connections are affected; empty: all
  std::string syscall{};        ///< the kinds of system calls at which it starts, such as "fsync, rename"
  /// Only in SystemSetup::machine_faults: the nodes that it acts on; empty if that is not known before the run.
  std::vector<NodeId> targets{};
  Duration idle{};  ///< tcp_drop_idle
};

/// Not copyable, so a world that contains one cannot be forked.
class NodeMachine {
 public:
  /// Fires at the process when a disk fault or a pause ends, or the time of day jumps: it may be waiting for that.
  static constexpr TimerId disk_answers{0};

  virtual ~NodeMachine() = default;
  /// Call before the first boot: sets the sync latency and the disk's capacity in bytes (0: unlimited).
  virtual void equip(const Spread& sync, std::uint64_t size) = 0;
  virtual void begin(const DiskFault& fault, Picker& luck) = 0;
  /// One of the faults that began with this key is over.
  virtual void end(std::uint64_t key) = 0;
  /// The process has died. Unless `lose` is nothing, the power has failed too. Returns what the kernel still sends.
  [[nodiscard]] virtual std::vector<Send> crash(Lose lose, Picker& luck) = 0;
  /// The kernel's reply to a message while the node is crashed; empty if there is none.
  [[nodiscard]] virtual Message answer(const Message& message) const = 0;
  virtual void set_paused(bool /*paused*/) {}
  /// Whether a paused node's process still gets its messages and timers, to do the kernel's part of the work.
  [[nodiscard]] virtual bool handles_events_while_paused() const { return false; }
  /// An operator stops the node's program gracefully, or starts it again. Such faults nest.
  virtual void set_terminated(bool /*terminated*/) {}
  [[nodiscard]] virtual bool is_terminated() const { return false; }
  virtual void begin_fault(const MachineFault& /*fault*/) {}
  /// The fault that began with this key is over.
  virtual void end_fault(std::uint64_t /*key*/) {}
  /// Whether a fault with this key has ever met a file, a write, a sync or a read.
  [[nodiscard]] virtual bool has_applied_disk_fault(std::uint64_t /*key*/) const { return true; }
  /// Whether the DNS or TCP fault with this key has met a lookup or a connection.
  [[nodiscard]] virtual bool has_applied_fault(std::uint64_t /*key*/) const { return true; }
  /// Whether it counts against the fault budget although its node is up.
  [[nodiscard]] virtual bool is_impaired() const { return is_terminated(); }
  /// Whether its program has become ready since it last started.
  [[nodiscard]] virtual bool is_ready() const { return true; }
};

}  // namespace orrery
