// Tells apart the processes of one node that print lock records without a `client`. Two live processes are two clients,
// as the workers of gunicorn are. A process takes over from one that has exited, because a script may print each record
// from a process of its own.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/spec/records.hpp"

namespace orrery::programs {

class LockClients {
 public:
  using IsAlive = std::function<bool(int process)>;

  /// Fills in the record's client, unless it is the node's first: `w1/2` is the second of w1. Returns the records by
  /// which clients whose processes have exited give up that lock; they come first.
  [[nodiscard]] std::vector<spec::LockRecord> identify(spec::LockRecord& record, const std::string& node, int process,
                                                       const IsAlive& is_alive) {
    auto own = std::ranges::find(clients_, process, &Client::process);
    if (own == clients_.end())
      own = std::ranges::find_if(clients_, [&](const Client& each) { return !is_alive(each.process); });
    if (own == clients_.end())
      own = clients_.insert(own, {.name = clients_.empty() ? "" : fmt::format("{}/{}", node, clients_.size() + 1)});
    own->process = process;
    record.client = own->name;
    if (record.state == spec::LockState::released)
      own->locks.erase(record.name);
    else
      own->locks.insert(record.name);

    std::vector<spec::LockRecord> releases;
    for (Client& other : clients_)
      if (other.process != process && !is_alive(other.process) && other.locks.erase(record.name) > 0)
        releases.push_back({spec::LockState::released, record.name, other.name});
    return releases;
  }

 private:
  struct Client {
    std::string name;
    int process = 0;
    std::set<std::string> locks{};  // that it holds or waits for
  };

  std::vector<Client> clients_;
};

}  // namespace orrery::programs
