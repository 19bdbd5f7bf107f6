package machine_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/internal/ports"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/disks"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// inventedName has the ID of no backup. So Begin takes it only for an image of no cluster.
const inventedName = "test-restored-0123456789ab"

// backups are those on which the processes begin.
type backups map[process.ID][]byte

// backupOf returns the backup of a counter with one "a".
func backupOf(t *testing.T, cluster string, next register.Instance) []byte {
	t.Helper()
	return backupWith(t, cluster, state.Head{Order: tob.Checkpoint{Next: next}})
}

func backupWith(t *testing.T, cluster string, head state.Head) []byte {
	t.Helper()
	var b bytes.Buffer
	body := machine.MapImage(map[string]int{"a": 1})
	_, err := image.Write(&b, cluster, head.Order.Next, head.Encode(), body)
	require.NoError(t, err)
	return b.Bytes()
}

// runRestored runs three founders under a name. p4 and p5 can be added.
func runRestored(t *testing.T, name string, files backups, test func(*cluster)) {
	t.Helper()
	run(t, nodetest.Config{Spares: 2}, func(c *machine.Config, _ *counter) {
		c.Node.Cluster = name
		if file := files[c.Node.Process]; file != nil {
			delete(files, c.Node.Process)
			assert.NoError(t, machine.Begin(*c, bytes.NewReader(file)))
		}
	}, test)
}

// bringIn starts newcomers, and adds them.
func (c *cluster) bringIn(ids ...process.ID) error {
	e := node.Edit{Add: ids, Addresses: map[process.ID]string{}}
	for _, id := range ids {
		e.Addresses[id] = nodetest.Address(id)
	}
	c.Start(ids...)
	_, err := c.Node(1).Edit(c.within(10*time.Second), e)
	return err
}

// parted expects that a process has no link to a peer, for a reason.
func (c *cluster) parted(id, peer process.ID, reason string) {
	c.t.Helper()
	c.Eventually(func() error {
		links, _ := c.Node(id).PeerLinks()
		if l := links[peer]; l.Connected || !strings.Contains(l.Problem, reason) {
			return fmt.Errorf("the link of %v to %v: %+v", id, peer, l)
		}
		return nil
	})
}

func TestUnderTheNameOfItsBackupANewcomerNeedsNone(t *testing.T) {
	file := backupOf(t, "test", 10)
	s, err := backup.VerifyImage(t.Context(), bytes.NewReader(file))
	require.NoError(t, err)
	runRestored(t, s.Name(s.Cluster), backups{1: file, 2: file, 3: file, 5: file}, func(c *cluster) {
		require.NoError(c.t, c.bringIn(4, 5))
		c.do(c.at[4], "a", 2)
		c.agree(map[string]int{"a": 2})
	})
	founder := alone(t)
	founder.Node.Cluster = s.Name(s.Cluster)
	_, err = machine.Open(founder, newCounter())
	require.ErrorContains(t, err, "machine.Begin")
}

func TestAFreeNameTellsANewcomerToBegin(t *testing.T) {
	file := backupOf(t, "test", 10)
	runRestored(t, "free", backups{1: file, 2: file, 3: file}, func(c *cluster) {
		require.ErrorIs(c.t, c.bringIn(4), context.DeadlineExceeded)
		c.parted(4, 1, "machine.Begin")
	})
}

func TestAFounderOfAnotherBackupStaysOutside(t *testing.T) {
	for name, x := range map[string]struct{ right, wrong register.Instance }{
		"later": {10, 99}, "earlier": {99, 10}, "of the same instance": {2, 2},
	} {
		t.Run(name, func(t *testing.T) {
			right := backupOf(t, "", x.right)
			wrong := backupWith(t, "", state.Head{Order: tob.Checkpoint{Next: x.wrong}, Entries: 1})
			files := backups{1: right, 2: right, 3: wrong}
			runRestored(t, inventedName, files, func(c *cluster) {
				c.parted(1, 3, "the same file")
				c.fails(c.at[1], "b", machine.ErrNoEffect, node.ErrNoLeader)
				c.Stop(3)
				require.NoError(c.t, c.Files(3).RemoveAll("p3"))
				files[3] = right
				c.Start(3)
				c.do(c.at[1], "b", 1)
				require.NoError(c.t, c.bringIn(4, 5))
				c.truncate(1, 2, 3, 4, 5)
				c.PowerFailure()
				c.Start(1, 2, 4, 5)
				c.agree(map[string]int{"a": 1, "b": 1}, 1, 2, 4, 5)
			})
		})
	}
}

