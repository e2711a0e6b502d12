// A leader that is elected again counts acknowledgments from its earlier term. See nuraft-stale-match.md.
#include "nuraft_cluster.hxx"

int main(int argc, char**) {
  const bool is_control = argc > 1;
  start(5);
  elect(1, {2, 3, 4, 5});
  replicate(1, {2, 3, 4, 5});
  for (int i = 0; i < 3; ++i) append(1, 'o');
  if (!is_control) deliver(1, 2);  // server 2 acknowledges entries 2 to 4

  elect(3, {4, 5});
  replicate(3, {1, 2, 4, 5});  // overwrites them

  elect(1, {4, 5});
  const auto result = append(1, 'x');
  deliver(1, 4);  // entry 4 is on two of five servers
  wait_ms(300);
  std::printf("x is %s\n", result->has_result() && result->get_result_code() == OK ? "acknowledged" : "pending");

  elect(3, {2, 5});
  append(3, 'y');
  replicate(3, {2, 5});
  finish(3);
}
