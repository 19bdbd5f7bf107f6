package node

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/node/internal/greeting"
	"paxon/node/internal/host"
	"paxon/node/link"
	"paxon/process"
	"paxon/tob"
)

// admission is the attachment that makes greetings go by the newest configuration. They admit a new process,
// refuse a removed one, and tell this process of its own removal.
type admission struct {
	inert
	node *Node
}

// removedError is why a peer is refused that the cluster has removed.
type removedError struct {
	process process.ID
	other   bool // It has come with another directory than it had.
}

func (e *removedError) Error() string {
	return fmt.Sprintf("node: %v was removed from the cluster, and a number is never used again: "+
		"add the machine with another number and an empty directory", e.process)
}

// Is makes the error a link.ErrRemoved, and perhaps a link.ErrUnknown.
func (e *removedError) Is(target error) bool {
	return target == link.ErrRemoved || e.other && target == link.ErrUnknown
}

// newest returns the newest configuration to a greeting, once the stored ones are read.
func (a *admission) newest() *tob.Configuration {
	_ = a.node.host.Built() // The links close after a failure.
	return a.node.roster.latest.Load()
}

func (a *admission) links(c *link.Config, rules *greeting.Rules) {
	n, firstSeen := a.node, rules.Directory.Recognize
	c.Features = append(c.Features, host.FeatureMembers, host.FeatureLabels, host.FeatureFullTable)
	c.Admit = a.admitStranger
	a.handleRefusals(c)
	rules.Members = greeting.Rule{
		Recognize: func(p process.ID, directory string) error {
			latest := a.newest()
			if slices.Contains(latest.Retired, p) {
				return &removedError{p, firstSeen(p, directory) != nil}
			}
			// A newcomer has seen none of the others before, so only the configuration can tell it.
			return n.checkHome(latest, p, directory)
		},
		Tell: func(_ process.ID, i *link.Introduction) {
			latest := a.newest()
			i.Epoch, i.Address, i.Claim = latest.Epoch, n.address(*latest, n.id), n.config.Joining.claim
		},
		Judge: func(p process.ID, i link.Introduction) error {
			return cmp.Or(a.checkFounder(p, i), a.checkClaim(p, i))
		},
		Learn: func(_ process.ID, i link.Introduction) error {
			for told := n.roster.told.Load(); i.Epoch > told; told = n.roster.told.Load() {
				n.roster.told.CompareAndSwap(told, i.Epoch)
			}
			return nil
		},
	}
}

// handleRefusals stops a process that is removed, has lost its directory, or has begun a second cluster.
func (a *admission) handleRefusals(c *link.Config) {
	n := a.node
	c.Removed = func(err *link.RefusedError) {
		n.inbox.Post(func() {
			_, next := n.Bounds()
			// The address of a retired peer may belong to a second cluster.
			retired := slices.Contains(a.newest().Retired, err.Peer)
			if !retired && n.host.Guard.HandleRefusal(err, next > 1) {
				n.host.Leave()
			}
		})
	}
	c.Disowned = c.Removed
}

// checkFounder refuses a peer that says that it has founded the cluster, and has not. A process that has
// joined does not know the founders. But it is none itself, and nor is a learner that an edit has brought in.
func (a *admission) checkFounder(p process.ID, i link.Introduction) error {
	n := a.node
	if !n.config.Join || i.Members == "" {
		return nil
	}
	latest := a.newest()
	home := latest.Home(p)
	newcomer := slices.Contains(latest.Learners, p) && !home.Default && home.Directory == ""
	if !newcomer && !slices.Contains(strings.Split(i.Members, ", "), n.id.String()) {
		return nil
	}
	return &MembersError{Process: n.id, Peer: p, Members: "other founders", Came: i.Members}
}

// checkClaim refuses a peer with a number that a join has given to another process. Once the configuration
// has the directory of that one, Recognize does this.
func (a *admission) checkClaim(p process.ID, i link.Introduction) error {
	home := a.newest().Home(p)
	if home.Directory != "" || home.Label.Claim == "" || home.Label.Claim == i.Claim {
		return nil
	}
	return fmt.Errorf("the cluster has given the number %d to a process that has joined from %s: expected "+
		"another number for this one, and an empty directory", p, home.Address)
}

// admitStranger is admitLater for a process that is not retired.
func (a *admission) admitStranger(p process.ID, i link.Introduction) error {
	if slices.Contains(a.newest().Retired, p) {
		return &removedError{process: p}
	}
	later := i.Epoch > a.newest().Epoch
	return a.node.admitLater(p, i.Address, later, a.node.config.membersCommand(), a.welcome)
}

func (a *admission) welcome(p process.ID, address string) {
	if a.node.roster.book[p] == "" {
		a.node.reach(p, address)
	}
}
