package tob

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob/internal/lag"
)

// How a process that is behind gets each missing byte once, over a link that keeps the order of packets
// (Parts.Pipe). Its PULL begins a feed: UPDATEs follow each other, and later PULLs only acknowledge them. The
// process would reject new WRITEs, so the leader holds them back until the feed has reached them:
//
//	p3 → p1   PULL(L5)
//	p1 → p3   UPDATE(L5+3,next=12)
//	p1 → p3   UPDATE(L8+4,next=13)    p1 has decided instance 12 without p3, and has opened 13
//	p1 → p3   WRITE(L13)              p3 takes part again
//	p1 → p3   UPDATE(L12+1,next=13)
//
// If an UPDATE has passed the link and has not helped, the feed ends. The next PULL begins another one.

// feedUpdates bounds the UPDATEs in flight to one process. They also have at most lag.FeedBytes, unless there
// is only one.
const feedUpdates = 32

// feed is the UPDATEs from this process to another one.
type feed struct {
	to      process.ID
	pipe    *retransmit.Pipe
	flight  []fed
	room    int               // For so many in flight. It grows with each that helps.
	end     register.Instance // The first instance that was not sent, 0 before the PULL (hold.go).
	until   register.Instance // The feed ends before this instance. While that is 0, it holds WRITEs back.
	reading bool
}

// fed is an UPDATE in flight.
type fed struct {
	end   register.Instance
	bytes int
	mark  uint64
}

// pipe is the link to a process, if that keeps the order of packets.
func (t *TOB) pipe(p process.ID) *retransmit.Pipe {
	if t.Pipe == nil {
		return nil
	}
	return t.Pipe(p)
}

// onFedPull takes a PULL that has come through a pipe.
func (t *TOB) onFedPull(from process.ID, pipe *retransmit.Pipe, next register.Instance) {
	o := t.peer(from)
	switch f := o.feed; {
	case f == nil:
	case f.helps(next):
		t.fill(f)
		return
	case !f.pulled() && t.hasFallenSilent(from):
		return
	}
	if !t.answers(from, next) {
		t.endFeed(o)
		return
	}
	f := &feed{to: from, pipe: pipe, end: next, room: feedUpdates}
	if t.leader != 0 && t.leader != t.self { // The receiver may turn to the leader as soon as it hears that.
		f.room = 1
	}
	o.feed, o.rejected, o.repeated = f, t.highest, 0
	pipe.Hold(isRequest)
	t.fill(f)
}

// Request is a message of a season's own part that stands for a READ or a WRITE. If it is s-sent, a feed to
// its receiver holds it back like those. The season cancels it once the instance is settled at the sender,
// because the feed then brings the decision.
type Request interface{ IsRequest() }

func isRequest(m process.Message) bool {
	switch m.(type) {
	case register.Read, register.Write, Request:
		return true
	}
	return false
}

// helps hears how far the receiver has come, and reports whether the feed still brings what it lacks.
func (f *feed) helps(next register.Instance) bool {
	before := len(f.flight)
	f.flight = slices.DeleteFunc(f.flight, func(u fed) bool { return u.end <= next })
	f.room = min(f.room+before-len(f.flight), feedUpdates)
	if len(f.flight) > 0 {
		return len(f.flight) < before || !f.pipe.Passed(f.flight[0].mark)
	}
	return f.reading || next == f.end && f.end != f.until
}

// followFeed follows a regular heartbeat. A receiver that sends no more PULLs has another source.
func (t *TOB) followFeed(o *peer) {
	switch f := o.feed; {
	case f == nil:
	case !f.pulled() && t.mustPull(f.to): // Its PULL is still to come.
	case (!f.helps(o.next) || len(f.flight) == 0) && !f.reading:
		t.endFeed(o)
	}
}

// fill sends UPDATEs while there is room for them. Those that follow the held WRITEs cannot wait.
func (t *TOB) fill(f *feed) {
	bytes := t.Limits.Update
	for _, u := range f.flight {
		bytes += u.bytes
	}
	full := len(f.flight) >= f.room || len(f.flight) > 0 && bytes > lag.FeedBytes
	if f.reading || f.end == f.until || f.until == 0 && full {
		return
	}
	f.reading = true
	goal := t.next
	t.History.Read(f.end, t.Limits.Update, func(batches []register.Value) {
		switch o := t.peer(f.to); {
		case o.feed != f:
		case len(batches) > 0:
			f.reading = false
			t.sendFed(f, batches, goal)
			t.fill(f)
		case !t.unreadable(f.end): // They were truncated meanwhile.
			t.endFeed(o)
		case len(f.flight) == 0:
			t.refuse(f.to, f.end)
			t.endFeed(o)
		default: // The feed ends here. The PULLs that acknowledge it must not begin another one.
			if f.until == 0 {
				t.resume(f)
			}
			f.until, f.reading = f.end, false
		}
	})
}

// sendFed sends an UPDATE. Goal was nextBatch when the batches were asked for. Under load no UPDATE ever
// reaches the present nextBatch, so the one that reaches the goal fixes the end of the feed.
func (t *TOB) sendFed(f *feed, batches []register.Value, goal register.Instance) {
	next := t.next
	if f.until != 0 {
		next, batches = f.until, batches[:min(len(batches), int(f.until-f.end))]
	}
	t.Net.Send(f.to, Update{f.end, batches, next})
	f.end += register.Instance(len(batches))
	u := fed{end: f.end, mark: f.pipe.Mark()}
	for _, batch := range batches {
		u.bytes += len(batch)
	}
	f.flight = append(f.flight, u)
	if f.until == 0 && f.end >= goal {
		t.resume(f)
	}
}

// resume sends the WRITEs that a feed has held back, and the decisions that it will not bring. Those were
// held back too, or may be lost with the instances of the feed.
func (t *TOB) resume(f *feed) {
	f.until = t.next
	t.peer(f.to).repeated = f.pipe.Release()
	for _, l := range slices.Sorted(maps.Keys(t.awaiting)) {
		if d := t.awaiting[l]; d.known {
			t.Net.Send(f.to, Decision{Instance: l, Value: d.value})
		}
	}
}

func (t *TOB) endFeed(o *peer) {
	if o.feed != nil && o.feed.until == 0 {
		t.resume(o.feed)
	}
	o.feed = nil
}

// feeds takes the decision for a process that may lack the value, and reports whether it has. While WRITEs
// are held back, it leaves the decision to the feed.
func (t *TOB) feeds(p process.ID, d Decision) bool {
	switch o := t.peers[p]; {
	case o == nil:
		return false
	case o.feed != nil && o.feed.until == 0:
	case d.Instance <= o.rejected && (o.repeated == 0 || t.onTheWay(p, o.repeated)):
		t.Net.Send(p, d)
	default:
		return false
	}
	return true
}

// onTheWay reports whether the packets of a mark may still wait in the pipe to a process.
func (t *TOB) onTheWay(to process.ID, mark uint64) bool {
	pipe := t.pipe(to)
	return pipe != nil && !pipe.Passed(mark)
}

// answer sends a long answer to a request that the receiver repeats at each heartbeat.
func (t *TOB) answer(to process.ID, m Message) {
	t.Net.Send(to, m)
	if pipe := t.pipe(to); pipe != nil {
		t.peer(to).answered = pipe.Mark()
	}
}
