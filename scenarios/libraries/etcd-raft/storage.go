// A write-ahead log of JSON objects under raft's MemoryStorage. It is never compacted, so a restart replays all of it.
package main

import (
	"encoding/json"
	"os"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type update struct {
	Snapshot pb.Snapshot
	Entries  []pb.Entry
	State    pb.HardState
}

type storage struct {
	*raft.MemoryStorage
	file *os.File
}

func openStorage() *storage {
	s := &storage{raft.NewMemoryStorage(), must(os.OpenFile("wal", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600))}
	first := pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: pb.ConfState{Voters: []uint64{1, 2, 3}}}
	s.apply(update{Snapshot: pb.Snapshot{Data: []byte("{}"), Metadata: first}, State: pb.HardState{Term: 1, Commit: 1}})
	var complete int64
	for decoder := json.NewDecoder(s.file); ; complete = decoder.InputOffset() {
		var next update
		if decoder.Decode(&next) != nil {
			break
		}
		s.apply(next)
	}
	must(0, s.file.Truncate(complete)) // a torn write
	must(0, s.file.Sync())
	must(0, must(os.Open(".")).Sync())
	return s
}

func (s *storage) apply(u update) {
	if !raft.IsEmptySnap(u.Snapshot) {
		must(0, s.ApplySnapshot(u.Snapshot))
	}
	must(0, s.Append(u.Entries))
	if !raft.IsEmptyHardState(u.State) {
		must(0, s.SetHardState(u.State))
	}
}

// save also syncs a new commit index, or a restart could undo a membership change that has taken effect.
func (s *storage) save(u update) {
	if raft.IsEmptySnap(u.Snapshot) && len(u.Entries) == 0 && raft.IsEmptyHardState(u.State) {
		return
	}
	must(s.file.Write(must(json.Marshal(u))))
	must(0, s.file.Sync())
	s.apply(u)
}
