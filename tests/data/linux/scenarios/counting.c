// Waits for a flag in a loop whose state never repeats.
static volatile int done;
static volatile unsigned long spins;

void wait_and_count(void) {
  while (!done) ++spins;
}

int main(void) { wait_and_count(); }
