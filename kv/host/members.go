package host

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/link"
	"paxon/process"
)

// usageError reports wrong arguments of PAXON.MEMBERS.
type usageError struct{ Came, Expected string }

func (e *usageError) Error() string { return e.Came + ": expected " + e.Expected }

const membersUsage = "LIST, ADD ID HOST:PORT, REMOVE ID, REPLACE OLD NEW HOST:PORT, " +
	"ADD-PROPOSER ID HOST:PORT, REMOVE-PROPOSER ID, or CANCEL"

// members carries out PAXON.MEMBERS.
func (p *Process) members(ctx context.Context, args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, &usageError{"nothing", membersUsage}
	}
	if strings.EqualFold(args[0], "LIST") && len(args) == 1 {
		status, err := p.Status(ctx)
		if err != nil {
			return nil, err
		}
		return listed(status), nil
	}
	e, err := parseEdit(args, p.ID())
	if err != nil {
		return nil, err
	}
	if strings.EqualFold(args[0], "REPLACE") {
		c, err := p.Configuration(ctx)
		if err != nil {
			return nil, err
		}
		if onlyProposes(c, e.Remove[0]) {
			return nil, &usageError{
				"process " + args[1] + ", which has no copies to replace",
				"ADD-PROPOSER " + args[2] + " " + args[3] + ", and REMOVE " + args[1],
			}
		}
	}
	c, err := p.Edit(ctx, e)
	switch {
	case err == nil:
		return []string{
			fmt.Sprintf("epoch %d", c.Epoch), "target " + ids(c.Target), "proposers " + ids(c.Proposers),
		}, nil
	case ctx.Err() != nil && !errors.Is(err, node.ErrReconfiguring): // The change continues.
		return nil, &unfinishedError{Command: strings.Join(args, " "), Err: err}
	}
	return nil, err
}

// parseEdit returns the edit for a command at the process self. It names only the processes that the command
// names, because this process may have outdated knowledge of the others.
func parseEdit(args []string, self process.ID) (e node.Edit, err error) {
	var added, removed []process.ID
	switch action := strings.ToUpper(args[0]); {
	case action == "ADD" && len(args) == 3:
		e.Addresses, added, err = place(args[1], args[2])
		e.Add = added
	case action == "REMOVE" && len(args) == 2:
		removed, err = another(args[1], self)
		e.Remove = removed
	case action == "REPLACE" && len(args) == 4:
		if removed, err = another(args[1], self); err == nil {
			e.Addresses, added, err = place(args[2], args[3])
		}
		e.Add, e.Remove = added, removed
	case action == "ADD-PROPOSER" && len(args) == 3:
		e.Addresses, added, err = place(args[1], args[2])
		e.Propose = added
	case action == "REMOVE-PROPOSER" && len(args) == 2:
		removed, err = another(args[1], self)
		e.Abstain = removed
	case action == "CANCEL" && len(args) == 1:
		e.Cancel = true
	default:
		err = &usageError{strings.Join(args, " "), membersUsage}
	}
	return e, err
}

// onlyProposes reports whether a process proposes, and neither has copies nor will get them.
func onlyProposes(c caspaxos.Configuration, id process.ID) bool {
	return part(c, id) == "proposer" && !slices.Contains(c.Target, id)
}

// unfinishedError reports that a change of the membership has begun, and was not in force when the time
// for the command ended.
type unfinishedError struct {
	Command string
	Err     error
}

func (e *unfinishedError) Error() string {
	return fmt.Sprintf("%s goes on: %v: expected a majority of the acceptors to be up: ask again to wait "+
		"for it", e.Command, e.Err)
}

// Unwrap returns the error that ended the wait.
func (e *unfinishedError) Unwrap() error { return e.Err }

// listed returns the answer to LIST: "epoch N", "target IDS", and a line for each process. The line has the
// process's part, id and address, and its state: here, connected, silent or unreachable.
//
// While this process drives a change, "phase P" stands before the processes (caspaxos.MembershipPhase).
// While it rewrites all values, "rewritten N of M" follows.
func listed(s node.RegistersStatus) []string {
	c := s.Configuration
	lines := []string{
		fmt.Sprintf("epoch %d", c.Epoch), "target " + ids(c.Target),
	}
	if s.Phase != caspaxos.PhaseIdle {
		lines = append(lines, "phase "+s.Phase.String())
	}
	if s.Scanned > 0 {
		lines = append(lines, fmt.Sprintf("rewritten %d of %d", s.Scanned, max(s.Scanned, s.Copies)))
	}
	for _, id := range slices.Sorted(maps.Keys(s.Addresses)) {
		lines = append(lines, line(part(c, id), id, s.Addresses[id], s.Process, s.Links, s.Silent[id] > 0))
	}
	return lines
}

// line describes a process in the answer to LIST, as the process self sees it.
func line(part string, id process.ID, address string, self process.ID, links link.Stats, silent bool) string {
	state := "unreachable"
	switch {
	case id == self:
		state = "here"
	case links.Peers[id].Connected && silent:
		state = "silent"
	case links.Peers[id].Connected:
		state = "connected"
	}
	return fmt.Sprintf("%s %d %s %s", part, id, address, state)
}

// part names what a process does in a configuration. A member keeps copies and proposes. An acceptor only
// keeps copies, and a proposer only proposes. A learner copies the keys to become a member.
func part(c caspaxos.Configuration, id process.ID) string {
	accepts, proposes := slices.Contains(c.Acceptors(), id), slices.Contains(c.Proposers, id)
	switch {
	case accepts && proposes:
		return "member"
	case accepts:
		return "acceptor"
	case proposes:
		return "proposer"
	case slices.Contains(c.Members(), id):
		return "learner"
	default:
		return "none"
	}
}

// ids returns the numbers of processes, separated by spaces.
func ids(of []process.ID) string {
	var b strings.Builder
	for i, id := range of {
		if i > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(strconv.FormatUint(uint64(id), 10))
	}
	return b.String()
}

func parseID(s string) (process.ID, error) {
	id, err := strconv.ParseUint(s, 10, 32)
	if err != nil || id == 0 || id > node.MaxID {
		return 0, &usageError{
			fmt.Sprintf("process %q", s), fmt.Sprintf("a number from 1 to %d", node.MaxID),
		}
	}
	return process.ID(id), nil
}

// place parses a process and its address.
func place(id, address string) (map[process.ID]string, []process.ID, error) {
	added, err := parseID(id)
	return map[process.ID]string{added: address}, []process.ID{added}, err
}

// another parses a process to remove. It must not be this process, because a process that stays must
// drive the last step of the change.
func another(id string, self process.ID) ([]process.ID, error) {
	removed, err := parseID(id)
	if err == nil && removed == self {
		err = &usageError{
			fmt.Sprintf("process %d, which is asked itself", removed), "that one that stays is asked",
		}
	}
	return []process.ID{removed}, err
}
