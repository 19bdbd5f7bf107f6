package walk

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/caspaxos"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/tob"
)

const (
	clusterName = "walk"
	// lastID is the highest number of a process in one cluster.
	lastID = 12

	retainBytes, absentBytes = 2 << 10, 16 << 10
	floodWrites, floodBytes  = 14, 2 << 10
	window                   = 4

	// Idle time costs heartbeats, so they are rare.
	heartbeat, suspect = 400 * time.Millisecond, 1500 * time.Millisecond
	linkDelay          = time.Millisecond
	// patience is the wait for what must happen, and glance the wait for what may.
	patience, glance = 2 * time.Minute, 6 * time.Second
)

// operator carries out steps, and keeps what an operator would know of the cluster.
type operator struct {
	Setting
	rules
	t       *testing.T
	subject subject // It is nil for Registers.
	backup  *saved  // The last one.
	hauled  int     // The bytes of all floods.
	bursts  int     // So many were sent.
	numbers numbers
	*site

	mu    sync.Mutex // Guards these fields, the ledger and cold while several clients run.
	names int        // So many values and addresses were made up.
	sent  []answer   // See send.
}

// rules are what the operator does differently for a log and for registers.
type rules interface {
	// look asks all processes for their status. It takes no virtual time.
	look()
	// can reports whether the operator may take a step now.
	can(s Step) bool
	// take carries out a step, and judges the cluster unless the operator is in haste.
	take(s Step)
	// judge waits until the cluster has done all that it owes. With must, it owes service whoever runs.
	judge(must bool)
	// serving returns the processes that should serve.
	serving() []process.ID
	// probe writes and reads at each process that should serve, and judges OW1.
	probe() error
	// write writes a new value at a process, filled up to a size.
	write(h *host, size int) error
	// heal ends all faults, starts all processes that can start, and judges the cluster for the last time.
	heal()
	// describe tells the state of all processes.
	describe() string
}

// logRules are the rules of all subjects but Registers.
type logRules struct{ *operator }

// site is one cluster. A restore begins another.
type site struct {
	variant  assumptions
	trial    *trial
	cluster  *nodetest.Cluster
	origin   *saved // The backup that it has begun on, or nil.
	founders int
	hosts    map[process.ID]*host
	ledger   *ledger
	witness  *witness
	shared   []string // The shared disks.

	// now is the newest configuration that a process has shown.
	now tob.Configuration
	// quorums are the sets of members whose majorities may still be needed. The last is now.Members.
	quorums [][]process.ID
	// served says that the cluster has served after the last step, and has done all that it can.
	served bool
	// lurks is the highest epoch that an interrupted command may still get.
	lurks uint64
	// refiled says that addresses in the configuration may be wrong, so a new file needs all of them.
	refiled   bool
	truncated bool
	flooded   bool
	throttled bool // A disk is slow.
	// fewClients says that a command may have made the table of clients small.
	fewClients bool

	// batches has each configuration that a process has shown, by its epoch.
	batches map[uint64]string
	wanted  int          // The least number of voters.
	cut     []process.ID // The ends of the link that is cut, or nil.
	jobs    jobs
	registerSite
}

// host is the machine of one process.
type host struct {
	id      process.ID
	address string
	file    map[process.ID]string // The addresses in its file, nil before that is written.
	program program               // Nil while it is down.
	flipped []bit                 // The operator has flipped these bits in its files.
	files   vfs.FS                // Of its last start.
	early   vfs.FS                // A snapshot from the founding, or nil.

	started  bool // It has run.
	gone     bool // Its directory is deleted.
	reused   bool // A newcomer has taken over its address.
	wasDown  bool // It was stopped at some time, so it may be left behind.
	missed   bool // It was down during a Flood.
	emptied  bool // Its state was deleted, and it has had none since. With Registers, so were its votes.
	proven   bool // It has served since its start.
	newcomer bool // It was never more than the learner of a waiting change.
	unmet    bool // It was a learner, and mayBeUnmet when a command added it, and was no member since.

	// dismissed says that a command may retire it. With successors, one of them must have run first.
	dismissed  bool
	successors []*host

	// These are for tended walks.
	name                      string
	joins                     bool // It asks for its number, as the Joiner in joiner.
	joiner                    int
	commanded                 bool // An edit has named it, so its role is the operator's business.
	isolated, paused, blocked bool
	faded                     time.Time // Since when it may be unheard, zero if it has served since.

	// These are for Registers.
	stalled bool                   // Its disk hangs.
	over    chan struct{}          // Closing it ends a pause.
	known   caspaxos.Configuration // At the last look.

	// The last look has shown these.
	status   node.Status
	hasState bool
	meter    meter
}

