// Tests the class in mailbox.hpp without changing it. The class has a bug, so this program fails.
#include <iostream>

#include <orrery/test.hpp>

#include "mailbox.hpp"
using namespace std::chrono_literals;

struct Bytes {
  std::string data;
  ORRERY_DESCRIBE(Bytes, data);
  [[nodiscard]] std::string label() const { return Mailbox::parse(data).ShortDebugString(); }
};
struct Delivered {
  unsigned number;
  ORRERY_DESCRIBE(Delivered, number);
};

struct Simulated final : Platform {
  orrery::Node& node;
  explicit Simulated(orrery::Node& self) : node(self) {}
  void send(const std::string& bytes) override { node.broadcast(node.peers(), Bytes{bytes}); }
  Callback start_timer(std::chrono::milliseconds delay, Callback callback) override {
    return [timer = node.after(delay, callback)] { timer.cancel(); };
  }
  void store(const std::string& bytes, Callback when_durable) override {
    node.append(Bytes{bytes});
    node.sync_then(when_durable);
  }
  std::vector<std::string> load() override {
    std::vector<std::string> all;
    for (const Bytes& record : node.recovered<Bytes>()) all.push_back(record.data);
    return all;
  }
  void deliver(const Letter& letter) override { node.observe(Delivered{letter.number()}); }
};

orrery::Task<> host(orrery::Node& node) {
  Simulated platform(node);
  Mailbox mailbox(platform);
  if (node.index() == 0)
    for (const auto time : {0ms, 700ms, 1400ms}) node.after(time, [&mailbox] { mailbox.post("hello"); });
  for (;;) {
    const auto message = co_await node.receive<Bytes>();
    mailbox.receive(message->data);
  }
}

int main() {
  orrery::Test test("mailbox");
  test.nodes("host", 2, host).faults({.reliable = {"host1"}});
  test.always("once", [](Delivered letter, std::set<unsigned>& seen) { return seen.insert(letter.number).second; });
  const orrery::Report report = test.fuzz();
  std::cout << report;
  return report ? 0 : 1;
}
