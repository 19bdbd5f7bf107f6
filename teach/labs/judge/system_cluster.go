//go:build unix

package judge

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/internal/prose"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/sim"
	"paxon/teach/labs/internal/replica"
)

// The properties of the log.
const (
	oneLog    = "No two servers ever have different lines in one slot, whoever is killed."
	realLines = "Each slot has a line that a server was given."
	logGrows  = "While a quorum is up, each line reaches the log of all that are up."
)

// patience is how much of the cluster's time one step of a trial may take. Lab 5 allows half of it for an
// election.
const patience = 2 * omegatest.Bound

// cluster is three real processes in one trial. It carries their packets and moves their clocks, and waits
// for each step of theirs. So the load of the machine changes no trial. After a failure, only kill has an
// effect.
type cluster struct {
	exam       *Exam
	trial, dir string

	processes [replica.Processes]member
	now       time.Duration
	packets   []replica.Packet // They arrive a millisecond after they were sent.
	cut       []process.ID     // Their packets are lost, in both directions.

	given   []string
	log     map[int]logged // The first value that any process had for each entry.
	kills   int
	history []string
	lapse   *lapse
	err     error // A failure of the machine, and not of the parts.
}

// member is an incarnation of a process, as the judge knows it. The child is nil while it is down.
type member struct {
	*child
	due      time.Duration
	leader   process.ID
	typed    []string // For its next step.
	given    []string
	entered  []string
	proposes int // How many have ended.
}

type logged struct {
	replica.Event
	by process.ID
}

func (c *cluster) failed() bool { return c.lapse != nil || c.err != nil }

func (c *cluster) up() (ids []process.ID) {
	for n, m := range c.processes {
		if m.child != nil {
			ids = append(ids, process.ID(n+1))
		}
	}
	return ids
}

func (c *cluster) start(ids ...process.ID) {
	for _, p := range ids {
		if c.failed() {
			return
		}
		m := &c.processes[p-1]
		m.child, c.err = c.exam.startChild(birth{
			Self: p, File: filepath.Join(c.dir, p.String()+".jsonl"), Now: c.now,
		})
		if c.err == nil {
			c.note("%v starts as process %d", p, m.command.Process.Pid)
		}
	}
}

func (c *cluster) kill(ids ...process.ID) {
	for _, p := range ids {
		if slices.Contains(c.up(), p) {
			c.note("kill -9 %d ends %v", c.processes[p-1].command.Process.Pid, p)
			c.processes[p-1].kill()
			c.processes[p-1], c.kills = member{}, c.kills+1
		}
	}
}

// give types a new line into a process.
func (c *cluster) give(p process.ID) {
	if c.failed() {
		return
	}
	line, m := fmt.Sprint("line ", len(c.given)+1), &c.processes[p-1]
	c.given, m.given, m.typed = append(c.given, line), append(m.given, line), append(m.typed, line)
	c.note("%v is given %q", p, line)
}

// await moves the time on until a condition holds, or until the patience ends.
func (c *cluster) await(holds func() bool) bool {
	for end := c.now + patience; !c.failed() && c.now < end; c.tick() {
		if holds() {
			return true
		}
	}
	return false
}

// leader waits until all elect the same process.
func (c *cluster) leader() process.ID {
	if !c.await(func() bool {
		elected := c.processes[0].leader
		return elected != 0 && elected == c.processes[1].leader && elected == c.processes[2].leader
	}) {
		c.fail(logGrows, "The processes have no common leader after %v: %s.", patience, c.leaders())
	}
	return c.processes[0].leader
}

// settle waits until each process that is up has all lines of these processes.
func (c *cluster) settle() {
	var lacking process.ID
	var lacked string
	if !c.await(func() bool {
		for _, lacking = range c.up() {
			for _, m := range c.processes {
				for _, lacked = range m.given {
					if !slices.Contains(c.processes[lacking-1].entered, lacked) {
						return false
					}
				}
			}
		}
		return true
	}) {
		c.fail(logGrows, "After %v, %q is not in the log of %v, and %s.", patience, lacked, lacking,
			c.leaders())
	}
}

func (c *cluster) leaders() string {
	var views []string
	for _, p := range c.up() {
		if elected := c.processes[p-1].leader; elected != 0 {
			views = append(views, fmt.Sprintf("%v elects %v", p, elected))
		} else {
			views = append(views, p.String()+" has no leader")
		}
	}
	return prose.List(views)
}

// tick lets a millisecond pass. The processes that have work do it at the same time.
func (c *cluster) tick() {
	c.exam.pulse.Add(1)
	c.now += time.Millisecond
	var working []process.ID
	for _, p := range c.up() {
		m := &c.processes[p-1]
		in := replica.Input{Now: c.now, Lines: m.typed}
		for _, packet := range c.packets {
			if packet.To == p && !slices.Contains(c.cut, p) && !slices.Contains(c.cut, packet.From) {
				in.Packets = append(in.Packets, packet)
			}
		}
		if len(in.Lines)+len(in.Packets) > 0 || m.due <= c.now {
			m.typed, working = nil, append(working, p)
			m.ask(in)
		}
	}
	c.packets = nil
	for _, p := range working {
		m := &c.processes[p-1]
		switch a, alive := m.answer(); {
		case !alive:
			c.died(p)
		case a.Failure != "":
			c.err = fmt.Errorf("%v: %s", p, a.Failure)
		default:
			m.due, m.leader, c.packets = a.Due, a.Leader, append(c.packets, a.Packets...)
			for _, e := range a.Events {
				c.see(p, e)
			}
		}
	}
}

// see checks an event of a process against the properties.
func (c *cluster) see(p process.ID, e replica.Event) {
	m := &c.processes[p-1]
	switch e.Kind {
	case replica.Aborted:
		m.proposes++
		return
	case replica.Decided:
		m.proposes++
		c.note("%v decides %q for slot %d", p, e.Line(), e.Entry)
	case replica.Entered:
		m.entered = append(m.entered, e.Line())
	}
	switch first, known := c.log[e.Entry]; {
	case !slices.Contains(c.given, e.Line()):
		c.fail(realLines, "At %v, %v decides %.40q for slot %d.", c.now, p, e.Value, e.Entry)
	case !known:
		c.log[e.Entry] = logged{e, p}
	case first.Value != e.Value:
		c.fail(oneLog, "At %v, %v has %q for slot %d, where %v has decided %q.", c.now, p, e.Line(), e.Entry,
			first.by, first.Line())
	}
}

// died reports a process that has ended by itself.
func (c *cluster) died(p process.ID) {
	said := c.processes[p-1].kill()
	if c.processes[p-1] = (member{}); c.failed() {
		return
	}
	reason, _, _ := strings.Cut(strings.TrimSpace(said), "\n")
	c.fail("No server ends by itself.", "At %v, %v ends with the words %s.", c.now, p, strconv.Quote(reason))
	c.lapse.trial, c.lapse.history = sim.NoPanic, c.lapse.history+"\n"+ownFrames(said)
}

func (c *cluster) note(format string, args ...any) {
	c.history = append(c.history, fmt.Sprintf("%8v  %s", c.now, fmt.Sprintf(format, args...)))
}

func (c *cluster) fail(property, format string, args ...any) {
	const mostHistory = 25
	if c.failed() {
		return
	}
	c.lapse = &lapse{
		trial: c.trial,
		text: fmt.Sprintf("The real processes fail the trial “%s”. *%s* %s", c.trial, property,
			fmt.Sprintf(format, args...)),
		history: "The real processes:\n" + strings.Join(c.history[max(0, len(c.history)-mostHistory):], "\n"),
	}
}
