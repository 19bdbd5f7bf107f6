package command_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// kind is what runs at a process.
type kind int

const (
	plain    kind = iota // A broadcast, by node.Open.
	follower             // A list, by machine.Follow.
	replica              // A list, by machine.Open.
	database             // A storedList, by machine.Open.
)

const (
	writeBytes = 8 << 10
	// keptBytes is the history that a truncation keeps, and the distance between two snapshots.
	keptBytes = 4 * writeBytes
	// A history has lost whole segments of its log once it begins beyond this instance.
	truncatedBeyond = 80
	// lastWrites follow the truncation.
	lastWrites = 3
)

// program is a program in Go.
type program struct {
	first, others kind // At p1, and at the other processes.
	truncates     bool
	bare          bool // It serves api.New in place of api.NewReplica.
	liars         bool
}

func (p program) at(id process.ID) kind {
	if id == 1 {
		return p.first
	}
	return p.others
}

// drops reports whether a process truncates. An unconverted one among Followers keeps its history.
func (p program) drops(id process.ID) bool {
	return p.truncates && (p.at(id) != plain || p.first == p.others)
}

// member is a process since its last start.
type member struct {
	list    *list
	machine api.Replica // Nil for the kind plain.
	write   func(context.Context, []byte) (tob.Position, error)
}

// site is a cluster of a program, on package nodetest.
type site struct {
	program
	t            *testing.T
	nodes        *nodetest.Cluster
	members      map[process.ID]member
	acknowledged []entry
	name, file   string // Of a restored cluster, and of its backup.
}

func (p program) start(t *testing.T) cluster {
	t.Helper()
	s := &site{program: p, t: t, name: "old"}
	s.found()
	return s
}

func (s *site) found() {
	s.members = map[process.ID]member{}
	config := nodetest.Config{Spares: 1, Open: s.open, Patience: patience}
	config.Configure = func(_ process.ID, c *node.Config) {
		c.Cluster = s.name
		c.Options.Limits.CheckpointBytes = keptBytes // A truncation waits for a checkpoint.
	}
	if s.liars {
		config.Variant, config.Spares = "byzantine", 0
	}
	s.nodes = nodetest.New(s.t, config)
}

func (s *site) open(c node.Config) (*node.Node, error) {
	config := machine.Config{Node: c}
	if s.drops(c.Process) {
		config.ImageBytes, config.Node.RetainBytes = keptBytes, keptBytes
	}
	if s.file != "" && !c.Join {
		s.prepare(config)
	}
	l := &list{}
	switch s.at(c.Process) {
	case plain:
		n, err := node.Open(config.Node)
		if err != nil {
			return nil, err
		}
		s.members[c.Process] = member{write: n.Broadcast}
		return n, nil
	case follower:
		f, err := machine.Follow(config, l)
		if err != nil {
			return nil, err
		}
		s.t.Cleanup(func() { _ = f.Close() }) // Package nodetest reports a failure.
		s.members[c.Process] = member{l, f, f.Node().Broadcast}
		return f.Node(), nil
	default:
		r, err := machine.Open(config, s.machine(l, c.Storage.FS))
		if err != nil {
			return nil, err
		}
		s.t.Cleanup(func() { _ = r.Close() })
		s.members[c.Process] = member{l, r, func(ctx context.Context, command []byte) (tob.Position, error) {
			result, err := r.Do(ctx, command)
			return result.At, err
		}}
		return r.Node(), nil
	}
}

func (s *site) machine(l *list, files vfs.FS) machine.Machine {
	if s.first == database {
		return &storedList{list: l, files: files}
	}
	return l
}

// prepare gives a founder the backup of a state or of a history, by "paxon restore".
func (s *site) prepare(config machine.Config) {
	c := config.Node
	dir := founder{c.Cluster, c.Process, c.Peers}.restore(s.t, s.file, "PAXON_API=127.0.0.1:0")
	_, err := vfs.Clone(vfs.Default, c.Storage.FS, dir, c.Dir)
	require.NoError(s.t, err)
}

func isState(t *testing.T, file string) bool {
	t.Helper()
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	_, _, err = backup.Peek(t.Context(), bytes.NewReader(content))
	return errors.Is(err, backup.ErrImage)
}

func (s *site) context() context.Context {
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	s.t.Cleanup(cancel)
	return ctx
}

func (s *site) write(id process.ID) entry {
	payload := fmt.Appendf(nil, "%-*s", writeBytes, fmt.Sprint(s.name, len(s.acknowledged)))
	at, err := s.members[id].write(s.context(), payload)
	require.NoError(s.t, err)
	written := entryOf(at, payload)
	s.acknowledged = append(s.acknowledged, written)
	return written
}

