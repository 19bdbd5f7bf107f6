package explore_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// scripted is a poll in which p2 votes in the prologue, in the search and in the epilogue.
// Three votes are too many.
func scripted() explore.Config {
	votes := func(h *explore.Host) { explore.Links[vote](h).Send(1, vote{}) }
	return explore.Config{Workers: 1, Model: explore.Model{
		Processes: 2, Build: func(*explore.Host) explore.Part { return &poll{} },
		Calls:    [][]explore.Call{{}, {{Name: "vote", Do: votes}}},
		Prologue: []explore.Act{{Process: 2, Do: votes}},
		Epilogue: []explore.Act{{Process: 2, Do: votes}},
		Inspect: func(p explore.Part) *sim.Violation {
			if p, ok := p.(*poll); ok && p.votes > 2 {
				return &sim.Violation{Property: "Two votes"}
			}
			return nil
		},
	}}
}

func TestScriptsAreReplayed(t *testing.T) {
	var events []string
	trace := sim.TraceTo(func(e sim.TraceEvent) { events = append(events, e.Event) })
	schedule := []string{"p2 is asked to vote", "p1 receives VOTE from p2", "the epilogue is played"}
	_, err := explore.Replay(scripted(), schedule, trace)
	require.NoError(t, err)
	require.Equal(t, []string{
		"start", "start", "send", "receive", "send", "receive", "send", "receive", "violation",
	}, events)
}

func TestScriptsShowNoMarksAndPassCuts(t *testing.T) {
	c := scripted()
	c.Model.Cut = func(_, _ process.ID, _ process.Message) bool { return true }
	c.Model.Sometimes = []explore.Mark{{Name: "any", Seen: func(sim.Observation, bool) bool { return true }}}
	c.Model.Epilogue = append(c.Model.Epilogue, explore.Act{Process: 1, Do: func(h *explore.Host) {
		h.Observe(sim.Observation{Kind: sim.Recovered, Process: 1, Instance: 1})
	}})
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.Nil(t, r.Violation)
	require.Equal(t, []string{"any"}, r.Never)

	c.Model.Epilogue = slices.Repeat(c.Model.Epilogue, 2)
	r, err = explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.Equal(t, []string{"the epilogue is played"}, r.Schedule)
}

func TestScriptsThatCannotBePlayed(t *testing.T) {
	c := scripted()
	var again func(h *explore.Host)
	again = func(h *explore.Host) { h.History().Force(func() { again(h) }) }
	c.Model.Epilogue[0].Do = again
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.ErrorContains(t, r.Violation, "never come to rest")

	c.Model.Epilogue[0].Process = 3
	_, err = explore.Run(t.Context(), c)
	require.ErrorContains(t, err, "an act of p3: expected p1 to p2")
}

// neverRestores is a worker whose Restore does not end.
type neverRestores struct{ replica.Worker }

func (neverRestores) Restore(state.Base, func()) {}

// fetching is a search of the scene fetch, in which change breaks p3.
func fetching(change func(p *rig.Parts)) explore.Config {
	b := explore.MachineBounds{Change: rig.Change{Parts: func(r *rig.Replica, p *rig.Parts) {
		if r.Self() == 3 {
			change(p)
		}
	}}}
	scenes := explore.Scenes()
	b.Scene = scenes[slices.IndexFunc(scenes, func(s explore.Scene) bool { return s.Name == "fetch" })]
	m := explore.Machine(seasons.Paxos(), b)
	return explore.Config{Model: m, Reductions: explore.AllReductions(), Workers: 1}
}

func TestCatchingUpFalls(t *testing.T) {
	for want, change := range map[string]func(p *rig.Parts){
		"p3 has applied all below L2": func(p *rig.Parts) { p.Worker = neverRestores{p.Worker} },
		"does not apply a new command": func(p *rig.Parts) {
			p.Broadcast = func([]byte, func(tob.Outcome)) tob.Outcome { return tob.Outcome{} }
		},
	} {
		r, err := explore.Run(t.Context(), fetching(change))
		require.NoError(t, err)
		require.ErrorContains(t, r.Violation, want)
		require.Equal(t, explore.CatchingUp, r.Violation.Property)
	}
}
