package changes

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/history/keys"
	"paxon/process"
	"paxon/sim"
)

// rig is one run. It outlasts the crashes of its processes.
type rig struct {
	world    *sim.World
	over     Flaw
	founders []process.ID
	rounds   *rounds
	calls    *calls
	verdicts *verdicts
	removed  map[process.ID]bool // The processes that have ever removed the key.
	aged     bool                // Some proposer has taken part in a collection.
	ageless  bool                // The copies ignore ages and floors, so the stage leaves them out.
	rule     string              // See Rule.
}

// newRig takes all processes as founders if their number is 0.
func newRig(w *sim.World, over Flaw, founders int) *rig {
	r := &rig{
		world: w, over: over, founders: w.All(), rounds: newRounds(), calls: &calls{},
		removed: map[process.ID]bool{},
	}
	if founders > 0 {
		r.founders = r.founders[:min(founders, len(r.founders))]
	}
	r.verdicts = newVerdicts(r.calls, r.rounds)
	w.Build = r.build
	return r
}

// The calls that are no change of the key.
const (
	collect = "collect"
	grow    = "grow"
)

// kinds are those of the other calls.
func kinds() []keys.Kind {
	return []keys.Kind{keys.Append, keys.Set, keys.Initialise, keys.Read, keys.Delete}
}

func hasPayload(kind keys.Kind) bool { return kind != keys.Read && kind != keys.Delete }

// Calls is sim.Rig.
func (*rig) Calls() (all []sim.Call) {
	for _, kind := range kinds() {
		all = append(all, sim.Call{Name: kind.String(), Payload: hasPayload(kind)})
	}
	return append(all, sim.Call{Name: collect}, sim.Call{Name: grow})
}

// Prepare is sim.Rig.
func (r *rig) Prepare(i sim.Intervention) (func(), error) {
	a, up := r.world.Host(i.Process).Actor().(*actor)
	if !up {
		return nil, fmt.Errorf("%v is down: expected a process that is up", i.Process)
	}
	configuration := a.Configuration()
	if !slices.Contains(configuration.Proposers, a.self) {
		return nil, fmt.Errorf("%v is no member: expected one of %v; let one of them grow the cluster",
			a.self, configuration.Proposers)
	}
	switch i.Message {
	case collect:
		return a.collect, nil
	case grow:
		if len(configuration.Proposers) == len(r.world.All()) {
			return nil, errors.New("all processes are members: expected one that can join; " +
				"open caspaxos=3 with 5 processes")
		}
		return a.grow, nil
	}
	return a.prepareChange(i.Message, i.Payload)
}

// prepareChange checks a call of the key.
func (a *actor) prepareChange(name, payload string) (func(), error) {
	n := slices.IndexFunc(kinds(), func(kind keys.Kind) bool { return kind.String() == name })
	if n < 0 {
		return nil, fmt.Errorf("%.20q: expected append, set, initialise, read, delete, collect or grow", name)
	}
	kind := kinds()[n]
	if !hasPayload(kind) {
		payload = ""
	} else if slices.Contains([]string{"", nothing, tombstone}, strings.TrimSpace(payload)) {
		return nil, fmt.Errorf("the value %.20q looks like no value: expected one such as X", payload)
	}
	if a.open != nil {
		return nil, fmt.Errorf("%v has not answered its call to %s: expected one call at a time; "+
			"wait, or ask another process", a.self, a.open.request())
	}
	return func() { a.change(kind, payload) }, nil
}

// Properties is sim.Rig.
func (*rig) Properties() (always, eventually []string) { return safety(), []string{sim.Progress} }

// Violations is sim.Rig.
func (r *rig) Violations() []sim.Violation { return r.verdicts.told }

// Owed is sim.Rig. A crash ends the call of its process, so nothing is owed for that.
func (r *rig) Owed() []sim.Violation {
	var open []string
	for _, p := range r.world.All() {
		a, up := r.world.Host(p).Actor().(*actor)
		if up && a.open != nil {
			open = append(open, fmt.Sprintf("%v was asked to %s, and has not answered.", p, a.open.request()))
		}
	}
	if len(open) == 0 {
		return nil
	}
	return []sim.Violation{violation(sim.Progress, strings.Join(open, " "))}
}
