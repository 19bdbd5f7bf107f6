package takeover_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/takeover"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

func variant(t *testing.T, name string) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	return v
}

func TestQuickTakeover(t *testing.T) {
	scripts := map[string]takeover.Script{
		"kill": takeover.Kill, "resign": takeover.Resign, "freeze": takeover.Freeze, "limp": takeover.Limp,
	}
	for _, c := range []struct {
		name      string
		processes int
	}{
		{"fall+spring", 3},
		{"fall+spring", 5},
		{"paxos", 3},
		{"multi", 3},
		{"lease=20ms", 3},
		{"winter", 3},
		{"thrifty", 3},
		{"fall+thrifty", 5},
		{"roles=pal.pal.al.a.c", 5}, // The quorum that deposes has acceptors that cannot lead.
		{"roles=a.a.a.pl.pl.l.c", 7},
	} {
		for name, script := range scripts {
			t.Run(fmt.Sprintf("%s of %d, %s", c.name, c.processes, name), func(t *testing.T) {
				s := takeover.NewStage(variant(t, c.name), c.processes)
				first := s.Leader()
				script(s)
				t.Log("the longest wait:", s.Longest())
				require.Nil(t, s.Violation())
				require.Equal(t, first+1, s.Leader())
				require.Equal(t, name == "resign", made(s, sim.LeaderResigned) > 0)
			})
		}
	}
}

// Only the holder can end a grant early.
func TestLongLease(t *testing.T) {
	v := variant(t, "lease")
	s := takeover.NewStage(v, 3)
	before := made(s, sim.LeaseReleased)
	takeover.Resign(s)
	require.Nil(t, s.Violation())
	require.Equal(t, before+3, made(s, sim.LeaseReleased))
	require.Equal(t, takeover.Quick, takeover.Script(takeover.Kill).Play(v, 3).Property)
}

func TestNoChangeWhenAllPauseTogether(t *testing.T) {
	s := takeover.NewStage(variant(t, "fall+spring"), 3)
	changes := s.Marks.Count(sim.LeaderChanged)
	for i := range 6 {
		for _, p := range s.All() {
			s.Pause(p, 50*time.Millisecond, i%2 == 0)
		}
		s.Serve(100 * time.Millisecond)
	}
	require.Equal(t, changes, s.Marks.Count(sim.LeaderChanged))
	require.Nil(t, s.Violation())
}

// An edit gives a deposed process the lead again. It can be deposed once more, and comes back after its
// probation.
func TestLeadAfterDeposition(t *testing.T) {
	s := takeover.NewStage(variant(t, "fall+spring"), 3)
	takeover.Freeze(s)
	require.Equal(t, process.ID(2), s.Leader())
	require.Positive(t, made(s, sim.LeaderDeposed))

	s.Call(3, func() {
		s.Process(3).TOB().Edit(tob.Edit{Leader: 1}, func(_ tob.Configuration, err error) {
			require.NoError(t, err)
		})
	})
	s.Serve(100 * time.Millisecond)
	require.Equal(t, process.ID(1), s.Leader())
	require.Equal(t, uint64(1), made(s, sim.LeaderPardoned))

	takeover.Freeze(s)
	require.Equal(t, process.ID(2), s.Leader())
	require.Nil(t, s.Violation())
	s.Until(s.Now() + 30*time.Second)
	require.Equal(t, process.ID(1), s.Leader())
	require.Equal(t, uint64(2), made(s, sim.LeaderPardoned))
}

func made(s *takeover.Stage, mark sim.FailoverMark) uint64 {
	marks := s.FailoverMarks()
	return marks.Count(mark)
}
