package bench

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/node"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// paxon opens processes of Paxon, as a program uses them: package node with its defaults.
type paxon struct{}

// Beside other systems, Paxon keeps as much of its history as they do, and has its log files before the load
// begins. There are five: two or three have the retained history and what some members may not have yet. One
// is being written, and one is the next.
const (
	retainBytes     = 32 << 20
	preparedSegment = 32 << 20
	preparedFiles   = 4
)

const benchCluster = "bench"

// Name implements System.
func (paxon) Name() string { return "" }

// Node returns the configuration that Paxon has in the place of this member. It is for a System that is built
// on package node. Its DeliverBatch adds to Applied. The Setup must be one that System.Open was given.
func (s Setup) Node() (node.Config, error) {
	setting, asked := s.child.setting, s.child.opened
	setting.System = ""
	setting = setting.withDefaults(s.child.catalog)
	variant, err := s.child.catalog.ByName(setting.Variant)
	if err != nil {
		return node.Config{}, err
	}
	if asked.MayLie {
		variant = corruptible(variant, &s.child.lie)
	}
	silence := s.Suspicion
	if s.Faults {
		silence = asked.Suspicion // 0 keeps the default.
	}
	options := setting.options(asked.RoundTrip, silence)
	log := logrus.New()
	log.SetLevel(logrus.ErrorLevel)
	config := node.Config{
		Cluster: benchCluster, Process: idOf(s.Member), Composition: &variant, Dir: s.Dir,
		Peers: map[process.ID]string{}, Disks: asked.Disks, Options: &options, Logger: log,
		TrustedNetwork: []string{node.TrustLinks}, // The messages are made up, and the rivals have no TLS.
		AutoInit:       true,
	}
	for i, address := range s.Addresses {
		config.Peers[idOf(i)] = address
	}
	if asked.Credentials != nil {
		files, err := asked.writeCredentials(config.Process)
		if err != nil {
			return config, err
		}
		if config.TLS = files.TLS(config.Process); variant.Liars != nil {
			config.Keys = files.Keys(config.Process)
		}
	}
	config.Memory = asked.Memory
	config.Storage.Unforced = !setting.Fsync
	if asked.Prepare {
		config.RetainBytes = retainBytes
		config.Storage.SegmentBytes = preparedSegment
		config.Storage.Spares, config.Storage.Prepared = preparedFiles, preparedFiles
	}
	if s.Faults || setting.Bandwidth > 0 {
		config.LeaderChanged = func(leader process.ID) { s.Led(memberOf(leader)) }
	}
	if s.Applied != nil && !s.Again {
		config.DeliverBatch = func(in register.Instance, batch tob.Scanner) {
			s.Applied.At(in)
			for batch.Next() {
				s.Applied.Add(batch.Payload())
			}
			s.Applied.Show()
		}
	}
	return config, nil
}

// Open implements System.
func (paxon) Open(_ context.Context, s Setup) (Member, error) {
	config, err := s.Node()
	if err != nil {
		return nil, err
	}
	m := &paxonMember{applied: s.Applied, preordered: config.Composition.Preordered && s.Applied != nil}
	if m.preordered {
		config.Stable = func(b tob.Broadcast) {
			if l := m.watching.Load(); l != nil && b.Client.Process == config.Process {
				l.stabilized(b.Payload)
			}
		}
	}
	if m.node, err = node.Open(config); err != nil {
		return nil, err
	}
	m.running, m.stop = context.WithCancel(context.Background())
	if s.Again && s.Applied != nil {
		m.replaying.Go(m.replay)
	}
	return m, nil
}

// replay applies the history and all later messages, in a process that was started again.
func (m *paxonMember) replay() {
	var last register.Instance
	for d, err := range m.node.Deliveries(m.running, tob.Position{}) {
		if err != nil {
			if m.running.Err() == nil {
				m.applied.Fail(err)
			}
			return
		}
		if d.Position.Instance != last {
			last = d.Position.Instance
			m.applied.At(last)
		}
		m.applied.Add(d.Payload)
		m.applied.Show()
	}
}

// paxonMember is a process, and an application that takes what it delivers.
type paxonMember struct {
	node      *node.Node
	applied   *Sequence
	batches   sync.Pool // Of *paxonBatch.
	running   context.Context
	stop      context.CancelFunc
	replaying sync.WaitGroup

	preordered bool                 // Messages may be stable here before their delivery.
	watching   atomic.Pointer[load] // It hears of that.
}

// watch tells a load that has not begun when its messages are stable, if that may be before their delivery.
func (m *paxonMember) watch(l *load) {
	if m.preordered && !l.callers {
		l.unstable = map[uint64]time.Duration{}
		m.watching.Store(l)
	}
}

// Leader implements Member. There is none before the founding, so no load and no fault begins before it.
func (m *paxonMember) Leader() (int, error) {
	s, err := m.node.Status(m.running)
	if waits := m.node.Founding() != nil; waits || err != nil {
		return -1, err
	}
	return memberOf(s.Leader), nil
}

// Submit implements Member.
func (m *paxonMember) Submit(messages []*Message) {
	b, ok := m.batches.Get().(*paxonBatch)
	if !ok {
		b = &paxonBatch{}
		b.done = func(first, count int, o tob.Outcome) { m.done(b, first, count, o) }
	}
	b.messages, b.payloads = append(b.messages[:0], messages...), b.payloads[:0]
	for _, carried := range messages {
		b.payloads = append(b.payloads, carried.Payload)
	}
	b.left = len(messages)
	if taken, err := m.node.SubmitAll(m.running, b.payloads, b.done); err != nil {
		Finish(b.messages[taken:], err)
	}
}

// Call implements Caller.
func (m *paxonMember) Call(ctx context.Context, payload []byte) error {
	_, err := m.node.Broadcast(ctx, payload)
	return err
}

// Read implements Reader.
func (m *paxonMember) Read(ctx context.Context, key string) error { return m.node.AwaitKey(ctx, key) }

// paxonBatch is messages that were submitted together. It is used again when all are finished.
type paxonBatch struct {
	messages []*Message
	payloads [][]byte
	left     int // Not finished yet. It belongs to the event loop.
	done     tob.Done
}

// done runs on the event loop.
func (m *paxonMember) done(b *paxonBatch, first, count int, o tob.Outcome) {
	var err error
	if o.Status != tob.Delivered {
		err = fmt.Errorf("a message that is %v", o.Status)
	}
	Finish(b.messages[first:first+count], err)
	if b.left -= count; b.left == 0 {
		m.batches.Put(b)
	}
}

// Settle implements Member.
func (m *paxonMember) Settle(ctx context.Context, count uint64) error {
	return Settle(ctx, m.applied, count)
}

// account is Metered with the packets. On a variant with shared disks, the fsyncs there count too.
func (m *paxonMember) account(u *usage) error {
	s, err := m.node.Status(m.running)
	if err != nil {
		return err
	}
	u.Forces += s.Storage.Forces
	for _, d := range s.Disks {
		u.Forces += d.Forces
	}
	for _, p := range s.Links.Peers {
		u.WireBytes += p.BytesSent
		u.Packets += p.PacketsSent
	}
	return nil
}

// Forwards implements Survivor.
func (*paxonMember) Forwards() bool { return true }

// Resign implements Survivor. Node.Close resigns by itself.
func (*paxonMember) Resign(context.Context) error { return nil }

// Close implements Member.
func (m *paxonMember) Close() error {
	m.stop()
	m.replaying.Wait()
	return m.node.Close()
}
