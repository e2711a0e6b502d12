// Tests the heap of a hosted library: copies are independent, and pointers in them stay valid.
#include "algorithms/guest/memory.hpp"

#include <cstring>
#include <string_view>

#include <doctest/doctest.h>

#include "algorithms/process/ensure.hpp"

namespace orrery::guest::memory_test {
namespace {

struct Node {
  Node* next;
  int value;
};

Node* push(Memory& memory, Node* list, int value) {
  auto* const node = static_cast<Node*>(memory.allocate(sizeof(Node)));
  *node = {list, value};
  return node;
}

int sum(const Node* list) {
  int all = 0;
  for (; list != nullptr; list = list->next) all += list->value;
  return all;
}

}  // namespace

TEST_CASE("a copy is independent and uses the same addresses") {
  Memory first(0);
  first.enter();
  Node* const list = push(first, push(first, nullptr, 1), 2);
  Memory second(first);
  second.enter();
  CHECK(sum(list) == 3);
  list->value = 20;
  Node* const longer = push(second, list, 100);
  CHECK(sum(longer) == 121);
  first.enter();
  CHECK(sum(list) == 3);
  second.enter();
  CHECK(sum(longer) == 121);
}

TEST_CASE("freed memory is reused, and a block that grows keeps its contents") {
  Memory memory(1);
  memory.enter();
  void* const block = memory.allocate(100);
  memory.release(block);
  CHECK(memory.allocate(90) == block);
  auto* const text = static_cast<char*>(memory.allocate(6));
  std::memcpy(text, "hello", 6);
  CHECK(std::string_view(static_cast<char*>(memory.reallocate(text, 5000))) == "hello");
}

TEST_CASE("a block that grows in place is filled like a new one") {
  Memory memory(1);
  memory.enter();
  void* const block = memory.allocate(2);
  std::memcpy(block, "ab", 2);
  REQUIRE(memory.reallocate(block, 4) == block);
  CHECK(std::string_view(static_cast<char*>(block), 4) == "ab\xA5\xA5");
}

TEST_CASE("new memory is filled, so uninitialized bytes are the same in each run") {
  Memory memory(2);
  memory.enter();
  const auto* const fresh = static_cast<unsigned char*>(memory.allocate(64));
  CHECK(fresh[0] == 0xA5);
  CHECK(fresh[63] == 0xA5);
}

TEST_CASE("a double free or a buffer overflow is detected") {
  Memory memory(4);
  memory.enter();
  auto* const block = static_cast<char*>(memory.allocate(10));
  memory.release(block);
  CHECK_THROWS_AS(memory.release(block), EnsureFailure);
  auto* const other = static_cast<char*>(memory.allocate(10));
  other[10] = 'x';
  CHECK_THROWS_AS(memory.release(other), EnsureFailure);
}

TEST_CASE("an allocation larger than the available memory fails") {
  Memory memory(3);
  memory.enter();
  CHECK(memory.allocate(Memory::capacity) == nullptr);
  CHECK(memory.allocate(~std::size_t{0} / 2) == nullptr);
}

}  // namespace orrery::guest::memory_test
