// A server issues ticket numbers, and logs each one so that it never repeats.
#include <doctest/doctest.h>
#include <orrery/test.hpp>
using namespace std::chrono_literals;

struct Want {
  ORRERY_DESCRIBE(Want);
};
struct Ticket {
  std::size_t number;
  ORRERY_DESCRIBE(Ticket, number);
};
orrery::Task<> server(orrery::Node& node) {
  for (auto last = node.recovered<Ticket>().size();;) {
    const auto request = co_await node.receive<Want>();
    node.append(Ticket{++last});
    node.reply(request, Ticket{last});
  }
}
orrery::Task<> client(orrery::Node& node) {
  for (int i = 0; i < 3; ++i)
    if (const auto ticket = co_await node.call<Ticket>(node.id("server"), Want{}, 100ms)) node.observe(*ticket);
}

TEST_CASE("no ticket is issued twice") {
  orrery::Test test("tickets");
  test.node("server", server).nodes("client", 2, client);
  test.always("unique", [](Ticket ticket, std::set<std::size_t>& seen) { return seen.insert(ticket.number).second; });
  CHECK(test.fuzz());
}
