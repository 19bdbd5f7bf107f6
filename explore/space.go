package explore

import "paxon/sim"

// space is the states of a model and the choices between them. A search is the space of processes that only
// crash, and lying is that of processes beside a liar.
type space interface {
	// initial is the first state. Only a replay has a trace.
	initial(trace *tracer) (state, *sim.Violation)
	// choices calls yield with each choice in a state.
	choices(s state, yield func(c choice))
	// after is the state after a choice, in the room given if that is enough.
	after(s state, c choice, room state) (state, *sim.Violation)
	// hash is the fingerprint of a state. It uses the buffer, and returns it.
	hash(s state, buf []byte) (Hash, []byte)
	// text is a choice as a line of a schedule.
	text(s state, c choice) string
	// show writes the events of a choice to a trace.
	show(s state, c choice, t *tracer)
	// localStates is how many different states single processes were in.
	localStates() int
	// compareTwins returns a *TwinsError if two states that count as one behave differently.
	compareTwins() error
}

// localStates leaves out the states that only the check of the premise has reached.
func (x *search) localStates() int {
	reached := map[*local]bool{}
	for _, l := range x.locals.all() {
		for _, s := range l.steps {
			if s.uses.Load() != 0 {
				reached[l], reached[s.to] = true, true
			}
		}
	}
	return len(reached)
}
