// Inside a node, the C library is simulated or refused. Outside, it is the real one.
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <latch>
#include <map>
#include <mutex>
#include <random>
#include <semaphore>
#include <set>
#include <shared_mutex>
#include <thread>
#include <tuple>

#include <poll.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <threads.h>
#include <unistd.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/sdk/testing/support.hpp"

namespace orrery::testing::c_calls {
namespace {

using doctest::Contains;

void add_node(Test& test, int (*call)()) {
  test.always("any", [](Seen) { return true; }).node("caller", [call](Node& node) -> Task<> {
    node.observe(Seen{call()});
    co_await node.sleep(1500ms);
    node.observe(Seen{call()});
  });
}

std::pair<int, int> both_values(int (*call)(), std::uint64_t seed = 1) {
  Fixture fixture;
  add_node(fixture.test, call);
  const std::string text = fixture.test.run(seed).text;
  const auto value_at = [&](std::size_t at) { return std::stoi(text.substr(text.find('=', at) + 1)); };
  REQUIRE(doctest::String(text.c_str()) == Contains("observes Seen"));
  return {value_at(text.find("observes Seen")), value_at(text.rfind("observes Seen"))};
}

template <clockid_t Clock>
int milliseconds_of() {
  timespec time{};
  clock_gettime(Clock, &time);
  return static_cast<int>(time.tv_sec % 1000 * 1000 + time.tv_nsec / 1'000'000);
}

TEST_CASE("the clocks of the C library follow the node's") {
  const auto of_day = [] {
    timeval time{};
    gettimeofday(&time, nullptr);
    return static_cast<int>(time.tv_sec % 1000 * 1000 + time.tv_usec / 1000);
  };
  for (const auto clock : {milliseconds_of<CLOCK_MONOTONIC>, milliseconds_of<CLOCK_REALTIME>, +of_day}) {
    const auto [before, after] = both_values(clock);
    CHECK(after - before == 1500);
  }
  const auto [before, after] = both_values([] { return static_cast<int>(std::time(nullptr) % 1000); });
  CHECK(after - before == 1);
}

TEST_CASE("random numbers of the C library repeat with the seed, and differ between seeds") {
  const auto of_kernel = [] {
    int value = 0;
    return getrandom(&value, sizeof value, 0) > 0 ? value : 0;
  };
  // NOLINTNEXTLINE(cert-msc30-c, cert-msc50-cpp, concurrency-mt-unsafe): it is what is tested
  const auto of_rand = [] { return std::rand(); };
  const auto of_device = [] { return static_cast<int>(std::random_device()() >> 1U); };
  for (const auto draw : {+of_kernel, +of_rand, +of_device}) {
    const auto first = both_values(draw);
    CHECK(first.first != first.second);
    CHECK(first == both_values(draw));
    CHECK(first != both_values(draw, 2));
  }
}

TEST_CASE("outside a node, the clock is the real one") {
  static_cast<void>(both_values(milliseconds_of<CLOCK_REALTIME>));
  const Fixture fixture;
  const auto written = std::chrono::file_clock::to_sys(std::filesystem::last_write_time(fixture.folder.str()));
  CHECK(std::chrono::abs(std::chrono::system_clock::now() - written) < 24h);
}

struct Escape {
  const char* doubt;
  const char* words;
  int (*call)();
};
constexpr std::array<Escape, 5> escapes{{
    {"unsimulated.thread", "starts a thread", [] { return std::thread([] {}).join(), 0; }},
    // NOLINTNEXTLINE(bugprone-command-processor): it is what is tested
    {"unsimulated.thread", "starts a process", [] { return std::system("true"); }},
    {"unsimulated.sleep", "sleeps", [] { return std::this_thread::sleep_for(1us), 0; }},
    {"unsimulated.socket", "opens a socket", [] { return close(socket(AF_UNIX, SOCK_DGRAM, 0)), 0; }},
    {"unsimulated.file", "writes the file",
     [] { return std::ofstream(std::getenv("ORRERY_OUT") + std::string("/log")) << "a", 0; }},
}};

TEST_CASE("a call that leaves the simulation fails a test, with its stack") {
  for (const Escape& escape : escapes) {
    Fixture fixture;
    add_node(fixture.test, escape.call);
    const Report report = fixture.test.fuzz({.seeds = 2});
    CHECK(report.verdict == Report::Verdict::violated);
    CHECK(text_of(report) == Contains((std::string("caller ") + escape.words).c_str()));
    CHECK(text_of(report) == Contains(escape.doubt));
    CHECK(text_of(report) == Contains("with this stack"));
    CHECK(!std::filesystem::exists(fixture.folder.str() + "/log"));
  }
}

TEST_CASE("a test can allow such a call") {
  for (const Escape& escape : escapes) {
    Fixture fixture;
    add_node(fixture.test, escape.call);
    const Report allowed = fixture.test.dismiss(escape.doubt).fuzz({.seeds = 2});
    CHECK_MESSAGE(allowed.passed, allowed.text);
  }
}

using NamedCalls = std::map<std::string, std::function<void()>>;

Report run_calling(const std::function<void()>& call, const char* allowed = nullptr) {
  Fixture fixture;
  fixture.test.always("any", [](Seen) { return true; }).node("caller", [&call](Node& node) -> Task<> {
    call();
    node.observe(Seen{});
    co_return;
  });
  if (allowed != nullptr) fixture.test.dismiss(allowed);
  return fixture.test.run();
}

void with_condition(const std::function<void(std::condition_variable&, std::unique_lock<std::mutex>&)>& wait) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable condition;
  wait(condition, lock);
}

/// Each returns by itself after 20 ms.
NamedCalls timed_waits() {
  using std::chrono::system_clock;
  static constexpr timespec moment{0, 20'000'000};
  return {{"steady condition", [] { with_condition([](auto& it, auto& lock) { it.wait_for(lock, 20ms); }); }},
          {"system condition",
           [] { with_condition([](auto& it, auto& lock) { it.wait_until(lock, system_clock::now() + 20ms); }); }},
          {"future", [] { std::promise<int>().get_future().wait_for(20ms); }},
          {"system future", [] { std::promise<int>().get_future().wait_until(system_clock::now() + 20ms); }},
          {"semaphore", [] { static_cast<void>(std::binary_semaphore(0).try_acquire_for(20ms)); }},
          {"timed mutex",
           [] {
             std::timed_mutex mutex;
             const std::scoped_lock lock(mutex);
             static_cast<void>(mutex.try_lock_until(system_clock::now() + 20ms));
           }},
          {"thrd_sleep", [] { thrd_sleep(&moment, nullptr); }},
          {"ppoll", [] { ppoll(nullptr, 0, &moment, nullptr); }},
          {"pselect", [] { pselect(0, nullptr, nullptr, nullptr, &moment, nullptr); }}};
}

void check_refused(const NamedCalls& calls, const char* doubt) {
  for (const auto& [name, call] : calls) {
    const Report report = run_calling(call);
    CHECK_MESSAGE(report.verdict == Report::Verdict::violated, name);
    CHECK_MESSAGE(text_of(report) == Contains(doubt), name);
  }
}

TEST_CASE("every wait with a timeout is refused" * tier::slow()) { check_refused(timed_waits(), "unsimulated.sleep"); }

TEST_CASE("a wait that would never end is refused, also if the code tries again" * tier::slow()) {
  const auto never = [] { return false; };
  check_refused({{"condition", [&] { with_condition([&](auto& it, auto& lock) { it.wait(lock, never); }); }},
                 {"predicate", [&] { with_condition([&](auto& it, auto& lock) { it.wait_for(lock, 1ms, never); }); }},
                 {"future", [] { std::promise<int>().get_future().wait(); }},
                 {"latch", [] { std::latch(1).wait(); }},
                 {"atomic", [] { std::atomic(0).wait(0); }},
                 {"pause", [] { pause(); }},
                 {"pipe",
                  [] {
                    std::array<int, 2> ends{};
                    if (char byte = 0; pipe(ends.data()) != 0 || read(ends[0], &byte, 1) == 0) std::abort();
                  }}},
                "unsimulated.sleep");
}

TEST_CASE("a call that need not wait is no wait") {
  const Report report = run_calling([] {
    std::promise<int> promise;
    promise.set_value(1);
    promise.get_future().wait_for(1s);
    if (!std::binary_semaphore(1).try_acquire_for(1s) || poll(nullptr, 0, 0) != 0) std::abort();
    std::shared_timed_mutex mutex;
    if (!std::unique_lock(mutex, 1s)) std::abort();
    if (!std::shared_lock(mutex, 1s)) std::abort();
    std::fputs("", stderr);
  });
  CHECK_MESSAGE(report.passed, report.text);
}

TEST_CASE("a wait that is allowed takes its time, whatever the machine's uptime") {
  for (const auto& [name, call] : timed_waits()) {
    const auto begin = std::chrono::steady_clock::now();
    const Report report = run_calling(call, "unsimulated.sleep");
    CHECK_MESSAGE(report.passed, name, report.text);
    CHECK_MESSAGE(std::chrono::steady_clock::now() - begin >= 20ms, name);
  }
}

TEST_CASE("every change of a file is refused before it acts" * tier::slow()) {
  namespace fs = std::filesystem;
  const tools::Folder folder;
  const fs::path data = folder.write("data", "kept");
  const fs::path other = folder.at("other");
  const auto state = [&] {
    return std::tuple(fs::file_size(data), fs::status(data).permissions(), fs::last_write_time(data),
                      std::distance(fs::directory_iterator(folder.str()), {}));
  };
  const auto before = state();
  std::ofstream stream(data, std::ios::app);
  FILE* const file = std::fopen(data.c_str(), "a");
  REQUIRE(file != nullptr);
  check_refused({{"resize_file", [&] { fs::resize_file(data, 0); }},
                 {"remove_all", [&] { fs::remove_all(folder.str()); }},
                 {"rename", [&] { fs::rename(data, other); }},
                 {"copy_file", [&] { fs::copy_file(data, other); }},
                 {"create_symlink", [&] { fs::create_symlink(data, other); }},
                 {"create_hard_link", [&] { fs::create_hard_link(data, other); }},
                 {"permissions", [&] { fs::permissions(data, fs::perms::all); }},
                 {"last_write_time", [&] { fs::last_write_time(data, {}); }},
                 {"an open stream", [&] { stream << "more" << std::flush; }},
                 {"an open FILE", [&] { static_cast<void>(std::fprintf(file, "%d", 1) + std::fflush(file)); }},
                 {"an open descriptor", [&] { std::ignore = ftruncate(fileno(file), 0); }}},
                "unsimulated.file");
  std::fclose(file);
  CHECK((state() == before));
}

TEST_CASE("a deadlock on a mutex is reported at once, with its stack" * tier::slow()) {
  const Report report = run_calling([] {
    std::mutex mutex;
    mutex.lock();
    mutex.lock();  // NOLINT(clang-analyzer-unix.BlockInCriticalSection): it is what is tested
  });
  CHECK(text_of(report) == Contains("deadlocks: it waits for a lock"));
  CHECK(text_of(report) == Contains("stack:"));
}

TEST_CASE("a recursive mutex and a free lock are no deadlock") {
  const Report report = run_calling([] {
    std::recursive_mutex recursive;
    std::shared_mutex shared;
    const std::scoped_lock outer(recursive);
    const std::scoped_lock inner(recursive);
    const std::scoped_lock writer(shared);
  });
  CHECK_MESSAGE(report.passed, report.text);
}

TEST_CASE("a node that is blocked is reported with its stack" * tier::nightly()) {
  const Report report = run_calling(
      [] {
        std::mutex mutex;
        std::thread([&] { mutex.lock(); }).join();
        mutex.lock();
      },
      "unsimulated.thread");
  CHECK(text_of(report) == Contains("took longer than 3 s"));
  CHECK(text_of(report) == Contains("stack:"));
}

TEST_CASE("a run that hangs only when it is repeated has the same time limit" * tier::slow()) {
  const tools::Folder folder;
  const std::string mark = folder.at("has run");
  const Report report = run_calling(
      [&] {
        for (volatile bool hangs = std::filesystem::exists(mark); hangs;) continue;
        std::ofstream(mark) << "once";
        throw std::runtime_error("the first run fails");
      },
      "unsimulated.file");
  CHECK(text_of(report) == Contains("the first run fails"));
}

TEST_CASE_FIXTURE(Fixture, "code that does not repeat is named with the event at which it differs") {
  test.faults({}).node("server", [](Node& node) -> Task<> {
    static int last = 0;
    for (;;) {
      const auto ask = co_await node.receive<Ask>();
      node.reply(ask, Answer{++last});
    }
  });
  test.always("any", [](Seen) { return true; }).node("client", [](Node& node) -> Task<> {
    for (;;) {
      const auto answer = co_await node.call<Answer>(node.id("server"), Ask{7}, 100ms);
      node.observe(Seen{answer ? 1 : 0});
      co_await node.sleep(100ms);
    }
  });
  const Report fuzzed = test.fuzz({.seeds = 1, .first_seed = 25});
  CHECK(text_of(fuzzed) == Contains("the code of server is not deterministic"));
  CHECK(text_of(fuzzed) == Contains("when it received `Ask value=7` from client"));
  CHECK(text_of(test.explore()) == Contains("of server in event"));
}

}  // namespace
}  // namespace orrery::testing::c_calls
