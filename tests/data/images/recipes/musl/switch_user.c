// switch-user USER COMMAND... : runs a command as another user, with the system calls that su-exec makes on Alpine.
#define _DEFAULT_SOURCE
#include <err.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <unistd.h>

int main(int argc, char** argv) {
  if (argc < 3) errx(2, "expected a user and a command");
  const struct passwd* user = getpwnam(argv[1]);
  if (user == NULL) errx(1, "unknown user: %s", argv[1]);
  setenv("HOME", user->pw_dir, 1);
  if (initgroups(user->pw_name, user->pw_gid) != 0) err(1, "initgroups");
  if (setgid(user->pw_gid) != 0) err(1, "setgid");
  if (setuid(user->pw_uid) != 0) err(1, "setuid");
  if (setuid(0) == 0) errx(1, "could become root again");
  execvp(argv[2], argv + 2);
  err(127, "%s", argv[2]);
}
