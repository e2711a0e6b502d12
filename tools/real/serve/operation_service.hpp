// Serves any system over the Redis protocol. A request is an operation in scenario syntax, such as `acquire L`, and
// goes to one of the system's clients. A connection keeps the same client, and whatever that client holds, until it
// closes. The client is then restarted, so its locks expire and the next connection inherits nothing.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "tools/real/host/host.hpp"
#include "tools/real/serve/service.hpp"

namespace orrery::serving {

class OperationService final : public Service {
 public:
  explicit OperationService(host::Host& host) : host_(host), clients_(host::clients_per_host) {}

  [[nodiscard]] std::shared_ptr<Dialogue> open(Dialogue::Reply reply) override;
  bool turn() override;

 private:
  class Asker;

  struct Client {
    std::weak_ptr<Asker> holder;
    std::optional<std::weak_ptr<Asker>> served;  ///< the connection whose operations it has run since its start
  };

  host::Host& host_;
  std::vector<Client> clients_;
};

}  // namespace orrery::serving
