// Tells random peers random numbers over HTTP, a goroutine for each, and prints what it has heard in the order of a map.
package main

import (
	"fmt"
	"math/rand"
	"net/http"
	"os"
	"sync"
	"time"
)

func main() {
	rand.Seed(time.Now().UnixNano())
	var lock sync.Mutex
	heard := map[string]int{}
	go http.ListenAndServe(":8000", http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		lock.Lock()
		defer lock.Unlock()
		heard[request.URL.Path]++
	}))
	for round := 1; ; round++ {
		time.Sleep(time.Duration(rand.Intn(50)) * time.Millisecond)
		for _, peer := range os.Args[1:] {
			go func(url string) {
				if answer, err := http.Get(url); err == nil {
					answer.Body.Close()
				}
			}(fmt.Sprintf("http://%s:8000/%d", peer, rand.Intn(20)))
		}
		lock.Lock()
		for path, count := range heard {
			fmt.Print(path, "=", count, " ")
		}
		lock.Unlock()
		fmt.Println()
	}
}
