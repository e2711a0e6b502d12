// Checks printed operations that name no workload for linearizability, as they arrive. A program that uses a real
// client library can thus serve as a client.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/history/monitor.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

class ClientHistory {
 public:
  /// `model`: the option `history`. Throws OptionError.
  explicit ClientHistory(const std::string& model);

  /// Records the entry. Returns an error message, or an empty string if the entry is valid.
  [[nodiscard]] std::string take(const Operated& entry, Duration now);
  /// No more entries will come. An open operation holds back the verdict on later ones until then.
  void settle() { monitor_.settle(); }

  [[nodiscard]] history::Verdict verdict() const { return monitor_.verdict(); }
  [[nodiscard]] bool is_violated() const { return monitor_.broken().has_value(); }
  /// Describes the violation, using the process names that the programs printed. REQUIRES: is_violated().
  [[nodiscard]] std::string evidence() const;

 private:
  const history::Model* model_;
  history::Monitor monitor_;
  std::map<std::string, std::uint32_t, std::less<>> processes_;
};

}  // namespace orrery::programs