func newOperator(t *testing.T, s Setting) *operator {
	t.Helper()
	o := &operator{Setting: s, t: t}
	o.subject = map[Subject]subject{
		Broadcast: &broadcasts{}, Machine: &machines{operator: o}, Store: stores{s, &o.numbers},
	}[s.Subject]
	o.rules = logRules{o}
	if s.Subject == Registers {
		o.rules = registerRules{o}
	}
	return o
}

// fail ends the walk.
func fail(p Property, format string, args ...any) {
	panic(&Failure{Property: p, What: fmt.Sprintf(format, args...)})
}

// demand ends the walk if there is an error.
func demand(p Property, err error, format string, args ...any) {
	if err != nil {
		fail(p, "%s: %v", fmt.Sprintf(format, args...), err)
	}
}

// persist repeats a check until it passes. After a time it gives up, and returns the last error.
func persist(wait, pause time.Duration, check func() error) error {
	for begun := time.Now(); ; time.Sleep(pause) {
		if err := check(); err == nil || time.Since(begun) > wait {
			return err
		}
	}
}

func (s *site) close() {
	for _, h := range s.all() {
		s.resume(h)
	}
	s.trial.close()
	for _, h := range s.all() {
		h.release()
	}
}

// release frees the program of a process that has ended.
func (h *host) release() {
	_ = h.close() // The error is why it has ended.
	h.program, h.proven, h.wasDown = nil, false, true
}

// close closes the program, if there is one. The process is silent while Close waits for a slow disk.
func (h *host) close() error {
	h.fade()
	if h.program == nil {
		return nil
	}
	return h.program.Close()
}

// found starts a cluster, on a backup unless that is nil.
func (o *operator) found(founders int, origin *saved) {
	v, err := catalog.ByName(cmp.Or(o.Variant, catalog.Default))
	if err != nil {
		o.t.Fatal(err)
	}
	o.site = &site{
		trial: &trial{TB: o.t}, origin: origin, founders: founders, hosts: map[process.ID]*host{},
		ledger: newLedger(view{}), batches: map[uint64]string{}, variant: assumptions{v},
		jobs: jobs{holders: map[uint64]process.ID{}}, witness: newWitness(),
	}
	if origin != nil {
		content := origin.content
		content.first += origin.gap
		content.moved += origin.gap
		o.ledger, o.truncated = newLedger(content), content.truncated()
	}
	for id := range process.ID(founders) {
		if h := o.newHost(id + 1); v.Roles.Assists(h.id) {
			o.now.Auxiliaries = append(o.now.Auxiliaries, h.id)
		} else {
			o.now.Members = append(o.now.Members, h.id)
		}
	}
	o.quorums, o.wanted = [][]process.ID{o.now.Members}, len(o.now.Members)
	config := nodetest.Config{
		Processes: founders, Spares: lastID - founders, Variant: o.Variant,
		Configure: o.configure, Open: o.open,
	}
	if o.Thin > 0 {
		config.Bandwidth = func(process.ID) (up, down int64) { return int64(o.Thin), int64(o.Thin) }
	}
	if r, is := o.rules.(registerRules); is {
		o.registerSite, config.OpenRegisters = newRegisterSite(o.now.Members, origin), r.open
	}
	o.cluster = nodetest.New(o.trial, config)
	place(o.cluster, 0)
}

// place sets the delays. Without a far process, all are on one network.
func place(c *nodetest.Cluster, far process.ID) {
	const nearDelay, farDelay = 11 * time.Millisecond, 87 * time.Millisecond // Those of the CASPaxos paper.
	for _, from := range c.Processes() {
		for _, to := range without(c.Processes(), from) {
			switch far {
			case 0:
				c.Delay(from, to, linkDelay)
			case from, to:
				c.Delay(from, to, farDelay)
			default:
				c.Delay(from, to, nearDelay)
			}
		}
	}
}

func (o *operator) newHost(id process.ID) *host {
	o.hosts[id] = &host{id: id, address: o.newAddress("host"), name: "of " + id.String()}
	o.hosts[id].meter.at = time.Now()
	return o.hosts[id]
}

func (o *operator) newAddress(prefix string) string { return o.newName(prefix) + ":1" }

func (o *operator) newValue() string { return o.newName("v") }

