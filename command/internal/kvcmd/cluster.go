package kvcmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/gomodule/redigo/redis"

	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/internal/dirs"
	"paxon/internal/durable"
	"paxon/internal/ports"
	"paxon/internal/tooling/launch"
	"paxon/kv/host"
	"paxon/node"
	"paxon/seasons/catalog"
)

// stopTime is how long a process has to end.
const stopTime = 10 * time.Second

// Cluster is a cluster of the store on this machine. Its processes are children of this program, and end
// with it.
type Cluster struct {
	Program   string // What the program is called in messages.
	Processes int
	Port      int    // For clients of process 1. The others have the ports after it.
	Dir       string // Has the storage and the configuration of each process.
	NoFsync   bool
	Engine    string // Empty for that of the directory, or host.OrderedEngine in a new one.
	// SplitCommands is that of host.Config. The directory does not remember it.
	SplitCommands bool
	// PasswordFile has the passwords that clients must give one of. It is empty for none.
	PasswordFile string
}

// directory is what a directory remembers between runs, in kv.json.
type directory struct {
	Links  []string `json:"links"`            // Addresses, by id − 1.
	Engine string   `json:"engine,omitempty"` // Empty for host.DefaultEngine.
}

// Run starts the processes and returns when ctx ends, or when none of them runs any more.
func (c Cluster) Run(ctx context.Context, out, notes io.Writer) error {
	if c.Processes < 1 || c.Processes > node.MaxProcesses {
		return cli.Usagef("--processes %d: expected 1 to %d", c.Processes, node.MaxProcesses)
	}
	if c.Port < 1 || c.Port+c.Processes-1 > 1<<16-1 {
		return cli.Usagef("--port %d: expected 1 to %d, so that each process has one",
			c.Port, 1<<16-c.Processes)
	}
	if err := host.CheckEngine(c.Engine); err != nil {
		return &cli.UsageError{Err: err}
	}
	if err := c.checkAccess(); err != nil {
		return err
	}
	executable, err := os.Executable()
	if err != nil {
		return err
	}
	if err := c.checkPorts(); err != nil {
		return err
	}
	if err := c.prepare(notes); err != nil {
		return err
	}
	cli.SurviveClosedPipes() // The processes end with this one.
	var children []*launch.Process
	defer func() { stopAll(children) }()
	for id := 1; id <= c.Processes; id++ {
		args := []string{"kv", "node", "--config", c.path(id, ".yaml"), "--" + cluster.UntilStdinEnds}
		child, err := launch.Start(exec.Command(executable, args...), c.path(id, ".stderr"))
		if err != nil {
			return err
		}
		children = append(children, child)
	}
	for i, child := range children {
		if err := answers(ctx, child, c.address(i+1)); err != nil {
			return fmt.Errorf("process %d: %w", i+1, err)
		}
	}
	if err := os.Remove(c.unserved()); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	c.greet(out)
	return c.watch(ctx, notes, children)
}

// checkAccess checks the file of passwords. The processes ignore the environment, so it refuses a variable by
// which "paxon kv node" would protect the store.
func (c Cluster) checkAccess() error {
	if name := firstSet("PAXON_REDIS_TLS_CERT", "PAXON_REDIS_TLS_KEY", "PAXON_REDIS_TLS_CA"); name != "" {
		return cli.Usagef(`%s is set, but this command serves without TLS: expected no such variable, `+
			`or "paxon kv node" for each process`, name)
	}
	if c.PasswordFile != "" {
		_, err := Access{PasswordFile: c.PasswordFile}.password()
		return err
	}
	if name := firstSet("PAXON_REQUIREPASS", "PAXON_REQUIREPASS_FILE"); name != "" {
		return cli.Usagef("%s is set, but the store would have no password: expected --password-file, "+
			"or no such variable", name)
	}
	return nil
}

// firstSet returns the first of some environment variables that has a value, or "" if none has.
func firstSet(variables ...string) string {
	for _, name := range variables {
		if os.Getenv(name) != "" {
			return name
		}
	}
	return ""
}

// checkPorts refuses to start if another program listens at a port of a process.
func (c Cluster) checkPorts() error {
	for id := 1; id <= c.Processes; id++ {
		l, err := net.Listen("tcp", c.address(id))
		if err == nil {
			err = l.Close()
		}
		if err != nil {
			return fmt.Errorf("process %d: %w: expected %d free ports from --port %d on: stop the other "+
				"program, or give another --port", id, err, c.Processes, c.Port)
		}
	}
	return nil
}

// address is the one for clients of a process.
func (c Cluster) address(id int) string {
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(c.Port+id-1))
}

func (c Cluster) path(id int, suffix string) string { return launch.Path(c.Dir, id, suffix) }

// unserved is a file that the directory has until its store first serves. So long there is nothing to lose.
func (c Cluster) unserved() string { return filepath.Join(c.Dir, "unserved") }

// greet says how to connect.
func (c Cluster) greet(w io.Writer) {
	cli.Say(w, "%d processes serve; what they keep is in %s\n", c.Processes, c.Dir)
	for id := 1; id <= c.Processes; id++ {
		cli.Say(w, "  process %d   redis-cli -p %d\n", id, c.Port+id-1)
	}
	cli.Say(w, "Ctrl-C stops them.\n")
}

