package bench

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/seasons/catalog"
)

// Fault is what happens to a cluster in the middle of a measurement.
type Fault string

// The faults. The first five after NoFault strike the leader.
const (
	NoFault   Fault = "none"    // Nothing happens, so every change of leader is a false one.
	Terminate Fault = "sigterm" // The leader hands over, and stops.
	KillNow   Fault = "sigkill" // The leader ends at once, and the kernel closes its connections.
	Freeze    Fault = "freeze"  // The leader gets SIGSTOP, and its connections stay open.
	Drop      Fault = "drop"    // The links of the leader let nothing through, and stay open.
	Limp      Fault = "limp"    // The leader runs 10 ms in each 100.
	Roll      Fault = "roll"    // One member after the other gets SIGTERM, starts again and catches up.
	PauseAll  Fault = "pause"   // All members pause together, 50 ms in each 100.

	CrashLoop    Fault = "loop"     // The first leader is killed, and again 100 ms after each restart.
	LostMajority Fault = "majority" // A majority with the leader is killed, and restarts after the window.
)

// NeverBack stands in a report for a wait that has not ended.
const NeverBack = "never comes back"

// Faults returns all faults, in the order of a report.
func Faults() []Fault {
	return []Fault{NoFault, Terminate, KillNow, Freeze, Drop, Limp, Roll, PauseAll, CrashLoop, LostMajority}
}

// restarts reports whether members start again. They then replay the whole history.
func (f Fault) restarts() bool { return f == Roll || f == CrashLoop || f == LostMajority }

// Suits reports whether a setting can have the fault. Not every variant lets a process start again.
func (f Fault) Suits(s Setting, of *catalog.Catalog) bool {
	v, err := of.ByName(s.withDefaults(of).Variant)
	return !f.restarts() || s.System != "" || err != nil || v.Recovers // Check reports the error.
}

// title is the name of a fault in tables and pictures.
func (f Fault) title() string {
	return map[Fault]string{
		NoFault: "no fault", Terminate: "SIGTERM", KillNow: "kill -9", Freeze: "freeze", Drop: "silent link",
		Limp: "limp", Roll: "rolling restart", PauseAll: "all pause",
		CrashLoop: "crash loop", LostMajority: "majority lost",
	}[f]
}

// window is how long a measurement of a duration lasts before the fault, and how long after it. A limp and a
// rolling restart take time to unfold, so they get twice as much.
func (f Fault) window(duration time.Duration) time.Duration {
	if f == Limp || f == Roll {
		return duration
	}
	return duration / 2
}

// sudden reports whether the leader is lost without a warning.
func (f Fault) sudden() bool { return f == KillNow || f == Freeze || f == Drop }

// Outage is what the client saw of a fault.
type Outage struct {
	Leader process.ID `json:"leader"`    // The leader when the fault began,
	Client process.ID `json:"clientAt"`  // and the member that had the client then.
	At     float64    `json:"atSeconds"` // Since the beginning of the measured time.
	// Before is the window that ends with the fault. After begins with it, and is equally long. It goes on
	// until the client has an answer, and until a rolling restart is complete. If the client gives up,
	// After.Gap is Open, and the deliveries are not compared.
	Before Window `json:"before"`
	After  Window `json:"after"`
	// Returns are those of a rolling restart with a Bandwidth, in their order.
	Returns []Return `json:"returns,omitempty"`
}

// Return is how a member came back in a rolling restart.
type Return struct {
	Down    float64 `json:"downSeconds"`    // From its end until it was open again.
	CatchUp float64 `json:"catchUpSeconds"` // From then until it had caught up.
	// Behind says that it still lagged after CatchUp. The rolling restart has then ended.
	Behind bool `json:"behind,omitempty"`
}

// final reports whether the client has given up. The outage may be nil.
func (o *Outage) final() bool { return o != nil && o.After.Gap.Open }

// Window is a part of the measured time.
type Window struct {
	Seconds float64 `json:"seconds"`
	Answers int64   `json:"answers"`
	Gap     Gap     `json:"longestGap"`      // The longest of those that end in the window.
	Changes int     `json:"changesOfLeader"` // How often a member took over.
}

func (w Window) perSecond() float64 { return float64(w.Answers) / w.Seconds }

// faulty reports whether the settings have faults. Either all have one, or none has.
func (c Config) faulty() bool { return len(c.Settings) > 0 && c.Settings[0].Fault != "" }

// mostBusy bounds Config.Busy.
const mostBusy = 256

func (c Config) checkFaults() error {
	if c.Busy < 0 || c.Busy > mostBusy || c.Busy > 0 && !c.faulty() {
		return wrong("busy", c.Busy, fmt.Sprintf("0 to %d, and a list of faults in --kill", mostBusy))
	}
	for _, s := range c.Settings {
		switch {
		case s.Fault == "" && !c.faulty():
		case !c.faulty() || !slices.Contains(Faults(), s.Fault):
			return wrong("kill", fmt.Sprintf("%q", s.Fault), "one of "+faultNames()+" for each setting")
		case s.Processes < leastToKill || s.InProcess:
			return wrong("kill", s.Fault, fmt.Sprintf("at least %d processes, each on its own", leastToKill))
		case len(c.Machines) > 0 || !c.LoadFrom.isHere():
			return wrong("kill", s.Fault, "all processes on this machine, which sends the signals")
		case c.Kill != nil || c.Lie != nil || c.Messages > 0:
			return wrong("kill", s.Fault, "no other crash, no lie and no number of messages")
		case !s.Fault.Suits(s, c.Catalog):
			return wrong("kill", s.Fault, "a variant with recovery, which "+s.Variant+" lacks")
		}
	}
	return nil
}

func faultNames() string {
	var names []string
	for _, f := range Faults() {
		names = append(names, string(f))
	}
	return strings.Join(names, ", ")
}

// aftermath is the least time for which the load goes on after a fault.
func (c Config) aftermath(f Fault, firstRound bool) time.Duration {
	if firstRound && f.sudden() {
		return c.Aftermath
	}
	return 0
}
