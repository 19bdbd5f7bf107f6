package teach

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/raft"
)

// replica is a process of Raft. A crashed one has only what its disk has.
type replica struct {
	raft.State
	log           []raft.Entry // From Base + 1 on.
	commit        register.Instance
	stands, leads bool
}

// hasTerms says whether the run is one of Raft, sound or broken.
func (r *Run) hasTerms() bool {
	return slices.Contains(r.subject.Variant.Properties, raft.ElectionSafety)
}

func (r *Run) replica(p process.ID) (s replica) {
	if server := r.inside(p).field("server"); r.session.World().Host(p).Up() && server.IsValid() {
		return replica{
			State: as[raft.State](server.field("State")), log: as[[]raft.Entry](server.field("log")),
			commit: as[register.Instance](server.field("commit")),
			stands: !server.field("votes").IsNil(), leads: !server.field("followers").IsNil(),
		}
	}
	s.State = r.stored[raft.State](p)[0]
	for stored, term := r.stored[register.Copy](p), s.BaseTerm; ; {
		c, is := stored[s.last()+1]
		if !is || c.Read.Number != term { // The rest is a suffix that a leader has replaced.
			return s
		}
		term = c.Written.Number
		s.log = append(s.log, raft.Entry{Term: term, Batch: c.Value})
	}
}

func (s replica) last() register.Instance { return s.Base + register.Instance(len(s.log)) }

// vote is such as "term 2, voted p3".
func (s replica) vote() string {
	if s.Voted == 0 {
		return fmt.Sprint("term ", s.Term)
	}
	return fmt.Sprintf("term %d, voted %v", s.Term, s.Voted)
}

// castReplica fills in a node. Its crown is that of the election, whomever Ω trusts.
func (r *Run) castReplica(a *scene.Actor, p process.ID) {
	s := r.replica(p)
	a.Leads, a.Facts = s.leads, []scene.Fact{{Text: s.vote()}}
	if s.stands {
		a.Note = "candidate"
	}
	var values []string
	for _, e := range latest(s.log, mostValues+1) {
		values = append(values, valueTokens(e.Batch)...)
	}
	if len(values) > 0 {
		a.Facts = append(a.Facts, logFact(values))
	}
	if s.commit > 0 {
		text := fmt.Sprint("commit index ", uint64(s.commit))
		a.Facts = append(a.Facts, scene.Fact{Text: text, Final: true})
	}
}

// replicaGrids is the table of the logs, once one of them has an entry.
func (r *Run) replicaGrids() []scene.Grid {
	g := scene.Grid{Title: "The log", Head: []string{r.plainly("instance")}}
	var all []replica
	var highest register.Instance
	for _, p := range r.session.World().All() {
		all = append(all, r.replica(p))
		highest = max(highest, all[p-1].last())
	}
	if highest == 0 {
		return nil
	}
	for n := range all {
		g.Rows = append(g.Rows, scene.Row{Name: r.lanes()[n]})
	}
	for l := highest - min(highest, mostInstances) + 1; l <= highest; l++ {
		g.Head = append(g.Head, fmt.Sprint(uint64(l)))
		for n, s := range all {
			var cell scene.Cell
			if s.Base < l && l <= s.last() {
				e := s.log[l-s.Base-1]
				cell.Text, cell.Values = fmt.Sprint("t", e.Term), latest(valueTokens(e.Batch), mostValues)
				if cell.State = "proposed"; l <= s.commit {
					cell.State = "decided"
				}
			}
			g.Rows[n].Cells = append(g.Rows[n].Cells, cell)
		}
	}
	return []scene.Grid{g}
}

var (
	lastEntry    = regexp.MustCompile(`^REQUESTVOTE\(t\d+,last=L(\d+)/(t\d+)`)
	entryBefore  = regexp.MustCompile(`^APPEND\(t\d+,prev=L(\d+)/t\d+,\[t`)
	commitIndex  = regexp.MustCompile(`^APPEND\(.*,commit=L([1-9]\d*)(,yields)?\)$`)
	storedAsCopy = regexp.MustCompile(`@(\d+)\.p0\.0`)
)

// aboutLog is what a message of Raft says about its sender's log. It is empty for other messages.
func aboutLog(text string) string {
	if m := lastEntry.FindStringSubmatch(text); m != nil {
		if m[1] == "0" {
			return "(empty log)"
		}
		return fmt.Sprintf("(last: %s in L%s)", m[2], m[1])
	}
	if m := entryBefore.FindStringSubmatch(text); m != nil {
		before, _ := strconv.Atoi(m[1])
		return fmt.Sprintf("for L%d", before+1)
	}
	if m := commitIndex.FindStringSubmatch(text); m != nil {
		return "commit " + m[1]
	}
	return ""
}

// spelledTerms writes an entry of Raft, whose record is a copy, as "X of t2".
func spelledTerms(text string) string {
	if !strings.Contains(text, ".p0.0") {
		return text
	}
	return storedAsCopy.ReplaceAllString(text, " of t$1")
}
