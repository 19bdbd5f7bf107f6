package machines

import (
	"context"
	"encoding/gob"
	"io"
	"maps"

	"paxon/bench"
	"paxon/machine"
	"paxon/node"
	"paxon/seasons/catalog"
)

// The stores of Paxon.
const (
	ours    = "paxon"
	viewing = "view" // Its reads may be stale.
	durable = "pebbled"
)

// replica has the methods that all members on package machine share.
type replica[M machine.Machine] struct{ *machine.Replica[M] }

func openReplica[M machine.Machine](s bench.Setup, m M) (r replica[M], err error) {
	config, err := s.Node()
	if err != nil {
		return r, err
	}
	return openWith(config, m)
}

func openWith[M machine.Machine](config node.Config, m M) (r replica[M], err error) {
	config.DeliverBatch = nil
	r.Replica, err = machine.Open(machine.Config{Node: config}, m)
	return r, err
}

func (r replica[M]) Leader() (int, error) { return leaderOf(r.Node()) }

func leaderOf(n *node.Node) (int, error) { return int(n.Leader()) - 1, n.Err() }

func (r replica[M]) Write(ctx context.Context, command []byte) error {
	_, err := r.Do(ctx, command)
	return err
}

// tableMachine is a Table as a machine.Machine.
type tableMachine struct{ Table }

func (m tableMachine) Apply(c machine.Command) []byte {
	m.Put(c.Bytes)
	return nil
}

func (m tableMachine) Snapshot() (machine.Image, error) {
	fixed := maps.Clone(m.Table)
	return func(w io.Writer) error { return gob.NewEncoder(w).Encode(fixed) }, nil
}

// Restore overwrites every key, as all tables have the same keys.
func (m tableMachine) Restore(r io.Reader) error { return gob.NewDecoder(r).Decode(&m.Table) }

// tableStore is a Store with Replica.Read.
type tableStore struct{ replica[tableMachine] }

func openTable(_ context.Context, s bench.Setup) (Store, error) {
	r, err := openReplica(s, tableMachine{newTable()})
	return tableStore{r}, err
}

// openLeased is openTable with the season lease.
func openLeased(_ context.Context, s bench.Setup) (Store, error) {
	config, err := s.Node()
	if err != nil {
		return nil, err
	}
	variant, err := catalog.ByName(config.Composition.Name + "+lease")
	if err != nil {
		return nil, err
	}
	config.Composition = &variant
	r, err := openWith(config, tableMachine{newTable()})
	return tableStore{r}, err
}

func (s tableStore) Read(ctx context.Context, key uint64) (value uint64, err error) {
	err = s.Replica.Read(ctx, func(m tableMachine) { value = m.Table[key] })
	return value, err
}

// viewingStore breaks the promise of a Store on purpose: it reads with Replica.View.
type viewingStore struct{ replica[tableMachine] }

func openViewing(_ context.Context, s bench.Setup) (Store, error) {
	r, err := openReplica(s, tableMachine{newTable()})
	return viewingStore{r}, err
}

func (s viewingStore) Read(_ context.Context, key uint64) (value uint64, err error) {
	_, err = s.View(func(m tableMachine) { value = m.Table[key] })
	return value, err
}
