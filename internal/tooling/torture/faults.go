package torture

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"paxon/cmd/paxon/cluster"
	"paxon/process"
	"paxon/quorum"
	"paxon/seasons"
)

// Kind is a kind of fault.
type Kind string

// The kinds of fault.
const (
	// Kill ends a process with kill -9. The process starts again if the variant recovers.
	Kill Kind = "kill"
	// Stop pauses a process with SIGSTOP for a time.
	Stop Kind = "stop"
	// Limp lets a process run for only 10 ms in each 100, by SIGSTOP and SIGCONT, for a time.
	Limp Kind = "limp"
	// Partition breaks links, in one direction or in both. Messages are lost meanwhile, or arrive afterwards.
	Partition Kind = "partition"
	// Delay slows links down.
	Delay Kind = "delay"
	// Restart stops a process with SIGTERM and starts it again.
	Restart Kind = "restart"
	// Damage is a Restart with a damaged file in the storage of the process. The process either goes on
	// without any loss, or refuses to start until the file is put back. Damage to the old history of a
	// broadcast is mended before the start.
	Damage Kind = "damage"
	// Edit is a Restart with another cluster, variant or list of peers in the configuration. The process
	// must refuse to start until the configuration is put back.
	Edit Kind = "edit"
	// Full makes the disk of a process full for a time. The process may end, and starts again later.
	Full Kind = "full"
	// Members is an edit of the configuration: it adds, removes or replaces processes, or moves the leader
	// and changes the window. A process that it replaces may have lost its disk.
	Members Kind = "members"
	// Join lets a new process ask the members for its number, and replace one of them. It may be killed while
	// it asks.
	Join Kind = "join"
	// Empty is a Restart without the state of the process's machine: its images, its own data, or both.
	Empty Kind = "empty"
	// Image is a Restart with a damaged image, or a Durable machine's damaged head. The process must start.
	Image Kind = "image"
	// Upgrade restarts one process after the other with the next version of its machine, by SIGTERM or
	// kill -9. Some go back on the way. The other faults go on meanwhile, except Members.
	Upgrade Kind = "upgrade"
	// Clock makes the clock of a replica step forward or back for a time. It hits one replica in a round.
	Clock Kind = "clock"
	// Move kills all processes, and starts them at new addresses, which only their files tell.
	Move Kind = "move"
	// Restore takes a backup, destroys the cluster, and begins a new one on the backup. That one adds a
	// member if it can. A MachineRound lacks this fault.
	Restore Kind = "restore"
	// Salvage ends a round after its other checks. It kills all processes, and begins a new cluster on the
	// backup from the directory of one. A round lacks it if the seed is a multiple of 3, unless it is the
	// only kind.
	Salvage Kind = "salvage"
	// DiskHang makes shared disks hang at their next write, for one process or for all, for a time.
	DiskHang Kind = "disk-hang"
	// DiskFull is like DiskHang, but writes fail and reads succeed.
	DiskFull Kind = "disk-full"
	// DiskGone is like DiskHang, but the disks vanish.
	DiskGone Kind = "disk-gone"
)

// Shared reports whether the kind needs shared disks.
func (k Kind) Shared() bool { return k == DiskHang || k == DiskFull || k == DiskGone }

// Needs says what a variant with so many processes lacks for the kind to occur, as in "expected a variant
// with shared disks". It is empty if the variant lacks nothing.
func (k Kind) Needs(v seasons.Variant, processes int) string {
	all := quorum.Processes(processes)
	withoutRestart := slices.Contains([]Kind{Kill, Stop, Limp, Partition, Delay, Clock}, k)
	switch {
	case k.Shared() && !v.Disks:
		return "with shared disks"
	case k == Clock && v.Liars != nil:
		return "without liars"
	case withoutRestart || k.Shared():
		return ""
	case !v.Recovers:
		return "whose processes restart"
	case k == Members && !Editable(v):
		return "whose members can change"
	case k == Join && (!Editable(v) || v.Roles.Assisted() || v.Storage != seasons.Stable):
		return "whose members can change, and all keep their votes on disk"
	case (k == Move || k == Upgrade) && !cluster.Survives(v, processes, all):
		return "that survives the crash of all processes"
	}
	return ""
}

// Kinds lists the kinds of a Round.
func Kinds() []Kind {
	return []Kind{
		Kill, Stop, Limp, Partition, Delay, Restart, Damage, Edit, Full, Members, Join, Move, Restore,
		Salvage, DiskHang, DiskFull, DiskGone,
	}
}

