package walk

import (
	"cmp"
	"fmt"
	"time"

	"paxon/process"
)

// Kind is a kind of step.
type Kind int

// The kinds of steps. P, Q and N are the fields of Step.
const (
	Start      Kind = iota // Start P.
	Stop                   // Stop P in order.
	Kill                   // Kill P, or all if P is 0.
	PowerCut               // Cut the power of P, or of all if P is 0.
	Lose                   // P loses its disk.
	Empty                  // Restart P without the state of its machine.
	Flood                  // Write more than absentBytes.
	Truncate               // Drop the history at all processes.
	Add                    // Add the newcomer or learner P, whose Arrival is N, and the newcomer Q if any.
	Learn                  // Make the newcomer or member P a learner. N is an Arrival.
	Replace                // Replace the member or waiting newcomer P by the newcomer Q. N is an Arrival.
	ReplaceAll             // Replace all members by the newcomers from Q on. N is the Arrival of Q.
	Remove                 // Remove P, and Q unless that is 0.
	Cancel                 // Call off the change of members that waits.
	Lead                   // Make P the leader.
	Window                 // Set the window to N.
	Clients                // Set the size of the table of clients to N.
	Announce               // Announce the right address of P.
	Mistype                // Announce a wrong address of P.
	Move                   // Stop P, announce a new address, and start it there. N = 1 announces first.
	MoveAll                // Give all processes new addresses in their files. N = 1 swaps the old ones.
	Backup                 // Take a backup at P.
	Salvage                // Write N times. Crash P, and Q unless that is 0. Choose one of their backups.
	Restore                // Begin a cluster of N founders on the last backup.
	// These kinds are procedures, during which clients write.
	Roll     // Restart all members, then P, which misses a backlog of N writes, and then Q.
	Evict    // Kill P. Remove it on a full link, or replace it by the newcomer Q if any.
	Freeze   // Pause the leader while the non-voter P has a backlog on a thinner line.
	Leftover // Run a process of an earlier cluster. With N = 1, all others restart beside it.
	Cycle    // Restart all processes from P on, paced by readiness. The kind Stop + N ends each.
	Overload // The clients of P fill the links.
	// These kinds are for tended walks.
	Join      // The newcomer Q joins under a new name. N is a Joiner.
	Rejoin    // The newcomer Q joins under the name of P, whose directory is gone, and with the same file.
	Cut       // Cut the link between P and Q.
	Partition // Cut P, and Q unless that is 0, off from all others.
	Mend      // End the cut or the partition.
	Pause     // Pause P, and Q unless that is 0, for longer than replaceAfter.
	Block     // The machine of P blocks while Q restarts in order.
	Wait      // Wait for longer than replaceAfter.
	// Fill makes all disks small, and fills them. A supervisor restarts the processes N times.
	Fill
	// These kinds flip bits at P, and at Q unless that is 0.
	RotHistory  // In an old batch. With N = 1, a further member is lost.
	RotSnapshot // In the snapshots, or in the head of a Durable machine.
	// These kinds are for walks with bursts.
	Throttle // The disk of P is the only slow one from now on. If P is 0, all disks are slow.
	Burst    // Send N long writes at once. P loses its power meanwhile and restarts, unless it is 0.
	// Degrade makes one in N fsyncs slow for a while: at P, or at all if P is 0. Q is down, unless it is 0.
	Degrade
	kinds
)

// Arrivals say how a newcomer comes.
const (
	Comes    = iota // It starts before the command, and its file lists the founders, even if none is left.
	Sparse          // Its file lists one member.
	Late            // It does not start with the command, and perhaps never.
	Mistyped        // It starts with all processes in its file, and the command has a wrong address.
	Known           // It is no newcomer, and only its role changes.
)

// Joiners say what joins.
const (
	AsMember  = iota
	AsSpare   // It waits for the place of a member.
	AsLearner // It never votes by itself.
	TooOld    // It wants a vote. Its machine replays slowly, and lacks the version in force.
	Broken    // It wants a vote. Its machine fails, some seconds into the first Restore or Apply.
)

// Step is one thing that an operator does, or that happens to a cluster.
type Step struct {
	Do   Kind
	P, Q process.ID
	N    int
	// At takes the command. If it cannot, the first process that can does.
	At process.ID
	// Haste is the time after which the operator interrupts a command, and takes the next step. With 0 the
	// operator waits, and the cluster is judged.
	Haste time.Duration
	// Busy is the time by which a client's writes at At precede the step. With 0 no write is in flight.
	Busy time.Duration
	// Away is how long each process of a Cycle is down before a client writes. With 0 the cluster is idle.
	// In a Salvage, it is the time from the last write to the crash.
	Away time.Duration
	// Fsync is the time of a slow fsync in a Degrade.
	Fsync time.Duration
	// SameMachine gives the newcomer of a Replace the address of P, which has lost its disk.
	SameMachine bool
	// Unplugged makes the crash of a Salvage a power cut, and not a kill. See also RollBack.
	Unplugged bool
	// Deposed begins a Salvage by cutting the leader P off. P gets writes that it cannot decide. The N writes
	// then go to another process.
	Deposed bool
}

