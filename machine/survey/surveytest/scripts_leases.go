package surveytest

import (
	"slices"
	"time"

	"paxon/machine/survey"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// leaseScripts know neither the messages of a lease nor who holds it. So they delay all messages, and each
// process takes its turn as the reader.
func leaseScripts() []script {
	return []script{
		{"trap A5: a holder that was stopped", false, stopped},
		{"trap A5: a copy that restarts", true, forgotten},
		{"a holder that is cut off", false, cutOff},
		{"a false hint about the holder", false, falseHint},
		{"a holder that has released its grants", false, released},
		{"a grant that comes late", false, func(s scene) { lateGrant(s, false) }},
		{"a grant that comes late, between punctual heartbeats", false, func(s scene) { lateGrant(s, true) }},
		{"another process that delivers first", false, deliversFirst},
		{"a holder that misses the decisions", false, missesDecisions},
		{"a holder that comes back", false, comesBack},
		{"a holder that comes back with the value of an older round", false, olderValue},
	}
}

// longestLease is for how long termOf waits for a lease to begin, and to end.
const longestLease = time.Minute

// termOf returns twice the time for which a lease outlasts the last message, or 0 if none is held.
func termOf(v seasons.Variant, processes int) time.Duration {
	s := NewStage(v, processes, seasons.DefaultOptions())
	if s.members[1].reading.Lease == nil {
		return 0
	}
	awaitHolder := func(wanted bool) time.Duration {
		began := s.Now()
		for slices.ContainsFunc(s.All(), s.holds) != wanted && s.Now()-began < longestLease {
			s.Pass(Hop)
		}
		return s.Now() - began
	}
	awaitHolder(true)
	s.Elect(s.firstLeader(), s.All()...) // A leader may give up its lease with the lead.
	for _, p := range s.All() {
		Delay[any](s, Never, p)
	}
	return 2 * awaitHolder(false)
}

func (c *Cluster) holds(p process.ID) bool { return c.Reads(p).Method() == survey.ByLease }

// long is enough for a time-out and for the end of a lease.
func (s scene) long() time.Duration { return time.Second + s.term }

// watch lets time pass. The reader reads again and again while it holds a lease, and once at the end.
func (s scene) watch(d time.Duration) {
	const looksInTerm = 400
	end := s.Now() + d
	for s.term > 0 && s.Now() < end {
		if s.holds(s.reader) {
			s.Read(s.reader)
		}
		step := max(Hop, s.term/looksInTerm)
		s.Pass(min(step, end-s.Now()))
	}
	s.Until(end)
	s.Read(s.reader)
}

// stopped has the reader sleep through the end of its lease. It reads before any timer fires.
func stopped(s scene) {
	s.Stop(s.reader, s.long()+moment)
	s.bypass()
	s.Pass(s.long())
	s.Read(s.reader)
}

// forgotten has the lease rest on a bare majority, of which one process restarts and follows the second.
func forgotten(s scene) {
	s.Elect(s.leader, s.All()...)
	Delay[any](s.Stage, Never, s.reader, s.others[:len(s.others)/2]...)
	s.Pass(s.term)
	s.restart(s.others[len(s.others)-1])
	s.bypass()
	s.watch(moment + s.term)
}

// cutOff has the reader run on alone, until its lease has ended.
func cutOff(s scene) {
	s.Elect(s.leader, s.reader)
	Delay[any](s.Stage, Never, s.reader)
	s.bypass()
	s.watch(s.long())
}

// falseHint has the others lose their connections to the reader, which runs on.
func falseHint(s scene) {
	Delay[any](s.Stage, Never, s.reader)
	s.Pass(2 * Hop)
	for _, p := range s.others {
		s.Hint(p, s.reader)
	}
	s.bypass()
	s.watch(moment)
}

// released has the reader follow the second. It reads within the time of its former lease.
func released(s scene) {
	s.Elect(s.second, s.reader)
	s.bypass()
	s.watch(moment)
}

// lateGrant has grants reach the reader after their end. A grant may travel in a heartbeat. But without
// punctual heartbeats, a reader may stop asking before its next request is due.
func lateGrant(s scene, punctualBeats bool) {
	late := s.long() + s.term
	s.Elect(s.leader, s.All()...)
	delayToReader[any](s, late)
	if punctualBeats {
		delayToReader[omega.Heartbeat](s, -late)
	}
	s.Pass(s.term)
	Delay[any](s.Stage, Never, s.reader)
	s.bypass()
	s.watch(late)
}

// deliversFirst has the reader hear nothing from the moment at which a WRITE leaves.
func deliversFirst(s scene) {
	s.Sent = func(m process.Message) {
		if _, is := m.(register.Write); is {
			delayToReader[any](s, Never)
			s.Sent = nil
		}
	}
	s.Write(s.leader)
	s.watch(moment)
}

// missesDecisions has the reader vote for some batches, and learn none of their decisions.
func missesDecisions(s scene) {
	delayToReader[tob.Message](s, Never)
	for _, batch := range [][]string{{"write a"}, {"write b", "write c"}, {"write a"}, {opaque}} {
		s.broadcast(s.leader, batch...)
		s.watch(moment)
	}
}

// comesBack has the reader miss a write while it is cut off. It may get a new lease before it learns the
// value: first as a follower, and then as the leader.
func comesBack(s scene) {
	cutOff(s)
	s.Mend()
	delayToReader[register.Message](s, Never)
	delayToReader[tob.Message](s, Never)
	Delay[tob.Message](s.Stage, Never, s.reader) // A later write would make it wait anyway.
	for _, leader := range []process.ID{s.second, s.reader} {
		s.Elect(leader, s.All()...)
		s.watch(s.long())
	}
}

// olderValue is comesBack for a leader that alone holds another value of the instance, with another key.
func olderValue(s scene) {
	Delay[register.Write](s.Stage, Never, s.reader)
	// If the second heard of the instance, it would fill it with a no-op.
	Delay[any](s.Stage, Never, s.reader, s.second)
	for _, p := range s.others {
		Delay[omega.Heartbeat](s.Stage, Never, p, s.second)
	}
	s.broadcast(s.reader, "write a")
	s.Pass(moment)
	comesBack(s)
}
