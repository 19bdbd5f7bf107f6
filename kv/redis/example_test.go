package redis_test

import (
	"context"
	"fmt"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/sirupsen/logrus"

	"paxon/kv"
	"paxon/kv/kvtest"
	paxon "paxon/kv/redis"
)

// Any client of Redis can use an engine. This one is in memory.
func Example() {
	engine, log := kvtest.NewMemory(), logrus.New()
	server, err := paxon.Listen(paxon.Config{
		Address: "127.0.0.1:0", Engine: engine, Expiry: kv.NewExpiry(engine, time.Second, log), Logger: log,
	})
	if err != nil {
		panic(err)
	}
	defer func() { _ = server.Close(context.Background()) }()
	client, err := redis.Dial("tcp", server.Addr().String())
	if err != nil {
		panic(err)
	}
	defer func() { _ = client.Close() }()
	fmt.Println(client.Do("SET", "count", 41))
	fmt.Println(client.Do("INCR", "count"))
	// Output:
	// OK <nil>
	// 42 <nil>
}
