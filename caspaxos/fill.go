package caspaxos

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
)

// filler copies the states that this acceptor has missed, its holes, from the other acceptors. A sweep takes
// one of them after the other as its source, and has one request in flight:
//
//	Compare → Sums   which groups of keys differ
//	Differ  → Page   the keys and rounds of the buckets that differ in one group
//	Fetch   → Page   the states that are newer than those here
//
// A state is taken like an accept that arrives late, so two rules hold for it:
//
//   - It must not be below the promise of the copy. Such a key is rewritten in a higher round instead.
//   - It must not be from before a collection. All acceptors have a tombstone before the first removes it.
//     So an answer is safe if its Fetch was sent after the last removal of the key here.
type filler struct {
	part   *CASPaxos
	cancel func() // Ends the one timer.

	sweep   uint64       // The number of the sweep, 0 between two.
	tried   []process.ID // This process, and the sources of the sweep so far,
	matched []process.ID // and those of them that have left no hole.
	calls   int          // How often the others were asked to Compare.
	grace   int          // How many sources were given up since the last sweep that left no hole.

	source  process.ID // 0 for none.
	sums    []uint64   // Of its groups.
	from    Place      // Where its next page of keys begins.
	wanted  []Record   // Those of its last page that are still to be fetched.
	left    bool       // A hole was left to a rewrite.
	poll    *poll
	number  uint64 // Of the request in flight.
	storing bool   // The next request waits until the states of the last one are durable.

	rewriting int // Rewrites in flight.
	whole     bool
	filled    uint64
}

const (
	// callsMost is how often a sweep asks acceptors that do not answer. They share one Limits.Fill.
	callsMost = 10
	// pausesPerFill makes the pause between two requests from Limits.Fill: 10 ms by default.
	pausesPerFill = 1000
	// fetchMost is how many keys a Fetch names at most.
	fetchMost = 256
)

// Filling says how far an acceptor is in filling its holes, the states that it has missed.
type Filling struct {
	// Whole says that the last sweep has copied all that a prepare quorum holds, and that no hole was found
	// since. The acceptor then has every change that was acknowledged before that sweep began.
	Whole bool
	// Source is the acceptor that it compares its copies with now, 0 for none. Percent of the keys are done.
	Source  process.ID
	Percent int
	// Filled counts the states that this incarnation has copied.
	Filled uint64
}

// Filling is how far this process is. Ok is false if it fills nothing: it is no acceptor, has no stable
// storage, or Limits.Fill is 0.
func (p *CASPaxos) Filling() (now Filling, ok bool) {
	f := &p.filler
	return Filling{f.whole, f.source, int(f.from.At * 100 / Positions), f.filled}, f.runs()
}

func (f *filler) runs() bool {
	p := f.part
	return p.parts.Limits.Fill > 0 && p.parts.Cells != nil && has(p.acceptors, p.self)
}

// start gives up the sweep, if there is one, and begins another soon. A learner has the puller instead.
func (f *filler) start() {
	f.stop()
	f.sweep = 0
	if p := f.part; !f.runs() || p.standing.Configuration.learner(p.self) != 0 {
		f.whole = false
		return
	}
	f.after(f.part.parts.Limits.Fill/callsMost, f.begin)
}

// stop ends the timer, and the work with the source.
func (f *filler) stop() {
	f.answered()
	f.source, f.sums, f.from, f.wanted, f.left, f.storing = 0, nil, Place{}, nil, false, false
}

// answered ends the request in flight, and the timer.
func (f *filler) answered() {
	if f.cancel != nil {
		f.cancel()
	}
	f.poll.end()
	f.cancel, f.poll, f.number = nil, nil, 0
}

func (f *filler) after(d time.Duration, fire func()) { f.cancel = f.part.parts.Clock.After(d, fire) }

// begin begins a sweep.
func (f *filler) begin() {
	p := f.part
	f.sweep, f.tried, f.matched, f.calls = p.number(), []process.ID{p.self}, []process.ID{p.self}, 0
	f.call()
}

