package tob

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestACallerOfAPartOfARunCountsFromItsOwnBeginning(t *testing.T) {
	var calls []string
	done := both(nil, func(first, count int, o Outcome) {
		calls = append(calls, fmt.Sprint(first, count, o.Position))
	}, 2, 3)
	done(0, 1, Outcome{Delivered, Position{8, 0}})
	done(1, 1, Outcome{Delivered, Position{8, 1}})
	done(1, 2, Outcome{Delivered, Position{9, 0}})
	done(3, 4, Outcome{Delivered, Position{10, 0}})
	require.Equal(t, []string{"0 1 9/1", "1 2 10/0"}, calls)
}

func TestTheEarlierMessagesOfARunEndAsForgotten(t *testing.T) {
	var calls []string
	b := TOB{}
	b.finish(entry{first: 5, count: 4, done: func(first, count int, o Outcome) {
		calls = append(calls, fmt.Sprint(first, count, o.Status))
	}}, 6, Outcome{Status: Delivered})
	b.callDone()
	require.Equal(t, []string{"0 1 forgotten", "1 3 delivered"}, calls)
}

// TO1: a process forwards only messages that have a caller there.
func TestAForwardedMessageGoesOutOnceItHasACaller(t *testing.T) {
	p := newPoolTest()
	p.received(a, 1, "x")
	require.Empty(t, p.forward(100))
	p.own(a, 1, "x")
	require.Equal(t, "x", p.forward(100))
}
