// Figure 8 of the Raft paper on three servers. See nuraft-old-term.md.
#include "nuraft_cluster.hxx"

int main(int argc, char**) {
  const bool is_control = argc > 1;
  start(3);
  elect(1, {2, 3});
  replicate(1, {2, 3});
  for (int i = 0; i < (is_control ? 99 : 100); ++i) append(1, 'x');  // max_append_size_ is 100

  elect(2, {3});  // its first entry, of term 2, reaches nobody
  elect(1, {3});
  deliver(1, 3, 2);  // one rejection, and one batch
  wait_ms(300);

  elect(2, {3});  // fails in the control, where the batch includes the entry of term 3
  append(2, 'y');
  replicate(2, {3, 1});
  finish(2);
}
