package replica

import (
	"slices"

	"paxon/internal/report"
	"paxon/process"
	"paxon/register"
)

// reporter is the part as a report.Machine.
type reporter struct{ *Part }

func (p reporter) State() report.State {
	if p.worker == nil {
		return report.State{}
	}
	v := p.view()
	s := report.State{
		Fetched: p.worker.Fetched(), Version: p.config.Version, InForce: v.applied.Agreed.Version,
		Stalled: v.applied.Next < p.overdue.oldest(0),
	}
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

// condition is the report of this process.
func (p *Part) condition() report.Report { return (&report.Source{Machine: reporter{p}}).Report(p.tob) }

// Stalled reports whether the applier lacks an instance that is older than Config.Patience, or than the
// start.
func (p *Part) Stalled() bool { return p.condition().State.Stalled }

// front is the first instance that neither this replica nor a correct peer is known to have delivered.
func (p *Part) front(v view) register.Instance {
	if slices.Contains(p.tob.Configurations.Latest().Auxiliaries, p.net.Self()) {
		return v.next // It does not follow the others.
	}
	claims := make([]register.Instance, 0, 16)
	for _, q := range p.peers {
		if q.up > 0 {
			claims = append(claims, q.report.Next)
		}
	}
	return max(v.next, process.Reached(max(p.Askers(), 1), claims))
}

// past remembers what an instance number was some intervals ago. It counts ticks, so no time passes for it
// while the process is paused.
type past struct {
	samples []register.Instance // The oldest is first.
	wait    int                 // For so long it takes no sample.
}

// pastSamples bounds the memory of a past. A span may count for two such parts more than it is.
const pastSamples = 32

// note takes the value of this interval. The span is how many intervals the past reaches back.
func (s *past) note(l register.Instance, span int) {
	if s.wait--; s.wait > 0 {
		return
	}
	s.wait = span/pastSamples + 1
	if (len(s.samples)-1)*s.wait >= span {
		s.samples = slices.Delete(s.samples, 0, 1)
	}
	s.samples = append(s.samples, l)
}

// oldest is the value of a span ago, or the first one if that is younger.
func (s *past) oldest(byDefault register.Instance) register.Instance {
	if len(s.samples) == 0 {
		return byDefault
	}
	return s.samples[0]
}
