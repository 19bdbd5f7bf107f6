//go:build long || hunt

package project

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/lockstep"
	"paxon/process"
)

// This file has a Raft and a Multi-Paxos as students write them, with a switch for each mistake. They run
// inside the test, because an exam of child processes takes a minute.

// note is any message or record of the two.
type note struct {
	Type                   string
	Term, At, Last, Commit int // Term is also a ballot, and At a slot.
	OK                     bool
	Entries                []item
}

// item is an entry of a log. A no-op has no value.
type item struct {
	Slot, Term int
	Value      string
}

// class runs the processes of one run. Its words are the protocol, mistakes, and numbers such as low=1000.
type class struct {
	on    map[string]bool
	times map[string]int
	notes map[string]note // By their text, which saves the time to parse it.
	all   [6]*student
}

func newClass(words string) *class {
	c := &class{
		on: map[string]bool{}, times: map[string]int{"beat": 50, "low": 150, "batch": 999},
		notes: map[string]note{},
	}
	for word := range strings.FieldsSeq(words) {
		name, number, _ := strings.Cut(word, "=")
		c.on[name] = true
		c.times[name], _ = strconv.Atoi(number)
	}
	return c
}

func (c *class) text(m note) json.RawMessage {
	b := append(append(make([]byte, 0, 64), `{"type":"`...), m.Type...)
	b = append(b, `","n":[`...)
	for _, n := range []int{m.Term, m.At, m.Last, m.Commit} {
		b = append(strconv.AppendInt(b, int64(n), 10), ',')
	}
	for _, e := range m.Entries {
		b = append(strconv.AppendInt(b, int64(e.Slot), 10), ',')
		b = append(append(append(strconv.AppendInt(b, int64(e.Term), 10), `,"`...), e.Value...), `",`...)
	}
	b = append(strconv.AppendBool(b, m.OK), "]}"...)
	m.Entries = slices.Clone(m.Entries)
	c.notes[string(b)] = m
	return b
}

func (c *class) ask(p process.ID, e lockstep.Event) (lockstep.Answer, error) {
	if e.Kind == lockstep.Start {
		s := &student{class: c, id: int(p), n: len(e.Nodes), dice: rand.New(rand.NewPCG(uint64(e.Seed), 0))}
		s.done, s.majority, s.protocol = map[string]bool{}, s.n/2+1, &raft{student: s}
		switch {
		case c.on["paxos"]:
			s.protocol = &paxos{student: s}
		case c.on["slots"]:
			s.protocol = &slots{student: s}
		case c.on["pre-vote"]:
			s.protocol = &preVoter{raft: &raft{student: s}}
		}
		if c.on["majority-of-three"] {
			s.majority = 2
		}
		c.all[p] = s
	}
	s := c.all[p]
	s.answer, s.now = lockstep.Answer{Step: e.Step}, int(e.Now)
	switch e.Kind {
	case lockstep.Start:
		var records []note
		for _, r := range e.Records {
			records = append(records, c.notes[string(r)])
		}
		s.start(records)
		s.wait()
		s.set("beat", c.times["beat"])
	case lockstep.Request:
		s.mine = append(s.mine, item{Value: e.Value})
		s.forward([]item{{Value: e.Value}})
	case lockstep.Stored:
		waiting := s.writes[0]
		s.writes = s.writes[1:]
		for _, f := range waiting {
			f()
		}
	case lockstep.Timer:
		s.ring(e.Name)
	default:
		if m := c.notes[string(e.Body)]; m.Type != "Forward" {
			s.receive(int(e.From), m)
		} else if s.role == leading {
			s.forward(m.Entries)
		}
	}
	return s.answer, nil
}

type protocol interface {
	start(records []note)
	beat()
	campaign()
	offer(values []item)
	receive(from int, m note)
}

const (
	following = iota
	campaigning
	leading
)

// student is what the two protocols share.
type student struct {
	*class
	protocol
	id, n, majority, role, leader int
	now                           int
	dice                          *rand.Rand
	answer                        lockstep.Answer
	writes                        [][]func()
	mine                          []item
	done                          map[string]bool
}

