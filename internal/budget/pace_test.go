package budget

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func awaited() *Pace {
	p := &Pace{Interrupt: func() {}}
	p.Begin()
	return p
}

func TestOnlyAHolderThatLagsIsClosedAndOnlyForAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, steady, trickling, idle, former := New(4), awaited(), awaited(), &Pace{}, awaited()
		var shares [4]Share
		for i, p := range []*Pace{steady, trickling, idle, former} {
			shares[i] = b.Share(1)
			shares[i].Pace = p
			require.True(t, shares[i].TryGrow(1))
		}
		shares[3].Release()
		for _, lacks := range []bool{false, true} {
			if other := b.Share(2); lacks {
				go other.Grow(t.Context(), 2)
			}
			for range 100 {
				<-time.After(MemoryLag - 1)
				steady.Moved(Piece)
				trickling.Moved(Piece / 2)
			}
			require.Equal(t, lacks, trickling.Closed())
			require.False(t, steady.Closed() || idle.Closed() || former.Closed())
		}
	})
}

func TestTheSlowestClientLosesItsPlace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Crowd
		first := awaited()
		<-time.After(PlaceLag - 1)
		second := awaited()
		c.Join(first)
		c.Join(second)
		require.False(t, c.MakeRoom())
		<-time.After(PlaceLag)
		require.True(t, c.MakeRoom())
		require.True(t, first.Closed())
		c.Leave(second)
		require.False(t, c.MakeRoom() || second.Closed())
	})
}
