package caspaxos

import (
	"cmp"
	"encoding/binary"
	"slices"

	"paxon/process"
	"paxon/register"
)

// puller copies the registers of other processes to a learner (§2.3.3). It pulls from all processes in
// prepare quorums, and keeps of each register the state with the highest round. It is done once a prepare
// quorum was pulled to the end. In the next epoch it pulls again, but only what has changed since.
type puller struct {
	part    *CASPaxos
	epoch   uint64
	from    []process.ID
	sources map[process.ID]*source
	waiting []process.ID // Processes that wait for a Caught.
}

// source is an acceptor from which the puller copies.
type source struct {
	poll    *poll
	at      Place               // Where the next page begins.
	since   uint64              // All changes up to this moment were pulled.
	began   uint64              // The moment of the first page of the present pull, 0 before it.
	life    process.Incarnation // The incarnation that counts these moments.
	through uint64              // The last epoch in which it was pulled to the end.
}

// first is the place before all keys.
func first() Place { return Place{Whole: true} }

// pull begins to pull in the present configuration if this process is a learner in it.
func (p *CASPaxos) pull() {
	c := &p.standing.Configuration
	if c.learner(p.self) == 0 {
		p.unpull()
		return
	}
	if p.puller == nil {
		p.puller = &puller{part: p, sources: map[process.ID]*source{}}
	}
	u := p.puller
	if u.epoch == c.Epoch {
		return
	}
	u.end()
	u.epoch, u.waiting = c.Epoch, nil
	u.from = without(c.Prepare.Members(), p.self)
	for _, q := range u.from {
		if u.sources[q] == nil {
			u.sources[q] = &source{}
		}
		u.sources[q].at = first()
		u.ask(q)
	}
}

// unpull stops pulling, and forgets how far it was.
func (p *CASPaxos) unpull() {
	if p.puller != nil {
		p.puller.end()
		p.puller = nil
	}
}

// ask asks a process for the next page.
func (u *puller) ask(q process.ID) {
	s := u.sources[q]
	s.poll = ask(u.part.parts.Net, []process.ID{q}, Pull{
		Number: u.part.number(), Epoch: u.epoch, From: s.at, Since: s.since,
	})
}

func (u *puller) end() {
	for _, q := range u.from {
		u.sources[q].poll.end()
		u.sources[q].poll = nil
	}
}

// onPage takes a page for a lister or the filler, or copies what is newer than this process has.
func (p *CASPaxos) onPage(from process.ID, m Page) {
	if p.listing(from, m) || p.filler.onPage(from, m) || p.puller == nil {
		return
	}
	u := p.puller
	s := u.sources[from]
	if s == nil || s.poll == nil || s.poll.message.(Pull).Number != m.Number || !s.poll.answer(from) {
		return
	}
	s.poll = nil
	if s.life != m.Incarnation { // It counts moments from the beginning again.
		begun := s.life != 0
		s.life, s.since, s.began, s.at = m.Incarnation, 0, 0, first()
		if begun {
			u.ask(from)
			return
		}
	}
	if s.began == 0 {
		s.began = m.Changes
	}
	for _, r := range m.Records {
		p.learn(r)
	}
	p.standing.Least = max(p.standing.Least, m.Least) // It is stored before a Caught is sent: see tell.
	s.at = m.Next
	if !s.at.End() {
		u.ask(from)
		return
	}
	s.since, s.began, s.through = s.began, 0, u.epoch
	u.tell()
}

// learn copies a register from another acceptor if it was written in a higher round there.
func (p *CASPaxos) learn(r Record) {
	c := p.table.at(r.Key)
	if !c.written().Less(r.Written) {
		p.table.drop(c)
		return
	}
	op := c.live().op
	if op != nil {
		op.stop()
	}
	now := c.copy()
	now.Written, now.Value, now.Permitted = r.Written, r.Value, false
	p.table.put(c, now, nil)
	c.wake().array = nil // It will be made again, with the new copy.
	c.sleep()
	p.saw(c)
	if op != nil {
		op.restart()
	}
}

