package machine_test

import (
	"encoding/gob"
	"errors"
	"io"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/node"
	"paxon/node/nodetest"
)

// sectioned has an image of several sections, each with its own decoder. A single Read takes the padding.
type sectioned struct {
	*counter
	padding []byte
}

func (m sectioned) Snapshot() (machine.Image, error) {
	counts := machine.MapImage(m.counts)
	return func(w io.Writer) error {
		_, err := w.Write(m.padding)
		return errors.Join(err, gob.NewEncoder(w).Encode(1), gob.NewEncoder(w).Encode(2),
			msgpack.NewEncoder(w).Encode(3), counts(w))
	}, nil
}

func (m sectioned) Restore(r io.Reader) error {
	_, err := r.Read(m.padding)
	return errors.Join(err, gob.NewDecoder(r).Decode(new(int)), gob.NewDecoder(r).Decode(new(int)),
		msgpack.NewDecoder(r).Decode(new(*int)), m.counter.Restore(r))
}

func TestWhatPassesTheCheckStartsOnItsSnapshot(t *testing.T) {
	empty := func() machine.Machine { return sectioned{newCounter(), make([]byte, 1<<20)} }
	require.NoError(t, machinetest.CheckMachine(empty, [][]byte{[]byte("a")}))
	synctest.Test(t, func(t *testing.T) {
		var r *machine.Replica[machine.Machine]
		open := func(n node.Config) (_ *node.Node, err error) {
			if r, err = machine.Open(machine.Config{Node: n}, empty()); err != nil {
				return nil, err
			}
			return r.Node(), nil
		}
		c := &cluster{Cluster: nodetest.New(t, nodetest.Config{Processes: 1, Open: open}), t: t}
		c.ctx = t.Context()
		c.do(r, "a", 1)
		_, err := r.Truncate(c.ctx)
		require.NoError(t, err)
		c.PowerFailure(1)
		c.Start(1)
		c.do(r, "a", 2)
	})
}
