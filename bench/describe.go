package bench

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"paxon/seasons"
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
	// Reads says that its members are Readers. They also take the messages of a Mix, which begin alike.
	Reads bool `json:"reads,omitempty"`
	// Anywhere says that a member which does not lead takes messages and reads too.
	Anywhere bool `json:"anywhere,omitempty"`
	// AnyNumber says that a cluster without faults may have another number of members than three.
	AnyNumber bool `json:"anyNumber,omitempty"`
	// OwnTimeouts says that its driver cannot set Setup.Suspicion.
	OwnTimeouts bool `json:"ownTimeouts,omitempty"`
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

func (r *run) hasPeers() bool {
	return slices.ContainsFunc(r.settings, func(s Setting) bool { return s.System != "" })
}

// variant is that of a setting, and zero for another system.
func (r *run) variant(s Setting) (v seasons.Variant) {
	if s.System == "" {
		v, _ = r.Catalog.ByName(s.Variant) // Check has found it.
	}
	return v
}

// usedMachines are those that get a process. Each must see the directory of a variant that shares one.
func (r *run) usedMachines(ctx context.Context) ([]Machine, error) {
	used, seeing := 0, 0
	for _, s := range r.settings {
		n, v := min(len(s.shares()), len(r.Machines)), r.variant(s)
		for used = max(used, n); (v.Disks || v.Rows) && seeing < n; seeing++ {
			m := r.Machines[seeing]
			m.Dir = r.Dir // Its name is new.
			if answer, err := describe(ctx, r.program(m, false), m); err != nil || answer.Absent {
				return nil, cmp.Or(err, wrong("dir", filepath.Dir(r.Dir)+", which "+m.Name+" does not share",
					"a directory that this machine and all hosts share, for the variant "+s.Variant))
			}
		}
	}
	return r.Machines[:used:used], nil
}

// others describes the systems, machines and round trips of the run, unless it has done so before.
func (r *run) others(ctx context.Context, c *Conditions) error {
	if r.described {
		return nil
	}
	r.described = true
	o := Others{Machines: map[string]Host{}, RoundTrips: r.roundTrips()}
	peers, builds := r.hasPeers(), map[string]any{}
	used, err := r.usedMachines(ctx)
	if err != nil {
		return err
	}
	for _, m := range append(used, r.LoadFrom) {
		if _, known := o.Machines[m.Name]; known || m.isHere() {
			continue
		}
		answer, err := describe(ctx, r.program(m, false), m)
		if err != nil {
			return err
		}
		if peers && slices.ContainsFunc(r.Machines, func(n Machine) bool { return n.Name == m.Name }) {
			other, err := describe(ctx, r.program(m, true), m)
			if err != nil {
				return err
			}
			answer.Host.PeersCommit, builds[m.Name+"'s peers"] = other.Host.Commit, other.Host.Build
		}
		o.Machines[m.Name], builds[m.Name+"'s build"] = *answer.Host, answer.Host.Build
	}
	if peers {
		answer, err := describe(ctx, r.Peers, Machine{})
		if err != nil {
			return err
		}
		c.PeersCommit, builds["the peers' build"] = answer.Host.Commit, answer.Host.Build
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
	return r.journal.Expect(builds)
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