func (o *operator) newName(prefix string) string {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.names++
	return fmt.Sprint(prefix, o.names)
}

// all returns the hosts in the order of their numbers.
func (s *site) all() (all []*host) {
	for _, id := range slices.Sorted(maps.Keys(s.hosts)) {
		all = append(all, s.hosts[id])
	}
	return all
}

// those returns those of some processes that have a quality.
func (s *site) those(ids []process.ID, quality func(*host) bool) []process.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(id process.ID) bool { return !quality(s.hosts[id]) })
}

// where returns all processes that have a quality.
func (s *site) where(quality func(*host) bool) []process.ID {
	return s.those(slices.Sorted(maps.Keys(s.hosts)), quality)
}

// copyFile writes the first file of a process. The manual leaves its peers as a survivor has them: these are
// the founders, which may all have moved or left.
func (o *operator) copyFile(h *host) {
	h.file = map[process.ID]string{h.id: h.address}
	survivor := cmp.Or(o.taker(0), h)
	for id := range process.ID(o.founders) {
		h.file[id+1] = cmp.Or(survivor.file[id+1], o.hosts[id+1].address)
	}
}

// refile writes the present addresses into the file of a process, for its next start.
func (s *site) refile(h *host) {
	h.file = map[process.ID]string{}
	for _, other := range s.all() {
		founders := int(h.id) <= s.founders && int(other.id) <= s.founders
		if founders || other == h || !other.gone && !slices.Contains(s.now.Retired, other.id) {
			h.file[other.id] = other.address
		}
	}
	if len(h.file) == 1 { // A file with join must list another process, even if none is left.
		h.file[1] = s.hosts[1].address
	}
}

// configure makes the configuration of a start from the file.
func (o *operator) configure(id process.ID, c *node.Config) {
	h := o.hosts[id]
	if h.file == nil {
		o.copyFile(h)
	}
	c.Cluster, c.Peers, c.Addresses = clusterName, map[process.ID]string{}, map[process.ID]string{}
	for p, address := range h.file {
		if c.Join || int(p) <= o.founders {
			c.Peers[p] = address
		} else {
			c.Addresses[p] = address
		}
	}
	if c.Join {
		joinAs(c, h.address)
	}
	if o.origin != nil {
		c.Cluster = o.origin.cluster
	}
	small(&c.Storage)
	c.Storage.Unforced = o.unmarked
	if o.Subject == Registers {
		return
	}
	if c.Disks = o.sharedDisks(c.Cluster); o.Retain {
		c.RetainBytes, c.AbsentBytes = int64(o.scaled(retainBytes)), int64(o.scaled(absentBytes))
	}
	c.Timeouts = node.Timeouts{
		Heartbeat: heartbeat, Suspect: suspect, Retransmit: time.Second, Failover: "doubt",
	}
	c.Limits = node.Limits{Window: window, CheckpointBytes: o.scaled(2 * floodBytes), CheckpointBatches: 32}
	o.observe(c)
	if o.Tended {
		o.name(h, c)
	}
}

// open starts a process. Before its first start, it restores the directory if the cluster is a restored one.
func (o *operator) open(c node.Config) (*node.Node, error) {
	h := o.hosts[c.Process]
	if !h.started && o.origin != nil && !h.joins {
		if err := o.subject.restore(o.t.Context(), c, o.origin); err != nil {
			return nil, fmt.Errorf("the restore: %w", err)
		}
	}
	h.started = true
	p, err := o.subject.open(c)
	if err != nil {
		return nil, err
	}
	o.opened(h, p, c.Storage.FS)
	return p.Node(), nil
}

// opened notes a start that has succeeded.
func (o *operator) opened(h *host, p program, files vfs.FS) {
	h.program, h.files = p, files
	if o.Snapshots && h.early == nil && int(h.id) <= o.founders {
		h.early = snapshot(files, h.id)
	}
}

func (o *operator) start(h *host) {
	if err := o.cluster.TryStart(h.id); err != nil {
		o.ended(h, err)
	}
}

func (o *operator) stop(h *host) {
	if !h.runs() {
		return
	}
	if err := h.close(); err != nil {
		o.ended(h, err)
	}
	h.release()
	o.witness.stop(h.id)
}

