package bench

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"

	"paxon/bench/internal/fulldisk"
	"paxon/internal/tooling/launch"
	"paxon/process"
)

// remote is a child as its parent sees it. One request is in progress at a time.
type remote struct {
	nodes     []process.ID // None if it has only a load.
	machine   Machine
	dir       string // Of its members.
	cmd       *exec.Cmd
	stdin     io.WriteCloser // The child ends when this does, even if this program is killed.
	answers   chan answer
	said      launch.Tail
	crashed   bool          // On purpose.
	lies      bool          // It was told to.
	diskFull  bool          // It has answered that its disk is full.
	takeovers int           // What it said last.
	done      chan struct{} // Closed when it has ended.
	err       error         // Why it ended, once done is closed.
}

type answer struct {
	reply
	err error
}

// errNested stops a program that does not serve as a child. It would start copies of itself without end.
var errNested = errors.New("a measurement in a process that a measurement has started: " +
	"expected that main or TestMain calls bench.ServeChild if bench.IsChild returns true")

// startRemote starts a child for some of the processes of a cluster on a machine.
func startRemote(program []string, machine Machine, nodes []process.ID) (*remote, error) {
	if IsChild() {
		return nil, errNested
	}
	r := &remote{
		nodes: nodes, machine: machine, dir: machine.Dir,
		answers: make(chan answer), done: make(chan struct{}),
	}
	program = machine.command(program)
	r.cmd = exec.Command(program[0], program[1:]...)
	r.cmd.Env = append(os.Environ(), childVariable+"=1")
	r.cmd.Stderr = &r.said
	detach(r.cmd)
	var err error
	if r.stdin, err = r.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	stdout, err := r.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := r.cmd.Start(); err != nil {
		return nil, machine.named(err)
	}
	go r.follow(stdout)
	return r, nil
}

// follow passes answers on until the child ends.
func (r *remote) follow(stdout io.Reader) {
	defer close(r.done)
	lines := bufio.NewScanner(stdout)
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		a, err := parseReply(lines.Bytes())
		r.answers <- answer{a, err}
	}
	_, _ = io.Copy(io.Discard, stdout) // What cannot be read is known by lines.Err.
	err := errors.Join(lines.Err(), r.cmd.Wait())
	if err == nil {
		err = errors.New("exit status 0")
	}
	r.err = &DiedError{r.nodes, fmt.Errorf("%w: %s", err, cmp.Or(r.said.String(), "it said nothing"))}
}

// ask has the child carry out a request. The error is what it says, a *DiedError or the cause of
// ctx, after which nothing can be asked any more.
func (r *remote) ask(ctx context.Context, asked request) (reply, error) {
	if err := json.NewEncoder(r.stdin).Encode(asked); err != nil {
		select {
		case <-r.done: // Which is the reason.
			return reply{}, r.err
		case <-ctx.Done():
			return reply{}, context.Cause(ctx)
		}
	}
	select {
	case a := <-r.answers:
		if a.err != nil && fulldisk.Shown(a.err.Error()) {
			r.diskFull = true
		}
		return a.reply, a.err
	case <-r.done:
		return reply{}, r.err
	case <-ctx.Done():
		return reply{}, context.Cause(ctx)
	}
}

// crash has the child end at once, like after kill -9, and returns when it is gone.
func (r *remote) crash() {
	r.crashed = true
	_ = json.NewEncoder(r.stdin).Encode(request{Do: doCrash}) // Or it has ended by itself.
	r.awaitEnd()
}

// terminate sends SIGTERM, and returns when the child is gone. The error says if its stop has failed.
func (r *remote) terminate(ctx context.Context) error {
	r.crashed = true
	if err := r.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	ctx, cancel := within(ctx, "the stop of "+r.nodes[0].String(), stallTime)
	defer cancel()
	select {
	case <-r.done:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if r.cmd.ProcessState.Success() {
		return nil
	}
	return r.err
}

// kill ends the child at once, and returns when it is gone.
func (r *remote) kill() {
	_ = r.stdin.Close()
	killGroup(r.cmd)
	r.awaitEnd()
}

// awaitEnd returns when the child is gone.
func (r *remote) awaitEnd() {
	for {
		select {
		case <-r.answers: // No request waits for it any more.
		case <-r.done:
			return
		}
	}
}
