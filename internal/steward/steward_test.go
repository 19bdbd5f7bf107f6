package steward

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/report"
	"paxon/process"
	"paxon/tob"
)

const announcement = "announce the name and the address"

func TestST4TheLeaderReplacesALostMember(t *testing.T) {
	r := begin(t, 3, joins(4, "m4", tob.WishSpare))
	r.pass(lost-1, 2, 4)
	require.Empty(t, r.asked)
	r.pass(1, 2, 4)
	require.Equal(t, []string{"replace p3, which is down, by the spare p4"}, r.told)
	require.EqualValues(t, 2, r.asked[0].Epoch)
	r.decide(r.asked...)
	require.Equal(t, list{1, 2, 4}, r.tob.Configurations.Latest().Goal())
}

func TestAnEditEndsWithTheLeadership(t *testing.T) {
	r := begin(t, 3, joins(4, "m4", tob.WishMember))
	r.pass(lost, 2, 3)
	require.Equal(t, []string{"remove [p4], which has not completed its join"}, r.told)
	require.Zero(t, r.withdrawn)
	r.elected = 2
	r.Turn()
	require.Equal(t, 1, r.withdrawn)
	r.pass(lost, 2, 3)
	require.Len(t, r.asked, 1)
}

func TestAProcessAnnouncesWhatDiffers(t *testing.T) {
	type labels = map[process.ID]tob.Label
	home := tob.Edit{Labels: labels{1: {Name: "a", Meta: "m"}}, Addresses: map[process.ID]string{1: "host:1"}}
	for _, c := range []struct {
		name, meta, address string
		asked               []tob.Edit
	}{
		{"", "", "", nil},
		{"a", "m", "host:1", nil},
		{"b", "", "", []tob.Edit{{Epoch: 2, Labels: labels{1: {Name: "b", Meta: "m"}}}}},
		{"", "n", "", []tob.Edit{{Epoch: 2, Labels: labels{1: {Name: "a", Meta: "n"}}}}},
		{"", "", "host:2", []tob.Edit{{Epoch: 2, Addresses: map[process.ID]string{1: "host:2"}}}},
	} {
		r := begin(t, 3, home)
		r.config.Name, r.config.Meta, r.config.Address = c.name, c.meta, c.address
		r.pass(1)
		require.Equal(t, c.asked, r.asked)
	}
}

func TestAnAnnouncementNeedsALeaderAndAnAdmission(t *testing.T) {
	leaderless, newcomer := begin(t, 3), begin(t, 0)
	leaderless.elected, newcomer.elected = 0, 2
	for _, r := range []*rig{leaderless, newcomer} {
		r.config.Name = "a"
		r.pass(1)
		require.Empty(t, r.asked)
	}
}

// An operator's later edit stays. An edit that the process has only been told of is not a later one.
func TestAProcessAnnouncesUntilTheNewestConfigurationAgrees(t *testing.T) {
	for newest, edits := range map[uint64]int{1: 1, 2: 2} {
		r := begin(t, 3)
		r.config.Name, r.config.Told = "a", func() uint64 { return newest }
		r.pass(1)
		r.decide(r.asked...)
		r.pass(1)
		r.decide(named(1, "b"))
		r.pass(1)
		require.Len(t, r.asked, edits, "a peer has told of epoch %d", newest)
	}
}

func TestTheNameOfAnotherProcessIsNotAnnounced(t *testing.T) {
	r := begin(t, 3, named(2, "a"))
	r.config.Name = "a"
	r.pass(2)
	require.Empty(t, r.asked)
	require.Equal(t, []string{announcement + `: p2 has the name "a": expected a name of its own`}, r.told)
}

func TestAnEditIsRepeatedAndEachFailureIsToldOnce(t *testing.T) {
	r := begin(t, 3)
	r.config.Name = "a"
	r.pass(patience)
	require.Len(t, r.asked, patience/retryTicks)
	require.Equal(t, len(r.asked)-1, r.withdrawn)
	require.Equal(t, []string{announcement}, r.told)

	r.told, r.refusal = nil, errors.New("busy")
	r.pass(1)
	require.Equal(t, []string{announcement + ": " + errUndecided.Error()}, r.told)
	r.told = nil
	r.pass(3 * retryTicks)
	require.Equal(t, []string{announcement + ": busy"}, r.told)
}

func TestTheLeaderExplainsWhyALearnerGetsNoVote(t *testing.T) {
	r := begin(t, 3, named(3, "m3"), joins(4, "m3", tob.WishMember))
	r.pass(1, 2, 3)
	require.Empty(t, r.told, "the successor is down")
	r.pass(2, 2, 3, 4)
	require.Len(t, r.told, 1)
	require.Contains(t, r.told[0], `make p4 a member: p3 has its name "m3", and runs`)

	r = begin(t, 3, joins(4, "m4", tob.WishSpare), joins(5, "m5", tob.NoWish))
	r.source.Machine = machine{own: report.State{Version: 2}}
	r.status(4, report.State{Version: 1})
	r.status(5, report.State{Version: 1})
	r.pass(2)
	require.Len(t, r.told, 1, "p5 wants no vote")
	require.Contains(t, r.told[0], "the machine of p4 lacks version 2")
}

func TestTheLeaderExplainsThatALearnerStaysSlow(t *testing.T) {
	r := begin(t, 3, joins(4, "m4", tob.WishMember))
	for range patience {
		require.Empty(t, r.told)
		r.status(4, report.State{Applied: 1})
		r.pass(1)
	}
	require.Len(t, r.told, 1)
	require.Contains(t, r.told[0], "p4 has not caught up with the leader")
}
