package node

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/caspaxos"
	"paxon/internal/ids"
	"paxon/internal/lasting"
	"paxon/node/internal/greeting"
	"paxon/node/internal/host"
	"paxon/node/link"
	"paxon/process"
)

// Two processes exchange a greeting before they talk, and each may refuse the other. Registers share the
// rules for that with a Node: package dirguard and admitLater. This file has the differences. They follow
// from what a configuration of CASPaxos lacks:
//
//   - It names no directories. So greetings pass on those of the voters: see passedOn.
//   - It retires no number. So no greeting refuses a removed process, which may be added again.
//   - It names no founders, and released stores run with different Peers. So greetings compare only
//     the quorums of the first one: see judgeQuorums.

// kvMembers is the command that changes the members of Registers.
const kvMembers = "paxon kv members"

func (r registersKind) Greet(c *link.Config, rules *greeting.Rules, _ host.Plan) {
	c.Variant = r.config.variant()
	c.Features = append(c.Features, host.FeatureStreams, host.FeatureHeartbeats)
	c.Admit = func(p process.ID, i link.Introduction) error {
		return r.admitLater(p, i.Address, r.trails(i), kvMembers, r.welcome)
	}
	c.Disowned = r.disowned
	rules.Members = greeting.Rule{
		Tell: r.introduce,
		// A refused start must not remember the peers of its wrong settings.
		Judge: func(process.ID, link.Introduction) error { return r.host.Built() },
		Learn: func(_ process.ID, i link.Introduction) error { return r.learnDirectories(i) },
	}
	rules.Quorums = greeting.Rule{
		Tell:  func(_ process.ID, i *link.Introduction) { i.Quorums = r.tellQuorums(*r.newest()) },
		Judge: r.judgeQuorums,
	}
}

// introduce adds to an introduction what the newest configuration says of this process and the receiver.
func (r *Registers) introduce(to process.ID, i *link.Introduction) {
	latest := r.newest()
	i.Epoch = latest.Epoch
	i.Address = r.ownAddress(latest)
	if latest.Epoch == foundingEpoch {
		return // No newcomer exists, and the founders meet each other themselves.
	}
	named := ids.Union(latest.Members(), latest.Target)
	voters := latest.Acceptors()
	i.Directories = r.passedOn(to, named, voters)
	i.Invites = slices.Contains(named, to) && !slices.Contains(voters, to)
}

// foundingEpoch is the epoch of a process that knows of no change of members.
const foundingEpoch = 1

// ownAddress returns where a stranger can dial this process. An edit overrides the address in Peers.
func (r *Registers) ownAddress(c *caspaxos.Configuration) string {
	for _, a := range c.Addresses {
		if a.Process == r.id {
			return a.At
		}
	}
	return r.config.Peers[r.id]
}

// maxDirectory exceeds the length of a directory's name. MaxProcesses of them fit into a greeting.
const maxDirectory = 48

// passedOn returns the directories that a greeting tells a receiver. With those of the voters, it refuses an
// emptied voter that it has never met. Its own shows that the sender has met it before: see trails. Those
// of other non-voters are left out, so that an operator can still correct a wrong one.
//
// A greeting has a limited size. So it covers at most MaxProcesses of the named processes. A name that is too
// long is cut to maxDirectory bytes, and toldDirectories drops it at the receiver.
func (r *Registers) passedOn(to process.ID, named, voters []process.ID) map[process.ID]string {
	known := r.host.Guard.Directories()
	covered := named[:min(len(named), MaxProcesses)]
	passed := map[process.ID]string{}
	for _, p := range covered {
		if p == to || slices.Contains(voters, p) {
			name := known[p]
			passed[p] = name[:min(len(name), maxDirectory)]
		}
	}
	return passed
}

// toldDirectories returns those of a greeting that can be real.
func toldDirectories(i link.Introduction) map[process.ID]string {
	if len(i.Directories) > MaxProcesses {
		return nil
	}
	maps.DeleteFunc(i.Directories, func(p process.ID, name string) bool {
		return p == 0 || p > MaxID || name == "" || len(name) >= maxDirectory
	})
	return i.Directories
}

// learnDirectories stores the directories that a peer passes on, as if this process had met them. A directory
// that is known already stays, even if the peer tells another.
func (r *Registers) learnDirectories(i link.Introduction) error {
	for p, directory := range toldDirectories(i) {
		known, _ := r.host.Storage.Seen(p)
		if p == r.id || known != "" {
			continue
		}
		if _, err := r.host.Storage.Recognize(p, directory); err != nil {
			return err
		}
	}
	return nil
}

// disowned lets the guard decide whether a refusal of its directory stops this process. The refusal of a peer
// that has left does not count, because its address may now belong to a second cluster.
func (r *Registers) disowned(refusal *link.RefusedError) {
	r.inbox.Post(func() {
		if r.host.Peers()[refusal.Peer].Left {
			return
		}
		hasData := r.loop.parts.Copies() > 0
		r.host.Guard.HandleRefusal(refusal, hasData)
	})
}

// trails reports whether a stranger knows a later configuration of this very cluster. A later epoch alone
// does not show that: the stranger may be left over from an earlier cluster of the same name, and the parts
// would take over its configuration. So one of two signs is needed as well:
//
//   - This process waits to be added, and the stranger's configuration names it without a vote.
//   - The stranger tells a directory that this process knows, its own or that of a peer.
//
// An emptied voter that has met no peer sees neither sign. It has a vote, and its directory is new.
func (r *Registers) trails(i link.Introduction) bool {
	epoch := r.newest().Epoch
	if i.Epoch <= epoch {
		return false
	}
	waitsToBeAdded := r.config.Join && epoch == foundingEpoch
	invited := waitsToBeAdded && i.Invites
	return invited || r.sharesDirectory(i)
}

// sharesDirectory reports whether a greeting tells the same directory of some process as this one knows.
func (r *Registers) sharesDirectory(i link.Introduction) bool {
	told := toldDirectories(i)
	for p, directory := range r.host.Guard.Directories() {
		if told[p] == directory {
			return true
		}
	}
	return false
}

func (r *Registers) welcome(p process.ID, address string) {
	r.loop.book[p] = cmp.Or(r.loop.book[p], r.config.Addresses[p], address)
	r.loop.Network.Add(p)
	r.host.Links.Add(p, r.loop.book[p])
}

// newest returns the newest configuration to a greeting, once the stored one is read.
func (r *Registers) newest() *caspaxos.Configuration {
	_ = r.host.Built() // The links close after a failure.
	return r.latest.Load()
}

// unearned says why this process refuses the vote of an epoch, and what to do. The advice is not to bring
// the lost directory back, because a peer that has met this one refuses any other.
func (r *Registers) unearned(epoch uint64) error {
	return stalled("%v does not vote: epoch %d makes it a voter, but its directory %s has "+
		"not finished the copy of the registers: expected the directory on which it was added: start all "+
		"other members, and %s; if they are no quorum without it, restore a backup as a new cluster",
		r.id, epoch, r.config.Dir, replaceBy(kvMembers, r.id))
}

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
