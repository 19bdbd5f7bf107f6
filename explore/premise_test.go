package explore_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// listener is a part that does something with the message "late", which its model takes for dead.
type listener struct {
	host      *explore.Host
	count     int
	armed     bool
	announced bool // A restart, in this iteration.
	onLate    func(l *listener)
}

func (l *listener) Receive(process.ID, process.Message) bool {
	l.onLate(l)
	return true
}

func (l *listener) Restarted(process.ID) { l.announced = true }
func (l *listener) Turn()                { l.announced = false }

func isLate(m process.Message, _ []explore.Operation) bool { return m == "late" }

// dropping is a search in which p1 sends "late" to p2. The user of p2 makes some calls.
func dropping(onLate func(l *listener), calls ...func(l *listener)) explore.Config {
	m := model(func(h *explore.Host) explore.Part { return &listener{host: h, onLate: onLate} })
	m.Dead = isLate
	m.Calls[0] = []explore.Call{tell("late")}
	for i, call := range calls {
		m.Calls[1] = append(m.Calls[1], explore.Call{Name: fmt.Sprint("call ", i), Do: func(h *explore.Host) {
			call(h.Part().(*listener))
		}})
	}
	return explore.Config{Model: m, Reductions: explore.AllReductions(), Workers: 1}
}

func remember(l *listener) { l.count = 1 }
func count(l *listener)    { l.count++ }
func arm(l *listener)      { l.armed = true }

func failIf(wrong bool) {
	if wrong {
		panic("the late message counts")
	}
}

// requireFalls demands a violation that only a late message shows, with a schedule that replays.
func requireFalls(t *testing.T, c explore.Config) {
	t.Helper()
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.Contains(t, r.Heeded, "can have an effect")
	require.NotNil(t, r.Violation)
	again, err := explore.Replay(c, r.Schedule, nil)
	require.NoError(t, err)
	require.NotNil(t, again)
	require.Equal(t, r.Violation.Detail, again.Detail)
}

func TestADroppedMessageHidesNoViolation(t *testing.T) {
	restarting := dropping(func(l *listener) { failIf(l.host.Incarnation() > 1) })
	restarting.Model.Crashes, restarting.Model.Recoveries = 1, 1
	announcing := dropping(func(l *listener) { failIf(l.announced) })
	announcing.Model.Crashes, announcing.Model.Recoveries = 1, 1
	unannounced := announcing
	unannounced.Model.Cut = func(_, _ process.ID, m process.Message) bool { return m == nil }
	byPast := dropping(func(*listener) { failIf(true) })
	byPast.Model.Dead = nil
	byPast.Model.Past = func(explore.Part) func(process.Message) bool {
		return func(process.Message) bool { return true }
	}
	for name, c := range map[string]explore.Config{
		"at once":          dropping(func(*listener) { failIf(true) }),
		"in a later state": dropping(func(l *listener) { failIf(l.armed) }, arm),
		"two inputs later": dropping(remember, arm, func(l *listener) { failIf(l.armed && l.count > 0) }),
		"at its third arrival": dropping(func(l *listener) {
			count(l)
			failIf(l.count == 3)
		}),
		"after a restart":               restarting,
		"dropped by Past":               byPast,
		"with the news of a restart":    announcing,
		"as the only news of a restart": unannounced,
	} {
		t.Run(name, func(t *testing.T) { requireFalls(t, c) })
	}
}

func TestEachRequestIsAnEffect(t *testing.T) {
	for name, request := range map[string]func(h *explore.Host){
		"message":     func(h *explore.Host) { explore.Links[string](h).Send(1, "answer") },
		"record":      func(h *explore.Host) { h.Store().Put(0, 1, register.Copy{}, nil) },
		"fsync":       func(h *explore.Host) { h.History().Force(func() {}) },
		"timer":       func(h *explore.Host) { h.Clock().After(1, func() {}) },
		"block":       func(h *explore.Host) { h.Disks().Write(0, 1, register.Copy{}, func() {}) },
		"suspicion":   func(h *explore.Host) { h.Suspects(1) },
		"observation": func(h *explore.Host) { h.Observe(sim.Observation{Kind: sim.InvokeRead, Process: 2}) },
	} {
		c := dropping(func(l *listener) { request(l.host) })
		c.Model.Timers, c.Model.Disks, c.Model.Suspicions, c.Depth = true, 1, 1, 2
		require.Equal(t, "a late late from p1 can have an effect at p2", search(t, c).Heeded, name)
	}
}

