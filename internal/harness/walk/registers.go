package walk

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/process"
)

// Registers is the store on CASPaxos. It has no leader, history or machine, so it has an operator of its own.
// Of a Setting, it takes only Founders, Thin, Bursts and Snapshots.
const Registers Subject = "the store (registers)"

// keeper is the operator of Registers.
type keeper struct {
	Setting
	t       *testing.T
	saved   *stock // The last backup.
	bursts  int    // So many were sent.
	numbers numbers
	*shop

	mu    sync.Mutex // Guards names, the ledger and cold while clients run.
	names int        // So many values were made up.
}

// shop is one cluster of registers. A restore begins another.
type shop struct {
	trial   *trial
	cluster *nodetest.Cluster
	origin  *stock  // The backup that it has begun on, or nil.
	posts   []*post // In the order of their numbers.

	setting Setting

	ledger *ledger // Of listKey, to which all clients append.
	// cold has the acknowledged values of keys that are written once. A deleted key has an empty one.
	cold map[string]string

	now       caspaxos.Configuration // The newest that a process has shown.
	goal      []process.ID           // The acceptors that the commands have asked for.
	asked     node.Edit              // The last of these.
	settled   bool                   // The cluster was judged after the last step.
	throttled bool                   // A disk is slow.
	cuts      map[[2]process.ID]bool
}

// post is the machine of one process of registers.
type post struct {
	*node.Registers // Nil while it is down.

	id            process.ID
	address       string
	started, gone bool
	emptied       bool // It starts on another directory.
	stalled       bool
	paused        chan struct{}          // Closed at the end of a pause, and nil without one.
	known         caspaxos.Configuration // At the last look.
	early         vfs.FS                 // A snapshot from the founding, or nil.
}

func (p *post) runs() bool  { return p.Registers != nil }
func (p *post) able() bool  { return p.runs() && p.paused == nil && !p.stalled }
func (p *post) keeps() bool { return !p.gone }

// stock is a backup of registers.
type stock struct {
	items []backup.Item
	list  view
	cold  map[string]string
}

// playRegisters is play for Registers.
func playRegisters(t *testing.T, s Setting, next func(*keeper) (Step, bool)) (played Script, f *Failure) {
	t.Helper()
	played.Setting = s
	synctest.Test(t, func(t *testing.T) {
		k := &keeper{Setting: s, t: t}
		defer func() { f = k.end(recover()) }()
		k.found(s.Founders, nil)
		k.judge()
		for step, more := next(k); more; step, more = next(k) {
			if k.can(step) {
				played.Steps = append(played.Steps, step)
				k.take(step)
			}
		}
		k.heal()
	})
	return played, f
}

// must ends the walk if there is an error.
func (*keeper) must(p Property, err error, format string, args ...any) {
	if err != nil {
		panic(&Failure{Property: p, What: fmt.Sprintf(format, args...) + ": " + err.Error()})
	}
}

// end closes the cluster. It returns the failure that was recovered, or nil.
func (k *keeper) end(recovered any) *Failure {
	f, failed := recovered.(*Failure)
	if recovered != nil && !failed {
		panic(recovered)
	}
	if k.trial.failed = failed; failed {
		f.Details = k.describe()
	}
	if k.close(); failed {
		f.Details += k.trial.log
	}
	return f
}

func (s *shop) close() {
	for _, p := range s.posts {
		s.resume(p)
	}
	s.trial.close()
}

// found starts a cluster, on a backup unless that is nil.
func (k *keeper) found(founders int, origin *stock) {
	k.shop = &shop{
		trial: &trial{TB: k.t}, origin: origin, ledger: newLedger(view{}), cold: map[string]string{},
		cuts: map[[2]process.ID]bool{}, setting: k.Setting,
	}
	if origin != nil {
		k.ledger, k.cold = newLedger(origin.list), maps.Clone(origin.cold)
	}
	for range founders {
		k.goal = append(k.goal, k.newPost().id)
	}
	config := nodetest.Config{
		Processes: founders, Spares: lastID - founders, Configure: k.configure, OpenRegisters: k.open,
	}
	if k.Thin > 0 {
		config.Bandwidth = func(process.ID) (up, down int64) { return int64(k.Thin), int64(k.Thin) }
	}
	k.cluster = nodetest.New(k.trial, config)
	k.place(0)
}

