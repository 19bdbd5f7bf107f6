package sim

import (
	"paxon/process"
)

// MachineMark is a Mark of runs of a replicated machine. Their harness reports it as a process.Fact.
type MachineMark uint8

// The marks of machines.
const (
	ImageWritten        MachineMark = iota // A replica stored an image of its machine.
	ImageFetched                           // It stored the image of a peer.
	FetchFailed                            // A fetch ended without an image.
	ImageInstalled                         // The broadcast skipped to an image.
	ImageRestored                          // A running replica restored an image.
	ImageDamaged                           // A replica found an image damaged.
	BeginLost                              // A crash brought back the history from before an image.
	StartedOnImage                         // A replica restarted from its image.
	StartedOnMark                          // A Durable machine restarted from its mark.
	StartedHalfRestored                    // A Durable machine had crashed in Restore.
	StateEmptied                           // A replica restarted without its files.
	CommandRepeated                        // A retry got the result of an earlier attempt.
	ResultDropped                          // A retry found the result dropped.
	SessionEvicted                         // A command found its session evicted.
	CommandSkipped                         // An image had a command that waited.
	CommandUnknown                         // An image had forgotten the client of such a command.
	ReadWaited                             // A survey ended ahead of the applier.
	ReplicaStopped                         // A replica stopped, because its results differ.
	machineMarks
)

// String names what happened.
func (m MachineMark) String() string {
	return [...]string{
		ImageWritten:        "image written",
		ImageFetched:        "image fetched",
		FetchFailed:         "fetch failed",
		ImageInstalled:      "image installed",
		ImageRestored:       "image restored",
		ImageDamaged:        "damaged image discarded",
		BeginLost:           "skip lost in a crash",
		StartedOnImage:      "start on an image",
		StartedOnMark:       "start on a mark",
		StartedHalfRestored: "start after half a Restore",
		StateEmptied:        "state emptied",
		CommandRepeated:     "retry answered with its result",
		ResultDropped:       "retry without its result",
		SessionEvicted:      "session evicted",
		CommandSkipped:      "waiting command in an image",
		CommandUnknown:      "waiting command unknown",
		ReadWaited:          "read waited for the applier",
		ReplicaStopped:      "differing replica stopped",
	}[m]
}

// Judge is process.Fact.
func (MachineMark) Judge() process.Judge { return nil }

// MachineMarks counts how often each MachineMark was made.
type MachineMarks struct{ tally[MachineMark] }

// Add adds the counts of o.
func (m *MachineMarks) Add(o *MachineMarks) { m.add(&o.tally) }

func (m *MachineMarks) observe(o Observation) {
	n, _ := o.Of.(Noted)
	if mark, is := n.Fact.(MachineMark); is {
		m.make(mark)
	}
}
