package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/client"
	"paxon/internal/durable"
	"paxon/internal/ports"
	"paxon/internal/tooling/launch"
	"paxon/process"
	"paxon/seasons"
)

// Hidden flags of "paxon node".
const (
	UntilStdinEnds = "until-stdin-ends" // The process ends at the end of its standard input.
	SmallLimits    = "small-limits"     // Checkpoints and other rare events are frequent.
)

// Local runs the processes of a cluster on this machine, from one directory.
type Local struct {
	executable string
	dir        string
	name       string // Of the cluster.
	variant    seasons.Variant
	config     localConfig
	links, api []string // Addresses, by id − 1. Those of the spares follow those of the founders.
	disks      []string // The shared disks, none if the variant has none.
	memory     string   // The directory of the segments in their place, or empty.
	enter      func(process.ID) []string
	placed     bool     // The processes are beyond loopback, in a network of their own.
	flags      []string // Further ones of "paxon node".
	moved      bool     // The addresses that edits have given are out of date.

	keys   *Keys
	lies   map[process.ID][]string // The flags of each liar.
	linked map[int][]string        // See LinkDisks.
	dials  map[int][]string        // Where each process dials the others, by id − 1.
	joins  map[int]join            // See Join.
}

// localConfig is what a directory remembers between runs, in cluster.json.
type localConfig struct {
	Variant   string `json:"variant"`
	Processes int    `json:"processes"`
	// Liars are those of all runs so far. The file of an earlier release has none.
	Liars []process.ID `json:"liars,omitempty"`
}

// DirError is a directory that cannot be used for a cluster.
type DirError struct {
	Dir            string
	Came, Expected string
	// Variant is the one that the directory belongs to, if it belongs to another one than expected.
	Variant string
}

// Error says both sides.
func (e *DirError) Error() string {
	return fmt.Sprintf("directory %s %s: expected %s", e.Dir, e.Came, e.Expected)
}

// NewLocal prepares an existing directory for n processes of a program that has the command "node". With
// the directory of an earlier run, it continues that cluster. The error is a *DirError if the directory
// belongs to another cluster. Otherwise the directory has somebody else's configurations or cannot be
// written to, or there are no free ports.
func NewLocal(executable, dir string, variant seasons.Variant, n int) (*Local, error) {
	return newLocal(executable, dir, clusterName, variant, n)
}

func newLocal(executable, dir, name string, variant seasons.Variant, n int) (*Local, error) {
	l := &Local{
		executable: executable, dir: dir, name: name, variant: variant,
		config: localConfig{Variant: variant.Name, Processes: n},
		dials:  map[int][]string{}, joins: map[int]join{},
	}
	all, _ := split(n, nil)
	if err := l.remember(variant.Recovers && Survives(variant, n, all)); err != nil {
		return nil, err
	}
	var err error
	if l.memory, err = l.shareMemory(variant); err == nil && l.memory == "" {
		l.disks, err = shareDisks(dir, name, variant)
	}
	if err != nil {
		return nil, err
	}
	if variant.Liars != nil {
		if err := l.makeKeys(); err != nil {
			return nil, err
		}
	}
	addresses, err := ports.Free(2 * n)
	if err != nil {
		return nil, err
	}
	l.links, l.api = addresses[:n], addresses[n:]
	l.enter = func(process.ID) []string { return nil }
	if err := l.Route(directly); err != nil {
		return nil, err
	}
	return l, nil
}

// AddSpares prepares so many more processes, which have node.Config.Join. Call it before Route and Place.
func (l *Local) AddSpares(n int) error {
	total := len(l.links) + n
	addresses, err := ports.Free(2 * total)
	if err != nil {
		return err
	}
	l.links, l.api = addresses[:total], addresses[total:]
	return l.Route(directly)
}

// Address is where a process listens for the others.
func (l *Local) Address(id process.ID) string { return l.links[id-1] }

