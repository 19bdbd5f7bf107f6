package tables

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench/rtt"
)

// places are n on a line, with a longer way from each to the next one.
func places(n int) distances {
	d := distances{rtt.Matrix{Names: []string{"a", "b", "c", "d", "e", "f"}[:n]}}
	at := func(i int) time.Duration { return time.Duration(i*i) * 10 * time.Millisecond }
	for a := range n {
		var row []time.Duration
		for b := range n {
			row = append(row, (at(a) - at(b)).Abs())
		}
		d.Times = append(d.Times, row)
	}
	return d
}

func TestServePlaces(t *testing.T) {
	orders, answers := served(t, fake{})
	ask := func(b *between) (a reply) {
		o := order{Do: doLatencies, Between: b, Timing: &Timing{}, Times: &Times{}}
		require.NoError(t, orders.Encode(o))
		require.NoError(t, answers.Decode(&a))
		return a
	}
	a := ask(&between{places(5).Times})
	require.Empty(t, a.Error)
	require.Len(t, a.Means, 5)
	require.Contains(t, ask(&between{}).Error, "expected a row for each process")
	require.Contains(t, ask(&between{make([][]time.Duration, 2)}).Error, "0 round trips in a row: expected 2")
}
