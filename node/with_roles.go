package node

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/deep"
	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/process"
	"paxon/quorum"
	"paxon/seasons"
	"paxon/tob"
)

// roles is the attachment of a variant in which some processes only accept, only learn or only broadcast.
type roles struct {
	inert
	node *Node
}

func newRoles(n *Node, of *seasons.Roles) *roles {
	n.notLearner = n.config.notLearner(of)
	return &roles{node: n}
}

// links makes peers compare the interval between checkpoints. An acceptor sizes its admission window by that
// of other processes: see tob.Limits.RemoteAhead.
func (r *roles) links(c *link.Config, _ *greeting.Rules) {
	c.Variant += fmt.Sprintf(" checkpoint-batches=%d", r.node.options.Limits.CheckpointBatches)
}

func (r *roles) built(_ seasons.Host, t *tob.TOB) { t.Editing.Find = r.node.findAuxiliary }

func (r *roles) adaptEdit(e *tob.Edit) error {
	*e = r.node.loop.parts.TOB().Roles.Assign(*e)
	return nil
}

// NotLearnerError says that a process was asked for deliveries, and lacks Lamport's role of a learner. Only
// the seasons roles and cheap have such processes.
type NotLearnerError struct {
	Process process.ID
	// Learners are the processes that have the deliveries. Addresses has the address of each in Config.Peers.
	Learners  []process.ID
	Addresses []string
}

func (e *NotLearnerError) Error() string {
	var learners []string
	for i, p := range e.Learners {
		learners = append(learners, fmt.Sprintf("%v (peer %s)", p, e.Addresses[i]))
	}
	return fmt.Sprintf("node: %v was asked for deliveries, and is no learner: read them at %s",
		e.Process, strings.Join(learners, " or "))
}

// notLearner returns a *NotLearnerError, or nil if the process is a learner.
func (c Config) notLearner(r *seasons.Roles) error {
	if r.Learns(c.Process) {
		return nil
	}
	e := &NotLearnerError{Process: c.Process, Learners: slices.Clone(r.LearnersOf(c.ids()))}
	for _, p := range e.Learners {
		e.Addresses = append(e.Addresses, c.Peers[p])
	}
	return e
}

// checkLearner returns a *NotLearnerError that belongs to the caller, or nil if the process is a learner.
func (n *Node) checkLearner() error {
	if n.notLearner == nil {
		return nil
	}
	return deep.Copy(n.notLearner)
}

// checkRoles refuses processes without a role, and callbacks that would never be called.
func (c Config) checkRoles(v seasons.Variant) error {
	r := v.Roles
	learners := r.LearnersOf(c.ids())
	if r.Assisted() && !c.Join && len(learners) == 0 {
		return &ConfigError{
			Key: "peers", Came: fmt.Sprintf("the ids %d, which are all auxiliaries", c.ids()),
			Expected: "odd numbers for the main processes, such as 1 and 3 with the auxiliary 2",
		}
	}
	if r != nil && !r.Assisted() && !slices.Equal(c.ids(), quorum.Processes(len(c.Peers))) {
		return &ConfigError{
			Key: "peers", Came: fmt.Sprintf("the ids %d", c.ids()),
			Expected: fmt.Sprintf("1 to %d, because roles are given by position", len(c.Peers)),
		}
	}
	if err := c.notLearner(r); err != nil && (c.Deliver != nil || c.DeliverBatch != nil || c.Stable != nil) {
		return &ConfigError{
			Key: "Deliver", Came: fmt.Sprintf("a callback at %v, which is no learner", c.Process),
			Expected: fmt.Sprint("Deliver, DeliverBatch and Stable only at the learners ", learners),
			Err:      err,
		}
	}
	return nil
}

// An auxiliary votes from the configuration that adds it, so that configuration must name its directory: see
// peers.go. The process that makes the edit therefore dials a new auxiliary first.

// findAuxiliary is tob.Editing.Find. It runs on the event loop.
func (n *Node) findAuxiliary(p process.ID, address string) (directory string) {
	if n.roster.sought[p] != address {
		n.roster.sought[p] = address
		n.reach(p, address)
	}
	return n.directoryOf(p)
}

// endSearch follows an edit. It ends the dialling of the auxiliaries that the edit has not added. It runs on
// the event loop.
func (n *Node) endSearch(e Edit) {
	known := n.roster.configurations.Latest().Processes()
	for _, p := range e.Add {
		if n.roster.sought[p] != "" && !slices.Contains(known, p) {
			n.host.Links.StopDialing(p)
			delete(n.roster.book, p)
		}
		delete(n.roster.sought, p)
	}
}

// awaitedAuxiliary says which new auxiliary of an edit this process has not met, or nothing.
func (n *Node) awaitedAuxiliary(e Edit) string {
	known := n.roster.latest.Load().Processes()
	for _, p := range e.Add {
		if !n.keeps(p) && !slices.Contains(known, p) && n.directoryOf(p) == "" {
			return fmt.Sprintf("the auxiliary %v to run at %s, with %v among its peers: "+
				"start it, and ask again", p, e.Addresses[p], n.id)
		}
	}
	return ""
}