// machineKinds lists the kinds of a MachineRound.
func machineKinds() []Kind {
	kinds := slices.DeleteFunc(Kinds(), func(k Kind) bool { return k == Restore })
	return append(kinds, Empty, Image, Upgrade, Clock)
}

// ParseFaults reads a list of kinds, "all" or "none".
func ParseFaults(list string) ([]Kind, error) { return parseFaults(list, Kinds()) }

// ParseMachineFaults is ParseFaults for a MachineRound.
func ParseMachineFaults(list string) ([]Kind, error) { return parseFaults(list, machineKinds()) }

func parseFaults(list string, all []Kind) ([]Kind, error) {
	switch list {
	case "all":
		return all, nil
	case "none":
		return nil, nil
	}
	var kinds []Kind
	for name := range strings.SplitSeq(list, ",") {
		if !slices.Contains(all, Kind(name)) {
			return nil, fmt.Errorf("fault %q: expected all, none, or some of %s, separated by commas",
				name, strings.Trim(strings.ReplaceAll(fmt.Sprint(all), " ", ", "), "[]"))
		}
		if !slices.Contains(kinds, Kind(name)) {
			kinds = append(kinds, Kind(name))
		}
	}
	return kinds, nil
}

// Durations of faults, and the time between them.
const (
	shortest   = 50 * time.Millisecond
	longest    = 2 * time.Second
	longestGap = 800 * time.Millisecond
	mostDelay  = 60 * time.Millisecond
	limpRuns   = 10 * time.Millisecond
	limpRests  = 90 * time.Millisecond
	mostRoom   = 4 << 20 // Maximum size of a file while a disk is full, in bytes.
)

// fault is one fault of a schedule.
type fault struct {
	kind   Kind
	at     time.Duration // From the beginning of the round.
	lasts  time.Duration // Of Kill: the time until the process starts again, if it does.
	target process.ID    // Of all but Partition and Delay. A position among the processes that serve.
	links  []arrow       // Of Partition and Delay.
	hold   bool          // Of Partition: messages arrive afterwards, and are not lost.
	delay  time.Duration
	random uint64 // For further choices.
}

// arrow is a link in one direction.
type arrow struct{ from, to process.ID }

// schedule draws the faults of a round, in the order in which they begin. A round may have only some of the
// kinds, so that rare mixtures occur.
func schedule(random *rand.Rand, kinds []Kind, processes int, duration time.Duration) []fault {
	var chosen []Kind
	for _, k := range kinds {
		if random.IntN(4) > 0 {
			chosen = append(chosen, k)
		}
	}
	if len(chosen) == 0 {
		chosen = kinds
	}
	var faults []fault
	if len(chosen) == 0 {
		return nil
	}
	for at := within(random, 0, longestGap); at < duration; at += within(random, 0, longestGap) {
		f := fault{
			kind: chosen[random.IntN(len(chosen))], at: at, lasts: within(random, shortest, longest),
			target: process.ID(1 + random.IntN(processes)), random: random.Uint64(),
		}
		switch f.kind {
		case Partition:
			f.links, f.hold = drawLinks(random, processes), random.IntN(2) == 0
		case Delay:
			f.links, f.delay = drawLinks(random, processes), within(random, time.Millisecond, mostDelay)
		default:
		}
		faults = append(faults, f)
	}
	return faults
}

func within(random *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(random.Int64N(int64(most-least)))
}

// drawLinks draws the links that break: all between two groups, all of one process, all in one direction of
// it, or each with a chance of one half.
func drawLinks(random *rand.Rand, processes int) []arrow {
	alone := process.ID(1 + random.IntN(processes))
	groups := random.Uint64()
	side := func(p process.ID) bool { return groups>>(uint(p)%64)&1 == 1 }
	var cut func(a arrow) bool
	switch random.IntN(5) {
	case 0:
		cut = func(a arrow) bool { return side(a.from) != side(a.to) }
	case 1:
		cut = func(a arrow) bool { return a.from == alone || a.to == alone }
	case 2:
		cut = func(a arrow) bool { return a.from == alone }
	case 3:
		cut = func(a arrow) bool { return a.to == alone }
	default:
		cut = func(arrow) bool { return random.IntN(2) == 0 }
	}
	var links []arrow
	for _, a := range arrows(processes) {
		if cut(a) {
			links = append(links, a)
		}
	}
	return links
}

// arrows are all links of a number of processes.
func arrows(processes int) []arrow {
	var all []arrow
	for from := range processes {
		for to := range processes {
			if from != to {
				all = append(all, arrow{process.ID(from + 1), process.ID(to + 1)})
			}
		}
	}
	return all
}
