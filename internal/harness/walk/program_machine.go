package walk

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/node"
	"paxon/register"
	"paxon/tob"
)

// list is a machine that keeps the values of its commands. The result of a command is the new length.
type list struct {
	values []string
	size   int // Of an image, at least.
	// flaw is TooOld, Broken or 0. The first call of such a machine takes flawTime.
	flaw    int
	called  bool
	opening atomic.Bool                   // A Restore within Open takes restoreTime: no Read waits for it.
	gate    atomic.Pointer[chan struct{}] // Apply waits for it, unless it is nil.
	// closed ends all waits. Close would wait for the machine's lock, and virtual time would stand still.
	closed context.Context
	given  *numbers // It gets a token for each value, unless it is nil.
}

// flawTime is long enough for a promotion, and restoreTime for an edit.
const flawTime, restoreTime = 5 * time.Second, 2 * time.Second

var errBroken = errors.New("the machine is broken")

// block makes Apply wait until the result is called.
func (l *list) block() (release func()) {
	gate := make(chan struct{})
	l.gate.Store(&gate)
	return func() { close(gate) }
}

// suffer is the flaw of a call.
func (l *list) suffer() error {
	if l.flaw != 0 && !l.called {
		l.called = true
		_ = wait.For(l.closed, flawTime)
	}
	if l.flaw == Broken {
		return errBroken
	}
	return nil
}

func (l *list) Apply(c machine.Command) []byte {
	if err := l.suffer(); err != nil {
		panic(err)
	}
	if gate := l.gate.Load(); gate != nil {
		<-*gate
	}
	if c.Term != 0 {
		return nil
	}
	l.values = append(l.values, valueOf(c.Bytes))
	if l.given != nil {
		l.given.see("token", c.Floor+uint64(len(l.values)))
	}
	return strconv.AppendInt(nil, int64(len(l.values)), 10)
}

func (l *list) Snapshot() (machine.Image, error) {
	values := l.values
	return func(w io.Writer) error {
		_, err := fmt.Fprintf(w, "%-*s", l.size, strings.Join(values, " "))
		return err
	}, nil
}

func (l *list) Restore(r io.Reader) error {
	if l.opening.Load() {
		time.Sleep(restoreTime)
	}
	text, err := io.ReadAll(r)
	l.values = strings.Fields(string(text))
	return cmp.Or(l.suffer(), err)
}

// replicated is the configuration of a machine or a store. An image takes seconds, so that commands can
// overtake it.
func (s Setting) replicated(c node.Config) machine.Config {
	m := machine.Config{Node: c, ImageRate: int64(s.scaled(floodBytes / 2))}
	if s.Bursts && s.Subject == Store { // Its state has the bytes of a burst.
		m.ImageRate = burstBytes / 2
	}
	if c.RetainBytes > 0 {
		m.ImageBytes = c.AbsentBytes
	}
	return m
}

func stateful(s machine.Status, err error) bool { return err == nil && !s.NeedsImage && s.Applied > 0 }

// machines is the subject Machine.
type machines struct {
	operator *operator
	backups  int
}

type replica struct {
	*machines
	*machine.Replica[machine.Machine]
	list   *list
	hasten func() // Ends list.closed.
	lead   sync.WaitGroup
}

// config is replicated. A tended cluster rises to version 2 once its founders are up.
func (m *machines) config(c node.Config) machine.Config {
	o, config := m.operator, m.operator.replicated(c)
	if o.Tended {
		config.FirstVersion, config.Version = 1, 2
	}
	if o.hosts[c.Process].joiner == TooOld {
		config.Version = 1
	}
	if o.Slow {
		config.ImageRate = int64(o.scaled(floodBytes)) / int64(longWait/time.Second)
	}
	return config
}

func (m *machines) open(c node.Config) (_ program, err error) {
	o, r := m.operator, &replica{machines: m, list: &list{size: m.operator.scaled(floodBytes)}}
	if h := o.hosts[c.Process]; h.unable() {
		r.list.flaw = h.joiner
	}
	r.list.given = &o.numbers
	r.list.opening.Store(o.Tended)
	defer r.list.opening.Store(false)
	r.list.closed, r.hasten = context.WithCancel(context.Background())
	state := machine.Machine(r.list)
	if o.Durable {
		state = &database{list: r.list, files: c.Storage.FS}
	}
	if r.Replica, err = machine.Open(m.config(c), state); err != nil {
		return nil, err
	}
	if o.Tended {
		job := o.jobs.job(c.Process, &o.numbers)
		r.lead.Go(func() { _ = r.Lead(context.Background(), job) }) // It ends with the replica.
	}
	return r, nil
}

func (r *replica) Close() error {
	r.hasten()
	defer r.lead.Wait()
	return r.Replica.Close()
}

func (m *machines) restore(_ context.Context, c node.Config, b *saved) error {
	return machine.Begin(m.config(c), b.reader())
}

func (m *machines) salvage(ctx context.Context, s *node.Survivor) (*saved, error) {
	version := m.config(node.Config{Process: s.Identity.Process}).Version
	return m.save(func(w io.Writer) error { return machine.SalvageBackup(ctx, s, version, &list{}, w) })
}

// save keeps the backup that a function writes.
func (m *machines) save(write func(io.Writer) error) (*saved, error) {
	m.backups++
	s := &saved{cluster: clusterName + strconv.Itoa(m.backups)}
	if err := write(&s.file); err != nil {
		return nil, err
	}
	var state list
	_, err := image.Read(s.reader(), func(_ string, _ register.Instance, _ []byte, body io.Reader) error {
		return state.Restore(body)
	})
	s.content = listed(state.values)
	return s, err
}

func (r *replica) write(ctx context.Context, payload []byte) (tob.Position, error) {
	result, err := r.Do(ctx, payload)
	if err != nil {
		return tob.Position{}, err
	}
	length, err := strconv.Atoi(string(result.Value))
	return tob.Position{Instance: register.Instance(length)}, err
}

func (r *replica) read(ctx context.Context) (v view, err error) {
	err = r.Read(ctx, func(machine.Machine) { v = listed(r.list.values) })
	return v, err
}

func (r *replica) backup(ctx context.Context) (*saved, error) {
	return r.save(func(w io.Writer) error {
		_, err := r.Backup(ctx, w)
		return err
	})
}

// staleBackup asks no quorum.
func (r *replica) staleBackup(ctx context.Context) (*saved, error) {
	return r.backup(machine.AllowStale(ctx))
}

func (r *replica) truncate(ctx context.Context) error {
	_, err := r.Truncate(ctx)
	return err
}

func (r *replica) hasState(ctx context.Context) bool { return stateful(r.Status(ctx)) }
