package machine_test

import (
	"bytes"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"
	logged "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/state"
	"paxon/machine/survey"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// In these tests p1 lies, and p3 falls behind.
func byzantine() nodetest.Config {
	return nodetest.Config{
		Variant:   "byzantine+fall",
		Configure: func(_ process.ID, c *node.Config) { c.Options.Limits.Window = 2 },
	}
}

// leaveThirdBehind makes the others drop a history that p3 lacks.
func (c *cluster) leaveThirdBehind() {
	c.do(c.at[3], "a", 1)
	c.Kill(3)
	for i := range 20 { // The registers hold a few windows of decisions.
		c.do(c.at[2], "b", i+1)
	}
	c.truncate(1, 2, 4)
	c.Stop(1, 2, 4) // Their links keep packets for p3. After the start, they prove their images again.
	c.Start(1, 2, 4)
	c.truncate(1, 2, 4)
}

func TestTheImageOfALiarIsNotInstalled(t *testing.T) {
	run(t, byzantine(), func(config *machine.Config, m *counter) {
		if config.Node.Process == 1 {
			m.counts["forged"] = 1
		}
	}, func(c *cluster) {
		c.leaveThirdBehind()
		c.Start(3)
		c.agree(map[string]int{"a": 1, "b": 20}, 3, 2, 4)
		s := c.status(3)
		require.EqualValues(t, 1, s.Fetched)
		require.Equal(t, survey.ByOrder, s.Reads)
		require.False(t, s.ImagesDiffer || c.status(2).ImagesDiffer)
	})
}

// Without p3 and the liar, nothing is ordered. So the image must have been agreed before.
func TestAReplicaCatchesUpWhileTheLiarIsSilent(t *testing.T) {
	run(t, byzantine(), nil, func(c *cluster) {
		c.leaveThirdBehind()
		c.Kill(1)
		c.Start(3)
		c.do(c.at[3], "a", 2)
		c.agree(map[string]int{"a": 2, "b": 20})
		require.Positive(t, c.status(3).Fetched)
	})
}

// slowImages is a file system on which no image opens once slow is set, until freed is closed.
type slowImages struct {
	vfs.FS
	slow   *atomic.Bool
	freed  <-chan struct{}
	opened *atomic.Int32
}

func (fs slowImages) Open(name string, o ...vfs.OpenOption) (vfs.File, error) {
	if fs.slow.Load() && strings.HasSuffix(name, ".image") {
		fs.opened.Add(1)
		<-fs.freed
	}
	return fs.FS.Open(name, o...)
}

func TestALiarThatServesNoImageCostsARetry(t *testing.T) {
	var slow atomic.Bool
	var opened atomic.Int32
	var freed chan struct{}
	run(t, byzantine(), func(config *machine.Config, _ *counter) {
		if config.Silence = time.Second; config.Node.Process == 1 {
			freed = make(chan struct{})
			config.Node.Storage.FS = slowImages{config.Node.Storage.FS, &slow, freed, &opened}
		}
	}, func(c *cluster) {
		c.leaveThirdBehind()
		slow.Store(true)
		defer close(freed)
		c.Start(3)
		require.NoError(t, c.at[3].Read(c.within(30*time.Second), func(*counter) {}))
		c.agree(map[string]int{"a": 1, "b": 20})
		require.EqualValues(t, 1, opened.Load())
	})
}

func TestImagesThatAreNotDeterministicAreReported(t *testing.T) {
	logger, log := logged.NewNullLogger()
	run(t, byzantine(), func(config *machine.Config, m *counter) {
		config.Silence, config.Node.Logger = time.Second, logger
		m.counts[config.Node.Process.String()] = 0
	}, func(c *cluster) {
		c.leaveThirdBehind()
		c.Start(3)
		c.Eventually(func() error {
			if s := c.status(3); !s.ImagesDiffer || !c.status(2).ImagesDiffer {
				return fmt.Errorf("a dispute, but %+v", s)
			}
			return nil
		})
		require.Zero(t, c.status(3).Fetched)
		require.True(t, c.status(3).NeedsImage)
		require.Contains(t, c.warnings(2), "disputed")
		c.do(c.at[2], "a", 2)

		// The operator trusts p2, and copies its image.
		c.Stop(1, 2, 3)
		var from node.Config
		c.prepare = func(config *machine.Config, _ *counter) {
			if config.Node.Process == 2 {
				from = config.Node
				return
			}
			to := config.Node
			_, err := vfs.Clone(from.Storage.FS, to.Storage.FS, from.Dir+"/machine", to.Dir+"/machine")
			require.NoError(t, err)
		}
		c.Start(2) // No quorum runs, so it writes no image meanwhile.
		c.Start(3)
		c.do(c.at[3], "a", 3)
	})
	var said string
	for _, e := range log.AllEntries() {
		if e.Level == logrus.ErrorLevel {
			said += fmt.Sprintln(e.Data[logrus.ErrorKey])
		}
	}
	require.Contains(t, said, "the Snapshot of the machine is not deterministic: ")
	require.Contains(t, said, "the Snapshot of the machine is not deterministic, unless one of them lies")
}

func TestASessionNeedsItsSecret(t *testing.T) {
	run(t, byzantine(), func(config *machine.Config, _ *counter) { config.Sessions = 2 }, func(c *cluster) {
		s := c.session(2)
		ticket := s.Ticket()
		c.do(s, "a", 1)
		public, secret, _ := bytes.Cut(s.Ticket(), []byte("."))

		// The liar reads the ticket in the history, tries other secrets, and opens sessions.
		c.fails(c.resume(1, public), "stolen", machine.ErrUnknown, machine.ErrSessionExpired)
		guessed := fmt.Appendf(nil, "%s.%x", public, state.Secret{})
		c.fails(c.resume(1, guessed), "stolen", machine.ErrUnknown, machine.ErrSessionExpired)
		for range 3 {
			c.session(1)
		}

		c.truncate(c.Processes()...)
		c.empty(4)
		c.do(c.resume(4, ticket), "a", 1)
		c.do(c.resume(3, s.Ticket()), "a", 2)
		c.agree(map[string]int{"a": 2})

		_, err := c.at[2].Resume(s.Ticket()[:len(s.Ticket())-1])
		require.ErrorContains(t, err, "with its secret behind a dot")
		require.NotContains(t, err.Error(), string(secret[:8]))
		_, err = c.resume(2, s.Ticket()).Do(c.ctx, make([]byte, c.at[2].CommandLimit()+1))
		require.ErrorIs(t, err, machine.ErrNoEffect)
	})
}

// Images of different instances would never confirm each other.
func TestAReplicaThatLagsWaitsAtTheCut(t *testing.T) {
	var release chan struct{}
	run(t, byzantine(), func(config *machine.Config, m *counter) {
		if config.Node.Process == 3 {
			release = make(chan struct{})
			m.before = func(machine.Command) { <-release }
		}
	}, func(c *cluster) {
		c.do(c.at[2], "a", 1)
		c.truncate(1, 2, 4)
		c.do(c.at[2], "a", 2)
		c.pass(100 * time.Millisecond)
		close(release)
		c.agree(map[string]int{"a": 2})
		require.Equal(t, c.status(2).Image, c.status(3).Image)
	})
}