// firstKept returns the instance at which the history of a process begins.
func (s *site) firstKept(id process.ID) register.Instance {
	first, _ := s.nodes.Node(id).Bounds()
	return first
}

func (s *site) fill() {
	s.write(1)
	running := s.nodes.Running()
	s.nodes.Eventually(func() error {
		s.write(1)
		for _, id := range running {
			if s.drops(id) && s.firstKept(id) <= truncatedBeyond {
				return fmt.Errorf("a truncation at %v", id)
			}
		}
		return nil
	})
	s.nodes.Stop(running[len(running)-1]) // Now each quorum has p1, so its votes have the last writes.
	for range lastWrites {
		s.write(1)
	}
	if s.first == follower { // Its broadcast returns before its machine has applied the message.
		s.awaitList(1)
	}
}

func (s *site) url() string {
	if s.first == plain || s.bare {
		return serve(s.t, api.New(s.nodes.Node(1)))
	}
	return serve(s.t, api.NewReplica(s.members[1].machine))
}

func (s *site) loseMajority() { s.nodes.Kill(s.nodes.Running()[1:]...) }

func (s *site) stop() string {
	if m, ok := s.members[1].machine.(interface{ Close() error }); ok {
		require.NoError(s.t, m.Close())
	} else {
		s.nodes.Stop(1)
	}
	return export(s.t, s.nodes.Files(1), 1)
}

func (s *site) crash() string {
	s.nodes.PowerFailure(1)
	return export(s.t, s.nodes.Files(1), 1)
}

func (s *site) restart() { s.nodes.Start(1) }

func (s *site) salvage(survivor *node.Survivor, f *os.File) error {
	if s.first == plain {
		_, err := survivor.Backup(s.context(), f)
		return err
	}
	return machine.SalvageBackup(s.context(), survivor, 0, s.machine(&list{}, vfs.NewMem()), f)
}

func (s *site) bareHistory(file string) error {
	return fetch(s.t, file, false, serve(s.t, api.New(s.nodes.Node(1))))
}

func (s *site) restore(file string) cluster {
	next := &site{program: s.program, t: s.t, name: restoredName(s.t, file), file: file}
	next.acknowledged = slices.Clone(s.acknowledged)
	next.truncates = false // A further truncation could hide a loss.
	if s.first == plain {  // A bounded broadcast owes only what it has kept.
		first := s.firstKept(1)
		next.acknowledged = slices.DeleteFunc(next.acknowledged, func(e entry) bool {
			return e.At.Instance < first
		})
	}
	if isState(s.t, file) { // An unconverted process cannot begin on a state.
		next.others = s.first
	}
	s.nodes.Kill()
	next.found()
	return next
}

func (s *site) join() {
	if s.liars {
		return
	}
	const newcomer = 4
	s.nodes.Start(newcomer)
	_, err := s.nodes.Node(1).Edit(s.context(), node.Edit{
		Add: []process.ID{newcomer}, Addresses: map[process.ID]string{newcomer: nodetest.Address(newcomer)},
	})
	require.NoError(s.t, err)
}

func (s *site) compare() {
	running := s.nodes.Running()
	last := s.write(running[len(running)-1])
	for _, id := range running {
		if s.at(id) == plain {
			require.Equal(s.t, s.acknowledged, s.history(id, last), "at %v", id)
		} else {
			require.Equal(s.t, s.acknowledged, s.awaitList(id), "at %v", id)
		}
	}
}

// awaitList returns the state of a machine, once that has the last acknowledged write.
func (s *site) awaitList(id process.ID) []entry {
	l, last := s.members[id].list, s.acknowledged[len(s.acknowledged)-1]
	s.nodes.Eventually(func() error {
		if !slices.Contains(l.all(), last) {
			return fmt.Errorf("%v at the machine of %v", last, id)
		}
		return nil
	})
	return l.all()
}

// history returns the deliveries of a process, from the instance of the first write that is owed.
func (s *site) history(id process.ID, last entry) (all []entry) {
	from := tob.Position{Instance: s.acknowledged[0].At.Instance}
	for d, err := range s.nodes.Node(id).Deliveries(s.context(), from) {
		require.NoError(s.t, err, "at %v", id)
		all = append(all, entryOf(d.Position, d.Payload))
		if d.Position == last.At {
			break
		}
	}
	return all
}
