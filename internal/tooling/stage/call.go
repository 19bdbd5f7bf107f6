package stage

import (
	"paxon/process"
	"paxon/register"
)

// Call is an operation in flight. It checks when and how often its done is called.
type Call struct {
	stage *Stage
	what  string
	at    place
	begun bool   // The call has returned.
	why   string // The property that a call of done would violate now, "" if there is none.
}

// Attempt is the outcome of the operations of one round.
type Attempt struct {
	Round           register.Round // Its number is 0 if the part permitted a fast write.
	Done, Committed bool
	Aborted         register.Round // By this round.
	Value           register.Value
}

// End notes how the operations of an attempt ended.
func (a *Attempt) End(v register.Value, ok bool, higher register.Round) {
	a.Done, a.Committed, a.Value, a.Aborted = true, ok, v, higher
}

// Decision is a value that an attempt committed.
type Decision struct {
	Instance register.Instance
	Round    register.Round
	Value    register.Value
}

// Decided notes a decision.
func (s *Stage) Decided(d Decision) { s.decisions = append(s.decisions, d) }

// Decisions lists those noted.
func (s *Stage) Decisions() []Decision { return s.decisions }

// Tried says whether the present incarnation of a process has begun an operation in an instance.
func (s *Stage) Tried(p process.ID, l register.Instance) bool { return s.tried[s.at(p, l)] }

func (s *Stage) at(p process.ID, l register.Instance) occasion {
	return occasion{place{p, l}, s.World.Host(p).Incarnation()}
}

// Begin begins an operation of round k at process p, in an iteration of its own or within the done of
// another operation. The operation in flight in this instance at p ends. The done that begin passes on must
// call Call.Ended.
func (s *Stage) Begin(
	p process.ID, l register.Instance, k register.Round, what string, begin func(part Part, c *Call),
) {
	c := &Call{stage: s, what: what, at: place{p, l}}
	if before := s.calls[c.at]; before != nil {
		before.why = DoneWanted
	}
	s.calls[c.at] = c
	if s.invoked[l] == nil {
		s.invoked[l] = map[register.Round]bool{}
	}
	s.invoked[l][k] = true
	s.tried[s.at(p, l)] = true
	if s.logging {
		s.logf("begin %v L%d %s(%v)", p, l, what, k)
	}
	s.World.Call(p, func() {
		begin(s.Part(p), c)
		c.begun = true
	})
}

// Ended checks a call of done, and reports whether it is the one expected.
func (c *Call) Ended(k register.Round, ok bool, higher register.Round) bool {
	s := c.stage
	if s.logging {
		s.logf("end %v L%d %s(%v) %v %v", c.at.process, c.at.instance, c.what, k, ok, higher)
	}
	switch s.checked.Add(AbortLegality); {
	case c.why != "":
		s.Fail(c.why, "%v's %s(%v) called done once more, or too late", c.at.process, c.what, k)
		return false
	case !c.begun:
		s.Fail(DoneLater, "%v's %s(%v) called done before it returned", c.at.process, c.what, k)
		return false
	case !ok && (!k.Less(higher) || !s.invoked[c.at.instance][higher] && !s.Monitor.ReadAllIn(higher)):
		s.Fail(AbortLegality, "%v's %s(%v) aborted by %v, which is not a higher round invoked",
			c.at.process, c.what, k, higher)
	}
	c.why = DoneOnce
	if s.calls[c.at] == c {
		delete(s.calls, c.at)
	}
	return true
}

// cancel ends the operation in flight in an instance at p.
func (s *Stage) cancel(p process.ID, l register.Instance) {
	s.logf("cancel %v L%d", p, l)
	s.abandon(p, l)
	s.World.Call(p, func() { s.subject.Cancel(s.Part(p), l) })
}

// abandon notes that the operation in flight in an instance at p must not call its done.
func (s *Stage) abandon(p process.ID, l register.Instance) {
	if c := s.calls[place{p, l}]; c != nil {
		c.why = DoneWanted
		delete(s.calls, c.at)
	}
}
