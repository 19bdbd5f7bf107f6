package teach

import (
	"cmp"
	"slices"

	"paxon/internal/tooling/caption"
	"paxon/internal/traced"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// The kinds of a deed.
const (
	promised  = "promised"
	heard     = "heard" // The proposer has the promise, and its read is still open.
	verified  = "verified"
	accepted  = "accepted"
	committed = "committed" // Some process knows that the round has chosen a value.
	appended  = "appended"  // In Generalized Paxos. The values are the whole history of the epoch.
	stable    = "stable"
	wanted    = "wanted" // A broadcast.
	answered  = "answered"
	shown     = "was shown" // A signed proposal.
	convicted = "convicts"  // The round is the sentence, without its subject.
)

// deed is a step of the protocol that the stage and its tables show. The trace is its only source, so it
// outlasts a crash.
type deed struct {
	event    int
	kind     string
	lane     int
	instance register.Instance
	round    string // As in the trace: 2.p1.1, or the view v2.
	values   []string
	silent   bool // It is a promise that names no value, whatever the copy holds.
	hashed   bool // It is a vote of a copy that has only a hash of the value.
}

// ledger has the deeds of a run, in their order.
type ledger struct {
	deeds     []deed
	written   map[attempt][]string // The value of each WRITE.
	taken     map[receipt][]string // The same by receiver. A broken proposer has two values in a round.
	returned  map[attempt]bool     // The read has returned.
	blocks    map[uint64]string    // On their way to a shared disk, by the number of the message.
	histories map[int][]string     // By lane.
}

// attempt is a round of an instance.
type attempt struct {
	instance register.Instance
	round    string
}

// receipt is an attempt at a lane.
type receipt struct {
	attempt
	lane int
}

func newLedger() ledger {
	return ledger{
		written: map[attempt][]string{}, returned: map[attempt]bool{}, blocks: map[uint64]string{},
		histories: map[int][]string{}, taken: map[receipt][]string{},
	}
}

func attemptOf(t traced.Text) attempt { return attempt{t.Instance, t.In} }

// valuesOf names the values that a text carries. The page colours a value by its name.
func valuesOf(t traced.Text) []string {
	value := caption.Of(t).Value
	if value == "" || value == traced.Bottom {
		return nil
	}
	return caption.Messages(cmp.Or(t.Value, t.Plain), value)
}

// tally notes the deeds of a line of the trace.
func (c *chart) tally(event int, e sim.TraceEvent) {
	d := deed{event: event, lane: int(cmp.Or(e.Process, e.From))}
	t := traced.Parse(e.Text)
	a := attemptOf(t)
	d.instance, d.round = cmp.Or(a.instance, e.Instance), a.round
	switch name := e.Event + " " + t.Name; {
	case name == "send WRITE" && (len(c.written[a]) == 0 || c.written[a][0] == "hash"):
		c.written[a] = valuesOf(t)
	case name == "receive WRITE" && e.Reason == "":
		c.taken[receipt{a, int(e.To)}] = valuesOf(t)
	case name == "send ackWRITE":
		d.kind, d.values = accepted, c.takenBy(a, d.lane)
		d.hashed = slices.Equal(c.taken[receipt{a, d.lane}], []string{"hash"})
	case name == "send ackREAD", name == "send ackREADALL":
		d.kind, d.silent = promised, name == "send ackREADALL"
		d.values = valuesOf(t)
	case (name == "receive ackREAD" || name == "receive ackREADALL") && !c.returned[a] && e.Reason == "":
		d.kind, d.lane = heard, int(e.From)
	case name == "return read":
		c.returned[attempt{d.instance, d.round}] = true
	case name == "return write" && t.Committed && !c.run.byzantine(),
		(name == "fact learns" || name == "fact decides") && d.instance > 0:
		if !c.lied(e.Process) {
			d.kind, d.values = committed, c.written[attempt{d.instance, d.round}]
		}
	case name == "send VOTE", name == "send ACCEPTED" && d.instance > 0:
		d.kind, d.values = accepted, valuesOf(t)
	case name == "send VERIFY":
		d.kind, d.values = verified, valuesOf(t)
	default:
		c.tallyOthers(&d, e, t)
	}
	if d.kind != "" {
		c.deeds = append(c.deeds, d)
	}
}

// takenBy is the value of the WRITE that a lane has received last in an attempt.
func (c *chart) takenBy(a attempt, lane int) []string {
	if values := c.taken[receipt{a, lane}]; len(values) > 0 && values[0] != "hash" {
		return values
	}
	return c.written[a]
}

// lied says whether a process has become a liar in the events that are drawn.
func (c *chart) lied(p process.ID) bool {
	return slices.ContainsFunc(c.open, func(s *span) bool { return s.kind == "liar" && s.process == p })
}

// tallyOthers fills in the deeds of clients, of shared disks, of Generalized Paxos and of newcomers.
func (c *chart) tallyOthers(d *deed, e sim.TraceEvent, t traced.Text) {
	switch {
	case e.Event == "receive" && t.Name == "ACCEPT!" && e.Reason == "":
		d.kind, d.lane, d.values = shown, int(e.To), valuesOf(t)
	case e.Event == "fact" && t.Name == convicted:
		d.kind = convicted
		d.round, _ = caption.Says(t)
	case e.Event == "broadcast":
		d.kind, d.values = wanted, textTokens(e.Text)
	case e.Event == "outcome" && t.Delivered:
		d.kind, d.values = answered, textTokens(t.Value)
	case e.Event == "fact" && t.Name == stable:
		d.kind, d.values = stable, valuesOf(t)
	case e.Event == "fact" && t.Name == "fetches":
		d.kind, d.instance, d.values = accepted, 1, valuesOf(t)
	case e.Event == "write":
		c.blocks[e.Message] = e.Text
	case e.Event == "written":
		d.lane, d.instance = c.diskLane(e.Disk), register.Instance(e.Key)
		d.kind, d.round, d.values = blockDeed(traced.Parse(c.blocks[e.Message]))
		d.silent = d.kind == promised
	case e.Event == "put" && traced.Name(t.Inner) == "ACCEPTED":
		vote, history := traced.Parse(t.Inner), c.histories[d.lane]
		c.histories[d.lane] = slices.Concat(history[:min(vote.Kept, uint64(len(history)))], valuesOf(vote))
		d.kind, d.round, d.values = appended, vote.Ballot(), c.histories[d.lane]
	}
}

// blockDeed tells what a block on a shared disk stands for. The kind is empty for other records.
func blockDeed(t traced.Text) (kind, round string, values []string) {
	switch k, written := t.Rounds(); {
	case !t.IsCopy() || k.IsZero():
		return "", "", nil
	case k == written && t.Value != traced.Bottom:
		return accepted, k.String(), caption.Messages(t.Value, caption.Value(t.Value))
	default:
		return promised, k.String(), nil
	}
}

// deedsSoFar lists the deeds up to the present event.
func (r *Run) deedsSoFar() []deed {
	c := r.chart()
	return c.deeds[:c.deedsBefore(r.At()+1)]
}

// deedsBefore counts the deeds before an event.
func (l *ledger) deedsBefore(event int) int {
	n, _ := slices.BinarySearchFunc(l.deeds, event, func(d deed, event int) int { return d.event - event })
	return n
}

// lastDeed is the latest one of some kinds in a lane. Its kind is empty if there is none.
func (r *Run) lastDeed(lane int, kinds ...string) deed {
	for _, d := range slices.Backward(r.deedsSoFar()) {
		if d.lane == lane && slices.Contains(kinds, d.kind) {
			return d
		}
	}
	return deed{}
}
