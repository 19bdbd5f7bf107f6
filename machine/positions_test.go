package machine_test

import (
	"bytes"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// The newcomer p5 begins on the backup too, as it must under a free name.
func TestPositionsGrowAcrossRestores(t *testing.T) {
	for _, free := range []bool{false, true} {
		file, last := backupOf(t, "test", 10), tob.Position{Instance: 1000}
		for restore, name := range []string{"second", "third"} {
			if !free {
				name = nameFor(t, file)
			}
			runRestored(t, name, backups{1: file, 2: file, 3: file, 5: file}, func(c *cluster) {
				require.NoError(c.t, c.bringIn(5))
				require.True(c.t, last.Less(c.do(c.at[5], "a", restore+2).At))
				var next bytes.Buffer
				_, err := c.at[1].Backup(c.ctx, &next)
				require.NoError(c.t, err)
				for i := range 20 {
					last = c.do(c.at[1], "lost", i+1).At
				}
				file = next.Bytes()
			})
		}
	}
}

func TestAWaitForAPositionOfAnotherRestoreFails(t *testing.T) {
	file := backupOf(t, "test", 10)
	var positions []tob.Position
	failed := 0
	for _, name := range []string{"second", "third", "second"} {
		runRestored(t, name, backups{1: file, 2: file, 3: file}, func(c *cluster) {
			own := c.do(c.at[1], "a", 2).At
			for _, other := range positions {
				if other.Instance > own.Instance+1000 {
					err := c.at[1].Wait(c.within(time.Minute), other)
					require.ErrorAs(c.t, err, new(*node.TruncatedError))
					failed++
				}
			}
			positions = append(positions, own)
		})
	}
	require.Equal(t, 1, failed, "one of the two clusters continues far above the other")
}

func TestAPlainBroadcastDoesNotStartOnTheBackupOfAMachine(t *testing.T) {
	file := backupOf(t, "test", 10)
	config := node.Config{
		Cluster: nameFor(t, file), Process: 1, Dir: t.TempDir(), Log: "error",
		Peers: map[process.ID]string{1: "127.0.0.1:0"},
	}
	require.NoError(t, machine.Begin(machine.Config{Node: config}, bytes.NewReader(file)))
	_, err := node.Open(config)
	require.ErrorContains(t, err, "start the program of that state machine")

	r, err := machine.Open(machine.Config{Node: config}, newCounter())
	require.NoError(t, err, "the refusal has left the directory as it was")
	require.NoError(t, r.Close())
}

// An earlier build prepares a founder as this one prepares a newcomer.
func TestFoundersWithAndWithoutAGap(t *testing.T) {
	file := backupOf(t, "test", 10)
	for _, name := range []string{"free", nameFor(t, file)} {
		for _, mixed := range []bool{false, true} {
			run(t, nodetest.Config{Spares: 1}, func(c *machine.Config, _ *counter) {
				c.Node.Cluster = name
				begun := *c
				begun.Node.Join = c.Node.Join || !mixed || c.Node.Process == 3
				if known, _ := origin.Read(c.Node.Storage.FS, c.Node.Dir); known.Backup == "" {
					assert.NoError(t, machine.Begin(begun, bytes.NewReader(file)))
				}
			}, func(c *cluster) {
				if mixed {
					c.parted(3, 1, "different builds")
					return
				}
				require.NoError(c.t, c.bringIn(4))
				require.Less(c.t, uint64(c.do(c.at[4], "a", 2).At.Instance), uint64(tob.RestoreGap))
			})
		}
	}
}

func TestAFollowerReplaysARestoredHistoryAtItsOldPositions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		want := []tob.Position{c.Broadcast(1, []byte("a"))}
		for range 2 {
			var file bytes.Buffer
			taken, err := c.Node(1).Backup(t.Context(), &file, node.BackupOptions{})
			require.NoError(t, err)
			var f *machine.Follower
			var applied []tob.Position
			m := newCounter()
			m.before = func(c machine.Command) { applied = append(applied, c.At) }
			c = nodetest.New(t, nodetest.Config{Processes: 1, Open: func(n node.Config) (*node.Node, error) {
				n.Cluster = taken.Name("shop")
				_, err := node.Restore(t.Context(), n, &file)
				require.NoError(t, err)
				f, err = machine.Follow(machine.Config{Node: n}, m)
				require.NoError(t, err)
				return f.Node(), nil
			}})
			want = append(want, c.Broadcast(1, []byte("a")))
			require.NoError(t, f.CatchUp(t.Context()))
			require.Equal(t, want, applied)
			_, err = f.Backup(t.Context(), io.Discard)
			require.NoError(t, err)
		}
	})
}

// The newcomer p2 and the founder p1 restart with their databases. Then p1 loses its database.
func TestADurableFollowerAppliesARestoredHistoryOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := nodetest.New(t, nodetest.Config{Processes: 1})
		old.Broadcast(1, []byte("a"))
		var file bytes.Buffer
		taken, err := old.Node(1).Backup(t.Context(), &file, node.BackupOptions{})
		require.NoError(t, err)
		databases := map[process.ID]*storedTally{1: {tally: tally{}}, 2: {tally: tally{}}}
		of := map[process.ID]*machine.Follower{}
		open := func(n node.Config) (_ *node.Node, err error) {
			if n.Cluster = taken.Name("shop"); len(of) == 0 {
				_, err = node.Restore(t.Context(), n, &file)
				require.NoError(t, err)
			}
			of[n.Process], err = machine.Follow(machine.Config{Node: n}, databases[n.Process])
			require.NoError(t, err)
			return of[n.Process].Node(), nil
		}
		c := &cluster{t: t, Cluster: nodetest.New(t, nodetest.Config{Processes: 1, Spares: 1, Open: open})}
		require.NoError(t, c.bringIn(2))
		for round := range 3 {
			c.Broadcast(1, []byte("a"))
			for id, f := range of {
				require.NoError(t, f.CatchUp(c.within(time.Minute)))
				require.Equal(t, tally{"a": 2 + round}, databases[id].tally, id)
			}
			c.Stop(1, 2)
			for _, f := range of {
				_ = f.Close() // It waits for the last use of the database.
			}
			if round == 1 {
				databases[1] = &storedTally{tally: tally{}}
			}
			c.Start(1, 2)
		}
	})
}