func (s *shop) fresh() process.ID { return process.ID(len(s.posts) + 1) }

func (s *shop) newPost() *post {
	p := &post{id: s.fresh(), address: nodetest.Address(s.fresh())}
	s.posts = append(s.posts, p)
	return p
}

// post finds a process. One that has never been is gone.
func (s *shop) post(id process.ID) *post {
	if id == 0 || id >= s.fresh() {
		return &post{id: id, gone: true}
	}
	return s.posts[id-1]
}

// those returns the processes with a quality.
func (s *shop) those(quality func(*post) bool) (ids []process.ID) {
	for _, p := range s.posts {
		if quality(p) {
			ids = append(ids, p.id)
		}
	}
	return ids
}

// configure writes the file of a newcomer. Its peers are the founders, as the manual says.
func (s *shop) configure(id process.ID, c *node.Config) {
	c.Storage.Unforced = s.setting.unmarked
	if c.Join {
		joinAs(c, s.post(id).address)
	}
}

// open starts a process.
func (s *shop) open(c node.RegistersConfig) (_ *node.Registers, err error) {
	p := s.post(c.Process)
	if c.Preset = node.WAN; p.emptied {
		c.Dir = "emptied"
	}
	if small(&c.Storage); s.origin != nil && !p.started && !c.Join {
		err := node.RestoreRegisters(c, func(yield func(backup.Item, error) bool) {
			for _, item := range s.origin.items {
				if !yield(item, nil) {
					return
				}
			}
		})
		if err != nil {
			return nil, fmt.Errorf("the restore: %w", err)
		}
	}
	p.started = true
	p.Registers, err = node.OpenRegisters(c)
	if err == nil && s.setting.Snapshots && p.early == nil && !c.Join {
		p.early = snapshot(c.Storage.FS, p.id)
	}
	return p.Registers, err
}

func (k *keeper) within(d time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeout(k.t.Context(), d)
}

// look asks all processes for their configuration, and judges OW5.
func (k *keeper) look() {
	for _, id := range k.those((*post).able) {
		c, err := k.post(id).Configuration(k.t.Context())
		k.must(Runs, err, "%v has ended", id)
		if k.post(id).known = c; c.Epoch > k.now.Epoch {
			k.now = c
		}
	}
}

// describe tells the state of all processes.
func (k *keeper) describe() string {
	var text strings.Builder
	fmt.Fprintf(&text, "the newest configuration is %+v\n", k.now)
	for _, p := range k.posts {
		fmt.Fprintf(&text, "%v has epoch %d; runs: %t; able: %t; directory: %t\n",
			p.id, p.known.Epoch, p.runs(), p.able(), p.keeps())
		if !p.able() {
			continue
		}
		s, _ := p.Status(k.t.Context()) // The failure has the error.
		fmt.Fprintf(&text, "    phase %v; %v\n", s.Phase, k.unready(p))
		for _, id := range s.Configuration.Members() {
			if problem := s.Links.Peers[id].Problem; problem != "" {
				fmt.Fprintf(&text, "    no link to %v: %s\n", id, problem)
			}
		}
	}
	return text.String()
}

// onRegisters is String for Registers.
func (s Script) onRegisters() string {
	var b strings.Builder
	if fmt.Fprintf(&b, "   0. start %d founders of %s", s.Founders, s.Subject); s.Thin > 0 {
		fmt.Fprintf(&b, ", on links of %v", s.Thin)
	}
	for i, step := range s.Steps {
		fmt.Fprintf(&b, "\n  %2d. %s", i+1, step.onRegisters())
	}
	return b.String()
}
