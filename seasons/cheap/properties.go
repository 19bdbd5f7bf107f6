package cheap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/spare"
	"paxon/tob"
)

// The names of the properties.
const (
	Idle       = "CP1 Idle"
	Succession = "CP2 Succession"
)

// watch shows the witness the facts of CP1 and CP2. It adds nothing on real hosts. It must be applied after
// package spare, so that it sees the requests that really leave.
func watch(regular seasons.Variant) seasons.Variant {
	v := regular
	v.Properties = append(slices.Clip(v.Properties), Idle, Succession)
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		switch {
		case h.Witness == nil:
		case Auxiliary(net.Self()):
			return watchedCopies{regular.Registers(h, net, c), h.Witness}
		default:
			doubts := func(m register.Message) []process.ID { return spare.Doubts(h, m) }
			net = watchedRequests{net, h.Witness, doubts}
		}
		return regular.Registers(h, net, c)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if h.Witness == nil {
			return regular.Broadcast(h, parts)
		}
		if Auxiliary(h.Net.Self()) && h.Store != nil {
			h.Store = watchedStore{h.Store, h.Witness}
		}
		t := regular.Broadcast(h, parts)
		if c := t.Configurations; !Auxiliary(h.Net.Self()) {
			note := func() { h.Witness.Note(knowing(c.Latest())) }
			c.Subscribe(note)
			note()
		}
		return t
	}
	return v
}

type watchedRequests struct {
	retransmit.Net[register.Message]
	witness process.Witness
	doubts  func(m register.Message) []process.ID
}

func (n watchedRequests) SSend(to process.ID, m register.Message) retransmit.Ticket {
	if l := requested(m); l != 0 && Auxiliary(to) {
		main := func(p process.ID) bool { return !Auxiliary(p) }
		n.witness.Note(wakes{to, l, slices.ContainsFunc(n.doubts(m), main)})
	}
	return n.Net.SSend(to, m)
}

// requested is the instance of a READ or WRITE, and 0 for an answer.
func requested(m register.Message) register.Instance {
	switch m := m.(type) {
	case register.Read:
		return m.Instance
	case register.Write:
		return m.Instance
	}
	return 0
}

type watchedCopies struct {
	register.Array
	witness process.Witness
}

func (c watchedCopies) Receive(from process.ID, m register.Message) bool {
	if l := requested(m); l != 0 {
		c.witness.Note(serves(l))
	}
	return c.Array.Receive(from, m)
}

type watchedStore struct {
	process.Store
	witness process.Witness
}

func (s watchedStore) Put(space process.Space, key uint64, r process.Record, done func()) {
	c, _ := r.(tob.Checkpoint)
	s.Store.Put(space, key, r, func() {
		s.witness.Note(stores{c.Next, fmt.Sprint(c.Clients)})
		done()
	})
}

// wakes is the fact that a proposer sends a READ or WRITE to an auxiliary.
type wakes struct {
	auxiliary process.ID
	instance  register.Instance
	doubts    bool // A main process is late or suspected.
}

// serves is the fact that an auxiliary gets a READ or WRITE of an instance.
type serves register.Instance

// stores is the fact that the floor of an auxiliary has become durable.
type stores struct {
	floor          register.Instance
	configurations string
}

func (f wakes) String() string  { return fmt.Sprintf("wakes(%v,L%d)", f.auxiliary, f.instance) }
func (f serves) String() string { return fmt.Sprintf("serves(L%d)", f) }
func (f stores) String() string { return fmt.Sprintf("floor(L%d)", f.floor) }

func (wakes) Judge() process.Judge  { return idleness{} }
func (serves) Judge() process.Judge { return idleness{} }
func (stores) Judge() process.Judge { return idleness{} }

// idleness has the work of each auxiliary.
type idleness map[process.ID]work

type work struct {
	asked register.Instance // The highest instance.
	last  stores
}

func (idleness) Checks(process.Fact) []string { return []string{Idle} }

func (j idleness) See(p process.ID, fact process.Fact, fail func(property, format string, args ...any)) {
	switch f := fact.(type) {
	case wakes:
		if !f.doubts {
			fail(Idle, "%v asks the auxiliary %v in L%d, but no main process is late or suspected",
				p, f.auxiliary, f.instance)
		}
	case serves:
		j[p] = work{max(j[p].asked, register.Instance(f)), j[p].last}
	case stores:
		w := j[p]
		reconfigured := f.configurations != cmp.Or(w.last.configurations, "[]")
		if w.asked < max(w.last.floor, 1) && !reconfigured {
			fail(Idle, "the auxiliary %v fsyncs the floor L%d, without a copy to drop or a new epoch",
				p, f.floor)
		}
		j[p] = work{w.asked, f}
	}
}

// knows is the fact that a main process has a configuration as its latest. The lists have a rune for each
// process.
type knows struct {
	epoch         uint64
	members, goal string
}

func knowing(c tob.Configuration) knows {
	text := func(list []process.ID) (s string) {
		for _, p := range list {
			s += string(rune(p))
		}
		return s
	}
	return knows{c.Epoch, text(c.Members), text(c.Goal())}
}

func ids(list string) (all []process.ID) {
	for _, r := range list {
		all = append(all, process.ID(r))
	}
	return all
}

func (f knows) String() string     { return fmt.Sprintf("knows(epoch %d,%v)", f.epoch, ids(f.members)) }
func (knows) Judge() process.Judge { return &succession{known: map[process.ID]uint64{}} }

// succession has the newest configuration, and the highest epoch that each main process has known.
type succession struct {
	newest knows
	known  map[process.ID]uint64
}

func (*succession) Checks(process.Fact) []string { return []string{Succession} }

func (j *succession) See(p process.ID, fact process.Fact, fail func(property, format string, args ...any)) {
	f, _ := fact.(knows)
	j.known[p] = max(j.known[p], f.epoch)
	before := j.newest
	if f.epoch <= before.epoch && before.members != "" || f.members == "" {
		return
	}
	if j.newest = f; before.members == "" {
		return
	}
	if !strings.ContainsAny(f.members, before.members) && f.members != before.goal {
		fail(Succession, "epoch %d has the members %v, and keeps none of %v",
			f.epoch, ids(f.members), ids(before.members))
	}
	for _, q := range ids(f.members) {
		if !strings.ContainsRune(before.members, rune(q)) && j.known[q] < before.epoch {
			fail(Succession, "epoch %d makes %v a member, which has not delivered epoch %d",
				f.epoch, q, before.epoch)
		}
	}
}
