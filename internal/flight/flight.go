package flight

import "time"

// Least is the smallest bound, in bytes.
const Least = 128 << 10

// queueing is by how much the work may take longer than it does at best. Commands of clients wait in the
// same queues, and have 2 s for several round trips.
const queueing = 400 * time.Millisecond

// mostGrowth is the largest factor by which the bound exceeds the bytes that have landed. A request of 1 ms
// does not show that the links carry 400 times as much. So the bound doubles, as in the slow start of TCP.
const mostGrowth = 2

// Window is such a bound. It begins at Least, and grows while the links keep up.
type Window struct {
	room    int           // The bound in bytes, if it is above Least.
	fastest time.Duration // The shortest time that a request took, or 0 before the first one.
}

// Admits reports whether more bytes may join those in flight. A single value may have any length.
func (w *Window) Admits(flying, more int) bool {
	return flying == 0 || flying+more <= max(Least, w.room)
}

// Landed notes how long a request took, which began with so many bytes in flight, its own included.
//
// The target time of a request is that of the fastest one so far, plus queueing. The bound becomes the bytes
// that would land in that time, if the time of a request is proportional to the bytes in flight.
func (w *Window) Landed(flying int, took time.Duration) {
	if w.fastest == 0 || took < w.fastest {
		w.fastest = took
	}
	target := w.fastest + queueing
	measured := max(took, time.Nanosecond) // A coarse or virtual clock may measure 0.
	growth := min(float64(target)/float64(measured), mostGrowth)
	fitting := int(float64(flying) * growth)
	if took > target {
		w.room = fitting
		return
	}
	// A request in time never lowers the bound. It may have had few bytes only because no more were waiting.
	w.room = max(w.room, fitting)
}
