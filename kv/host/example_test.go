package host_test

import (
	"context"
	"fmt"
	"os"

	"github.com/redis/go-redis/v9"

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
		Dir: dir, Redis: "127.0.0.1:0", Engine: host.OrderedEngine, Log: "error",
	})
	if err != nil {
		panic(err)
	}
	client := redis.NewClient(&redis.Options{Addr: p.Clients().String()})
	ctx := context.Background()
	fmt.Println(client.Set(ctx, "name", "Ada", 0).Result())
	fmt.Println(client.Get(ctx, "name").Result())
	fmt.Println(client.Close(), p.Close())
	// Output:
	// OK <nil>
	// Ada <nil>
	// <nil> <nil>
}
