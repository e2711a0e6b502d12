/* Makes 300 sequences of 8 random calls that change user and group IDs, each in a new process, and prints every result.
 * As root on Linux and as root in a container image the output must be the same. */
#define _GNU_SOURCE
#include <errno.h>
#include <grp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/fsuid.h>
#include <sys/wait.h>
#include <unistd.h>

static unsigned any_id(void) {
  static const unsigned ids[] = {0, 0, 5, 6, 7, -1U};
  return ids[rand() % 6];
}

static int any_call(void) {
  const unsigned a = any_id(), b = any_id(), c = any_id();
  const gid_t groups[] = {9, 8};
  switch (rand() % 9) {
    case 0: return setuid(a);
    case 1: return setgid(a);
    case 2: return setreuid(a, b);
    case 3: return setregid(a, b);
    case 4: return setresuid(a, b, c);
    case 5: return setresgid(a, b, c);
    case 6: return setfsuid(a);
    case 7: return setfsgid(a);
    default: return setgroups(a % 3, groups);
  }
}

static void print_sequence(void) {
  for (int i = 0; i < 8; ++i) {
    const int result = any_call();
    printf("%d", result < 0 ? -errno : result);
    uid_t u[3];
    gid_t g[3], groups[2] = {0, 0};
    getresuid(&u[0], &u[1], &u[2]);
    getresgid(&g[0], &g[1], &g[2]);
    getgroups(2, groups);
    printf(":%u%u%u%d:%u%u%u%d:%u%u,", getuid(), geteuid(), u[2], setfsuid(-1U), getgid(), getegid(), g[2], setfsgid(-1U),
           groups[0], groups[1]);
  }
  puts("");
}

int main(void) {
  setgroups(0, NULL);
  for (unsigned seed = 1; seed <= 300; ++seed) {
    if (fork() == 0) {
      srand(seed);
      print_sequence();
      return 0;
    }
    wait(NULL);
  }
  return 0;
}