// prepare makes the directory, or checks that an earlier run with as many processes has made it, and writes
// the configurations. It notes an engine whose grade is below production.
func (c Cluster) prepare(notes io.Writer) error {
	if err := os.MkdirAll(c.Dir, 0o755); err != nil {
		return err
	}
	d, err := c.remember()
	if err != nil {
		return err
	}
	engine := cmp.Or(d.Engine, host.DefaultEngine)
	g := catalog.GradeIn(catalog.EngineGrades(), engine)
	if g.Grade != catalog.Production {
		cli.Say(notes, "%s: the engine %v (docs/grades.md)\n", c.Program, g)
	}
	peers := map[int]string{}
	for i, address := range d.Links {
		peers[i+1] = address
	}
	for id := 1; id <= c.Processes; id++ {
		config := launch.Config{
			Cluster: "kv", Process: id, Redis: c.address(id), Fsync: new(!c.NoFsync), Peers: peers,
			Engine: engine, SplitCommands: c.SplitCommands, RequirepassFile: c.PasswordFile,
		}
		if err := config.Write(c.Dir); err != nil {
			return err
		}
	}
	return nil
}

// remember reads what the directory remembers, or writes it at the first run.
func (c Cluster) remember() (d directory, err error) {
	path := filepath.Join(c.Dir, "kv.json")
	text, err := os.ReadFile(path)
	switch {
	case errors.Is(err, os.ErrNotExist):
		if _, err := os.Stat(filepath.Join(c.Dir, "cluster.json")); err == nil {
			return d, &cluster.DirError{
				Dir: c.Dir, Came: `belongs to a cluster of "paxon cluster"`,
				Expected: "a new directory, or one of an earlier run",
			}
		}
		if err := launch.CheckUnused(c.Dir, c.Processes); err != nil {
			return d, err
		}
		d.Engine = cmp.Or(c.Engine, host.OrderedEngine)
		if err := c.checkSplit(d); err != nil {
			return d, err
		}
		if d.Links, err = ports.Free(c.Processes); err != nil {
			return d, err
		}
		if text, err = json.Marshal(d); err != nil {
			return d, err
		}
		if err := os.WriteFile(c.unserved(), nil, 0o600); err != nil {
			return d, err
		}
		return d, durable.Replace(vfs.Default, path, append(text, '\n'))
	case err != nil:
		return d, err
	case json.Unmarshal(text, &d) != nil:
		return d, &cluster.DirError{
			Dir: c.Dir, Came: "has a kv.json that cannot be read",
			Expected: "that of an earlier run, or a new directory",
		}
	case c.Engine != "" && c.Engine != cmp.Or(d.Engine, host.DefaultEngine):
		return d, &cli.UsageError{Err: &cluster.DirError{
			Dir: c.Dir, Came: "belongs to the engine " + cmp.Or(d.Engine, host.DefaultEngine),
			Expected: "no --engine, or a new directory",
		}}
	case len(d.Links) != c.Processes:
		return d, &cli.UsageError{Err: &cluster.DirError{
			Dir: c.Dir, Came: fmt.Sprintf("belongs to %d processes", len(d.Links)),
			Expected: fmt.Sprintf("--processes %d, or a new directory; to add one see %q", len(d.Links),
				"paxon kv members --help"),
		}}
	case c.lostStorage():
		return d, &cluster.DirError{
			Dir: c.Dir, Came: "has the kv.json of an earlier run, but the storage of no process",
			Expected: "the directories of that run: put them back, or delete kv.json and the *.yaml " +
				"files to begin an empty store",
		}
	}
	return d, c.checkSplit(d)
}

// lostStorage reports whether the store has served, but no process has files. They would found an empty one.
func (c Cluster) lostStorage() bool {
	for id := 1; id <= c.Processes; id++ {
		names, err := vfs.Default.List(c.path(id, ""))
		if len(dirs.Contents(names)) > 0 || err != nil && !errors.Is(err, os.ErrNotExist) {
			return false // The process reports what keeps it from reading.
		}
	}
	_, err := os.Stat(c.unserved())
	return err != nil
}

// checkSplit refuses to split commands with the engine that never needs it.
func (c Cluster) checkSplit(d directory) error {
	if c.SplitCommands && d.Engine == host.OrderedEngine {
		return cli.Usagef("--split-commands with the engine ordered, which splits no command: " +
			"expected no such flag, or a store with --engine registers")
	}
	return nil
}

// answers waits until a process answers clients.
func answers(ctx context.Context, child *launch.Process, address string) error {
	client := &client{address: address}
	defer client.close()
	err := launch.Await(ctx, child.Done(), func(ctx context.Context) bool {
		// Another program at this port would answer, too, while the child ends because the port is taken.
		info, err := redis.String(client.do(ctx, "INFO", "registers", "ordered", "generalized"))
		_, refused := errors.AsType[redis.Error](err) // It wants a password.
		return refused || err == nil && strings.Contains(info, "process:")
	})
	switch {
	case errors.Is(err, launch.ErrEnded):
		return child.Err()
	case err != nil:
		return fmt.Errorf("no answer at %s: %w", address, err)
	}
	return nil
}

// watch reports each process that ends, and returns when ctx ends or no process is left.
func (c Cluster) watch(ctx context.Context, notes io.Writer, children []*launch.Process) error {
	type death struct {
		id  int
		err error
	}
	died := make(chan death, len(children))
	for i, child := range children {
		go func() {
			<-child.Done()
			died <- death{i + 1, child.Err()}
		}()
	}
	for left := len(children); left > 0; left-- {
		select {
		case <-ctx.Done():
			return nil // That is how it is stopped.
		case d := <-died:
			cli.Say(notes, "%s: process %d has died: %v\nTo start it again: %s kv node --config %s\n",
				c.Program, d.id, d.err, c.Program, c.path(d.id, ".yaml"))
		}
	}
	return errors.New("no process is left")
}

// stopAll stops processes, and kills those that take too long.
func stopAll(children []*launch.Process) {
	for _, child := range children {
		child.Terminate()
		time.AfterFunc(stopTime, child.Kill) // It does nothing once the process has ended.
	}
	for _, child := range children {
		<-child.Done()
	}
}
