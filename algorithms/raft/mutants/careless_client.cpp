// The client mutants: a wrapper that alters the replies or the requests of a correct client.
#include "algorithms/raft/mutants/careless_client.hpp"

#include <utility>

namespace orrery::raft {

namespace {

class CarelessClient final : public Process {
 public:
  CarelessClient(std::shared_ptr<const kv::ClientConfig> config, Mutant mistake)
      : client_(std::move(config)), mistake_(mistake) {}

  void on_message(Context& context, NodeId from, const Message& message) override {
    const auto* reply = message.as<kv::Reply>();
    if (mistake_ != Mutant::client_ignores_serial || reply == nullptr)
      return client_.on_message(context, from, message);
    kv::Reply taken = *reply;
    taken.serial = client_.state.serial;
    client_.on(context, from, taken);
  }
  void on_timer(Context& context, TimerId timer) override {
    if (mistake_ == Mutant::client_renumbers_retry && client_.state.pending) {
      kv::Request request = *client_.state.pending->request.as<kv::Request>();
      request.serial = ++client_.state.serial;
      client_.state.pending->request = Message::of(std::move(request));
    }
    client_.on_timer(context, timer);
  }

  void on_start(Context& context, const Durable& durable) override { client_.on_start(context, durable); }
  void on_durable(Context& context, Lsn upto) override { client_.on_durable(context, upto); }
  void on_operation(Context& context, const Operation& operation) override { client_.on_operation(context, operation); }
  bool show(FaceBox& face) const override { return client_.show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<CarelessClient>(*this); }
  bool digest(DigestSink& sink) const override { return client_.digest(sink); }
  bool visit_with(Visitor& visitor) const override { return client_.visit_with(visitor); }
  [[nodiscard]] const void* tag() const override { return &Process::tag_of<CarelessClient>; }
  [[nodiscard]] const Process* core() const override { return &client_; }

 private:
  kv::Client client_;
  Mutant mistake_;
};

}  // namespace

std::unique_ptr<Process> make_client(std::shared_ptr<const kv::ClientConfig> config,
                                     const Mutants<Mutant, mutants_max>& mutants) {
  if (mutants.on(Mutant::retry_storm)) {
    auto without_backoff = std::make_shared<kv::ClientConfig>(*config);
    without_backoff->doublings_max = 0;
    config = std::move(without_backoff);
  }
  for (const Mutant mistake : {Mutant::client_ignores_serial, Mutant::client_renumbers_retry})
    if (mutants.on(mistake)) return std::make_unique<CarelessClient>(std::move(config), mistake);
  return std::make_unique<kv::Client>(std::move(config));
}

}  // namespace orrery::raft
