package virtual

import (
	"context"
	"fmt"
	"net"
	"sync"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/examples/coded"
	"paxon/node"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// paxon is processes of package node. They have the defaults, but keep only the history that some lack.
type paxon struct {
	*world
	variant   seasons.Variant
	nodes     [most + 1]*node.Node
	disks     [most + 1]vfs.FS
	listeners sync.Map // By address.
}

func variant(name string) func(*world) system {
	return func(w *world) system {
		season, err := coded.Season(3)
		require.NoError(w.t, err)
		known, err := catalog.New(season)
		require.NoError(w.t, err)
		v, err := known.ByName(name)
		require.NoError(w.t, err)
		return &paxon{world: w, variant: v}
	}
}

func (x *paxon) learns(p int) bool { return x.variant.Roles.Learns(process.ID(p)) }

func (x *paxon) start(p int) {
	if x.disks[p] == nil {
		x.disks[p] = disk{vfs.NewMem(), x.disk(p)}
	}
	c := node.Config{
		Cluster: "virtual", Process: process.ID(p), Dir: "/data", Peers: map[process.ID]string{},
		Composition: &x.variant, Network: endpoint{x, p}, Log: "panic", RetainBytes: 8 << 20,
		LeaderChanged: func(leader process.ID) { x.led(p, int(leader)) },
		AutoInit:      true,
	}
	if x.learns(p) {
		c.Deliver = func(node.Delivery) { x.delivered[p].Add(1) }
	}
	c.Storage.FS, c.Storage.SegmentBytes = x.disks[p], 4<<20
	for q := 1; q <= x.processes; q++ {
		c.Peers[process.ID(q)] = fmt.Sprintf("p%d:1", q)
	}
	var err error
	x.nodes[p], err = node.Open(c)
	require.NoError(x.t, err)
}

func (x *paxon) stop(p int) {
	if x.nodes[p] != nil {
		require.NoError(x.t, x.nodes[p].Close())
	}
}

func (x *paxon) submit(p int, payload []byte, done func()) {
	// A message that fails is missed in the count of deliveries.
	_ = x.nodes[p].Submit(x.ctx, tob.Broadcast{Payload: payload}, func(tob.Outcome) { done() })
}

// disk makes the fsyncs of the log take time.
type disk struct {
	vfs.FS
	fsync func()
}

type file struct {
	vfs.File
	fsync func()
}

func (d disk) OpenReadWrite(name string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	f, err := d.FS.OpenReadWrite(name, c, o...)
	return file{f, d.fsync}, err
}

func (f file) SyncData() error { f.fsync(); return nil }

// endpoint is the link.Network of a process.
type endpoint struct {
	*paxon
	self int
}

type listener struct {
	self    int
	dialled chan net.Conn
	open    context.Context
	end     func()
}

func (e endpoint) Listen(address string) (net.Listener, error) {
	l := &listener{self: e.self, dialled: make(chan net.Conn)}
	l.open, l.end = context.WithCancel(context.Background())
	e.listeners.Store(address, l)
	return l, nil
}

func (e endpoint) Dial(_ context.Context, address string) (net.Conn, error) {
	found, _ := e.listeners.Load(address)
	if l, ok := found.(*listener); ok && l.open.Err() == nil {
		mine, theirs := e.connect(e.self, l.self)
		select {
		case l.dialled <- theirs:
			return mine, nil
		case <-l.open.Done():
		}
	}
	return nil, syscall.ECONNREFUSED
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.dialled:
		return c, nil
	case <-l.open.Done():
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error { l.end(); return nil }
func (*listener) Addr() net.Addr { return &net.TCPAddr{} }
