package generalized_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/history/keys"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/generalized"
	"paxon/tob"
)

// registers is an application with the registers A and B. It answers an operation at Stable.
type registers struct {
	clock      int64 // Counts calls and answers.
	operations map[string][]keys.Operation
	callers    map[process.ID]map[string]int // The index of each payload that waits at an incarnation.
}

// on makes each process of a variant run the application. A process that starts replays its history.
func (r *registers) on(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		values, versions, callers := map[string]string{}, map[string]uint64{}, map[string]int{}
		r.callers[h.Net.Self()] = callers
		parts.Stable = func(m tob.Broadcast) {
			payload := string(m.Payload)
			key := strings.Fields(payload)[1]
			if strings.HasPrefix(payload, "write") {
				values[key] = payload
				versions[key]++
			}
			if i, waits := callers[payload]; waits {
				delete(callers, payload)
				r.clock++
				o := &r.operations[key][i]
				o.Answered, o.Return = true, r.clock
				o.Exists, o.Version, o.Value = versions[key] > 0, versions[key], values[key]
			}
		}
		parts.History.Stored(1, func(_ register.Instance, batch register.Value) bool {
			for m := range tob.Unpack(batch) {
				parts.Stable(m)
			}
			return true
		})
		return broadcast(h, parts)
	}
	return v
}

// call notes a random operation at a process, and returns its payload.
func (r *registers) call(p process.ID, random *rand.Rand) string {
	r.clock++
	key, verb, kind := []string{"A", "B"}[random.IntN(2)], "read", keys.Read
	if random.IntN(2) == 0 {
		verb, kind = "write", keys.Set
	}
	payload := fmt.Sprint(verb, " ", key, " ", r.clock)
	r.callers[p][payload] = len(r.operations[key])
	r.operations[key] = append(r.operations[key], keys.Operation{Kind: kind, Name: payload, Call: r.clock})
	return payload
}

// linearize runs the application with loss, duplicates, delays, cut links and crashes. It returns why a
// register is not linearizable, or "".
func linearize(t *testing.T, v seasons.Variant, seed uint64) (reason string) {
	t.Helper()
	random, n := rand.New(rand.NewPCG(seed, 0)), 3+int(seed%3)
	r := &registers{operations: map[string][]keys.Operation{}, callers: map[process.ID]map[string]int{}}
	o := seasons.DefaultOptions()
	o.Retransmit.Interval, o.Retransmit.AckDelay, o.Limits.CheckpointBatches = 40*step, 10*step, 8
	s := newStage(t, r.on(v), n, o)
	within := func(d time.Duration) time.Duration { return time.Duration(random.Int64N(int64(d))) }
	s.disk, s.arrivals = step, func(process.ID, process.ID, process.Message) []time.Duration {
		return []time.Duration{within(15 * step), within(100 * step)}[:(random.IntN(30)+27)/28]
	}
	for range 60 {
		s.pass(within(100*step) * time.Duration(random.IntN(2)))
		p, q := process.ID(1+random.IntN(n)), process.ID(1+random.IntN(n))
		switch fault := random.IntN(30); {
		case !s.Host(p).Up():
		case fault == 0:
			s.Crash(p)
			s.At(within(600*step), func() { s.Start(p) })
		case fault == 1 && p != q:
			s.Cut(p, q, true)
			s.At(within(600*step), func() { s.Cut(p, q, false) })
		default:
			s.broadcast(p, r.call(p, random))
		}
	}
	s.finish(5 * time.Second)
	for p, callers := range r.callers {
		require.Empty(t, callers, "%s at %v, seed %d", generalized.Liveness, p, seed)
	}
	for _, operations := range r.operations {
		why, decided := keys.Check(operations, 1<<22)
		require.True(t, decided, "seed %d", seed)
		reason += why
	}
	return reason
}

func TestFewRunsAreLinearizable(t *testing.T) { runsAreLinearizable(t, 3) }

func runsAreLinearizable(t *testing.T, seeds uint64) {
	t.Helper()
	for _, name := range recoveries() {
		for seed := range seeds {
			require.Empty(t, linearize(t, variant(t, name), seed), "%s, seed %d", name, seed)
		}
	}
}

// TestMissingConflict shows that the check can fail. The relation hides that writes conflict.
func TestMissingConflict(t *testing.T) {
	v, err := seasons.Compose(generalized.Season(generalized.Config{Relation: generalized.Relation{
		Name: "none", Conflict: func(_, _ string) bool { return false },
	}}))
	require.NoError(t, err)
	reason := ""
	for seed := uint64(0); reason == "" && seed < 12; seed++ { // More than half of the seeds show it.
		reason = linearize(t, v, seed)
	}
	require.NotEmpty(t, reason)
}
