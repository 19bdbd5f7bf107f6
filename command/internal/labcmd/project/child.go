package project

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"paxon/command/internal/labcmd/meter"
	"paxon/internal/tooling/child"
	"paxon/internal/tooling/launch"
	"paxon/internal/tooling/lockstep"
)

// mostNoise is how many bytes one process may write to its standard error.
const mostNoise = 8 << 20

// instance is a running program. Its errors are predicates of the program.
type instance struct {
	Program
	command   *exec.Cmd
	in, out   *os.File
	answers   *bufio.Reader
	said      tail
	processes int
	ended     bool
	cancelled func() error
	outcome   error // Of a program that has ended.
}

var errCrashed = errors.New("ends by itself")

// environment makes the order in Python's sets the same in each run, and lets Python keep compiled modules.
func environment(c *exec.Cmd) []string {
	return append(c.Environ(), "PYTHONHASHSEED=0", "PYTHONUTF8=1", "PYTHONDONTWRITEBYTECODE=")
}

// start starts the program. Unless it is apart, it stays in the process group of its parent.
func (p Program) start(ctx context.Context, apart bool) (*instance, error) {
	theirIn, in, noIn := os.Pipe()
	out, theirOut, noOut := os.Pipe()
	defer closeAll(theirIn, theirOut)
	c := child.Command(ctx, p.Dir, p.Command[0], p.Command[1:]...)
	if !apart {
		c.SysProcAttr, c.Cancel = nil, func() error { return c.Process.Kill() }
	}
	i := &instance{Program: p, command: c, in: in, out: out, answers: bufio.NewReader(out)}
	i.cancelled = ctx.Err
	c.Stdin, c.Stdout, c.Stderr, c.Env = theirIn, theirOut, &i.said, environment(c)
	err := errors.Join(noIn, noOut)
	if err == nil {
		err = c.Start()
	}
	if err != nil {
		closeAll(in, out)
		if ctx.Err() == nil {
			p.abort(TroubleOf(c, err, ""))
		}
		return nil, fmt.Errorf("cannot start (%w): correct %s", err, CommandsFile)
	}
	return i, nil
}

func closeAll(files ...*os.File) {
	for _, f := range files {
		_ = f.Close() // A pipe or a socket has nothing to lose.
	}
}

// ask gives the program an event. After an error, the program has ended.
func (i *instance) ask(e lockstep.Event) (a lockstep.Answer, err error) {
	i.processes = max(i.processes, len(e.Nodes))
	line, _ := json.Marshal(e) // Its bodies were parsed.
	if line, err = i.exchange(append(line, '\n')); err == nil {
		a, err = lockstep.ParseAnswer(line, e.Step, i.processes)
	}
	if err == nil && e.Step%64 == 1 {
		err = i.excess(&meter.Meter{})
	}
	if err != nil {
		i.kill()
	}
	if errors.Is(err, errCrashed) {
		err = fmt.Errorf("%w (%v): expected an answer", err, i.command.ProcessState)
	}
	return a, err
}

// exchange writes an event, waits for a line, and watches the limits meanwhile.
func (i *instance) exchange(event []byte) (line []byte, err error) {
	for m := new(meter.Meter); ; {
		if len(event) > 0 {
			_ = i.in.SetWriteDeadline(time.Now().Add(meter.Interval))
			n, _ := i.in.Write(event) // Reading tells whether the program has ended, or hangs.
			event = event[n:]
		}
		_ = i.out.SetReadDeadline(time.Now().Add(meter.Interval))
		part, err := i.answers.ReadSlice('\n')
		switch line = append(line, part...); {
		case len(line) > lockstep.MostLine:
			return nil, fmt.Errorf("floods its standard output with %.40q…: expected at most 1 MiB in a "+
				"line", line)
		case err == nil:
			return line, nil
		case errors.Is(err, bufio.ErrBufferFull):
		case !errors.Is(err, os.ErrDeadlineExceeded):
			// It may be writing its last words.
			if late, _ := i.await(i.Patience); !late && i.cancelled() == nil {
				i.abort(TroubleOf(i.command, i.outcome, i.said.lines(i.Dir)))
			}
			return nil, errCrashed
		case m.Own > i.Patience:
			_ = i.command.Process.Signal(syscall.SIGTERM) // The kits then say where they are.
			i.await(i.Patience)
			return nil, fmt.Errorf("hangs: expected an answer within %v, with a newline and a flush",
				i.Patience)
		default:
			if err := i.excess(m); err != nil {
				return nil, err
			}
		}
	}
}

func (i *instance) excess(m *meter.Meter) error {
	if i.said.Written() > mostNoise {
		return fmt.Errorf("floods its standard error: expected at most %d MiB", mostNoise>>20)
	} else if m.Look(i.command.Process.Pid) > i.Memory {
		return fmt.Errorf("takes too much memory: expected at most %d MiB", i.Memory>>20)
	}
	return nil
}

// await gives the program some time to end, and says whether it has left children. All are killed afterwards.
func (i *instance) await(patience time.Duration) (late, left bool) {
	if i.ended {
		return false, false
	}
	i.ended = true
	stop := meter.Watch(i.command, patience)
	i.outcome = i.command.Wait()
	late = stop()
	left = i.command.Cancel() == nil // Its group still has members.
	closeAll(i.in, i.out)
	return late, left
}

func (i *instance) kill() { i.await(0) }

// dismiss ends the program's input, and demands that nothing of it stays.
func (i *instance) dismiss() error {
	closeAll(i.in)
	switch late, left := i.await(i.Patience); {
	case late:
		return errors.New("goes on after its standard input has ended: expected that it exits then")
	case left:
		return errors.New("leaves child processes behind: expected a program that starts none, or ends them")
	}
	return nil
}

// tail keeps the end of an output.
type tail struct{ launch.Tail }

// lines are the last ones, without the name of a folder.
func (t *tail) lines(dir string) string {
	all := strings.Split(strings.ReplaceAll(strings.TrimRight(t.Kept(), "\r\n"), dir+"/", ""), "\n")
	all = all[max(0, len(all)-20):]
	for n := range all {
		all[n] = clipped(strings.TrimSuffix(all[n], "\r"))
	}
	return strings.Join(all, "\n")
}
