package ordered_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/ordered"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// timeout is the default of the key commandTimeout.
const timeout = 2 * time.Second

// site is a cluster in virtual time, with a preset of production and clocks that can be wrong.
type site struct {
	*nodetest.Cluster
	t                 *testing.T
	at                [4]atomic.Pointer[ordered.Engine]
	off               [4]atomic.Int64 // The error of each clock.
	leader, near, far process.ID
}

// play runs a test with the preset lan or wan. A round trip takes 1 ms or 150 ms.
func play(t *testing.T, preset string, test func(*site)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := &site{t: t}
		s.Cluster = nodetest.New(t, nodetest.Config{
			Configure: func(_ process.ID, c *node.Config) { c.Options, c.Preset = nil, preset },
			Open:      s.open,
		})
		trip := map[string]time.Duration{"lan": time.Millisecond, "wan": 150 * time.Millisecond}[preset]
		for _, from := range s.Processes() {
			for _, to := range s.others(from) {
				s.Delay(from, to, trip/2)
			}
		}
		for _, p := range s.Processes() {
			for status(t, s.at[p].Load()).Version == 0 {
				<-time.After(100 * time.Millisecond)
			}
		}
		s.leader = s.AwaitLeader()
		s.near, s.far = s.others(s.leader)[0], s.others(s.leader)[1]
		test(s)
	})
}

func (s *site) open(n node.Config) (*node.Node, error) {
	clock := func() time.Time { return time.Now().Add(time.Duration(s.off[n.Process].Load())) }
	e, err := ordered.Open(machine.Config{Node: n, Clock: clock})
	if err != nil {
		return nil, err
	}
	s.at[n.Process].Store(e)
	return e.Node(), nil
}

func (s *site) others(p process.ID) []process.ID {
	return slices.DeleteFunc(s.Processes(), func(q process.ID) bool { return q == p })
}

func (s *site) setClocks(off time.Duration, ids ...process.ID) {
	for _, p := range ids {
		s.off[p].Store(int64(off))
	}
}

// set is a blind write.
func set(key, value string) kv.Step {
	step := kv.StepOf(key, putting([]byte(value)))
	step.Blind = true
	return step
}

// add appends a word to some keys.
func add(word string, keys ...string) kv.Step {
	return kv.Step{Keys: keys, Change: func(all []kv.Item) ([]kv.Item, any) {
		for i, item := range all {
			all[i] = kv.Item{Exists: true, Value: []byte(string(item.Value) + word + " ")}
		}
		return all, nil
	}}
}

// keep finds nothing to change, as an HDEL may.
func keep(key string) kv.Step {
	return kv.StepOf(key, func(item kv.Item) (kv.Item, any) { return item, nil })
}

// try returns the value that a step has left at its first key.
func (s *site) try(p process.ID, within time.Duration, step kv.Step) (string, error) {
	ctx, cancel := context.WithTimeout(s.t.Context(), within)
	defer cancel()
	after, _, err := kv.Only(s.at[p].Load().BeginAll(ctx, []kv.Step{step})())
	if err != nil {
		return "", err
	}
	return string(after[0].Value), nil
}

// must waits for a step, also through a cut.
func (s *site) must(p process.ID, step kv.Step) string {
	value, err := s.try(p, time.Minute, step)
	assert.NoError(s.t, err, "at %v", p)
	return value
}

// undo cuts a process off, lets changes time out there, and corrects each at once. That must stand.
func (s *site) undo(sender, corrector process.ID) {
	const cut = 8 * time.Second
	cases := [][2]kv.Step{
		{set("a", "late"), set("a", "right")},
		{set("b", "late"), keep("b")},
		{add("late", "c"), keep("c")},
		{add("late", "d", "e"), keep("d")},
	}
	s.must(sender, set("first", "x"))
	s.Isolate(sender)
	time.AfterFunc(cut, s.Heal)
	var clients sync.WaitGroup
	for _, c := range cases {
		clients.Go(func() {
			_, err := s.try(sender, timeout, c[0])
			assert.ErrorIs(s.t, err, context.DeadlineExceeded)
			corrected := s.must(corrector, c[1])
			key := c[0].Keys[0]
			assert.Equal(s.t, corrected, s.must(sender, keep(key)), "KO2 Timely, at the key %s", key)
		})
	}
	clients.Wait()
}

