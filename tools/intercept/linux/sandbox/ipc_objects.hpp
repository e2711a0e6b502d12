// What a node has created in the host's IPC and network namespaces, because it has none of its own.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>

namespace orrery::programs {

class IpcObjects {
 public:
  /// Of System V IPC.
  enum class Kind : std::uint8_t { memory, semaphores, queue };

  IpcObjects() = default;
  IpcObjects(const IpcObjects&) = delete;
  IpcObjects& operator=(const IpcObjects&) = delete;
  /// Removes the objects from the host, as the end of a namespace would.
  ~IpcObjects();

  void add(Kind kind, int id) { ids_.emplace(kind, id); }
  [[nodiscard]] bool contains(Kind kind, int id) const { return ids_.contains({kind, id}); }

  /// `address`: the bytes of an abstract sockaddr_un.
  void add_socket(const std::string& address) { sockets_.insert(address); }
  [[nodiscard]] bool has_socket(const std::string& address) const { return sockets_.contains(address); }

 private:
  std::set<std::pair<Kind, int>> ids_;
  std::set<std::string> sockets_;
};

}  // namespace orrery::programs