func (s *student) set(name string, after int) {
	s.answer.Timers = append(s.answer.Timers, lockstep.Alarm{Name: name, After: new(float64(after))})
}

func (s *student) wait() { s.set("election", s.times["low"]+s.dice.IntN(s.times["low"]+1)) }

func (s *student) ring(name string) {
	if name == "beat" {
		if s.set(name, s.times[name]); s.role == leading {
			s.beat()
		}
		s.forward(s.mine)
		return
	}
	s.wait()
	if s.on["slots"] {
		s.campaign()
	} else if s.role != leading {
		s.campaign()
		s.role, s.leader = campaigning, 0
	}
}

func (s *student) send(to int, m note) {
	s.answer.Send = append(s.answer.Send, lockstep.Letter{To: process.ID(to), Body: s.text(m)})
}

func (s *student) store(m note) {
	s.writes, s.answer.Store = append(s.writes, nil), append(s.answer.Store, s.text(m))
}

// durable waits for all writes, unless a mistake is on.
func (s *student) durable(mistake string, f func()) {
	if last := len(s.writes) - 1; last >= 0 && !s.on[mistake] {
		s.writes[last] = append(s.writes[last], f)
	} else {
		f()
	}
}

func (s *student) tell(to int, m note, mistake string) { s.durable(mistake, func() { s.send(to, m) }) }

func (s *student) others(do func(p int)) {
	for p := 1; p <= s.n; p++ {
		if p != s.id {
			do(p)
		}
	}
}

func (s *student) forward(values []item) {
	if s.role == leading {
		s.offer(values)
	} else if s.leader != 0 && len(values) > 0 {
		s.send(s.leader, note{Type: "Forward", Entries: values})
	}
}

func (s *student) deliver(v string) {
	if v != "" && (!s.done[v] || s.on["no-dedup"]) {
		s.done[v], s.answer.Deliver = true, append(s.answer.Deliver, v)
		s.mine = slices.DeleteFunc(s.mine, func(e item) bool { return e.Value == v })
	}
}

func has(entries []item, v string) bool {
	return slices.ContainsFunc(entries, func(e item) bool { return e.Value == v })
}

type raft struct {
	*student
	term, voted, commit int
	log                 []item
	votes               []int
	next, match         [6]int
}

func (r *raft) start(records []note) {
	for _, m := range records {
		old := r.log
		r.term, r.voted, r.log = m.Term, m.Last, append(r.log[:min(m.At, len(r.log))], m.Entries...)
		if r.on["replay-keeps-tail"] && len(old) > len(r.log) {
			r.log = old
		}
	}
	if r.on["vote-not-stored"] {
		r.voted = 0
	}
	if r.on["term-not-stored"] {
		r.term, r.voted = r.termAt(len(r.log)), 0
	}
}

func (r *raft) tell(to int, m note, mistake string) {
	r.durable(mistake, func() {
		if r.on["term-stamped-late"] {
			m.Term = r.term
		}
		r.send(to, m)
	})
}

func (r *raft) termAt(n int) int {
	if n == 0 {
		return 0
	}
	return r.log[n-1].Term
}

func (r *raft) save(keep int) {
	added := r.log[min(keep, len(r.log)):]
	r.store(note{Type: "State", Term: r.term, Last: r.voted, At: keep, Entries: added})
}

func (r *raft) offer(values []item) {
	keep, term := len(r.log), r.term
	for _, e := range values {
		if e.Value == "" || !has(r.log[:keep], e.Value) || r.on["no-dedup"] {
			r.log = append(r.log, item{Term: term, Value: e.Value})
		}
	}
	if n := len(r.log); n > keep {
		r.save(keep)
		r.durable("leader-counts-itself-early", func() {
			if r.term == term {
				r.matched(r.id, n)
			}
		})
		r.beat()
	}
}

func (r *raft) beat() { r.others(r.replicate) }

func (r *raft) replicate(p int) {
	at := min(r.next[p], len(r.log))
	r.send(p, note{
		Type: "Append", Term: r.term, At: at, Last: r.termAt(at), Commit: r.commit,
		Entries: r.log[at:min(len(r.log), at+r.times["batch"])],
	})
}

