// Hosts a library that takes events and returns updates: a log that a fixed leader replicates to the other servers.
#include <algorithm>
#include <optional>

#include <orrery/main.hpp>

#include "algorithms/kv/client.hpp"
#include "algorithms/kv/machine.hpp"
#include "algorithms/kv/operations.hpp"

using namespace orrery;

// The unmodified library. Its log begins with a bootstrap entry that no client requested, committed at boot.
template <class Data>
class CopiedLog {
 public:
  using Entry = std::optional<Data>;
  struct Packet {
    std::size_t peer = 0;  // the receiver of an outgoing packet, or the sender of an incoming one
    std::size_t stored = 0, committed = 0;
    std::vector<Data> entries{};  // the entries after the first `stored`
  };
  struct Event {
    std::vector<Data> submitted{};
    std::optional<Packet> received{};
  };
  struct Update {
    std::vector<Data> save{};
    std::vector<Packet> send{};
    std::vector<Entry> apply{};
  };

  CopiedLog(std::size_t self, std::size_t servers, const std::vector<Data>& saved) : self_(self), stored_(servers, 1) {
    log_.insert(log_.end(), saved.begin(), saved.end());
  }
  Update step(const Event& event) {
    Update update;
    const auto add = [&](const Data& data) { update.save.push_back(data), log_.push_back(data); };
    for (const Data& data : event.submitted) add(data);
    if (self_ == 0) {
      if (event.received)
        stored_[event.received->peer] = std::max(stored_[event.received->peer], event.received->stored);
      stored_[0] = log_.size();
      std::vector<std::size_t> sorted = stored_;
      std::sort(sorted.begin(), sorted.end(), std::greater<>());
      committed_ = std::max(committed_, sorted[sorted.size() / 2]);
      for (std::size_t peer = 1; peer < stored_.size() && !event.received; ++peer) {
        update.send.push_back({peer, stored_[peer], committed_});
        for (std::size_t i = stored_[peer]; i < log_.size(); ++i) update.send.back().entries.push_back(*log_[i]);
      }
    } else if (event.received) {
      for (std::size_t i = 0; i < event.received->entries.size(); ++i)
        if (event.received->stored + i == log_.size()) add(event.received->entries[i]);
      committed_ = std::max(committed_, std::min(event.received->committed, log_.size()));
      update.send.push_back({0, log_.size(), committed_});
    }
    while (applied_ < committed_) update.apply.push_back(log_[applied_++]);
    return update;
  }

 private:
  std::size_t self_, committed_ = 1, applied_ = 0;
  std::vector<std::size_t> stored_;  // the length of each server's log
  std::vector<Entry> log_{std::nullopt};
};

// The library's packet as a described type, so that diagrams, traces and invariants can read it.
struct Copy {
  std::uint64_t stored = 0, committed = 0;
  std::vector<Message> requests;
  ORRERY_DESCRIBE(Copy, stored, committed, requests);
};

class Host final : public ProcessOf<Host, std::variant<kv::Request, Copy>> {
 public:
  using Library = CopiedLog<Message>;
  explicit Host(std::vector<NodeId> servers) : servers_(std::move(servers)) {}

  void on_start(Context& context, const Durable& durable) override {
    std::vector<Message> saved;
    for (const JournalRecord& record : durable.records)
      if (!record.corrupt()) saved.push_back(record.content);
    library_.emplace(rank_of(context.self()), servers_.size(), saved);
    on_timer(context, {});
  }
  void on_timer(Context& context, TimerId) override {
    context.set_timer({}, std::chrono::milliseconds(20));
    take(context, library_->step({}));
  }
  void on(Context& context, NodeId, const kv::Request& request) {
    if (context.self() == servers_[0]) return take(context, library_->step({{Message::of(request)}, {}}));
    context.send_now(request.session.client,
                     Message::of(kv::Reply{request.session, request.serial, kv::Status::not_leader, {}, servers_[0]}));
  }
  void on(Context& context, NodeId from, const Copy& copy) {
    take(context, library_->step({{}, Library::Packet{rank_of(from), copy.stored, copy.committed, copy.requests}}));
  }
  void on_durable(Context&, Lsn) override {}
  [[nodiscard]] kv::ClientFace face() const { return {}; }  // exposes no state

  struct State {
    kv::Machine machine;
    ORRERY_DESCRIBE_AS("HostState", State, machine);
  };
  State state;

 private:
  void take(Context& context, const Library::Update& update) {
    for (const Message& entry : update.save) context.append(entry);
    if (!update.save.empty()) context.sync();
    for (const Library::Packet& packet : update.send)
      context.send(servers_[packet.peer], Message::of(Copy{packet.stored, packet.committed, packet.entries}));
    for (const Library::Entry& entry : update.apply) {
      if (!entry) continue;  // the bootstrap entry
      const auto& request = *entry->as<kv::Request>();
      const Message result = state.machine.apply(request).result;
      if (context.self() == servers_[0] && !result.empty())
        context.send(request.session.client,
                     Message::of(kv::Reply{request.session, request.serial, kv::Status::ok, result}));
    }
  }
  [[nodiscard]] std::size_t rank_of(NodeId node) const {
    return static_cast<std::size_t>(std::find(servers_.begin(), servers_.end(), node) - servers_.begin());
  }

  std::vector<NodeId> servers_;
  std::optional<Library> library_;
};

const System& copied_system() {
  static const System system = [] {
    System made;
    made.name = "copied";
    made.about = "a store on a log that is copied";
    made.servers = {process_spec<Host>()};
    made.clients = {process_spec<kv::Client>()};
    const auto label = [](const Message& message) { return std::string(message.type().name); };
    made.messages = {{&type_of<kv::Request>(), 0, false, label, "a client asks"},
                     {&type_of<kv::Reply>(), 0, true, label, "and is answered"},
                     {&type_of<Copy>(), 0, false, label, "the log, or how much of it there is"}};
    made.records = kv::types();
    made.operations = kv::operations();
    made.workloads = kv::workloads();
    made.history = kv::history();
    made.default_nodes = 3;
    made.bind = [](const SystemSetup& setup) {
      Parts parts;
      parts.server = [servers = setup.servers](NodeId) { return std::make_unique<Host>(servers); };
      const auto client = std::make_shared<const kv::ClientConfig>(kv::ClientConfig{setup.servers});
      parts.client = [client](NodeId) { return std::make_unique<kv::Client>(client); };
      parts.judges = [] { return std::vector<std::unique_ptr<Judge>>(); };
      return parts;
    };
    return made;
  }();
  return system;
}

int main(int argc, char** argv) { return orrery::main(argc, argv, {&copied_system()}); }
