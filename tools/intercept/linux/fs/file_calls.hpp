// I/O on regular files. The host kernel moves the data, after the power-failure model has recorded what it replaces. A
// sync takes as long as the scenario's disk needs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/fs/node_disk.hpp"
#include "tools/intercept/linux/io/host_file.hpp"

namespace orrery::programs {

/// A `kept` path is where the host stores a file of the node's disk. It is empty for any other file.
class FileCalls {
 public:
  /// Where sendfile(), splice() and copy_file_range() have their arguments.
  struct Copy {
    std::uint64_t in_offset_at = 0;  ///< the address of an offset; 0: the descriptor's own
    std::uint64_t out_offset_at = 0;
    std::size_t size_index = 0;  ///< of the argument
  };

  /// `disk` must outlive it.
  explicit FileCalls(NodeDisk& disk) : disk_(disk) {}

  // Each of these completes the thread's call.
  [[nodiscard]] Answer read(Thread& thread, const HostFile& file, const Transfer& transfer);
  [[nodiscard]] Answer write(Kernel& kernel, Thread& thread, const HostFile& file, const Transfer& transfer);
  /// REQUIRES: `out` is a regular file, and reading `in` does not block.
  [[nodiscard]] Answer copy(Kernel& kernel, Thread& thread, const HostFile& in, const HostFile& out, const Copy& call);
  [[nodiscard]] Answer resize(Kernel& kernel, Thread& thread, const HostStatus& file, const std::string& kept,
                              std::uint64_t size);
  /// `result`: of the call, if the sync succeeds.
  [[nodiscard]] Answer sync(Kernel& kernel, Thread& thread, PendingSync::Of of, const std::string& kept,
                            std::int64_t result = 0);

  /// Records a write that is about to happen. Returns 0, or the errno with which a disk fault fails it.
  [[nodiscard]] int prepare_write(const Kernel& kernel, const HostStatus& file, std::uint64_t from,
                                  std::uint64_t count);
  /// Cached until forget_paths(), which must precede every removal or renaming.
  [[nodiscard]] const std::string& kept_path(const HostStatus& file);
  void forget_paths() { kept_paths_.clear(); }
  /// The entries of an open directory as of its last rewind; empty at first.
  [[nodiscard]] std::vector<std::string>& listing_of(const std::shared_ptr<File>& directory);

  /// When the next sync ends; `forever` if there is none that is not stalled.
  [[nodiscard]] Duration next_time() const;
  /// Ends the syncs that are due. Returns their threads, each with the result of its call.
  [[nodiscard]] std::vector<std::pair<pid_t, std::int64_t>> finish_syncs(Duration now);
  /// The names of the files whose syncs have begun since the last call.
  [[nodiscard]] std::vector<std::string> take_begun() { return std::exchange(begun_, {}); }

 private:
  struct WaitingSync {
    pid_t thread = 0;
    PendingSync sync;
    Duration due{};
    std::int64_t result = 0;
  };

  [[nodiscard]] bool is_unreadable(const HostFile& file, std::optional<std::uint64_t> position, std::uint64_t count);
  Answer write_synchronously(Kernel& kernel, Thread& thread, const HostStatus& file);
  std::int64_t finish(const WaitingSync& waiting);

  NodeDisk& disk_;
  std::map<FileId, std::string> kept_paths_;  // by the host's ID
  std::map<std::weak_ptr<File>, std::vector<std::string>, std::owner_less<>> listings_;
  std::vector<WaitingSync> waiting_;
  std::vector<std::string> begun_;
};

}  // namespace orrery::programs
