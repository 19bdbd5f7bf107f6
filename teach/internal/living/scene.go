package living

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
)

// Log is the living log in both protocols. Only one goroutine at a time may use it.
type Log struct{ multi, raft *cluster }

// New is a log whose first slots are chosen.
func New() *Log { return &Log{newCluster(multiPaxos()), newCluster(raftProtocol())} }

// mostAtOnce bounds the work of one Pass.
const mostAtOnce = time.Minute

// Pass lets some time pass, but at most a minute.
func (l *Log) Pass(d time.Duration) {
	d = max(0, min(d, mostAtOnce))
	l.multi.pass(d)
	l.raft.pass(d)
}

// Tap crashes a server, from 1, or restarts it. Another number does nothing.
func (l *Log) Tap(server int) {
	if 1 <= server && server <= servers {
		l.multi.tap(process.ID(server))
		l.raft.tap(process.ID(server))
	}
}

// Scene is the present moment in Raft, or else in Multi-Paxos.
func (l *Log) Scene(inRaft bool) Scene {
	if inRaft {
		return l.raft.scene()
	}
	return l.multi.scene()
}

// Scene is what the page draws.
type Scene struct {
	Words    Words    `json:"words"`
	Sentence string   `json:"sentence"`
	Servers  []Server `json:"servers"`
	Flights  []Flight `json:"flights,omitempty"`
	Leader   int      `json:"leader"` // That of the highest ballot, 0 for none.
	Last     uint64   `json:"last"`   // The highest slot that a server has decided.
	Delay    int64    `json:"delay"`  // Of a message, in milliseconds.
}

// Server is one of the five. A crashed one shows its disk.
type Server struct {
	Name   string `json:"name"`
	Role   string `json:"role"`
	Ballot uint64 `json:"ballot"`
	Down   bool   `json:"down,omitempty"`
	Stands bool   `json:"stands,omitempty"` // It leads, or wants to.
	// Silence is the part of its time-out for the leader that has passed. It is 0 while heartbeats come.
	Silence float64 `json:"silence,omitempty"`
	Last    uint64  `json:"last"` // The highest slot that it has decided.
	Cells   []Cell  `json:"cells,omitempty"`

	open uint64 // How many of the cells are not decided.
}

// Cell is a slot in the log of a server.
type Cell struct {
	Slot    uint64 `json:"slot"`
	Value   string `json:"value"`
	Ballot  uint64 `json:"ballot"`
	Decided bool   `json:"decided,omitempty"`
}

// Flight is a message on its way. The client has the number 0.
type Flight struct {
	Key   int     `json:"key"`
	From  int     `json:"from"`
	To    int     `json:"to"`
	Kind  string  `json:"kind"`
	Text  string  `json:"text"`
	Value string  `json:"value,omitempty"`
	Way   float64 `json:"way"` // The part of its way that lies behind it.
}

const leader = "leader"

// shown is how many decided slots a scene has.
const shown = kept / 2

func (c *cluster) scene() Scene {
	s := Scene{Words: c.Words, Delay: delay.Milliseconds()}
	s.Last = uint64(c.snapshot.Next()) + uint64(len(c.chosen)) - 1
	for _, p := range c.world.All() {
		server := c.server(p, register.Instance(max(s.Last, shown)-shown+1))
		if server.Role == leader && (s.Leader == 0 || s.Servers[s.Leader-1].Ballot < server.Ballot) {
			s.Leader = int(p)
		}
		s.Servers = append(s.Servers, server)
	}
	for _, f := range c.flights {
		way := float64(c.now-f.sent) / float64(delay)
		s.Flights = append(s.Flights, Flight{f.key, int(f.from), int(f.to), f.kind, f.text, f.value, way})
	}
	s.Sentence = c.sentence(s)
	return s
}

func (c *cluster) server(p process.ID, from register.Instance) Server {
	h, stand := c.world.Host(p), c.stands[p-1]
	ballot, copies := stored(h)
	s := Server{Name: p.String(), Role: c.follower, Ballot: max(ballot, stand.ballot), Down: !h.Up()}
	lost := c.keepsOffice && !stand.won && stand.ballot == c.office.ballot // Another has won its term.
	s.Stands = stand.ballot > 0 && stand.ballot >= ballot && !lost && (c.keepsOffice || c.trusted(p) == p)
	switch {
	case s.Down:
		s.Role = "crashed"
	case s.Stands && stand.won:
		s.Role = leader
	case s.Stands:
		s.Role = c.candidate
	}
	if q := c.trusted(p); q != 0 && q != p && c.heard[p-1][q-1] > 0 {
		s.Silence = max(0, min(1, float64(c.now-c.heard[p-1][q-1])/float64(timeout)))
	}
	h.History.Stored(from, func(l register.Instance, batch register.Value) bool {
		s.Cells = append(s.Cells, Cell{uint64(l), letters(batch), c.chosen[l-c.snapshot.Next()].ballot, true})
		return true
	})
	_, next := h.History.Bounds()
	s.Last, ballot = uint64(next)-1, 1
	for l := max(from, next); l <= c.snapshot.Next()+register.Instance(len(c.chosen)+shown); l++ {
		// Raft has dropped an entry whose term is below that of the entry before.
		if accepted := copies[l]; accepted.Written.Number >= ballot {
			ballot, s.open = accepted.Written.Number, s.open+1
			s.Cells = append(s.Cells, Cell{uint64(l), letters(accepted.Value), ballot, false})
		}
	}
	return s
}

// sentence says the most important thing about a scene.
func (c *cluster) sentence(s Scene) string {
	var first Server      // Of those that stand.
	var missed process.ID // A crashed server that another still trusts.
	up, more := 0, ""
	for n, server := range s.Servers {
		if server.Stands && server.Ballot > first.Ballot {
			first = server
		}
		if !server.Down {
			up++
		}
		if q := c.trusted(process.ID(n + 1)); q != 0 && s.Servers[q-1].Down {
			missed = q
		}
		if !server.Down && server.Last+server.open+1 < s.Last {
			more = fmt.Sprintf(" %s catches up.", server.Name)
		}
	}
	switch {
	case up < process.Majority(servers):
		return fmt.Sprintf("%d servers have crashed. The log waits for a %s.", servers-up, c.quorum)
	case first.Role == leader:
		return fmt.Sprintf("%s leads in %s %d.%s", first.Name, c.Ballot, first.Ballot, more)
	case first.Stands:
		return fmt.Sprintf("%s begins %s %d, and asks for %s.", first.Name, c.Ballot, first.Ballot, c.asksFor)
	case missed != 0:
		return fmt.Sprintf("%v has crashed. The others wait for its heartbeat.", missed)
	}
	return "No server leads. An election is about to begin."
}
