package node

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"
	"golang.org/x/sync/semaphore"

	"paxon/caspaxos"
	"paxon/internal/deep"
	"paxon/internal/inquiry"
	"paxon/internal/logqueue"
	"paxon/internal/report"
	"paxon/node/internal/host"
	"paxon/node/internal/loop"
	"paxon/node/storage"
	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
	"paxon/wire"
)

// Registers is a process of CASPaxos, from one start to its end. Its methods are safe for concurrent use.
type Registers struct {
	*running
	config  RegistersConfig
	options caspaxos.Options
	loop    *changes
	binding binding

	room    *room               // Each pending request takes 1.
	editing *semaphore.Weighted // Makes concurrent edits wait, since the parts take one at a time.
	keeps   bool                // The registers have stable storage.
	latest  atomic.Pointer[caspaxos.Configuration]
	calls   sync.Pool
	waiters waiters
}

// changes hosts the parts of CASPaxos on the event loop. Its fields belong to the loop.
type changes struct {
	*loop.Loop
	host  *host.Host
	parts *caspaxos.Process
	watch func(key string, s caspaxos.State) // Nil before Watch.
	book  map[process.ID]string              // The known addresses.
	room  *room
	over  int64 // How many requests have ended in this iteration.

	open   int                // How many requests have begun, and not ended.
	broken time.Time          // The first reconnect while they wait. An answer makes it zero.
	quiet  map[process.ID]int // The heartbeats of this process since each peer's last sign of life.
}

func (l *changes) Receive(from process.ID, p retransmit.Packet) {
	switch m := p.Body.(type) {
	case loop.Incomplete: // A heartbeat may wait behind it.
		delete(l.quiet, from)
		return
	case report.Durable:
		l.host.Guard.HearWatermark(from, p.From, m)
		return
	case caspaxos.Behind:
		if m.Epoch >= l.parts.Configuration().Epoch { // A peer that stays behind is of no use to a quorum.
			delete(l.quiet, from)
		}
	case caspaxos.Stale, caspaxos.Answer: // Other messages also come beside a hung disk.
		delete(l.quiet, from)
	case caspaxos.Ask: // A copy lives long. Without a clone it would keep the whole buffer of the link.
		m.Value = slices.Clone(m.Value)
		p.Body = m
	case caspaxos.Page:
		for i := range m.Records {
			m.Records[i].Value = slices.Clone(m.Records[i].Value)
		}
	}
	l.parts.Receive(from, p)
}

func (l *changes) Own(from process.ID, p retransmit.Packet) { l.parts.Receive(from, p) }
func (l *changes) Awaited() bool                            { return false }

func (l *changes) Turn() { l.parts.Turn() }

func (l *changes) Ended() {
	if l.over > 0 {
		l.room.give(l.over)
		l.over, l.open, l.broken = 0, l.open-int(l.over), time.Time{}
	}
}

// OpenRegisters starts a process of CASPaxos, as a new incarnation on its directory. The caller must Close
// it, also after a failure. The errors are those of Open.
func OpenRegisters(config RegistersConfig) (opened *Registers, err error) {
	config = deep.Copy(config)
	if err := config.Check(); err != nil {
		return nil, err
	}
	if _, err := config.config().obstacle(); err != nil {
		return nil, err
	}
	log, err := config.config().logger()
	if err != nil {
		return nil, err
	}
	defer func() { awaitLog(log.Queue, opened != nil) }()
	config.Listen = cmp.Or(config.Listen, config.Peers[config.Process])
	p, err := config.plan()
	if err != nil {
		return nil, err
	}
	r := newRegisters(config, log)
	p.Founding.Bind = r.binding.bind
	if err := r.start(registersKind{r}, config.config(), p); err != nil {
		return nil, err
	}
	return r, nil
}

// plan returns what a start needs.
func (c RegistersConfig) plan() (p host.Plan, err error) {
	p.Otherwise = func(p process.ID) string { return replaceBy(kvMembers, p) }
	if !c.Join { // The founders must agree on the quorums too.
		p.Founding.Terms = foundingText(c.initial())
	}
	if p.Variant, err = c.registers(); err != nil {
		return p, err
	}
	if p.Records, err = wire.New(c.codec(), anys(caspaxos.Records())...); err != nil {
		return p, err
	}
	p.Identity = storage.Identity{
		Cluster: c.Cluster, Process: c.Process, Variant: c.variant(),
		Records: fmt.Sprint(caspaxos.Format, "-", p.Records.Fingerprint()), Founds: !c.Join,
	}
	messages := append(anys(caspaxos.Messages()), report.Durable{}, offer{}, inquiry.Packet{})
	p.Packets, err = wire.New(c.codec(), messages...)
	return p, err
}

func newRegisters(config RegistersConfig, log logqueue.Logger) *Registers {
	r := &Registers{config: config, options: config.options()}
	r.latest.Store(new(config.initial()))
	r.running = newRunning(config.Process, log)
	// The other half is for garbage collection and scans.
	r.room = newRoom(tob.Limits{Pending: max(r.options.Limits.Pending/2, 1)})
	r.editing = semaphore.NewWeighted(1)
	r.calls.New = func() any {
		c := &registerCall{on: r}
		c.ended = c.end
		return c
	}
	return r
}

// registersKind has the steps of a start, which are no part of the API. It implements host.Kind.
type registersKind struct{ *Registers }

func (r registersKind) Attach(l *loop.Loop, _ host.Plan) error {
	r.loop = &changes{Loop: l, host: r.host, room: r.room, quiet: map[process.ID]int{}}
	r.loop.book = r.config.config().corrected()
	l.Parts, r.inbox = r.loop, l.Inbox
	return nil
}

