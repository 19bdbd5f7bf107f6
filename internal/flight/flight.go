package flight

import "time"

// Least is the smallest bound, in bytes.
const Least = 128 << 10

// queueing is by how much the work may take longer than it does at best.
const queueing = 400 * time.Millisecond

// Window is such a bound. It begins at Least, and grows while the links keep up.
type Window struct {
	room    int
	fastest time.Duration
}

// Admits reports whether more bytes may join those in flight. A single value may have any length.
func (w *Window) Admits(flying, more int) bool {
	return flying == 0 || flying+more <= max(Least, w.room)
}

// Landed notes how long a request took, which began with so many bytes in flight, its own included.
func (w *Window) Landed(flying int, took time.Duration) {
	if w.fastest == 0 || took < w.fastest {
		w.fastest = took
	}
	if took > w.fastest+queueing { // Only a late request shows that the bound is too high.
		w.room = 0
	}
	w.room = max(w.room, int(float64(flying)*min(2, float64(w.fastest+queueing)/float64(max(took, 1)))))
}
