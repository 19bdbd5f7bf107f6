package caspaxostest

import (
	"time"

	"paxon/caspaxos"
	"paxon/history/keys"
	"paxon/process"
)

// holeScripts are about acceptors that copy what they have missed.
func holeScripts() []script {
	fills := func(p *plan) { p.options.Limits.Fill = time.Second }
	calmly := func(p *plan) {
		calm(p)
		fills(p)
		p.options.Limits.Collect = 10 * Bound // A collection would write tombstones to all acceptors.
	}
	return []script{
		{"an acceptor is down during changes", 3, calmly, func(s *stage) {
			s.missed(func() { s.World.Crash(3) })
		}},
		{"an acceptor is cut off during changes", 3, calmly, func(s *stage) {
			var cut *hold
			s.missed(func() { cut = s.isolate(3) })
			cut.lose()
		}},
		{"a missed state comes after its key was collected", 3, fills, fetchedLate},
		{"a missed state is below a promise", 3, calmly, fetchedBelowAPromise},
		{"a promise keeps a hole open", 3, calmly, func(s *stage) { s.promisedTooMuch().lose() }},
		{"a promise keeps a hole open at an acceptor that does not propose", 3, calmly, func(s *stage) {
			cut := s.promisedTooMuch()
			s.reconfigure(1, proposers(1, 2))
			cut.lose()
		}},
	}
}

// missed makes p3 go away after its first sweep. Then one key is overwritten, one is deleted, and one is new.
func (s *stage) missed(away func()) {
	s.do(1, keys.Set, numbered(0))
	s.do(1, keys.Set, numbered(1))
	s.pass(200 * time.Millisecond)
	away()
	s.do(1, keys.Set, numbered(0))
	s.do(2, keys.Delete, numbered(1))
	s.do(2, keys.Set, numbered(2))
}

// p3 misses the key, and the answer to its Fetch is delayed. The key is deleted and collected. If p3 took the
// answer now, the deleted value would be back.
func fetchedLate(s *stage) {
	cut := s.isolate(3)
	s.do(1, keys.Set)
	cut.lose()
	late := s.holdIf(func(m sent) bool { return m.to == 3 && values(m.body) })
	s.await(Wholeness, func() bool { return len(late.kept) > 0 }, "p3 to ask for what it has missed")
	s.hold(3, everyone, is[caspaxos.Fetch])
	s.do(1, keys.Delete)
	s.awaitCollection()
	s.pass(10 * time.Millisecond)
	late.release()
	s.pass(5 * time.Millisecond)
	s.do(3, keys.Read)
}

// values is for pages with a value.
func values(m process.Message) bool {
	page, ok := m.(caspaxos.Page)
	return ok && len(page.Records) > 0 && len(page.Records[0].Value) > 0
}

// Only p1 accepts its change. p2 and p3 promise p2 a higher round, and its accept is delayed. If p3 copied
// the state of p1, a read would find it at a quorum, and the change of p2 would not descend from it.
func fetchedBelowAPromise(s *stage) {
	s.hold(1, everyone, accepts)
	s.begin(1, keys.Append)
	s.pass(10 * time.Millisecond)
	s.separate(2, 1)
	accept := s.hold(2, 3, accepts)
	second := s.begin(2, keys.Append)
	s.awaitKept(accept, 1)
	s.hold(2, 3, is[caspaxos.Sums])
	s.hold(3, everyone, is[caspaxos.Ask])
	s.pass(200 * time.Millisecond)
	s.beginLook(1)
	s.pass(3 * time.Millisecond)
	accept.release()
	s.pass(5 * time.Millisecond)
	s.heal()
	s.finish(second)
}

// promisedTooMuch cuts p3 off. It promises itself a round and crashes, and p1 changes the key in a lower one.
func (s *stage) promisedTooMuch() (cut *hold) {
	s.do(1, keys.Set)
	s.pass(10 * time.Millisecond)
	cut = s.isolate(3)
	s.begin(3, keys.Set)
	s.pass(10 * time.Millisecond)
	s.restart(3)
	s.do(1, keys.Set)
	return cut
}
