// Package lab5 is the failure detector Ω, and a leader election over it.
package lab5

import (
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/teach/labs/kit"
)

// Timeout is how long a process may be silent. Heartbeats leave every 8 ms.
const Timeout = 30 * time.Millisecond

// Detector is Ω at one process.
type Detector struct {
	self  process.ID
	all   []process.ID // In ascending order.
	epoch process.Incarnation
	clock process.Clock
	last  map[process.ID]kit.Beat // The last heartbeat of each other process that is not suspected.
	stop  map[process.ID]func()   // Cancels the time-out of a process.
}

// New makes the detector. It is called again after every crash, with a higher epoch.
func New(self process.ID, all []process.ID, epoch process.Incarnation, clock process.Clock) *Detector {
	return &Detector{self, all, epoch, clock, map[process.ID]kit.Beat{}, map[process.ID]func(){}}
}

// OnHeartbeat takes a heartbeat of another process.
func (d *Detector) OnHeartbeat(from process.ID, b kit.Beat) {
	d.last[from] = b
	if stop := d.stop[from]; stop != nil {
		stop()
	}
	d.stop[from] = d.clock.After(Timeout, func() { delete(d.last, from) })
}

// Hears says whether another process is on the trust list.
func (d *Detector) Hears(p process.ID) bool {
	_, hears := d.last[p]
	return hears
}

// Fit says whether this process is able to lead.
func (d *Detector) Fit() bool {
	heardBy := 1
	for _, p := range d.all {
		if d.last[p].HearsYou {
			heardBy++
		}
	}
	return heardBy >= process.Majority(len(d.all))
}

// Trusted is the process that Ω trusts. If there is none, ok is false.
func (d *Detector) Trusted() (best process.ID, ok bool) {
	var lowest process.Incarnation
	for _, p := range d.all {
		b := d.last[p]
		if p == d.self {
			b = kit.Beat{Epoch: d.epoch, Fit: d.Fit()}
		}
		if b.Fit && (best == 0 || b.Epoch < lowest) {
			best, lowest = p, b.Epoch
		}
	}
	return best, best != 0
}

// Elect names the leader by any Ω. If there is none, ok is false.
func Elect(o omega.Omega) (leader process.ID, ok bool) {
	return o.Trusted()
}
