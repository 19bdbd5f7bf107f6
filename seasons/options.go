package seasons

import (
	"fmt"
	"time"

	"paxon/omega"
	"paxon/retransmit"
	"paxon/tob"
)

// Options are the knobs of all parts. The defaults suit processes on one network, with round trips of some
// milliseconds at most. The column WAN has values for round trips of up to 200 ms, where they should
// differ.
//
//	knob                      default    WAN     a larger value means
//	Omega.Interval            50 ms      200 ms  fewer heartbeats; a lost decision is noticed later
//	Omega.Timeout             300 ms     2 s     longer without a leader after a crash; fewer false alarms
//	Omega.Increase            100 ms     500 ms  false alarms end sooner
//	Omega.MaxTimeout          5 s        10 s    the same, for longer pauses
//	Omega.Failover            ByDoubt            more ways to replace a leader before its time-out
//	Omega.Tick                2 ms       13 ms   a silent leader is deposed later; fewer false changes
//	Omega.OrderlyStart        true               a start without faults has one leader
//	Omega.Lag                 0, for tob.Pace    a process may lead although it is further behind
//	Retransmit.Interval       200 ms     1 s     later repetition of lost messages; less of it in vain
//	Retransmit.MaxInterval    2 s        5 s     fewer repetitions to a process that is down
//	Retransmit.AckDelay       50 ms              fewer packets that only acknowledge
//	Retransmit.Burst          64                 more repetitions at a time to a silent process
//	Retransmit.Window         96                 more messages kept for a process: see RetransmitWindow
//	Limits.Payload            8 MiB              longer messages
//	Limits.Pending            65,536             more messages wait here before new ones are refused
//	Limits.PendingBytes       64 MiB             the same in bytes
//	Limits.Batch              1 MiB              more bytes in an instance
//	Limits.Window *           16                 more instances in flight; more work for a new leader
//	Limits.Ahead              64                 more decisions kept that wait for an earlier one
//	Limits.Update             1 MiB      8 MiB   fewer UPDATEs for a process that was away
//	Limits.CheckpointBytes    4 MiB              fewer checkpoints; more memory, longer starts
//	Limits.CheckpointBatches  1,024              the same in instances
//	Limits.ClientIdle *       1,048,576          silent clients are remembered for more instances
//	Limits.Clients *          65,536             more clients are remembered
//
// Knobs with * must be the same at all processes, and stay as the cluster began with them. Only a
// reconfiguration (tob.Edit) changes their values in force.
//
// Omega.Timeout must be longer than any usual pause of a process or of the network: a leader that is
// suspected is replaced. Retransmit.Interval must be longer than a round trip and an fsync. Limits.Window
// times Limits.Batch bounds the bytes that are decided in a round trip.
type Options struct {
	Retransmit retransmit.Config
	Omega      omega.Config
	Limits     tob.Limits
}

// DefaultOptions are the defaults: see Options.
func DefaultOptions() Options {
	limits := tob.Limits{
		Payload: 8 << 20, Pending: 1 << 16, PendingBytes: 64 << 20,
		Batch: 1 << 20, Window: 16, Ahead: 64, Update: 1 << 20,
		CheckpointBytes: 4 << 20, CheckpointBatches: 1024,
		ClientIdle: 1 << 20, Clients: 1 << 16,
	}
	return Options{
		Retransmit: retransmit.Config{
			Interval: 200 * time.Millisecond, MaxInterval: 2 * time.Second,
			AckDelay: 50 * time.Millisecond, Burst: 64, Window: RetransmitWindow(limits),
		},
		Omega: omega.Config{
			Interval: 50 * time.Millisecond, Timeout: 300 * time.Millisecond,
			Increase: 100 * time.Millisecond, MaxTimeout: 5 * time.Second, Failover: omega.ByDoubt,
			OrderlyStart: true,
		},
		Limits: limits,
	}
}

// OptionsFor are the defaults, with longer times where a longest round trip needs them. Then no message is
// sent again while its answer may still be in flight, and no process is suspected before its first heartbeat
// can be there.
func OptionsFor(roundTrip time.Duration) Options {
	o := DefaultOptions()
	o.Retransmit.Interval = max(o.Retransmit.Interval, 2*roundTrip)
	o.Retransmit.MaxInterval = max(o.Retransmit.MaxInterval, o.Retransmit.Interval)
	o.Omega.Timeout = max(o.Omega.Timeout, roundTrip)
	o.Omega.MaxTimeout = max(o.Omega.MaxTimeout, 2*roundTrip)
	return o
}

