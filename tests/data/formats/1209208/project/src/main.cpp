// my_lock: a testbed of this algorithm, with every command that Orrery has.
#include <orrery/main.hpp>

#include "my_lock.hpp"

int main(int argc, char** argv) { return orrery::main(argc, argv, {&my_lock::system()}); }
