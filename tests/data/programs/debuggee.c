// A program to debug: one thread waits, while the main thread forks, counts once a second, and crashes at 5 s.
#include <pthread.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

int total;
int* nowhere;

static void* wait_forever(void* unused) {
  pause();
  return unused;
}

static void deposit(int amount) {
  total += amount;
  dprintf(STDOUT_FILENO, "total %d\n", total);
}

int main(void) {
  pthread_t thread;
  pthread_create(&thread, NULL, wait_forever, NULL);
  for (int amount = 1; amount <= 5; ++amount) {
    sleep(1);
    if (fork() == 0) {
      deposit(100);
      _exit(0);
    }
    int status = 0;
    wait(&status);
    deposit(status == 0 ? amount : -1000);
  }
  return *nowhere;
}