// directly is the address where a process listens.
func directly(_, _ process.ID, listens string) (string, error) { return listens, nil }

// remember compares the configuration with that of the last run on this directory, or writes it down for the
// next one. All processes crash at the end of a run: a cluster that does not survive this cannot continue.
func (l *Local) remember(survives bool) error {
	text, err := os.ReadFile(l.configPath())
	if errors.Is(err, os.ErrNotExist) {
		if _, err := os.Stat(filepath.Join(l.dir, "kv.json")); err == nil {
			return &DirError{
				Dir: l.dir, Came: `belongs to a store of "paxon kv"`,
				Expected: "a new directory, or one of an earlier run",
			}
		}
		if err := launch.CheckUnused(l.dir, l.config.Processes); err != nil {
			return err
		}
		return l.writeConfig()
	}
	if err != nil {
		return err
	}
	var before localConfig
	switch err := json.Unmarshal(text, &before); {
	case err != nil:
		return &DirError{
			Dir: l.dir, Came: "has a cluster.json that cannot be read: " + err.Error(),
			Expected: "that of an earlier run, or a new directory",
		}
	case before.Variant != l.config.Variant || before.Processes != l.config.Processes:
		return &DirError{
			Dir:      l.dir,
			Came:     fmt.Sprintf("belongs to %d processes of %s", before.Processes, before.Variant),
			Expected: fmt.Sprintf("%d of %s: give a new directory", l.config.Processes, l.config.Variant),
			Variant:  before.Variant,
		}
	case !survives:
		return &DirError{
			Dir: l.dir,
			Came: fmt.Sprintf("has an earlier cluster of %s, which cannot continue once all processes "+
				"have stopped", l.config.Variant),
			Expected: "a new directory",
		}
	}
	l.config.Liars = before.Liars
	return nil
}

func (l *Local) configPath() string { return filepath.Join(l.dir, "cluster.json") }

func (l *Local) writeConfig() error {
	text, err := json.Marshal(l.config)
	if err != nil {
		return err
	}
	return durable.Replace(vfs.Default, l.configPath(), append(text, '\n'))
}

// path is the file of one process with a suffix, or its storage directory without one.
func (l *Local) path(id int, suffix string) string { return launch.Path(l.dir, id, suffix) }

// Route makes the processes reach each other through other addresses, such as those of proxies. address
// returns the one at which from dials to, which itself listens at listens. Call Route before the first
// Start.
func (l *Local) Route(address func(from, to process.ID, listens string) (string, error)) error {
	for from := range l.links {
		peers := slices.Clone(l.links[:l.config.Processes])
		if l.moved {
			peers = slices.Clone(l.links)
		}
		for to := range peers {
			if to == from {
				continue
			}
			var err error
			if peers[to], err = address(process.ID(from+1), process.ID(to+1), l.links[to]); err != nil {
				return err
			}
		}
		if err := l.readdress(from+1, address); err != nil {
			return err
		}
		if err := l.configure(from+1, peers); err != nil {
			return err
		}
	}
	return nil
}

// Place makes each process run outside of the loopback interface, such as in a network namespace. host
// returns the address of a process, and enter the prefix of a command that runs there. The processes have no
// credentials, so no stranger may reach that network. Call Place before the first Start.
func (l *Local) Place(host func(process.ID) string, enter func(process.ID) []string) error {
	l.enter, l.placed = enter, true
	for i := range l.links {
		for _, address := range []*string{&l.links[i], &l.api[i]} {
			_, port, err := net.SplitHostPort(*address)
			if err != nil {
				return err
			}
			*address = net.JoinHostPort(host(process.ID(i+1)), port)
		}
	}
	return l.Route(directly)
}

// Files returns the storage directory of a process, and the path of its configuration.
func (l *Local) Files(id process.ID) (storage, config string) {
	return l.path(int(id), ""), l.path(int(id), ".yaml")
}

