package machine_test

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node/nodetest"
	"paxon/process"
)

var errUnfit = errors.New("a value does not fit")

// refusing makes the snapshots of a machine fail while it has counted a command.
func refusing(m *counter, command string) {
	m.snapshot = func(usual machine.Image) (machine.Image, error) {
		if m.counts[command] > 0 {
			return func(io.Writer) error { return errUnfit }, nil
		}
		return usual, nil
	}
}

// refused expects that a replica tells of a snapshot that fails, and has stored none.
func (c *cluster) refused(cause string) {
	c.t.Helper()
	c.pass(time.Second)
	s := c.status(2)
	require.Contains(c.t, s.SnapshotFailure, cause)
	require.Contains(c.t, c.warnings(2)["snapshot"], cause)
	require.Zero(c.t, s.Image)
}

func TestARefusalComesAfterTheFirstCommand(t *testing.T) {
	for _, config := range []nodetest.Config{{}, byzantine()} {
		run(t, config, func(_ *machine.Config, m *counter) {
			refusing(m, "unfit")
			m.before = func(machine.Command) { delete(m.counts, "unfit") }
		}, func(c *cluster) {
			c.do(c.at[1], "unfit", 1)
			c.refused(errUnfit.Error())

			c.do(c.at[1], "a", 1)
			c.pass(5 * time.Second)
			require.Empty(c.t, c.warnings(2))
			require.Zero(c.t, c.status(2).Image, "a trial stores nothing")
		})
	}
}

func TestARefusalOfALaterValueComesWithinAThousandCommands(t *testing.T) {
	run(t, nodetest.Config{}, func(_ *machine.Config, m *counter) { refusing(m, "unfit") }, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.pass(time.Second)
		require.Empty(c.t, c.warnings(2))
		for range 1000 {
			c.submit(1, "unfit")
		}
		c.refused(errUnfit.Error())
	})
}

func TestARefusalComesAtTheFirstReplicaWithANewBuild(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.Stop(2)
		c.prepare = func(_ *machine.Config, m *counter) { refusing(m, "a") }
		c.Start(2)
		c.refused(errUnfit.Error())
	})
}

func TestARefusalComesAfterTheFirstCommandOfANewVersion(t *testing.T) {
	b := &builds{first: 1, versions: map[process.ID]uint32{1: 2, 2: 2}}
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		b.prepare(c, m)
		refusing(m, "unfit")
	}, func(c *cluster) {
		for range 2 { // The trials of the start pass.
			for range 1000 {
				c.submit(1, "a")
			}
			c.pass(time.Second)
		}
		b.restart(c, 3, 2)
		c.do(c.at[1], "unfit", 1)
		c.refused(errUnfit.Error())
	})
}

// A small program may have run for years with a Snapshot that was never called.
func TestAPanicInATrialStopsNoProcess(t *testing.T) {
	run(t, nodetest.Config{}, func(_ *machine.Config, m *counter) {
		m.snapshot = func(machine.Image) (machine.Image, error) { panic("not implemented") }
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.refused("not implemented")
		c.do(c.at[2], "a", 2)
	})
}

func TestCloseEndsATrial(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, func(_ *machine.Config, m *counter) {
		writingBy(m, func(w io.Writer, _ machine.Image) (err error) {
			for ; err == nil; _, err = w.Write([]byte("x")) {
				_ = wait.For(context.Background(), time.Second) // Virtual time.
			}
			return err
		})
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.pass(5 * time.Second)
		require.NoError(c.t, c.at[1].Close())
	})
}

func TestTheTrialsOfALargeStateAreFewAndShort(t *testing.T) {
	const imageBytes = 1 << 20
	var written atomic.Int64
	run(t, nodetest.Config{Processes: 1}, func(c *machine.Config, m *counter) {
		c.ImageBytes = imageBytes
		m.snapshot = func(usual machine.Image) (machine.Image, error) {
			if len(m.counts) == 0 {
				return usual, nil
			}
			return func(w io.Writer) (err error) {
				for block := make([]byte, 1<<10); err == nil; _, err = w.Write(block) {
					written.Add(int64(len(block)))
				}
				return err
			}, nil
		}
	}, func(c *cluster) {
		for range 5 {
			for range 1000 {
				c.submit(1, "a")
			}
			c.pass(time.Second)
		}
		require.Empty(c.t, c.warnings(1))
		require.InDelta(c.t, 2*imageBytes, written.Load(), 4<<10)
	})
}

