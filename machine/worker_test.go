package machine_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	logged "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

var errBusy = errors.New("busy, try later")

// failing makes one kind of operation fail in the folder of the images, while broken holds.
func failing(kind errorfs.OpKind, config *machine.Config, broken *atomic.Bool) {
	storage := &config.Node.Storage
	storage.FS = errorfs.Wrap(storage.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if broken.Load() && op.Kind == kind && strings.Contains(op.Path, "/machine/") {
			return syscall.ENOSPC
		}
		return nil
	}))
}

func TestAFailedImageIsRetriedAfterAGrowingPause(t *testing.T) {
	var broken atomic.Bool
	onDisk := func(kind errorfs.OpKind) func(*machine.Config, *counter) {
		return func(config *machine.Config, _ *counter) { failing(kind, config, &broken) }
	}
	inMachine := func(image machine.Image, err error) func(*machine.Config, *counter) {
		return func(_ *machine.Config, m *counter) {
			m.snapshot = func(usual machine.Image) (machine.Image, error) {
				if broken.Load() {
					return image, err
				}
				return usual, nil
			}
		}
	}
	for _, k := range []struct {
		name    string
		cluster nodetest.Config
		prepare func(*machine.Config, *counter)
		cause   error
	}{
		{"Snapshot", nodetest.Config{}, inMachine(nil, errBusy), errBusy},
		{"Snapshot among liars", byzantine(), inMachine(nil, errBusy), errBusy},
		{"Image", nodetest.Config{}, inMachine(func(io.Writer) error { return errBusy }, nil), errBusy},
		{"create", nodetest.Config{}, onDisk(errorfs.OpCreate), syscall.ENOSPC},
		{"write", nodetest.Config{}, onDisk(errorfs.OpFileWrite), syscall.ENOSPC},
		{"fsync", nodetest.Config{}, onDisk(errorfs.OpFileSync), syscall.ENOSPC},
		{"rename", nodetest.Config{}, onDisk(errorfs.OpRename), syscall.ENOSPC},
	} {
		t.Run(k.name, func(t *testing.T) {
			run(t, k.cluster, func(config *machine.Config, m *counter) {
				config.ImageBytes, config.Silence = 2000, 4*time.Second
				k.prepare(config, m)
			}, func(c *cluster) {
				broken.Store(true)
				word := strings.Repeat("a", 2000)
				c.do(c.at[1], word, 1)
				c.pass(8 * time.Second)
				s := c.status(2)
				require.True(c.t, 3 <= s.Failed && s.Failed <= 12 && s.Written == 0 && s.First == 1, "%+v", s)
				require.Contains(c.t, s.SnapshotFailure, k.cause.Error())
				require.Contains(c.t, c.warnings(2)["snapshot"], k.cause.Error())
				require.NoError(c.t, c.at[2].Monitor().Ready(c.ctx))
				c.do(c.at[2], word, 2)
				_, err := c.at[3].Truncate(c.within(time.Second))
				require.ErrorIs(c.t, err, k.cause)
				if _, err := c.at[3].Backup(c.ctx, io.Discard); err == nil {
					require.NotEmpty(c.t, c.status(3).SnapshotFailure, "a backup says nothing about the disk")
				}

				broken.Store(false)
				c.pass(5 * time.Second)
				require.Positive(c.t, c.status(2).Written, "no further command is needed")
				require.Empty(c.t, c.status(2).SnapshotFailure)
				require.Empty(c.t, c.warnings(2))
				c.truncate(2)
				c.Stop(2)
				c.Start(2)
				c.agree(map[string]int{word: 2})
			})
		})
	}
}

func TestAPanicInAnImageStopsTheProcess(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, func(config *machine.Config, m *counter) {
		config.ImageBytes = 1
		m.snapshot = func(machine.Image) (machine.Image, error) {
			return func(io.Writer) error { panic("wrong") }, nil
		}
	}, func(c *cluster) {
		c.submit(1, "a")
		require.ErrorAs(c.t, c.AwaitEnd(1), new(*machine.PanicError))
	})
}

func TestAnOldImageThatStaysStopsNoProcess(t *testing.T) {
	var broken atomic.Bool
	run(t, nodetest.Config{Processes: 1}, func(config *machine.Config, _ *counter) {
		failing(errorfs.OpRemove, config, &broken)
	}, func(c *cluster) {
		broken.Store(true)
		for i := range 3 {
			c.do(c.at[1], "a", i+1)
			c.truncate(1)
		}
		require.Contains(c.t, c.warnings(1)["removal"], "no space left")
	})
}

func TestAFailedFetchIsRetriedAfterAGrowingPause(t *testing.T) {
	var full atomic.Bool
	logger, log := logged.NewNullLogger()
	run(t, nodetest.Config{}, func(config *machine.Config, _ *counter) {
		if config.Node.Process == 3 {
			config.Node.Logger = logger
			failing(errorfs.OpFileWrite, config, &full)
		}
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.truncate(1, 2, 3)
		full.Store(true)
		c.empty(3)
		c.pass(8 * time.Second)
		require.InDelta(c.t, 7, len(sourcesIn(log.AllEntries())), 2)
		require.Contains(c.t, c.warnings(3)["fetch"], "no space left")
		full.Store(false)
		c.agree(map[string]int{"a": 1})
		require.Empty(c.t, c.warnings(3))
	})
}

func TestOnlyACommandThatOutlastsThePatienceIsBlocked(t *testing.T) {
	var release chan struct{}
	run(t, nodetest.Config{Processes: 1}, func(c *machine.Config, m *counter) {
		c.Patience, release = time.Second, make(chan struct{})
		m.before = func(machine.Command) { <-release }
	}, func(c *cluster) {
		defer close(release)
		c.pass(2500 * time.Millisecond)
		require.Nil(c.t, c.status(1).Blocked, "the machine is idle")
		c.submit(1, "a")
		c.pass(900 * time.Millisecond)
		require.Nil(c.t, c.status(1).Blocked)
		c.pass(time.Second)
		require.NotNil(c.t, c.status(1).Blocked)
	})
}

func TestTruncateEndsWithItsContext(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		_, err := c.at[1].Truncate(c.within(0))
		require.ErrorIs(c.t, err, context.DeadlineExceeded)
	})
}

// syncing is a Durable machine that keeps nothing. Its Sync fails while broken holds.
type syncing struct {
	*counter
	broken atomic.Bool
}

func (*syncing) Open() ([]byte, error) { return nil, nil }

func (*syncing) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(nil)
	}
	b.Mark()
}

func (s *syncing) Sync() error {
	if s.broken.Load() {
		return errBusy
	}
	return nil
}

func TestTheHistoryOfADurableMachineGoesOnlyBehindASync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := &syncing{counter: newCounter()}
		var r *machine.Replica[*syncing]
		open := func(n node.Config) (_ *node.Node, err error) {
			if r, err = machine.Open(machine.Config{Node: n}, m); err != nil {
				return nil, err
			}
			return r.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: open})
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		for _, want := range []error{nil, errBusy} {
			m.broken.Store(want != nil)
			_, err := r.Do(ctx, nil)
			require.NoError(t, err)
			_, err = r.Truncate(ctx)
			require.ErrorIs(t, err, want)
		}
		require.ErrorIs(t, c.AwaitEnd(1), errBusy)
	})
}

func TestAMachineThatCannotRecoverFailsOpen(t *testing.T) {
	m := &syncing{counter: newCounter()}
	m.broken.Store(true)
	_, err := machine.Open(alone(t), m)
	require.ErrorIs(t, err, errBusy)
}
