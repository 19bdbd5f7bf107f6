package sim

import (
	"reflect"
	"slices"
	"time"

	"paxon/process"
)

// Aiming says which runs aim faults at recoveries. Such a run cuts a process off just when it begins to lead,
// or is the first to know a decision. It also restarts processes then, and at rare types of message or
// record. It has only the kinds of fault of Config.Faults, and up to twice Config.Broadcasts.
type Aiming string

// The choices. The empty one is AimNone. A steady run of ThinLinks is never aimed.
const (
	AimNone Aiming = "none"
	AimAll  Aiming = "all"
	// AimSome aims the seeds that leave 1 or 4 when divided by 5. It leaves out the runs with edits,
	// because few edits end in an aimed run.
	AimSome Aiming = "some"
)

// Aimed reports whether Config.Aim chooses a seed.
func (c Config) Aimed(seed uint64) bool {
	return c.Aim == AimAll || c.Aim == AimSome && !c.Edited(seed) && (seed%5 == 1 || seed%5 == 4)
}

// aimer is an aiming, as a World has it. A program without random runs then links none of their code, which
// keeps the teaching page small.
type aimer interface {
	stored(p process.ID, record process.Record, takes time.Duration)
	observe(o Observation)
}

// aiming is the part of a run that aims. It knows no protocol: it sees the types of messages and records, who
// leads, and who decides. It has a random source of its own.
type aiming struct {
	*runner
	dice

	// A run keeps to one way of striking, because a bug of recovery often needs the same fault several times.
	atLead, atDecision strike
	blows              []func(c cue) // One of them follows a cue.
	pace               time.Duration // A type that has not occurred for so long is rare.
	length             time.Duration // Of a cut or a stall, at most.
	echo               time.Duration // A copy of a message comes within it. It is 0 in a run without those.
	late               bool          // Some of the messages in flight may escape a cut.
	wipes              bool          // Its crashes lose all operations in flight.

	types   map[any]*watched // By reflect.Type.
	leads   map[process.ID]bool
	decided map[any]bool // Instances, and stable messages.
	apart   []process.ID // The processes that are cut off.
	mend    func()       // Ends their cut.
	spare   int          // Further broadcasts.
	wiping  bool         // A process crashes right now, and loses all.
}

// strike is what happens to a process that knows what no other one does. It is cut off, so that the others
// must recover without it.
type strike struct {
	thirds       int  // How often.
	self, others bool // Who restarts as well.
}

// watched is a type of message or record.
type watched struct {
	last         time.Duration // When it occurred.
	cues, echoes bool
}

// cue is a message on its way, or a record on its way to the disk. From and to are the same for a record.
type cue struct {
	from, to process.ID
	takes    time.Duration
}

// instant is less than nearly all messages and operations take. A fault follows its cause by a random part of
// it, so that it shares its time with no other event. A replay would not keep the order of the two.
const instant = 10 * time.Microsecond

// drawAim makes a run an aimed one, if its seed says so.
func (r *runner) drawAim(seed uint64) {
	c := &r.config
	if !c.Aimed(seed) || r.steady {
		return
	}
	a := &aiming{
		runner: r, draws: rng(seed, 19), spare: c.Broadcasts, mend: func() {},
		types: map[any]*watched{}, leads: map[process.ID]bool{}, decided: map[any]bool{},
	}
	r.aim = a
	a.atLead = strike{thirds: a.draws.IntN(3), self: a.oneIn(4), others: a.oneIn(2)}
	a.atDecision = strike{thirds: 1 + a.draws.IntN(3), self: a.oneIn(2), others: a.oneIn(3)}
	a.pace, a.length = 20*time.Millisecond<<a.draws.IntN(4), 40*time.Millisecond<<a.draws.IntN(3)
	a.late, a.wipes = a.oneIn(2), a.oneIn(2)
	for _, blow := range []func(cue){a.restartSender, a.restartReceiver, a.stallReceiver, a.isolateSender} {
		if a.oneIn(2) {
			a.blows = append(a.blows, blow)
		}
	}
	if c.Faults.Old && r.thin == nil && a.oneIn(2) {
		a.echo = a.length >> (3 * a.draws.IntN(2))
	}
	if !a.oneIn(3) { // More recoveries fit into a run with good links.
		r.faults.loss, r.faults.latency = 0, time.Millisecond
	}
}

// soon does something within an instant after a delay, unless the faults have healed by then.
func (a *aiming) soon(after time.Duration, do func()) { a.unlessHealed(after+a.upTo(instant), do) }

// sent sees a message before the faults heal. It returns its arrivals, perhaps with one more.
func (a *aiming) sent(from, to process.ID, m process.Message, arrivals []time.Duration) []time.Duration {
	if a == nil || m == nil || len(arrivals) == 0 {
		return arrivals
	}
	t := a.typeOf(m)
	if t.echoes {
		arrivals = append(arrivals, a.upTo(a.echo))
	}
	a.see(t, cue{from, to, arrivals[len(arrivals)-1]})
	return arrivals
}

