// A completed operation is reported as in a scenario's `expect`: its result or OK on success, otherwise FAIL or
// UNKNOWN.
#include "tools/real/serve/operation_service.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::serving {
namespace {

Message operation_of(const System& system, const Words& words) {
  const auto spec = std::ranges::find(system.operations, words.front(), &OperationSpec::name);
  if (spec == system.operations.end()) {
    std::vector<std::string_view> usages;
    usages.reserve(system.operations.size());
    for (const OperationSpec& each : system.operations) usages.emplace_back(each.usage);
    throw OperationError(fmt::format("unknown command; those of {} are: {}", system.name, fmt::join(usages, "; ")));
  }
  return spec->parse(std::vector<std::string_view>(words.begin() + 1, words.end()));
}

std::string reply_to(const System& system, Outcome outcome, const Message& result) {
  if (outcome == Outcome::fail) return error_reply("FAIL it has taken no effect");
  if (outcome == Outcome::unknown) return error_reply("UNKNOWN no answer has come; it may still take effect");
  if (result.empty()) return std::string(ok_reply);
  const std::string text = system.result_text != nullptr ? system.result_text(result) : print(result);
  return text.empty() ? std::string(ok_reply) : text_reply(text);
}

}  // namespace

class OperationService::Asker final : public Dialogue, public std::enable_shared_from_this<Asker> {
 public:
  Asker(Reply reply, OperationService& service) : Dialogue(std::move(reply)), service_(service) {}

  bool take(Words& words) override {
    if (waits_) return false;
    try {
      Message command = operation_of(*service_.host_.settings().system, words);
      if (!service_.host_.has_booted()) throw OperationError("this node waits for the other nodes");
      hold_client();
      wanted_ = std::move(command);
      waits_ = true;
    } catch (const OperationError& error) {
      reply(error_reply(fmt::format("ERR {}", error.what())));
    }
    return true;
  }
  [[nodiscard]] bool waits() const override { return waits_; }

  /// Returns whether it submitted an operation.
  bool ask(std::uint32_t client) {
    if (wanted_.empty()) return false;
    host::Host& host = service_.host_;
    host.ask(client, {.command = std::exchange(wanted_, {})},
             [self = shared_from_this(), &system = *host.settings().system](Outcome outcome, const Message& result) {
               self->waits_ = false;
               self->reply(reply_to(system, outcome, result));
             });
    return true;
  }

 private:
  /// A client whose connection has closed becomes free when its last operation completes.
  void hold_client() {
    if (holds_) return;
    const auto free = std::ranges::find_if(service_.clients_, &std::weak_ptr<Asker>::expired, &Client::holder);
    if (free == service_.clients_.end())
      throw OperationError(fmt::format("all {} clients of this node have their caller", host::clients_per_host));
    free->holder = weak_from_this();
    holds_ = true;
  }

  OperationService& service_;
  Message wanted_;  // not yet handed to the client
  bool waits_ = false;
  bool holds_ = false;
};

std::shared_ptr<Dialogue> OperationService::open(Dialogue::Reply reply) {
  return std::make_shared<Asker>(std::move(reply), *this);
}

bool OperationService::turn() {
  for (std::uint32_t index = 0; index < clients_.size(); ++index) {
    Client& client = clients_[index];
    if (client.served && client.served->expired()) {
      client.served.reset();
      host_.restart_client(index);
      return true;
    }
    if (const std::shared_ptr<Asker> asker = client.holder.lock(); asker && asker->ask(index)) {
      client.served = asker;
      return true;
    }
  }
  return false;
}

}  // namespace orrery::serving
