package teach_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// TestALinkKeepsItsStart follows a link without the switch of an orderly start, as earlier releases wrote it.
func TestALinkKeepsItsStart(t *testing.T) {
	leaders, ballots := start(load(t, "run=paxos&level=all&events=1&at=1", teach.Content{}))
	require.Len(t, leaders, 3)
	require.Greater(t, ballots, uint64(1))
	leaders, _ = start(load(t, "run=paxos&level=all", teach.Content{}))
	require.Len(t, leaders, 1)
}

// start lists the processes that some process elects while two values are delivered, and the highest ballot.
func start(d *desk) (leaders map[string]bool, ballots uint64) {
	leaders = map[string]bool{}
	for _, order := range []string{"p1 broadcasts X", "p2 broadcasts Y"} {
		d.orders(order)
		for d.try(teach.Request{Op: "wave"}).Notice == "" {
			for _, card := range d.Cards {
				leaders[card.Leader] = true
			}
		}
	}
	delete(leaders, "")
	require.Contains(d.t, fmt.Sprint(d.Cards[0].Squares), "delivered Y")
	return leaders, d.Round - 1
}
