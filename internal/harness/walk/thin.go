package walk

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/seasons"
)

const (
	// thinScale multiplies the sizes of a thin walk. A message of a Flood then fills a link for seconds.
	thinScale = 32
	// chatter bounds the bytes a second of heartbeats, probes and short writes from one process to another.
	chatter = 1 << 10
)

// thin makes every fourth walk a thin one, which begins with a Flood. Its source of randomness is its own, so
// the other choices of a seed stay.
func (d *drawer) thin(seed uint64, s Setting) Setting {
	if own := rand.New(rand.NewPCG(seed, 1)); own.IntN(4) == 0 {
		s.Thin, d.ahead = 256*bandwidth.Kbit<<own.IntN(3), []Step{{Do: Flood}}
		d.left++
	}
	return s
}

// scaled is a size in this setting.
func (s Setting) scaled(bytes int) int {
	if s.Thin > 0 {
		return bytes * thinScale
	}
	return bytes
}

// passage is the time of a write on the links: to the leader, and from there to each other process.
func (o *operator) passage(size int) time.Duration { return o.Thin.Time(size * len(o.hosts)) }

// meter is what a process had got when it had served for the last time.
type meter struct {
	at               time.Time
	received, hauled int
}

// judgeBytes judges OW11 for the processes that have all writes. Each may have got an image besides, and the
// last write again from a new leader. A variant with seasons.TwoCopies may send each write twice.
func (o *operator) judgeBytes() {
	copies := 1
	if slices.Contains(o.variant.Relaxes, seasons.TwoCopies) {
		copies = 2
	}
	for _, id := range o.those(o.staying(), func(h *host) bool { return o.Thin > 0 && h.proven }) {
		_, received := o.cluster.Carried(id)
		h, now := o.hosts[id], meter{time.Now(), int(received), o.hauled}
		lacked, got := now.hauled-h.meter.hauled, now.received-h.meter.received
		talk := int(now.at.Sub(h.meter.at).Seconds() * chatter * float64(len(o.hosts)))
		if most := copies*lacked + lacked/8 + 2*o.scaled(floodBytes) + talk; got > most {
			fail(Once, "%v has got %d bytes for floods of %d: expected at most %d", id, got, lacked, most)
		}
		h.meter = now
	}
}