func (r *raft) matched(p, n int) {
	r.match[p] = max(r.match[p], n)
	sorted := r.match
	slices.Sort(sorted[:])
	for i := min(len(r.log), sorted[len(sorted)-r.majority]); i > r.commit; i-- {
		if r.termAt(i) == r.term || r.on["figure-8"] {
			r.apply(i)
		}
	}
}

func (r *raft) apply(n int) {
	for ; r.commit < min(n, len(r.log)); r.commit++ {
		r.deliver(r.log[r.commit].Value)
	}
}

func (r *raft) campaign() {
	n := len(r.log)
	if r.term, r.voted = r.term+1, r.id; r.role != campaigning || !r.on["votes-not-cleared"] {
		r.votes = []int{r.id}
	}
	r.save(n)
	r.others(func(p int) {
		r.tell(p, note{Type: "RequestVote", Term: r.term, At: n, Last: r.termAt(n)}, "vote-before-fsync")
	})
}

func (r *raft) receive(p int, m note) {
	n := len(r.log)
	if m.Term > r.term {
		if r.role != leading || m.Type != "Ack" || !r.on["ack-does-not-depose"] {
			r.role = following
		}
		r.term, r.voted, r.leader = m.Term, 0, 0
		r.save(n)
	}
	switch current := m.Term == r.term; {
	case m.Type == "RequestVote":
		fresh := r.fresh(m)
		if r.on["longest-log"] {
			fresh = m.At >= n
		}
		free := r.voted == 0 || r.voted == p || r.on["votes-twice"] && r.role == following
		ok := current && free && (fresh || r.on["no-log-check"])
		if ok {
			r.voted = p
			r.save(n)
			r.wait()
		}
		r.tell(p, note{Type: "Vote", Term: r.term, OK: ok}, "vote-before-fsync")
	case m.Type == "Vote" && r.role == campaigning && m.OK && (current || r.on["old-votes-count"]):
		r.count(p)
	case m.Type == "Append" && (current || r.on["old-leader-obeyed"]):
		r.follow(p, m)
	case m.Type == "Append":
		r.tell(p, note{Type: "Ack", Term: r.term, At: m.At}, "")
	case m.Type == "Ack" && r.role == leading && (current || r.on["old-acks-count"]):
		r.acknowledged(p, m)
	}
}

func (r *raft) fresh(m note) bool {
	n := len(r.log)
	return m.Last > r.termAt(n) || m.Last == r.termAt(n) && m.At >= n
}

func (r *raft) count(p int) {
	if !slices.Contains(r.votes, p) || r.on["votes-counted-not-named"] {
		r.votes = append(r.votes, p)
	}
	if len(r.votes) < r.majority {
		return
	}
	r.role = leading
	r.others(func(q int) { r.next[q] = len(r.log) })
	if !r.on["match-not-reset"] {
		r.match = [6]int{}
	}
	if r.on["figure-8"] || r.on["no-noop"] {
		r.match[r.id] = len(r.log)
		r.beat()
	} else {
		r.offer([]item{{}})
	}
}

func (r *raft) follow(p int, m note) {
	r.role, r.leader = following, p
	if r.wait(); r.on["heartbeat-clears-vote"] {
		r.voted = 0
	}
	differs := m.At > len(r.log) || r.termAt(m.At) != m.Last && !r.on["no-prev-term"]
	if differs && (len(m.Entries) > 0 || !r.on["heartbeat-unchecked"]) {
		back := min(m.At-1, r.commit)
		if r.on["back-by-one"] {
			back = m.At - 1
		}
		r.tell(p, note{Type: "Ack", Term: r.term, At: back}, "")
		return
	}
	at, end := min(m.At, len(r.log)), m.At+len(m.Entries)
	same := slices.EqualFunc(r.log[at:min(end, len(r.log))], m.Entries, func(a, b item) bool {
		return a.Term == b.Term
	})
	if r.on["always-truncates"] {
		same = slices.Equal(r.log[at:], m.Entries)
	}
	hasty := "ack-before-fsync"
	switch n := len(r.log); {
	case same && !r.on[hasty]:
		hasty = "repeat-acked-at-once"
	case same:
	case r.on["first-entry-compared"] && at < n && r.log[at].Term == m.Entries[0].Term:
		r.log = append(r.log, m.Entries[min(n-at, len(m.Entries)):]...)
		r.save(n)
	default:
		r.log = append(r.log[:at], m.Entries...)
		r.save(m.At)
	}
	if r.apply(min(m.Commit, end)); r.on["commit-without-min"] {
		r.apply(m.Commit)
	}
	r.tell(p, note{Type: "Ack", Term: r.term, OK: true, At: end}, hasty)
}

