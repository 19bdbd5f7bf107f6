package tables

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"time"

	"paxon/bench/rtt"
)

// Peer is another system. A program of its own runs it: see type program.
type Peer interface {
	// Open opens a cluster that the first member leads.
	Open(ctx context.Context, p Places, t Timing) (Group, error)
	// OpenStore opens a store that fsyncs a change before it acknowledges it.
	OpenStore(ctx context.Context, dir string) (Store, error)
}

// Timing is how often a leader sends heartbeats, and after which silence the others elect a new one.
type Timing struct{ Heartbeat, Election time.Duration }

// Store is a store of three members, for loads.
type Store interface {
	// Fill writes a number of keys, with values of a number of bytes.
	Fill(ctx context.Context, keys, size int) error
	Load(ctx context.Context, l Load) (Speed, error)
	Close() error
}

// Load is a closed loop of clients, each with one operation at a time.
type Load struct {
	Write    bool // Of values; or reads.
	Keys     int  // Out of so many, at random; 1 is contended.
	Clients  int
	Size     int  // Of a value, in bytes.
	Spread   bool // The clients are spread over all members; otherwise they are at the first.
	WarmUp   time.Duration
	Duration time.Duration
	// Workload is one of Workloads, or "" for writes or reads alone. A store runs it by Drive, with all
	// clients at the first member. Distribution is one of Distributions.
	Workload, Distribution string `json:",omitempty"`
	// Test is a test of redis-benchmark, such as incr, instead of the one for Write. Pipeline is how many
	// commands a client sends together, by default one. Only stores for clients of Redis take these two.
	Test     string `json:",omitempty"`
	Pipeline int    `json:",omitempty"`
}

// Speed is the result of a load.
type Speed struct {
	PerSecond float64
	P50, P99  float64 // Milliseconds.
}

// order is what a program is asked for, a line of JSON; it answers each with a reply.
type order struct {
	Do         string     `json:"do"`
	Dir        string     `json:"dir,omitempty"` // It exists, and is empty.
	Between    *between   `json:"between,omitempty"`
	Timing     *Timing    `json:"timing,omitempty"`
	Times      *Times     `json:"times,omitempty"`
	Isolation  *isolation `json:"isolation,omitempty"`
	Keys, Size int        `json:",omitempty"`
	Load       *Load      `json:"load,omitempty"`
}

// between is the part of an order that has the round trips between all processes.
type between struct {
	RoundTrips [][]time.Duration `json:"roundTrips"`
}

// The commands for a program with a peer.
const (
	doLatencies = "latencies"
	doIsolate   = "isolate"
	doOpen      = "open"
	doFill      = "fill"
	doLoad      = "load"
	doWorkload  = "workload" // As doLoad, with a name that earlier programs refuse.
	doClose     = "close"
)

type reply struct {
	Error   string          `json:"error,omitempty"`
	Means   []time.Duration `json:"means,omitempty"`
	Longest time.Duration   `json:"longest,omitempty"`
	Speed   Speed           `json:"speed"`
}

// Serve is the main loop of a program that runs a peer. It carries out commands until there are no more.
func Serve(ctx context.Context, r io.Reader, w io.Writer, p Peer) error {
	orders, answers := json.NewDecoder(r), json.NewEncoder(w)
	s := server{peer: p}
	for {
		var o order
		err := orders.Decode(&o)
		if errors.Is(err, io.EOF) {
			return s.close()
		}
		if err != nil {
			return errors.Join(fmt.Errorf("no order: %w: this program is started by paxon bench --etcd", err),
				s.close())
		}
		a, err := s.carryOut(ctx, o)
		if err != nil {
			a.Error = err.Error()
		}
		if err := answers.Encode(a); err != nil {
			return errors.Join(err, s.close())
		}
	}
}

// server is what orders are about.
type server struct {
	peer  Peer
	store Store // nil if none is open.
}

func (s *server) close() error {
	if s.store == nil {
		return nil
	}
	err := s.store.Close()
	s.store = nil
	return err
}