// caught reports whether a prepare quorum was pulled to the end in this epoch.
func (u *puller) caught() bool {
	var through []process.ID
	for _, q := range u.from {
		if u.sources[q].through == u.epoch {
			through = append(through, q)
		}
	}
	return u.part.standing.Configuration.Prepare.Enough(through)
}

// onCatch answers with a Caught, once this process has copied a prepare quorum.
func (p *CASPaxos) onCatch(from process.ID, m Catch) (accepted bool) {
	switch {
	case m.Epoch < p.standing.Configuration.Epoch:
		p.parts.Net.Send(from, Stale{p.standing.Configuration})
		return true
	case p.puller == nil || p.puller.epoch != m.Epoch:
		return false
	}
	if !has(p.puller.waiting, from) {
		p.puller.waiting = append(p.puller.waiting, from)
	}
	p.puller.tell()
	return true
}

// tell sends a Caught to the processes that wait for it, if a prepare quorum was copied.
func (u *puller) tell() {
	if !u.caught() {
		return
	}
	p := u.part
	epoch := u.epoch
	waiting := u.waiting
	u.waiting = nil
	if len(waiting) == 0 {
		return
	}
	p.standing.Joined = p.standing.Configuration.learner(p.self)
	p.store(func() { // This is durable after the copies: storage keeps the order.
		for _, q := range waiting {
			p.parts.Net.SSend(q, Caught{epoch})
		}
	})
}

func (u *puller) restarted(q process.ID) {
	if s := u.sources[q]; s != nil {
		s.poll.restarted(q)
	}
}

// lister lists one page of the keys that a prepare quorum holds.
type lister struct {
	number uint64
	poll   *poll
	pages  []Page
	client listClient
}

// listClient gets a page of keys, or hears that there is none because the configuration has changed.
type listClient interface {
	listed(keys []Listed, next Place)
	broken()
}

// Listed is a key that some copies hold. Exists is what the newest copy says. Unsure says that the copies
// do not agree whether the key exists. The newest state may not have been acknowledged, and only a read can
// tell.
type Listed struct {
	Key            string
	At             uint64 // Its position: see Place.
	Exists, Unsure bool
	Bytes          int // Of the longest copy. It is 0 up to 256, or if only earlier builds hold one.
	// Own is the state of the newest copy, if this process holds that state too. Otherwise it is nil. Its
	// value must not be modified.
	Own *State
}

// list lists a page of keys from a place on.
func (p *CASPaxos) list(from Place, most int, by listClient) {
	l := &lister{number: p.number(), client: by}
	p.listers = append(p.listers, l)
	config := &p.standing.Configuration
	l.poll = ask(p.parts.Net, config.Prepare.Members(), Pull{
		Number: l.number, Epoch: config.Epoch, From: from, Bare: true, Most: uint64(most),
	})
}

// listsMost is how many lists may be in flight.
const listsMost = 64

// List lists a page of keys from a place on, in the order of Place. Keys that exist during the whole call
// are listed, perhaps with Unsure. Others may be.
//
// Done gets the keys, and the place where the next page begins; its End is true after the last one. If ok
// is false, nothing was listed: the configuration has changed, too many lists are in flight, or there is no
// stable storage.
func (p *CASPaxos) List(from Place, done func(keys []Listed, next Place, ok bool)) {
	p.ListSome(from, 0, done)
}

// ListSome is List with a page of about most bytes, if that is above 0 and below Limits.Page.
func (p *CASPaxos) ListSome(
	from Place, most int, done func(keys []Listed, next Place, ok bool),
) {
	if p.parts.Cells == nil || len(p.listers) >= listsMost {
		p.parts.Clock.After(p.parts.Limits.Backoff, func() { done(nil, from, false) })
		return
	}
	p.list(from, max(most, 0), listing{from, done})
}

