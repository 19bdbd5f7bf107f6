package walk

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// Keeps is the property of a founding walk.
const Keeps Property = "OW30 Keeps"

// Rule is a guard against a start on a wrong directory. A founding walk can switch one off.
type Rule string

// The rules.
const (
	Charter   Rule = "the charter"
	Listening Rule = "the listening of a new founder"
	Word      Rule = "the wait for a person's permission"
	Fstab     Rule = "the check of the mount point"
)

const (
	slipSteps = 40
	// settleTime outlasts the listening of a new founder, the pause between two dials, and an election.
	settleTime = 9 * time.Second
)

// careless is the operator of a founding walk, who breaks the manual's rules on directories at any moment.
//
// That operator also runs "paxon init" at each start of p1, as a wrong script would. No rule can then save a
// cluster whose founders are all empty while no member calls. So the anchor is spared such starts. It is a
// founder that keeps its directory, or a later member that stays within reach. Only in emptyAll does the
// anchor go too, and there the operator gives no permission.
type careless struct {
	t        *testing.T
	rand     *rand.Rand
	subject  Subject
	off      Rule
	trial    *trial
	cluster  *nodetest.Cluster
	founders int
	anchor   process.ID
	servers  []*server
	silent   bool // No start gets the permission to found.

	acknowledged []string
	story        []string
}

// DrawFounding takes the founding walk of a seed, without one rule unless that is empty. It returns how many
// writes were acknowledged, and the failure or nil.
func DrawFounding(t *testing.T, seed uint64, off Rule) (acknowledged int, f *Failure) {
	t.Helper()
	subjects := []Subject{Broadcast, Machine, Store, Registers}
	synctest.Test(t, func(t *testing.T) {
		c := &careless{
			t: t, rand: rand.New(rand.NewPCG(seed, 0)), subject: subjects[seed%4], off: off,
			trial: &trial{TB: t},
		}
		defer func() { acknowledged, f = len(c.acknowledged), c.trial.end(recover(), c.describe, c.close) }()
		if seed/4%3 == 2 && off != Charter { // Without a charter no founder listens, which is another loss.
			c.beginGrown(1 + c.rand.IntN(2))
		} else {
			c.beginEmpty()
		}
		emptiesAt := c.rand.IntN(slipSteps)
		for i := range slipSteps {
			c.step()
			if i >= emptiesAt && len(c.acknowledged) > 0 && (off == "" || off == Word) {
				c.emptyAll()
				emptiesAt = slipSteps
			}
		}
		c.mend()
	})
	return acknowledged, f
}

func (c *careless) note(format string, args ...any) {
	c.story = append(c.story, fmt.Sprintf(format, args...))
}

func (c *careless) describe() string {
	return fmt.Sprintf("%s:\n%s\n", c.subject, strings.Join(c.story, "\n"))
}

func (c *careless) close() {
	c.trial.close()
	for _, s := range c.servers {
		s.release()
	}
}

// begin founds a cluster. The further processes are newcomers, which do not run yet.
func (c *careless) begin(founders, all int) {
	c.founders = founders
	for id := range process.ID(all) {
		c.servers = append(c.servers, &server{id: id + 1, dir: "first"})
	}
	config := nodetest.Config{
		Processes: founders, Spares: all - founders, Configure: c.configure, Open: c.open,
	}
	if c.subject == Registers {
		config.OpenRegisters = c.openRegisters
	}
	c.cluster = nodetest.New(c.trial, config)
	place(c.cluster, 0)
}

// beginEmpty leaves three founders that have never run.
func (c *careless) beginEmpty() {
	c.begin(3, 3)
	c.anchor = c.pick().id
	for _, s := range c.servers {
		c.crash(s)
		s.dir, s.voted = "second", false
	}
	c.story = []string{fmt.Sprintf("three founders have never run, and %v is the anchor", c.anchor)}
}

// beginGrown leaves a cluster that has added the anchor.
func (c *careless) beginGrown(founders int) {
	c.begin(founders, founders+1)
	c.anchor = process.ID(founders + 1)
	c.start(c.servers[founders], mounted)
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	addresses := map[process.ID]string{c.anchor: nodetest.Address(c.anchor)}
	addition := node.Edit{Add: []process.ID{c.anchor}, Addresses: addresses}
	var err error
	if a, is := c.servers[0].program.(acceptor); is {
		_, err = a.Edit(ctx, addition)
	} else {
		_, err = c.servers[0].program.Node().Edit(ctx, addition)
	}
	demand(Ends, err, "%v is not added", c.anchor)
	c.note("%d founders have added the anchor %v", founders, c.anchor)
	c.pause(settleTime) // An edit of registers goes on after its return.
	c.mustWrite(c.servers[founders])
}

func (c *careless) pick() *server { return c.servers[c.rand.IntN(len(c.servers))] }

// grown reports whether the anchor is a later member.
func (c *careless) grown() bool { return int(c.anchor) > c.founders }

// step takes one step. The short pauses end amid the messages of a founding.
func (c *careless) step() {
	s := c.pick()
	careful := s.id == c.anchor
	switch choice := c.rand.IntN(20); {
	case choice < 4:
		c.start(s, mounted)
	case choice < 6:
		c.startAll(mounted)
	case choice < 9:
		c.pause(time.Duration(c.rand.IntN(12)) * linkDelay)
	case choice < 10:
		c.pause(5*time.Second + time.Duration(c.rand.IntN(4))*linkDelay) // The listening ends just now.
	case choice < 13:
		c.write(s, settleTime)
	case careful && c.grown():
	case choice < 15:
		c.crash(s)
	case choice < 16:
		c.boot()
	case careful:
	case choice < 17:
		c.empty(s)
	case choice < 18:
		c.crash(s)
		c.start(s, byHand)
	default:
		c.copyOrRollBack(s)
	}
}

