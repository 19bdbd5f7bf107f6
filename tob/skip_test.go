package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/register"
	"paxon/tob"
)

func TestAnInstallKeepsTheDecisionsBehindItsImage(t *testing.T) {
	e := withImages(t)
	e.Receive(2, tob.Decision{Instance: 2, Value: batch(stranger(0), 1, "skipped")})
	e.Receive(2, tob.Decision{Instance: 3, Value: batch(stranger(1), 1, "a")})
	e.install(tob.Checkpoint{Next: 3})
	e.disk.Force()
	e.Launch()
	require.Equal(t, []string{"3/0 a"}, e.delivered)
	awaiting, _, _ := e.Held()
	require.Zero(t, awaiting)
}

// A process must never propose two values in one round of an instance.
func TestAnInstallKeepsTheRoundsBehindItsImage(t *testing.T) {
	e := withImages(t)
	e.lead(1)
	e.broadcast("a")
	e.broadcast("b")
	e.consensus.take()
	e.install(tob.Checkpoint{Next: 2})
	e.disk.Force()
	e.Launch()
	require.Equal(t, []string{"L2 in 2.p1.1: []", "L3 in 1.p1.1: [a b]"}, e.consensus.take())
}

func TestAnInstallEndsTheBroadcastsThatItSkips(t *testing.T) {
	e := withImages(t)
	o := e.broadcast("a")
	e.install(tableAfter(batch(e.own(), 1, "a")))
	e.disk.Force()
	require.Equal(t, tob.Forgotten, o[0].Status)
}

func TestAnInstallBeginsNoHistoryThatHasReachedItsImage(t *testing.T) {
	e, a := withImages(t), batch(stranger(0), 1, "a")
	e.install(tableAfter(a))
	e.learn(1, a)
	e.lead(1)
	e.broadcast("b")
	e.disk.Force()
	require.False(t, e.consensus.last().cancelled)
}

func TestANewcomerTakesDecisionsFromItsTableOn(t *testing.T) {
	e := newEnd(t).rebuild(func(p *tob.Parts) { p.Configurations = tob.Joining(1, p.Limits) })
	first, second := batch(stranger(0), 1, "a"), batch(stranger(0), 2, "b")
	e.Receive(2, tob.Base{First: 2, Checkpoint: tableAfter(first, second)})
	e.Receive(2, tob.Decision{Instance: 2, Value: join(first, second)})
	e.Receive(2, tob.Decision{Instance: 3, Value: batch(stranger(0), 3, "c")})
	e.Launch()
	require.Empty(t, e.delivered, "a decision has duplicates that only the table of its instance tells")
	e.learn(2, second)
	require.Equal(t, []string{"2/0 b", "3/0 c"}, e.delivered)
}

func TestOnlyAReplayedTableOfARestoredClusterIsReported(t *testing.T) {
	for name, parts := range map[string]func(p *tob.Parts){
		"replayed":     func(p *tob.Parts) { p.Restored = true },
		"not restored": func(*tob.Parts) {},
		"a machine":    func(p *tob.Parts) { p.Restored, p.Images = true, true },
		"a newcomer":   func(p *tob.Parts) { p.Restored, p.Configurations = true, tob.Joining(1, p.Limits) },
	} {
		require.Equal(t, name == "replayed", newEnd(t).rebuild(parts).Replayed(), name)
	}
}

func TestAPeerThatIsLevelLeavesNoProcessBehind(t *testing.T) {
	e := newEnd(t)
	e.Heard(2, omega.Progress{Next: 9})
	e.Heard(3, omega.Progress{Next: 1})
	e.Receive(2, tob.Update{First: 5, Next: 9})
	first, left := e.LeftBehind()
	require.True(t, left)
	require.Equal(t, register.Instance(5), first)
}

func TestARestartAtACheckpointKeepsTheHistory(t *testing.T) {
	e, a := withImages(t), batch(stranger(0), 1, "a")
	e.learn(1, a)
	e.disk.Durable[0] = tableAfter(a)
	e.start(2, e.disk)
	require.Equal(t, []register.Value{a}, e.history.Batches)
}
