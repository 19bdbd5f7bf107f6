package machine_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/hidden"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

const year = 365 * 24 * time.Hour

// clocks gives each process a clock with an error. The processes in without have no clock.
type clocks struct {
	builds
	off     [6]atomic.Int64
	without map[process.ID]bool
	said    test.Hook
	sent    int
}

func (k *clocks) prepare(c *machine.Config, m *counter) {
	k.first = 1
	k.builds.prepare(c, m)
	id := c.Node.Process
	off := func() time.Duration { return time.Duration(k.off[id].Load()) }
	hidden.Set(&c.Node, off) // The host reads the same wall clock.
	if c.Clock = func() time.Time { return time.Now().Add(off()) }; k.without[id] {
		c.Clock, c.NoClock = nil, true
	}
	c.Node.Logger.(*logrus.Logger).AddHook(&k.said)
}

func (k *clocks) set(by time.Duration, ids ...process.ID) {
	for _, id := range ids {
		k.off[id].Store(int64(by))
	}
}

// stamps expects a new command to have the virtual time, plus some.
func (k *clocks) stamps(c *cluster, at process.ID, plus time.Duration) {
	c.t.Helper()
	k.sent++
	got := k.send(c, at, fmt.Sprint(k.sent, c.Processes())).Time
	require.WithinDuration(c.t, time.Now().Add(plus), got, time.Second, "virtual time")
}

func (k *clocks) warned(of string) bool {
	synctest.Wait()
	for _, e := range k.said.AllEntries() {
		if e.Level == logrus.WarnLevel && strings.Contains(e.Message, of) {
			return true
		}
	}
	return false
}

// A deadline that is computed from the zero time would be over at the next command.
func TestByDefaultEachCommandHasATime(t *testing.T) {
	b := &builds{}
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		b.prepare(c, m)
		c.Clock = nil
	}, func(c *cluster) {
		c.Kill(3)
		for _, id := range c.Running() {
			got := b.send(c, id, id.String()).Time
			require.WithinDuration(c.t, time.Now(), got, time.Second, "virtual time")
			c.pass(time.Minute)
		}
		require.Empty(c.t, c.status(1).Awaits)
		require.EqualValues(c.t, 1, c.status(1).First, "the history stays")
	})
}

// Among liars, the time needs stamps of all replicas at all times.
func TestAnIdleClusterDecidesNothingByDefault(t *testing.T) {
	for _, config := range []nodetest.Config{{}, byzantine()} {
		run(t, config, nil, func(c *cluster) {
			c.do(c.at[1], "a", 1)
			before := c.status(1).Next
			c.pass(3 * time.Second)
			require.Equal(c.t, before, c.status(1).Next)
		})
	}
}

func TestTheTimeFollowsTheClocksThatThereAre(t *testing.T) {
	k := &clocks{without: map[process.ID]bool{2: true, 3: true}}
	run(t, nodetest.Config{}, k.prepare, func(c *cluster) {
		c.Kill(3)
		k.stamps(c, 1, 0)
		k.set(year, 1)
		k.stamps(c, 1, year)
		_, err := c.at[2].RewindTime(c.ctx)
		require.ErrorContains(c.t, err, "without a Clock")
	})
}

func TestACorrectedClockDoesNotMoveTheTime(t *testing.T) {
	for _, down := range [][]process.ID{nil, {1}} {
		k := &clocks{}
		k.set(-8*time.Hour, 3)
		run(t, nodetest.Config{}, k.prepare, func(c *cluster) {
			k.stamps(c, 3, 0)
			c.pass(time.Second)
			for _, id := range down {
				c.Kill(id)
			}
			k.set(0, 3)
			k.stamps(c, 3, 0)
			c.pass(2 * time.Second)
			k.stamps(c, 3, 0)
			require.Zero(c.t, c.status(3).ClockOffset)
		})
	}
}

func TestTheTimeFollowsClocksThatStepTogether(t *testing.T) {
	for _, down := range [][]process.ID{nil, {1}} {
		k := &clocks{}
		run(t, nodetest.Config{}, k.prepare, func(c *cluster) {
			k.stamps(c, 3, 0)
			for _, id := range down {
				c.Kill(id)
			}
			k.set(8*time.Hour, 1, 2, 3)
			k.stamps(c, 3, 8*time.Hour)
		})
	}
}

