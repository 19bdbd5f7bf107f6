package bench

import (
	"context"
	"fmt"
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

// Takes reports whether the system can be measured with the fsync and the load of a setting.
func (i SystemInfo) Takes(s Setting) bool {
	return i.settings(s.Fsync) != "" && (s.Rate > 0 || s.Outstanding >= i.Least)
}

func (i SystemInfo) settings(fsync bool) string {
	if fsync {
		return i.Settings[1]
	}
	return i.Settings[0]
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

// others describes the systems, machines and round trips of the run. Beside other systems, Paxon is prepared
// as they are, except under faults.
func (r *run) others(ctx context.Context, c *Conditions) error {
	o := Others{Machines: map[string]Host{}, RoundTrips: r.roundTrips()}
	peers := slices.ContainsFunc(r.settings, func(s Setting) bool { return s.System != "" })
	for _, m := range append(slices.Clone(r.Machines), r.LoadFrom) {
		if _, known := o.Machines[m.Name]; known || m.isHere() {
			continue
		}
		answer, err := describe(ctx, r.program(m, false), m)
		if err != nil {
			return fmt.Errorf("%s: %w", m.Name, err)
		}
		if peers && slices.ContainsFunc(r.Machines, func(n Machine) bool { return n.Name == m.Name }) {
			other, err := describe(ctx, r.program(m, true), m)
			if err != nil {
				return fmt.Errorf("%s: %w", m.Name, err)
			}
			answer.Host.PeersCommit = other.Host.Commit
		}
		o.Machines[m.Name] = *answer.Host
	}
	if peers {
		r.Prepare = r.Prepare || !r.faulty()
		answer, err := describe(ctx, r.Peers, Machine{})
		if err != nil {
			return err
		}
		c.PeersCommit = answer.Host.Commit
		for _, s := range r.settings {
			if _, err := SystemNamed(o.Systems, s.System); s.System == "" || err == nil {
				continue
			}
			info, err := SystemNamed(answer.Systems, s.System)
			if err != nil {
				return err
			}
			o.Systems = append(o.Systems, info)
		}
	}
	if len(o.Systems)+len(o.Machines)+len(o.RoundTrips) > 0 {
		c.Others = &o
	}
	return nil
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
	r, err := describe(ctx, program, Machine{})
	return r.Systems, err
}

// describe asks a program on a machine what it has, and where it runs.
func describe(ctx context.Context, program []string, on Machine) (reply, error) {
	child, err := startRemote(program, on, nil)
	if err != nil {
		return reply{}, err
	}
	defer child.kill()
	r, err := askOne(ctx, "a description", child, request{Do: doDescribe, Dir: on.Dir})
	if err == nil && r.Host == nil {
		err = fmt.Errorf("%s does not describe its machine: expected a program of Paxon", program[0])
	}
	return r, err
}
