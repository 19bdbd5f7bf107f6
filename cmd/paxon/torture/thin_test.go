package torture

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHaulJudgesAnswersAndBytes(t *testing.T) {
	n := NewProxies()
	defer n.Close()
	n.Limit(1e9)
	r := newRound(Config{Network: n})
	r.long = longBytes(n)
	haul := func(copies int, err error) error {
		return r.haul(t.Context(), func(size int) error {
			n.link(1, 2).carried.Add(int64(copies * size))
			return err
		}, func(context.Context) error { return nil })
	}
	require.NoError(t, haul(3, nil))
	require.ErrorContains(t, haul(4, nil), "TT10 Frugal")
	require.ErrorContains(t, haul(1, errNobody), "TT9 Moves")
	require.NoError(t, haul(3, nil), "earlier bytes do not count")
}
