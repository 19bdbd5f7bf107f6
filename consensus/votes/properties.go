package votes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
)

// The names of the properties: see the package comment.
const (
	Learned = "V1 Learned"
	OneVote = "V2 One vote"
	Bound   = "V3 Bound"
)

// The verbs of facts.
const (
	casts  = "votes"
	learns = "learns"
)

// ballot is a value in a round. A learner that decides by reference has no value.
type ballot struct {
	round register.Round
	value string
}

// named is the value as an argument of a violation.
func (b ballot) named() any {
	if b.value == "" {
		return "the value"
	}
	return register.Value(b.value)
}

// fact says that a process casts or learns a ballot.
type fact struct {
	verb     string
	instance register.Instance
	ballot   ballot
	quorums  string // The text of the system.
	members  string // One rune for each acceptor.
	bound    bool   // V3 applies.
}

func (c Config) note(verb string, m Vote) {
	if c.Witness == nil {
		return
	}
	var members []rune
	for _, a := range c.Acceptors(m.Instance) {
		members = append(members, rune(a))
	}
	b := ballot{m.Round, string(m.Value)}
	c.Witness(fact{verb, m.Instance, b, c.Quorums.String(), string(members), c.bound})
}

func (f fact) String() string { return fmt.Sprintf("%s(L%d,%v)", f.verb, f.instance, f.ballot.round) }

func (fact) Judge() process.Judge { return &judge{map[register.Instance]cast{}} }

// judge checks V1 to V3. It sees every vote that is sent, and counts without a Learner or a Poll.
type judge struct{ instances map[register.Instance]cast }

// cast has the voters of each ballot of an instance.
type cast map[ballot]map[process.ID]bool

func (*judge) Checks(process.Fact) []string { return []string{Learned, OneVote, Bound} }

func (j *judge) See(p process.ID, seen process.Fact, fail func(property, format string, args ...any)) {
	f, _ := seen.(fact)
	l, b := f.instance, f.ballot
	if j.instances[l] == nil {
		j.instances[l] = cast{}
	}
	all := j.instances[l]
	if f.verb == learns {
		if !slices.ContainsFunc(all.ballots(), func(o ballot) bool {
			return o.round == b.round && (b.value == "" || o == b) && f.chosen(o, all)
		}) {
			fail(Learned, "L%d: %v learns %v of round %v, but no %v quorum has voted for it",
				l, p, b.named(), b.round, phase(b.round))
		}
		return
	}
	if all[b] == nil {
		all[b] = map[process.ID]bool{}
	}
	all[b][p] = true
	for _, o := range all.ballots() {
		low, high := o, b
		if b.round.Less(o.round) {
			low, high = b, o
		}
		switch {
		case o.value == b.value:
		case o.round == b.round && all[o][p]:
			fail(OneVote, "L%d: %v votes for %v in round %v, but it has voted for %v there",
				l, p, b.named(), b.round, o.named())
		case o.round != b.round && f.bound && f.chosen(low, all):
			fail(Bound, "L%d: a quorum has voted for %v in round %v, but round %v has a vote for %v",
				l, low.named(), low.round, high.round, high.named())
		}
	}
}

func (c cast) ballots() []ballot {
	return slices.SortedFunc(maps.Keys(c), func(a, b ballot) int {
		return cmp.Or(a.round.Compare(b.round), cmp.Compare(a.value, b.value))
	})
}

// chosen reports whether the voters of a ballot are a quorum of its round.
func (f fact) chosen(b ballot, all cast) bool {
	system, err := quorum.Parse(f.quorums)
	if err != nil {
		panic("votes: " + err.Error())
	}
	var members []process.ID
	for _, a := range f.members {
		members = append(members, process.ID(a))
	}
	return system.Enough(phase(b.round), members, slices.Sorted(maps.Keys(all[b])))
}
