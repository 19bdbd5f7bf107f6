package sim

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/sim/liar"
	"paxon/tob"
)

// Schedule is a run written down: every choice of the driver that is not the calm one. The driver of a
// replay draws nothing. So one choice can be removed and all others stay, and a schedule stays valid when the
// simulator draws in another way.
//
// All else is calm. Processes start at once. Each message arrives once, and each operation on a disk ends,
// after Calm. Operations in flight at a crash are lost.
type Schedule struct {
	Variant   string // The name of the composition.
	Processes int
	Spares    int           // More processes, for edits. They start by ActStart, or when the faults heal.
	Disks     int           // Shared ones, if the composition has any.
	Duration  time.Duration // As in Config: then all faults heal. In a Session, 0 waits for ActHeal.
	Bound     time.Duration // As in Config.
	Steps     uint64        // As in Config.
	Limits    tob.Limits
	Switches  []Switch
	Lines     []Line // One for each process and spare, or none if the bandwidth has no limit.
	Seed      uint64 // Of the run that was recorded. It is the World.Seed of a replay.
	// Property is the one that the run violates, and Detail what was seen; both are empty if it violates
	// none.
	Property, Detail string

	// Level is the part of the composition that runs in a Session. It is empty in a recorded run, which
	// has all parts.
	Level Level
	// Events is how many events the run of a Session has had. It is 0 in a recorded run.
	Events int

	Interventions []Intervention
}

// Calm is how long a message or an operation on a disk takes without an intervention.
const Calm = 500 * time.Microsecond

// Act is what an intervention does.
type Act string

// The kinds of intervention, with the fields that each has beside At.
const (
	// ActStart starts Process.
	ActStart Act = "start"
	// ActClient starts the outsider Client, with a client that Process gives out. If Message is "careless",
	// the outsider also sends other payloads under its sequences: see Config.Careless.
	ActClient Act = "client"
	// ActBroadcast broadcasts Payload at Process, for the outsider Client if that is not 0. Otherwise Process
	// broadcasts More with it, in one call.
	ActBroadcast Act = "broadcast"
	// ActHand hands message Sequence of the outsider Client to Process as well.
	ActHand Act = "hand"
	// ActCrash crashes Process, which restarts after For. If For is 0, it restarts when the faults heal.
	ActCrash Act = "crash"
	// ActGone keeps Process down for good once the faults heal.
	ActGone Act = "gone"
	// ActCut breaks Links, each from its first process to its second, and mends them after For.
	ActCut Act = "cut"
	// ActStall makes the disk of Process, or the shared Disk, hang for For.
	ActStall Act = "stall"
	// ActVanish takes the shared Disk away, and gives it back after For. If For is 0, it never comes back.
	ActVanish Act = "vanish"
	// ActTruncate drops all delivered batches from the history of Process.
	ActTruncate Act = "truncate"
	// ActEdit calls Edit at Process. A process that has left by an edit is switched off at once.
	ActEdit Act = "edit"
	// ActKill takes Process down for good at once.
	ActKill Act = "kill"

	// ActFailover gives Process, or all if that is 0, the setting of failover that Message names: "timeout",
	// "hints" or "doubt". It holds from the next start on. Without one, a process has omega.ByTimeout.
	ActFailover Act = "failover"
	// ActHint tells Process that From may have crashed. It also happens after the faults have healed.
	ActHint Act = "hint"
	// ActStop makes Process resign, and crash when it is relieved or has waited for a time-out. It then
	// restarts as after ActCrash.
	ActStop Act = "stop"
	// ActPause keeps Process from running for For. If Message is "timers", its timers and calls then come
	// before the messages that have arrived: see World.Pause.
	ActPause Act = "pause"

	// ActLiar makes Process a liar from the beginning.
	ActLiar Act = "liar"
	// ActTwins lets each of the two twins of the liar Process exchange messages only with its list in Sees.
	// A liar has a twin if the schedule has such an intervention.
	ActTwins Act = "twins"
	// ActLie makes the liar Process tell a Lie, which Seed decides in detail, for For. By hand it has
	// neither. It then makes Process a liar that shows To, or all others if that is 0, Payload in place of
	// each value.
	ActLie Act = "lie"

	// The kinds that follow change one event: the first one at At or later that matches their fields, or
	// the Nth one if that is set.

	// ActLoss loses a message called Message from From to To.
	ActLoss Act = "loss"
	// ActDelay makes such a message arrive after For.
	ActDelay Act = "delay"
	// ActCopy makes it arrive a second time, after For.
	ActCopy Act = "copy"
	// ActDisk makes an operation take For: one of Process on its own disk, or of any process on the shared
	// Disk.
	ActDisk Act = "disk"
	// ActKept lets Kept operations survive of those in flight at a crash of Process. Its storage, its
	// history and each shared disk are one such event each, in this order.
	ActKept Act = "kept"

	// The kinds that follow are only done by hand: see Intervention.Rank.

	// ActCall calls the operation Message at Process, with Instance, Round, Payload and To as it needs them.
	ActCall Act = "call"
	// ActElect makes Process, or all if that is 0, elect To until the faults heal. If To is 0, the leader
	// election decides again.
	ActElect Act = "elect"
	// ActMend mends Links, or gives the shared Disk back.
	ActMend Act = "mend"
	// ActHeal ends all faults.
	ActHeal Act = "heal"
	// ActNow makes a coming event happen at once: a message, a timer or an operation on a disk. The event is
	// the Nth oldest that has From, To, Disk and the name Message.
	ActNow Act = "now"
	// ActHold keeps such an event back, until ActNow or ActMove takes it or the faults heal.
	ActHold Act = "hold"
	// ActMove puts such an event behind the first Place of the others.
	ActMove Act = "move"
)

