package node

import (
	"encoding/json"
	"fmt"

	"github.com/sirupsen/logrus"

	"paxon/caspaxos"
	"paxon/internal/lasting"
	"paxon/node/link"
	"paxon/process"
)

// Two founders of Registers tell each other their quorums in a greeting. They refuse each other if a quorum
// of one misses a quorum of the other. Any other difference gets a warning: a founder may list a future
// member.

// toldQuorums is the JSON in link.Introduction.Quorums.
type toldQuorums struct {
	Founders        []process.ID
	Prepare, Accept caspaxos.Quorums
}

// maxToldQuorums is the room for them in a greeting, in bytes. Only long lists of sets exceed it.
const maxToldQuorums = 2 << 10

// tellQuorums returns the text for a greeting. It is empty unless this process is a founder with stable
// storage, and knows of no change of members.
func (r *Registers) tellQuorums(c caspaxos.Configuration) string {
	if !r.keeps || !foundedBy(c, r.id) {
		return ""
	}
	text, err := json.Marshal(toldQuorums{c.Proposers, c.Prepare, c.Accept})
	if err != nil || len(text) > maxToldQuorums {
		return ""
	}
	return string(text)
}

const otherQuorums = `has other founders or quorums: see "The founders are fixed" in docs/caspaxos.md`

// judgeQuorums returns why a peer is refused for its quorums, or nil.
func (r *Registers) judgeQuorums(p process.ID, i link.Introduction) error {
	own, board := *r.newest(), r.services.Warnings
	board.SetFor(lasting.Quorums, p.String(), "")
	if i.Quorums == "" || !foundedBy(own, r.id) {
		return nil
	}
	theirs, err := parseQuorums(i.Quorums)
	if err != nil {
		return fmt.Errorf("node: the quorums in the greeting of %v: %w", p, err)
	}
	difference := &MembersError{
		Process: r.id, Peer: p, Members: foundingText(own), Came: foundingText(theirs),
	}
	if difference.Members == difference.Came {
		return nil
	}
	_, _, missesTheirs := caspaxos.Disjoint(own.Prepare, theirs.Accept)
	_, _, missesOwn := caspaxos.Disjoint(theirs.Prepare, own.Accept)
	// Earlier builds have let such founders vote together, and an upgrade must not part them. A peer that
	// has changed its settings since has not voted, so that peer refuses the link itself.
	directory, _ := r.host.Storage.Seen(p)
	established := directory != "" && r.binding.voted.Load()
	if (missesTheirs || missesOwn) && !established {
		return quorumsError{difference}
	}
	r.log.WithFields(logrus.Fields{
		"peer": p.String(), "own": difference.Members, "came": difference.Came,
	}).Warn("a peer " + otherQuorums)
	board.SetFor(lasting.Quorums, p.String(), p.String()+" "+otherQuorums)
	return nil
}

// parseQuorums returns the first configuration that a greeting tells.
func parseQuorums(text string) (caspaxos.Configuration, error) {
	var told toldQuorums
	if err := json.Unmarshal([]byte(text), &told); err != nil {
		return caspaxos.Configuration{}, err
	}
	c := caspaxos.Flexible(told.Founders, told.Prepare, told.Accept)
	return c, c.Check()
}

// quorumsError is a MembersError with the advice for Registers.
type quorumsError struct{ *MembersError }

func (e quorumsError) Error() string {
	return fmt.Sprintf("node: %v is in a cluster of %s, %v in one of %s: their quorums do not overlap: keep "+
		"all directories, give all founders the same peers, prepare and accept, and add a process by %q",
		e.Process, e.Members, e.Peer, e.Came, kvMembers)
}

func (e quorumsError) Unwrap() error { return e.MembersError }