func TestAHarmlessChangeKeepsTheFilters(t *testing.T) {
	ignoring := search(t, dropping(func(*listener) {}, arm))
	remembering := search(t, dropping(remember, arm))
	require.Empty(t, remembering.Heeded)
	require.Equal(t, ignoring.States, remembering.States)
	require.Equal(t, ignoring.Locals, remembering.Locals)
}

// A restarted process of Winter keeps no copy. So its operation can end in the state in which it began.
func TestAnAnswerDoesNotPrecedeItsCall(t *testing.T) {
	c := explore.Config{Model: explore.Registers(variant(t, "winter"), small())}
	c.Reductions, c.Depth = explore.AllReductions(), 8
	require.Empty(t, search(t, c).Heeded)
}

func TestASecondSearchThatIsCutIsNotComplete(t *testing.T) {
	c := dropping(count)
	for limit, cut := range map[uint64]string{50: "50 states", 0: "32 states"} {
		c.States = limit
		r := search(t, c)
		require.Contains(t, r.Heeded, "process.Derived")
		require.Equal(t, cut, r.Cut)
	}
}

// The violation takes all calls. The search without the filters is cut before it has come so far.
func TestACutSecondSearchLosesNoViolation(t *testing.T) {
	const calls = 40
	var steps []func(l *listener)
	for range calls {
		steps = append(steps, func(l *listener) {
			count(l)
			failIf(l.count == calls)
		})
	}
	c := dropping(func(l *listener) {
		arm(l)
		l.host.Suspects(1)
	}, steps...)
	c.Model.Suspicions, c.States = 1, 2000
	r := search(t, c)
	require.NotNil(t, r.Violation)
	c.Reductions.Dead = false
	require.Nil(t, search(t, c).Violation)
	c.Reductions.Dead, c.States = true, 0
	require.NotEmpty(t, search(t, c).Heeded, "the search notices the effect before the violation")
}

func TestAnInterruptedCheckIsNotComplete(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, err := explore.Run(ctx, dropping(func(*listener) { cancel() }))
	require.ErrorIs(t, err, context.Canceled)
	require.Equal(t, "interrupted", r.Cut)
}

// chooser chooses p2 or p3: at once, or after a veto of the other one. Only a veto makes it send "late".
type chooser struct {
	host           *explore.Host
	vetoed, chosen process.ID
	confirmed      bool
}

func (c *chooser) Receive(from process.ID, m process.Message) bool {
	switch {
	case m == "late":
		failIf(c.confirmed)
	case c.chosen != 0:
		c.confirmed = true
	case m == "veto" && c.vetoed == 0:
		c.vetoed = from
		explore.Links[string](c.host).Send(1, "late")
	case m == "offer" && from != c.vetoed:
		c.vetoed, c.chosen = 0, from
	}
	return true
}

func (*chooser) Restarted(process.ID) {}
func (*chooser) Turn()                {}

// After the veto of p2, p1 chooses p3. The search takes that state for the one in which p1 has chosen p2 at
// once, and goes on only from there. No message is dropped on the way to that state.
func TestThePremiseIsCheckedUnderSymmetry(t *testing.T) {
	m := model(func(h *explore.Host) explore.Part {
		if h.Self() != 1 {
			explore.Links[string](h).Send(1, "offer")
			explore.Links[string](h).Send(1, "veto")
		}
		return &chooser{host: h}
	})
	m.Processes, m.Symmetric, m.Calls = 3, []process.ID{2, 3}, make([][]explore.Call, 3)
	m.Dead, m.Raw = isLate, true
	reductions := explore.Reductions{Dead: true, Symmetry: true}
	requireFalls(t, explore.Config{Model: m, Reductions: reductions, Workers: 1})
}
