package machine_test

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// backedUp returns a backup with two commands. The second one has the ticket and the result.
func backedUp(t *testing.T) (backup, ticket []byte, last machine.Result) {
	t.Helper()
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[2], "a", 1)
		for range 40 { // A configuration of instance 1 would come into force below the backup.
			_, err := c.at[1].Session(c.ctx)
			require.NoError(c.t, err)
		}
		s := c.session(1)
		ticket = s.Ticket()
		last = c.do(s, "a", 2)
		c.Kill(2, 3)
		var b bytes.Buffer
		at, err := c.at[1].Backup(machine.AllowStale(c.ctx), &b)
		require.NoError(c.t, err)
		require.Equal(c.t, last.At, at)
		backup = b.Bytes()
		_, err = c.at[1].Backup(c.within(0), io.Discard)
		require.ErrorIs(c.t, err, context.DeadlineExceeded)
	})
	return backup, ticket, last
}

// beginning prepares some processes with a backup, before their first start.
func beginning(t *testing.T, backup []byte, at map[process.ID]bool) func(*machine.Config, *counter) {
	t.Helper()
	return func(c *machine.Config, _ *counter) {
		if c.Node.Cluster = "second"; at[c.Node.Process] {
			delete(at, c.Node.Process)
			assert.NoError(t, machine.Begin(*c, bytes.NewReader(backup)))
		}
	}
}

func TestBegin(t *testing.T) {
	backup, ticket, last := backedUp(t)
	for _, variant := range []string{"fall+spring", "winter", "generalized"} {
		all := beginning(t, backup, map[process.ID]bool{1: true, 2: true, 3: true})
		run(t, nodetest.Config{Variant: variant}, all, func(c *cluster) {
			require.True(c.t, last.At.Less(c.do(c.at[2], "a", 3).At))
			c.empty(3)
			require.Equal(c.t, last, c.do(c.resume(3, ticket), "a", 2))
			c.agree(map[string]int{"a": 3})
		})
	}
}

// The names are announced while the machines are restored.
func TestNoInstanceBelowABackupIsDecided(t *testing.T) {
	backup, _, last := backedUp(t)
	for _, x := range []nodetest.Config{
		{Processes: 1},
		{},
		{Variant: "multi"},
		{Variant: "winter"},
		{Variant: "cheap"},
		{Variant: "crash-stop"},
		{Variant: "generalized"},
		{Variant: "byzantine"},
	} {
		begin := beginning(t, backup, map[process.ID]bool{1: true, 2: true, 3: true, 4: true})
		named := false
		x.Configure = func(_ process.ID, c *node.Config) { c.Cluster = "second" } // For the certificates.
		run(t, x, func(c *machine.Config, m *counter) {
			begin(c, m)
			m.restoring, c.Node.Name = 2*time.Second, c.Node.Process.String()
			if named = c.Node.Check() == nil; !named {
				c.Node.Name = ""
			}
			if x.Variant == "cheap" && c.Node.Process == 2 {
				return // An auxiliary delivers nothing.
			}
			c.Node.DeliverBatch = func(in register.Instance, _ tob.Scanner) {
				assert.Greater(t, in, last.At.Instance, x.Variant)
			}
		}, func(c *cluster) {
			require.Equal(c.t, x.Variant != "generalized" && x.Variant != "byzantine", named, x.Variant)
			if named {
				require.NoError(c.t, c.Node(1).AwaitMembers(c.ctx, func(all []node.Member) bool {
					return all[0].Name != ""
				}), x.Variant)
			}
			c.do(c.at[1], "a", 3)
			if x.Processes == 1 {
				before, err := c.Node(1).Configuration(c.ctx)
				require.NoError(c.t, err)
				c.PowerFailure(1)
				c.Start(1)
				c.do(c.at[1], "a", 4)
				after, err := c.Node(1).Configuration(c.ctx)
				require.NoError(c.t, err)
				require.Equal(c.t, before, after)
			}
		})
	}
}