// untried runs a cluster whose snapshots fail from the command "unfit" on, until the next command. The trials
// are over before the test begins.
func untried(t *testing.T, config nodetest.Config, test func(*cluster)) {
	t.Helper()
	run(t, config, func(_ *machine.Config, m *counter) {
		refusing(m, "unfit")
		m.before = func(machine.Command) { delete(m.counts, "unfit") }
	}, func(c *cluster) {
		for range 2 {
			for range 1000 {
				c.submit(1, "a")
			}
			c.pass(time.Second)
		}
		c.do(c.at[2], "unfit", 1)
		c.pass(time.Second)
		require.Empty(c.t, c.warnings(2))
		test(c)
	})
}

// The second is virtual time. Without a new attempt for each call, the growing pause would outlast it.
func TestTruncateReturnsARefusalAtOnce(t *testing.T) {
	for _, config := range []nodetest.Config{{}, byzantine()} {
		untried(t, config, func(c *cluster) {
			for range 6 {
				_, err := c.at[2].Truncate(c.within(time.Second))
				require.ErrorIs(c.t, err, errUnfit)
				require.NotErrorIs(c.t, err, context.DeadlineExceeded)
			}
			c.refused(errUnfit.Error())

			c.do(c.at[2], "b", 1)
			_, err := c.at[2].Truncate(c.within(time.Second))
			require.NoError(c.t, err, "an earlier failure does not count")
		})
	}
}

// The state is mended while a slow snapshot of the earlier state is still on its way to a failure.
func TestTruncateOutlastsASnapshotThatHasBegunBeforeIt(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, func(config *machine.Config, m *counter) {
		config.ImageBytes = 1
		m.snapshot = func(usual machine.Image) (machine.Image, error) {
			if m.counts["mend"] > 0 {
				return usual, nil
			}
			return func(io.Writer) error {
				_ = wait.For(context.Background(), 3*time.Second) // Virtual time.
				return errUnfit
			}, nil
		}
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.pass(time.Second)
		c.do(c.at[1], "mend", 1)
		require.Zero(c.t, c.status(1).Failed)
		_, err := c.at[1].Truncate(c.within(5 * time.Second))
		require.NoError(c.t, err)
		require.EqualValues(c.t, 1, c.status(1).Failed)
	})
}

func TestARefusedBackupIsAWarningUntilASnapshotSucceeds(t *testing.T) {
	backUp := func(c *cluster, to io.Writer) error {
		_, err := c.at[2].Backup(c.ctx, to)
		return err
	}
	for _, succeed := range []func(*cluster){
		func(c *cluster) { require.NoError(c.t, backUp(c, io.Discard)) },
		func(c *cluster) { c.truncate(2) },
	} {
		untried(t, nodetest.Config{}, func(c *cluster) {
			require.ErrorIs(c.t, backUp(c, io.Discard), errUnfit)
			c.refused(errUnfit.Error())
			c.do(c.at[2], "b", 1)
			succeed(c)
			require.Empty(c.t, c.warnings(2))

			gone, to := io.Pipe()
			require.NoError(c.t, gone.Close())
			require.ErrorIs(c.t, backUp(c, to), io.ErrClosedPipe)
			require.Empty(c.t, c.warnings(2), "the caller's writer is no fault of the machine")
		})
	}
}

// trialsAfterRestart counts the calls of Snapshot at p2, from a restart on its snapshot on.
func trialsAfterRestart(t *testing.T, prepare func(*machine.Config), meanwhile func(*cluster)) int64 {
	t.Helper()
	var calls atomic.Int64
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		prepare(c)
		m.snapshot = func(usual machine.Image) (machine.Image, error) {
			if c.Node.Process == 2 {
				calls.Add(1)
			}
			return usual, nil
		}
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.truncate(2)
		c.Stop(2)
		calls.Store(0)
		meanwhile(c)
		c.Start(2)
		for range 3 {
			for range 1000 {
				c.submit(1, "a")
			}
			c.pass(time.Second)
		}
	})
	return calls.Load()
}

func TestOnlyTheBuildThatHasWrittenASnapshotSkipsTheTrials(t *testing.T) {
	usual := func(*machine.Config) {}
	require.Zero(t, trialsAfterRestart(t, usual, func(*cluster) {}))

	version := uint32(1)
	rising := func(c *machine.Config) {
		c.FirstVersion, c.Version = 1, 2
		if c.Node.Process == 2 {
			c.Version = version
		}
	}
	require.EqualValues(t, 2, trialsAfterRestart(t, rising, func(*cluster) { version = 2 }), "a new version")

	rebuild := func(*cluster) { t.Cleanup(machine.SetBuild("another")) }
	require.EqualValues(t, 2, trialsAfterRestart(t, usual, rebuild), "a new build")
}
