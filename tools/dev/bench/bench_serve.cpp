// Three `orrery serve` nodes on loopback, with fsync. They are compared with three etcd nodes, each under its own
// client, and with the raw speed of this machine's disk and loopback.
#include <algorithm>
#include <array>
#include <barrier>
#include <csignal>
#include <deque>
#include <stdexcept>
#include <thread>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/language/words.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/dev/bench/bench.hpp"
#include "tools/real/host/address.hpp"
#include "tools/real/host/folder.hpp"
#include "tools/real/host/scratch_folder.hpp"

namespace orrery::bench {
namespace {

using host::Address;
using Addresses = std::array<Address, 3>;

/// A child process whose output is discarded, and which is killed when this process exits.
class Spawned {
 public:
  explicit Spawned(std::vector<std::string> words) {
    std::vector<char*> arguments(words.size() + 1);
    std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
    pid_ = fork();
    if (pid_ < 0) throw std::runtime_error("no process for " + words.front());
    if (pid_ > 0) return;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    const int nowhere = open("/dev/null", O_WRONLY);
    dup2(nowhere, STDOUT_FILENO);
    dup2(nowhere, STDERR_FILENO);
    execvp(arguments.front(), arguments.data());
    _exit(1);
  }
  Spawned(const Spawned&) = delete;
  Spawned& operator=(const Spawned&) = delete;
  ~Spawned() {
    if (pid_ > 0 && kill(pid_, SIGKILL) == 0) waitpid(pid_, nullptr, 0);
  }

  [[nodiscard]] bool ends_well() {
    int status = 1;
    waitpid(std::exchange(pid_, 0), &status, 0);
    return status == 0;
  }

 private:
  pid_t pid_ = 0;
};

/// A blocking TCP connection.
class Line {
 public:
  explicit Line(int socket) : socket_(socket) {
    const int yes = 1;
    setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    fcntl(socket, F_SETFL, 0);
  }

  void say(std::string_view text) const { send(socket_.number(), text.data(), text.size(), MSG_NOSIGNAL); }
  /// Blocks until data arrives and returns it. Returns an empty string if the connection has ended.
  [[nodiscard]] std::string hear() const {
    std::array<char, 4096> piece;
    const ssize_t count = recv(socket_.number(), piece.data(), piece.size(), 0);
    return {piece.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0))};
  }

 private:
  tools::Descriptor socket_;
};

Addresses free_addresses() {
  std::deque<tools::Descriptor> held;
  Addresses addresses;
  for (Address& each : addresses)
    each = Address::of_listener(held.emplace_back(Address::loopback(0).listen()).number());
  return addresses;
}

/// The value of one of a server's Prometheus metrics, or 0 if it has no such metric.
double metric_of(const Address& server, std::string_view name) {
  const Line line(server.dial());
  line.say("GET /metrics HTTP/1.0\r\n\r\n");
  std::string text;
  for (std::string piece = line.hear(); !piece.empty(); piece = line.hear()) text += piece;
  for (const std::string_view row : sim::parts_of(text, '\n'))
    if (row.starts_with(fmt::format("{} ", name)))
      return sim::number_in<double>(row.substr(name.size() + 1)).value_or(0);
  return 0;
}