func (c *careless) pause(d time.Duration) {
	c.note("wait %v", d)
	time.Sleep(d)
}

func (c *careless) startAll(v volume) {
	for _, s := range c.servers {
		c.start(s, v)
	}
}

// start starts a process unless it runs. Only a late mount and an earlier stop may refuse that.
func (c *careless) start(s *server, v volume) {
	if c.runs(s) {
		return
	}
	s.volume = v
	s.lost = s.lost || v == byHand
	err := c.cluster.TryStart(s.id)
	c.note("start %v on %s: %v", s.id, s.path(), err)
	if err != nil && v == mounted && !s.lost {
		fail(Runs, "%v does not start on its own directory: %v", s.id, err)
	}
}

// runs reports whether a process runs. It clears up after one that has stopped by itself.
func (c *careless) runs(s *server) bool {
	synctest.Wait()
	if s.program != nil && coreOf(s.program).Err() != nil {
		c.note("%v has ended: %v", s.id, c.cluster.AwaitEnd(s.id))
		s.release()
	}
	return s.program != nil
}

func (c *careless) crash(s *server) {
	if c.runs(s) {
		c.note("cut the power of %v", s.id)
		c.cluster.PowerFailure(s.id)
		s.release()
	}
}

// boot cuts the power of all founders, which then start before their mounts, while a client writes. The
// volumes are in fstab, unless a later member can tell the founders, or the anchor is slow to boot.
func (c *careless) boot() {
	founders := c.servers[:c.founders]
	for _, s := range founders {
		c.crash(s)
	}
	v := late
	if c.grown() || c.rand.IntN(3) == 0 {
		v = byHand
	}
	booting := slices.DeleteFunc(slices.Clone(founders), func(s *server) bool {
		return v == byHand && s.id == c.anchor
	})
	for _, s := range booting {
		c.start(s, v)
	}
	c.write(booting[0], settleTime)
	for _, s := range founders {
		c.crash(s)
	}
}

// emptyAll stops all processes, and starts the founders on empty directories while a client writes. No other
// process can tell them that their cluster exists. Afterwards they get their directories back.
func (c *careless) emptyAll() {
	for _, s := range c.servers {
		c.crash(s)
	}
	founders := c.servers[:c.founders]
	var before []server
	c.silent = true
	for _, s := range founders {
		before = append(before, *s)
		s.dir = "missing"
		c.start(s, mounted)
	}
	c.write(founders[0], settleTime)
	c.silent = false
	for i, s := range founders {
		c.crash(s)
		*s = before[i]
	}
	if c.grown() {
		c.start(c.servers[c.anchor-1], mounted)
	}
}

func (c *careless) empty(s *server) {
	c.crash(s)
	c.note("empty the directory of %v", s.id)
	s.dir, s.snapshot = fmt.Sprint("emptied", len(c.story)), ""
	s.lost, s.voted = true, false
}

// copyOrRollBack takes a snapshot of a founder that still waits, or puts the last one back.
func (c *careless) copyOrRollBack(s *server) {
	c.crash(s)
	if s.voted {
		return
	}
	if s.snapshot != "" {
		c.note("roll the disk of %v back", s.id)
		s.dir, s.snapshot, s.lost = s.snapshot, "", true
		return
	}
	name, files := fmt.Sprint("snapshot", len(c.story)), c.cluster.Files(s.id)
	copied, err := vfs.Clone(files, files, below(s.dir), below(name), vfs.CloneSync)
	if err != nil {
		c.t.Fatal(err)
	}
	if copied {
		c.note("take a snapshot of %v", s.id)
		s.snapshot = name
	}
}

// write reports whether a process acknowledges a write in time. It judges what the process has then.
func (c *careless) write(s *server, within time.Duration) bool {
	if !c.runs(s) {
		return false
	}
	ctx, cancel := context.WithTimeout(c.t.Context(), within)
	defer cancel()
	value := fmt.Sprint("v", len(c.story))
	_, err := concurrentWrite(s.program)(ctx, []byte(value))
	if c.note("write %s at %v: %v", value, s.id, err); err != nil {
		return false
	}
	c.acknowledged = append(c.acknowledged, value)
	ctx, cancel = context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	v, err := s.program.read(ctx)
	demand(Keeps, err, "%v has acknowledged %s, and answers no read", s.id, value)
	has := slices.Concat(v.instances...)
	for _, earlier := range c.acknowledged {
		if !slices.Contains(has, earlier) {
			fail(Keeps, "%v serves with %v, without the acknowledged %s", s.id, has, earlier)
		}
	}
	return true
}

func (c *careless) mustWrite(s *server) {
	if !c.write(s, patience) {
		fail(Serves, "%v takes no write", s.id)
	}
}

// mend starts the processes that have only ever run on their own directories. All of them must serve, and so
// must a majority once the cluster has served.
func (c *careless) mend() {
	var sound []*server
	for _, s := range c.servers {
		c.crash(s)
		if !s.lost {
			sound = append(sound, s)
		}
	}
	for _, s := range sound {
		c.start(s, mounted)
	}
	majority := len(sound) >= process.Majority(len(c.servers))
	if len(sound) == len(c.servers) || majority && len(c.acknowledged) > 0 {
		c.mustWrite(sound[0])
	}
}
