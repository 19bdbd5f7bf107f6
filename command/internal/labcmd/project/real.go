package project

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"paxon/command/internal/labcmd/meter"
	"paxon/internal/tooling/child"
	"paxon/internal/tooling/lockstep"
	"paxon/process"
	"paxon/teach/labs/judge"
)

// hostVariable has the Host of a process of the last stage, as JSON. Descriptor 3 is its socket.
const hostVariable = "PAXON_LAB_HOST"

// ServeIfAsked serves as a process of the last stage, if the judge has started this program as one.
func ServeIfAsked(ctx context.Context) (asked bool, err error) {
	var h Host
	if json.Unmarshal([]byte(os.Getenv(hostVariable)), &h) != nil {
		return false, nil
	}
	inherited := os.NewFile(3, "socket")
	conn, err := net.FilePacketConn(inherited)
	closeAll(inherited)
	socket, is := conn.(*net.UDPConn)
	if !is || len(h.Command) == 0 {
		return true, errors.Join(err, errors.New(hostVariable+" is set: expected that only under paxon "+
			"lab check"))
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, requests := io.Pipe()
	go func() { // The process ends with the judge.
		_, _ = io.Copy(requests, os.Stdin)
		cancel()
	}()
	err = h.Serve(ctx, socket, in, os.Stdout, io.Discard)
	if trouble, is := errors.AsType[Trouble](err); is {
		fmt.Printf("0 %q\n", trouble) // No delivery has this position.
	}
	return true, err
}

// realPatience is how much of their own time the real processes may take for Delivery. At their slowest,
// their clocks then have advanced further than a simulated run allows.
func (p Program) realPatience() time.Duration { return (slowest + 2) * p.Patience }

// cluster is three real processes. After a failure, only kill has an effect.
type cluster struct {
	Exam
	ctx     context.Context
	dir     string
	ports   []int
	sockets []*os.File // The judge keeps them, so that a restart finds its port free.
	members [3]*member // Nil while it is down.
	news    chan news
	ledger  *lockstep.Ledger
	began   time.Time
	leader  process.ID

	requests, kills int
	history         []string
	failure         *judge.Result
	err             error // Of the machine.
}

type member struct {
	command *exec.Cmd
	id      process.ID
	in      io.Writer
	said    tail
}

// news is a delivery of a member, or its end.
type news struct {
	of       *member
	position int // Zero if the value is a Trouble.
	value    string
	ended    bool
}

// real kills the leader, all processes, and random ones, while requests are under way.
func (e Exam) real(ctx context.Context) (r *judge.Result, tried string, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := &cluster{Exam: e, ctx: ctx, news: make(chan news), began: time.Now(), leader: 1}
	c.ledger = lockstep.NewLedger(len(c.members), func(p process.ID) bool { return c.members[p-1] != nil })
	if c.dir, err = os.MkdirTemp("", "paxon-log-"); err != nil {
		return nil, "", err
	}
	defer os.RemoveAll(c.dir) //nolint:errcheck // A temporary file that stays changes no verdict.
	defer func() { closeAll(c.sockets...) }()
	for range c.members {
		socket, err := net.ListenUDP("udp", Loopback(0))
		if err != nil {
			return nil, "", fmt.Errorf("%w: the last stage needs the loopback interface", err)
		}
		address, _ := socket.LocalAddr().(*net.UDPAddr)
		file, err := socket.File()
		if err = errors.Join(err, socket.Close()); err != nil {
			return nil, "", err
		}
		c.ports, c.sockets = append(c.ports, address.Port), append(c.sockets, file)
	}
	dice, all := rand.New(rand.NewPCG(e.Seed, Stages)), []process.ID{1, 2, 3}
	defer c.kill(all...)
	c.start(all...)
	for round := range 6 {
		c.request()
		c.settle()
		entries := c.ledger.Len()
		c.request()
		c.await(func() bool { return c.ledger.Len() > entries })
		victims := [][]process.ID{{c.leader}, all, {all[dice.IntN(len(all))]}}[round%3]
		if c.kill(victims...); len(victims) == 1 {
			c.request()
			c.settle()
		}
		c.start(victims...)
	}
	c.settle()
	if ctx.Err() != nil {
		return nil, "", ctx.Err()
	}
	return c.failure, fmt.Sprintf("%d times kill -9, with real files and fsyncs", c.kills), c.err
}

func (c *cluster) failed() bool { return c.failure != nil || c.err != nil || c.ctx.Err() != nil }

func (c *cluster) start(ids ...process.ID) {
	for _, p := range ids {
		if c.failed() {
			return
		}
		host, _ := json.Marshal(Host{c.Program, p, c.ports, filepath.Join(c.dir, p.String()+".jsonl"), true})
		m := &member{command: child.Command(c.ctx, "", c.Serve[0], c.Serve[1:]...), id: p}
		m.command.Env = append(os.Environ(), hostVariable+"="+string(host))
		m.command.Stderr, m.command.ExtraFiles = &m.said, c.sockets[p-1:p]
		in, noIn := m.command.StdinPipe()
		out, noOut := m.command.StdoutPipe()
		if c.err = errors.Join(noIn, noOut, m.command.Start()); c.err != nil {
			return
		}
		m.in, c.members[p-1] = in, m
		c.ledger.Start(p)
		c.note("%v starts as process %d", p, m.command.Process.Pid)
		go func() {
			lines := bufio.NewReader(out)
			for n := (news{of: m}); !n.ended; {
				line, err := lines.ReadString('\n')
				_, _ = fmt.Sscanf(line, "%d %q", &n.position, &n.value) // A Host has written it.
				n.ended = err != nil
				select {
				case c.news <- n:
				case <-c.ctx.Done():
					return
				}
			}
		}()
	}
}

// kill sends SIGKILL to hosts and their programs. The deliveries that they have printed still count.
func (c *cluster) kill(ids ...process.ID) {
	var killed []*member
	for _, p := range ids {
		if m := c.members[p-1]; m != nil {
			_ = m.command.Cancel() // It may have ended.
			c.note("kill -9 %d ends %v", m.command.Process.Pid, p)
			killed, c.members[p-1], c.kills = append(killed, m), nil, c.kills+1
		}
	}
	for left := len(killed); left > 0 && !c.failed(); {
		if c.hear(nil).ended {
			left--
		}
	}
	for _, m := range killed {
		_ = m.command.Wait() // The error is the signal.
	}
}

// request gives a new value to each running process.
func (c *cluster) request() {
	for _, m := range c.members {
		if m != nil && !c.failed() {
			c.requests++
			value := fmt.Sprint("x", c.requests)
			c.ledger.Request(m.id, value)
			c.note("%v gets the request %q", m.id, value)
			_, _ = fmt.Fprintln(m.in, value) // If the host has ended, its news tell.
		}
	}
}

func (c *cluster) settle() { c.await(func() bool { return c.ledger.Owed() == nil }) }

func (c *cluster) await(holds func() bool) {
	var m meter.Meter
	for ticks := time.Tick(4 * meter.Interval); !c.failed() && !holds(); {
		if c.hear(ticks).of != nil {
			continue
		}
		var pids []int
		for _, running := range c.members {
			if running != nil {
				pids = append(pids, running.command.Process.Pid)
			}
		}
		m.Look(pids...)
		if v := c.ledger.Owed(); v != nil && m.Own > c.realPatience() {
			c.fail(v.Property, fmt.Sprintf("After %v, %s", c.realPatience(), v.Detail))
		}
	}
}

// hear checks the next news. It returns none after a tick.
func (c *cluster) hear(ticks <-chan time.Time) (n news) {
	select {
	case <-c.ctx.Done():
	case <-ticks:
	case n = <-c.news:
		p, entries := n.of.id, c.ledger.Len()
		if n.ended && c.members[p-1] == n.of {
			c.fail(lockstep.Conduct, p.String()+" has ended by itself")
			c.members[p-1] = nil
			_ = n.of.command.Wait()   // ProcessState has the outcome.
			_ = n.of.command.Cancel() // Its program may be left.
			c.failure.Verdict.Output += "\n\n" + n.of.said.lines(c.Dir)
			if n.of.command.ProcessState.ExitCode() < 0 { // A host that reports a failure exits.
				c.err = Trouble(p.String() + " was killed from outside: see whether the machine lacks memory")
			}
		} else if n.ended {
			break
		} else if n.position == 0 {
			c.err = Trouble(n.value)
		} else if v := c.ledger.Deliver(p, n.value, time.Since(c.began).Round(ms)); v != nil {
			c.fail(v.Property, v.Detail)
		} else if c.ledger.Len() > entries {
			c.leader = p
			c.note("%v delivers %q in position %d", p, n.value, entries+1)
		}
	}
	return n
}

func (c *cluster) note(format string, args ...any) {
	c.history = append(c.history, fmt.Sprintf("%8v  ", time.Since(c.began).Round(ms))+fmt.Sprintf(format,
		args...))
}

func (c *cluster) fail(property, detail string) {
	c.failure = refused(fmt.Sprintf("The property “%s” does not hold. *%s*\n\n%s.\n\nA real run does not "+
		"repeat. Look for the mistake in more simulated runs, with `--stage 4 --runs 500`.",
		property, lockstep.Promises()[property], detail),
		"The real processes:\n"+strings.Join(c.history[max(0, len(c.history)-25):], "\n"))
}
