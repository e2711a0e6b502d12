// Threads that sleep for as long as std::random_device says, and print in the order in which they wake.
#include <chrono>
#include <cstdio>
#include <random>
#include <thread>

int main() {
  for (int i = 0; i < 3; ++i)
    std::thread([i] {
      for (std::random_device device;; std::this_thread::sleep_for(std::chrono::milliseconds(device() % 200)))
        std::fprintf(stderr, "%d %u\n", i, device());
    }).detach();
  std::this_thread::sleep_for(std::chrono::hours(1));
}
