//go:build hunt

package main

import (
	"testing"

	"paxon/machine/machinetest"
)

func TestSimulateManySeeds(t *testing.T) { machinetest.Simulate(t, program(t, 200)) }
