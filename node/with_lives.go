package node

import (
	"paxon/internal/report"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// lives is the attachment of a variant in which a restart costs a process its vote.
type lives struct {
	inert
	node    *Node
	variant seasons.Variant
	count   func() report.Votes
	ended   bool // The log has told that.
}

const (
	restoreAdvice = `restore a backup as a new cluster: see "A majority is lost" in docs/recovery.md`
	votesLost     = "%v have lost their votes by restarts, so nothing is decided any more: " + restoreAdvice
)

func (l *lives) built(h seasons.Host, t *tob.TOB) {
	told := func(p process.ID) register.Instance { return l.node.loop.heard[p].next }
	l.count = func() report.Votes { return report.CountVotes(h, t, l.variant.Crashes, told) }
}

func (l *lives) status(s *Status) {
	switch v := l.count(); {
	case v.Ended:
		s.outvoted = stalled(votesLost, v.Lost)
	case l.node.steward.Voteless():
		s.voteless = stalled("%v has restarted, and does not vote yet: stop no other "+
			"process; if this lasts, see its log and the status of the others", s.Process)
	case v.Short:
		s.outvoted = stalled("a decision needs more votes, and %v hears only those of %v: "+
			"start or reconnect the others, and restart none that runs; if they are lost for good, %s",
			s.Process, v.Heard, restoreAdvice)
	}
}

func (l *lives) heard(process.ID, omega.Progress) {
	v := l.count()
	if v.Ended && !l.ended {
		l.node.log.Errorf(votesLost, v.Lost)
	}
	l.ended = v.Ended
}
