package torture

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"time"

	"paxon/process"
)

// isolated is the environment variable that Isolate sets for the program that it runs.
const isolated = "PAXON_ISOLATED"

// hubAddress is the address of this program in the network of the namespaces.
const hubAddress = "10.77.0.254"

// Isolated reports whether Isolate has started this program, in a network namespace of its own.
func Isolated() bool { return os.Getenv(isolated) != "" }

// Isolate runs this program again, with the same arguments, in a network namespace of its own.
// NewNamespaces works there, and cannot change the network of the machine. Isolate returns the exit status.
// When ctx ends, it stops the program with SIGTERM: SIGINT could count as a second Ctrl-C. It needs root, or
// a machine on which users may create namespaces.
func Isolate(ctx context.Context) (status int, err error) {
	executable, err := os.Executable()
	if err != nil {
		return 0, err
	}
	c := exec.Command(executable, os.Args[1:]...)
	c.Env = append(os.Environ(), isolated+"=1")
	c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
	// Pdeathsig is sent when the thread that has started the program ends.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	c.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET, Pdeathsig: syscall.SIGTERM}
	if os.Geteuid() != 0 {
		c.SysProcAttr.Cloneflags |= syscall.CLONE_NEWUSER
		c.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
		c.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}}
	}
	if err := c.Start(); err != nil {
		return 0, fmt.Errorf("make a network namespace: %w: expected root, or a machine on which users "+
			"may make them: use proxies instead", err)
	}
	stop := context.AfterFunc(ctx, func() { _ = c.Process.Signal(syscall.SIGTERM) }) // It may have ended.
	defer stop()
	err = c.Wait()
	if _, exited := errors.AsType[*exec.ExitError](err); exited {
		return c.ProcessState.ExitCode(), nil
	}
	return 0, err
}

// Namespaces are network namespaces, one for each process, joined by a bridge. A blackhole route cuts a
// link in one direction: its packets vanish, also those of established connections. TCP sends them again
// later.
type Namespaces struct {
	mu      sync.Mutex
	holders map[process.ID]*holder
	cuts    map[arrow]int
	closing sync.Once
}

// holder is a child that keeps a namespace while no process runs in it. It ends at the end of its input.
type holder struct {
	cmd   *exec.Cmd
	stdin io.WriteCloser
}

// NewNamespaces creates a namespace for each of n processes. The program must be Isolated. The error has
// the output of the tool ip.
func NewNamespaces(ctx context.Context, n int) (*Namespaces, error) {
	s := &Namespaces{holders: map[process.ID]*holder{}, cuts: map[arrow]int{}}
	err := ip(ctx,
		"link set lo up", "link add hub type bridge", "addr add "+hubAddress+"/24 dev hub", "link set hub up")
	for i := range n {
		if err == nil {
			err = s.add(ctx, process.ID(i+1))
		}
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

func (n *Namespaces) add(ctx context.Context, id process.ID) (err error) {
	h := &holder{cmd: exec.Command("cat")}
	h.cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET, Setpgid: true}
	if h.stdin, err = h.cmd.StdinPipe(); err != nil {
		return err
	}
	if err := h.cmd.Start(); err != nil {
		return err
	}
	n.holders[id] = h
	pid := h.cmd.Process.Pid
	err = ip(ctx, fmt.Sprintf("link add v%d type veth peer name eth0 netns %d", pid, pid),
		fmt.Sprintf("link set v%d master hub up", pid))
	for _, command := range []string{
		"link set lo up", fmt.Sprintf("addr add %s/24 dev eth0", n.Host(id)), "link set eth0 up",
	} {
		if err == nil {
			err = n.within(ctx, id, command)
		}
	}
	return err
}

// Host is the address of a process.
func (n *Namespaces) Host(id process.ID) string { return fmt.Sprintf("10.77.0.%d", id) }

// Enter is the prefix of a command that runs in the namespace of a process.
func (n *Namespaces) Enter(id process.ID) []string {
	return []string{"nsenter", fmt.Sprintf("--net=/proc/%d/ns/net", n.holders[id].cmd.Process.Pid), "--"}
}

// Cut implements Network. It ignores hold: TCP sends again later, or gives the connection up.
func (n *Namespaces) Cut(from, to process.ID, _ bool) (mend func() error, err error) {
	a := arrow{from, to}
	if err := n.change(a, 1); err != nil {
		return nil, err
	}
	return func() error { return n.change(a, -1) }, nil
}

// change counts the cuts of a link. It cuts the link at the first one, and mends it after the last.
func (n *Namespaces) change(a arrow, by int) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	n.mu.Lock()
	defer n.mu.Unlock()
	before := n.cuts[a]
	n.cuts[a] += by
	switch {
	case before == 0:
		return n.within(ctx, a.from, "route add blackhole "+n.Host(a.to)+"/32")
	case n.cuts[a] == 0:
		return n.within(ctx, a.from, "route del blackhole "+n.Host(a.to)+"/32")
	}
	return nil
}

// Delay implements Network. It always fails.
func (n *Namespaces) Delay(process.ID, process.ID, time.Duration) (func() error, error) {
	return nil, errors.New("delays in namespaces are not supported: expected faults without delay")
}

// Close removes the namespaces. Their processes must have ended.
func (n *Namespaces) Close() { n.closing.Do(n.remove) }

func (n *Namespaces) remove() {
	for _, h := range n.holders {
		_ = h.stdin.Close()      // Either of the two ends it, and
		_ = h.cmd.Process.Kill() // there is nobody to tell.
		_ = h.cmd.Wait()
	}
	_ = ip(context.Background(), "link del hub") // It may not have been made.
}

// within runs the tool ip in the network of a process.
func (n *Namespaces) within(ctx context.Context, id process.ID, command string) error {
	return run(ctx, append(append(n.Enter(id), "ip"), strings.Fields(command)...))
}

// ip runs the tool ip with one command after the other.
func ip(ctx context.Context, commands ...string) error {
	for _, command := range commands {
		if err := run(ctx, append([]string{"ip"}, strings.Fields(command)...)); err != nil {
			return err
		}
	}
	return nil
}

func run(ctx context.Context, command []string) error {
	out, err := exec.CommandContext(ctx, command[0], command[1:]...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(command, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}
