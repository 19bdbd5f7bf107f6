package node_test

import (
	"bytes"
	"context"
	"fmt"
	"os"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/process"
)

// A change is a function of the state of a register. Here it runs on a cluster of one process.
func ExampleOpenRegisters() {
	dir, err := os.MkdirTemp("", "paxon")
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	registers, err := node.OpenRegisters(node.RegistersConfig{
		Cluster: "example", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"},
		Dir: dir, Log: "error", AutoInit: true,
	})
	if err != nil {
		panic(err)
	}
	defer func() { _ = registers.Close() }()
	double := caspaxos.Func(func(s caspaxos.State) caspaxos.Next {
		return caspaxos.Next{Changes: true, Exists: true, Value: bytes.Repeat(s.Value, 2)}
	})
	ctx := context.Background()
	for _, change := range []caspaxos.Change{
		caspaxos.Set{Value: []byte("ha")}, double, caspaxos.CompareAndSet{Version: 1, Value: []byte("late")},
	} {
		o, err := registers.Change(ctx, "key", change)
		if err != nil {
			panic(err)
		}
		fmt.Printf("%s in version %d\n", o.State.Value, o.State.Version)
	}
	// Output:
	// ha in version 1
	// haha in version 2
	// haha in version 2
}
