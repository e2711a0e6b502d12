/* What a shell cannot try: `container_probe fault`, `container_probe peer`, `container_probe listen PATH` and
 * `container_probe connect PATH`. */
#define _GNU_SOURCE
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

static void* idle(void* unused) {
  pause();
  return unused;
}

static int unix_socket(const char* path, int listens) {
  struct sockaddr_un address = {AF_UNIX, ""};
  strncpy(address.sun_path, path, sizeof address.sun_path - 1);
  const int file = socket(AF_UNIX, SOCK_STREAM, 0);
  if (!listens) return connect(file, (struct sockaddr*)&address, sizeof address);
  return bind(file, (struct sockaddr*)&address, sizeof address) == 0 && listen(file, 1) == 0 ? file : -1;
}

static int print_peer(void) {
  const int listener = unix_socket("/tmp/peer", 1);
  if (fork() == 0) return setgid(7) != 0 || setuid(5) != 0 || unix_socket("/tmp/peer", 0) != 0 || sleep(1) != 0;
  struct ucred peer;
  socklen_t size = sizeof peer;
  getsockopt(accept(listener, NULL, NULL), SOL_SOCKET, SO_PEERCRED, &peer, &size);
  printf("%u:%u\n", peer.uid, peer.gid);
  return 0;
}

int main(int count, char** words) {
  if (count == 3 && strcmp(words[1], "listen") == 0) return unix_socket(words[2], 1) < 0 || pause();
  if (count == 3) return unix_socket(words[2], 0) != 0;
  if (strcmp(words[1], "peer") == 0) return print_peer();
  pthread_t thread;
  for (int i = 0; i < 3; ++i) pthread_create(&thread, NULL, idle, NULL);
  if (fork() == 0) pause();
  sleep(1);
  return *(volatile int*)8;
}
