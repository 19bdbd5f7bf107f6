package setting

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/explore"
	"paxon/internal/killboard/brokenmachine"
	"paxon/internal/killboard/flawed"
	"paxon/sim/replay"
)

// The kinds of machine: see explore.MachineBounds.
const (
	memory   = "memory"
	durable  = "durable"
	buffered = "buffered"
)

// Machines are the names of the kinds of machine. The first is the default.
func Machines() []string { return []string{memory, durable, buffered} }

// Scenes are the names of explore.Scenes.
func Scenes() (names []string) {
	for _, s := range explore.Scenes() {
		names = append(names, s.Name)
	}
	return names
}

// machine checks a setting of the part Machine, and returns its model.
func (s Setting) machine() (m explore.Model, err error) {
	if err := cmp.Or(s.check(), s.checkMachine()); err != nil {
		return m, err
	}
	b := explore.MachineBounds{
		Scene:   explore.Scenes()[slices.Index(Scenes(), s.Scene)],
		Durable: s.Machine != memory, Buffered: s.Machine == buffered,
		Crashes: s.Crashes, Recoveries: s.Recoveries,
	}
	for _, p := range brokenmachine.Parts() {
		if s.Variant == flawed.Prefix+p.Name && !p.Change.Liars {
			s.Variant, b.Change = "paxos", p.Change
		}
	}
	v, err := replay.In(s.Catalog).Variant(s.Variant)
	if err == nil {
		err = b.Check(v)
	}
	if err != nil {
		return m, about("variant", err)
	}
	return explore.Machine(v, b), nil
}

// checkMachine rejects a setting that no search of a machine can have.
func (s Setting) checkMachine() error {
	name := s.given("rounds", "broadcasts", "elections", "beats", "together", "handed", "changes", "members",
		"quorums", "waits", "as-printed", "timers")
	if s.Instances != 1 {
		name = "instances"
	}
	switch {
	case name != "":
		return about(name,
			fmt.Errorf("%s of part machine: expected none, because the scene has the bounds", name))
	case s.Processes != explore.MachineProcesses:
		return about("processes",
			fmt.Errorf("%d processes of part machine: expected %d", s.Processes, explore.MachineProcesses))
	}
	return cmp.Or(oneOf("scene", s.Scene, Scenes()), oneOf("machine", s.Machine, Machines()))
}

func oneOf(field, name string, names []string) error {
	if slices.Contains(names, name) {
		return nil
	}
	return about(field, fmt.Errorf("%s %q: expected one of %s", field, name, strings.Join(names, ", ")))
}
