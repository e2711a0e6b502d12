// A key-value server on hashicorp/raft and BoltDB, with GET and SET of the Redis protocol. Usage: server n1
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	bolt "github.com/hashicorp/raft-boltdb"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

type store map[string]string
type snapshot []byte

func (s *store) Apply(entry *raft.Log) any {
	record(0, nil)
	words := strings.Fields(string(entry.Data))
	if words[2] == "SET" {
		(*s)[words[4]] = words[6]
		return "+OK\r\n"
	}
	if value, ok := (*s)[words[4]]; ok {
		return fmt.Sprintf("$%d\r\n%s\r\n", len(value), value)
	}
	return "$-1\r\n"
}
func (s *store) Snapshot() (raft.FSMSnapshot, error) { return snapshot(must(json.Marshal(s))), nil }
func (s *store) Restore(from io.ReadCloser) error {
	*s = store{}
	return json.NewDecoder(from).Decode(s)
}
func (s snapshot) Persist(to raft.SnapshotSink) error { must(to.Write(s)); return to.Close() }
func (s snapshot) Release()                           {}

func serve(node *raft.Raft, client net.Conn) {
	defer client.Close()
	for {
		request := make([]byte, 200)
		size, err := client.Read(request)
		if err != nil {
			return
		}
		switch result := node.Apply(request[:size], time.Second); result.Error() {
		case nil:
			fmt.Fprint(client, result.Response())
		case raft.ErrNotLeader:
			fmt.Fprint(client, "-READONLY not the leader\r\n")
		default:
			return // the outcome is unknown
		}
	}
}

func main() {
	name, config := os.Args[1], raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(name), "INFO"
	const timeout = 500 * time.Millisecond
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	config.CommitTimeout = 200 * time.Millisecond
	config.SnapshotThreshold, config.TrailingLogs, config.SnapshotInterval = 5, 5, timeout

	address := func(host string) *net.TCPAddr { return must(net.ResolveTCPAddr("tcp", host+":7000")) }
	var members raft.Configuration
	for _, host := range []string{"n1", "n2", "n3"} {
		server := raft.Server{ID: raft.ServerID(host), Address: raft.ServerAddress(address(host).String())}
		members.Servers = append(members.Servers, server)
	}
	db := must(bolt.NewBoltStore("raft.db"))
	snapshots := must(raft.NewFileSnapshotStore(".", 2, os.Stderr))
	must(0, must(os.Open(".")).Sync()) // BoltDB does not sync the directory of a new file
	transport := must(raft.NewTCPTransport(name+":7000", address(name), 3, time.Second, os.Stderr))
	if must(db.LastIndex()) == 0 && len(must(snapshots.List())) == 0 {
		must(0, db.SetUint64([]byte("CurrentTerm"), 0)) // a crash may have interrupted the bootstrap
		must(0, raft.BootstrapCluster(config, db, db, snapshots, transport, members))
	}
	node := withRecords(db, func(logs raft.LogStore) *raft.Raft {
		return must(raft.NewRaft(config, &store{}, logs, db, snapshots, transport))
	})
	for listener := must(net.Listen("tcp", name+":6379")); ; {
		go serve(node, must(listener.Accept()))
	}
}