// Shrink makes all processes run with SmallLimits. Call it before the first Start.
func (l *Local) Shrink() { l.AddFlags("--" + SmallLimits) }

// AddFlags makes all processes run with further flags. Call it before the first Start.
func (l *Local) AddFlags(flags ...string) { l.flags = append(l.flags, flags...) }

// configure writes the configuration of a process that dials the others at peers.
func (l *Local) configure(id int, peers []string) error {
	c := launch.Config{
		Cluster: l.name, Process: id, Variant: l.config.Variant, API: l.api[id-1], Disks: l.disks,
		Memory: l.memory, Peers: map[int]string{}, Addresses: map[int]string{}, Join: id > l.config.Processes,
		TrustedNetwork: l.placed, AutoInit: true,
	}
	if len(l.linked) > 0 {
		c.Disks = l.linked[id]
	}
	if l.keys != nil {
		c.TLS, c.Keys = new(l.credentials().TLS(process.ID(id))), new(l.credentials().Keys(process.ID(id)))
	}
	for i, address := range peers {
		if i < l.config.Processes {
			c.Peers[i+1] = address
		} else if i+1 != id { // Another spare.
			c.Addresses[i+1] = address
		}
	}
	if c.Join {
		c.Peers[id] = l.links[id-1]
	}
	l.dials[id] = peers
	if j, joins := l.joins[id]; joins {
		delete(c.Peers, id)
		maps.Copy(c.Addresses, c.Peers)
		c.Peers, c.Join = nil, false
		c.JoinAs, c.Listen, c.Name, c.Via = j.address, l.links[id-1], j.name, j.via
	}
	return c.Write(l.dir)
}

// Start starts a process and returns once it is healthy.
func (l *Local) Start(ctx context.Context, id process.ID) (Machine, error) {
	c, err := l.Run(ctx, id)
	if err != nil {
		return nil, err
	}
	return c, nil
}

// Run is like Start, but returns a Child, which can also be paused, filled and ended in order.
func (l *Local) Run(ctx context.Context, id process.ID) (*Child, error) {
	command := append(l.enter(id),
		l.executable, "node", "--config", l.path(int(id), ".yaml"), "--"+UntilStdinEnds)
	command = slices.Concat(command, l.flags, l.lies[id])
	if len(l.linked) > 0 {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		heedPermissions()
	}
	m, err := Spawn(command, l.path(int(id), ".stderr"))
	if err != nil {
		return nil, err
	}
	m.url = "http://" + l.api[id-1]
	if err := m.healthy(ctx, id); err != nil {
		m.Kill()
		return nil, err
	}
	return m, nil
}

// Spawn starts a program as a child. Ctrl-C does not reach it, and its standard input ends when this
// program does. Its output is appended to the file stderr.
func Spawn(command []string, stderr string) (*Child, error) {
	p, err := launch.Start(exec.Command(command[0], command[1:]...), stderr)
	if err != nil {
		return nil, err
	}
	return &Child{Process: p}, nil
}

// ErrExited is the Err of a Child that has ended without a failure.
var ErrExited = launch.ErrExited

// Child is a Machine that runs as a child of this program. It can also be paused, and ended in order.
type Child struct {
	*launch.Process
	url string
}

// URL is the base of its HTTP API.
func (m *Child) URL() string { return m.url }

// healthy waits until the process answers that it is.
func (m *Child) healthy(ctx context.Context, id process.ID) error {
	c, err := client.New(m.url)
	if err != nil {
		return err
	}
	defer c.Close()
	var last error
	err = launch.Await(ctx, m.Done(), func(ctx context.Context) bool {
		last = c.Healthy(ctx)
		return last == nil
	})
	switch {
	case errors.Is(err, launch.ErrEnded):
		return &DiedError{id, m.Err()}
	case err != nil:
		return fmt.Errorf("%v is not healthy after %v: %w; %s", id, launch.StartTime, last, m.Output())
	}
	return nil
}
