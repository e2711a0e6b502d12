// Checks a history with a stale read, and so prints "not linearizable".
#include <iostream>

#include "sim/history/check.hpp"
#include "sim/history/model.hpp"

int main() {
  using namespace orrery;
  using namespace orrery::history;
  History seen;
  seen.processes = {"alice", "bob"};
  seen.keys = {"x"};
  const ValueId one = seen.values.integer(1);
  // Alice writes 1 from time 0 to 1. Bob reads from time 2 to 3, and gets no value.
  seen.operations = {
      {.call = Call::write, .outcome = Outcome::ok, .process = 0, .argument = one, .invoked = 0, .returned = 1},
      {.call = Call::read, .outcome = Outcome::ok, .process = 1, .invoked = 2, .returned = 3}};
  const Checked checked = check(seen, *model_named("register"));
  std::cout << (checked.verdict == Verdict::yes ? "linearizable\n" : "not linearizable\n");
}