func TestATimeThatIsAheadHasAWayBack(t *testing.T) {
	var backup bytes.Buffer
	k := &clocks{}
	setBack := func(c *cluster) {
		c.t.Helper()
		c.pass(11 * time.Second)
		require.True(c.t, k.warned("the agreed time is ahead"))
		handler, metrics, answer := api.NewReplica(c.at[1]), httptest.NewRecorder(), httptest.NewRecorder()
		handler.ServeHTTP(metrics, httptest.NewRequest(http.MethodGet, "/metrics", nil))
		require.Regexp(c.t, `\npaxon_machine_time_ahead_seconds.* 3\.15\d*e\+07\n`, metrics.Body.String())
		handler.ServeHTTP(answer, httptest.NewRequest(http.MethodPost, "http://127.0.0.1/v1/rewind", nil))
		require.Regexp(c.t, `^{"seconds":3153\d{4}\b`, answer.Body.String())
		k.stamps(c, 1, 0)
		c.PowerFailure()
		c.Start()
		k.stamps(c, 1, 0)
		by, err := c.at[1].RewindTime(c.ctx)
		require.NoError(c.t, err)
		require.Zero(c.t, by)
	}
	run(t, nodetest.Config{}, k.prepare, func(c *cluster) {
		k.set(year, 1, 2, 3)
		k.stamps(c, 1, year)
		_, err := c.at[1].Backup(c.ctx, &backup)
		require.NoError(c.t, err)
		k.set(0, 1, 2, 3)
		c.Kill(3)
		c.pass(time.Second)
		_, err = c.at[1].RewindTime(c.ctx)
		require.ErrorContains(c.t, err, "[p3] are down or run an earlier build")
		c.Start(3)
		setBack(c)
	})
	k = &clocks{}
	begin := beginning(t, backup.Bytes(), map[process.ID]bool{1: true})
	run(t, nodetest.Config{Processes: 1}, func(c *machine.Config, m *counter) {
		k.prepare(c, m)
		begin(c, m)
	}, setBack)
}

// aheadAt gives one process a clock that is an hour ahead.
func aheadAt(wrong process.ID) func(*machine.Config, *counter) {
	return func(c *machine.Config, _ *counter) {
		if c.Node.Process == wrong {
			c.Clock = func() time.Time { return time.Now().Add(time.Hour) }
		}
	}
}

// The edit ends before the next regular comparison, so p1 has not heard the clocks of the new members.
func TestAWrongClockMovesNoTimeWhileTheOthersAreReplaced(t *testing.T) {
	run(t, nodetest.Config{Spares: 2}, aheadAt(1), func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.Start(4, 5)
		edited := make(chan error, 1)
		go func() {
			_, err := c.Node(1).Edit(c.ctx, node.Edit{
				Add: []process.ID{4, 5}, Remove: []process.ID{2, 3},
				Addresses: map[process.ID]string{4: nodetest.Address(4), 5: nodetest.Address(5)},
			})
			edited <- err
		}()
		for i := range 100 {
			_, err := c.at[1].Do(c.within(100*time.Millisecond), []byte("b"))
			require.NoError(c.t, err, "command %d waits only for one round of answers", i)
			c.pass(10 * time.Millisecond)
		}
		require.NoError(c.t, <-edited)
		require.WithinDuration(c.t, time.Now(), c.status(1).Time, time.Second)
	})
}

// The other members have no clocks here. To the non-voter, that is as if their answers were lost.
func TestANonVoterDoesNotFollowTheOnlyClockThatItHears(t *testing.T) {
	run(t, nodetest.Config{Spares: 1}, func(c *machine.Config, m *counter) {
		aheadAt(1)(c, m)
		c.NoClock = c.Node.Process == 2 || c.Node.Process == 3
	}, func(c *cluster) {
		c.Start(4)
		e := node.Edit{Learn: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)}}
		_, err := c.Node(1).Edit(c.ctx, e)
		require.NoError(c.t, err)
		c.do(c.at[4], "a", 1)
		s := c.status(4)
		require.WithinDuration(c.t, time.Now(), s.Time, time.Second)
		require.Equal(c.t, 2, s.Clocks)
	})
}