func (r *raft) acknowledged(p int, m note) {
	n := m.At
	if !m.OK {
		if n < r.next[p] || r.on["eager"] {
			r.next[p] = n
			r.replicate(p)
		}
		return
	}
	if r.on["match-is-own-length"] {
		n = len(r.log)
	}
	more := n < len(r.log) && (n > r.next[p] && r.on["batch"] || r.on["eager"])
	r.next[p] = max(r.next[p], n)
	if r.matched(p, n); more {
		r.replicate(p)
	}
}

// preVoter raises its term only when a majority would vote for it. It ignores candidates for a time-out
// after it has heard a leader.
type preVoter struct {
	*raft
	backers    group // Empty outside a pre-vote.
	loyalUntil int
}

func (r *preVoter) campaign() {
	n := len(r.log)
	r.backers = only(process.ID(r.id))
	r.others(func(p int) { r.send(p, note{Type: "PreVote", Term: r.term + 1, At: n, Last: r.termAt(n)}) })
}

func (r *preVoter) receive(p int, m note) {
	switch loyal := r.role == leading || r.now < r.loyalUntil; {
	case m.Type == "PreVote" && m.Term > r.term && r.fresh(m) && !loyal:
		r.send(p, note{Type: "PreVoted", Term: m.Term, OK: true})
	case m.Type == "PreVote":
		r.send(p, note{Type: "PreVoted", Term: r.term})
	case m.Type == "PreVoted" && m.OK:
		if r.role != campaigning || r.backers == 0 || m.Term != r.term+1 {
			return
		}
		if r.backers |= only(process.ID(p)); r.backers.size() >= r.majority {
			r.backers = 0
			r.raft.campaign()
			r.wait()
		}
	case m.Type == "RequestVote" && loyal, m.Type == "Vote" && r.backers != 0:
	default:
		if r.raft.receive(p, m); m.Type == "Append" && m.Term == r.term {
			r.loyalUntil = r.now + r.times["low"]
		}
	}
}

type paxos struct {
	*student
	promised, ballot, seen, upto, free int
	accepted, best, chosen             map[int]item
	proposed                           []item
	promises                           []int
	acks                               map[int][]int
}

func (x *paxos) start(records []note) {
	x.accepted, x.chosen = map[int]item{}, map[int]item{}
	for _, m := range records {
		if m.Type == "Accept" {
			x.accepted[m.At] = m.Entries[0]
		}
		if m.Type == "Accept" || !x.on["promise-not-stored"] {
			x.promised = max(x.promised, m.Term)
		}
	}
	x.seen = x.promised
}

func (x *paxos) offer(values []item) {
	for _, e := range values {
		if !x.done[e.Value] && !has(x.proposed, e.Value) {
			x.propose(e.Value)
		}
	}
}

func (x *paxos) propose(v string) {
	e := item{x.free, x.ballot, v}
	x.free, x.proposed = x.free+1, append(x.proposed, e)
	x.push(e)
}

func (x *paxos) push(e item) {
	for p := 1; p <= x.n; p++ {
		if !slices.Contains(x.acks[e.Slot], p) {
			x.send(p, note{Type: "Accept", Term: x.ballot, At: e.Slot, Entries: []item{e}})
		}
	}
}

func (x *paxos) beat() {
	x.others(func(p int) { x.send(p, note{Type: "Beat", Term: x.ballot, At: x.upto}) })
	for _, e := range x.proposed {
		if _, is := x.chosen[e.Slot]; !is {
			x.push(e)
		}
	}
}

