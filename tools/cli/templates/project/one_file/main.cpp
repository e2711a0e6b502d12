// doctest's main(). It is slow to compile, so it is kept out of the file that you edit.
#define DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN
#include <doctest/doctest.h>