func (s *server) carryOut(ctx context.Context, o order) (a reply, err error) {
	switch {
	case o.Do == doLatencies && o.Between != nil && o.Timing != nil && o.Times != nil:
		err = s.with(ctx, o, func(g Group) (err error) {
			a.Means, err = g.latencies(ctx, *o.Times)
			return err
		})
		return a, err
	case o.Do == doIsolate && o.Between != nil && o.Timing != nil && o.Isolation != nil:
		err = s.with(ctx, o, func(g Group) (err error) {
			a.Longest, err = g.unavailable(ctx, *o.Isolation)
			return err
		})
		return a, err
	case o.Do == doOpen && s.store == nil:
		store, err := s.peer.OpenStore(ctx, o.Dir)
		if err == nil {
			s.store = store
		}
		return a, err
	case o.Do == doClose:
		return a, s.close()
	case o.Do == doFill && s.store != nil:
		return a, s.store.Fill(ctx, o.Keys, o.Size)
	case (o.Do == doLoad || o.Do == doWorkload) && s.store != nil && o.Load != nil:
		a.Speed, err = s.store.Load(ctx, *o.Load)
		return a, err
	}
	return a, fmt.Errorf("order %q: expected one that this program knows, with all that it needs", o.Do)
}

// with opens a cluster for what is done with it.
func (s *server) with(ctx context.Context, o order, do func(Group) error) error {
	times := o.Between.RoundTrips
	if len(times) == 0 {
		return errors.New("no round trips: expected a row for each process")
	}
	p := Places{Dir: o.Dir, RoundTrip: rtt.Matrix{Times: times}.RoundTrip}
	for i, row := range times {
		if len(row) != len(times) {
			return fmt.Errorf("%d round trips in a row: expected %d", len(row), len(times))
		}
		p.Region = append(p.Region, i)
	}
	g, err := s.peer.Open(ctx, p, *o.Timing)
	if err != nil {
		return err
	}
	return errors.Join(do(g), g.Close())
}

// program is a running program with a peer, which carries out commands.
type program struct {
	command *exec.Cmd
	orders  io.WriteCloser
	answers *bufio.Reader
}

// startProgram starts one.
func startProgram(ctx context.Context, path string) (*program, error) {
	c := exec.CommandContext(ctx, path)
	c.Stderr = os.Stderr
	orders, err := c.StdinPipe()
	if err != nil {
		return nil, err
	}
	answers, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.Start(); err != nil {
		return nil, fmt.Errorf("%w: expected the program of bench/etcd, which go build -C bench/etcd "+
			"-o FILE makes", err)
	}
	return &program{c, orders, bufio.NewReader(answers)}, nil
}

// ask gives an order, and waits until it is carried out.
func (p *program) ask(o order) (a reply, err error) {
	line, err := json.Marshal(o)
	if err != nil {
		return a, err
	}
	if _, err := p.orders.Write(append(line, '\n')); err != nil {
		return a, fmt.Errorf("%s takes no order: %w", p.command.Path, err)
	}
	line, err = p.answers.ReadBytes('\n')
	if err != nil {
		return a, fmt.Errorf("%s does not answer: %w", p.command.Path, err)
	}
	if err := json.Unmarshal(line, &a); err != nil {
		return a, fmt.Errorf("%s answered %.80q: %w", p.command.Path, line, err)
	}
	if a.Error != "" {
		return a, fmt.Errorf("%s: %s", p.command.Path, a.Error)
	}
	return a, nil
}

// close has the program end.
func (p *program) close() error {
	return errors.Join(p.orders.Close(), p.command.Wait())
}

// remoteCluster is one that a program opens for each order. It implements looping.
type remoteCluster struct {
	program *program
	places  Places
	timing  *Timing
}

func (c remoteCluster) ask(o order) (reply, error) {
	o.Dir, o.Timing, o.Between = c.places.Dir, c.timing, &between{c.places.between().Times}
	return c.program.ask(o)
}

func (c remoteCluster) latencies(_ context.Context, t Times) ([]time.Duration, error) {
	a, err := c.ask(order{Do: doLatencies, Times: &t})
	return a.Means, err
}

func (c remoteCluster) unavailable(_ context.Context, i isolation) (time.Duration, error) {
	a, err := c.ask(order{Do: doIsolate, Isolation: &i})
	return a.Longest, err
}
