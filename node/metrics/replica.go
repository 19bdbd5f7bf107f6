package metrics

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"paxon/internal/hidden"
	"paxon/node"
	"paxon/register"
)

// Replica is the state of a replicated state machine at one process.
type Replica struct {
	// Applied is the first instance that is not applied, 0 without a valid state. Next is the first that is
	// not delivered.
	Applied, Next register.Instance
	// ImageBytes is the size of the newest snapshot. Written and Fetched count those since the start.
	ImageBytes       int64
	Written, Fetched uint64
	// NeedsImage says that the replica waits for a snapshot, or restores one.
	NeedsImage bool
	// Blocked is set while one command takes too long.
	Blocked error
	// Failed counts the images since the start that could not be written.
	Failed uint64
	// ClockOffset and TimeAhead are those of machine.Status.
	ClockOffset, TimeAhead time.Duration
	// Stalled says that the machine is too far behind to serve.
	Stalled bool
	// DamagedImage is that of machine.Status.
	DamagedImage string
}

// OfReplica observes a process with a state machine. Programs call machine.Replica.Monitor instead. The
// process is Ready only while its machine is not blocked or stalled, and needs no image.
func OfReplica(n *node.Node, state func(ctx context.Context) (Replica, error)) *Monitor {
	return newMonitor(replica{broadcaster{n}, state}, hidden.Get(n))
}

type replica struct {
	broadcaster
	state func(ctx context.Context) (Replica, error)
}

func (r replica) status(ctx context.Context) (Status, error) {
	state, err := r.state(ctx)
	if err != nil {
		return Status{}, err
	}
	s, err := r.broadcaster.status(ctx)
	s.Replica = &state
	return s, err
}

func (r replica) Ready(ctx context.Context) error {
	unready := r.broadcaster.Ready(ctx)
	switch state, err := r.state(ctx); { // It may know why the machine is stalled.
	case err != nil:
		return cmp.Or(unready, err)
	case unready != nil && !state.Stalled:
		return unready
	case state.NeedsImage:
		return &node.StalledError{
			What: fmt.Sprintf("%v waits for a snapshot: use another one for now", r.ID()),
		}
	case state.Blocked != nil:
		return state.Blocked
	}
	return unready
}

func collectReplica(out emitter, r Replica) {
	out.gauge("paxon_machine_unapplied_instances", "Instances that are delivered and not yet applied.",
		float64(r.Next-min(r.Applied, r.Next)))
	out.flag("paxon_machine_blocked", "1 while one command takes longer than the patience.", r.Blocked != nil)
	out.flag("paxon_machine_stalled", "1 while the machine is too far behind to serve.", r.Stalled)
	out.gauge("paxon_machine_clock_offset_seconds",
		"How far the clock is ahead of the members' clocks, 0 within the tolerance.", r.ClockOffset.Seconds())
	out.gauge("paxon_machine_time_ahead_seconds",
		"How far the agreed time is ahead of the members' clocks, 0 within the tolerance.",
		r.TimeAhead.Seconds())
	out.flag("paxon_image_needed", "1 while the replica waits for a snapshot, or restores one.", r.NeedsImage)
	out.gauge("paxon_image_size_bytes", "Size of the newest snapshot, 0 without one.", float64(r.ImageBytes))
	out.counter("paxon_images_written_total", "Snapshots that the replica has written.", r.Written)
	out.counter("paxon_images_failed_total", "Snapshots that the replica could not write.", r.Failed)
	out.counter("paxon_images_fetched_total", "Snapshots that the replica has fetched from peers.", r.Fetched)
}
