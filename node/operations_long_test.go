//go:build long

package node_test

import (
	"bytes"
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/backup"
	"paxon/node/disks"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
)

// These steps break a rule of the manual or an assumption of a variant, so internal/harness/walk leaves them
// out. A row plays on three processes, and returns those that its cells are about. These serve with nothing
// lost, or each says the words of the cell.
func TestOperationsOfTheFiveVariants(t *testing.T) {
	const (
		serves   = ""
		noLeader = "knows no leader: check whether enough processes run"
		noVotes  = "lost their votes"
		stranger = "has come with the directory"
		used     = "is new, but p1 has used the shared disk"
		waits    = "waits for the founding"
	)
	type cells [5]string
	variants := cells{"paxos", "winter", "spring", "summer", "fall"}
	for _, row := range []struct {
		name string
		play func(*operated) []process.ID
		want cells
	}{
		{"empty directory", (*operated).emptyDirectory, cells{stranger, stranger, stranger, used, stranger}},
		{"empty and alone", (*operated).emptyAndAlone, cells{waits, waits, waits, used, waits}},
		{"lost majority", (*operated).lostMajority, cells{noLeader, noLeader, noLeader, serves, noLeader}},
		{"majority returns", (*operated).majorityReturns, cells{serves, noVotes, serves, serves, serves}},
		{"all killed", (*operated).allKilled, cells{serves, noVotes, serves, serves, serves}},
		{"survivor restored", (*operated).survivorRestored, cells{serves, serves, serves, serves, serves}},
	} {
		for i, variant := range variants {
			t.Run(row.name+"/"+variant, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					o := newOperated(t, variant)
					if ids := row.play(o); row.want[i] == serves {
						o.serve(ids...)
					} else {
						o.refuse(row.want[i], ids)
					}
				})
			})
		}
	}
}

// operated is the cluster of a cell.
type operated struct {
	*nodetest.Cluster
	t            *testing.T
	variant      string
	acknowledged map[tob.Position]string
	refusal      error // Why the process of the cell does not run.
}

func newOperated(t *testing.T, variant string) *operated {
	t.Helper()
	o := &operated{t: t, variant: variant, acknowledged: map[tob.Position]string{}}
	o.Cluster = nodetest.New(t, nodetest.Config{Variant: variant})
	o.serve(1, 2, 3)
	return o
}

func (o *operated) awaitReady(id process.ID) {
	o.Eventually(func() error { return o.Node(id).Ready(o.t.Context()) })
}

func (o *operated) write(id process.ID) tob.Position {
	payload := fmt.Sprint("message ", len(o.acknowledged))
	at := o.Broadcast(id, []byte(payload))
	require.NotContains(o.t, o.acknowledged, at, "a position is acknowledged twice")
	o.acknowledged[at] = payload
	return at
}

// serve wants each process to become ready, to take a write, and to have exactly the acknowledged messages.
func (o *operated) serve(ids ...process.ID) {
	for _, id := range ids {
		o.awaitReady(id)
		last, delivered := o.write(id), map[tob.Position]string{}
		for d, err := range o.Node(id).Deliveries(o.t.Context(), tob.Position{}) {
			require.NoError(o.t, err)
			if delivered[d.Position] = string(d.Payload); d.Position == last {
				break
			}
		}
		require.Equal(o.t, o.acknowledged, delivered, "at %v", id)
	}
}

// refuse wants each process to acknowledge nothing, and to say why.
func (o *operated) refuse(words string, ids []process.ID) {
	if o.refusal != nil {
		require.ErrorContains(o.t, o.refusal, words)
		return
	}
	for _, id := range ids {
		ctx, cancel := context.WithTimeout(o.t.Context(), 10*time.Second)
		_, err := o.Node(id).Broadcast(ctx, nil)
		cancel()
		require.Error(o.t, err, "%v has taken a write", id)
		require.ErrorContains(o.t, o.Node(id).Ready(o.t.Context()), words, "at %v", id)
	}
}

func (o *operated) startEmpty() []process.ID {
	require.NoError(o.t, o.Files(1).RemoveAll("p1"))
	o.refusal = o.TryStart(1)
	return []process.ID{1}
}

// emptyDirectory also wants the other processes to serve on.
func (o *operated) emptyDirectory() []process.ID {
	o.Stop(1)
	ids := o.startEmpty()
	if o.refusal == nil {
		o.refusal = o.AwaitEnd(1)
	}
	o.serve(2, 3)
	return ids
}

func (o *operated) emptyAndAlone() []process.ID {
	o.Stop()
	return o.startEmpty()
}

func (o *operated) lostMajority() []process.ID {
	o.PowerFailure(1, 2)
	return []process.ID{3}
}

func (o *operated) majorityReturns() []process.ID {
	o.PowerFailure(1, 2)
	o.Start(1, 2)
	return []process.ID{1, 2, 3}
}

func (o *operated) allKilled() []process.ID {
	o.PowerFailure()
	o.Start(1, 2, 3)
	return []process.ID{1, 2, 3}
}

// survivorRestored is the manual's way out of a lost majority. The survivor has delivered the last write.
func (o *operated) survivorRestored() []process.ID {
	o.Stop(o.lostMajority()...)
	s, err := node.OpenSurvivor("p3", storage.Options{FS: o.Files(3)})
	require.NoError(o.t, err)
	defer s.Close()
	var b bytes.Buffer
	_, err = s.Backup(o.t.Context(), &b)
	require.NoError(o.t, err)
	return o.restore(b.Bytes())
}

// restore begins a new cluster on a backup, with new shared disks.
func (o *operated) restore(from []byte) []process.ID {
	header, _, err := backup.Peek(o.t.Context(), bytes.NewReader(from))
	require.NoError(o.t, err)
	name, restored := header.Name("second"), map[process.ID]bool{}
	shared := []string{o.t.TempDir(), o.t.TempDir(), o.t.TempDir()}
	require.NoError(o.t, disks.Format(name, shared))
	open := func(c node.Config) (*node.Node, error) {
		if c.Cluster = name; len(c.Disks) > 0 {
			c.Disks = shared
		}
		if !restored[c.Process] {
			_, err := node.Restore(o.t.Context(), c, bytes.NewReader(from))
			require.NoError(o.t, err)
			restored[c.Process] = true
		}
		return node.Open(c)
	}
	o.Cluster = nodetest.New(o.t, nodetest.Config{Variant: o.variant, Open: open})
	return o.Running()
}