Address leader_among(const Addresses& servers, std::string_view metric) {
  for (int attempt = 0; attempt < 300; ++attempt) {
    for (const Address& each : servers)
      if (metric_of(each, metric) > 0) return each;
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  throw std::runtime_error("no server says " + std::string(metric));
}

std::string named(const Addresses& addresses, std::string_view scheme) {
  return fmt::format("n1={0}{1},n2={0}{2},n3={0}{3}", scheme, addresses[0].text(), addresses[1].text(),
                     addresses[2].text());
}

Address start_store(std::deque<Spawned>& servers, const std::string& folder) {
  const Addresses addresses = free_addresses();
  for (const char* node : {"n1", "n2", "n3"})
    servers.emplace_back(std::vector<std::string>{"/proc/self/exe", "serve", "--nodes", named(addresses, ""), "--node",
                                                  node, "--data", folder + "/" + node});
  return leader_among(addresses, R"(orrery_role{role="leader"})");
}

Address start_etcd(std::deque<Spawned>& servers, const std::string& folder) {
  const Addresses peers = free_addresses();
  const Addresses clients = free_addresses();
  for (std::size_t node = 0; node < peers.size(); ++node) {
    const std::string peer = "http://" + peers.at(node).text();
    const std::string client = "http://" + clients.at(node).text();
    servers.emplace_back(std::vector<std::string>{
        "etcd", "--name", fmt::format("n{}", node + 1), "--data-dir", fmt::format("{}/etcd{}", folder, node + 1),
        "--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls", peer,
        "--initial-advertise-peer-urls", peer, "--initial-cluster", named(peers, "http://")});
  }
  return leader_among(clients, "etcd_server_is_leader");
}

double sets_a_second(const Address& leader) {
  constexpr int sets = 100'000;
  const std::string port = leader.text().substr(leader.text().find(':') + 1);
  return sets / seconds([&] {
           if (!Spawned({"redis-benchmark", "-p", port, "-t", "set", "-c", "50", "-n", std::to_string(sets), "-q"})
                    .ends_well())
             throw std::runtime_error("redis-benchmark has failed");
         });
}

/// h2load sends gRPC's Put of the key and the value that redis-benchmark sets; etcd itself says how many it has done.
double puts_a_second(const Address& leader, const std::string& folder) {
  using namespace std::string_view_literals;
  const std::string request = folder + "/put";
  tools::write_output(request, tools::OutputKind::any, "\0\0\0\0\x17\x0a\x10key:__rand_int__\x12\x03xxx"sv);
  const double before = metric_of(leader, "etcd_mvcc_put_total");
  const double took = seconds([&] {
    if (!Spawned({"h2load", "-c", "50", "-m", "1", "-n", "15000", "-d", request, "-H", "content-type: application/grpc",
                  "-H", "te: trailers", "http://" + leader.text() + "/etcdserverpb.KV/Put"})
             .ends_well())
      throw std::runtime_error("h2load has failed");
  });
  return (metric_of(leader, "etcd_mvcc_put_total") - before) / took;
}

constexpr std::size_t latency_rounds = 500;

double middle_of(std::vector<double> times) {
  std::ranges::sort(times);
  return times[times.size() / 2];
}

double round_trip(const Line& line, std::string_view request, std::string_view reply) {
  std::vector<double> times(latency_rounds);
  for (double& time : times)
    time = seconds([&] {
      line.say(request);
      if (line.hear() != reply) throw std::runtime_error("a server has not answered " + std::string(request));
    });
  return middle_of(times);
}

double hop_time() {
  const tools::Descriptor listener(Address::loopback(0).listen());
  const Line near(Address::of_listener(listener.number()).dial());
  pollfd ready{listener.number(), POLLIN, 0};
  poll(&ready, 1, -1);
  const Line far(accept(listener.number(), nullptr, nullptr));
  const std::jthread echo([&] {
    for (std::size_t round = 0; round < latency_rounds; ++round) far.say(far.hear());
  });
  return round_trip(near, "hop", "hop") / 2;
}

/// The time to write and sync one sector of a preallocated file, while two other threads do the same.
double sync_time(const host::Folder& folder) {
  const std::string sector(512, 'x');
  std::vector<double> times(3 * latency_rounds);
  std::barrier together(3);
  std::vector<std::jthread> writers;
  for (std::size_t writer = 0; writer < 3; ++writer) {
    folder.replace(std::to_string(writer), {}, latency_rounds * sector.size());
    writers.emplace_back([&, writer] {
      const host::OpenFile file(folder.path_of(std::to_string(writer)));
      for (std::size_t round = 0; round < latency_rounds; ++round) {
        together.arrive_and_wait();
        times[writer * latency_rounds + round] = seconds([&] {
          file.write(sector, round * sector.size());
          file.sync();
        });
      }
    });
  }
  writers.clear();
  return middle_of(times);
}

}  // namespace

void bench_serve(std::vector<Figure>& figures) {
  const host::ScratchFolder scratch("");
  const std::string folder = scratch.path().string();
  std::deque<Spawned> servers;
  const Address store = start_store(servers, folder);

  const host::Folder bare(folder + "/bare");
  const Line client(store.dial());
  double sync = 0;
  double hop = 0;
  const Compared commit = compared_7_times([&] { return round_trip(client, "SET key value\r\n", "+OK\r\n"); },
                                           [&] { return 2 * (sync = sync_time(bare)) + 4 * (hop = hop_time()); });
  figures.push_back(
      {"a commit of 3 servers, one client, to 2 syncs and 4 hops", commit.ratio, "times as long",
       fmt::format(
           "{:.0f} us against {:.0f} us; in the last measurement a sync took {:.0f} us and a network hop {:.0f} us",
           commit.own * 1e6, commit.peer * 1e6, sync * 1e6, hop * 1e6),
       1, false});

  const auto is_missing = [](const char* program) { return tools::installed_program(program).empty(); };
  if (std::ranges::any_of(std::array{"redis-benchmark", "etcd", "h2load"}, is_missing)) {
    fmt::print(stderr,
               "serve: the comparison with etcd needs the packages redis-tools, etcd-server and nghttp2-client\n");
    return;
  }
  const Address etcd = start_etcd(servers, folder);
  const Compared rate =
      compared_7_times([&] { return sets_a_second(store); }, [&] { return puts_a_second(etcd, folder); });
  figures.push_back({"SETs of 50 connections, to puts of 3 etcd", rate.ratio, "times as many",
                     fmt::format("{:.0f} per second against {:.0f}", rate.own, rate.peer), 3});
}

}  // namespace orrery::bench
