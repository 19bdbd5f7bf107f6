package main

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"paxon/machine/machinetest"
)

func TestInTheSimulator(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[words]{
		New:     func() words { return words{} },
		Command: func(r *rand.Rand, _ words) []byte { return []byte{"abc\xff"[r.IntN(4)]} },
		Show:    func(m words) string { return fmt.Sprint(m) },
		Seeds:   50,
	})
}
