package tob

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob/internal/pool"
)

func TestTheEarlierMessagesOfARunEndAsForgotten(t *testing.T) {
	var calls []string
	b := TOB{}
	b.finish(pool.Entry{First: 5, Count: 4, Done: func(first, count int, o Outcome) {
		calls = append(calls, fmt.Sprint(first, count, o.Status))
	}}, 6, Outcome{Status: Delivered})
	b.callDone()
	require.Equal(t, []string{"0 1 forgotten", "1 3 delivered"}, calls)
}
