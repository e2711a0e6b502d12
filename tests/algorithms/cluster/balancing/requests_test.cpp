// One process at a time, by hand: what a request and its answer carry, who waits how long, and that boots don't mistake
// each other's answers for their own.
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/cluster/balancing/protocol/backend.hpp"
#include "algorithms/cluster/balancing/protocol/balancer.hpp"
#include "algorithms/cluster/balancing/protocol/client.hpp"
#include "algorithms/process/digest.hpp"

namespace balancing_requests_test {

using namespace orrery;
using namespace orrery::balancing;
using std::chrono::milliseconds;

namespace {

constexpr NodeId the_balancer{0};
constexpr NodeId the_client{9};

/// A command of somebody else's, and its result.
struct Increment {
  std::uint64_t by = 0;
  ORRERY_DESCRIBE_AS("TestIncrement", Increment, by);
};

std::shared_ptr<Config> config_of(std::uint32_t backends) {
  auto config = std::make_shared<Config>();
  config->balancers = {the_balancer};
  config->slot_of.assign(10, Config::no_slot);
  config->balancer_of.assign(10, Config::no_slot);
  config->balancer_of[0] = 0;
  for (std::uint32_t slot = 0; slot < backends; ++slot) {
    config->backends.push_back({slot + 1});
    config->slot_of[slot + 1] = slot;
    config->backend_options.push_back(config->options);
  }
  config->options.balancer.policy = PolicyKind::round_robin;
  return config;
}

/// Picks by a hash of the true time, as a world's picker does.
class TimePicker final : public Picker {
 public:
  explicit TimePicker(Duration now) : now_(now) {}
  std::uint32_t pick(const Site& site, std::uint32_t count) override {
    std::uint64_t mixed = site.id ^ (static_cast<std::uint64_t>(now_.count()) * 0x9e3779b97f4a7c15U);
    mixed = (mixed ^ (mixed >> 29U)) * 0xbf58476d1ce4e5b9U;
    return static_cast<std::uint32_t>(((mixed ^ (mixed >> 32U)) & 0xffff'ffffU) * count >> 32U);
  }

 private:
  Duration now_;
};

/// A node with one process. Its wall clock stands still.
template <class P>
class Alone {
 public:
  Alone(NodeId self, P process) : self_(self), process_(std::move(process)) { boot(process_); }
  void boot(P fresh) {
    process_ = std::move(fresh);
    booted_ = now_;
    run([&](Context& context) { process_.on_start(context, {}); });
  }
  template <class M>
  void hear(NodeId from, M message) {
    run([&](Context& context) { process_.on_message(context, from, Message::of(std::move(message))); });
  }
  void begin(Message command, Retry retry = {}) {
    run([&](Context& context) {
      process_.on_operation(context, {{++operations_}, std::move(command), milliseconds(100), no_node, retry});
    });
  }
  void timer(TimerId timer) {
    run([&](Context& context) { process_.on_timer(context, timer); });
  }
  void pass(Duration time) { now_ += time; }

  /// What the last event sent of this type.
  template <class M>
  [[nodiscard]] std::vector<M> sent() const {
    std::vector<M> all;
    for (const Effect& effect : effects_)
      if (const auto* send = std::get_if<Send>(&effect))
        if (const M* body = send->message.as<M>()) all.push_back(*body);
    return all;
  }
  /// Whom the last event sent something to.
  [[nodiscard]] std::vector<NodeId> told() const {
    std::vector<NodeId> all;
    for (const Effect& effect : effects_)
      if (const auto* send = std::get_if<Send>(&effect)) all.push_back(send->to);
    return all;
  }
  [[nodiscard]] const Finish* finished() const {
    for (const Effect& effect : effects_)
      if (const auto* finish = std::get_if<Finish>(&effect)) return finish;
    return nullptr;
  }
  /// When the last event let the timer fall due; max: it did not set it.
  [[nodiscard]] Duration set(TimerId timer) const {
    for (const Effect& effect : effects_)
      if (const auto* set = std::get_if<SetTimer>(&effect); set != nullptr && set->timer == timer) return set->after;
    return Duration::max();
  }
  [[nodiscard]] const P& process() const { return process_; }

 private:
  template <class Handler>
  void run(const Handler& handler) {
    effects_.clear();
    TimePicker picker(now_);
    Context context(self_, {Monotonic(now_ - booted_), Wall(milliseconds(5))}, picker, effects_, appended_);
    handler(context);
  }

  NodeId self_;
  P process_;
  Duration now_{};
  Duration booted_{};
  Effects effects_;
  Lsn appended_{};
  std::uint64_t operations_ = 0;
};

using LoneBalancer = Alone<Balancer>;
using LoneClient = Alone<Client>;

Request fetch_of(std::uint64_t serial) { return {{serial}, {serial}, 7, {}}; }

}  // namespace

TEST_CASE("who waits behind a repeat that nobody can be asked for is let in, and told so") {
  const auto config = config_of(1);
  config->options.circuit.requests = 1;
  config->options.retry.attempts = 1;
  config->options.health.unhealthy = 1;
  config->options.balancer.panic = {0};
  LoneBalancer balancer(the_balancer, Balancer(config, the_balancer));
  balancer.hear(the_client, fetch_of(1));
  const std::vector<Serve> serves = balancer.sent<Serve>();
  REQUIRE(serves.size() == 1);
  balancer.hear(the_client, fetch_of(2));
  CHECK(balancer.sent<Serve>().empty());
  CHECK(balancer.process().state.waiting.size() == 1);

  balancer.pass(milliseconds(500));
  balancer.timer(Balancer::check_end_timer);  // nobody has answered: the only backend is down
  balancer.hear({1}, Served{serves[0].attempt, Status::error, {}});
  const std::vector<Response> responses = balancer.sent<Response>();
  REQUIRE(responses.size() == 2);
  for (const Response& response : responses) CHECK(response.status == Status::refused);
  CHECK(balancer.process().state.waiting.empty());
}

TEST_CASE("nobody waits for longer than an attempt may take, though repeats keep every place") {
  const auto config = config_of(1);
  config->options.circuit.requests = 1;
  config->options.retry.attempts = 5;
  LoneBalancer balancer(the_balancer, Balancer(config, the_balancer));
  balancer.hear(the_client, fetch_of(1));
  balancer.pass(milliseconds(300));
  balancer.hear(the_client, fetch_of(2));
  balancer.pass(milliseconds(700));
  balancer.timer(Balancer::timeout_timer);  // the attempt is repeated, and its place is not free
  CHECK(balancer.sent<Serve>().size() == 1);
  CHECK(balancer.sent<Response>().empty());
  CHECK(balancer.set(Balancer::timeout_timer) == milliseconds(300));
  balancer.pass(milliseconds(300));
  balancer.timer(Balancer::timeout_timer);
  REQUIRE(balancer.sent<Response>().size() == 1);
  CHECK(balancer.sent<Response>()[0].serial == Serial{2});
  CHECK(balancer.set(Balancer::timeout_timer) == milliseconds(700));
}

TEST_CASE("while one backend starts slowly the others go on taking turns") {
  const auto config = config_of(3);
  config->options.balancer.policy = PolicyKind::weighted_round_robin;
  config->options.health.healthy = config->options.health.unhealthy = 1;
  config->options.slow_start.window = std::chrono::minutes(1);
  LoneBalancer balancer(the_balancer, Balancer(config, the_balancer));
  const auto check = [&](std::vector<NodeId> well) {
    const Check round = balancer.sent<Check>().at(0);
    for (const NodeId backend : well) balancer.hear(backend, Healthy{round.round, 0});
    balancer.timer(Balancer::check_end_timer);
    balancer.timer(Balancer::check_timer);
  };
  check({{2}, {3}});
  check({{1}, {2}, {3}});
  std::map<NodeId, int> served;
  for (std::uint64_t serial = 1; serial <= 20; ++serial) {
    balancer.pass(milliseconds(1));
    balancer.hear(the_client, fetch_of(serial));
    ++served[balancer.told().at(0)];
  }
  CHECK(served[{2}] >= 9);
  CHECK(served[{3}] >= 9);
}

TEST_CASE("two boots share no numbers, though the wall clock shows the same at both") {
  const auto config = config_of(1);
  LoneBalancer balancer(the_balancer, Balancer(config, the_balancer));
  balancer.hear(the_client, fetch_of(1));
  const AttemptId before = balancer.sent<Serve>().at(0).attempt;
  balancer.pass(milliseconds(400));
  balancer.boot(Balancer(config, the_balancer));
  balancer.hear(the_client, fetch_of(1));
  const AttemptId after = balancer.sent<Serve>().at(0).attempt;
  CHECK((before.value >> 32U) != (after.value >> 32U));
  balancer.hear({1}, Served{before, Status::ok, {}});
  CHECK(balancer.sent<Response>().empty());
  balancer.hear({1}, Served{after, Status::ok, {}});
  CHECK(balancer.sent<Response>().size() == 1);

  LoneClient client(the_client, Client(config, the_balancer));
  client.begin(Message::of(Fetch{7}));
  const Serial first = client.sent<Request>().at(0).serial;
  client.pass(milliseconds(400));
  client.boot(Client(config, the_balancer));
  client.begin(Message::of(Fetch{7}));
  CHECK((first.value >> 32U) != (client.sent<Request>().at(0).serial.value >> 32U));
}

TEST_CASE("a command travels with the identity of its operation, the same in each repeat, and its result comes back") {
  const auto config = config_of(2);
  config->options.retry.attempts = 1;
  const Message command = Message::of(Increment{3});
  LoneClient client(the_client, Client(config, the_balancer));
  client.begin(command, {2, {}, std::nullopt});
  const Request first = client.sent<Request>().at(0);
  CHECK(first.command == command);
  CHECK(first.operation == first.serial);
  client.pass(milliseconds(100));
  client.timer(Client::due_timer);
  const Request second = client.sent<Request>().at(0);
  CHECK(second.serial != first.serial);
  CHECK(second.operation == first.operation);
  CHECK(second.command == command);
  CHECK(second.key == first.key);

  LoneBalancer balancer(the_balancer, Balancer(config, the_balancer));
  balancer.hear(the_client, second);
  const Serve serve = balancer.sent<Serve>().at(0);
  CHECK(serve.client == the_client);
  CHECK(serve.operation == first.operation);
  CHECK(serve.command == command);
  balancer.hear({1}, Served{serve.attempt, Status::error, {}});
  const Serve again = balancer.sent<Serve>().at(0);
  CHECK(again.attempt != serve.attempt);
  CHECK(again.operation == first.operation);
  CHECK(again.command == command);
  balancer.hear({2}, Served{again.attempt, Status::ok, Message::of(Increment{8})});
  const Response response = balancer.sent<Response>().at(0);

  client.hear(the_balancer, response);
  REQUIRE(client.finished() != nullptr);
  CHECK(client.finished()->outcome == Outcome::ok);
  CHECK(client.finished()->result == Message::of(Increment{8}));
}

TEST_CASE("a client that gets no answer asks the next balancer, at once or when it has waited") {
  const auto config = config_of(1);
  const NodeId the_other{8};
  config->balancers.push_back(the_other);
  LoneClient client(the_client, Client(config, the_balancer));
  client.begin(Message::of(Fetch{7}), {2, {}, std::nullopt});
  CHECK(client.told() == std::vector{the_balancer});
  client.pass(milliseconds(100));
  client.timer(Client::due_timer);
  CHECK(client.told() == std::vector{the_other});

  LoneClient patient(the_client, Client(config, the_balancer));
  patient.begin(Message::of(Fetch{7}), {2, milliseconds(50), std::nullopt});
  patient.pass(milliseconds(100));
  patient.timer(Client::due_timer);
  CHECK(patient.told().empty());
  patient.pass(milliseconds(50));
  patient.timer(Client::due_timer);
  CHECK(patient.told() == std::vector{the_other});
}

TEST_CASE("nobody knows of a command that was not answered ok whether a copy of it may yet be carried out") {
  const auto config = config_of(1);
  const auto outcome = [&](Message command, Status status) {
    LoneClient client(the_client, Client(config, the_balancer));
    client.begin(std::move(command), {1, {}, std::nullopt});
    client.hear(the_balancer, Response{client.sent<Request>().at(0).serial, status, 0, {}});
    REQUIRE(client.finished() != nullptr);
    return client.finished()->outcome;
  };
  for (const Status status : {Status::refused, Status::overloaded, Status::timeout, Status::error}) {
    CHECK(outcome(Message::of(Increment{1}), status) == Outcome::unknown);
    CHECK(outcome(Message::of(Fetch{7}), status) == Outcome::fail);
  }
}

TEST_CASE("no more repeats are under way than the circuit breaker allows, whatever their budget") {
  const auto repeats = [](std::uint32_t most) {
    const auto config = config_of(1);
    config->options.retry = {1, {1'000'000'000}, 100};
    config->options.circuit.retries = most;
    LoneBalancer balancer(the_balancer, Balancer(config, the_balancer));
    std::vector<AttemptId> attempts;
    for (std::uint64_t serial = 1; serial <= 8; ++serial) {
      balancer.hear(the_client, fetch_of(serial));
      attempts.push_back(balancer.sent<Serve>().at(0).attempt);
    }
    std::size_t repeated = 0;
    for (const AttemptId attempt : attempts) {
      balancer.hear({1}, Served{attempt, Status::overloaded, {}});
      repeated += balancer.sent<Serve>().size();
    }
    return repeated;
  };
  CHECK(repeats(1'000'000) == 8);
  CHECK(repeats(3) == 3);
  CHECK(repeats(0) == 0);
}

TEST_CASE("a check that goes through the queue is answered when its turn has come, and not at all by a full queue") {
  const auto answers = [](bool through_queue, std::uint32_t queue) {
    const auto config = config_of(1);
    config->backend_options[0].health.through_queue = through_queue;
    config->backend_options[0].concurrency = 1;
    config->backend_options[0].queue = queue;
    Alone<Backend> backend({1}, Backend(config, 0));
    backend.hear(the_balancer, Serve{{1}, the_client, {1}, 0, {}});
    backend.hear(the_balancer, Check{7});
    std::vector<std::size_t> sent{backend.sent<Healthy>().size()};
    for (int i = 0; i < 2 && backend.process().face().busy > 0; ++i) {
      backend.timer({0});
      sent.push_back(backend.sent<Healthy>().size());
    }
    return sent;
  };
  CHECK(answers(false, 5) == std::vector<std::size_t>{1, 0});
  CHECK(answers(true, 5) == std::vector<std::size_t>{0, 0, 1});
  CHECK(answers(true, 0) == std::vector<std::size_t>{0, 0});
}

TEST_CASE("a backend that starts again is away until then, and has forgotten its work") {
  const auto config = config_of(1);
  config->backend_options[0].concurrency = 2;
  Alone<Backend> backend({1}, Backend(config, 0));
  for (std::uint64_t attempt = 1; attempt <= 3; ++attempt)
    backend.hear(the_balancer, Serve{{attempt}, the_client, {attempt}, 0, {}});
  backend.hear({5}, monitoring::Recycle{});
  CHECK(backend.process().state.serving == std::vector<Job>(2));
  CHECK(backend.set(Backend::back_timer) == config->options.monitoring.memory.restart);
  backend.hear(the_balancer, Check{1});
  CHECK(backend.sent<Healthy>().empty());
  backend.hear(the_balancer, Serve{{1}, the_client, {1}, 0, {}});
  CHECK(backend.process().face().busy == 0);
  backend.timer(Backend::back_timer);
  backend.hear(the_balancer, Check{2});
  CHECK(backend.sent<Healthy>().size() == 1);
  backend.hear(the_balancer, Serve{{2}, the_client, {2}, 0, {}});
  CHECK(backend.process().face().busy == 1);
}

TEST_CASE("a backend asks its store again when no answer comes") {
  const auto config = config_of(1);
  SystemSetup setup;
  setup.servers = {{5}, {6}};
  setup.added["monitors"] = {{7}};
  config->store = failover::make_config({}, {setup.servers, setup.added_called("monitors"), {}, {{1}}}, 0, setup);
  Alone<Backend> backend({1}, Backend(config, 0));
  backend.hear(the_balancer, Serve{{1}, the_client, {1}, 0, Message::of(Increment{3})});
  backend.timer({0});
  CHECK(backend.sent<kv::Request>().size() == 1);
  const Duration patience = backend.set(Backend::call_timer);
  CHECK(patience == config->store->options.client_retry);
  backend.pass(patience);
  backend.timer(Backend::call_timer);
  CHECK(backend.sent<kv::Request>().size() == 1);
}

TEST_CASE("a cold backend takes longer by what it lacks, and never so long that time overflows") {
  const WarmUpOptions warm_up{std::chrono::minutes(15), 1000};
  CHECK(while_cold(milliseconds(10), std::chrono::minutes(15), warm_up) == milliseconds(10));
  CHECK(while_cold(milliseconds(10), Duration(0), warm_up) == milliseconds(10'000));
  const Duration longest = while_cold(Spread::kLongest * 22, Duration(0), warm_up);
  CHECK(longest == Spread::kLongest * 23);
}

}  // namespace balancing_requests_test
