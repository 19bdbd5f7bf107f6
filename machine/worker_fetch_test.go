package machine_test

import (
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/sirupsen/logrus"
	logged "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/nodetest"
	"paxon/process"
)

// fetching runs a test while p3 has begun to fetch a snapshot that takes ten seconds. Sources returns
// the peer of each fetch so far.
func fetching(t *testing.T, test func(c *cluster, sources func() []process.ID)) {
	t.Helper()
	fetchingWith(t, func(*machine.Config, *counter) {}, []process.ID{1, 2, 3}, test)
}

// fetchingWith is fetching where only some processes have written a snapshot.
func fetchingWith(
	t *testing.T, change func(*machine.Config, *counter), saved []process.ID,
	test func(c *cluster, sources func() []process.ID),
) {
	t.Helper()
	logger, log := logged.NewNullLogger()
	prepare := func(config *machine.Config, m *counter) {
		if config.Node.Process == 3 {
			config.Node.Logger = logger
		}
		change(config, m)
	}
	unlimited := func(process.ID) (up, down int64) { return 0, 0 }
	run(t, nodetest.Config{Bandwidth: unlimited}, prepare, func(c *cluster) {
		c.do(c.at[1], strings.Repeat("a", 500_000), 1)
		c.truncate(saved...)
		c.Limit(3, 0, 400_000)
		c.empty(3)
		test(c, func() []process.ID { return sourcesIn(log.AllEntries()) })
	})
}

func sourcesIn(log []*logrus.Entry) (sources []process.ID) {
	for _, e := range log {
		if e.Message == "fetching a snapshot" {
			sources = append(sources, map[any]process.ID{"p1": 1, "p2": 2}[e.Data["peer"]])
		}
	}
	return sources
}

func (c *cluster) cutOff(id process.ID, d time.Duration) {
	c.Isolate(id)
	c.pass(d)
	c.Heal()
}

// The connection itself would fail only after Config.Silence, which is 30 s.
func TestAReplicaLeavesASenderThatIsCutOff(t *testing.T) {
	fetching(t, func(c *cluster, sources func() []process.ID) {
		c.pass(2 * time.Second)
		require.Equal(c.t, []process.ID{2}, sources())
		c.Isolate(2)
		c.pass(20 * time.Second) // The link still carries the bytes that p2 has queued.
		require.Positive(c.t, c.status(3).Fetched)
		require.Equal(c.t, []process.ID{2, 1}, sources())
	})
}

func TestAShortPauseOfTheSenderWastesNoTransfer(t *testing.T) {
	for after, pause := range map[time.Duration]time.Duration{
		time.Second:     4 * time.Second,
		8 * time.Second: 7 * time.Second,
	} {
		fetching(t, func(c *cluster, sources func() []process.ID) {
			c.pass(after)
			c.cutOff(2, pause)
			c.pass(15 * time.Second)
			require.Positive(c.t, c.status(3).Fetched)
			require.Equal(c.t, []process.ID{2}, sources(), "a pause of %v after %v", pause, after)
		})
	}
}

func TestAReplicaWaitsLongerForItsSecondSender(t *testing.T) {
	fetching(t, func(c *cluster, sources func() []process.ID) {
		c.pass(time.Second)
		c.cutOff(2, 7*time.Second)
		c.cutOff(1, 7*time.Second)
		c.pass(20 * time.Second)
		require.Positive(c.t, c.status(3).Fetched)
		require.Equal(c.t, []process.ID{2, 1}, sources())
	})
}

// After its own absence, p3 hears p1 before p2.
func TestAReplicaThatWasCutOffStaysWithItsSender(t *testing.T) {
	fetching(t, func(c *cluster, sources func() []process.ID) {
		c.pass(2 * time.Second)
		c.cutOff(3, 10*time.Second)
		c.Cut(2, 3)
		c.pass(3 * time.Second)
		c.Heal()
		c.pass(15 * time.Second)
		require.Positive(c.t, c.status(3).Fetched)
		require.Equal(c.t, []process.ID{2}, sources())
	})
}

// awaitingFirst is fetching where p1 has no snapshot, and writes one only after a call of finish.
func awaitingFirst(t *testing.T, test func(c *cluster, sources func() []process.ID, finish func())) {
	t.Helper()
	var written chan struct{}
	slowFirst := func(config *machine.Config, m *counter) {
		if config.Node.Process == 1 {
			written = make(chan struct{})
			m.snapshot = func(usual machine.Image) (machine.Image, error) {
				return func(w io.Writer) error { <-written; return usual(w) }, nil
			}
		}
	}
	fetchingWith(t, slowFirst, []process.ID{2, 3}, func(c *cluster, sources func() []process.ID) {
		finish := sync.OnceFunc(func() { close(written) })
		defer finish()
		test(c, sources, finish)
	})
}

func TestAReplicaReturnsToItsSenderIfTheNextOneHasNoSnapshotYet(t *testing.T) {
	awaitingFirst(t, func(c *cluster, sources func() []process.ID, _ func()) {
		c.pass(time.Second)
		c.cutOff(2, 20*time.Second)
		c.pass(20 * time.Second)
		require.Equal(c.t, []process.ID{2, 2}, sources())
		c.do(c.at[3], "b", 1)
	})
}

// The first sender reports again, but offers nothing, as if it had to write a new snapshot.
func TestAReplicaTakesTheSnapshotThatIsReadyFirst(t *testing.T) {
	awaitingFirst(t, func(c *cluster, sources func() []process.ID, finish func()) {
		c.pass(time.Second)
		c.cutOff(2, 20*time.Second)
		c.Cut(3, 2)
		c.pass(10 * time.Second)
		finish()
		c.pass(3 * time.Second)
		require.Equal(c.t, []process.ID{2, 1}, sources())
	})
}

// The disk of p2 does not give the snapshot for 15 s, but its reports go on.
func TestAReplicaStaysWithASenderThatIsUp(t *testing.T) {
	var stalled atomic.Bool
	stalls := func(config *machine.Config, _ *counter) {
		storage, id := &config.Node.Storage, config.Node.Process
		if id == 3 {
			stalled.Store(true)
		}
		storage.FS = errorfs.Wrap(storage.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
			reads := op.Kind == errorfs.OpFileRead || op.Kind == errorfs.OpFileReadAt
			if id == 2 && reads && strings.Contains(op.Path, "/machine/") && stalled.Swap(false) {
				<-time.After(15 * time.Second)
			}
			return nil
		}))
	}
	fetchingWith(t, stalls, []process.ID{1, 2, 3}, func(c *cluster, sources func() []process.ID) {
		c.pass(14 * time.Second)
		require.Zero(c.t, c.status(3).Fetched)
		c.pass(15 * time.Second)
		require.Positive(c.t, c.status(3).Fetched)
		require.Equal(c.t, []process.ID{2}, sources())
	})
}
