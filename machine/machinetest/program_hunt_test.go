//go:build hunt

package machinetest_test

import (
	"math/rand/v2"
	"testing"

	"paxon/machine/machinetest"
)

func TestTheSpeedOfSimulate(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[words]{
		New:     func() words { return words{} },
		Command: func(r *rand.Rand, _ words) []byte { return []byte{byte(r.IntN(8))} },
	})
}

func TestManyUpgradesWithJobs(t *testing.T) {
	p := shopping("")
	p.Show, p.Invariant, p.Old, p.Job, p.Seeds = showShop, inStock, oldShop, p.Command, 3000
	machinetest.Simulate(t, p)
}
