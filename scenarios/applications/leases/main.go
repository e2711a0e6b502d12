// Leases each job to one worker at a time, for a second.
//
// The bug is a lease that is measured by the wall clock. When the clock steps forward, the lease seems to have expired
// while its worker still relies on it. The fix measures it by the monotonic clock.
package main

import (
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

const term = time.Second

type lease struct {
	worker  string
	expires time.Duration
}

var (
	started = time.Now()
	mutex   sync.Mutex
	leases  = map[string]lease{}
)

func now() time.Duration {
	if os.Getenv("FIXED") != "" {
		return time.Since(started)
	}
	return time.Duration(time.Now().UnixNano()) // BUG: the wall clock can step
}

// acquire grants the lease or renews it, unless another worker has it.
func acquire(job, worker string) bool {
	mutex.Lock()
	defer mutex.Unlock()
	if current := leases[job]; current.worker != worker && now() < current.expires {
		return false
	}
	leases[job] = lease{worker, now() + term}
	return true
}

func main() {
	time.Sleep(term) // leases from before a crash are forgotten, so wait until they have expired
	// PUT /leases/JOB/WORKER
	http.HandleFunc("/leases/", func(w http.ResponseWriter, request *http.Request) {
		job, worker, _ := strings.Cut(strings.TrimPrefix(request.URL.Path, "/leases/"), "/")
		json.NewEncoder(w).Encode(acquire(job, worker))
	})
	log.Fatal(http.ListenAndServe(":8000", nil))
}
