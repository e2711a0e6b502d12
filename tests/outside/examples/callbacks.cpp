// Hosts a small C-style store that gets memory and disk writes through callbacks.
#include <cstring>
#include <new>

#include <orrery/main.hpp>

#include "algorithms/guest/memory.hpp"
#include "algorithms/kv/client.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"

using namespace orrery;

// The unmodified library: a map from titles to texts. It needs an allocator and asynchronous disk writes.
struct shelf_io {
  void* (*allocate)(std::size_t size);
  void (*write)(void (*done)(void* request), void* request);
};
struct shelf_book {
  char *title, *text;
  shelf_book* next;
};
struct shelf {
  const shelf_io* io;
  shelf_book* books;
};
char* shelf_copy(const shelf* own, const char* text) {
  return std::strcpy(static_cast<char*>(own->io->allocate(std::strlen(text) + 1)), text);
}
void shelf_restore(shelf* own, const char* title, const char* text) {
  own->books =
      new (own->io->allocate(sizeof(shelf_book))) shelf_book{shelf_copy(own, title), shelf_copy(own, text), own->books};
}
void shelf_put(shelf* own, const char* title, const char* text, void (*done)(void*), void* request) {
  shelf_restore(own, title, text);
  own->io->write(done, request);
}
const char* shelf_get(const shelf* own, const char* title) {
  for (const shelf_book* book = own->books; book != nullptr; book = book->next)
    if (std::strcmp(book->title, title) == 0) return book->text;
  return nullptr;
}

// The adapter: one instance of the library, its heap, and the requests that are waiting for the disk.
class Host final : public ProcessOf<Host, std::variant<kv::Request>> {
 public:
  struct State {
    kv::Sessions sessions;  // detects retried requests
    ORRERY_DESCRIBE_AS("HostState", State, sessions);
  };
  explicit Host(NodeId self) : memory_(self.value) {}

  void on_start(Context& context, const Durable& durable) override {
    begin(context);
    static const shelf_io io{allocate, write};
    library_ = new (allocate(sizeof(shelf))) shelf{&io, nullptr};
    for (const JournalRecord& record : durable.records) {
      if (record.corrupt()) continue;
      const auto& request = *record.content.as<kv::Request>();
      const auto& put = *request.command.as<kv::Put>();
      shelf_restore(library_, put.key.c_str(), put.value.c_str());
      state.sessions.record(request.session, request.serial, {});
    }
  }
  void on(Context& context, NodeId, const kv::Request& request) {
    begin(context);
    request_ = &request;
    const Asked asked{request.session, request.serial};
    const kv::Session* last = state.sessions.find(request.session);
    if (last != nullptr && request.serial <= last->serial) return answer(asked, Message::of(kv::Done{}));
    if (const auto* get = request.command.as<kv::Get>()) {
      const char* text = shelf_get(library_, get->key.c_str());
      return answer(asked, Message::of(text != nullptr ? kv::Value{true, text} : kv::Value{}));
    }
    const auto& put = *request.command.as<kv::Put>();
    state.sessions.record(request.session, request.serial, {});
    shelf_put(library_, put.key.c_str(), put.value.c_str(), written, new (allocate(sizeof(Asked))) Asked(asked));
  }
  void on_durable(Context& context, Lsn upto) override {
    begin(context);
    for (; !writing_.empty() && writing_.front().record <= upto; writing_.erase(writing_.begin()))
      writing_.front().done(writing_.front().request);
  }
  void on_timer(Context&, TimerId) override {}
  [[nodiscard]] kv::ClientFace face() const { return {}; }  // exposes no state

  State state;

 private:
  struct Asked {
    kv::SessionId session;
    kv::Serial serial;
  };
  struct Writing {
    Lsn record;
    void (*done)(void* request);
    void* request;
  };

  void begin(Context& context) {
    memory_.enter();
    active_ = this;
    context_ = &context;
  }
  void answer(const Asked& asked, Message result) {  // sent once all writes so far are durable
    context_->send(asked.session.client,
                   Message::of(kv::Reply{asked.session, asked.serial, kv::Status::ok, std::move(result)}));
  }

  // The library's callbacks. Events are handled one at a time, and active_ is the adapter handling the current one.
  static void* allocate(std::size_t size) { return active_->memory_.allocate_or_fail(size); }
  static void write(void (*done)(void*), void* request) {
    active_->writing_.push_back({active_->context_->append(Message::of(*active_->request_)), done, request});
    active_->context_->sync();
  }
  static void written(void* request) { active_->answer(*static_cast<Asked*>(request), Message::of(kv::Done{})); }

  static inline Host* active_ = nullptr;
  guest::Memory memory_;
  shelf* library_ = nullptr;  // allocated in memory_, like everything it points to
  Context* context_ = nullptr;
  const kv::Request* request_ = nullptr;
  std::vector<Writing> writing_;
};

const System& shelf_system() {
  static const System system = [] {
    System made;
    made.name = "shelf";
    made.about = "a store in C behind a host";
    made.servers = {process_spec<Host>()};
    made.clients = {process_spec<kv::Client>()};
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
      parts.server = [](NodeId node) { return std::make_unique<Host>(node); };
      const auto client = std::make_shared<const kv::ClientConfig>(kv::ClientConfig{setup.servers});
      parts.client = [client](NodeId) { return std::make_unique<kv::Client>(client); };
      parts.judges = [] { return std::vector<std::unique_ptr<Judge>>(); };
      return parts;
    };
    return made;
  }();
  return system;
}

int main(int argc, char** argv) { return orrery::main(argc, argv, {&shelf_system()}); }
