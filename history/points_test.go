package history

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"paxon/history/internal/order"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// TestPiecesKeepVerdicts compares the check in pieces with Porcupine's check of the whole history.
func TestPiecesKeepVerdicts(t *testing.T) {
	verdicts := map[bool]int{}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 0))
		history := busy(r, 1+r.IntN(10))
		for range r.IntN(6) {
			disturb(r, &history[r.IntN(len(history))])
		}
		p, err := newPlan(history)
		require.NoError(t, err)
		pieces := p.pieces(order.NewClock(0))
		want := porcupine.CheckOperations(pieces.Model(pieces.Start, p.steps), p.steps)
		verdicts[want]++
		for _, pieces.Size = range []int{1, 2 + r.IntN(8)} {
			got, _, _ := pieces.Check()
			require.Equal(t, want, got, "seed %d, pieces of %d", seed, pieces.Size)
		}
	}
	require.Greater(t, min(verdicts[true], verdicts[false]), 500, verdicts)
}

// disturb changes an operation at random. The history may remain correct.
func disturb(r *rand.Rand, o *Operation) {
	switch r.IntN(7) {
	case 6:
		if o.Kind == Read { // It may now begin beyond the end of the log.
			o.From.Instance += register.Instance(r.IntN(8))
			o.Entries, o.To = nil, tob.Position{}
		}
	case 0:
		o.Process = 3 - o.Process
	case 1:
		o.Entries = o.Entries[:len(o.Entries)/2]
	case 2:
		if o.Kind == Broadcast {
			o.Value = fmt.Sprint("m", r.IntN(10))
		}
	case 3:
		o.At = tob.Position{}
		o.To = tob.Position{}
	default:
		o.Call += r.Int64N(21) - 10
		o.Return = o.Call + r.Int64N(8)
	}
}

// busy is a correct history of n messages at two processes. It has overlapping calls, equal times, unknown
// results, repeated broadcasts, restarts, and reads that are behind or empty.
func busy(r *rand.Rand, n int) (history []Operation) {
	var log []Entry
	var come, restarts [2]int
	for i := range n {
		add := func(p int, o Operation) {
			o.Process, o.Start = process.ID(p+1), restarts[p]+1
			o.Call, o.Return = int64(2*i)-r.Int64N(4), int64(2*i)+r.Int64N(4)
			history = append(history, o)
		}
		e := Entry{at(register.Instance(i+1), 0), fmt.Sprint("m", i)}
		log = append(log, e)
		for range 1 + r.IntN(2) {
			if p := r.IntN(2); r.IntN(3) == 0 {
				add(p, Operation{Value: e.Value, Unknown: true})
			} else {
				add(p, Operation{Value: e.Value, At: e.At})
				come[p] = len(log)
			}
		}
		for range r.IntN(3) {
			p := r.IntN(2)
			if r.IntN(n) == 0 {
				restarts[p]++
				come[p] /= 2
			}
			come[p] += r.IntN(len(log) - come[p] + 1)
			from := max(come[p]-r.IntN(4), 0)
			read := Operation{Kind: Read, From: at(register.Instance(from+1), 0), Entries: log[from:come[p]]}
			if r.IntN(2) == 0 {
				read.To = at(register.Instance(come[p]+1), 0)
			}
			add(p, read)
		}
	}
	return history
}
