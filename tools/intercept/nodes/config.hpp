// The scenario options for unmodified binaries and their built-in clients.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "algorithms/process/doubt.hpp"
#include "algorithms/process/node_machine.hpp"
#include "algorithms/process/options.hpp"
#include "tools/base/input/scenario_variables.hpp"
#include "tools/intercept/jobs/node_plan.hpp"
#include "tools/intercept/linux/fs/survival.hpp"
#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"
#include "tools/intercept/linux/scheduler/thread_order.hpp"

namespace orrery::programs {

/// The protocol that built-in clients use.
enum class Protocol : std::uint8_t {
  redis,
  redis_primary,  ///< Redis, but clients use only a server that is not a replica
  etcd,
  memcached,
  http  ///< the requests are defined by the option `requests`
};

/// What the fault `pause` stops.
enum class PauseScope : std::uint8_t {
  process,  ///< like SIGSTOP: the kernel still accepts connections and data
  machine   ///< like a suspended virtual machine
};

/// Whether a server that exits on its own is started again.
enum class RestartPolicy : std::uint8_t { no, on_failure, always };

/// What the final checks of a scenario without probes wait for.
enum class FinalAfter : std::uint8_t {
  recovery,  ///< the recovery period, and then the servers' readiness
  ready      ///< only their readiness
};

struct Options {
  std::string run;
  Protocol client = Protocol::redis;
  std::uint32_t port = 0;  ///< 0: the protocol's default
  std::string password;    ///< for Redis; empty: no password
  Duration timeout = std::chrono::seconds(1);
  Texts requests;                           ///< HTTP request templates, keyed by operation name
  std::string answer;                       ///< JSON pointer to the value in an HTTP response; empty: whole body
  std::string leader, candidate, follower;  ///< regular expressions for the output lines that announce each role
  Texts facts;                              ///< regular expressions for output lines, keyed by fact name
  Texts files;                              ///< files to create in each node's directory
  Texts needs;                              ///< required packages, checked before a run
  std::string history = "key-value";        ///< the model for operations that programs print
  std::string isolation = "strict-serializable";
  std::string allow;                    ///< anomalies of workloads
  std::string errors, harmless_errors;  ///< regular expressions for output lines
  FileSystemKind file_system = FileSystemKind::ext4;
  ThreadStrategy threads = ThreadStrategy::random;
  PauseScope pause = PauseScope::process;
  std::string user;                                ///< a name, UID or UID:GID; empty: see default_credentials()
  Texts prepare, ready, waits_for, test_commands;  ///< keyed by lists of nodes; see NodePlan
  Texts assertions;                                ///< kinds, keyed by name
  Duration final_timeout = std::chrono::seconds(30);
  Duration recovery_timeout = std::chrono::seconds(60);
  Duration probe_timeout = std::chrono::seconds(10);
  Duration suite_pause = std::chrono::seconds(1);
  std::string tolerated_failures;  ///< a regular expression; empty: all
  Duration ready_interval_max = std::chrono::milliseconds(100);
  Duration ready_timeout = std::chrono::seconds(5);
  Duration port_timeout = std::chrono::seconds(5);
  std::string start_date;  ///< empty: first_day
  FinalAfter final_after = FinalAfter::recovery;
  bool count_from_setup = false;
  bool drivers_must_end = false;
  bool wait_for_setup = false;
  bool faulty_until_ready = false;
  std::string image;          ///< for a node that is not in `images`
  Texts images, aliases;      ///< keyed by lists of nodes
  std::string missing_image;  ///< the command that gets the image which this machine's programs stand in for
  Texts environment;
  Texts variables;       ///< sources, keyed by name; see ScenarioVariables
  std::string hostname;  ///< empty: the node's name
  RestartPolicy restart = RestartPolicy::no;
  std::string expected_ends;  ///< a regular expression
  std::string stop_signal;    ///< empty: the image's, or SIGTERM
  Duration stop_timeout = std::chrono::seconds(10);
  // Only for a node with an image:
  std::string entrypoint, workdir;  ///< empty: the image's
  Texts volumes;                    ///< sources, keyed by the path in the node
  bool init = false;
};

struct Config {
  Options options;
  std::vector<NodeId> servers;
  std::vector<std::string> names;   ///< the names of all nodes
  std::map<NodeId, Options> own{};  ///< the options of each server and job
  std::uint32_t pct_depth = 0;      ///< if above 0, threads are scheduled by PCT, overriding `threads`
  bool talks = false;               ///< stdin and stdout carry protocol lines; only stderr is logged
  Limits limits{};
  std::map<NodeId, UserIds> users{};   ///< the IDs for each server that sets `user` and has no image
  std::map<NodeId, NodePlan> plans{};  ///< for each server and job
  /// For each node with an image, from the time when its machine is created.
  std::map<NodeId, std::shared_ptr<const Container>> containers{};
  tools::ScenarioVariables variables{};  ///< expanded only as a text reaches a program, so that no message has a value
  std::set<NodeId> endless{};            ///< the nodes for which the scenario itself sets `drivers_must_end` to false
  Stances stances{};
  Ratio loss{};                        ///< of the network without faults
  std::vector<MachineFault> faults{};  ///< those that the scenario may inject
  std::shared_ptr<AddressBook> addresses = std::make_shared<AddressBook>();
};

}  // namespace orrery::programs
