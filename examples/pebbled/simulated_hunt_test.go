//go:build hunt && !go1.28

package pebbled_test

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/examples/pebbled"
	"paxon/machine/machinetest"
)

func TestInTheSimulator(t *testing.T) {
	disks := map[*pebbled.Store]vfs.FS{}
	open := func(disk vfs.FS) *pebbled.Store {
		s, err := pebbled.New(disk, "store")
		if err != nil {
			panic(err)
		}
		disks[s] = disk
		return s
	}
	machinetest.Simulate(t, machinetest.Program[*pebbled.Store]{
		New:    func() *pebbled.Store { return open(vfs.NewMem()) },
		Reopen: func(closed *pebbled.Store) *pebbled.Store { return open(disks[closed]) },
		Command: func(r *rand.Rand, _ *pebbled.Store) []byte {
			return pebbled.Append([]byte{"abc"[r.IntN(3)]}, []byte("x")) // It returns the new length.
		},
		Seeds: 20,
	})
}