func (x *paxos) campaign() {
	if x.ballot = (x.seen/10 + 1) * 10; !x.on["ballot-without-id"] {
		x.ballot += x.id
	}
	x.seen, x.promised, x.promises, x.best, x.free = x.ballot, x.ballot, nil, map[int]item{}, x.upto
	x.store(note{Type: "Promise", Term: x.ballot})
	for p := 1; p <= x.n; p++ {
		x.tell(p, note{Type: "Prepare", Term: x.ballot, At: x.upto}, "prepare-before-fsync")
	}
}

// within lists the entries of some slots.
func within(all map[int]item, from, to int) (some []item) {
	for _, slot := range slices.Sorted(maps.Keys(all)) {
		if slot >= from && slot < to {
			some = append(some, all[slot])
		}
	}
	return some
}

func (x *paxos) receive(p int, m note) {
	if x.seen = max(x.seen, m.Term); x.seen > x.ballot {
		x.role = following
	}
	switch current := m.Term == x.ballot; {
	case m.Term < x.promised &&
		(m.Type == "Prepare" || m.Type == "Beat" || m.Type == "Accept" && !x.on["promise-ignored"]):
		x.send(p, note{Type: "Nack", Term: x.promised})
	case m.Type == "Prepare":
		if x.wait(); m.Term > x.promised {
			x.promised = m.Term
			x.store(note{Type: "Promise", Term: m.Term})
		}
		x.tell(p, note{Type: "Promise", Term: m.Term, Entries: within(x.accepted, m.At, 1<<30)}, "")
	case m.Type == "Promise" && x.role == campaigning && (current || x.on["old-promises-count"]):
		x.count(p, m)
	case m.Type == "Accept":
		if !x.on["accept-keeps-old-promise"] {
			x.promised = max(x.promised, m.Term)
		}
		old, is := x.accepted[m.At]
		known := is && old.Value == m.Entries[0].Value && x.on["same-value-keeps-ballot"]
		if old != m.Entries[0] && !known || x.on["stores-repeats"] {
			x.accepted[m.At] = m.Entries[0]
			x.store(m)
		}
		x.tell(p, note{Type: "Accepted", Term: m.Term, At: m.At}, "")
	case m.Type == "Accepted" && x.role == leading && (current || x.on["old-accepteds-count"]):
		n := slices.IndexFunc(x.proposed, func(e item) bool { return e.Slot == m.At })
		if n >= 0 && !slices.Contains(x.acks[m.At], p) {
			x.acks[m.At] = append(x.acks[m.At], p)
		}
		if len(x.acks[m.At]) >= x.majority {
			x.learn(x.proposed[n : n+1])
		}
	case m.Type == "Beat":
		x.leader = p
		if x.wait(); x.on["commit-ignores-ballot"] {
			x.learn(within(x.accepted, x.upto, m.At))
		}
		if x.upto < m.At {
			x.send(p, note{Type: "Missing", At: x.upto})
		}
	case m.Type == "Missing":
		log := maps.Clone(x.chosen)
		if x.on["catch-up-from-accepted"] {
			maps.Copy(log, x.accepted)
		}
		x.send(p, note{Type: "Chosen", Entries: within(log, m.At, x.upto)})
	case m.Type == "Chosen":
		x.learn(m.Entries)
	}
}

func (x *paxos) count(p int, m note) {
	if !slices.Contains(x.promises, p) || x.on["promises-counted-not-named"] {
		x.promises = append(x.promises, p)
	}
	for _, e := range m.Entries {
		old, is := x.best[e.Slot]
		if !is || x.on["adopts-last-report"] || e.Term > old.Term && !x.on["adopts-first-report"] {
			x.best[e.Slot] = e
		}
	}
	if len(x.promises) >= x.majority {
		x.role, x.proposed, x.acks = leading, nil, map[int][]int{}
		for _, e := range within(x.best, x.free, 1<<30) {
			if x.free < e.Slot && x.on["takeover-stops-at-gap"] {
				break
			}
			for x.free <= e.Slot {
				x.propose(x.best[x.free].Value)
			}
		}
	}
}

func (x *paxos) learn(entries []item) {
	for _, e := range entries {
		if _, is := x.chosen[e.Slot]; !is {
			x.chosen[e.Slot] = e
		}
	}
	for e, is := x.chosen[x.upto]; is; e, is = x.chosen[x.upto] {
		x.upto++
		x.deliver(e.Value)
	}
}