// RetransmitWindow is the least Retransmit.Window for some limits. So many messages can wait for one
// process: a READ or WRITE for each instance in flight, the FORWARDs, and an answer for each instance that
// its copies admit.
func RetransmitWindow(l tob.Limits) int { return int(2*l.Window + l.Ahead) }

// Agreed is a text of the options that must be the same at all processes, for processes to compare.
func (o Options) Agreed() string {
	l := o.Limits
	return fmt.Sprintf("window=%d client-idle=%d clients=%d", l.Window, l.ClientIdle, l.Clients)
}

// Check returns an error for options that the parts cannot work with. It names the first wrong knob, and
// what is expected there.
func (o Options) Check() error {
	if err := checkLimits(o.Limits); err != nil {
		return err
	}
	if err := checkOmega(o.Omega); err != nil {
		return err
	}
	return checkRetransmit(o.Retransmit, o.Limits)
}

func checkLimits(l tob.Limits) error {
	for _, knob := range []struct {
		name  string
		value any
		ok    bool
	}{
		{"Payload", l.Payload, l.Payload > 0},
		{"Pending", l.Pending, l.Pending > 0},
		{"PendingBytes", l.PendingBytes, l.PendingBytes > 0},
		{"Batch", l.Batch, l.Batch > 0},
		{"Window", l.Window, l.Window > 0},
		{"Update", l.Update, l.Update > 0},
		{"CheckpointBytes", l.CheckpointBytes, l.CheckpointBytes > 0},
		{"CheckpointBatches", l.CheckpointBatches, l.CheckpointBatches > 0},
		{"ClientIdle", l.ClientIdle, l.ClientIdle > 0},
		{"Clients", l.Clients, l.Clients > 0},
	} {
		if !knob.ok {
			return fmt.Errorf("option Limits.%s is %v: expected at least 1", knob.name, knob.value)
		}
	}
	switch {
	case l.Ahead < 2*l.Window:
		return fmt.Errorf("option Limits.Ahead is %d: expected at least %d, twice Limits.Window",
			l.Ahead, 2*l.Window)
	case l.ClientIdle <= 2*l.Ahead:
		return fmt.Errorf("option Limits.ClientIdle is %d: expected more than %d, twice Limits.Ahead, so "+
			"that a message is decided before its client is forgotten", l.ClientIdle, 2*l.Ahead)
	}
	return nil
}

func checkOmega(c omega.Config) error {
	switch {
	case c.Interval <= 0:
		return fmt.Errorf("option Omega.Interval is %v: expected more than 0", c.Interval)
	case c.Timeout <= c.Interval:
		return fmt.Errorf("option Omega.Timeout is %v: expected more than Omega.Interval (%v), better "+
			"some times as long", c.Timeout, c.Interval)
	case c.MaxTimeout < c.Timeout:
		return fmt.Errorf("option Omega.MaxTimeout is %v: expected at least Omega.Timeout (%v)",
			c.MaxTimeout, c.Timeout)
	case c.Increase <= 0:
		return fmt.Errorf("option Omega.Increase is %v: expected more than 0", c.Increase)
	case c.Failover < omega.ByTimeout || c.Failover > omega.ByDoubt:
		return fmt.Errorf("option Omega.Failover is %d: expected omega.ByTimeout, ByHints or ByDoubt",
			c.Failover)
	case c.Tick < 0:
		return fmt.Errorf("option Omega.Tick is %v: expected more than 0, or 0 for the default", c.Tick)
	}
	return nil
}

func checkRetransmit(c retransmit.Config, l tob.Limits) error {
	switch {
	case c.Interval <= 0:
		return fmt.Errorf("option Retransmit.Interval is %v: expected more than 0", c.Interval)
	case c.MaxInterval < c.Interval:
		return fmt.Errorf("option Retransmit.MaxInterval is %v: expected at least Retransmit.Interval (%v)",
			c.MaxInterval, c.Interval)
	case c.AckDelay <= 0 || c.AckDelay >= c.Interval:
		return fmt.Errorf("option Retransmit.AckDelay is %v: expected more than 0, and less than "+
			"Retransmit.Interval (%v)", c.AckDelay, c.Interval)
	case c.Burst <= 0:
		return fmt.Errorf("option Retransmit.Burst is %d: expected at least 1", c.Burst)
	case c.Window < RetransmitWindow(l):
		return fmt.Errorf("option Retransmit.Window is %d: expected at least %d for Limits.Window %d and "+
			"Limits.Ahead %d", c.Window, RetransmitWindow(l), l.Window, l.Ahead)
	}
	return nil
}
