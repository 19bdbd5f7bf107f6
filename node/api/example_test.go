package api_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"

	"paxon/node"
	"paxon/node/api"
	"paxon/process"
)

// A process serves the API beside what else it does.
func Example() {
	dir, err := os.MkdirTemp("", "paxon")
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	n, err := node.Open(node.Config{
		Cluster: "example", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"},
		Dir: dir, Log: "error", AutoInit: true,
	})
	if err != nil {
		panic(err)
	}
	listener, err := api.Listen("127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	server := api.Serve(n, listener)

	response, err := http.Post("http://"+server.Addr().String()+"/v1/broadcast", "", strings.NewReader("a"))
	if err != nil {
		panic(err)
	}
	answer, err := io.ReadAll(response.Body)
	fmt.Printf("%s", answer)
	fmt.Println(err, response.Body.Close())

	fmt.Println(n.Close(), server.Close(context.Background()))
	// Output:
	// {"instance":1,"offset":0}
	// <nil> <nil>
	// <nil> <nil>
}
