package machine_test

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"

	"paxon/machine"
	"paxon/node"
	"paxon/process"
)

// wordCounts is a state machine that counts words.
type wordCounts map[string]int

// Apply runs each command at every replica, in one order. It must be deterministic.
func (m wordCounts) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return fmt.Append(nil, m[string(c.Bytes)])
}

// Snapshot saves the state, so that Paxon can drop the log before it.
func (m wordCounts) Snapshot() (machine.Snapshot, error) { return machine.MapImage(m), nil }

// Restore replaces the state by a snapshot.
func (m wordCounts) Restore(r io.Reader) error { return machine.RestoreMap(m, r) }

// A whole state machine, on a cluster of one process. In a real cluster, each process opens a replica with
// its own Process and Dir, and with the same Peers.
func Example() {
	dir, err := os.MkdirTemp("", "words")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := countWords(context.Background(), dir); err != nil {
		fmt.Println(err)
	}
	// Output:
	// to: 1
	// be: 1
	// to: 2
	// map[be:1 to:2]
}

func countWords(ctx context.Context, dir string) error {
	replica, err := machine.Open(machine.Config{Node: node.Config{
		Cluster: "words", Process: 1, Dir: dir, Peers: map[process.ID]string{1: "127.0.0.1:0"},
		AutoInit: true,
	}}, wordCounts{})
	if err != nil {
		return err
	}
	defer replica.Close()

	for _, word := range []string{"to", "be", "to"} {
		result, err := replica.Do(ctx, []byte(word)) // It returns once the command is applied here.
		if err != nil {
			return err
		}
		fmt.Printf("%s: %s\n", word, result.Value)
	}
	// A read sees each command that was acknowledged before it began, at any replica.
	return replica.Read(ctx, func(m wordCounts) { fmt.Println(m) })
}
