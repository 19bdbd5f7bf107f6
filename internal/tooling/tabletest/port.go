package tabletest

import "paxon/process"

// port implements process.Rows for one process of a stage. It collects the stores of a step.
type port struct {
	*stage
	self int
}

func (p port) Self() process.ID  { return p.all[p.self] }
func (p port) All() []process.ID { return p.all }
func (p port) Size() int         { return p.size }

func (p port) Store(counter int, v uint64) {
	p.stores = append(p.stores, Store{Counter: counter, Value: v})
}

func (p port) Write(offset int, b []byte) {
	p.stores = append(p.stores, Store{Offset: offset, Bytes: string(b)})
}

func (p port) Load(owner process.ID, counter int) uint64 {
	return p.look(owner, func(s Store) bool { return s.Sets(counter) }).counters[counter]
}

func (p port) Read(owner process.ID, offset int, b []byte) {
	overlaps := func(s Store) bool {
		return s.Bytes != "" && s.Offset < offset+len(b) && offset < s.Offset+len(s.Bytes)
	}
	copy(b, p.look(owner, overlaps).area[offset:])
}

// look lets some stores arrive before a load. It stops right behind one that the load can tell, because all
// later ones can still arrive before the next load.
func (p port) look(owner process.ID, matters func(s Store) bool) *view {
	v := p.view(p.self, int(owner)-1)
	if owner == p.Self() {
		return v
	}
	if len(p.stores) > 0 {
		panic("tabletest: a step loads from another row after a store: expected all such loads first")
	}
	stored := p.stored[owner-1]
	p.stops = append(p.stops[:0], v.arrived)
	for i := v.arrived; i < len(stored); i++ {
		if matters(stored[i]) {
			p.stops = append(p.stops, i+1)
		}
	}
	if len(p.stops) > 1 {
		v.land(stored[:p.stops[p.arrive(p.self, int(owner)-1, len(p.stops))]])
	}
	return v
}

// socket is the rows that a log keeps. Each step plugs new ones in.
type socket struct{ process.Rows }
