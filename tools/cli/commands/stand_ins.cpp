// Weak definitions of everything that the core calls in a component. The linker replaces them with those of the
// components that are built. Only a checkout's own program contains this file: the package and the library are whole.
#include "tools/base/console/not_built.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/engine/fuzz/explore_seeds.hpp"
#include "tools/report/fuzz/failure_diagrams.hpp"
#include "tools/report/runs/history_output.hpp"
#include "tools/report/runs/run_diagram.hpp"

namespace orrery::cluster {
[[gnu::weak]] const System& system() { return tools::stand_in_system("cluster", "clusters"); }
}  // namespace orrery::cluster

namespace orrery::failover {
[[gnu::weak]] const System& system() { return tools::stand_in_system("failover", "failover"); }
}  // namespace orrery::failover

namespace orrery::guest {
[[gnu::weak]] const System& canonical_system() { return tools::stand_in_system("canonical-raft", "hosted"); }
[[gnu::weak]] const System& memcached_system() { return tools::stand_in_system("memcached", "hosted"); }
[[gnu::weak]] const System& opendht_system() { return tools::stand_in_system("opendht", "hosted"); }
}  // namespace orrery::guest

namespace orrery::keyspace {
[[gnu::weak]] const System& system() { return tools::stand_in_system("keyspace", "store"); }
}  // namespace orrery::keyspace

namespace orrery::locking {
[[gnu::weak]] const System& lease_system() { return tools::stand_in_system("lease-lock", "locking"); }
[[gnu::weak]] const System& redlock_system() { return tools::stand_in_system("redlock", "locking"); }
[[gnu::weak]] const System& lock_system() { return tools::stand_in_system("raft-lock", "locking"); }
[[gnu::weak]] const System& session_system() { return tools::stand_in_system("session-lock", "locking"); }
}  // namespace orrery::locking

namespace orrery::membership {
[[gnu::weak]] const System& swim_system() { return tools::stand_in_system("swim", "membership"); }
[[gnu::weak]] const System& heartbeats_system() { return tools::stand_in_system("heartbeats", "membership"); }
}  // namespace orrery::membership

namespace orrery::placement {
[[gnu::weak]] const System& system() { return tools::stand_in_system("placement", "hashing"); }
}  // namespace orrery::placement

namespace orrery::store {
[[gnu::weak]] const System& system() { return tools::stand_in_system("sharded-kv", "hashing"); }
}  // namespace orrery::store

namespace orrery::transactions {
[[gnu::weak]] const System& system() { return tools::stand_in_system("transactions", "histories"); }
}  // namespace orrery::transactions

