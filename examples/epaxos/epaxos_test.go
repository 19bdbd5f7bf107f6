package epaxos

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

func forms() []string { return []string{"epaxos", "epaxos=total"} }

func byName(t testing.TB, name string) (seasons.Variant, error) {
	t.Helper()
	known, err := catalog.New(Season())
	require.NoError(t, err)
	return known.ByName(name)
}

func compose(t testing.TB, name string) seasons.Variant {
	t.Helper()
	v, err := byName(t, name)
	require.NoError(t, err)
	return v
}

func TestRuns(t *testing.T) { runs(t, 8) }

// runs wants no violation with the first seeds.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for _, name := range forms() {
		for _, processes := range []int{1, 3, 4, 5, 7} {
			for seed := range max(1, 3*seeds/uint64(processes*processes)) {
				r := sim.Run(sim.UsualConfig(compose(t, name).WithStrictChecks(), processes), seed, nil)
				require.Nil(t, r.Violation, "%s, %d processes, seed %d", name, processes, seed)
			}
		}
	}
}

// nobody elects no leader.
type nobody struct{}

func (nobody) Leader() (process.ID, bool) { return 0, false }

// Without a leader, epaxos=total delivers every message. In epaxos they get no position.
func TestOnlyPositionsNeedALeader(t *testing.T) {
	run := func(name string, seed uint64) *sim.Violation {
		v := compose(t, name)
		regular := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			parts.Leader = nobody{}
			return regular(h, parts)
		}
		return sim.Run(sim.UsualConfig(v, 3), seed, nil).Violation
	}
	for seed := range uint64(10) {
		require.Nil(t, run("epaxos=total", seed), "seed %d", seed)
	}
	require.Equal(t, sim.Termination, run("epaxos", 0).Property)
}

// The claims decide what composes.
func TestWithEachSeason(t *testing.T) {
	parameters := map[string]string{"quorums": "=2:2", "roles": "=pal.pal.al.c"}
	var accepted []string
	for _, form := range forms() {
		for _, g := range catalog.SeasonGrades() {
			if g.Name == seasons.Paxos().Name || g.Name == seasons.CrashStop().Name {
				continue
			}
			name := form + "+" + g.Name + parameters[g.Name]
			v, err := byName(t, name)
			if _, refused := errors.AsType[*seasons.ContradictionError](err); refused || v.Dropped() != nil {
				continue
			}
			require.NoError(t, err)
			accepted = append(accepted, name)
			for seed := range uint64(3) {
				require.Nil(t, sim.Run(sim.UsualConfig(v, v.Usual(3)), seed, nil).Violation, name)
			}
		}
	}
	require.Subset(t, accepted, []string{"epaxos+fall", "epaxos+spring", "epaxos=total+spring"})
	require.NotContains(t, accepted, "epaxos=total+fall")
}

func TestRefused(t *testing.T) {
	_, err := byName(t, "epaxos=partial")
	require.EqualError(t, err, "epaxos=partial: expected epaxos or epaxos=total")
	require.EqualError(t, compose(t, "epaxos").Check(52), "epaxos with 52 processes: expected at most 51")
}

// While all processes are up, they keep only the commands of their last few checkpoints.
func TestForgets(t *testing.T) {
	for _, name := range forms() {
		var replicas []*replica
		v := compose(t, name)
		regular := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			replicas, parts.Limits.CheckpointBatches = append(replicas, seasons.Meet[replica](h)), 4
			return regular(h, parts)
		}
		c := sim.UsualConfig(v, 3)
		c.Faults, c.Broadcasts, c.Duration = sim.Faults{}, 300, 3*time.Second
		require.Nil(t, sim.Run(c, 0, nil).Violation)
		require.NotEmpty(t, replicas)
		for _, r := range replicas {
			require.Greater(t, r.executed.Done[0]+r.executed.Done[1]+r.executed.Done[2], uint64(200), name)
			require.Less(t, len(r.commands), 50, name)
		}
	}
}

func TestConflict(t *testing.T) {
	batch := func(client uint64, payload string, messages int) (b []byte) {
		for i := range uint64(messages) {
			m := tob.Broadcast{Client: tob.Client{Number: client}, Sequence: i + 1, Payload: []byte(payload)}
			b = tob.AppendFrame(b, m)
		}
		return b
	}
	require.True(t, conflict(batch(1, "write a", 1), batch(2, "read a", 1)))
	require.False(t, conflict(batch(1, "write a", 64), batch(2, "write b", 64)))
	require.True(t, conflict(batch(1, "write a", 65), batch(2, "write b", 64)), "too many pairs")
	require.True(t, conflict(batch(1, "read a", 1), batch(1, "read b", 1)), "one client")
}