// String tells an operator what to do.
func (s Step) String() string {
	words := cmp.Or(s.fault(), s.rotWords(), s.slowWords(), s.degradeWords(), s.salvageWords(), s.command())
	words = cmp.Or(s.rollBackWords(), words)
	if s.At != 0 {
		words += fmt.Sprintf(" (at %v)", s.At)
	}
	if s.Busy > 0 {
		words += fmt.Sprintf(", %v after a client has begun to write there", s.Busy)
	}
	if s.Haste > 0 {
		words += fmt.Sprintf("; go on after %v", s.Haste)
	}
	return words
}

// fault describes a step that is no edit, and is empty for an edit.
func (s Step) fault() string {
	who := "all processes"
	if s.P != 0 {
		who = s.P.String()
	}
	addresses := "new addresses"
	if s.N == 1 {
		addresses = "each other's addresses"
	}
	both := who
	if s.Q != 0 {
		both += " and " + s.Q.String()
	}
	as := map[int]string{
		AsMember: "a member", AsSpare: "a spare", AsLearner: "a learner",
		TooOld: "a member with too old a machine", Broken: "a member whose machine fails",
	}[s.N]
	evict := "remove it"
	if s.Q != 0 {
		evict = "replace it by " + s.Q.String()
	}
	if s.Do == Cycle {
		return fmt.Sprintf("%v, and start it after %v; likewise all others, each once the last is ready",
			Step{Do: Stop + Kind(s.N), P: s.P}, s.Away)
	}
	return map[Kind]string{
		Overload: "fill the links by writes at " + who,
		Roll: fmt.Sprintf("restart the other members, then %v, which misses %d long writes, and then %v, "+
			"each once the last is ready", s.P, s.N, s.Q),
		Evict:    "kill -9 " + who + ", fill the leader's link, and " + evict,
		Freeze:   "pause the leader while " + who + " receives a burst on a thinner line",
		Leftover: fmt.Sprintf("run a process of an earlier cluster; all others restart: %t", s.N == 1),
		Join:     fmt.Sprintf("%v joins as %s", s.Q, as),
		Rejoin:   fmt.Sprintf("%v joins with the file of %v", s.Q, s.P),
		Cut:      "cut the link between " + both, Partition: "cut " + both + " off", Mend: "mend all links",
		Pause: fmt.Sprintf("pause %s for %v", both, longWait), Wait: fmt.Sprint("wait for ", longWait),
		Block: fmt.Sprintf("the machine of %v blocks while %v restarts", s.P, s.Q),
		Start: "start " + who, Stop: "stop " + who, Kill: "kill -9 " + who,
		PowerCut: "cut the power of " + who,
		Lose:     "kill -9 " + who + ", and delete its directory",
		Empty:    "stop " + who + ", delete machine/ in its directory, and start it",
		Flood:    fmt.Sprintf("write %d messages of %d bytes", floodWrites, floodBytes),
		Fill:     fmt.Sprintf("fill all disks, restart %d times under load, and follow the manual", s.N),
		Truncate: "truncate the history at all processes",
		MoveAll:  "stop all processes, write " + addresses + " into all files, and start those that ran",
		Backup:   "paxon backup --to " + who,
		Restore:  fmt.Sprintf("stop all processes; paxon restore the last backup at %d new founders", s.N),
	}[s.Do]
}

// command describes an edit.
func (s Step) command() string {
	newcomer, before, address := s.P, "", "ADDRESS"
	if s.Do == Replace || s.Do == ReplaceAll {
		newcomer = s.Q
	}
	switch s.N {
	case Comes, Mistyped:
		before = fmt.Sprintf("start %v; ", newcomer)
	case Sparse:
		before = fmt.Sprintf("start %v with one member in its file; ", newcomer)
	}
	if s.N == Mistyped {
		address = "TYPO"
	}
	if s.SameMachine {
		address = fmt.Sprintf("ADDRESS-OF-%d", s.P)
	}
	const members = "paxon members "
	move := fmt.Sprintf("stop %v; %sadd %d=NEW", s.P, members, s.P)
	if s.N == 1 {
		move = fmt.Sprintf("%sadd %d=NEW; stop %v", members, s.P, s.P)
	}
	add := fmt.Sprintf("%s%sadd %d=%s", before, members, s.P, address)
	remove := fmt.Sprintf("%sremove %d", members, s.P)
	if s.Q != 0 {
		add, remove = fmt.Sprintf("start %v; %s %d=ADDRESS", s.Q, add, s.Q), fmt.Sprintf("%s %d", remove, s.Q)
	}
	return map[Kind]string{
		Add:     add,
		Learn:   fmt.Sprintf("%s%sadd --learner %d=%s", before, members, s.P, address),
		Replace: fmt.Sprintf("%s%sreplace %d %d=%s", before, members, s.P, s.Q, address),
		ReplaceAll: fmt.Sprintf("start a newcomer after %v for each member but one; %s%sreplace FIRST %d=%s "+
			"and all other pairs", s.Q, before, members, s.Q, address),
		Remove:   remove,
		Cancel:   members + "cancel",
		Lead:     fmt.Sprintf("%slead %d", members, s.P),
		Window:   fmt.Sprintf("%sset --window %d", members, s.N),
		Clients:  fmt.Sprintf("%sset --clients %d", members, s.N),
		Announce: fmt.Sprintf("%sadd %d=ADDRESS", members, s.P),
		Mistype:  fmt.Sprintf("%sadd %d=TYPO", members, s.P),
		Move:     move + "; start it there with an updated file",
	}[s.Do]
}
