package host

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

// lookTime is how long PAXON.MEMBERS waits for an edit to be complete, before it looks whether it has begun.
const lookTime = time.Second

// orderedMembers carries out PAXON.MEMBERS for the engine ordered.
type orderedMembers struct{ node *node.Node }

func (m orderedMembers) run(ctx context.Context, args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, &usageError{"nothing", membersUsage}
	}
	s, err := m.node.Status(ctx)
	if err != nil {
		return nil, err
	}
	if strings.EqualFold(args[0], "LIST") && len(args) == 1 {
		return listedOrdered(s), nil
	}
	e, err := parseEdit(args, s.Process)
	if err != nil {
		return nil, err
	}
	if e, err = withLearners(e, s.Configuration); err != nil {
		return nil, err
	}
	c, err := m.begin(ctx, e)
	switch {
	case err == nil:
		serving := slices.Sorted(slices.Values(slices.Concat(c.Goal(), c.Learners)))
		return append(progress(c), "proposers "+ids(slices.Compact(serving))), nil
	case ctx.Err() != nil:
		return nil, &unfinishedError{Command: strings.Join(args, " "), Err: err}
	}
	return nil, err
}

// withLearners puts an edit about proposers into the terms of the broadcast. A member serves clients anyway.
func withLearners(e node.Edit, c tob.Configuration) (node.Edit, error) {
	isMember := func(p process.ID) bool { return slices.Contains(c.Goal(), p) }
	if i := slices.IndexFunc(e.Abstain, isMember); i >= 0 {
		return e, &usageError{
			fmt.Sprintf("process %d, a member of the engine ordered, which must serve clients", e.Abstain[i]),
			fmt.Sprintf("REMOVE %d", e.Abstain[i]),
		}
	}
	e.Learn, e.Remove = slices.DeleteFunc(e.Propose, isMember), append(e.Remove, e.Abstain...)
	e.Propose, e.Abstain = nil, nil
	return e, nil
}

// begin returns a configuration that has the edit, or leads to it. A new member may need minutes to catch up,
// and the cluster completes the edit by itself.
func (m orderedMembers) begin(ctx context.Context, e node.Edit) (tob.Configuration, error) {
	for waited := false; ; { // A change has been seen to wait.
		before, err := m.node.Configuration(ctx)
		if err != nil {
			return before, err
		}
		waited = waited || before.Target != nil
		attempt, cancel := context.WithTimeout(ctx, lookTime)
		c, err := m.node.Edit(attempt, e)
		if cancel(); !errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil {
			return c, err
		}
		c, err = m.node.Configuration(ctx)
		cancelled := waited && c.Target == nil
		if err != nil || e.Cancel && cancelled || !e.Cancel && changing(c) && leadsTo(c, e) {
			return c, err
		}
	}
}

// changing reports whether steps are left after a configuration.
func changing(c tob.Configuration) bool { return c.Target != nil || len(c.Leaving) > 0 }

// leadsTo reports whether the processes of an edit have their addresses, and their roles once the steps are
// done.
func leadsTo(c tob.Configuration, e node.Edit) bool {
	for p, address := range e.Addresses {
		if c.Home(p).Address != address {
			return false
		}
	}
	member := func(p process.ID) bool { return slices.Contains(c.Goal(), p) }
	learner := func(p process.ID) bool { return slices.Contains(c.Learners, p) }
	return !slices.ContainsFunc(e.Add, func(p process.ID) bool { return !member(p) }) &&
		!slices.ContainsFunc(e.Learn, func(p process.ID) bool { return !learner(p) }) &&
		!slices.ContainsFunc(e.Remove, member) && !slices.ContainsFunc(e.Remove, learner)
}

// progress returns the first two lines of an answer. The target is empty unless steps are left.
func progress(c tob.Configuration) []string {
	var target []process.ID
	if changing(c) {
		target = c.Goal()
	}
	return []string{fmt.Sprintf("epoch %d", c.Epoch), "target " + ids(target)}
}

// silentTime is that of node.RegistersStatus.Silent.
const silentTime = 4 * time.Second

// listedOrdered is listed for the engine ordered. A learner that stays one is called a proposer.
//
// The last line has the retired numbers, if there are any, as in "retired 1,2,3". It has commas, because
// released clients take each line of four words for a process.
func listedOrdered(s node.Status) []string {
	c := s.Configuration
	lines := progress(c)
	for _, id := range c.Processes() {
		part, becomes := c.Role(id)
		if part == "learner" && becomes == "" {
			part = "proposer"
		}
		address, silent := s.Address, false
		if i := slices.IndexFunc(s.Peers, func(p node.Peer) bool { return p.ID == id }); i >= 0 {
			address, silent = s.Peers[i].Address, s.Peers[i].Silence >= silentTime
		}
		lines = append(lines, line(part, id, address, s.Process, s.Links, silent))
	}
	if len(c.Retired) > 0 {
		lines = append(lines, "retired "+strings.ReplaceAll(ids(c.Retired), " ", ","))
	}
	return lines
}
