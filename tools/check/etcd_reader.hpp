// Reads the operations.json files of etcd's robustness tests, in the format used since 2023; see
// tools/docs/reference/history-formats.md. Errors give the file, line and column.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/history/etcd_record.hpp"

namespace orrery::tools {

/// Whether the text begins as such a file does.
[[nodiscard]] bool is_etcd_record(std::string_view text);

/// Puts one record together from the files of its clients.
class EtcdReader {
 public:
  /// `client`: the file's client; if empty, each request names its own. Throws BadInput.
  void read(const std::string& file, std::string_view text, const std::string& client = {});
  /// Returns the record. The reader cannot be used afterward.
  [[nodiscard]] history::etcd::Record take();
  /// The names of unknown members that were skipped because they cannot change a verdict.
  [[nodiscard]] const std::vector<std::string>& passed_over() const { return passed_over_; }

 private:
  class File;

  history::etcd::Record record_;  // until take(), its keys are numbered as they came
  std::map<std::string, history::etcd::Key, std::less<>> keys_;
  std::vector<bool> is_closed_;  // by key: the bound right behind it is among them
  std::map<std::string, std::uint32_t> clients_;
  std::vector<std::string> passed_over_;
};

}  // namespace orrery::tools
