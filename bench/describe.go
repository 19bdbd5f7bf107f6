package bench

import (
	"context"
	"slices"
	"strings"
)

// SystemInfo describes another system for the report.
type SystemInfo struct {
	Name     string   `json:"system"`
	Title    string   `json:"title"` // For tables and pictures.
	Versions []string `json:"versions,omitempty"`
	// Settings is its configuration in a line, by fsync off and on. An empty one says that there is no such
	// mode.
	Settings [2]string `json:"settings"`
	// Direct says why its members cannot reach each other over links with delays. "" says that they can.
	Direct string `json:"direct,omitempty"`
	// Faults says that its members are Survivors. Direct does not hold under faults.
	Faults bool `json:"faults,omitempty"`
	// AnyNumber says that a cluster without faults may have another number of members than three.
	AnyNumber bool `json:"anyNumber,omitempty"`
	// Least is the fewest messages in flight with which it can be measured.
	Least int `json:"leastOutstanding,omitempty"`
}

// Described is a System that describes itself. Others have their name as title, and both modes of fsync.
type Described interface {
	System
	Describe() SystemInfo
}

func infoOf(s System) SystemInfo {
	if d, ok := s.(Described); ok {
		return d.Describe()
	}
	return SystemInfo{Name: s.Name(), Title: s.Name(), Settings: [2]string{"defaults", "defaults"}}
}

// systems asks the program of Config.Peers for the systems that the settings have. The error says which there
// are. If there are any, Paxon is prepared as they are, except under faults.
func (r *run) systems(ctx context.Context) ([]SystemInfo, error) {
	var wanted []string
	for _, s := range r.settings {
		if s.System != "" && !slices.Contains(wanted, s.System) {
			wanted = append(wanted, s.System)
		}
	}
	if len(wanted) == 0 {
		return nil, nil
	}
	r.Prepare = r.Prepare || !r.faulty()
	all, err := Systems(ctx, r.Peers)
	if err != nil {
		return nil, err
	}
	var found []SystemInfo
	for _, name := range wanted {
		info, err := SystemNamed(all, name)
		if err != nil {
			return nil, err
		}
		found = append(found, info)
	}
	return found, nil
}

// SystemNamed finds a system by its name. The error is a *ConfigError, which says what there is.
func SystemNamed(all []SystemInfo, name string) (SystemInfo, error) {
	var names []string
	for _, s := range all {
		if s.Name == name {
			return s, nil
		}
		names = append(names, s.Name)
	}
	return SystemInfo{}, &ConfigError{
		Setting: "peer", Came: name, Expected: "some of " + strings.Join(names, ", "),
	}
}

// Systems asks a program for the systems that it has. See Config.Peers.
func Systems(ctx context.Context, program []string) ([]SystemInfo, error) {
	if len(program) == 0 {
		return nil, &ConfigError{Setting: "peer", Came: "no program", Expected: "one that has other systems"}
	}
	child, err := startRemote(program, Machine{}, nil)
	if err != nil {
		return nil, err
	}
	defer child.kill()
	r, err := askOne(ctx, "a description", child, request{Do: doDescribe})
	return r.Systems, err
}
