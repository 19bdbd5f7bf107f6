package flawed

import (
	"slices"
	"time"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/raft"
	"paxon/sim"
)

// ofRaft are the classic bugs of Raft. The sources are those of its paper.
func ofRaft() []Composition {
	by := func(change func(r *raft.Rules)) seasons.Variant { return compose(raft.SeasonBy(change)) }
	lost := []string{raft.LeaderCompleteness, sim.ConsensusAgreement}
	all := []Composition{{
		Flaw: flaw("raft-longest-log", "the longest log wins an election, whatever its last term",
			"Raft, §5.4.1", lost),
		Variant: by(func(r *raft.Rules) {
			r.UpToDate = func(c raft.RequestVote, last register.Instance, _ uint64) bool {
				return c.Last >= last
			}
		}),
		Script: longerButOlder, Seeds: 1000,
	}, {
		Flaw: flaw("raft-old-term", "a leader commits an entry of an earlier term by counting its replicas",
			"Raft, Fig. 8", lost),
		Variant: by(func(r *raft.Rules) { r.Counts = func(_, _ uint64) bool { return true } }),
		Script:  figure8,
	}, {
		Flaw: flaw("raft-forgets-vote", "a restart forgets the vote of the current term", "Raft, Fig. 2",
			[]string{raft.ElectionSafety}),
		Variant: OnOwn(compose(raft.Season()), func(h *seasons.Host, _ *retransmit.Net[raft.Message]) {
			h.Store = altered{h.Store, func(r process.Record) process.Record {
				state, _ := r.(raft.State)
				state.Voted = 0
				return state
			}}
		}),
		Script: votesTwice,
	}, {
		Flaw:    flaw("raft-truncates", "a stale APPEND drops the later entries", "Raft, §5.3", lost),
		Variant: by(func(r *raft.Rules) { r.Conflicts = func(_, _ uint64) bool { return true } }),
		Script:  staleAppend, Seeds: 1000,
	}}
	for i := range all {
		all[i].Sound = raft.Season().Name
	}
	return all
}

// reigns is a collision of three processes in which the script is Ω.
type reigns struct {
	*collision
	trusted process.ID
}

func newReigns(v seasons.Variant) *reigns {
	r := &reigns{}
	v.Leader = func(seasons.Host, omega.Part) leader.Leader { return r }
	r.collision = newCollision(v, 3)
	return r
}

func (r *reigns) Leader() (process.ID, bool) { return r.trusted, r.trusted != 0 }

// reign lets p stand for a while. The absent process is cut off, and so is each APPEND for which lost is
// true.
func (r *reigns) reign(p, absent process.ID, lost func(m raft.Append) bool) {
	r.trusted, r.losses = p, append(r.losses[:0], func(from, to process.ID, m process.Message) bool {
		a, is := m.(raft.Append)
		return from == absent || to == absent || is && lost(a)
	})
	r.pass(time.Second)
}

// write has the leader append a message.
func (r *reigns) write(payload string) {
	running, _ := r.Host(r.trusted).Actor().(*seasons.Process)
	done := r.monitor.Broadcast(r.trusted, payload, false)
	r.Call(r.trusted, func() { running.TOB().Broadcast([]byte(payload), done) })
	r.pass(time.Millisecond / 2)
}

func everyAppend(raft.Append) bool { return true }
func noAppend(raft.Append) bool    { return false }

// longerButOlder leaves two entries at p1 alone. Then p2 commits one in a later term, and p1 stands again.
func longerButOlder(v seasons.Variant) *sim.Violation {
	r := newReigns(v)
	r.reign(1, 2, everyAppend)
	r.write("x")
	r.write("y")
	r.reign(2, 1, noAppend)
	r.write("z")
	r.pass(time.Second)
	r.reign(1, 2, noAppend)
	return r.end()
}

// figure8 is Fig. 8 among three processes. Both p1 and p2 have an entry of their own at index 1. Then p1
// copies the older one to p3, but no entry of its new term. So p2 can still win, and overwrite it.
func figure8(v seasons.Variant) *sim.Violation {
	r := newReigns(v)
	r.reign(1, 2, everyAppend)
	r.write("x")
	r.reign(2, 1, everyAppend)
	r.write("y")
	r.reign(1, 2, func(m raft.Append) bool {
		return slices.ContainsFunc(m.Entries, func(e raft.Entry) bool { return e.Term == m.Term })
	})
	r.pass(time.Second)
	r.reign(2, 1, noAppend)
	return r.end()
}

// votesTwice restarts p3 between two candidates of term 1.
func votesTwice(v seasons.Variant) *sim.Violation {
	r := newReigns(v)
	r.reign(1, 2, noAppend)
	r.Crash(3)
	r.Start(3)
	r.reign(2, 1, noAppend)
	return r.end()
}

// staleAppend commits two entries at p1 and p3, and tells p3 of no commit. Then p3 gets the first APPEND
// again, and stands.
func staleAppend(v seasons.Variant) *sim.Violation {
	r := newReigns(v)
	var sent []raft.Append
	r.reign(1, 2, func(m raft.Append) bool {
		sent = append(sent, m)
		return m.Commit > 0
	})
	r.write("x")
	r.write("y")
	r.pass(10 * time.Millisecond)
	running, _ := r.Host(3).Actor().(*seasons.Process)
	r.Call(3, func() { running.Receive(1, retransmit.Packet{From: 1, Body: sent[0]}) })
	r.reign(3, 1, noAppend)
	return r.end()
}
