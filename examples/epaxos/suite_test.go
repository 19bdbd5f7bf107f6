//go:build long

package epaxos

import (
	"bytes"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/explore"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

// The conformance suite that the built-in compositions pass as well.
func TestConformance(t *testing.T) {
	for _, name := range forms() {
		t.Run(name, func(t *testing.T) {
			v := compose(t, name)
			a := tobtest.Assumed(v, 3)
			a.Layers = []string{ // Paxon's hunt does tobtest.Long. In your copy, leave Layers empty.
				conformance.Script, conformance.Exhaustive, conformance.Persistence, conformance.Seeds,
				conformance.Hygiene,
			}
			tobtest.Run(t, v.WithStrictChecks, a)
		})
	}
}

// The mistakes of recovery take some hundred runs. recover_test.go has a script for each.
func TestRunsFindMistakesOfRecovery(t *testing.T) {
	finds(t, sim.StableOrder, broken(t, "epaxos", noValidation), 5)
	finds(t, sim.ConsensusAgreement, broken(t, "epaxos=total", noValidation), 5)
	finds(t, sim.ConsensusAgreement, broken(t, "epaxos=total", oneBallot), 3)
}

// Two processes submit conflicting commands at once. The search tries all orders of their messages.
func TestSearch(t *testing.T) {
	search := func(v seasons.Variant) explore.Result {
		r, err := explore.Run(t.Context(), explore.Config{
			Model: explore.Broadcast(v, explore.BroadcastBounds{
				Processes: 3, Broadcasts: []int{1, 1}, Instances: 2, Suspicions: -1,
			}),
			Reductions: explore.Reductions{Self: true, Dead: true, Storage: true}, Workers: 2,
		})
		require.NoError(t, err)
		return r
	}
	r := search(compose(t, "epaxos=total"))
	require.Nil(t, r.Violation)
	require.Empty(t, r.Cut)
	require.Empty(t, r.Never)
	require.NotNil(t, search(broken(t, "epaxos=total", arrivalOrder)).Violation)
}

func TestAClusterContinuesABackup(t *testing.T) {
	for _, form := range forms() {
		synctest.Test(t, func(t *testing.T) {
			v := compose(t, form)
			first := nodetest.New(t, nodetest.Config{Composition: &v})
			first.Broadcast(1, []byte("a"))
			last := first.Broadcast(1, []byte("b"))
			var b bytes.Buffer
			header, err := first.Node(1).Backup(t.Context(), &b, node.BackupOptions{Stale: v.Preordered})
			require.NoError(t, err)
			second := nodetest.New(t, nodetest.Config{
				Composition: &v, Open: func(c node.Config) (*node.Node, error) {
					c.Cluster = header.Name("second")
					_, err := node.Restore(t.Context(), c, bytes.NewReader(b.Bytes()))
					require.NoError(t, err)
					return node.Open(c)
				},
			})
			require.Greater(t, second.Broadcast(2, []byte("c")).Instance, last.Instance, form)
		})
	}
}
