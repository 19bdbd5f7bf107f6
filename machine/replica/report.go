package replica

import (
	"paxon/internal/report"
	"paxon/process"
)

// reporter is the part as a report.Machine.
type reporter struct{ *Part }

func (p reporter) State() report.State {
	if p.worker == nil {
		return report.State{}
	}
	v := p.view()
	s := report.State{Fetched: p.worker.Fetched(), Version: p.config.Version, InForce: v.applied.Agreed.Version}
	if p.started == nil && !v.stranded() {
		s.Applied = v.applied.Next
	}
	return s
}

func (p reporter) StateOf(id process.ID) (s report.State, known bool) {
	q := p.peer(id)
	if q == nil || q.up == 0 {
		return s, false
	}
	s = report.State{Fetched: q.report.Fetched, Version: q.stance.Version}
	if q.report.Applied >= q.report.First {
		s.Applied = q.report.Applied
	}
	return s, true
}