// stored sees a record that will be durable after some time.
func (a *aiming) stored(p process.ID, record process.Record, takes time.Duration) {
	if !a.healed {
		a.see(a.typeOf(record), cue{p, p, takes})
	}
}

func (a *aiming) typeOf(v any) *watched {
	t := a.types[reflect.TypeOf(v)]
	if t == nil {
		t = &watched{last: -a.pace, cues: len(a.blows) > 0 && a.oneIn(2), echoes: a.echo > 0 && a.oneIn(3)}
		a.types[reflect.TypeOf(v)] = t
	}
	return t
}

// see strikes at the first act of a new leader. It also deals a blow, with odds that grow with the time since
// the type last occurred. So heartbeats get no more blows than the messages of an election.
func (a *aiming) see(t *watched, c cue) {
	leads := a.world.Host(c.from).elects() == c.from
	if leads && !a.leads[c.from] {
		a.strike(c.from, a.atLead)
	}
	gap := a.world.now - t.last
	a.leads[c.from], t.last = leads, a.world.now
	if t.cues && a.upTo(a.pace) <= gap && a.oneIn(2) {
		a.blows[a.draws.IntN(len(a.blows))](c)
	}
}

// observe strikes at the first process that decides an instance, or at which a message is stable.
func (a *aiming) observe(o Observation) {
	if a.healed {
		return
	}
	var what any
	noted, _ := o.Of.(Noted)
	if m, is := noted.Fact.(stable); is {
		what = m
	} else if o.decides() {
		what = o.Instance
	}
	if what != nil && !a.decided[what] {
		a.decided[what] = true
		a.strike(o.Process, a.atDecision)
	}
}

// strike cuts a process off, and gives it and the others something to disagree about.
func (a *aiming) strike(p process.ID, s strike) {
	if a.draws.IntN(3) >= s.thirds || slices.Contains(a.apart, p) {
		return
	}
	a.isolate(p, 0)
	for _, q := range a.present() {
		if q == p && s.self || q != p && s.others {
			a.restart(q, instant, a.upTo(time.Millisecond))
		}
	}
	if a.spare >= 2 {
		a.spare -= 2
		a.soon(time.Millisecond+2*instant, func() { a.broadcastAt(p) })
		a.soon(a.upTo(a.length/2), a.broadcast)
	}
}

// isolate cuts a minority with p off after a delay, in both directions or only outwards. It ends the cut
// before, so the next recovery has another quorum, and meets what the last one has missed.
func (a *aiming) isolate(p process.ID, after time.Duration) {
	rest := slices.DeleteFunc(slices.Clone(a.present()), func(q process.ID) bool { return q == p })
	if !a.config.Faults.Partitions || len(rest) == 0 {
		return
	}
	a.draws.Shuffle(len(rest), func(i, j int) { rest[i], rest[j] = rest[j], rest[i] })
	with := a.draws.IntN(max(1, len(rest)/2))
	apart := slices.Concat(rest[:with], []process.ID{p})
	var links []Link
	for _, q := range apart {
		links = append(links, linksOf(q, rest[with:])...)
	}
	if a.oneIn(4) {
		links = slices.DeleteFunc(links, func(l Link) bool { return slices.Contains(apart, l.To) })
	}
	if a.late && a.oneIn(2) {
		after += a.upTo(a.faults.latency)
	}
	a.soon(after, func() {
		a.mend()
		a.world.At(1, func() { a.cutOff(apart, links) }) // A replay would mend last at equal times.
	})
}

// cutOff breaks links until the next cut, or for a while.
func (a *aiming) cutOff(apart []process.ID, links []Link) {
	if a.healed || a.apart != nil {
		return
	}
	begun, length := a.world.now, a.length/2+a.upTo(a.length/2)
	noted := a.record.note(Intervention{Act: ActCut, Links: links, For: length})
	a.world.cutAll(links, true)
	mended := false
	a.apart, a.mend = apart, func() {
		if !mended {
			mended, a.apart = true, nil
			a.record.lasted(noted, a.world.now-begun)
			a.world.cutAll(links, false)
		}
	}
	a.world.At(length, a.mend)
}

// restart crashes a process after a delay, if the assumptions allow it.
func (a *aiming) restart(p process.ID, after, down time.Duration) {
	if a.config.Faults.Crashes {
		a.soon(after, func() {
			a.wiping = a.wipes
			a.crashFor(p, func() time.Duration { return down })
			a.wiping = false
		})
	}
}

// moment is the beginning or the end of a cue.
func (a *aiming) moment(c cue) time.Duration { return c.takes * time.Duration(a.draws.IntN(2)) }

func (a *aiming) isolateSender(c cue) { a.isolate(c.from, a.moment(c)) }
func (a *aiming) restartSender(c cue) { a.restart(c.from, a.moment(c), a.upTo(time.Millisecond)) }

// restartReceiver has a new incarnation get the message.
func (a *aiming) restartReceiver(c cue) { a.restart(c.to, max(0, c.takes-2*instant), a.upTo(instant)) }

func (a *aiming) stallReceiver(c cue) {
	if a.config.Faults.Disks {
		a.soon(0, func() { a.stallFor(c.to, a.upTo(a.length)) })
	}
}
