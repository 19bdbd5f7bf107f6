package tabletest

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/zeebo/xxh3"

	"paxon/conformance"
	"paxon/seasons/table"
)

// actors is the number of processes in a Scene.
const actors = 3

// Scene bounds a search. It begins when p1 leads, and all processes have accepted its epoch. Each payload is
// one byte. A process reads each entry as soon as it is decided.
type Scene struct {
	Name string
	// Ring is how many entries a ring holds. Filled is how many all processes have read at the beginning.
	Ring, Filled int
	// Releases makes each process release the entries that it reads.
	Releases bool
	Budget
}

// Budget is what may still happen in a Scene.
type Budget struct {
	// How often each process, from p1 on, may begin an epoch, append an entry, and crash and restart.
	Leads, Appends, Crashes [actors]uint8
}

// Result is the outcome of a search.
type Result struct {
	States int
	Marks  Marks
	// Cut says that the limit has ended the search.
	Cut bool
	// Failure has a shortest schedule. It is nil if all properties hold.
	Failure *conformance.Failure
}

// state is a state of a search, with the step that has led to it.
type state struct {
	world
	left Budget
	path *path
}

type path struct {
	before  *path
	process int
	verb    string
	stores  []Store
	crashes bool
}

func (p *path) String() string {
	var lines []string
	for ; p != nil; p = p.before {
		line := fmt.Sprintf("p%d %s and stores %s", p.process+1, p.verb, describe(p.stores))
		if p.crashes {
			line += ", then crashes"
		}
		lines = append(lines, line)
	}
	slices.Reverse(lines)
	return strings.Join(lines, "; ")
}

type search struct {
	stage
	scene    Scene
	visited  map[xxh3.Uint128][]arrivals
	states   int
	numbers  map[table.State]uint64
	frontier []*state
	// choices are the arrivals of the step under way, each with the number of its alternatives.
	choices [][2]int
	chosen  int
	stepped world
	key     []byte
}

// Search visits all states of a scene, breadth first. It stops after limit states, unless that is 0.
func Search(change Change, scene Scene, limit int) Result {
	s := &search{scene: scene, visited: map[xxh3.Uint128][]arrivals{}, numbers: map[table.State]uint64{}}
	s.stage = stage{
		size: scene.Ring * (table.Header + 1), change: change, arrive: s.choose,
		tear: func(w Store) Store {
			return Store{Offset: w.Offset, Bytes: strings.Repeat("\xff", len(w.Bytes))}
		},
	}
	s.prologue()
	s.visit(scene.Budget, path{})
	for len(s.frontier) > 0 && s.failure == nil && (limit == 0 || s.states < limit) {
		from := s.frontier[0]
		s.frontier[0], s.frontier = nil, s.frontier[1:]
		for p := range actors {
			s.expand(from, p)
		}
	}
	return Result{s.states, s.marks, len(s.frontier) > 0 && s.failure == nil, s.failure}
}

func poll(l *table.Log) { l.Poll() }

func (s *search) prologue() {
	s.open(actors)
	settle := func(call func(l *table.Log)) {
		s.commit(0, s.step(0, call))
		for i := range 4 * actors {
			s.flush((i + actors - 1) % actors)
			s.flush(0)
			s.finish(i%actors, s.step(i%actors, poll), s.scene.Releases)
		}
	}
	settle((*table.Log).Lead)
	for i := range s.scene.Filled {
		settle(s.appending([]byte{'0' + byte(i)}))
	}
	s.marks = Marks{}
}

// expand tries all steps of a process.
func (s *search) expand(from *state, p int) {
	s.try(from, from.left, p, "polls", poll)
	if left := from.left; left.Leads[p] > 0 && from.logs[p].Leader() != s.all[p] {
		left.Leads[p]--
		s.try(from, left, p, "leads", (*table.Log).Lead)
	}
	if left := from.left; left.Appends[p] > 0 && from.logs[p].Leads() {
		left.Appends[p]--
		s.try(from, left, p, "appends", s.appending([]byte{'a' + byte(8*p) + left.Appends[p]}))
	}
}

