package omega_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
)

// newEnrolled makes p1 of three processes with a roster. Reconfigured tells it of a change.
func newEnrolled(c omega.Config, r *omega.Roster) (e *end, reconfigured func()) {
	e = &end{net: fake.NewNet[omega.Heartbeat](1, 3), clock: &fake.Clock{}}
	e.Detector = omega.New(e.net, e.clock, 1, c, omega.Hooks{
		Progress:  func() omega.Progress { return e.progress },
		Roster:    func() omega.Roster { return *r },
		Subscribe: func(changed func()) { reconfigured = changed },
	})
	e.Start()
	return e, reconfigured
}

func TestThePreferredProcessLeadsUntilItRestarts(t *testing.T) {
	for epoch, want := range map[process.Incarnation]process.ID{1: 2, 2: 1} {
		r := omega.Roster{Voters: []process.ID{1, 2, 3}, Leads: true, Preferred: 2, PreferredEpoch: 1}
		e, _ := newEnrolled(config(), &r)
		h := beat()
		h.Epochs[1] = epoch
		e.Receive(2, h)
		e.Receive(3, h)
		require.Equal(t, want, e.trusts())
	}
}

func TestALearnerLeadsAloneOnlyIfNoMemberCan(t *testing.T) {
	for alone, want := range map[bool]process.ID{true: 3, false: 2} {
		c := config()
		c.Alone = alone
		e, _ := newEnrolled(c, &omega.Roster{Voters: []process.ID{3}})
		e.Receive(2, beat())
		e.Receive(3, beat())
		require.Equal(t, want, e.trusts())
	}
}

func TestAHandoverTellsItsNewsAtOnce(t *testing.T) {
	e, reconfigured := newEnrolled(config(), &omega.Roster{Voters: []process.ID{1, 2, 3}})
	reconfigured()
	e.net.Take()
	e.Receive(3, beat())
	require.EqualValues(t, 3, e.beats(t).Trusts)
	e.Receive(3, beat())
	require.Empty(t, e.net.Take(), "nothing is new")
}

func TestAProcessOutsideOfTheRosterIsNotTrusted(t *testing.T) {
	e := newEnd(1, 3, 1)
	e.Receive(4, beat())
	require.Zero(t, e.trusts())
	require.Len(t, e.heard, 1, "its progress is passed on")
}

// Each peer sends heartbeats, so work for each peer in one heartbeat grows with the square of the cluster.
func TestAHeartbeatReadsTheRosterNoMoreOftenInALargeCluster(t *testing.T) {
	reads := func(processes int) (count int) {
		net := fake.NewNet[omega.Heartbeat](1, processes)
		d := omega.New(net, &fake.Clock{}, 1, config(), omega.Hooks{Roster: func() omega.Roster {
			count++
			return omega.Roster{Voters: net.All(), Leads: true}
		}})
		d.Start()
		for _, p := range net.All()[1:] {
			count = 0
			d.Receive(p, beat())
		}
		return count
	}
	require.Equal(t, reads(3), reads(25))
}
