package sim

import (
	"fmt"
	"slices"
	"strings"
)

// String lists the kinds of fault as Config.WithFaults reads them.
func (f Faults) String() string { return listOfKinds(FaultNames(), f.kinds()) }

func (f Faults) kinds() []bool {
	return []bool{f.Loss, f.Duplicates, f.Delay, f.Old, f.Partitions, f.Crashes, f.Disks}
}

func listOfKinds(all []string, on []bool) string {
	var names []string
	for i, name := range all {
		if on[i] {
			names = append(names, name)
		}
	}
	switch len(names) {
	case 0:
		return "none"
	case len(on):
		return "all"
	}
	return strings.Join(names, ",")
}

// UpsetNames are the kinds of fault that WithFaults takes beside FaultNames, in the order of Upsets.
func UpsetNames() []string { return []string{"hints", "stops", "pauses"} }

// FaultList lists the Faults and the Upsets as WithFaults reads them.
func (c Config) FaultList() string {
	u := c.upsets()
	on := append(c.Faults.kinds(), u.Hints, u.Stops, u.Pauses)
	return listOfKinds(append(FaultNames(), UpsetNames()...), on)
}

// WithFaults returns c with the Faults and the Upsets of a list: some of FaultNames and UpsetNames separated
// by commas, or "all", or "none".
func (c Config) WithFaults(list string) (Config, error) {
	all, names := append(FaultNames(), UpsetNames()...), strings.Split(list, ",")
	switch list {
	case "all":
		names = all
	case "none":
		names = nil
	}
	for _, name := range names {
		if !slices.Contains(all, name) {
			return c, fmt.Errorf("unknown fault %q: expected all, none, or some of %s, separated by commas",
				name, strings.Join(all, ", "))
		}
	}
	has := func(i int) bool { return slices.Contains(names, all[i]) }
	c.Faults = Faults{has(0), has(1), has(2), has(3), has(4), has(5), has(6)}
	c.Upsets = &Upsets{has(7), has(8), has(9)}
	return c, nil
}
