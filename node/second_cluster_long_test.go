//go:build long

package node_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/kv"
	"paxon/kv/ordered"
	"paxon/kv/registers"
	"paxon/machine"
	"paxon/node"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/process"
)

// meeting is a row of the table. A first cluster changes its members, takes a write, and stops. Some founders
// start on empty disks. Then some processes return with their old disks, and all others stay down. A set of
// processes is a string of their numbers.
type meeting struct {
	name                     string
	founders, added, removed string
	wiped                    string
	write                    bool // The wiped founders take a write before the others return.
	old                      string
	serve, stop, barred      string // All other processes run, and acknowledge nothing.
}

// meetings is the table of "A refused process" in node/README.md.
func meetings() []meeting {
	return []meeting{
		{"one, restarted", "1", "", "", "", false, "1", "1", "", ""},
		{"one grown to two", "1", "2", "", "1", true, "2", "", "", "1"},
		{"one grown to two, no write", "1", "2", "", "1", false, "2", "", "", "1"},
		{"one grown to three", "1", "23", "", "1", true, "23", "23", "", "1"},
		{"one grown to three, one down", "1", "23", "", "1", true, "3", "", "", "1"},
		{"one grown to three, both down", "1", "23", "", "1", true, "", "1", "", ""},
		{"one, replaced", "1", "2", "1", "1", true, "2", "2", "", "1"},
		{"two, one wiped", "12", "", "", "1", false, "2", "", "", "1"},
		{"two beside a leftover", "12", "3", "", "12", true, "3", "12", "", ""},
		{"two grown to five", "12", "345", "", "12", true, "345", "345", "", "12"},
		{"three, one wiped", "123", "", "", "1", false, "23", "23", "", "1"},
		{"three, one wiped, one down", "123", "", "", "1", false, "2", "", "", "1"},
		{"three, two wiped", "123", "", "", "12", false, "3", "", "", "12"},
		{"three beside a leftover", "123", "4", "", "123", true, "4", "123", "", ""},
		{"three beside a leftover, no write", "123", "4", "", "123", false, "4", "123", "", ""},
		{"three beside two leftovers", "123", "45", "", "123", true, "45", "123", "", ""},
		{"three grown to five, two wiped", "123", "45", "", "12", false, "345", "345", "", "12"},
		{"three, replaced", "123", "4", "123", "123", true, "4", "4", "", "123"},
		{"three shrunk to one", "123", "", "12", "12", false, "3", "3", "", "12"},
		{"three shrunk to one, all wiped", "123", "", "12", "123", true, "3", "123", "", ""},
		{"five, one wiped", "12345", "", "", "1", false, "2345", "2345", "", "1"},
		{"five, two wiped", "12345", "", "", "12", false, "345", "345", "", "12"},
		{"five, three wiped", "12345", "", "", "123", false, "45", "", "", "123"},
		{"five beside a leftover", "12345", "6", "", "12345", true, "6", "12345", "", ""},
	}
}

func TestTheGuardAgainstASecondCluster(t *testing.T) {
	for kind, open := range map[string]func(node.Config) (*guarded, error){
		"broadcast": guardedBroadcast, "machine": guardedMachine,
		"ordered": guardedOrdered, "registers": guardedRegisters,
	} {
		for _, m := range meetings() {
			t.Run(kind+"/"+m.name, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					s := newSite(t, m, open)
					s.meet()
					s.judge()
					s.goBack()
				})
			})
		}
	}
}

// site has the processes of a meeting.
type site struct {
	meeting
	t       *testing.T
	open    func(node.Config) (*guarded, error)
	configs map[process.ID]node.Config
	at      map[process.ID]*guarded
}

func numbered(set string) (ids []process.ID) {
	for _, digit := range set {
		ids = append(ids, process.ID(digit-'0'))
	}
	return ids
}

// newSite takes only the network and the configurations from nodetest, which hosts no registers.
func newSite(t *testing.T, m meeting, open func(node.Config) (*guarded, error)) *site {
	t.Helper()
	s := &site{m, t, open, map[process.ID]node.Config{}, map[process.ID]*guarded{}}
	c := nodetest.New(t, nodetest.Config{
		Processes: len(m.founders), Spares: len(m.added), Open: func(c node.Config) (*node.Node, error) {
			own := c
			own.Storage.FS = vfs.NewMem()
			s.configs[c.Process] = own
			return node.Open(c)
		},
	})
	c.Start()
	c.Stop()
	t.Cleanup(func() { s.close(m.founders + m.added) })
	return s
}

func (s *site) try(id process.ID, dir string) error {
	c := s.configs[id]
	c.Dir = dir
	p, err := s.open(c)
	if err == nil {
		s.at[id] = p
	}
	return err
}

// start starts processes, and gives them the time to dial all others.
func (s *site) start(set, dir string) {
	s.close(set)
	for _, id := range numbered(set) {
		require.NoError(s.t, s.try(id, dir))
	}
	elapse(5 * time.Second)
}

func (s *site) close(set string) {
	for _, id := range numbered(set) {
		if p := s.at[id]; p != nil {
			_ = p.close() // The error is that of Err.
			delete(s.at, id)
		}
	}
}

func (s *site) writeAt(id process.ID) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), 5*time.Second)
	defer cancel()
	return s.at[id].write(ctx)
}

