package caspaxos_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

// requireEnd follows the plan from a configuration to its end. Each step must be sound.
func requireEnd(t *testing.T, from caspaxos.Configuration) {
	t.Helper()
	c := from
	for range 20 + 10*(len(c.Members())+len(c.Target)) {
		n, _, done := c.Next()
		if done {
			return
		}
		if err := n.Check(); err != nil {
			t.Fatalf("%v, on the way from %+v", err, from)
		}
		c = n
	}
	t.Fatalf("the plan does not end from %+v", from)
}

// A configuration may come from a disk or a peer. So the plan must go on from all that Check accepts, and
// not only from those that it makes itself.
func TestThePlanEndsFromEverySoundConfiguration(t *testing.T) {
	sets := [][]process.ID{nil, {1}, {3}, {1, 2}, {2, 3}, {1, 2, 3}}
	all := []caspaxos.Quorums{{Sets: sets[1:2]}, {Sets: sets[3:5]}, {Sets: sets[1:3]}, {Sets: sets[2:4]}}
	for _, among := range sets {
		for least := range among {
			all = append(all, caspaxos.Quorums{Among: among, Least: least + 1})
		}
	}
	sound := 0
	for _, prepare := range all {
		for _, accept := range all {
			c := caspaxos.Flexible([]process.ID{1}, prepare, accept)
			if c.Check() != nil {
				continue
			}
			sound++
			for learner := range process.ID(3) {
				c.Learners = []caspaxos.Learner{{Process: learner + 1, Since: 1}}
				for _, c.Target = range sets {
					requireEnd(t, c)
				}
			}
		}
	}
	require.Greater(t, sound, len(all))
}

func TestConfigurationsWithoutAPlanAreRefused(t *testing.T) {
	type config = caspaxos.Configuration
	for _, bad := range []struct {
		want  string
		spoil func(*config)
	}{
		{"the target [p0]", func(c *config) { c.Target = []process.ID{0} }},
		{"the target [p3 p2]", func(c *config) { c.Target = []process.ID{3, 2} }},
		{"the learner p2", func(c *config) { c.Learners = []caspaxos.Learner{{Process: 2}} }},
		{"the learner p0", func(c *config) { c.Learners = []caspaxos.Learner{{Since: 1}} }},
		{"epoch 18446744073709551615", func(c *config) { c.Epoch = math.MaxUint64 }},
	} {
		c := caspaxos.Initial([]process.ID{1})
		bad.spoil(&c)
		_, err := caspaxos.DecodeConfiguration(c.Encoded())
		require.ErrorContains(t, err, bad.want)
	}
}
