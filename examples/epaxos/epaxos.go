package epaxos

import (
	"encoding/binary"
	"fmt"
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/generalized"
	"paxon/tob"
)

// mostProcesses keeps two numbers for each process within a heartbeat.
const mostProcesses = omega.MaxExtra / (2 * binary.MaxVarintLen64)

// Season is EPaxos* as a tob.Preorder. Its With takes "total", for EPaxos* as the whole broadcast.
func Season() seasons.Season {
	return seasons.Season{
		Name: "epaxos", With: with,
		Assumes: "stable storage, a correct majority, and that messages without a conflict commute",
		Takes:   []seasons.Claim{seasons.Sequencing},
		Needs: []seasons.Claim{
			seasons.Acceptors, seasons.FixedAcceptors, seasons.MajorityQuorums, seasons.StableStorage,
		},
		Departs: "in epaxos every process orders its own messages",
		Check: func(processes int) error {
			if processes > mostProcesses {
				return fmt.Errorf("epaxos with %d processes: expected at most %d", processes, mostProcesses)
			}
			return nil
		},
		Apply: asPreorder,
	}
}

func with(parameters string) (seasons.Season, error) {
	if parameters != "total" {
		return seasons.Season{}, fmt.Errorf("epaxos=%s: expected epaxos or epaxos=total", parameters)
	}
	s := Season()
	s.Parameters, s.Assumes, s.Apply = parameters, "stable storage, and a correct majority", asSequencer
	s.Takes = append(s.Takes, seasons.Phase1, seasons.LowestRound, seasons.WholeValues, seasons.AskingAll)
	return s, nil
}

func asPreorder(regular seasons.Variant) seasons.Variant {
	v := withReplica(regular, func(r *replica) seasons.Receiver[message] {
		r.conflict = conflict
		return r
	})
	v.Preordered = true
	// The leader proposes only stable messages, and no epoch ends.
	v.Rare = append(slices.Clip(v.Rare), "hole filled by a no-op", "duplicates skipped", "client expired")
	v.Conflict = func(a, b []byte) bool { return generalized.Keys(string(a), string(b)) }
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		r := seasons.Meet[replica](h)
		parts.Preorder = preorder{r}
		r.broadcast = regular.Broadcast(h, parts)
		return r.broadcast
	}
	return v
}

func asSequencer(regular seasons.Variant) seasons.Variant {
	v := withReplica(regular, func(r *replica) seasons.Receiver[message] {
		r.conflict = func(_, _ register.Value) bool { return true }
		return total{r}
	})
	v.Relaxes = append(v.Relaxes, seasons.NoProposes)
	v.Rare = append(slices.Clip(v.Rare), "FORWARD received", "message sent again") // Nothing is s-sent.
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		r := seasons.Meet[replica](h)
		parts.Sequencer = sequencer{r: r}
		r.broadcast = regular.Broadcast(h, parts)
		r.found()
		return r.broadcast
	}
	return v
}

// withReplica adds what both forms have in common.
func withReplica(regular seasons.Variant, as func(r *replica) seasons.Receiver[message]) seasons.Variant {
	v := regular
	v.Asymmetric = true // Owners order a cycle.
	// PREACCEPT, ACCEPT and COMMIT each carry the batch, and so does each answer to an ASK.
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.ManyCopies)
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[message]{
		Name: "epaxos", Messages: messages(), Records: []process.Record{record{}, base{}},
		New: func(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
			r := seasons.Meet[replica](h)
			r.retrieve(h, net)
			return as(r)
		},
	})
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		return regular.Omega(h, net, c, hooks.WithTeller("epaxos", seasons.Meet[replica](h)))
	}
	return v
}

// retrieve builds the replica on what its storage has kept.
func (r *replica) retrieve(h seasons.Host, net process.Net[message]) {
	n := len(net.All())
	f := (n - 1) / 2
	*r = replica{
		self: net.Self(), all: net.All(), f: f, e: min(f, (n-f+1)/2), order: byOwner,
		incarnation: h.Incarnation, suspects: h.Suspects,
		clock: h.Clock, interval: h.Options.Retransmit.Interval, patience: leastPatience,
		out: process.Outbox[message]{Net: net}, disk: process.DiskOf[record](h.Store, 0),
		commands: map[id]*command{}, heads: make([]head, n),
		bases: process.DiskOf[base](h.Store, 1), base: base{progress{Done: make(prefix, n)}, 1},
		others: map[process.ID]prefix{}, sequences: map[tob.Client]uint64{}, checkpoint: 1,
	}
	r.bases.Stored(func(_ uint64, b base) bool {
		r.base = b
		return false
	})
	r.executed, r.known, r.key = r.base.Executed, slices.Clone(r.base.Executed.Done), r.base.Key
	r.disk.Stored(func(key uint64, stored record) bool {
		if c, committed := stored.ID, stored.Phase == isCommitted; committed || !r.base.Executed.Done.has(c) {
			r.commands[c] = &command{record: stored, key: key, learned: committed}
			r.known[c.Owner-1] = max(r.known[c.Owner-1], c.Index)
			r.known = r.known.union(stored.Deps)
		}
		r.key = max(r.key, key+1)
		return true
	})
}

// mostPairs is how many pairs of messages conflict compares. Longer batches count as conflicting.
const mostPairs = 1 << 12

// conflict reports whether two batches have messages of one client, or conflicting ones.
func conflict(a, b register.Value) bool {
	these, those := slices.Collect(tob.Unpack(a)), slices.Collect(tob.Unpack(b))
	if len(these)*len(those) > mostPairs {
		return true
	}
	for _, m := range these {
		payload := string(m.Payload)
		for _, o := range those {
			if m.Client == o.Client || generalized.Keys(payload, string(o.Payload)) {
				return true
			}
		}
	}
	return false
}
