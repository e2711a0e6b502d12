// `greeter serve` tells each client its user ID, from a thread of its own. `greeter ask HOST...` prints what each host
// says. Names go through musl's resolver, which sends its A and AAAA queries together.
#define _DEFAULT_SOURCE
#include <err.h>
#include <netdb.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static void* greet(void* argument) {
  const int client = (int)(intptr_t)argument;
  dprintf(client, "musl, user %d, process %d\n", (int)getuid(), (int)getpid());
  close(client);
  return NULL;
}

static void serve(void) {
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (const struct sockaddr*)&address, sizeof address) != 0) err(1, "bind");
  if (listen(listener, 16) != 0) err(1, "listen");
  for (;;) {
    const intptr_t client = accept(listener, NULL, NULL);
    pthread_t thread;
    if (client < 0) err(1, "accept");
    if (pthread_create(&thread, NULL, greet, (void*)client) != 0) errx(1, "cannot create a thread");
    pthread_detach(thread);
  }
}

static void ask(const char* host) {
  const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
  struct addrinfo* found = NULL;
  const int error = getaddrinfo(host, "7000", &hints, &found);
  if (error != 0) errx(1, "%s: %s", host, gai_strerror(error));
  const int server = socket(found->ai_family, SOCK_STREAM, 0);
  if (connect(server, found->ai_addr, found->ai_addrlen) != 0) err(1, "%s", host);
  freeaddrinfo(found);
  char line[100];
  FILE* stream = fdopen(server, "r");
  if (fgets(line, sizeof line, stream) == NULL) errx(1, "%s said nothing", host);
  fclose(stream);
  printf("musl asked %s: %s", host, line);
}

int main(int argc, char** argv) {
  if (argc == 2 && strcmp(argv[1], "serve") == 0) serve();
  if (argc < 3 || strcmp(argv[1], "ask") != 0) errx(2, "expected `serve` or `ask HOST...`");
  for (int i = 2; i < argc; ++i) ask(argv[i]);
  return 0;
}
