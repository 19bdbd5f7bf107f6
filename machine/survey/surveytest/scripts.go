package surveytest

import (
	"time"

	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/lease"
)

// moment is enough for a decision or a survey, and too short for a time-out.
const moment = 20 * Hop

// script is a schedule for three processes, of which p1 leads at first.
type script struct {
	name     string
	restarts bool
	play     func(s *Stage)
}

func scripts() []script {
	return []script{
		{"trap A1: a follower that has strayed", false, strayed},
		{"trap A5: a holder that was stopped", false, stopped},
		{"trap A5: a copy that restarts", true, forgotten},
		{"a false hint about the holder", false, falseHint},
		{"a holder that has released its grants", false, released},
		{"a grant that comes late", false, lateGrant},
		{"a follower that delivers first", false, followerFirst},
		{"an answer from before the call", false, func(s *Stage) { oldAnswer(s, func() {}) }},
		{"an answer from before a crash", true, func(s *Stage) { oldAnswer(s, func() { s.restart(3) }) }},
		{"an answer of a restarted copy", true, restartedCopy},
	}
}

func (s *Stage) restart(p process.ID) {
	s.Crash(p)
	s.Start(p)
}

// bypass has p2 lead p3, and propose. No message of theirs reaches p1.
func (s *Stage) bypass(d time.Duration) {
	Delay[any](s, Never, 2, 1)
	Delay[any](s, Never, 3, 1)
	s.Elect(2, 2, 3)
	s.Write(2)
	s.Pass(d)
}

// strayed has p3 follow p2 for one decision. Then p3 follows p1 again, which has led all along.
func strayed(s *Stage) {
	s.bypass(moment)
	s.Elect(1, 3)
	s.Mend()
	s.Read(1)
}

// stopped has p1 sleep through the end of its lease. It reads before any timer fires.
func stopped(s *Stage) {
	s.Stop(1, time.Second+moment)
	s.bypass(time.Second)
	s.Read(1)
}

// forgotten has the lease of p1 rest on p3, which restarts and follows p2.
func forgotten(s *Stage) {
	Delay[lease.Request](s, Never, 1, 2)
	s.Pass(2 * lease.Default)
	s.restart(3)
	s.bypass(moment)
	s.Read(1)
}

// falseHint has p2 and p3 lose their connections to p1, which runs on.
func falseHint(s *Stage) {
	Delay[any](s, Never, 1)
	s.Pass(2 * Hop)
	s.Hint(2, 1)
	s.Hint(3, 1)
	s.bypass(moment)
	s.Read(1)
}

// released has p1 stop leading. It reads within the time of its former lease.
func released(s *Stage) {
	s.Elect(2, 1)
	s.bypass(moment)
	s.Read(1)
}

// lateGrant has a grant reach p1 after its end.
func lateGrant(s *Stage) {
	s.Elect(1, 1)
	Delay[lease.Grant](s, 2*lease.Default, 3)
	s.Pass(lease.Default)
	s.bypass(2 * lease.Default)
	s.Read(1)
}

// followerFirst keeps the acknowledgements of a write from p1, and the grants that would name it.
func followerFirst(s *Stage) {
	for _, p := range s.All() {
		Delay[register.AckWrite](s, Never, p)
		Delay[lease.Grant](s, Never, p)
	}
	s.Write(1)
	s.Pass(moment / 2)
	s.Read(1)
}

// oldAnswer has p3 read twice, and miss a decision in between. The answers to its first survey come one after
// the other, when the second read has begun.
func oldAnswer(s *Stage, between func()) {
	Delay[survey.Held](s, moment+5*Hop, 1)
	Delay[survey.Held](s, moment+10*Hop, 2)
	s.Read(3)
	s.Pass(2 * Hop)
	Delay[any](s, Never, 1, 3)
	s.Write(1)
	s.Pass(moment)
	between()
	s.Read(3)
}

// restartedCopy has p1 and p2 decide. Then p2 restarts, and is the only one that p3 hears.
func restartedCopy(s *Stage) {
	Delay[any](s, Never, 1, 3)
	s.Write(1)
	s.Pass(moment)
	s.restart(2)
	s.Read(3)
}
