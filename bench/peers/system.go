package main

import (
	"fmt"
	"slices"
	"time"

	"paxon/bench"
)

// members is how many members a cluster has.
const members = 3

// System is a system whose members apply the same sequence of messages, and says how it is configured.
type System interface {
	// Name is what --systems takes.
	Name() string
	// Modules are the paths of the Go modules that contain the system.
	Modules() []string
	// Settings describes its configuration in a line, with fsync on or off.
	Settings(fsync bool) string
}

// Limited is a System that cannot be measured both with fsync on and off.
type Limited interface {
	System
	// Has reports whether it can be measured in a mode.
	Has(fsync bool) bool
}

// has says whether a system can be measured with forced writes, or without.
func has(s System, fsync bool) bool {
	l, ok := s.(Limited)
	return !ok || l.Has(fsync)
}

// Pipelined is a System that can be measured only with several messages in flight.
type Pipelined interface {
	System
	// Least returns the fewest messages in flight, and why it needs them.
	Least() (outstanding int, reason string)
}

// leftOut says why a system is not measured with so many messages in flight, "" if it is.
func leftOut(name string, outstanding int) string {
	found, err := chosen([]string{name})
	if err != nil {
		return "" // This shows when it is measured.
	}
	if p, ok := found[0].(Pipelined); ok {
		if least, reason := p.Least(); outstanding < least {
			return reason
		}
	}
	return ""
}

// systems are all that can be measured, ours first.
func systems() []System {
	return []System{
		paxonSystem{},
		paxonSystem{defaults: true},
		etcdSystem{},
		etcdSystem{packs: true},
		etcdSystem{packs: true, keeps: true},
		etcdReadySystem{},
		hashicorpSystem{},
		hashicorpSystem{memory: true},
		dragonboatSystem{},
		natsSystem{},
		natsSystem{fast: true},
	}
}

// chosen finds systems by their names.
func chosen(names []string) ([]System, error) {
	var found []System
	for _, name := range names {
		i := slices.IndexFunc(systems(), func(s System) bool { return s.Name() == name })
		if i < 0 {
			return nil, fmt.Errorf("--systems %s: expected some of %v", name, allNames())
		}
		found = append(found, systems()[i])
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("--systems: none given, expected some of %v", allNames())
	}
	return found, nil
}

// allNames are the names of all systems.
func allNames() []string {
	var names []string
	for _, s := range systems() {
		names = append(names, s.Name())
	}
	return names
}

// served are those that this program runs as a child. Package bench has Paxon.
func served() []bench.System {
	var all []bench.System
	for _, s := range systems() {
		if d, ok := s.(driver); ok {
			all = append(all, described{d})
		}
	}
	return all
}

// driver is a System that this program runs itself.
type driver interface {
	System
	bench.System
}

// described tells package bench what it needs for a report.
type described struct{ driver }

// Describe implements bench.Described.
func (d described) Describe() bench.SystemInfo {
	info := bench.SystemInfo{
		Name: d.Name(), Title: titleOf(d.Name()), Versions: versions(d.driver), AnyNumber: true,
	}
	for i, fsync := range []bool{false, true} {
		if has(d.driver, fsync) {
			info.Settings[i] = d.Settings(fsync)
		}
	}
	if p, ok := d.driver.(Pipelined); ok {
		info.Least, _ = p.Least()
	}
	switch s := d.driver.(type) {
	case etcdSystem:
		info.Faults, info.Reads, info.Anywhere = !s.keeps, true, true
	case hashicorpSystem:
		info.Faults, info.Reads = !s.memory, true
	case natsSystem:
		info.Direct = "its servers tell each other their own addresses, and would go around the links"
		info.OwnTimeouts, info.AnyNumber = true, false
	case dragonboatSystem:
		info.Faults, info.Reads, info.Anywhere = true, true, true
		info.AnyNumber = false
	}
	return info
}

const (
	stallTime = 60 * time.Second // How long anything may take.
	askAgain  = 2 * time.Millisecond
)
