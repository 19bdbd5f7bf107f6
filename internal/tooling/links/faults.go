package links

import (
	"io"
	"time"
)

// lane is one direction between two processes, over all their connections. The lock of Links guards it.
type lane struct {
	cut, held int           // How many faults break it in each way.
	delay     time.Duration // Of all faults together.
	torn      []func()      // Each ends a connection that has lost bytes.
	entered   int64         // The bytes since the last call of Busiest.
}

func (l *Links) lane(from, to int) *lane {
	l.mu.Lock()
	defer l.mu.Unlock()
	if from < to && l.shared[to] {
		from = unidentified
	} else if to < from && l.shared[from] {
		to = unidentified
	}
	ends := [2]int{from, to}
	if l.lanes[ends] == nil {
		l.lanes[ends] = &lane{}
	}
	return l.lanes[ends]
}

// change changes faults, and wakes the connections that wait.
func (l *Links) change(by func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	by()
	close(l.changed)
	l.changed = make(chan struct{})
}

// Isolate holds all links of a process, or releases them.
func (l *Links) Isolate(process int, isolated bool) {
	l.change(func() { l.isolated[process] = isolated })
}

// Cut loses the bytes that one process sends to another, or with hold keeps them back. The direction works
// again once all its cuts are mended. A connection that has lost bytes then ends, because the rest of its
// stream would make no sense.
func (l *Links) Cut(from, to int, hold bool) (mend func()) {
	a := l.lane(from, to)
	count := &a.cut
	if hold {
		count = &a.held
	}
	l.change(func() { *count++ })
	return func() {
		l.change(func() {
			*count--
			if a.cut == 0 {
				for _, end := range a.torn {
					end()
				}
				a.torn = nil
			}
		})
	}
}

// Delay adds to the delay of the bytes that one process sends to another, until it is mended.
func (l *Links) Delay(from, to int, d time.Duration) (mend func()) {
	a := l.lane(from, to)
	l.change(func() { a.delay += d })
	return func() { l.change(func() { a.delay -= d }) }
}

// Busiest returns the most bytes that one process has sent to another since the last call.
func (l *Links) Busiest() (bytes int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, a := range l.lanes {
		bytes = max(bytes, a.entered)
		a.entered = 0
	}
	return bytes
}

// entrance reads one direction of a connection, without the bytes that a cut loses.
type entrance struct {
	links *Links
	lane  *lane
	from  io.Reader
	end   func() // Ends the connection.
	lost  bool   // What follows lost bytes is lost as well.
}

// Read returns no bytes and no error for what is lost.
func (e *entrance) Read(p []byte) (int, error) {
	n, err := e.from.Read(p)
	e.links.mu.Lock()
	defer e.links.mu.Unlock()
	if n > 0 && e.lane.cut > 0 && !e.lost {
		e.lost = true
		e.lane.torn = append(e.lane.torn, e.end)
	}
	if e.lost {
		return 0, err
	}
	e.lane.entered += int64(n)
	return n, err
}
