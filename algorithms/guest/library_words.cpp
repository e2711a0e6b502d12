// One table per library, which maps a simulation event to the library function that the adapter called for it.
#include "algorithms/guest/library_words.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "algorithms/guest/system.hpp"

namespace orrery::guest {
namespace {

struct LibraryCall {
  std::string_view event;  // a substring of the event's description
  std::string_view call;
};
constexpr std::array<LibraryCall, 12> raft_calls{{
    {", AppendEntriesReply ",
     "the receive callback given to raft_io->start(), while it handled a message of type "
     "RAFT_IO_APPEND_ENTRIES_RESULT"},
    {", AppendEntries ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_APPEND_ENTRIES"},
    {", RequestVoteReply ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_REQUEST_VOTE_RESULT"},
    {", RequestVote ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_REQUEST_VOTE"},
    {", PreVoteReply ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_REQUEST_VOTE_RESULT"},
    {", PreVote ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_REQUEST_VOTE"},
    {", InstallSnapshot ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_INSTALL_SNAPSHOT"},
    {", StandNow ",
     "the receive callback given to raft_io->start(), while it handled a message of type RAFT_IO_TIMEOUT_NOW"},
    {", Request ", "raft_apply(), raft_barrier() or a membership change, on behalf of a client"},
    {", timer ", "the tick callback given to raft_io->start()"},
    {", durable ", "the completion callback of raft_io->append() or raft_io->snapshot_put()"},
    {", boot", "raft_start()"},
}};

}  // namespace

std::string words_for_maintainers(std::string_view system, std::string_view event) {
  if (hosted_version(system).empty()) return {};
  if (system == opendht_system().name)
    return fmt::format(
        "The library is OpenDHT {}, unmodified from its package. Each peer is one dht::Dht without a runner. Its "
        "net::DatagramSocket, the std::chrono clocks, std::random_device and operator new are simulated. The failure "
        "occurred at {}, in Dht::periodic() or the call before it. ",
        hosted_version(system), event.substr(0, event.find(',')));
  if (system != canonical_system().name) return {};
  std::string words = fmt::format(
      "The library is Canonical's C Raft, libraft {}, unmodified from its package. Each server is one struct raft. Its "
      "struct raft_io and struct raft_fsm (network, disk, clock, randomness, state machine) are simulated. ",
      hosted_version(system));
  const auto call = std::find_if(raft_calls.begin(), raft_calls.end(),
                                 [&](const LibraryCall& each) { return event.contains(each.event); });
  if (call != raft_calls.end()) {
    std::string in(call->call);
    // Later versions call their messages RAFT_APPEND_ENTRIES and so on.
    if (const auto at = in.find("RAFT_IO_"); at != std::string::npos && !hosted_version(system).starts_with("0.15."))
      in.erase(at + 5, 3);
    words += fmt::format("The failure occurred at {}, in {}. ", event.substr(0, event.find(',')), in);
  }
  return words +
         "The library counts the bootstrap configuration as entry 1 of term 1, so its log indexes and terms are one "
         "higher than those shown here.";
}

}  // namespace orrery::guest
