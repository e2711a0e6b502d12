// Unmodified binaries: the cost of an intercepted system call, beside an empty ptrace round trip, and how much faster
// than real time they run.
#include "tools/dev/bench/bench.hpp"

#ifdef ORRERY_PROGRAMS
#include <algorithm>
#include <array>
#include <chrono>
#include <string>

#include <fmt/format.h>

#include "algorithms/process/ensure.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/intercept/linux/scheduler/processor.hpp"
#include "tools/intercept/linux/scheduler/program.hpp"
#include "tools/intercept/nodes/system.hpp"

namespace orrery::bench {
namespace {

programs::Command many_calls(programs::Folders& folders) {
  return {"exec python3 -c 'import os\nfor _ in range(200000): os.times()'", folders.of("n1"), {"PATH=/usr/bin:/bin"}};
}

class UsualLuck final : public Picker {
 public:
  std::uint32_t pick(const Site&, std::uint32_t) override { return 0; }
};

/// The baseline: the same program, with each system call intercepted and then resumed immediately.
void let_all_go() {
  programs::Folders folders;
  programs::Sandbox sandbox(many_calls(folders));
  programs::Tracee tracee(sandbox.spawn());
  for (tracee.wait_forever(); tracee.stop() != programs::Tracee::Stop::exiting; tracee.wait_forever()) {
    if (tracee.stop() == programs::Tracee::Stop::executed)  // the host's vDSO would execute RDTSCP
      static_cast<void>(programs::prepare_image(tracee.id(), programs::Memory(tracee.id())));
    if (tracee.stop() == programs::Tracee::Stop::signal) {  // RDTSC, in the dynamic loader
      user_regs_struct registers = tracee.load_registers();
      registers.rip += 2;
      tracee.store_registers(registers);
    }
    tracee.resume();
  }
  tracee.reap();
}

void answer_all() {
  programs::Folders folders;
  programs::Sandbox sandbox(many_calls(folders));
  programs::NodeDisk disk(programs::FileSystemKind::ext4, sandbox.places());
  programs::Program program({"n1", {0}, {.names = {"n1"}}}, {}, sandbox, disk);
  UsualLuck luck;
  while (!program.exit_code()) program.run(program.next_time(), {}, luck);
}

void bench_scenario(std::vector<Figure>& figures, const std::string& program, double bar, const std::string& system) {
  const std::string what = fmt::format("{}, 100 operations a second", program);
  if (!tools::missing_program(program).empty()) return;
  const std::array<const System*, 1> systems{&programs::system()};
  const sim::Plan plan = scenario::load("programs.json",
                                        R"json({"orrery": 1, "name": "programs", "duration": "60s",
    "network": {"latency": "0.2ms..2ms"}, "check": ["programs"],
    "workload": [{"id": "load", "kind": "kv", "clients": 5, "rate": "100/s", "from": "3s"}], "system": )json" +
                                            system + "}",
                                        systems)
                             .front();
  sim::RunResult result;
  const double took = seconds([&] { result = sim::run(plan, 1); });
  ENSURE(result.outcome == sim::RunOutcome::pass);
  figures.push_back(
      {what, std::chrono::duration<double>(result.simulated).count() / took, "simulated s/s", "", bar, true});
}

}  // namespace

void bench_programs(std::vector<Figure>& figures) {
  programs::Processor processor;
  processor.take();
  std::array<double, 7> ratios{};
  for (double& ratio : ratios) ratio = seconds(answer_all) / seconds(let_all_go);
  std::sort(ratios.begin(), ratios.end());
  figures.push_back(
      {"a program's call that is answered", ratios[3], "times", "relative to an empty ptrace round trip", 1.5, false});
  bench_scenario(figures, "etcd", 15, R"json({"kind": "programs", "client": "etcd", "nodes": {"n1..n3":
    "exec etcd --name {node} --data-dir data --listen-client-urls http://{ip}:2379 --advertise-client-urls http://{ip}:2379 --listen-peer-urls http://{ip}:2380 --initial-advertise-peer-urls http://{ip}:2380 --initial-cluster n1=http://{ip:n1}:2380,n2=http://{ip:n2}:2380,n3=http://{ip:n3}:2380"}})json");
  bench_scenario(figures, "redis-server", 60, R"json({"kind": "programs", "client": "redis_primary", "nodes": {
    "r1": "exec redis-server --protected-mode no --save ''",
    "r2, r3": "exec redis-server --protected-mode no --save '' --replicaof {ip:r1} 6379",
    "s1..s3": "exec redis-server sentinel.conf --sentinel"},
    "files": {"sentinel.conf": ["port 26379", "protected-mode no", "sentinel monitor store {ip:r1} 6379 2"]}})json");
}

}  // namespace orrery::bench
#else
namespace orrery::bench {
void bench_programs(std::vector<Figure>&) {}
}  // namespace orrery::bench
#endif
