// The words that a dead process leaves: the same for the same death.
#include "tools/engine/executor/last_words.hpp"

#include <csignal>
#include <string>

#include <doctest/doctest.h>
#include <sys/wait.h>

namespace orrery::campaign::last_words_test {
namespace {

TEST_CASE("what ended a process") {
  CHECK(death_of(W_EXITCODE(3, 0)) == "status 3");
  CHECK(death_of(W_EXITCODE(0, SIGSEGV)) == "signal 11 (segmentation fault)");
  CHECK(death_of(W_EXITCODE(0, SIGWINCH)) == "signal 28");
}

TEST_CASE("addresses and process numbers are blanked, other numbers are not") {
  CHECK(readable_words("==4711==ERROR: at 0x7f00Ab12 (pc 0x0) size 12\n") == "==..==ERROR: at 0x.. (pc 0x..) size 12");
  CHECK(readable_words("0x and == and ==x==\n") == "0x and == and ==x==");
  CHECK(readable_words("\x1b[31mred\n\n=====\nplain") == "[31mred\nplain");
}

TEST_CASE("of much the end is kept, of a sanitizer's report its beginning") {
  std::string much;
  for (int i = 0; i < 100; ++i) much += "line " + std::to_string(i) + "\n";
  CHECK(readable_words(much).starts_with("line 60\n"));
  CHECK(readable_words(much).ends_with("line 99"));
  const std::string report = readable_words("hello\n==1==ERROR: AddressSanitizer: heap-use-after-free\n" + much);
  CHECK(report.starts_with("==..==ERROR: AddressSanitizer"));
  CHECK(report.ends_with("line 38"));
  // What sums up a report stands below its stack, however deep that is.
  const std::string deep =
      readable_words("==1==ERROR: AddressSanitizer: SEGV\n" + much + "SUMMARY: AddressSanitizer: f");
  CHECK(deep.ends_with("line 37\nSUMMARY: AddressSanitizer: f"));
}

TEST_CASE("the line that says most") {
  CHECK(telling_line("a\n#0 main\nSUMMARY: AddressSanitizer: SEGV in f\n==ABORTING") ==
        "SUMMARY: AddressSanitizer: SEGV in f");
  CHECK(telling_line("x.cpp:3:5: runtime error: overflow\n  #0 f") == "x.cpp:3:5: runtime error: overflow");
  CHECK(telling_line("one\ntwo\n") == "two");
  CHECK(telling_line("").empty());
}

TEST_CASE("the same death with other numbers is of the same kind") {
  CHECK(kind_of_death("a/raft.c:12:3: runtime error: signed integer overflow: 2147483647 + -17 is no 'int32_t'") ==
        "a/raft.c:12:3: runtime error: signed integer overflow: # + # is no 'int32_t'");
  CHECK(kind_of_death("SUMMARY: AddressSanitizer: SEGV (/lib/x.so.3+0x..) (BuildId: 3f2a9c01de) in f2(int)") ==
        "SUMMARY: AddressSanitizer: SEGV (/lib/x.so.#+0x..) (BuildId: #) in f2(int)");
  CHECK(kind_of_death("SUMMARY: AddressSanitizer: 48 byte(s) leaked in 2 allocation(s).") ==
        "SUMMARY: AddressSanitizer: # byte(s) leaked in # allocation(s).");
  CHECK(kind_of_death("2026-12-22 21:04:35 [4711] FATAL: term 7 after 9ms") == "#-#-# #:#:# [#] FATAL: term # after #");
  // What an assertion says is the code, and tells two of them apart.
  CHECK(kind_of_death("x: raft.c:12: f: Assertion `n > 3' failed.") == "x: raft.c:12: f: Assertion `n > 3' failed.");
}

}  // namespace
}  // namespace orrery::campaign::last_words_test
