package benchcmd

import (
	"slices"
	"strings"
	"time"

	"paxon/bench"
	"paxon/command/internal/cli"
)

// The defaults of --kill with a list of faults.
const (
	faultDuration = time.Second
	faultWarmUp   = 200 * time.Millisecond
	faultRepeat   = 3
	faultSlice    = 10 * time.Millisecond
	faultSlices   = 1000 // At most.
	// faultAftermath shows the return of a system that waits for a time-out of 1 to 3 s.
	faultAftermath = 3 * time.Second
	// faultHistory is the longest measurement in which Paxon keeps its whole history. A longer one at full
	// load would fill the disk.
	faultHistory = 10 * time.Second
)

// faultsIn returns the faults of a list, and none if it has another word.
func faultsIn(list string) (faults []bench.Fault) {
	if list == cli.Everything {
		return bench.Faults()
	}
	for name := range strings.SplitSeq(list, ",") {
		fault := bench.Fault(name)
		if !slices.Contains(bench.Faults(), fault) {
			return nil
		}
		if !slices.Contains(faults, fault) {
			faults = append(faults, fault)
		}
	}
	return faults
}

// planFaults sets the flags that were not given.
func (o *Options) planFaults() error {
	if flag := o.firstOf("at", "quick"); flag != "" {
		return cli.Usagef("--kill %s and --%s: expected one of them, because faults have one client, "+
			"and are short", o.Kill, flag)
	}
	c := &o.Bench
	byDefault(o, &c.Duration, faultDuration, "duration")
	byDefault(o, &c.WarmUp, faultWarmUp, "warm-up")
	byDefault(o, &c.Repeat, faultRepeat, "repeat")
	byDefault(o, &c.Timeline, max(faultSlice, c.Duration/faultSlices), "timeline")
	byDefault(o, &o.Fsync, "on", "fsync")
	byDefault(o, &o.Dimensions.Outstandings, []int{1}, "outstanding", "rate")
	if o.Plots != "" && (c.Timeline <= 0 || c.Timeline > c.Duration/4) {
		return cli.Usagef("--timeline %v and --plots: expected more than 0, and at most a quarter of "+
			"--duration", c.Timeline)
	}
	if o.Plots != "" && len(o.Peer) > 0 {
		c.Aftermath = faultAftermath
	}
	c.Prepare = c.Duration > faultHistory
	return nil
}

// survivors refuses systems whose drivers stand no faults. Of all systems, it leaves those out.
func (o *Options) survivors(peers []bench.SystemInfo) (kept []bench.SystemInfo, err error) {
	for _, peer := range peers {
		if peer.Faults {
			kept = append(kept, peer)
		} else if !slices.Equal(o.Peer, []string{cli.Everything}) {
			return nil, cli.Usagef("--kill %s and --peer %s: expected a system whose driver stands faults; "+
				"--peer all has those", o.Kill, peer.Name)
		}
	}
	return kept, nil
}

// addFaults gives each setting once for each fault, so that the systems take turns. Of all faults, it
// leaves out those that a variant cannot have.
func (o *Options) addFaults() {
	if len(o.faults) == 0 {
		return
	}
	var all []bench.Setting
	for _, fault := range o.faults {
		for _, s := range o.Bench.Settings {
			if s.Fault = fault; o.Kill != cli.Everything || fault.Suits(s, o.Program.Catalog) {
				all = append(all, s)
			}
		}
	}
	o.Bench.Settings = all
}
