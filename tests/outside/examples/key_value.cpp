// A key-value server that forwards each request to a mirror, and replies once the request is on both disks.
#include <orrery/main.hpp>

#include "algorithms/kv/client.hpp"
#include "algorithms/kv/machine.hpp"
#include "algorithms/kv/operations.hpp"

using namespace orrery;

struct Copy final : ProcessOf<Copy, std::variant<kv::Request, kv::Reply>> {
  struct State {
    kv::Machine machine;
    ORRERY_DESCRIBE_AS("CopyState", State, machine);
  };
  explicit Copy(NodeId mirror) : mirror_(mirror) {}

  void on_start(Context&, const Durable& durable) override {
    for (const JournalRecord& record : durable.records)
      if (!record.corrupt()) state.machine.apply(*record.content.as<kv::Request>());
  }
  void on(Context& context, NodeId from, const kv::Request& request) {
    const Message result = state.machine.apply(request).result;
    context.append(Message::of(request));
    if (context.self() == mirror_)
      context.send(from, Message::of(kv::Reply{request.session, request.serial, kv::Status::ok, result}));
    else
      context.send(mirror_, Message::of(request));  // sent once the record is durable here
    context.sync();
  }
  void on(Context& context, NodeId, const kv::Reply& reply) {
    context.send_now(reply.session.client, Message::of(reply));
  }
  void on_timer(Context&, TimerId) override {}
  void on_durable(Context&, Lsn) override {}
  [[nodiscard]] kv::ClientFace face() const { return {}; }  // exposes no state

  State state;

 private:
  NodeId mirror_;
};

const System& mirrored() {
  static const System system = [] {
    System made;
    made.name = "mirrored";
    made.about = "a store on two disks";
    made.servers = {process_spec<Copy>()};
    made.clients = {process_spec<kv::Client>()};
    made.added = {{"mirror", "has a copy of all", "", 1, 1, {process_spec<Copy>()}}};
    made.messages = {
        {&type_of<kv::Request>(), 0, false, [](const Message&) { return std::string("request"); }, "a client asks"},
        {&type_of<kv::Reply>(), 0, true, [](const Message&) { return std::string("reply"); }, "and is answered"}};
    made.records = kv::types();
    made.operations = kv::operations();
    made.workloads = kv::workloads();
    made.history = kv::history();
    made.default_nodes = 1;
    made.bind = [](const SystemSetup& setup) {
      Parts parts;
      parts.server = parts.added = [mirror = setup.added_called("mirror").front()](NodeId) {
        return std::make_unique<Copy>(mirror);
      };
      const auto client = std::make_shared<const kv::ClientConfig>(kv::ClientConfig{setup.servers});
      parts.client = [client](NodeId) { return std::make_unique<kv::Client>(client); };
      parts.judges = [] { return std::vector<std::unique_ptr<Judge>>(); };
      return parts;
    };
    return made;
  }();
  return system;
}

int main(int argc, char** argv) { return orrery::main(argc, argv, {&mirrored()}); }
