//go:build long

package main

import (
	"fmt"
	"testing"

	"paxon/machine/machinetest"
)

func TestInTheSimulator(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[*locks]{
		New: newLocks, Command: someRequest, Invariant: fencesDiffer,
		Show:  func(m *locks) string { return fmt.Sprint(*m) },
		Seeds: 50,
	})
}
