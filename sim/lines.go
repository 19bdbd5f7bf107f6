package sim

import (
	"reflect"
	"time"

	"paxon/process"
	"paxon/tob"
)

// Line is the bandwidth of a process, which its connections to all others share.
type Line struct {
	Up   int `json:"up"`   // Bytes a second.
	Down int `json:"down"` // Likewise.
	// Queue is how many bytes may wait for one peer. A packet that finds so many is lost.
	Queue int `json:"queue"`
}

// pieceBytes is the most bytes that a connection moves before the others have their turn.
const pieceBytes = 256

// lines is the network of a world with limited bandwidth. A packet first takes the time that the driver gives
// it, and then passes the connection of its pair.
type lines struct {
	world       *World
	of          []Line          // By ID − 1, as are the next three.
	up, down    []time.Duration // Until when they are busy.
	got         []int           // The bytes that were sent to a process while it could be reached.
	connections []connection    // By sender and receiver.
	pulled      process.ID      // The sender of the last PULL that has passed.
}

// connection is one direction between two processes. As with TCP, its packets keep their order.
type connection struct {
	last    time.Duration // When the latest packet reaches the queue.
	queue   []queued
	waiting int  // The bytes in queue that have not passed.
	moving  int  // Of those, the bytes of the piece on its way.
	busy    bool // An event will end that piece.
}

type queued struct {
	event
	left int // Bytes.
}

func newLines(w *World, of []Line) *lines {
	if len(of) == 0 {
		return nil
	}
	n := len(w.all)
	return &lines{
		w, of, make([]time.Duration, n), make([]time.Duration, n), make([]int, n),
		make([]connection, n*n), 0,
	}
}

func (l *lines) between(from, to process.ID) *connection {
	return &l.connections[int(from-1)*len(l.got)+int(to-1)]
}

// inOrder delays a packet that would overtake an earlier one. Without lines it does not.
func (l *lines) inOrder(from, to process.ID, at time.Duration) time.Duration {
	if l == nil {
		return at
	}
	c := l.between(from, to)
	c.last = max(c.last, at)
	return c.last
}

// enter puts a packet into the queue of its connection, unless that is full.
func (l *lines) enter(e event) {
	c, size := l.between(e.from, e.to), sizeOf(reflect.ValueOf(e.packet), 0)
	l.got[e.to-1] += size
	if c.waiting >= l.of[e.from-1].Queue {
		l.world.Trace.lost(l.world.now, e, "link")
		return
	}
	c.queue, c.waiting = append(c.queue, queued{e, size}), c.waiting+size
	l.move(e.from, e.to)
}

// move starts the next piece of a connection. It waits for at most one piece of each other connection.
func (l *lines) move(from, to process.ID) {
	w, c := l.world, l.between(from, to)
	if c.busy || c.waiting == 0 {
		return
	}
	c.busy, c.moving = true, min(pieceBytes, c.waiting)
	up, down := &l.up[from-1], &l.down[to-1]
	*up = max(*up, w.now) + takes(c.moving, l.of[from-1].Up)
	*down = max(*down, w.now) + takes(c.moving, l.of[to-1].Down)
	w.At(max(*up, *down)-w.now, func() { l.moved(from, to) })
	w.events.agenda.plan(Intervention{Act: actPiece, From: from, To: to}, 0)
}

// moved ends a piece. The receiver takes the packets that are whole, and hears of one that is not.
func (l *lines) moved(from, to process.ID) {
	w, c := l.world, l.between(from, to)
	if w.cut[from-1][to-1] {
		l.drop(c, "cut")
	}
	w.disturb(0, from, to) // No bound on the time of a message holds.
	for c.moving > 0 {
		first := &c.queue[0]
		n := min(c.moving, first.left)
		first.left, c.moving, c.waiting = first.left-n, c.moving-n, c.waiting-n
		h := w.Host(to)
		if e := first.event; first.left == 0 {
			if _, pull := e.packet.Body.(tob.Pull); pull {
				l.pulled = from
			}
			if c.queue = c.queue[1:]; !h.defers(&e) {
				w.receive(h, &e)
			}
		} else if a, hears := h.actor.(process.Listener); hears {
			w.Call(to, func() { a.Arriving(from) })
		}
	}
	c.busy = false
	l.move(from, to)
}

// reset loses all that waits in the connections of a process that crashes.
func (l *lines) reset(p process.ID) {
	if l == nil {
		return
	}
	for _, q := range l.world.all {
		l.drop(l.between(p, q), "link")
		l.drop(l.between(q, p), "down")
	}
}

func (l *lines) drop(c *connection, reason string) {
	for _, q := range c.queue {
		l.world.Trace.lost(l.world.now, q.event, reason)
	}
	c.queue, c.waiting, c.moving = nil, 0, 0
}

// takes is the time of some bytes at a rate.
func takes(bytes, rate int) time.Duration {
	return time.Duration(bytes) * time.Second / time.Duration(rate)
}

// sizeOf is about what a codec makes of a value of any type. Bytes and strings count in full, and each number
// or length counts 2.
func sizeOf(v reflect.Value, depth int) (size int) {
	const deepest = 16 // A codec could not follow a cycle either.
	switch kind := v.Kind(); {
	case depth > deepest:
	case kind == reflect.Struct:
		for i := range v.NumField() { //nolint:modernize // Fields would also describe each field.
			size += sizeOf(v.Field(i), depth+1)
		}
		return size
	case kind == reflect.Pointer, kind == reflect.Interface:
		return sizeOf(v.Elem(), depth+1)
	case kind == reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			size += sizeOf(entry.Key(), depth+1) + sizeOf(entry.Value(), depth+1)
		}
	case kind != reflect.String && kind != reflect.Slice && kind != reflect.Array:
	case kind == reflect.String || v.Type().Elem().Kind() == reflect.Uint8:
		size = v.Len()
	default:
		for i := range v.Len() {
			size += sizeOf(v.Index(i), depth+1)
		}
	}
	return size + 2
}
