// Prints state records: when entries are stored or applied, and when the role or the leader changes. The library has no
// hook for its commit index or its snapshots, so those are polled.
package main

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

var recorded *raft.Raft
var printing sync.Mutex
var lastRecord string

// record prints the state, and the entries that replace the log from an index on, unless that is 0.
func record(from uint64, logs []*raft.Log) {
	printing.Lock()
	defer printing.Unlock()
	printRecord(from, logs)
}

func printRecord(from uint64, logs []*raft.Log) {
	private := func(name string) uint64 { return reflect.ValueOf(recorded).Elem().FieldByName(name).Uint() }
	state := map[string]any{"raft": strings.ToLower(recorded.State().String()), "term": private("currentTerm"),
		"commit": private("commitIndex"), "base": private("lastSnapshotIndex"), "base_term": private("lastSnapshotTerm")}
	if entries := [][2]uint64{}; from > 0 {
		for _, entry := range logs {
			entries = append(entries, [2]uint64{entry.Term, uint64(crc32.ChecksumIEEE(entry.Data))})
		}
		state["from"], state["entries"] = from, entries
	}
	if line := string(must(json.Marshal(state))); line != lastRecord {
		lastRecord = line
		fmt.Println(line)
	}
}

type recordingStore struct{ raft.LogStore }

func (s recordingStore) StoreLogs(logs []*raft.Log) error {
	defer record(logs[0].Index, logs)
	return s.LogStore.StoreLogs(logs)
}

// withRecords starts a node, and prints the log that it has recovered before any other record.
func withRecords(db raft.LogStore, start func(raft.LogStore) *raft.Raft) *raft.Raft {
	printing.Lock()
	defer printing.Unlock()
	from, logs := must(db.LastIndex())+1, []*raft.Log{}
	for entry := new(raft.Log); db.GetLog(from-1, entry) == nil; entry = new(raft.Log) {
		from, logs = from-1, append([]*raft.Log{entry}, logs...)
	}
	recorded = start(recordingStore{db})
	recorded.RegisterObserver(raft.NewObserver(nil, false, func(*raft.Observation) bool { record(0, nil); return false }))
	printRecord(from, logs)
	go func() {
		for range time.Tick(time.Second) {
			record(0, nil)
		}
	}()
	return recorded
}
