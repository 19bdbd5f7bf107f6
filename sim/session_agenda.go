package sim

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"paxon/process"
)

// Source is the origin of a coming event.
type Source string

// The sources.
const (
	OfLink     Source = "message"
	OfClock    Source = "timer"
	OfDisk     Source = "disk"
	OfSchedule Source = "plan"
)

// The names of coming events other than messages.
const (
	TimeOut         = "timeout" // Ω suspects the process From.
	Beat            = "beat"    // Ω sends heartbeats.
	Retransmission  = "resend"  // The links send their queue to the process From again.
	Acknowledgement = "receipt" // The links acknowledge the packets of the process From.
	Timer           = "timer"   // Of any other part.
	Fsync           = "fsync"
	HistoryAccess   = "history" // The history is read or fsynced.
	DiskWrite       = "diskwrite"
	DiskRead        = "diskread"
	DiskReturn      = "diskback" // A process finds that a shared disk is back.
)

// Target is the name by which a schedule knows a coming event. Several events may have the same.
type Target struct {
	Name string     // The first word of a message's text, or a constant such as Fsync.
	From process.ID // The sender of a message, or the process that a timer is about.
	To   process.ID // The process at which the event happens.
	Disk int        // A shared one, from 1.
}

func (i Intervention) target() Target { return Target{i.Message, i.From, i.To, i.Disk} }

// String names the event, as in "p1's time-out for p3".
func (t Target) String() string {
	var what string
	switch t.Name {
	case TimeOut:
		what = "time-out for " + t.From.String()
	case Beat:
		what = "next heartbeat"
	case Retransmission:
		what = "retransmission to " + t.From.String()
	case Acknowledgement:
		what = "acknowledgement to " + t.From.String()
	case Timer, Fsync:
		what = t.Name
	case HistoryAccess:
		what = "access to its history"
	case DiskWrite:
		what = fmt.Sprintf("write to disk %d", t.Disk)
	case DiskRead:
		what = fmt.Sprintf("read of disk %d", t.Disk)
	case DiskReturn:
		what = fmt.Sprintf("wait for disk %d", t.Disk)
	default:
		return fmt.Sprintf("%s from %v to %v", t.Name, t.From, t.To)
	}
	return t.To.String() + "'s " + what
}

// Coming is an event that can happen in a Session.
type Coming struct {
	Target
	ID        int // Names the event until it has happened. Later events have higher ones.
	Source    Source
	Since, At time.Duration // When it was caused, and when it happens by itself.
	Cause     int           // The number of the event that caused it.
	Part      string        // That has set a timer.
	Message   uint64        // As in TraceEvent.
	Held      bool
	Blocked   bool // An older event of its queue must happen first.

	values *valueNames
	body   any // A message, a record or an Intervention.
}

// Text is the message or record as a trace shows it, or the intervention. It is empty for other events.
func (c Coming) Text() string {
	if i, planned := c.body.(Intervention); planned {
		return i.What()
	}
	if c.body == nil && c.Source != OfLink {
		return ""
	}
	return c.values.name(text(c.body))
}

// ToSelf says whether the event is a message of a process to itself.
func (c Coming) ToSelf() bool { return c.Source == OfLink && c.From == c.To }

// queued says whether the event keeps its order among those of its process and source.
func (c Coming) queued() bool {
	return c.ToSelf() || c.Source == OfDisk && c.Name != HistoryAccess && c.Name != DiskReturn
}

// item is an event on an agenda.
type item struct {
	Coming
	slot   uint32 // In the calendar.
	number int    // 1 + the index of its intervention, 0 for none.
}

// agenda is the coming events of a Session, with their names, in an order that the session may change. The
// methods that name an event do nothing for a nil agenda.
type agenda struct {
	world     *World
	names     *messageNames
	selfFirst bool // A process takes its messages to itself before anything else happens.
	items     []*item
	last      *item // The one added last.
	ids       int

	event   int        // The number of the event that is happening, or has happened last.
	current Coming     // That event, zero for most interventions.
	sentTo  process.ID // The receiver of its last message.
	part    string     // That sets a timer right now, empty if that is not known.
}

