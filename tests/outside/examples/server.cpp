// Runs a simulated system as a real server. Put your system in place of Raft.
#include <orrery/serve.hpp>

#include "algorithms/raft/system.hpp"

int main(int argc, char** argv) { return orrery::serve(argc, argv, orrery::raft::system()); }
