package coordinator

import (
	"maps"
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// Mistake is what the design does wrong.
type Mistake int

// The mistakes.
const (
	None     Mistake = iota
	LateAck          // A coordinator counts an ack of its earlier round. That harms five processes.
	OldStamp         // A process keeps its old stamp if it holds the proposed value already.
)

type kind string

// The kinds of messages.
const (
	wake     kind = "wake"     // To the coordinator: begin this round, with this value if none is stamped.
	newRound kind = "newRound" // From it: join this round.
	estimate kind = "estimate" // To it: my value and stamp, once the round is durable.
	proposal kind = "proposal" // From it: adopt this value.
	ack      kind = "ack"      // To it, once the value is durable.
	later    kind = "later"    // To the sender of a request: I am in this later round.
	decide   kind = "decide"   // To any process: this value is decided.
)

type message struct {
	Kind     kind
	Instance register.Instance
	Round    uint64
	Stamp    uint64
	Value    register.Value
}

func (m message) Bound() (register.Instance, uint64) { return m.Instance, m.Round }

// record is the durable state of an instance. Stamp is the round in which the process has adopted Value.
type record struct {
	Round, Stamp uint64
	Value        register.Value
}

// mostWaiting is how many messages may wait for the disk.
const mostWaiting = 1000

// part is the consensus of all instances at one process.
type part struct {
	mistake   Mistake
	host      seasons.Host
	net       retransmit.Net[message]
	out       process.Outbox[message]
	disk      process.Disk[record]
	config    register.Config
	instances map[register.Instance]*instance
	next      register.Instance // Those below are settled.
	highest   register.Instance
}

// Variant is the design with a mistake.
func Variant(mistake Mistake) seasons.Variant {
	v, err := seasons.Compose(seasons.Season{
		Name: "rotating", Assumes: "that suspicions end", Layer: -1,
		Takes: []seasons.Claim{seasons.Acceptors},
		Needs: []seasons.Claim{seasons.StableStorage, seasons.MajorityQuorums},
		Apply: mistake.apply,
	})
	if err != nil {
		panic("coordinator: " + err.Error())
	}
	return v
}

func (m Mistake) apply(v seasons.Variant) seasons.Variant {
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[message]{
		Name: "rotating", Messages: []message{{}}, Records: []process.Record{record{}}, New: restore,
	})
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.NoRounds, seasons.AnyCopies)
	v.Asymmetric = true
	v.Consensus = func(h seasons.Host, _ register.Array, c register.Config) consensus.Array {
		p := seasons.Meet[part](h)
		p.config, p.mistake = c, m
		return array{p}
	}
	return v
}

func restore(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
	p := seasons.Meet[part](h)
	p.host, p.net, p.out.Net, p.next = h, net, net, 1
	p.disk = process.DiskOf[record](h.Store, 0)
	p.instances = map[register.Instance]*instance{}
	for key, r := range p.disk.Stored {
		p.at(register.Instance(key)).record = r
	}
	return p
}

func (p *part) at(l register.Instance) *instance {
	if p.instances[l] == nil {
		p.instances[l] = &instance{p: p, l: l}
		p.highest = max(p.highest, l)
	}
	return p.instances[l]
}

func (p *part) Restarted(process.ID) {}

func (p *part) Receive(from process.ID, m message) bool {
	switch {
	case m.Instance < p.next: // A settled instance gives no answer.
	case m.Instance >= p.next+register.Instance(p.config.Ahead) || p.out.Len() > mostWaiting:
		return false
	default:
		p.at(m.Instance).receive(from, m)
	}
	return true
}

// array is the part as a consensus.Array. It uses no registers.
type array struct{ p *part }

func (a array) At(l register.Instance) consensus.Consensus { return a.p.at(l) }
func (a array) Permitted(register.Instance) bool           { return false }
func (a array) Highest() register.Instance                 { return a.p.highest }
func (a array) Receive(process.ID, register.Message) bool  { return true }
func (a array) Restarted(process.ID)                       {}

func (a array) Accepted(l register.Instance, _ register.Round) (register.Value, bool) {
	i := a.p.instances[l]
	if i == nil || i.decision == nil {
		return nil, false
	}
	return i.decision, true
}

func (a array) Settle(next register.Instance) {
	for _, l := range slices.Sorted(maps.Keys(a.p.instances)) {
		if l < next {
			a.p.instances[l].Cancel()
		}
	}
	a.p.next = max(a.p.next, next)
}

func (a array) Forget(below register.Instance) {
	a.Settle(below)
	maps.DeleteFunc(a.p.instances, func(l register.Instance, _ *instance) bool { return l < below })
	a.p.disk.Forget(uint64(below))
}
