package steward

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/report"
	"paxon/omega"
	"paxon/process"
)

// replicas is a machine that has heard of the states of some peers.
type replicas map[process.ID]report.State

func (replicas) State() report.State { return report.State{} }

func (r replicas) StateOf(p process.ID) (s report.State, known bool) {
	s, known = r[p]
	return s, known
}

// An earlier build sends no STATUS. The machine of p2 works, that of p3 has no state, and p4 tells of none.
func TestTheReportOfAnEarlierBuild(t *testing.T) {
	machine := replicas{2: {Applied: 7}, 3: {}}
	for name, c := range map[string]struct {
		source report.Source
		work   list
	}{
		"broadcast":  {report.Source{}, list{2, 3, 4}},
		"a machine":  {report.Source{Machine: machine}, list{2}},
		"a follower": {report.Source{Machine: machine, Mixed: true}, list{2, 4}},
	} {
		w := watch{source: &c.source, timeout: 3}
		var work list
		for _, p := range (list{2, 3, 4}) {
			w.onHeartbeat(p, omega.Heartbeat{Trusts: 1, Progress: omega.Progress{Next: 7}})
			if r, _ := w.reportOf(w.peer(p)); r.Works() {
				work = append(work, p)
			}
		}
		require.Equal(t, c.work, work, name)
	}
}
