// Looks a key up on a ketama ring, before and after its node is removed.
#include <iostream>

#include "algorithms/hashing/placements.hpp"

int main() {
  using namespace orrery::hashing;
  PlacementSpec spec;
  spec.algorithm = "ketama";
  spec.members = {{"cache1:11211", "", 1}, {"cache2:11211", "", 1}, {"cache3:11211", "", 1}};
  AnyPlacement ring = make_placement(spec);
  const Slot before = ring.lookup("user:42");
  std::cout << "user:42 is on " << ring.members()[before].name << '\n';
  ring.remove(before);
  std::cout << "without it, on " << ring.members()[ring.lookup("user:42")].name << '\n';
}
