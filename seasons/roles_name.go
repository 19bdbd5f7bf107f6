package seasons

import (
	"slices"
	"strings"

	"paxon/process"
)

// Name names the roles of a process, as in "proposer+acceptor". A process that proposes, accepts and learns
// is a "server". With nil Roles the name is empty.
func (r *Roles) Name(p process.ID) string {
	switch {
	case r == nil:
		return ""
	case r.Assists(p):
		return "auxiliary"
	case r.Assisted():
		return "main"
	}
	var names []string
	for i, list := range [][]process.ID{r.Clients, r.Proposers, r.Acceptors, r.Learners} {
		if slices.Contains(list, p) {
			names = append(names, [...]string{"client", "proposer", "acceptor", "learner"}[i])
		}
	}
	return strings.Replace(strings.Join(names, "+"), "proposer+acceptor+learner", "server", 1)
}