// call asks for the next source, or ends the sweep. Compare is not s-sent: earlier builds do not know it.
func (f *filler) call() {
	p := f.part
	f.stop()
	config, every := &p.standing.Configuration, p.parts.Limits.Fill
	enough, others := config.Prepare.Enough(f.matched), lacking(p.acceptors, f.tried)
	switch {
	case len(others) > 0 && f.calls < callsMost:
		f.whole = f.whole || enough
		f.calls++
		for _, q := range others {
			p.parts.Net.Send(q, Compare{f.sweep, config.Epoch})
		}
		f.after(every/callsMost, f.call)
	case enough:
		f.sweep, f.whole, f.grace = 0, true, 0
		f.after(every, f.begin)
	default:
		f.whole = false
		f.start()
	}
}

// onSums makes the first acceptor that answers the source.
func (f *filler) onSums(from process.ID, m Sums) {
	if f.sweep == 0 || m.Number != f.sweep || f.source != 0 || has(f.tried, from) || len(m.Of) != groups {
		return
	}
	f.answered()
	f.source, f.sums, f.from, f.calls = from, m.Of, first(), 0
	f.tried = append(f.tried, from)
	f.step()
}

// step sends the next request to the source, or goes on to another source.
func (f *filler) step() {
	p := f.part
	f.answered()
	f.wanted = slices.DeleteFunc(f.wanted, func(r Record) bool { return !f.takes(r) })
	for n := f.from.At / groupSpan; len(f.wanted) == 0 && n < groups && p.table.sum(n) == f.sums[n]; n++ {
		f.from = Place{At: (n + 1) * groupSpan, Whole: true}
	}
	epoch := p.standing.Configuration.Epoch
	switch {
	case len(f.wanted) > 0:
		var keys []string
		for size := 0; len(keys) < min(len(f.wanted), fetchMost) && size < p.parts.Limits.Page; {
			keys = append(keys, f.wanted[len(keys)].Key)
			size += len(keys[len(keys)-1])
		}
		f.whole, f.number = false, p.number()
		f.ask(Fetch{f.number, epoch, keys})
	case !f.from.End():
		f.number = p.number()
		f.ask(Differ{f.number, epoch, f.from, p.table.sums(f.from.At / groupSpan)})
	case f.left:
		f.call()
	default:
		f.matched = append(f.matched, f.source)
		f.call()
	}
}

// ask sends a request. The wait for its answer grows with each failure, so that a thin link gets through.
func (f *filler) ask(m Message) {
	f.poll = ask(f.part.parts.Net, []process.ID{f.source}, m)
	f.after(f.part.parts.Limits.Fill*time.Duration(1+f.grace), f.giveUp)
}

func (f *filler) giveUp() {
	f.grace++
	f.call()
}

// onPage takes a page if it answers the request in flight, and reports whether it does.
func (f *filler) onPage(from process.ID, m Page) bool {
	if f.poll == nil || from != f.source || m.Number != f.number {
		return false
	}
	_, fetched := f.poll.message.(Fetch)
	f.answered()
	if !fetched {
		f.wanted, f.from = slices.Clone(m.Records), m.Next
		f.pause() // Accepts that are on their way arrive meanwhile.
		return true
	}
	f.wanted = f.wanted[min(len(m.Records), len(f.wanted)):]
	for _, r := range m.Records {
		if f.takes(r) {
			f.fill(r)
		}
	}
	f.storing = true
	f.part.store(f.stored) // This is durable after the copies.
	return true
}

func (f *filler) stored() {
	if f.storing {
		f.storing = false
		f.pause()
	}
}

func (f *filler) pause() { f.after(f.part.parts.Limits.Fill/pausesPerFill, f.step) }

// takes reports whether a record is to be copied. It begins the rewrite of a hole that a promise keeps open.
// A tombstone is copied only in place of a value: otherwise it could return after each collection.
func (f *filler) takes(r Record) bool {
	c := f.part.table.find(r.Key)
	if c == nil {
		c = &cell{}
	}
	if !c.written().Less(r.Written) || !r.Exists && !exists(c.value) || r.Key == configurationKey {
		return false
	}
	if r.Written.Less(c.copy().Read) {
		f.rewrite(r.Key)
		return false
	}
	return true
}

