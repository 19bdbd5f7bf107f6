package torture

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

func TestErasKeepTheAssumptionsAndADistance(t *testing.T) {
	faults := []fault{
		{kind: Kill, at: 1},
		{kind: Move, at: 2},
		{kind: Restore, at: 3},
		{kind: Stop, at: 4},
		{kind: Restore, at: 2 + shortestEra},
	}
	for variant, ends := range map[string][]Kind{
		"paxos": {Move, Restore, ""}, "winter": {Restore, ""}, "crash-stop": {""},
	} {
		v, err := catalog.ByName(variant)
		require.NoError(t, err)
		r := newRound(Config{
			Variant: v, Processes: 3, Duration: time.Minute, Move: func(*Config) error { return nil },
			Restore: func(context.Context, *Config, io.Reader) error { return nil },
		})
		r.work, r.members = &broadcasts{}, []*member{{id: 1}, {id: 2}, {id: 3}}
		var came []Kind
		var others []fault
		var at time.Duration
		for _, e := range r.eras(faults) {
			require.Equal(t, at, e.begins)
			came, others, at = append(came, e.ends.kind), append(others, e.faults...), e.ends.at
		}
		require.Equal(t, ends, came, variant)
		require.Equal(t, []fault{faults[0], faults[3]}, others)
		require.Equal(t, time.Minute, at)
	}
}
