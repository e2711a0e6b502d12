/* The greeters of costs.cpp: spin -a costs.pml && gcc -O2 -DSAFETY pan.c -o pan && ./pan */
byte greeted_by[5];
bit in_flight[25] = 1;

inline receive_from(peer) {
  d_step {
    peer != _pid && in_flight[5 * peer + _pid];
    in_flight[5 * peer + _pid] = 0;
    greeted_by[_pid] = greeted_by[_pid] | 1 << peer;
    assert((greeted_by[_pid] >> _pid & 1) == 0)
  }
}

active [5] proctype greeter() {
end:
  do
  :: receive_from(0) :: receive_from(1) :: receive_from(2) :: receive_from(3) :: receive_from(4)
  od
}
