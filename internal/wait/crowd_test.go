package wait

import (
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// arrivals is a lock during whose release requests come, for as long as some are left.
type arrivals struct {
	crowd        *Crowd
	left, yields int
}

func (*arrivals) Lock() {}

func (a *arrivals) Unlock() {
	if a.yields++; a.left > 0 {
		a.left--
		a.crowd.Came()
	}
}

// batch lets a request come, and takes it with those that follow.
func (c *Crowd) batch(lock sync.Locker) {
	c.Came()
	c.Gather(lock)
	c.Taken()
}

func TestACrowdYieldsWhileRequestsCome(t *testing.T) {
	for left, yields := range map[int]int{0: 1, 1: 2, 2: 3, 1000: mostYields} {
		a := &arrivals{crowd: &Crowd{}, left: left}
		a.crowd.Gather(a)
		require.Zero(t, a.yields, "no request waits")
		a.crowd.batch(a)
		require.Equal(t, yields, a.yields, "%d more requests", left)
	}
}

func TestALoneCallerSeldomMeetsAYield(t *testing.T) {
	a := &arrivals{crowd: &Crowd{}}
	for range 1000 {
		a.crowd.batch(a)
	}
	a.yields = 0
	for range 10 * (mostSkips + 1) {
		a.crowd.batch(a)
	}
	require.Equal(t, 10, a.yields)

	a.left = 1 << 20 // Other callers come, and are noticed.
	for range mostSkips + 1 {
		a.crowd.batch(a)
	}
	a.yields = 0
	a.crowd.batch(a)
	require.Equal(t, mostYields, a.yields)
}
