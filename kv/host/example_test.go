package host_test

import (
	"fmt"
	"os"

	"github.com/gomodule/redigo/redis"

	"paxon/kv/host"
	"paxon/process"
)

// A store of one process, which is its own majority.
func Example() {
	dir, err := os.MkdirTemp("", "paxon")
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	p, err := host.Open(host.Config{
		Cluster: "example", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"},
		Dir: dir, Redis: "127.0.0.1:0", Engine: host.OrderedEngine, Log: "error", AutoInit: true,
	})
	if err != nil {
		panic(err)
	}
	client, err := redis.Dial("tcp", p.Clients().String())
	if err != nil {
		panic(err)
	}
	fmt.Println(client.Do("SET", "name", "Ada"))
	fmt.Println(redis.String(client.Do("GET", "name")))
	fmt.Println(client.Close(), p.Close())
	// Output:
	// OK <nil>
	// Ada <nil>
	// <nil> <nil>
}
