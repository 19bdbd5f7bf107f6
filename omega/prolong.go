package omega

import "paxon/process"

// longestProlongation is in units of Config.MaxTimeout. With the defaults it is a minute, in which a link of
// 5 Mbit/s carries the 32 MiB that can wait in front of a heartbeat.
const longestProlongation = 12

// Arriving tells that a packet of a process is arriving slowly. Its heartbeats wait behind that packet, so
// its time-out begins anew. A process whose storage hangs can still send packets (trap 3). So the process is
// suspected in any case if no heartbeat follows within twelve times Config.MaxTimeout.
func (d *Detector) Arriving(p process.ID) {
	o := d.other(p)
	if o == nil || !o.onList {
		return
	}
	o.stop()
	o.stop = d.clock.After(o.timeout, o.suspect)
	if o.prolonged == nil {
		o.prolonged = d.clock.After(longestProlongation*d.config.MaxTimeout, func() { d.Suspect(p) })
	}
}

// cancel cancels the time-out, and the end of its prolongation.
func (o *other) cancel() {
	if o.stop != nil {
		o.stop()
	}
	if o.prolonged != nil {
		o.prolonged()
		o.prolonged = nil
	}
}