// writeEverywhere requires that no write times out, also after a pause.
func (s *site) writeEverywhere() {
	for _, pause := range []time.Duration{0, 3 * time.Second} {
		for _, p := range s.Running() {
			<-time.After(pause)
			_, err := s.try(p, timeout, set("everywhere", "x"))
			require.NoError(s.t, err, "at %v", p)
		}
	}
}

func TestTimely(t *testing.T) {
	for _, preset := range []string{"lan", "wan"} {
		play(t, preset, func(s *site) { s.undo(s.far, s.near) })
		play(t, preset, func(s *site) { s.undo(s.leader, s.near) })
	}
}

func TestTimelyWithOneWrongClock(t *testing.T) {
	for _, off := range []time.Duration{-time.Hour, time.Hour} {
		play(t, "wan", func(s *site) {
			s.setClocks(off, s.far)
			s.writeEverywhere()
			s.undo(s.far, s.near)
		})
	}
}

func TestAJumpingClockStopsNoWriteWhileAProcessIsDown(t *testing.T) {
	play(t, "wan", func(s *site) {
		s.Kill(s.far)
		<-time.After(5 * time.Second)
		for _, off := range []time.Duration{time.Hour, -time.Hour, 0} {
			s.setClocks(off, s.near)
			s.writeEverywhere()
		}
	})
}

// All clocks jump ahead, and are corrected. The agreed time then stands still until it is set back.
func TestATimeThatIsAheadStopsNoWriteAndEndsNoKey(t *testing.T) {
	play(t, "wan", func(s *site) {
		t, e := s.t, s.at[s.leader].Load()
		expiry := kv.NewExpiry(e, timeout, logrus.New())
		go expiry.Run(t.Context())
		s.must(s.near, set("session", string(kv.Value{TTL: time.Minute, Mark: 1}.Encode())))
		for _, off := range []time.Duration{time.Hour, 0} {
			s.setClocks(off, s.Processes()...)
			s.writeEverywhere()
		}
		require.Greater(t, status(t, e).TimeAhead, 59*time.Minute)
		s.undo(s.far, s.far) // The same process needs no deadline.

		by, err := e.RewindTime(t.Context())
		require.NoError(t, err)
		require.Greater(t, by, 59*time.Minute)
		require.True(t, mustRead(t, e, "session").Exists)
		<-time.After(time.Second)
		s.undo(s.far, s.near)
		<-time.After(time.Minute)
		require.False(t, mustRead(t, e, "session").Exists)
	})
}

// Two callers share a command. It is refused for the first, and sent again for the second.
func TestARefusalSparesAPatientCaller(t *testing.T) {
	play(t, "wan", func(s *site) {
		var clients sync.WaitGroup
		clients.Go(func() { s.must(s.far, add("first", "k")) })
		<-time.After(10 * time.Millisecond)
		clients.Go(func() { s.must(s.far, add("patient", "k")) })
		time.AfterFunc(100*time.Millisecond, func() { // Only the answer to the first command still comes.
			s.Cut(s.far, s.leader)
			s.Cut(s.far, s.near)
		})
		time.AfterFunc(8*time.Second, s.Heal)
		_, err := s.try(s.far, timeout, add("hasty", "k"))
		require.ErrorIs(s.t, err, context.DeadlineExceeded)
		require.Equal(s.t, "first ", s.must(s.near, keep("k")))
		clients.Wait()
		require.Equal(s.t, "first patient ", s.must(s.near, keep("k")))
	})
}

func TestBlindWritesOfOneKeyDoNotConflict(t *testing.T) {
	play(t, "wan", func(s *site) {
		var clients sync.WaitGroup
		for _, p := range s.Processes() {
			clients.Go(func() {
				for i := range 20 {
					_, err := s.try(p, timeout, set("popular", fmt.Sprint(p, i)))
					assert.NoError(s.t, err)
				}
				assert.Zero(s.t, s.at[p].Load().Retries())
			})
		}
		clients.Wait()
	})
}
