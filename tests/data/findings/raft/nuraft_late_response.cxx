// A leader processes a response that was sent in an earlier term. See nuraft-late-response.md.
#include "nuraft_cluster.hxx"

int main(int argc, char**) {
  const bool is_control = argc > 1;
  start(5);
  elect(1, {2, 3, 4, 5});
  replicate(1, {2, 3, 4, 5});
  for (int i = 0; i < 3; ++i) append(1, 'o');
  deliver(1, 2, 1);
  const auto deliver_response = deliver_request(1, 2);  // it acknowledges entries 3 and 4

  elect(3, {4, 5});
  replicate(3, {1, 2, 4, 5});  // overwrites them

  elect(1, {4, 5});
  const auto result = append(1, 'x');
  deliver(1, 4);  // entry 4 is on two of five servers
  if (!is_control) deliver_response();
  wait_ms(300);
  std::printf("x is %s\n", result->has_result() && result->get_result_code() == OK ? "acknowledged" : "pending");

  elect(3, {2, 5});
  append(3, 'y');
  replicate(3, {2, 5});
  finish(3);
}
