// Lets customers hold a seat for a second while they decide. A hold is a Redis lock with an expiry.
//
// The bug is a lock released by a non-owner. A release that arrives after the hold has expired deletes the hold of the
// next customer. The fix deletes the key only if it still names the customer.
package main

import (
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
)

// The scripts also append what they did to a journal.
const (
	hold = `if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', 1000) then
		redis.call('RPUSH', 'journal', 'hold ' .. KEYS[1] .. ' ' .. ARGV[1]) end
		return redis.call('GET', KEYS[1]) == ARGV[1] and 1 or 0`
	// BUG: the hold may be someone else's by now.
	release = `if redis.call('DEL', KEYS[1]) == 1 then
		redis.call('RPUSH', 'journal', 'release ' .. KEYS[1] .. ' ' .. ARGV[1]) end return 1`
	releaseIfOwner = `if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end ` + release
)

var pool = redis.Pool{MaxIdle: 2, Dial: func() (redis.Conn, error) {
	timeout := 500 * time.Millisecond
	return redis.Dial("tcp", "redis:6379", redis.DialConnectTimeout(timeout), redis.DialReadTimeout(timeout))
}}

// execute handles GET /journal, and PUT and DELETE /holds/SEAT/CUSTOMER.
func execute(request *http.Request) (any, error) {
	db := pool.Get()
	defer db.Close()
	if request.Method == http.MethodGet {
		return redis.Strings(db.Do("LRANGE", "journal", 0, -1))
	}
	seat, customer, _ := strings.Cut(strings.TrimPrefix(request.URL.Path, "/holds/"), "/")
	script := release
	if request.Method == http.MethodPut {
		script = hold
	} else if os.Getenv("FIXED") != "" {
		script = releaseIfOwner
	}
	return redis.Bool(db.Do("EVAL", script, 1, seat, customer))
}

func main() {
	log.Fatal(http.ListenAndServe(":8000", http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		result, err := execute(request)
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		json.NewEncoder(w).Encode(result)
	})))
}
