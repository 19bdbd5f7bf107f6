package host

import (
	"context"
	crypto "crypto/rand"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/inquiry"
	"paxon/internal/mountguard"
	"paxon/node/internal/dirguard"
	"paxon/node/internal/founding"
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

// Plan is what a start needs to know.
type Plan struct {
	Variant  seasons.Variant
	Identity storage.Identity
	Liars    int // How many processes may lie.
	Records  *wire.Codec
	Packets  *wire.Codec
	// Offer makes the message of Packets for an offer. That message implements Offered.
	Offer func(o founding.Offer) process.Message

	Dir     string
	Storage storage.Options
	// Links has the fields Network, Listen, Peers and Stream. Addresses are tried before those of Peers.
	Links     link.Config
	Addresses map[process.ID]string
	// Founding has the fields that follow from the configuration, and Bind. Start sets the others.
	Founding founding.Host
	// Otherwise says what to do about a process whose directory is lost.
	Otherwise func(p process.ID) string
}

// Offered is a message with an offer. Its type belongs to package node, as it does in released builds.
type Offered interface{ Offer() founding.Offer }

// Kind has the steps in which a Node and Registers differ, in the order of a process's life.
type Kind interface {
	// Attach makes a loop run the parts of this kind. The storage is open.
	Attach(l *loop.Loop, p Plan) error
	// Greet completes the configuration of the links, and the rules of their greetings.
	Greet(c *link.Config, rules *greeting.Rules, p Plan)
	// Build makes the parts from what the storage returns. The links run, and their greetings wait.
	Build(p Plan) error
	// Announce logs that the process has started, with these fields and its own.
	Announce(log logrus.FieldLogger, p Plan)
	// StartParts runs on the event loop, once the process may vote.
	StartParts()
	// Connected runs on the event loop when a peer is connected, also again.
	Connected(p process.ID)
	// Detach closes what Attach has opened, also if that has failed. The links are closed by then.
	Detach() error
}

// Start runs the process on its directory. After an error, all that it has opened is closed.
func (h *Host) Start(k Kind, p Plan) error {
	h.kind = k
	if err := h.openStorage(p); err != nil {
		return err
	}
	h.newLoop(p)
	if err := h.assemble(p); err != nil {
		h.Loop.Stop()
		return errors.Join(err, h.closeAll())
	}
	h.Go(h.watchStorage) // Before the loop: if that fails at once, Release waits for these goroutines.
	h.Go(h.Guard.Watch)
	go func() {
		defer close(h.Ended)
		h.Loop.Run()
	}()
	return nil
}

// openStorage opens the storage of the process. It keeps nothing if the variant does not recover.
func (h *Host) openStorage(p Plan) (err error) {
	id, options := p.Identity, p.Storage
	id.Forgets, options.Volatile = p.Variant.Storage == seasons.None, !p.Variant.Recovers
	options.FS = mountguard.Over(options.FS)
	h.Dir = dirguard.Dir{FS: options.FS, Path: p.Dir}
	tell := h.progress()
	options.Reading = func(segments, of int) { tell("reading the log", segments, of) }
	options.Indexing = func(segments, of int) {
		if segments == 0 {
			h.log.WithField("segments", of).Info("making the index of the history anew")
		}
		tell("indexing the history", segments, of)
	}
	if h.Storage, err = storage.Open(p.Dir, id, options); err != nil {
		return fmt.Errorf("node: the storage of %v: %w", h.id, err)
	}
	return nil
}

// progressTime is the time between two log lines about the progress of something that takes long.
const progressTime = 3 * time.Second

// progress returns a function that logs progress, if its last line is old enough. It logs nothing about what
// takes less than progressTime.
func (h *Host) progress() func(what string, done, all int) {
	last := h.now()
	return func(what string, done, all int) {
		if now := h.now(); now.Sub(last) >= progressTime {
			last = now
			h.log.WithFields(logrus.Fields{"done": done, "of": all}).Info(what)
		}
	}
}

// watchStorage stops the process when its storage has failed.
func (h *Host) watchStorage() {
	select {
	case err := <-h.Storage.Failed():
		h.Fail(err)
	case <-h.Stopped.Done():
	}
}

// newLoop makes the event loop, without parts.
func (h *Host) newLoop(p Plan) {
	l := loop.New()
	l.Intercept = h.intercept
	if p.Variant.Recovers {
		tell, records := h.progress(), h.Storage.Stats().Records
		l.Store = store.New(h.Storage, p.Records, l.Post, h.now)
		l.Store.Reading = func(read int) { tell("reading what is stored", read, records) }
		l.Store.Unforced = p.Storage.Unforced
	}
	h.Loop = l
}

// intercept is loop.Loop.Intercept.
func (h *Host) intercept(from process.ID, p retransmit.Packet) (taken bool) {
	switch m := p.Body.(type) {
	case Offered:
		h.Founding.Hear(from, m.Offer())
	case inquiry.Packet:
		h.services.Inquiries.Receive(from, m)
	default:
		return false
	}
	return true
}

// assemble makes all that the event loop will run.
func (h *Host) assemble(p Plan) error {
	if err := h.kind.Attach(h.Loop, p); err != nil {
		return err
	}
	if err := h.openGuards(p); err != nil {
		return err
	}
	h.unbuilt = h.connectAndBuild(p)
	close(h.built)
	if h.unbuilt != nil {
		return h.unbuilt
	}
	if err := h.Storage.Stamp(); err != nil {
		return err
	}
	h.kind.Announce(h.log.WithFields(logrus.Fields{
		"cluster": p.Identity.Cluster, "dir": p.Dir,
		"incarnation": uint64(h.Storage.Incarnation()), "address": h.Links.Addr().String(),
	}), p)
	if p.Liars == 0 { // Among liars, one process could speak for all.
		h.openInquiries()
	}
	if why := h.Guard.StaysOut(); why != "" {
		h.log.WithError(errors.New("node: " + why)).Error("the process takes no part yet")
	}
	h.tryGate()
	return h.Founding.Start()
}

// openGuards makes the two things that may keep the process from voting.
func (h *Host) openGuards(p Plan) (err error) {
	f := p.Founding
	f.Self, f.Cluster, f.Liars, f.Log, f.Storage = h.id, p.Identity.Cluster, p.Liars, h.log, h.Storage
	f.Send = func(to process.ID, o founding.Offer) { h.Send(to, p.Offer(o)) }
	f.Recheck = func() { h.Links.Recheck() }
	f.Peers, f.Reconnect, f.Founded = h.Peers, h.connected, h.tryGate
	f.Stopped, f.Fail, f.Go, f.Post, f.Do = h.Stopped, h.Fail, h.Go, h.Loop.Post, h.Do
	if h.Founding, err = founding.Open(f); err != nil {
		return err
	}
	h.Guard = dirguard.New(dirguard.Host{
		Self: h.id, Cluster: f.Cluster, Liars: p.Liars, Joins: f.Joins, Sole: len(f.Founders) == 1,
		Recovers: p.Variant.Recovers, Durable: p.Variant.Storage == seasons.Stable && !p.Storage.Unforced,
		Otherwise: p.Otherwise, Log: h.log, Dir: h.Dir, Storage: h.Storage, Send: h.Send, Peers: h.Peers,
		AwaitsFounding: h.Founding.Waits, Cleared: h.tryGate,
		Stopped: h.Stopped, Fail: h.Fail, Post: h.Loop.Post,
	})
	return nil
}

// tryGate lets the event loop open the gate, if the process may vote by then.
func (h *Host) tryGate() {
	h.Loop.Post(func() {
		if h.Loop.GateClosed() && !h.Founding.Waits() && h.Guard.StaysOut() == "" {
			h.Loop.OpenGate()
		}
	})
}

// connectAndBuild starts the links, and builds the parts on them behind a closed gate.
func (h *Host) connectAndBuild(p Plan) (err error) {
	if h.Links, err = link.Listen(h.linksOf(p)); err != nil {
		return err
	}
	for peer, address := range p.Addresses {
		h.Links.Add(peer, address)
	}
	h.Loop.Network = loop.NewNetwork(h.id, slices.Sorted(maps.Keys(p.Links.Peers)), h.Links)
	h.Loop.CloseGate(h.kind.StartParts)
	return h.kind.Build(p)
}

// linksOf completes the configuration of the links. The process stops if their listener closes under them.
func (h *Host) linksOf(p Plan) link.Config {
	c := link.Config{
		Self: h.id, Incarnation: h.Storage.Incarnation(), Cluster: p.Identity.Cluster, Codec: p.Packets,
		Network: p.Links.Network, Listen: p.Links.Listen, Peers: p.Links.Peers, Stream: p.Links.Stream,
		Receive: h.Loop.Arrived, Arriving: h.Loop.Arriving, Connected: h.connected,
		Log: h.log, Directory: h.Storage.Directory(), Quorate: h.Guard.Quorate,
		Disowned: func(err *link.RefusedError) { h.Guard.Accused(err.Peer, err) },
		Features: []string{FeatureProbes, FeatureCharter},
	}
	if p.Liars == 0 {
		c.Features = append(c.Features, featureInquiries)
	}
	if h.Founding.Listens() {
		c.Called = h.Founding.Called
	}
	c.Deaf = func(err error) {
		h.Loop.Post(func() {
			h.Fail(fmt.Errorf("the listener of its links has ended: %w: expected it to stay open until "+
				"Close: start the process again", err))
		})
	}
	rules := h.Guard.Rules()
	rules.Defers = h.Founding.Note
	h.kind.Greet(&c, &rules, p)
	rules.Install(&c)
	requireReleasedFeatures(&c)
	return c
}

// connected is called when a peer is connected, also again.
func (h *Host) connected(p process.ID) {
	h.Connects.Fire()
	h.Loop.Post(func() {
		h.Guard.Connected(p)
		h.Founding.Connected(p)
		h.kind.Connected(p)
	})
}

// openInquiries lets the process ask its peers for their status, and answer them.
func (h *Host) openInquiries() {
	h.services.Inquiries.Open(inquiry.Host{
		Peers: func() (answering []process.ID) {
			for p, peer := range h.Peers() {
				if peer.Connected && !peer.Left {
					answering = append(answering, p)
				}
			}
			return answering
		},
		Send: func(to process.ID, p inquiry.Packet) { h.Loop.Post(func() { h.Send(to, p) }) },
		Go:   func(answer func(context.Context)) { h.Go(func() { answer(h.Stopped) }) },
	})
}

// Capabilities returns those that the parts of each kind get. Steps is that of loop.NewMonotonic.
func (h *Host) Capabilities(steps func() time.Duration) seasons.Host {
	var seed [32]byte
	_, _ = crypto.Read(seed[:]) // It never returns an error.
	return seasons.Host{
		Net: h.Loop.Network, Incarnation: h.Storage.Incarnation(),
		Clock: loop.NewMonotonic(h.Loop.RunTimer, steps), Rand: rand.New(rand.NewChaCha8(seed)),
		Ordered: func(process.ID) bool { return true }, // Each connection keeps the order of its packets.
	}
}