func (a *agenda) add(e *event) {
	a.ids++
	it := &item{
		slot: e.key.slot,
		From: e.from, To: e.to, ID: a.ids, Source: OfSchedule,
		Since: a.world.now, At: e.key.at, Cause: a.event, values: a.world.values,
	}
	if e.kind == arrival {
		it.Source, it.Name, it.Message, it.body = OfLink, a.names.of(e.packet), e.id, e.packet.Body
		a.sentTo = e.to
	}
	place := len(a.items)
	for place > 0 && (a.items[place-1].At > it.At || a.selfFirst && it.ToSelf()) {
		place--
	}
	a.items, a.last = slices.Insert(a.items, place, it), it
}

// timer names the event added last, by the part that set it and the event that made it do so.
func (a *agenda) timer(d time.Duration, fire func()) {
	it := a.last
	it.Source, it.Name, it.Part = OfClock, Timer, a.part
	switch {
	case a.part == "omega" && a.current.Source == OfLink:
		it.Name, it.From = TimeOut, a.current.From
	case a.part == "omega":
		it.Name = Beat
	case a.part != "" || !ofLinks(fire):
	case d == ackDelay:
		it.Name, it.From, it.Part = Acknowledgement, a.current.From, "links"
	case a.current.Name == Retransmission:
		it.Name, it.From, it.Part = Retransmission, a.current.From, "links"
	default:
		it.Name, it.From, it.Part = Retransmission, a.sentTo, "links"
	}
}

// ofLinks says whether package retransmit has set a timer. It shares its clock with a variant's own parts.
func ofLinks(fire func()) bool {
	return strings.Contains(runtime.FuncForPC(reflect.ValueOf(fire).Pointer()).Name(), "/retransmit.")
}

// disk names the event added last as an operation on a disk.
func (a *agenda) disk(name string, disk int, record process.Record) {
	if a != nil {
		a.last.Source, a.last.Name, a.last.Disk, a.last.body = OfDisk, name, disk, record
	}
}

// shared names the event added last as an operation on a shared disk.
func (a *agenda) shared(disk int, o *diskOperation) {
	switch {
	case a != nil && o.block != nil:
		a.disk(DiskWrite, disk, *o.block)
	case o.writes():
		a.disk(DiskWrite, disk, nil)
	default:
		a.disk(DiskRead, disk, nil)
	}
}

// plan names the event added last as an intervention.
func (a *agenda) plan(i Intervention, number int) {
	if a != nil {
		a.last.To, a.last.Name, a.last.body, a.last.number = i.Process, string(i.Act), i, number
	}
}

func (a *agenda) void(it *item) bool { return a.world.void(&a.world.events.slots[it.slot]) }

func (a *agenda) blocked(it *item) bool {
	return it.queued() && slices.ContainsFunc(a.items, func(o *item) bool {
		return o.ID < it.ID && o.To == it.To && o.Source == it.Source && o.Disk == it.Disk && o.queued() &&
			!a.void(o)
	})
}

// first is the event that happens next by itself, nil if there is none. It may be void.
func (a *agenda) first() *item {
	for _, it := range a.items {
		if a.void(it) || !it.Held && !a.blocked(it) {
			return it
		}
	}
	return nil
}

// open lists the events that an intervention can aim at.
func (a *agenda) open() []*item {
	return slices.DeleteFunc(slices.Clone(a.items), func(it *item) bool {
		return it.Source == OfSchedule || a.void(it)
	})
}

// named lists the events of one name, the oldest first.
func (a *agenda) named(t Target) []*item {
	all := slices.DeleteFunc(a.open(), func(it *item) bool { return it.Target != t })
	slices.SortFunc(all, func(x, y *item) int { return x.ID - y.ID })
	return all
}

func (a *agenda) unlist(it *item) {
	n := slices.Index(a.items, it)
	a.items = slices.Delete(a.items, n, n+1)
}

// take removes an event.
func (a *agenda) take(it *item) event {
	a.unlist(it)
	return a.world.events.take(it.slot)
}

// move puts an event behind a number of the others. It takes the time of its new neighbour.
func (a *agenda) move(it *item, place int) {
	a.unlist(it)
	others, n := a.open(), 0
	it.At, it.Held = a.world.now, false
	if place = min(place, len(others)); place > 0 {
		it.At, n = others[place-1].At, slices.Index(a.items, others[place-1])+1
	}
	a.items = slices.Insert(a.items, n, it)
}
