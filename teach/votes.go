package teach

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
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

func attemptOf(text string) attempt {
	round := roundOf(text)
	if end := strings.IndexAny(round, "+→<"); end >= 0 {
		round = round[:end]
	}
	return attempt{tell.Instance(text), round}
}

// compareRounds orders rounds, or views.
func compareRounds(a, b string) int {
	parts := func(round string) []int {
		var k [3]int
		_, _ = fmt.Sscanf(strings.TrimPrefix(round, "v"), "%d.p%d.%d", &k[0], &k[1], &k[2]) // A view has one.
		return k[:]
	}
	return slices.Compare(parts(a), parts(b))
}

// parted cuts the label of a message or a record into its head, its values, and the round that has written
// them.
func parted(text string) (head string, values []string, round string) {
	head, value, _ := strings.Cut(tell.Label(text), ": ")
	if at := strings.LastIndex(value, "@"); at >= 0 && tell.Name(text) == "ackREAD" {
		value, round = value[:at], value[at+1:]
	}
	if value == "" || value == "⊥" {
		return head, nil, ""
	}
	if members := membersIn(text); members != "" {
		return head, []string{members}, round
	}
	return head, messagesIn(text, value), round
}

// messagesIn names each message of the batch in a text, whose label shows a value. A label lists commands
// with commas. It lists other messages with spaces, which a message may have too.
func messagesIn(text, value string) (all []string) {
	if _, batch, is := strings.Cut(tell.Pretty(text), `["`); is && !strings.Contains(value, ", ") {
		for batch = `"` + batch; strings.HasPrefix(batch, `"`); {
			quoted, err := strconv.QuotedPrefix(batch)
			if err != nil {
				break
			}
			all, batch = append(all, tell.Label(quoted)), strings.TrimPrefix(batch[len(quoted):], " ")
		}
	}
	if len(all) > 1 {
		return all
	}
	return strings.Split(value, ", ")
}

// membersIn names a configuration in a text by its members, as p1+p3. It is empty for other texts.
func membersIn(text string) string {
	_, members, is := strings.Cut(tell.Pretty(text), ": members=[")
	if members, _, _ = strings.Cut(members, "]"); !is {
		return ""
	}
	return strings.ReplaceAll(members, " ", "+")
}

// tally notes the deeds of a line of the trace.
func (c *chart) tally(event int, e sim.TraceEvent) {
	d := deed{event: event, lane: int(cmp.Or(e.Process, e.From))}
	a := attemptOf(e.Text)
	d.instance, d.round = cmp.Or(a.instance, e.Instance), a.round
	switch name := e.Event + " " + tell.Name(e.Text); {
	case name == "send WRITE" && (len(c.written[a]) == 0 || c.written[a][0] == "hash"):
		_, c.written[a], _ = parted(e.Text)
	case name == "receive WRITE" && e.Reason == "":
		_, c.taken[receipt{a, int(e.To)}], _ = parted(e.Text)
	case name == "send ackWRITE":
		d.kind, d.values = accepted, c.takenBy(a, d.lane)
	case name == "send ackREAD", name == "send ackREADALL":
		d.kind, d.silent = promised, name == "send ackREADALL"
		_, d.values, _ = parted(e.Text)
	case (name == "receive ackREAD" || name == "receive ackREADALL") && !c.returned[a] && e.Reason == "":
		d.kind, d.lane = heard, int(e.From)
	case name == "return read":
		c.returned[attempt{d.instance, d.round}] = true
	case name == "return write" && strings.HasSuffix(e.Text, "commit") && !c.run.byzantine(),
		(name == "fact learns" || name == "fact decides") && d.instance > 0:
		if !c.lied(e.Process) {
			d.kind = committed
		}
	case name == "send VOTE", name == "send ACCEPTED" && d.instance > 0:
		d.kind = accepted
		_, d.values, _ = parted(e.Text)
	case name == "send VERIFY":
		d.kind = verified
		_, d.values, _ = parted(e.Text)
	default:
		c.tallyOthers(&d, e)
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

// tallyOthers fills in the deeds of clients, of shared disks and of Generalized Paxos.
func (c *chart) tallyOthers(d *deed, e sim.TraceEvent) {
	switch {
	case e.Event == "broadcast":
		d.kind, d.values = wanted, textTokens(e.Text)
	case e.Event == "outcome":
		value, _, is := strings.Cut(e.Text, " delivered at ")
		if is {
			d.kind, d.values = answered, textTokens(value)
		}
	case e.Event == "fact" && tell.Name(e.Text) == stable:
		d.kind = stable
		_, d.values, _ = parted(e.Text)
	case e.Event == "write":
		c.blocks[e.Message] = e.Text
	case e.Event == "written":
		d.lane, d.instance = c.diskLane(e.Disk), register.Instance(e.Key)
		d.kind, d.round, d.values = blockDeed(c.blocks[e.Message])
		d.silent = d.kind == promised
	case e.Event == "put" && strings.HasPrefix(e.Text, "promised E"):
		_, vote, _ := strings.Cut(e.Text, ", ")
		head, commands, _ := parted(vote)
		before, _, _ := strings.Cut(vote, "+[")
		kept := 0
		_, _ = fmt.Sscan(before[strings.LastIndex(before, ",")+1:], &kept) // Without a number, none is kept.
		history := c.histories[d.lane]
		c.histories[d.lane] = slices.Concat(history[:min(kept, len(history))], commands)
		d.kind, d.round, d.values = appended, strings.TrimPrefix(head, "ACCEPTED "), c.histories[d.lane]
	}
}

// blockDeed tells what a block on a shared disk stands for. The kind is empty for other records.
func blockDeed(text string) (kind, round string, values []string) {
	rest, is := strings.CutPrefix(tell.Label(text), "promised ")
	round, rest, _ = strings.Cut(rest, ", ")
	value, _, writes := strings.Cut(rest, "@"+round)
	switch {
	case !is:
		return "", "", nil
	case writes:
		return accepted, round, messagesIn(text, value)
	}
	return promised, round, nil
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