func (r registersKind) Announce(log logrus.FieldLogger, p host.Plan) {
	log.WithFields(logrus.Fields{
		"registers": p.Variant.Name, "copies": r.loop.parts.Copies(),
		"epoch": r.loop.parts.Configuration().Epoch,
	}).Info("process started")
	r.warnIfUnsound(p.Variant.Check(len(r.config.Peers)))
	if r.config.Storage.Unforced {
		r.log.Warn("fsync is off: a crash of the machine may lose acknowledged changes")
	}
}

func (r registersKind) StartParts() { r.loop.parts.Start() }

func (r registersKind) Build(p host.Plan) error {
	variant := p.Variant
	given := r.host.Capabilities(nil)
	given.Net = registersNet{r.loop.Network, r.loop}
	s := r.loop.Store
	if s != nil {
		r.binding = binding{Store: s, host: r.host}
		given.Store, given.Healthy = &r.binding, s.Healthy
	}
	r.keeps = variant.Needs(given).Store != nil
	r.loop.parts = caspaxos.Build(variant, given, r.options, caspaxos.Setting{
		Initial: r.config.initial(), Configured: r.configured, Rand: given.Rand,
		Unearned: func(epoch uint64) { r.log.Error(r.unearned(epoch)) },
		Watch: func(key string, s caspaxos.State) {
			if r.loop.watch != nil {
				r.loop.watch(key, s)
			}
		},
	})
	r.beatOn(given.Clock)
	r.latest.Store(new(r.loop.parts.Configuration()))
	r.host.Guard.SetVoters(r.latest.Load().Acceptors())
	if err := cmp.Or(s.Err(), r.host.Storage.Err()); err != nil || !r.keeps {
		return err
	}
	if err := r.binding.open(r.config, r.loop.parts); err != nil {
		return fmt.Errorf("node: the storage of %v: %w", r.id, err)
	}
	return nil
}

// configured is called by the parts for each new configuration. It connects the links to all processes that
// it names. Once a change of members is complete, the members retire those that have left.
func (r *Registers) configured(c caspaxos.Configuration) {
	for _, a := range c.Addresses {
		r.loop.book[a.Process] = cmp.Or(r.config.Addresses[a.Process], a.At)
	}
	r.latest.Store(&c)
	r.host.Guard.SetVoters(c.Acceptors())
	members, peers := c.Members(), r.host.Peers()
	r.addUnlisted(members)
	for id, address := range r.loop.book {
		if id == r.id {
			continue
		}
		r.welcome(id, address)
		if peers[id].Connected { // Without this, it rejects the next requests until they are repeated.
			r.host.Send(id, caspaxos.Stale{Configuration: c})
		}
		if len(c.Target) == 0 && !slices.Contains(members, id) && slices.Contains(members, r.id) {
			r.retire(id, members, r.config.Peers, r.loop.book)
		}
	}
	r.log.WithFields(logrus.Fields{
		"epoch": c.Epoch, "acceptors": fmt.Sprint(c.Acceptors()), "target": fmt.Sprint(c.Target),
	}).Info("configuration")
}

func (r registersKind) Connected(p process.ID) {
	if r.loop.open > 0 && r.loop.broken.IsZero() {
		r.loop.broken = time.Now()
	}
	if r.metAllPeers() && !r.loop.GateClosed() {
		r.loop.parts.RecordFounding()
	}
	r.beat(p)
	r.loop.parts.Reconnected(p)
}

func (registersKind) Detach() error { return nil }

// metAllPeers reports whether this directory has met each process of Peers. Fewer do not prove a founding:
// two newcomers that lack Join by mistake accept each other, although the real founders refuse them.
func (r *Registers) metAllPeers() bool {
	met := r.host.Guard.Directories()
	return !slices.ContainsFunc(r.config.ids(), func(p process.ID) bool { return met[p] == "" })
}

// closeTime is how long Close waits for pending changes.
const closeTime = time.Second

// Close accepts no more requests, waits up to a second for the pending ones, stops the process, and unlocks
// its directory. It returns the failure of the process if there was one, or else the error of closing.
func (r *Registers) Close() error {
	return r.host.Close(func() {
		ctx, cancel := context.WithTimeout(r.host.Stopped, closeTime)
		defer cancel()
		if r.room.drain(ctx) != nil && r.Err() == nil {
			r.log.Warn("closed with pending changes: they may still take effect")
		}
	})
}

// registersNet is the network of the parts of CASPaxos.
type registersNet struct {
	*loop.Network
	loop *changes
}

// Send drops a packet for a member without an address: see addUnlisted.
//
// An emptied founder that joins has the epoch of its peers, but no vote. So a process that is outside tells
// the epoch 0, and the peers count it as silent.
func (n registersNet) Send(to process.ID, p retransmit.Packet) {
	if to != n.Self() && n.loop.book[to] == "" {
		return
	}
	_, tellsEpoch := p.Body.(caspaxos.Behind)
	if tellsEpoch && n.loop.parts.Outside() {
		p.Body = caspaxos.Behind{}
	}
	n.Network.Send(to, p)
}

// addUnlisted lets the parts send to the members without an address, which then seem to be down. The first
// configuration has no addresses, and a founder that has set Join may no longer list all founders.
func (r *Registers) addUnlisted(members []process.ID) {
	for _, p := range members {
		if p == r.id || r.loop.book[p] != "" {
			continue
		}
		r.loop.Network.Add(p)
		r.log.WithField("peer", p.String()).Warn(
			"a member without an address seems down: it is a founder, so put its line back into peers")
	}
}