namespace orrery::tools {
namespace {

/// Declares enough for `orrery --help`. A test compares that with the help of the whole program.
Action stand_in_command(Program& program, const char* component, const char* name, const char* about) {
  program.command(name, about, "").on_selected([component] { throw NotBuilt({component}); });
  return {};
}

}  // namespace

[[gnu::weak]] Action add_bench(Program& program) {
  return stand_in_command(program, "bench", "bench", "run the benchmarks");
}
[[gnu::weak]] Action add_catalogue(Program& program) {
  return stand_in_command(program, "lessons", "catalogue",
                          "build a course website from scenarios: lessons, slides and exercises");
}
[[gnu::weak]] Action add_check(Program& program) {
  return stand_in_command(program, "histories", "check",
                          "check recorded histories for linearizability or transaction isolation");
}
[[gnu::weak]] Action add_debug(Program& program) {
  return stand_in_command(program, "programs", "debug",
                          "replay a run of unmodified binaries, and attach gdb or print stacks");
}
[[gnu::weak]] Action add_diff(Program& program) {
  return stand_in_command(program, "diagrams", "diff", "find the first event, node and field in which two runs differ");
}
[[gnu::weak]] Action add_doctor(Program& program) {
  return stand_in_command(program, "programs", "doctor",
                          "check that this machine can run unmodified binaries and images");
}
[[gnu::weak]] Action add_draw(Program& program) {
  return stand_in_command(program, "diagrams", "draw", "draw a diagram of a run, from a trace or a scenario");
}
[[gnu::weak]] Action add_explore(Program& program) {
  return stand_in_command(program, "explore", "explore",
                          "model checking: try all interleavings within bounds, or find the shortest counterexample");
}
[[gnu::weak]] Action add_figures(Program& program) {
  return stand_in_command(program, "lessons", "figures",
                          "write a page that compares published results with simulated ones");
}
[[gnu::weak]] Action add_hash(Program& program) {
  return stand_in_command(program, "hashing", "hash",
                          "consistent hashing: show which node holds a key, and what moves when nodes change");
}
[[gnu::weak]] Action add_lab(Program& program) {
  return stand_in_command(program, "labs", "lab",
                          "create a programming lab in one of several languages, and grade submissions");
}
[[gnu::weak]] Action add_live(Program& program) {
  return stand_in_command(program, "store", "live",
                          "run a scenario with real processes and disks, and compare it with simulated runs");
}
[[gnu::weak]] Action add_maelstrom(Program& program) {
  return stand_in_command(program, "programs", "maelstrom",
                          "run a Maelstrom test in virtual time, with Maelstrom's protocol and flags");
}
[[gnu::weak]] Action add_pack(Program& program) {
  return stand_in_command(
      program, "programs", "pack",
      "write a saved failure and the programs that it runs to one archive, which replays on another machine");
}
[[gnu::weak]] Action add_serve(Program& program) {
  return stand_in_command(program, "store", "serve",
                          "run one node outside the simulator, with real sockets and files; connect with redis-cli");
}
[[gnu::weak]] Action add_shell(Program& program) {
  return stand_in_command(program, "programs", "shell",
                          "replay a run of unmodified binaries, and open a shell inside a node");
}
[[gnu::weak]] Action add_why(Program& program) {
  return stand_in_command(program, "diagrams", "why", "measure how often reruns fail from each point of a run");
}

[[gnu::weak]] std::vector<const System*> programs_systems() {
  return {&stand_in_system("programs", "programs"), &stand_in_system("maelstrom", "programs")};
}
[[gnu::weak]] std::vector<const System*> lab_systems() {
  return {&stand_in_system("raft-lab", "labs"), &stand_in_system("lock-lab", "labs"),
          &stand_in_system("hashing-lab", "labs"), &stand_in_system("detector-lab", "labs")};
}

[[gnu::weak]] std::unique_ptr<RunDiagram> run_diagram(const std::string&, const std::vector<scenario::Scenario>&,
                                                      const Overrides&, Console&) {
  throw NotBuilt({"diagrams"});
}
[[gnu::weak]] const FailureDiagrams& failure_diagrams() { throw NotBuilt({"diagrams"}); }
[[gnu::weak]] void look_from_rare_moments(std::uint64_t, const std::vector<scenario::Scenario>&,
                                          campaign::CampaignLimits&) {
  throw NotBuilt({"explore"});
}
[[gnu::weak]] std::unique_ptr<Output> history_output(const LineSink&) { throw NotBuilt({"histories"}); }
[[gnu::weak]] std::unique_ptr<Output> terminal_output(NodeId, bool) { throw NotBuilt({"programs"}); }
[[gnu::weak]] std::unique_ptr<Output> kept_files_output(const std::string&) { throw NotBuilt({"programs"}); }
[[gnu::weak]] std::string open_pack(const std::string&) { throw NotBuilt({"programs"}); }
[[gnu::weak]] int new_servers(Console&, const std::string&, const std::string&, const ProgramArguments&) {
  throw NotBuilt({"programs"});
}
[[gnu::weak]] std::vector<SheetProblem> sheet_problems(const std::vector<scenario::Scenario>&) {
  throw NotBuilt({"lessons"});
}
[[gnu::weak]] std::string exercise_sheet(const diagrams::Recording&, const scenario::Scenario*, bool,
                                         const std::string&) {
  throw NotBuilt({"lessons"});
}

}  // namespace orrery::tools
