// Every message, record, fact and result that the system declares survives the way through bytes, and ends where its
// bytes end.
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/wire.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/messages.hpp"
#include "algorithms/raft/records.hpp"
#include "algorithms/raft/reference/rules.hpp"
#include "algorithms/raft/system.hpp"

namespace raft_codec_test {

using namespace orrery;
using namespace orrery::raft;

namespace {

std::vector<Message> one_of_each() {
  const kv::SessionId session{{5}, 99};
  const Message put = Message::of(kv::Put{"x", "1"});
  const Message request = Message::of(kv::Request{session, {3}, put});
  const Entry entry{{2}, EntryKind::command, request};
  const Configuration configuration = with(founding_configuration(std::vector<NodeId>{{1}, {2}}), {{3}, {9}});
  kv::Machine machine;
  machine.apply(*request.as<kv::Request>());
  const Message snapshot = Message::of(Snapshot{{7}, {3}, 77, {{5}, configuration}, machine});
  return {
      Message::of(kv::Get{"x"}),
      put,
      Message::of(kv::AppendTo{"x", "2"}),
      Message::of(kv::Cas{"x", "1", "2"}),
      Message::of(kv::Delete{"x"}),
      Message::of(kv::Value{true, "v"}),
      Message::of(kv::Done{}),
      Message::of(kv::Swapped{true}),
      Message::of(kv::Deleted{true}),
      Message::of(kv::OpenSession{}),
      Message::of(kv::SessionOpened{7}),
      Message::of(kv::SessionOver{}),
      request,
      Message::of(kv::Reply{session, {3}, kv::Status::not_leader, Message::of(kv::Done{}), {1}}),
      Message::of(RequestVote{{4}, {1}, {7}, {3}, true}),
      Message::of(RequestVoteReply{{4}, true, {1}}),
      Message::of(PreVote{{4}, {1}, {7}, {3}}),
      Message::of(PreVoteReply{{4}, true, {1}}),
      Message::of(TimeoutNow{{4}}),
      Message::of(AppendEntries{{4}, {1}, {7}, {3}, {entry, {{4}, EntryKind::noop, {}}}, {6}, 8}),
      Message::of(AppendEntriesReply{{4}, true, {7}, {9}, {2}, {5}, 8, {1}}),
      Message::of(InstallSnapshot{{4}, {1}, {7}, {3}, 5, "bytes", true, false, 8}),
      Message::of(InstallSnapshotReply{{4}, {7}, false, 5, 8, {1}}),
      Message::of(ReadIndex{3}),
      Message::of(ReadIndexReply{3, {7}}),
      Message::of(AddServer{"n4"}),
      Message::of(AddLearner{"n4"}),
      Message::of(RemoveServer{"n4"}),
      Message::of(SetVoters{{"n1", "n4"}}),
      Message::of(TransferLeadership{"n4"}),
      Message::of(ForceNewCluster{"n1"}),
      Message::of(ReplicaBegun{{1}}),
      Message::of(configuration),
      snapshot,
      Message::of(SnapshotImage{"bytes"}),
      Message::of(SavedSnapshot{{1}, {{4}, {1}}, snapshot}),
      Message::of(Ballot{{4}, {1}}),
      Message::of(EntryAppended{{8}, entry}),
      Message::of(LogTruncated{{8}}),
      Message::of(BecameCandidate{{4}}),
      Message::of(BecameLeader{{4}}),
      Message::of(SteppedDown{{4}}),
      Message::of(VoteGranted{{4}, {1}}),
      Message::of(Committed{{8}, {4}}),
      Message::of(EntriesTruncated{{8}, {9}}),
      Message::of(DuplicateSuppressed{session, {3}}),
      Message::of(RequestExpired{{7}, session}),
      Message::of(TornTailCut{{12}}),
      Message::of(ConflictBackup{{2}, {8}, {4}, {5}, {2}, {3}}),
      Message::of(HeartbeatRound{{4}}),
      Message::of(BecamePreCandidate{{4}}),
      Message::of(PreVoteRefused{{1}}),
      Message::of(QuorumLost{{4}}),
      Message::of(TransferBegan{{1}}),
      Message::of(TransferAborted{{1}}),
      Message::of(DiskFoundEmpty{{9}}),
      Message::of(ReplicaReplaced{{1}, {9}}),
      Message::of(LearnerPromoted{{1}}),
      Message::of(LeaderRemoved{{4}}),
      Message::of(ConfigurationRolledBack{{7}}),
      Message::of(SnapshotTaken{{7}}),
      Message::of(SnapshotSent{{1}, {7}}),
      Message::of(SnapshotResumed{{7}, 5}),
      Message::of(SnapshotInstalled{{7}, true, false}),
      Message::of(ReadServed{{4}, {7}}),
      Message::of(LeaseUsed{{4}}),
      Message::of(LeaseMissed{{4}, true}),
  };
}

std::vector<const Type*> declared() {
  std::vector<const Type*> types = system().records;
  for (const MessageSpec& spec : system().messages) types.push_back(spec.type);
  for (const FactSpec& spec : system().facts) types.push_back(spec.type);
  return types;
}

}  // namespace

TEST_CASE("what is encoded is decoded to the same value") {
  const std::vector<const Type*> types = declared();
  std::set<std::string_view> seen;
  for (const Message& message : one_of_each()) {
    CAPTURE(message.type().name);
    seen.insert(message.type().name);
    ByteSink sink;
    encode(sink, message);
    MessageSource source(sink.bytes(), types);
    Message back;
    decode(source, back);
    CHECK(back == message);
    CHECK(back.hash() == message.hash());
    CHECK(source.remaining() == 0);
    for (std::size_t cut = 0; cut < sink.bytes().size(); ++cut) {
      MessageSource part(std::span(sink.bytes()).first(cut), types);
      CHECK_THROWS_AS(decode(part, back), DecodeError);
    }
  }
  CHECK(seen.size() == types.size());
  for (const Type* type : types) CHECK(seen.count(type->name) == 1);
}

TEST_CASE("labels say what happened in a few words") {
  const auto label = [](const Message& message) {
    for (const MessageSpec& spec : system().messages)
      if (spec.type == &message.type()) return spec.label(message);
    for (const FactSpec& spec : system().facts)
      if (spec.type == &message.type()) return spec.label(message);
    return std::string("?");
  };
  const Entry noop{{2}, EntryKind::noop, {}};
  CHECK(label(Message::of(AppendEntries{{2}, {0}, {1}, {1}, {noop}, {}, 0})) == "AppendEntries T2 [2:noop]");
  CHECK(label(Message::of(AppendEntries{{2}, {0}, {1}, {1}, {noop, noop}, {}, 0})) == "AppendEntries T2 [2..3]");
  CHECK(label(Message::of(AppendEntries{{2}, {0}, {1}, {1}, {}, {}, 0})) == "heartbeat T2");
  CHECK(label(Message::of(RequestVoteReply{{2}, false, {1}})) == "no vote T2");
  CHECK(label(Message::of(kv::Request{{}, {1}, Message::of(kv::Put{"x", "1"})})) == "put x 1");
  CHECK(label(Message::of(kv::Reply{{}, {1}, kv::Status::ok, Message::of(kv::Value{true, "1"}), {}})) == "ok 1");
  CHECK(label(Message::of(Committed{{2}, {1}})) == "commit 2");
}

TEST_CASE("the catalogue lists raft") {
  bool found = false;
  for (const System* each : catalog()) found = found || each == &system();
  CHECK(found);
  CHECK(system().bundles.front().claims.size() == claim_infos().size() + rule_infos().size() + 1);  // the budget
}

}  // namespace raft_codec_test