// try makes a call with all arrivals, and with a crash after each of its stores.
func (s *search) try(from *state, left Budget, p int, verb string, call func(l *table.Log)) {
	for more := true; more && s.failure == nil; more = s.nextChoices() {
		s.copyFrom(&from.world)
		s.chosen = 0
		stores := s.step(p, call)
		if len(stores) == 0 && s.logs[p].State() == from.logs[p].State() && s.logs[p].Err() == nil {
			continue // Only stores have arrived, which they can do later as well.
		}
		s.stepped.copyFrom(&s.world)
		s.finish(p, stores, s.scene.Releases)
		s.visit(left, path{from.path, p, verb, stores, false})
		for kept := 0; kept <= len(stores) && left.Crashes[p] > 0 && s.failure == nil; kept++ {
			after := left
			after.Crashes[p]--
			s.copyFrom(&s.stepped)
			s.crash(p, stores[:kept])
			s.visit(after, path{from.path, p, verb, stores[:kept], true})
		}
	}
}

// choose repeats the choices of the last try, and then takes the first alternative.
func (s *search) choose(_, _, n int) int {
	if s.chosen == len(s.choices) {
		s.choices = append(s.choices, [2]int{0, n})
	}
	s.chosen++
	return s.choices[s.chosen-1][0]
}

// nextChoices counts the choices up like an odometer. It is false after the last combination.
func (s *search) nextChoices() bool {
	for ; len(s.choices) > 0; s.choices = s.choices[:len(s.choices)-1] {
		if last := &s.choices[len(s.choices)-1]; last[0]+1 < last[1] {
			last[0]++
			return true
		}
	}
	return false
}

// arrivals is how many stores each view has.
type arrivals [actors * actors]uint8

// covers reports whether a state can become another one by arrivals alone.
func (a arrivals) covers(other arrivals) bool {
	for i := range a {
		if a[i] > other[i] {
			return false
		}
	}
	return true
}

// visit adds the present world to the frontier, unless a visited one covers it.
func (s *search) visit(left Budget, by path) {
	var now arrivals
	for i := range now {
		now[i] = uint8(s.views[i].arrived)
	}
	hash := xxh3.Hash128(s.fingerprint(left))
	covers := func(a arrivals) bool { return a.covers(now) }
	if s.failure == nil && slices.ContainsFunc(s.visited[hash], covers) {
		return
	}
	s.visited[hash] = append(s.visited[hash], now)
	s.states++
	next := &state{left: left}
	if by.verb != "" {
		next.path = new(by)
	}
	if s.failure != nil {
		s.failure.Layer, s.failure.Tried = conformance.Exhaustive, s.states
		s.failure.Replay = fmt.Sprintf("scene %s: %v", s.scene.Name, next.path)
	}
	next.copyFrom(&s.world)
	s.frontier = append(s.frontier, next)
}

// fingerprint has all of the present state but its arrivals.
func (s *search) fingerprint(left Budget) []byte {
	b := append(append(append(s.key[:0], left.Leads[:]...), left.Appends[:]...), left.Crashes[:]...)
	for i := range s.logs {
		number, known := s.numbers[s.logs[i].State()]
		if !known {
			number = uint64(len(s.numbers))
			s.numbers[s.logs[i].State()] = number
		}
		b = binary.AppendUvarint(b, number)
	}
	// All numbers of a scene fit into a byte.
	for _, stores := range s.stored {
		b = append(b, byte(len(stores)))
		for _, store := range stores {
			b = append(b, byte(store.Counter), byte(store.Value), byte(store.Offset), byte(len(store.Bytes)))
			b = append(b, store.Bytes...)
		}
	}
	for _, list := range [][]entry{s.appended, s.read} {
		b = append(b, byte(len(list)))
		for _, e := range list {
			b = append(append(b, byte(e.at)), e.payload...)
		}
	}
	s.key = b
	return b
}