// crash ends those of some processes that run, at once. It judges the directories that have a history, and
// returns them.
func (o *operator) crash(how func(...process.ID), ids ...process.ID) []remains {
	o.look()
	ids = o.those(ids, (*host).runs)
	debts := map[process.ID]debt{}
	for _, id := range ids {
		debts[id] = o.witness.owed(id)
		o.hosts[id].fade()          // All fall silent now, and the end of each may take long.
		o.hosts[id].stalled = false // What waits for the disk is never written.
		o.resume(o.hosts[id])
	}
	if len(ids) > 0 {
		how(ids...)
	}
	for _, id := range ids {
		o.hosts[id].release()
	}
	if o.Subject == Registers {
		return nil
	}
	return o.inspect(ids, debts)
}

// ended follows a process that has stopped by itself. Its log says that its directory may be deleted.
func (o *operator) ended(h *host, why error) {
	_, tooOld := errors.AsType[*machine.TooOldError](why)
	switch {
	case errors.Is(why, node.ErrRemoved):
		o.mayLeave(h)
	case h.joiner == TooOld && tooOld, h.joiner == Broken && strings.Contains(why.Error(), errBroken.Error()):
	default:
		fail(Runs, "%v has ended: %v", h.id, why)
	}
	h.release()
	h.gone = true
}

func (h *host) runs() bool { return h.program != nil }

func (o logRules) look() {
	synctest.Wait()
	for _, h := range o.all() {
		if !h.runs() || h.paused {
			continue
		}
		var err error
		if h.status, err = h.program.Node().Status(o.t.Context()); err != nil {
			o.ended(h, err)
			continue
		}
		h.hasState = h.program.hasState(o.t.Context())
		h.emptied = h.emptied && !h.hasState
		o.measure(h)
		o.see(h.status.Configuration)
		for _, p := range h.status.Peers {
			if p.Differs.First > 0 {
				fail(OneOrder, "%v reports that %v differs in %v", h.id, p.ID, p.Differs)
			}
		}
	}
	_, err := o.jobs.look()
	demand(Terms, err, "at a look")
	demand(Continues, o.numbers.look(), "a restored cluster gives out too low a number")
}

// see notes a configuration, and judges it.
func (o *operator) see(c tob.Configuration) {
	if batch := string(c.Batch()); c.Epoch > 0 {
		if o.batches[c.Epoch] = cmp.Or(o.batches[c.Epoch], batch); o.batches[c.Epoch] != batch {
			fail(OneOrder, "two configurations have the number of %v", c)
		}
	}
	if c.Epoch <= o.now.Epoch {
		return
	}
	if !slices.Equal(c.Members, o.now.Members) {
		o.quorums = append(o.quorums, c.Members)
	}
	if o.now = c; o.Tended {
		o.judgeVoters()
	}
	for _, id := range slices.Concat(c.Leaving, c.Retired) {
		o.mayLeave(o.hosts[id])
	}
	for _, id := range c.Members {
		o.hosts[id].newcomer = false
		o.hosts[id].unmet = false
	}
}

func (o *operator) mayLeave(h *host) {
	switch {
	case o.Tended && !h.dismissed && (h.faded.IsZero() || time.Since(h.faded) < lapse):
		fail(Spared, "%v is removed, although it has run within reach, and no command has named it", h.id)
	case o.Tended: // OW6 judges a replacement.
	case !h.dismissed:
		fail(AsAsked, "%v is removed, and no command has asked for that, or it was given up", h.id)
	case h.successors != nil && !slices.ContainsFunc(h.successors, func(s *host) bool { return s.started }):
		fail(AsAsked, "%v is removed, and %v has never come to replace it", h.id, h.successors[0].id)
	}
}

// within returns a context that ends after a time.
func (o *operator) within(d time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeout(o.t.Context(), d)
}

func (o logRules) describe() string {
	var text strings.Builder
	fmt.Fprintf(&text, "the newest configuration is %v\n", o.now)
	for _, h := range o.all() {
		fmt.Fprintf(&text, "%v at %s ", h.id, h.address)
		if s := h.status; h.runs() {
			fmt.Fprintf(&text, "follows %v, has epoch %d, instances %d to %d; left behind: %t; state: %t",
				s.Leader, s.Configuration.Epoch, s.FirstBatch, s.NextBatch-1, s.LeftBehind > 0, h.hasState)
			for _, p := range s.Peers {
				if !p.Connected {
					fmt.Fprintf(&text, "\n    no link to %v at %s: %s", p.ID, p.Address, p.Problem)
				}
			}
		} else {
			fmt.Fprintf(&text, "is down; directory: %t", h.started && !h.gone)
		}
		text.WriteString("\n")
	}
	return text.String()
}
