package program

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"paxon/node"
	"paxon/seasons/catalog"
)

// The ports of a process are so far above that for its clients.
const linkPorts, operatorPorts = 100, 200

// plainName matches the names of clusters that need no quotes in a configuration.
var plainName = regexp.MustCompile(`^[A-Za-z][\w.-]*$`)

// cluster is processes on this machine. Each is this program with a configuration file.
type cluster struct {
	dir, name, variant string
	processes, port    int
	known              *catalog.Catalog
	out                io.Writer
}

// event is news of a process: it is ready, or it has ended.
type event struct {
	process int
	ready   bool
	err     error
}

func (c cluster) check() error {
	highest := math.MaxUint16 - operatorPorts - c.processes + 1
	switch _, err := c.known.ByName(c.variant); {
	case c.dir == "":
		return errors.New("no --dir and no --config: expected one of them: see --help")
	case !plainName.MatchString(c.name):
		return fmt.Errorf("--cluster %q: expected a letter, and then letters, digits, dots, - or _", c.name)
	case c.processes < 1 || c.processes > node.MaxProcesses:
		return fmt.Errorf("--processes %d: expected 1 to %d", c.processes, node.MaxProcesses)
	case c.port < 1 || c.port > highest:
		return fmt.Errorf("--port %d: expected 1 to %d", c.port, highest)
	case err != nil:
		return fmt.Errorf("--variant: %w", err)
	}
	return nil
}

func (c cluster) path(p int, suffix string) string {
	return filepath.Join(c.dir, fmt.Sprintf("p%d%s", p, suffix))
}

func (c cluster) address(p, ports int) string { return fmt.Sprintf("127.0.0.1:%d", c.port+ports+p-1) }

// configuration returns the file of a process.
func (c cluster) configuration(p int) string {
	text := fmt.Appendf(nil, "listen: %s\nnode:\n  cluster: %s\n  process: %d\n  variant: %q\n  dir: %q\n"+
		"  api: %s\n  peers:\n",
		c.address(p, 0), c.name, p, c.variant, c.path(p, ""), c.address(p, operatorPorts))
	for peer := 1; peer <= c.processes; peer++ {
		text = fmt.Appendf(text, "    %d: %s\n", peer, c.address(peer, linkPorts))
	}
	return string(text)
}

// trial ends a new file.
const trial = "  autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.\n"

// prepare writes the file of a process. A file that is there may have further keys at its end, and stays.
func (c cluster) prepare(p int) error {
	file, want := c.path(p, ".yaml"), c.configuration(p)
	switch text, err := os.ReadFile(file); {
	case errors.Is(err, fs.ErrNotExist):
		return os.WriteFile(file, []byte(want+trial), 0o600)
	case err != nil:
		return err
	case !strings.HasPrefix(string(text), want):
		return fmt.Errorf("%s differs from what these flags say: expected the flags of the first start, or "+
			"another --dir: or start each process by --config", file)
	}
	return nil
}

// run starts the processes, and stops them when ctx ends. Once all are ready, the end of one stops no other.
func (c cluster) run(ctx context.Context) (err error) {
	if c.dir, err = filepath.Abs(c.dir); err != nil {
		return err
	}
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	events, running := make(chan event), 0
	for p := 1; p <= c.processes && err == nil; p++ {
		if err = c.start(ctx, p, events); err == nil {
			running++
		}
	}
	for ready := 0; running > 0; {
		if err != nil {
			stop()
		}
		switch e := <-events; {
		case e.ready:
			if ready++; ready == c.processes {
				say(c.out, "%s: etcdctl --endpoints %s", readyLine, c.endpoints())
			}
		case ctx.Err() != nil:
			running--
		default:
			if running--; ready < c.processes || running == 0 {
				err = c.ended(e)
			} else {
				say(c.out, "%v\nTo start it again, run this program with --config %s",
					c.ended(e), c.path(e.process, ".yaml"))
			}
		}
	}
	return err
}

// start starts a process, which sends its events. Its log goes to a file.
func (c cluster) start(ctx context.Context, p int, events chan<- event) error {
	self, err := os.Executable()
	if err := errors.Join(err, c.prepare(p)); err != nil {
		return err
	}
	log, err := os.OpenFile(c.path(p, ".log"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close() //nolint:errcheck // Only the child writes.
	child := exec.CommandContext(ctx, self, "--config", c.path(p, ".yaml"))
	child.Stderr, child.WaitDelay = log, 15*time.Second
	child.Cancel = func() error { return child.Process.Signal(syscall.SIGTERM) }
	output, err := child.StdoutPipe()
	if err != nil {
		return err
	}
	if err := child.Start(); err != nil {
		return err
	}
	say(c.out, "p%d: pid %d, clients at %s, operators at http://%s, log in %s",
		p, child.Process.Pid, c.address(p, 0), c.address(p, operatorPorts), log.Name())
	go func() {
		for lines := bufio.NewScanner(output); lines.Scan(); {
			if strings.HasPrefix(lines.Text(), readyLine) {
				events <- event{process: p, ready: true}
			}
		}
		events <- event{process: p, err: child.Wait()}
	}()
	return nil
}

// ended describes the end of a process. One that has failed gives its reason in the last line of its log.
func (c cluster) ended(e event) error {
	exit, failed := errors.AsType[*exec.ExitError](e.err)
	switch {
	case !failed:
		return fmt.Errorf("p%d has stopped", e.process)
	case !exit.Exited():
		return fmt.Errorf("p%d has ended: %w", e.process, e.err)
	}
	log, _ := os.ReadFile(c.path(e.process, ".log"))
	text := strings.TrimSpace(string(log))
	return fmt.Errorf("p%d has failed: %s", e.process, text[strings.LastIndex(text, "\n")+1:])
}

func (c cluster) endpoints() string {
	var all []string
	for p := 1; p <= c.processes; p++ {
		all = append(all, c.address(p, 0))
	}
	return strings.Join(all, ",")
}
