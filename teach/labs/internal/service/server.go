package service

import (
	"strconv"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/teach/labs/kit"
	"paxon/tob"
)

// server is kit.ServerHost. It outlives the crashes of its part.
type server struct {
	run  *run
	id   process.ID
	part kit.Server
	mute bool // It belongs to an experiment beside the run, and drops what its part sends.

	next     register.Instance // The next one to read from the log.
	read     int               // Counts the entries before next.
	applied  int               // Counts the entries in the part's state. A Restore puts it ahead of read.
	snapshot snapshot          // The newest one, which survives a crash.

	troubled bool          // It is down or cut off, or is about to be.
	away     string        // How it is absent, such as "down since 8.0 ms". Empty while it works.
	resumes  time.Duration // It applies nothing before.
}

// snapshot is what a part has returned after a number of entries.
type snapshot struct {
	value   any
	entries int
}

// serving is a process of the log with a server on it.
type serving struct {
	*seasons.Process
	server *server
}

// Turn is of sim.Actor.
func (s serving) Turn() {
	s.Process.Turn()
	s.server.follow()
}

// build makes the process of each start.
func (s *server) build(h *sim.Host) sim.Actor {
	o := seasons.DefaultOptions()
	o.Omega = omega.Config{Interval: timeout / 4, Timeout: timeout, MaxTimeout: timeout}
	o.Retransmit.Interval, o.Retransmit.MaxInterval = timeout/2, timeout
	offer := h.Offer()
	offer.Deliver = func(register.Instance, register.Value) {} // The server follows at its own pace.
	s.boot()
	return serving{seasons.Paxos().Build(offer, o), s}
}

// Self is of kit.ServerHost.
func (s *server) Self() process.ID { return s.id }

// Reply is of kit.ServerHost.
func (s *server) Reply(to process.ID, m any) {
	r := s.run
	if s.mute {
		return
	}
	if to <= kit.Servers || to > process.ID(kit.Servers+len(r.calls)) {
		r.refuse("Reply takes the ID that OnRequest has got. Servers communicate only through the log.",
			"a Reply to the ID %d, which is no client.", uint32(to))
	}
	r.carry(s.id, to, m, lostReplies, func(m any) { r.clients[to-kit.Servers-1].part.OnReply(s.id, m) })
}

// Propose is of kit.ServerHost.
func (s *server) Propose(entry any) {
	r := s.run
	if s.mute {
		return
	}
	payload := []byte(strconv.Itoa(len(r.proposals)))
	r.proposals = append(r.proposals, r.pack("an entry", entry))
	e := event{at: s.id, cause: r.cause}
	var delay time.Duration
	switch {
	case r.strikes(failingServers, r.wasted):
		r.note(e.as(wastes, "proposes, but that is LOST"))
		return
	case r.strikes(lateDuplicates, 20):
		r.note(e.as(proposes, "proposes, but that is DELAYED"))
		delay = r.upTo(3 * timeout)
	default:
		r.note(e.as(proposes, "proposes"))
	}
	broadcast := func() {
		log := r.world.Host(s.id).Actor().(serving).TOB()
		log.Broadcast(payload, func(tob.Outcome) {})
	}
	r.world.At(delay, func() { r.world.Call(s.id, broadcast) })
}

// boot makes a part that has only the server's snapshot.
func (s *server) boot() {
	s.next, s.read, s.applied = 1, 0, 0
	s.run.handle(s.id, nil, func() { s.part = s.run.parts.NewServer(s) })
	if s.snapshot.entries > 0 {
		s.restore(s)
	}
}

func (s *server) restore(from *server) {
	r := s.run
	r.restores = append(r.restores, restore{s.id, r.now(), s.applied, from.snapshot.entries})
	s.snapshot, s.applied = from.snapshot, from.snapshot.entries
	r.note(event{kind: restores, at: s.id, from: from.id, entry: s.applied, value: s.snapshot.value})
	r.handle(s.id, nil, func() { s.part.Restore(r.cloned("a snapshot", s.snapshot.value)) })
}

// follow applies what this process has delivered. It may skip entries by the snapshot of another server.
func (s *server) follow() {
	r := s.run
	delivered := r.world.Host(s.id).History
	_, end := delivered.Bounds()
	if end <= s.next || r.now() < s.resumes {
		return
	}
	delivered.Stored(s.next, func(l register.Instance, batch register.Value) bool {
		for m := range tob.Unpack(batch) {
			other := r.servers[r.dice.IntN(len(r.servers))]
			if other.snapshot.entries > s.applied && r.strikes(snapshots, 50) {
				s.restore(other)
			}
			s.read++
			if s.read > s.applied {
				n, _ := strconv.Atoi(string(m.Payload)) // Propose has written it.
				s.apply(r.proposals[n])
			}
		}
		s.next = l + 1
		return true
	})
}

func (s *server) apply(entry parcel) {
	r := s.run
	s.applied++
	e := event{kind: reapplies, at: s.id, entry: s.applied, cause: entry.cause, value: entry.value}
	if s.applied > len(r.log) {
		r.log = append(r.log, entry)
		e.kind = applies
	}
	r.note(e)
	r.handle(s.id, entry.cause, func() {
		s.part.Apply(r.cloned("an entry", entry.value))
		if r.strikes(snapshots, 50) {
			s.snapshot = snapshot{r.cloned("a snapshot", s.part.Snapshot()), s.applied}
		}
	})
}