// fill copies a record. It drops the promise, which is below the record and would only take memory.
func (f *filler) fill(r Record) {
	c := f.part.table.at(r.Key)
	now := c.copy()
	now.Read = register.Round{}
	c.keep(now)
	f.part.learn(r)
	f.filled++
}

// rewrite does x → x at a key, and the next sweep checks the result. An acceptor that does not propose asks
// for a collection, which begins with that.
func (f *filler) rewrite(key string) {
	p := f.part
	f.left, f.whole = true, false
	switch c := &p.standing.Configuration; {
	case p.proposes() && f.rewriting < scanAtOnce:
		f.rewriting++
		p.change(key, bury{}, false, f)
	case !p.proposes() && len(c.Target) == 0 && len(c.Learners) == 0:
		p.parts.Net.Send(c.Proposers[p.parts.Rand.IntN(len(c.Proposers))], Collect{c.Epoch, []string{key}})
	}
}

func (f *filler) ended(Outcome) { f.rewriting-- }

// removed hears that a collection has removed a register here. If a Fetch in flight names it, the answer may
// have a state from before the deletion. So a new request replaces that one.
func (f *filler) removed(key string) {
	if f.poll == nil {
		return
	}
	if m, ok := f.poll.message.(Fetch); ok && slices.Contains(m.Keys, key) {
		f.answered()
		f.pause()
	}
}

// restarted asks a source to Compare again. Its new incarnation may be of an earlier build.
func (f *filler) restarted(q process.ID) {
	if q == f.source {
		f.tried = without(f.tried, q)
		f.call()
	}
}

// onSweep is Receive for the messages of sweeps.
func (p *CASPaxos) onSweep(from process.ID, m Message) (accepted bool) {
	switch m := m.(type) {
	case Compare:
		p.onCompare(from, m)
	case Sums:
		p.filler.onSums(from, m)
	case Differ:
		return p.onDiffer(from, m)
	case Fetch:
		return p.onFetch(from, m)
	}
	return true
}

// serves reports whether this process answers a request for its copies now.
func (p *CASPaxos) serves(from process.ID, epoch uint64) bool {
	return p.parts.Cells != nil && !p.full(from) && !p.differs(from, epoch) && p.votes()
}

// onCompare answers with the sums of all groups.
func (p *CASPaxos) onCompare(from process.ID, m Compare) {
	if !p.serves(from, m.Epoch) {
		return
	}
	sums := make([]uint64, groups)
	for n := range sums {
		sums[n] = p.table.sum(uint64(n))
	}
	p.parts.Net.Send(from, Sums{m.Number, sums})
}

// onDiffer answers with a page of the keys whose buckets have other sums here.
func (p *CASPaxos) onDiffer(from process.ID, m Differ) (accepted bool) {
	if accepted = p.serves(from, m.Epoch); accepted && !m.From.End() && len(m.Sums) == groupSize {
		records, next := p.table.differing(m.From, m.Sums, p.parts.Limits.Page)
		p.parts.Net.SSend(from, Page{Number: m.Number, Records: records, Next: next})
	}
	return accepted
}

// onFetch answers with a record for each of the first keys, as many as fit into a page.
func (p *CASPaxos) onFetch(from process.ID, m Fetch) (accepted bool) {
	if !p.serves(from, m.Epoch) {
		return false
	}
	var records []Record
	for size := 0; len(records) < len(m.Keys) && size < p.parts.Limits.Page; {
		r := Record{Key: m.Keys[len(records)]}
		if c := p.table.find(r.Key); c != nil {
			r = c.record(false)
		}
		records = append(records, r)
		size += recordBytes + len(r.Key) + len(r.Value)
	}
	p.parts.Net.SSend(from, Page{Number: m.Number, Records: records})
	return true
}
