package machine_test

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// floorOf restores a backup, and returns the Floor that all commands have had, and the time before the first.
func floorOf(t *testing.T, variant string, file []byte) (floor, began uint64) {
	t.Helper()
	var floors sync.Map
	begin := beginning(t, file, map[process.ID]bool{1: true, 2: true, 3: true, 4: true})
	x := nodetest.Config{Variant: variant}
	x.Configure = func(_ process.ID, c *node.Config) { c.Cluster = "second" } // For the certificates.
	run(t, x, func(c *machine.Config, m *counter) {
		begin(c, m)
		c.NoClock = true
		m.before = func(c machine.Command) { floors.Store(c.Floor, true) }
	}, func(c *cluster) {
		began = uint64(time.Now().UnixMicro())
		c.do(c.at[2], "a", 2)
		c.pass(time.Second)
		c.PowerFailure(3)
		c.Start(3)
		c.do(c.at[3], "a", 3)
	})
	for seen := range floors.Range {
		require.Zero(t, floor, "a second floor")
		floor, _ = seen.(uint64)
		require.NotZero(t, floor)
	}
	return floor, began
}

func TestAllCommandsOfARestoredClusterHaveOneFloor(t *testing.T) {
	for _, variant := range []string{"fall+spring", "byzantine"} {
		floor, began := floorOf(t, variant, backupOf(t, "test", 10))
		require.InDelta(t, began, floor, 1e6, variant)
	}
}

func TestAClockBeforeTheBackupStillRaisesTheFloor(t *testing.T) {
	const ahead = 1 << 52
	head := state.Head{Order: tob.Checkpoint{Next: 10}, Floor: state.Floor{Number: ahead}}
	floor, _ := floorOf(t, "fall+spring", backupWith(t, "test", head))
	require.Equal(t, uint64(ahead+1<<40), floor)
}

// The founders get the files that a build without floors stores. The newcomer calls this build's Begin.
func TestANewcomerFollowsAClusterThatWasRestoredWithoutAFloor(t *testing.T) {
	file, head := backupOf(t, "test", 10), state.Head{}.Founding(10, 0)
	begin := beginning(t, file, map[process.ID]bool{1: true, 2: true, 3: true, 4: true})
	run(t, nodetest.Config{Spares: 1}, func(c *machine.Config, m *counter) {
		m.before = func(c machine.Command) { assert.Zero(t, c.Floor) }
		if begin(c, m); c.Node.Join {
			return
		}
		fs, options := c.Node.Storage.FS, image.Options{Cluster: c.Node.Cluster}
		assert.NoError(t, fs.RemoveAll(fs.PathJoin(c.Node.Dir, "machine")))
		images, err := image.Open(fs, fs.PathJoin(c.Node.Dir, "machine"), options)
		require.NoError(t, err)
		defer images.Close()
		_, err = images.WriteImage(10, head.Encode(), machine.MapImage(map[string]int{"a": 1}))
		assert.NoError(t, err)
		begun, err := origin.Read(fs, c.Node.Dir)
		assert.NoError(t, err)
		assert.NoError(t, origin.File{Backup: origin.Backup(begun.Backup)}.Write(fs, c.Node.Dir))
	}, func(c *cluster) {
		c.do(c.at[1], "a", 2)
		require.NoError(c.t, c.bringIn(4))
		c.do(c.at[4], "a", 3)
		c.agree(map[string]int{"a": 3})
	})
}