// A founder has lost its image before its first start. It must not decide the instances that it then lacks.
func TestAFounderWithoutItsImageBeginsAtTheBackup(t *testing.T) {
	backup, _, last := backedUp(t)
	begin := beginning(t, backup, map[process.ID]bool{1: true, 2: true, 3: true})
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		if begin(c, m); c.Node.Process == 1 {
			fs := c.Node.Storage.FS
			require.NoError(t, fs.RemoveAll(fs.PathJoin(c.Node.Dir, "machine")))
		}
	}, func(c *cluster) {
		first, _ := c.Node(1).Bounds()
		require.Greater(c.t, first, last.At.Instance)
		c.do(c.at[2], "a", 3)
		c.agree(map[string]int{"a": 3})
	})
}

func TestACrashDuringBeginLeavesNoEmptyMachine(t *testing.T) {
	backup, _, _ := backedUp(t)
	for operations, crashed := 0, true; crashed; operations++ {
		c, left := alone(t), operations
		files := vfs.NewMem()
		c.Node.Storage.FS = errorfs.Wrap(files, errorfs.InjectorFunc(func(errorfs.Op) error {
			if left--; left < 0 {
				return errorfs.ErrInjected
			}
			return nil
		}))
		crashed = machine.Begin(c, bytes.NewReader(backup)) != nil
		c.Node.Storage.FS = files
		names, _ := files.List(c.Node.Dir)
		if !slices.Contains(names, "machine") && !slices.Contains(names, "origin.json") {
			require.True(t, crashed)
			continue
		}
		r, err := machine.Open(c, newCounter())
		if err != nil {
			require.True(t, crashed)
			require.ErrorContains(t, err, "Begin was interrupted")
			continue
		}
		view(t, r, func(m *counter) { assert.Equal(t, map[string]int{"a": 2}, m.counts) })
		require.NoError(t, r.Close())
	}
}

func TestOpenRefusesWhatAFailedBeginCannotRemove(t *testing.T) {
	backup, _, _ := backedUp(t)
	c, files := alone(t), vfs.NewMem()
	c.Node.Storage.FS = errorfs.Wrap(files, errorfs.InjectorFunc(func(op errorfs.Op) error {
		writes := op.Kind == errorfs.OpCreate || op.Kind == errorfs.OpRemoveAll
		if writes && strings.HasPrefix(op.Path, files.PathJoin(c.Node.Dir, "machine")) {
			return errorfs.ErrInjected
		}
		return nil
	}))
	require.ErrorIs(t, machine.Begin(c, bytes.NewReader(backup)), errorfs.ErrInjected)
	c.Node.Storage.FS = files
	_, err := machine.Open(c, newCounter())
	require.ErrorContains(t, err, "Begin was interrupted")
}

func TestBeginNeedsAll(t *testing.T) {
	backup, _, _ := backedUp(t)
	run(t, nodetest.Config{}, beginning(t, backup, map[process.ID]bool{3: true}), func(c *cluster) {
		_, err := c.at[1].Do(c.within(3*time.Second), []byte("b"))
		require.ErrorIs(c.t, err, machine.ErrNoEffect)
		require.ErrorContains(c.t, err, "it is not connected to p3")
		require.ErrorIs(c.t, c.at[3].Read(c.within(3*time.Second), nil), context.DeadlineExceeded)
	})
}

func TestBeginRefuses(t *testing.T) {
	backup, _, _ := backedUp(t)
	c := alone(t)
	same := c
	same.Node.Cluster = "test"
	require.ErrorContains(t, machine.Begin(same, bytes.NewReader(backup)), "expected another name")
	for _, cut := range []int{0, len(backup) / 2, len(backup) - 1} {
		require.ErrorContains(t, machine.Begin(c, bytes.NewReader(backup[:cut])), "the backup: ")
	}
	require.NoError(t, machine.Begin(c, bytes.NewReader(backup)), "the failures have left nothing")
	refusal := machine.Begin(c, bytes.NewReader(backup))
	require.ErrorContains(t, refusal, "expected an empty directory")
	require.ErrorContains(t, refusal, "only if the whole cluster begins anew")
}