// actResume names the end of a pause among the coming events of a Session. No schedule has it.
const actResume Act = "resume"

// actPiece likewise names the end of a piece on a Line.
const actPiece Act = "piece"

// timersFirst is the Message of an ActPause after which messages come last.
const timersFirst = "timers"

// acts lists the kinds of intervention, the most important first: minimising removes the last ones first.
func acts() []Act {
	return []Act{
		ActLiar, ActEdit, ActFailover, ActClient, ActBroadcast, ActTwins, ActLie, ActCrash, ActKept, ActGone,
		ActKill, ActStop, ActHand, ActStart, ActCut, ActVanish, ActPause, ActHint, ActStall, ActTruncate,
		ActLoss, ActCopy, ActDelay, ActDisk,
	}
}

// handActs lists the kinds of intervention that can be done by hand.
func handActs() []Act {
	return []Act{
		ActCall, ActBroadcast, ActHand, ActCrash, ActStart, ActElect, ActCut, ActVanish, ActMend, ActHeal,
		ActNow, ActHold, ActMove, ActLoss, ActCopy, ActLie,
	}
}

// Intervention is one choice of the driver that is not the calm one. Act decides which fields are set.
type Intervention struct {
	Act      Act
	At       time.Duration // Since the beginning of the run.
	For      time.Duration
	Process  process.ID
	From, To process.ID
	Message  string // The first word of the message's text in a trace, such as ackREAD. See OwnNames.
	Nth      int    // 0 and 1 are for the first.
	Links    []Link
	Disk     int // From 1.
	Kept     int
	Client   int // From 1, in the order in which outsiders begin.
	Sequence uint64
	Payload  string
	More     []string
	Edit     tob.Edit // Without Addresses.
	Lie      liar.Lie
	Seed     uint64
	Sees     [2][]process.ID

	// Rank is above 0 if the intervention is done by hand in a Session. It then follows Rank − 1 events that
	// happened by themselves at its time. Interventions by hand happen in the order of the schedule, and
	// have no For: a fault lasts until another one ends it. ActCrash has its own Kept. ActLoss and ActCopy
	// take a message in flight, which they name as ActNow does.
	Rank     int
	Instance register.Instance // 0 and 1 are for the first.
	Round    uint64            // The number of a round.
	Place    int
}

// stepwise says whether the schedule is that of a Session.
func (s Schedule) stepwise() bool {
	return s.Level != "" || s.Events > 0 || slices.ContainsFunc(s.Interventions, Intervention.byHand)
}

// Edited reports whether the members may change in the run.
func (s Schedule) Edited() bool {
	return s.Spares > 0 || slices.ContainsFunc(s.Interventions, func(i Intervention) bool {
		return i.Act == ActEdit || i.Act == ActKill
	})
}

// Liars lists the processes that lie in the run, in ascending order.
func (s Schedule) Liars() []process.ID {
	var liars uint64
	for _, i := range s.Interventions {
		if i.Act == ActLiar || i.Act == ActLie && i.byHand() {
			liars |= 1 << i.Process
		}
	}
	return processesOf(liars)
}

func (i Intervention) byHand() bool { return i.Rank > 0 }

// aimed says whether an intervention by hand names a coming event.
func (i Intervention) aimed() bool {
	return slices.Contains([]Act{ActNow, ActHold, ActMove, ActLoss, ActCopy}, i.Act)
}

// payloads are those of the messages that an ActBroadcast broadcasts.
func (i Intervention) payloads() []string { return append([]string{i.Payload}, i.More...) }

// Link is one direction of a link.
type Link struct{ From, To process.ID }

// scheduled says whether the intervention happens at a time of its own, rather than to an event.
func (i Intervention) scheduled() bool { return !i.timeless() && i.thing() == (thing{}) }

// timeless says whether the time of an intervention has no meaning.
func (i Intervention) timeless() bool { return i.Act == ActGone || i.Act == ActLiar }

// thing names the events that an intervention can change.
type thing struct {
	of       thingKind
	from, to process.ID // Or in to alone the process.
	message  string
	disk     int
}

type thingKind uint8

const (
	_ thingKind = iota
	aMessage
	anOperation // On a disk.
	aSurvival   // Of operations in flight.
)

// thing names the events that the intervention can change. It is empty if the intervention happens by itself.
func (i Intervention) thing() thing {
	switch i.Act {
	case ActLoss, ActDelay, ActCopy:
		return thing{of: aMessage, from: i.From, to: i.To, message: i.Message}
	case ActDisk:
		return thing{of: anOperation, to: i.Process, disk: i.Disk}
	case ActKept:
		return thing{of: aSurvival, to: i.Process}
	default:
		return thing{}
	}
}
