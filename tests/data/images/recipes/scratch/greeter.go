// The greeter of the musl image as a static Go program, for an image that holds nothing else.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	if os.Args[1] == "serve" {
		listener := must(net.Listen("tcp", ":7000"))
		for {
			client := must(listener.Accept())
			go func() {
				defer client.Close()
				fmt.Fprintf(client, "Go, user %d, process %d\n", os.Getuid(), os.Getpid())
			}()
		}
	}
	for _, host := range os.Args[2:] {
		fmt.Printf("Go asked %s: %s", host, must(io.ReadAll(must(net.Dial("tcp", host+":7000")))))
	}
}