func (s *site) meet() {
	all := s.founders + s.added
	last := process.ID(len(all))
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	defer cancel()
	s.start(all, "old")
	if s.added != "" {
		require.NoError(s.t, s.at[1].edit(ctx, adding(numbered(s.added))))
		elapse(5 * time.Second)
	}
	if s.removed != "" {
		require.NoError(s.t, s.at[last].edit(ctx, node.Edit{Remove: numbered(s.removed)}))
	}
	require.NoError(s.t, s.writeAt(last))
	elapse(5 * time.Second)
	s.close(all)
	if s.start(s.wiped, "new"); s.write {
		require.NoError(s.t, s.writeAt(1))
		elapse(time.Second)
	} else if s.wiped != "" && s.wiped != s.founders {
		require.Error(s.t, s.writeAt(1), "some founders are enough for a second cluster")
	}
	s.start(s.old, "old")
}

// judge checks who serves, and that a client tells the two sides apart.
func (s *site) judge() {
	got := s.meeting
	got.serve, got.stop, got.barred = "", "", ""
	var running []client.Status
	for _, digit := range s.founders + s.added {
		one, id := string(digit), process.ID(digit-'0')
		switch p := s.at[id]; {
		case p == nil:
		case p.err() == nil:
			running = append(running, client.Status{Process: id, Directories: p.directories(s.t.Context())})
			if s.writeAt(id) == nil {
				got.serve += one
			}
		default:
			require.ErrorAs(s.t, p.err(), new(*node.LostDirectoryError))
			s.close(one)
			// A machine may be refused again while it opens.
			if err := s.try(id, "new"); err == nil || errors.As(err, new(*link.RefusedError)) {
				got.stop += one
			} else {
				require.ErrorContains(s.t, err, "delete only barred.json")
				got.barred += one
			}
			s.close(one)
		}
	}
	require.Equal(s.t, s.meeting, got)
	old := numbered(s.old)
	for _, a := range running {
		for _, b := range running {
			require.Equal(s.t, slices.Contains(old, a.Process) != slices.Contains(old, b.Process),
				errors.Is(a.CheckOrder(b), client.ErrTwoOrders), "%v and %v", a.Process, b.Process)
		}
	}
}

// goBack chooses the side that was stopped, as the manual says.
func (s *site) goBack() {
	if s.stop+s.barred == "" {
		return
	}
	s.close(s.old)
	for _, id := range numbered(s.barred) {
		require.NoError(s.t, s.configs[id].Storage.FS.Remove("new/barred.json"))
	}
	s.start(s.founders, "new")
	require.NoError(s.t, s.writeAt(1))
}

// guarded is a process of any kind.
type guarded struct {
	close, err  func() error
	write       func(context.Context) error
	edit        func(context.Context, node.Edit) error
	directories func(context.Context) map[process.ID]string
}

func errorOf[T any](_ T, err error) error { return err }

func guardedNode(n *node.Node, c io.Closer, write func(context.Context) error) *guarded {
	return &guarded{
		close: c.Close, err: n.Err, write: write,
		edit: func(ctx context.Context, e node.Edit) error { return errorOf(n.Edit(ctx, e)) },
		directories: func(ctx context.Context) map[process.ID]string {
			s, _ := n.Status(ctx)
			return s.Directories
		},
	}
}

func guardedBroadcast(c node.Config) (*guarded, error) {
	n, err := node.Open(c)
	if err != nil {
		return nil, err
	}
	return guardedNode(n, n, func(ctx context.Context) error { return errorOf(n.Broadcast(ctx, nil)) }), nil
}

// stateless is a machine that returns each command.
type stateless struct{}

func (stateless) Apply(c machine.Command) []byte { return c.Bytes }
func (stateless) Restore(io.Reader) error        { return nil }
func (stateless) Snapshot() (machine.Image, error) {
	return func(io.Writer) error { return nil }, nil
}

func guardedMachine(c node.Config) (*guarded, error) {
	r, err := machine.Open(machine.Config{Node: c}, stateless{})
	if err != nil {
		return nil, err
	}
	return guardedNode(r.Node(), r, func(ctx context.Context) error { return errorOf(r.Do(ctx, nil)) }), nil
}

func appendingTo(e kv.Engine) func(context.Context) error {
	return func(ctx context.Context) error {
		_, _, err := e.Change(ctx, "k", func(i kv.Item) (kv.Item, any) {
			return kv.Item{Exists: true, Value: append([]byte("x"), i.Value...)}, nil
		})
		return err
	}
}

func guardedOrdered(c node.Config) (*guarded, error) {
	e, err := ordered.Open(machine.Config{Node: c})
	if err != nil {
		return nil, err
	}
	return guardedNode(e.Node(), e, appendingTo(e)), nil
}

func guardedRegisters(c node.Config) (*guarded, error) {
	r, err := node.OpenRegisters(node.RegistersConfig{
		Cluster: c.Cluster, Process: c.Process, Dir: c.Dir, Peers: c.Peers, Join: c.Join,
		Storage: c.Storage, Logger: c.Logger, Network: c.Network, AutoInit: true,
	})
	if err != nil {
		return nil, err
	}
	return &guarded{
		close: r.Close, err: r.Err, write: appendingTo(registers.New(r)),
		edit: func(ctx context.Context, e node.Edit) error { return errorOf(r.Edit(ctx, e)) },
		directories: func(ctx context.Context) map[process.ID]string {
			s, _ := r.Status(ctx)
			return s.Directories
		},
	}, nil
}

// elapse lets virtual time pass.
func elapse(d time.Duration) { <-time.After(d) }