// listing is a client from outside this package.
type listing struct {
	from Place
	done func(keys []Listed, next Place, ok bool)
}

func (l listing) listed(keys []Listed, next Place) { l.done(keys, next, true) }
func (l listing) broken()                          { l.done(nil, l.from, false) }

// End reports whether the place is behind all keys.
func (at Place) End() bool { return at.At >= Positions }

// listing takes a page if it is for a lister, and reports whether it is.
func (p *CASPaxos) listing(from process.ID, m Page) bool {
	i := slices.IndexFunc(p.listers, func(l *lister) bool { return l.number == m.Number })
	if i < 0 {
		return false
	}
	l := p.listers[i]
	if !l.poll.answer(from) {
		return true
	}
	l.pages = append(l.pages, m)
	if config := &p.standing.Configuration; config.Prepare.Enough(l.poll.answered) {
		l.poll.end()
		p.listers = slices.Delete(p.listers, i, i+1)
		own := p.table
		if _, outside := l.client.(listing); !outside { // A scan needs only the keys.
			own = nil
		}
		l.client.listed(l.merge(config.Accept.Enough(l.poll.answered), own))
	}
	return true
}

// merge merges the pages of several acceptors, up to the first place where one of them ends. Accepted says
// whether the acceptors are an accept quorum: then a key that exists at all of them is there for sure.
// Own has the copies of this process, and may be nil.
func (l *lister) merge(accepted bool, own *table) (keys []Listed, next Place) {
	next = l.pages[0].Next
	for _, page := range l.pages[1:] {
		if page.Next.compare(next) < 0 {
			next = page.Next
		}
	}
	type held struct {
		Place
		Record
	}
	var all []held
	for _, page := range l.pages {
		for _, r := range page.Records {
			if at := PlaceOf(r.Key); at.compare(next) <= 0 {
				all = append(all, held{at, r})
			}
		}
	}
	slices.SortFunc(all, func(a, b held) int {
		return cmp.Or(a.compare(b.Place), b.Written.Compare(a.Written))
	})
	for len(all) > 0 {
		newest, n, exist, bytes := all[0], 0, 0, 0
		for ; n < len(all) && all[n].Key == newest.Key; n++ {
			length, _ := binary.Uvarint(all[n].Value)
			if bytes = max(bytes, int(min(length, 1<<30))); all[n].Exists {
				exist++
			}
		}
		if all = all[n:]; newest.Key != configurationKey {
			unsure := exist > 0 && (exist < len(l.pages) || !accepted)
			k := Listed{newest.Key, newest.At, newest.Exists, unsure, bytes, nil}
			if own != nil && k.Exists {
				k.compare(own.find(k.Key), newest.Written)
			}
			keys = append(keys, k)
		}
	}
	return keys, next
}

// compare adds what the cell of this process tells about a key whose newest listed copy has a value. The
// cell may be nil.
func (k *Listed) compare(own *cell, newest register.Round) {
	if own == nil || !own.held {
		return
	}
	switch order := own.written().Compare(newest); {
	case order == 0:
		if s, err := Decode(own.value); err == nil {
			k.Own = &s
		}
	case order > 0 && !exists(own.value):
		k.Unsure = true
	}
}

// unlist ends all listers, because the configuration has changed.
func (p *CASPaxos) unlist() {
	all := p.listers
	p.listers = nil
	for _, l := range all {
		l.poll.end()
		l.client.broken()
	}
}

// compare orders places.
func (at Place) compare(o Place) int {
	switch {
	case at.At != o.At:
		return cmp.Compare(at.At, o.At)
	case at.Whole && o.Whole:
		return 0
	case at.Whole:
		return -1
	case o.Whole:
		return 1
	}
	return cmp.Compare(at.After, o.After)
}

// PlaceOf is the place just behind a key.
func PlaceOf(key string) Place { return Place{At: positionOf(key), After: key} }