func TestTwoNewcomersWaitForAMember(t *testing.T) {
	file := backupOf(t, "", 10)
	runRestored(t, inventedName, backups{1: file, 2: file, 3: file}, func(c *cluster) {
		c.prepare = func(config *machine.Config, _ *counter) {
			config.Node.Cluster = inventedName
			config.Node.Peers[4], config.Node.Peers[5] = nodetest.Address(4), nodetest.Address(5)
		}
		c.Start(4, 5)
		c.parted(4, 5, "both new")
		c.Stop(4, 5)
		require.NoError(c.t, c.bringIn(4, 5))
		c.Stop(1, 2)
		c.do(c.at[5], "a", 2)
	})
}

// p3 gets the directory that an earlier build leaves: it has another origin, and has met the founders.
func TestFoundersThatHaveServedTogetherAreNotParted(t *testing.T) {
	file := backupOf(t, "", 10)
	runRestored(t, inventedName, backups{1: file, 2: file, 3: file}, func(c *cluster) {
		c.agree(map[string]int{"a": 1})
		c.Stop(3)
		require.NoError(c.t, origin.File{Backup: "10/00000000"}.Write(c.Files(3), "p3"))
		require.NoError(c.t, c.bringIn(4))
		c.Start(3)
		require.NoError(c.t, c.bringIn(5))
		c.agree(map[string]int{"a": 1})
		c.Stop(1, 2)
		c.do(c.at[3], "a", 2)
	})
}

// sharing returns the configuration of a founder on new shared disks, or on new segments.
func sharing(t *testing.T, name string, inMemory bool) func(p process.ID) machine.Config {
	t.Helper()
	shared := []string{t.TempDir(), t.TempDir(), t.TempDir()}
	configure := func(p process.ID) machine.Config {
		c := alone(t)
		c.Node.Cluster, c.Node.Process, c.Node.Variant = name, p, "summer"
		addresses, err := ports.Free(2)
		require.NoError(t, err)
		c.Node.Peers = map[process.ID]string{1: addresses[0], 2: addresses[1]}
		c.Node.Storage.FS = vfs.NewMem()
		c.Node.Limits = node.Limits{PayloadBytes: 64 << 10, BatchBytes: 64 << 10}
		if c.Node.Disks = shared; inMemory {
			c.Node.Disks, c.Node.Memory = nil, shared[0]
		}
		return c
	}
	if inMemory {
		_, err := configure(1).Node.FormatMemory(1, 1<<20)
		require.NoError(t, err)
	} else {
		require.NoError(t, disks.Format(name, shared))
	}
	return configure
}

// found starts and stops a founder. With a nil file, it skips Begin.
func found(t *testing.T, c machine.Config, file []byte) error {
	t.Helper()
	if file != nil {
		require.NoError(t, machine.Begin(c, bytes.NewReader(file)))
	}
	r, err := machine.Open(c, newCounter())
	if err != nil {
		return err
	}
	return r.Close()
}

// With summer each founder decides alone, so it needs no handshake to serve.
func TestWhatIsSharedRefusesAFounderOfAnotherBackup(t *testing.T) {
	one, other := backupOf(t, "", 10), backupOf(t, "", 99)
	for what, x := range map[string]struct {
		name         string
		right, wrong []byte
	}{
		"another backup":            {"free", one, other},
		"one under a restored name": {inventedName, one, other},
		"no backup":                 {"free", one, nil},
		"the only backup":           {"free", nil, one},
	} {
		for _, inMemory := range []bool{false, true} {
			t.Run(fmt.Sprint(what, ", in memory: ", inMemory), func(t *testing.T) {
				founder := sharing(t, x.name, inMemory)
				first := founder(1)
				require.NoError(t, found(t, first, x.right))
				if !inMemory {
					require.NoError(t, os.RemoveAll(first.Node.Disks[0]))
				}
				require.ErrorContains(t, found(t, founder(2), x.wrong), "the same file")
				require.NoError(t, found(t, founder(2), x.right))
			})
		}
	}
}

func TestAFounderThatItsNameRefusesClaimsNothing(t *testing.T) {
	founder := sharing(t, inventedName, false)
	require.ErrorContains(t, found(t, founder(1), nil), "is not restored")
	require.NoError(t, found(t, founder(1), backupOf(t, "", 10)))
}

func TestBeginRefusesAnotherBackupThanThatOfTheName(t *testing.T) {
	yesterday, today := backupOf(t, "shop", 10), backupOf(t, "shop", 20)
	c := alone(t)
	c.Node.Cluster = nameFor(t, today)
	var wrong *backup.NameError
	require.ErrorAs(t, machine.Begin(c, bytes.NewReader(yesterday)), &wrong)
	require.Equal(t, nameFor(t, yesterday), wrong.Expected)
	require.NoError(t, machine.Begin(c, bytes.NewReader(today)), "the refusal has left nothing")
}
