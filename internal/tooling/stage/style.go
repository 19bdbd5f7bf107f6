package stage

import "math/rand/v2"

// percent is the chance of an event.
type percent int

// The chances that runs of whole attempts use.
const (
	never     percent = 0
	rarely    percent = 6
	sometimes percent = 25
	evenly    percent = 50
	mostly    percent = 75
	always    percent = 100
)

// style has the chances of one run of whole attempts. A mistake needs a few kinds of fault, and other kinds
// hide it. So each run has much of some kinds, and nothing of the rest.
type style struct {
	instances int // The run uses so many instances.
	episodes  int // It has at most so many episodes.
	stride    int // The number of a proposer's round grows by at most so much, unless the round overtakes.

	// These are drawn for each episode.
	sameProposer percent // The proposer is that of the episode before.
	resume       percent // No attempt begins. The messages that stayed behind go on.
	overtake     percent // The round is above all others.
	pipeline     percent // The proposer begins in all instances at once.
	bypass       percent // The quorum lacks the process that alone heard a phase, so two values compete.
	rival        percent // A second process proposes at the same time.
	slowDisk     percent // The disk of one process is slow.

	// These are drawn after each episode.
	cancel          percent // The proposer cancels its operations.
	settle          percent // For each process: it settles some decided instances. Likewise: it forgets them.
	restartProposer percent
	restartAcceptor percent // It is the one with the slow disk, if there is one.
	pause           percent // Timers fire and slow disks catch up, while no message arrives.

	// These are drawn for each hop.
	narrow        percent // A later phase reaches only one process.
	echo          percent // The old messages return that belong to the same hop of their own episode.
	stray         percent // Some old messages of any hop return.
	repeat        percent // Each message arrives twice.
	batch         percent // Each process takes all its inputs in one Turn.
	restartMidway percent // A process restarts before the fsyncs of the hop end.
}

// drawStyle draws the style of a run. A value that is listed twice is twice as likely.
func drawStyle(r *rand.Rand, instances int) style {
	instances = oneOf(r, 1, 1, instances)
	return style{
		instances: instances,
		episodes:  baseEpisodes + episodesPerInstance*instances,
		stride:    oneOf(r, 1, 1, 4),

		sameProposer: oneOf(r, never, evenly, mostly),
		resume:       oneOf(r, never, never, sometimes),
		overtake:     oneOf(r, never, evenly, always),
		pipeline:     oneOf(r, never, evenly),
		bypass:       oneOf(r, evenly, always),
		rival:        oneOf(r, never, never, never, evenly),
		slowDisk:     oneOf(r, never, always),

		cancel:          oneOf(r, never, never, evenly),
		settle:          oneOf(r, never, evenly),
		restartProposer: oneOf(r, never, evenly, always),
		restartAcceptor: oneOf(r, never, evenly, mostly),
		pause:           oneOf(r, never, never, sometimes),

		narrow:        oneOf(r, sometimes, evenly, mostly, mostly),
		echo:          oneOf(r, never, mostly),
		stray:         oneOf(r, never, never, sometimes),
		repeat:        oneOf(r, never, never, evenly),
		batch:         oneOf(r, never, always, always),
		restartMidway: oneOf(r, never, never, rarely),
	}
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }
