package walk

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

// witnessOf has seen p1 deliver one message in each instance.
func witnessOf(messages ...string) *witness {
	w := newWitness()
	for i, m := range messages {
		w.deliver(1, register.Instance(i+1), []string{m})
	}
	return w
}

func requireVerdict(t *testing.T, expected string, err error) {
	t.Helper()
	if expected == "" {
		require.NoError(t, err)
	} else {
		require.ErrorContains(t, err, expected)
	}
}

func TestTheWitnessFindsEachWrongDirectory(t *testing.T) {
	for name, c := range map[string]struct {
		has      []string
		decided  register.Instance
		owes     debt
		expected string
	}{
		"all":                {[]string{"a", "b", "c"}, 4, debt{aged: 4, voted: 4}, ""},
		"the true votes":     {[]string{"a", "b", "c"}, 2, debt{aged: 2, voted: 4}, ""},
		"no last second":     {[]string{"a"}, 2, debt{aged: 2}, ""},
		"a stale vote":       {[]string{"a", "x", "y", "z"}, 2, debt{aged: 2}, ""},
		"no old delivery":    {[]string{"a"}, 2, debt{aged: 4}, "lacks the instances 2 to 3, which it has"},
		"none before a vote": {[]string{"a", "b"}, 3, debt{voted: 4}, "delivered before a durable vote"},
		"a vote in its place": {
			[]string{"a", "x"},
			2,
			debt{aged: 3},
			"has [x] at 2, which it has delivered over a second before its crash: expected [b]",
		},
		"a stale vote as decided": {
			[]string{"a", "x"}, 3, debt{}, "has [x] at 2, which it calls decided: expected [b]",
		},
		"an open vote as decided": {[]string{"a", "b", "c", "d"}, 5, debt{}, "no process has delivered that"},
		"a message twice":         {[]string{"a", "b", "a"}, 3, debt{}, "has a at 1 and at 3"},
	} {
		t.Run(name, func(t *testing.T) {
			r := remains{id: 2, owes: c.owes, batches: listed(c.has), decided: c.decided}
			requireVerdict(t, c.expected, witnessOf("a", "b", "c").judge(r))
		})
	}
}

func TestTheChoiceMustHaveWhatAnotherSurvivorOwes(t *testing.T) {
	w := witnessOf("a", "b", "c")
	deposed := remains{id: 1, batches: listed([]string{"a", "x", "y", "z"}), decided: 2, owes: debt{aged: 2}}
	follower := remains{id: 2, batches: listed([]string{"a", "b", "c"}), decided: 4, owes: debt{aged: 4}}
	both := []remains{deposed, follower}
	require.Equal(t, follower, choose(both))
	require.NoError(t, w.judgeChoice(follower, both))

	follower.decided = 2 // Only its votes have the deliveries.
	both = []remains{follower, deposed}
	require.Equal(t, deposed, choose(both))
	require.ErrorContains(t, w.judgeChoice(deposed, both), "p1 has [x] at 2")
}

func TestTheLedgerFindsEachWrongBackup(t *testing.T) {
	l := newLedger(view{})
	for i, value := range []string{"a", "b", "c"} {
		l.acknowledge(tob.Position{Instance: register.Instance(i + 1)}, value)
		l.mark(register.Instance(10 * (i + 1)))
	}
	for expected, content := range map[string][]string{
		"":                    {"a", "b", "x"},
		"lacks b at 2/0":      {"a"},
		"lacks a at 1/0":      {"b", "a"},
		"has a at 1 and at 3": {"a", "b", "a"},
	} {
		requireVerdict(t, expected, l.judgeBackup(1, listed(content), 29))
	}
}

func TestADeliveryIsOwedAfterASecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := witnessOf("a")
		<-time.After(time.Second)
		require.Zero(t, w.owed(1))
		w.deliver(1, 2, nil)
		<-time.After(time.Millisecond)
		require.Equal(t, debt{aged: 2}, w.owed(1))

		w.start(1)
		<-time.After(time.Minute)
		require.Equal(t, debt{aged: 2}, w.owed(1), "the crash may have taken its last second")
		w.deliver(1, 2, nil)
		w.stop(1)
		require.Equal(t, debt{aged: 3}, w.owed(1))
	})
}

func TestASlowDiskIsExcusedOnlyWhileItIsBusy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWitness()
		written := int64(slowRate)
		w.pace(1, func() int64 { return written })
		w.deliver(1, 1, nil)
		written += 5 * slowRate
		<-time.After(5*time.Second + restTime + lossWindow)
		require.Zero(t, w.owed(1))
		<-time.After(time.Millisecond)
		require.Equal(t, debt{aged: 2}, w.owed(1))
	})
}

// beyondTheWindow is the shortest wait after which a directory owes all deliveries.
const beyondTheWindow = lossWindow + linkDelay

func TestASurvivorHasWhatFollowsAMissedVote(t *testing.T) {
	story(t, Setting{Founders: 3}, everything,
		Step{Do: Stop, P: 3}, Step{Do: Start, P: 3, Haste: linkDelay},
		Step{Do: Salvage, P: 3, N: 3, Away: beyondTheWindow, Unplugged: true}, Step{Do: Restore, N: 1})
}
