package omega

import "paxon/process"

// This file has what a part around the Detector needs, such as package omega/failover.

// Rank is the epoch of a process plus its Hooks.Demerits. The lowest rank is trusted.
func (d *Detector) Rank(p process.ID) uint64 {
	if d.hooks.Demerits == nil {
		return uint64(d.Epoch(p))
	}
	return uint64(d.Epoch(p)) + d.hooks.Demerits(p)
}

// Reconsider computes Trusted again, after a hook has changed its answer.
func (d *Detector) Reconsider() { d.choose() }

// Suspect takes a process off the trust list before its time-out. Its next heartbeat puts it back, and its
// time-out does not grow.
func (d *Detector) Suspect(p process.ID) {
	if o := d.other(p); o != nil && o.onList {
		o.stop()
		d.suspect(o)
		o.suspected = 0
	}
}

// ReceiveEarly is Receive for a heartbeat between two intervals. Such a heartbeat can show that this process
// lags, but not that it has caught up (OM2).
func (d *Detector) ReceiveEarly(from process.ID, h Heartbeat) {
	if o := d.other(from); o != nil {
		d.hear(o, h, true)
	}
	switch {
	case d.hooks.HeardEarly != nil:
		d.hooks.HeardEarly(from, h.Progress)
	case d.hooks.Heard != nil:
		d.hooks.Heard(from, h.Progress)
	}
}
