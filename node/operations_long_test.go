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

// The same steps operate the five variants of the paper. A row plays on three processes, and returns those
// that its cells are about. These serve with nothing lost, or each says the words of the cell.
func TestOperationsOfTheFiveVariants(t *testing.T) {
	const (
		serves   = ""
		noLeader = "knows no leader: check whether enough processes run"
		noVotes  = "lost their votes"
		stranger = "has come with the directory"
		used     = "is new, but p1 has used the shared disk"
	)
	type cells [5]string
	variants := cells{"paxos", "winter", "spring", "summer", "fall"}
	for _, row := range []struct {
		name string
		play func(*operated) []process.ID
		want cells
	}{
		{"rolling restart", (*operated).rollingRestart, cells{serves, serves, serves, serves, serves}},
		{"crashes in turn", (*operated).crashesInTurn, cells{serves, serves, serves, serves, serves}},
		{"replaced member", (*operated).replacedMember, cells{serves, serves, serves, serves, serves}},
		{"empty directory", (*operated).emptyDirectory, cells{stranger, stranger, stranger, used, stranger}},
		{"empty and alone", (*operated).emptyAndAlone, cells{noLeader, noLeader, noLeader, used, noLeader}},
		{"lost majority", (*operated).lostMajority, cells{noLeader, noLeader, noLeader, serves, noLeader}},
		{"majority returns", (*operated).majorityReturns, cells{serves, noVotes, serves, serves, serves}},
		{"all killed", (*operated).allKilled, cells{serves, noVotes, serves, serves, serves}},
		{"backup and restore", (*operated).backupRestored, cells{serves, serves, serves, serves, serves}},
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
	o.Cluster = nodetest.New(t, nodetest.Config{Variant: variant, Spares: 1})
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

// inTurn ends each process as soon as the last one is ready. The cluster is idle in the first lap. In the
// second, it takes a write while each process is down.
func (o *operated) inTurn(end func(...process.ID)) []process.ID {
	all := o.Running()
	for _, busy := range []bool{false, true} {
		for _, id := range all {
			if end(id); busy {
				o.write(o.Running()[0])
			}
			o.Start(id)
			o.awaitReady(id)
		}
	}
	return all
}

func (o *operated) rollingRestart() []process.ID { return o.inTurn(o.Stop) }

func (o *operated) crashesInTurn() []process.ID { return o.inTurn(o.PowerFailure) }

// replacedMember then kills another founder, so that a majority needs the newcomer.
func (o *operated) replacedMember() []process.ID {
	o.Kill(1)
	o.Start(4)
	ctx, cancel := context.WithTimeout(o.t.Context(), time.Minute)
	defer cancel()
	_, err := o.Node(2).Edit(ctx, adding([]process.ID{4}, 1))
	require.NoError(o.t, err)
	o.Kill(2)
	return []process.ID{3, 4}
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

func (o *operated) backupRestored() []process.ID {
	var b bytes.Buffer
	_, err := o.Node(2).Backup(o.t.Context(), &b, node.BackupOptions{})
	require.NoError(o.t, err)
	o.Kill()
	return o.restore(b.Bytes())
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

// restore begins a new cluster on a backup, with new shared disks. That cluster gets a rolling restart.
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
	o.serve(1, 2, 3)
	return o.rollingRestart()
}
