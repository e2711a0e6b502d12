// The main of every test program: doctest with its crash handlers, and the listener that reports skips.
#if defined(__SANITIZE_ADDRESS__)
#define DOCTEST_CONFIG_NO_POSIX_SIGNALS  // the sanitizer's say more
#endif
#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>

#include "tests/support/results.hpp"

int main(int argc, char** argv) {
  orrery::test_results::install(argc, argv);
  return doctest::Context(argc, argv).run();
}
