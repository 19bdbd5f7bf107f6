package node

import (
	"cmp"
	"context"
	"errors"

	"github.com/sirupsen/logrus"

	"paxon/internal/inquiry"
	"paxon/node/internal/greeting"
	"paxon/node/internal/loop"
	"paxon/node/internal/store"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/wire"
)

// plan is what a start needs to know of a Node or of Registers.
type plan struct {
	config   Config // Of Registers, it has only the fields that both kinds share.
	variant  seasons.Variant
	identity storage.Identity
	records  *wire.Codec
	packets  *wire.Codec
	// otherwise says what to do about a process whose directory is lost.
	otherwise func(p process.ID) string
}

// kind is a Node or Registers. Its first methods are the steps of a start in which the two differ.
type kind interface {
	// host makes a loop run the parts of this kind. The storage is open.
	host(l *loop.Loop, p plan) error
	// greet completes the configuration of the links, and the rules of their greetings.
	greet(c *link.Config, rules *greeting.Rules, p plan) foundingHost
	// build makes the parts from what the storage returns. The links run, and their greetings wait.
	build(p plan) error
	// announce logs that the process has started, with these fields and its own.
	announce(log logrus.FieldLogger, p plan)
	// startParts runs on the event loop, once the process may vote.
	startParts()
	// connected is called by the links when a peer is connected, also again.
	connected(p process.ID)

	// These describe the process to its peers: see openDesk.
	timing() (Timeouts, Limits)
	summarize(ctx context.Context, into *summary) error
	Ready(ctx context.Context) error
}

// start runs a process on its directory. After an error, all that it has opened is closed.
func (r *running) start(k kind, p plan) (err error) {
	if err := r.listen(p.config); err != nil {
		return err
	}
	defer func() { closeUnless(err == nil, r.port.listener) }()
	if err := r.openStorage(p.config.Dir, p.identity, p.config.Storage, p.variant); err != nil {
		return err
	}
	r.newLoop(p)
	if err := r.assemble(k, p); err != nil {
		r.inbox.Stop()
		return errors.Join(err, r.free())
	}
	r.run()
	return nil
}

// newLoop makes the event loop, without parts.
func (r *running) newLoop(p plan) {
	l := loop.New()
	l.Intercept = r.intercept
	if p.variant.Recovers {
		progress, records := newPace(r.log, r.now), r.storage.Stats().Records
		l.Store = store.New(r.storage, p.records, l.Post, r.now)
		l.Store.Reading = func(read int) { progress.tell("reading what is stored", read, records) }
		l.Store.Unforced = p.config.Storage.Unforced
	}
	r.core, r.inbox = l, l.Inbox
}

// intercept is loop.Loop.Intercept.
func (r *running) intercept(from process.ID, p retransmit.Packet) (taken bool) {
	switch m := p.Body.(type) {
	case offer:
		r.founding.hear(from, m)
	case inquiry.Packet:
		r.services.Inquiries.Receive(from, m)
	default:
		return false
	}
	return true
}

// assemble makes all that the event loop will run.
func (r *running) assemble(k kind, p plan) error {
	if err := k.host(r.core, p); err != nil {
		return err
	}
	r.unbuilt = r.connectAndBuild(k, p)
	close(r.built)
	if r.unbuilt != nil {
		return r.unbuilt
	}
	if err := r.storage.Stamp(); err != nil {
		return err
	}
	k.announce(r.log.WithFields(logrus.Fields{
		"cluster": p.config.Cluster, "dir": p.config.Dir,
		"incarnation": uint64(r.storage.Incarnation()), "address": r.links.Addr().String(),
	}), p)
	r.openDesk(k, p.config)
	r.logFounding(p.config)
	if err := r.awaitsAccusers(); err != nil {
		r.log.WithError(err).Error("the process takes no part yet")
	}
	r.tryGate()
	return r.founding.start()
}

// connectAndBuild starts the links, and builds the parts on them behind a closed gate.
func (r *running) connectAndBuild(k kind, p plan) error {
	c, l := p.config, r.core
	links := link.Config{
		Self: c.Process, Incarnation: r.storage.Incarnation(), Cluster: c.Cluster, Codec: p.packets,
		Listen: c.Listen, Peers: c.Peers, Log: r.log, Stream: c.Stream,
		Receive: l.Arrived, Arriving: l.Arriving, Connected: k.connected,
		Directory: r.storage.Directory(), Quorate: r.quorate,
		Disowned: func(err *link.RefusedError) { r.accused(err.Peer, err) },
		Features: []string{featureProbes, featureCharter},
	}
	if r.liars == 0 {
		links.Features = append(links.Features, featureInquiries)
	}
	rules := r.directoryRules(p)
	host := k.greet(&links, &rules, p)
	if err := r.openFounding(host, c); err != nil {
		return err
	}
	rules.Defers = r.founding.note
	rules.Install(&links)
	if r.founding.listens {
		links.Called = r.founding.called
	}
	if err := r.startLinks(links); err != nil {
		return err
	}
	c.correct(r.links)
	l.Network = loop.NewNetwork(c.Process, c.ids(), r.links)
	l.CloseGate(k.startParts)
	return k.build(p)
}

// run starts the event loop.
func (r *running) run() {
	r.watcher.Go(r.watchStorage) // Before the loop: if that fails at once, releaseAll waits for the watcher.
	r.watcher.Go(r.watchDirectory)
	go func() {
		defer close(r.ended)
		r.core.Run()
	}()
}

// mayVote returns a *StalledError that says why the process must not vote now, or nil. It never waits.
func (r *running) mayVote() error { return cmp.Or(r.awaitsAccusers(), r.Founding()) }

// tryGate lets the event loop open the gate, if the process may vote by then. Any goroutine may call it.
func (r *running) tryGate() {
	r.inbox.Post(func() {
		if r.core.GateClosed() && r.mayVote() == nil {
			r.core.OpenGate()
		}
	})
}
