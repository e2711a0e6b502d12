// Commands that run inside a node, beside its own.
#include <chrono>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/needs.hpp"
#include "tests/tools/intercept/driven_program.hpp"

namespace orrery::programs::commands_test {
namespace {

using namespace std::chrono_literals;
using Lines = std::vector<std::string>;

TEST_CASE("a command shares the node's files and environment, and reports its status and last output") {
  NEEDS(need::seccomp());
  DrivenProgram node("echo written > file; printf unfinished; sleep 5; echo ' line'; exec sleep 99");
  node.run_for(1s);
  const CommandId quiet = node->start_command("seq 9999; cat file >&2; exit 3", CommandOutput::discard);
  const CommandId logged = node->start_command("sleep 2; printf $GREETING", CommandOutput::log);
  node.run_for(1s);
  std::vector<EndedCommand> ended = node->take_ended_commands();
  REQUIRE(ended.size() == 1);
  CHECK(ended[0].id == quiet);
  CHECK(ended[0].status == 3);
  CHECK(ended[0].output.size() == 2048);
  CHECK(ended[0].output.ends_with("9999\nwritten\n"));
  node.run_for(9s);
  ended = node->take_ended_commands();
  REQUIRE(ended.size() == 1);
  CHECK(ended[0].id == logged);
  CHECK(ended[0].status == 0);
  CHECK(node->streams().log().take_texts() == Lines{"hello", "unfinished line"});
  CHECK(!node->exit_code());
}

TEST_CASE("a killed command takes its children with it, and is not reported") {
  NEEDS(need::seccomp());
  DrivenProgram node("sleep 5; echo main; exec sleep 99");
  const CommandId running = node->start_command("setsid sh -c 'sleep 2; echo child' & sleep 2", CommandOutput::log);
  const CommandId over = node->start_command("true", CommandOutput::log);
  node.run_for(1s);
  node->kill_command(running);
  node->kill_command(over);
  node->kill_command(node->start_command("echo never", CommandOutput::log));
  node.run_for(9s);
  CHECK(node->take_ended_commands().empty());
  CHECK(node->streams().log().take_texts() == Lines{"main"});
}

TEST_CASE("a command does not keep a node alive, but a daemon of its own does") {
  NEEDS(need::seccomp());
  DrivenProgram node("sleep 3 & sleep 1");
  node->start_command("sleep 5; echo late", CommandOutput::log);
  node.run_for(2s);
  CHECK(!node->exit_code());
  node.run_for(2s);
  CHECK(node->exit_code() == 0);
  CHECK(node->next_time() == Monotonic::max());
  CHECK(node->take_ended_commands().empty());

  node->start_command("sleep 1; echo afterward", CommandOutput::log);
  node.run_for(9s);
  CHECK(node->streams().log().take_texts() == Lines{"afterward"});
  CHECK(node->exit_code() == 0);
}

}  // namespace
}  // namespace orrery::programs::commands_test
