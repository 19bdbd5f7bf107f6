package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/client"
	reports "paxon/internal/report"
	"paxon/internal/wait"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

const (
	tick       = 20 * time.Millisecond // Between two looks at the progress of a run.
	statusTime = 2 * time.Second       // Maximum time for the status of a stalled process.
)

// Config configures a run.
type Config struct {
	Processes int
	Roles     *seasons.Roles // Those of the variant: clients broadcast, and learners are checked.
	Recovers  bool           // A process that has crashed starts again.
	Crashes   []Crash        // As PlanCrashes leaves them; Input.Size must be known for them.
	Keys      *Keys          // Those of a Byzantine variant, else nil.
	Liars     []process.ID   // Start makes them equivocate. They get no lines, and are not checked.
	Input     *Input
	Out       string // An existing directory for the sequences.
	Window    Window
	// Survives reports whether these processes may crash before one of them is ready again. If not, the last
	// crash waits. Nil is for always.
	Survives func(crashed []process.ID) bool
	// RestartAfter is the time until a process that has crashed starts again.
	RestartAfter time.Duration
	// Stall is the maximum time without any delivery while lines are not delivered yet.
	Stall time.Duration
	// Start starts a process, for the first time or again, and returns once its API answers.
	Start func(ctx context.Context, id process.ID) (Machine, error)
	// Progress is called from time to time. It may be nil.
	Progress func(Progress)
}

// Progress is the progress of a run.
type Progress struct {
	Read, Size int64  // Bytes of the input; Size is −1 if unknown.
	Delivered  uint64 // Lines, at the process that has delivered the fewest.
}

type run struct {
	Config
	input     <-chan inputBatch
	group     *errgroup.Group
	members   []*member
	sessions  []*session
	followers []*follower
	begun     time.Time

	broadcast atomic.Uint64 // Lines.
	complete  atomic.Bool   // There are no more.
	read      atomic.Int64  // Bytes of the input.
	due       []Crash       // Not done yet.
	crashed   []process.ID  // Since all were ready.
	share     [][]byte      // Memory for deal.
}

// Run broadcasts all lines of the input, waits until every live process has delivered them, and checks the
// deliveries. It writes the sequences only if there is no violation. The error has a type of this package
// or of package client, or is the cause of ctx.
func Run(ctx context.Context, config Config) (Report, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	r := &run{Config: config, due: config.Crashes, input: config.Input.batches(ctx)}
	first, err := r.next(ctx)
	if errors.Is(err, io.EOF) {
		return Report{}, emptyError()
	}
	if err != nil {
		return Report{}, err
	}
	defer r.close()
	if err := r.startAll(ctx, fail); err != nil {
		return Report{}, err
	}
	r.awaitFounding(ctx)
	if len(r.Liars) > 0 {
		promoting, cancel := r.patiently(ctx)
		defer cancel()
		if err := r.promote(promoting); err != nil {
			return Report{}, cmp.Or(context.Cause(promoting), err)
		}
	}
	r.awaitReady(ctx, statusTime)
	if err := r.prepare(ctx); err != nil {
		return Report{}, err
	}
	if err := r.work(ctx, first); err != nil {
		return Report{}, err
	}
	if err := r.check(ctx); err != nil {
		return Report{}, err
	}
	if r.Keys == nil {
		return r.report(), nil
	}
	exposing, cancel := r.patiently(ctx)
	defer cancel()
	evidence, err := r.expose(exposing)
	if err != nil {
		return Report{}, cmp.Or(context.Cause(exposing), err)
	}
	report := r.report()
	report.Evidence = evidence
	return report, nil
}

// close kills all processes and removes incomplete files.
func (r *run) close() {
	for _, f := range r.followers {
		f.discard()
	}
	var group sync.WaitGroup
	for _, m := range r.members {
		group.Go(func() { m.kill(true) })
	}
	group.Wait()
}

func (r *run) startAll(ctx context.Context, fail context.CancelCauseFunc) error {
	group, started := errgroup.WithContext(ctx)
	for i := range r.Processes {
		m := &member{
			id: process.ID(i + 1), start: r.Start, died: fail, changed: make(chan struct{}),
		}
		r.members = append(r.members, m)
		group.Go(func() error { return m.run(started) })
	}
	return errors.Join(group.Wait(), context.Cause(ctx))
}

// awaitFounding keeps all crashes behind the founding. A crash-stop process that is killed before it would
// keep the others waiting for good.
func (r *run) awaitFounding(ctx context.Context) {
	founded := func(s client.Status) bool { return !strings.Contains(s.Problem, reports.Founding) }
	r.await(ctx, r.Stall, founded)
}

// awaitReady waits until the correct processes can serve, so that no latency has the first election in it.
func (r *run) awaitReady(ctx context.Context, most time.Duration) {
	r.await(ctx, most, func(s client.Status) bool { return s.Ready || s.Problem == "" })
}

// await waits until each correct process has had a wanted status. If that takes long, the run goes on all the
// same, and reports a stall or an error by itself.
func (r *run) await(ctx context.Context, most time.Duration, wanted func(client.Status) bool) {
	ctx, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	all, _ := split(r.Processes, nil)
	for _, id := range r.correct(all) {
		for {
			c, err := r.members[id-1].up(ctx)
			if err != nil {
				return
			}
			if s, err := c.Status(ctx); err != nil || wanted(s) {
				break
			}
			if wait.For(ctx, time.Millisecond) != nil {
				return
			}
		}
	}
}

// prepare creates the clients, a session for each, and a follower for each learner. No line of this run is
// delivered before the instance in which the oldest client was created.
func (r *run) prepare(ctx context.Context) error {
	r.begun = time.Now()
	var names []tob.Client
	var from tob.Position
	clocks := map[tob.Client]*times{}
	all, _ := split(r.Processes, nil)
	var trusted []*member
	for _, id := range r.correct(all) {
		trusted = append(trusted, r.members[id-1])
	}
	for _, id := range r.correct(r.Roles.ClientsOf(all)) {
		c, err := r.members[id-1].up(ctx)
		if err != nil {
			return err
		}
		name, err := c.NewClient(ctx)
		if err != nil {
			return err
		}
		if at := (tob.Position{Instance: max(name.Born, 1)}); from.Instance == 0 || at.Less(from) {
			from = at
		}
		if r.Keys != nil {
			name = r.Keys.Adopt(name)
		}
		names, clocks[name] = append(names, name), &times{begun: r.begun}
		s := newSession(name, trusted, slices.Index(trusted, r.members[id-1]), r.Window, clocks[name])
		s.keys, r.sessions = r.Keys, append(r.sessions, s)
	}
	for _, id := range r.correct(r.Roles.LearnersOf(all)) {
		f, err := newFollower(r.members[id-1], newLedger(id, names), r.Out, clocks)
		if err != nil {
			return err
		}
		f.next = from
		r.followers = append(r.followers, f)
	}
	return nil
}

// work broadcasts all lines, and returns once all processes have delivered them.
func (r *run) work(ctx context.Context, first []inputLine) error {
	group, ctx := errgroup.WithContext(ctx)
	r.group = group
	reading, enough := context.WithCancel(ctx)
	defer enough()
	for _, s := range r.sessions {
		group.Go(func() error { return s.run(ctx) })
	}
	for _, f := range r.followers {
		group.Go(func() error { return f.run(reading) })
	}
	group.Go(func() error { return r.feed(ctx, first) })
	group.Go(func() error {
		defer enough()
		return r.watch(ctx)
	})
	return group.Wait()
}

// watch returns once all live processes have delivered all lines. The error is a *stallError or the cause
// of ctx.
func (r *run) watch(ctx context.Context) error {
	var before uint64
	moved := time.Now()
	for {
		if err := wait.For(ctx, tick); err != nil {
			return err
		}
		complete := r.complete.Load()
		given, sum, least := r.broadcast.Load(), uint64(0), ^uint64(0)
		for _, f := range r.followers {
			n := f.delivered.Load()
			sum += n
			if _, gone, _ := f.member.state(); !gone {
				least = min(least, n)
			}
		}
		if r.Progress != nil {
			r.Progress(Progress{r.read.Load(), r.Input.Size(), least})
		}
		switch {
		case complete && least == given:
			return nil
		case sum != before || least == given:
			before, moved = sum, time.Now()
		case time.Since(moved) > r.Stall:
			return r.stalled(given)
		}
	}
}

// stalled asks the processes for their status. It has a context of its own, because that of the run may
// have ended.
func (r *run) stalled(lines uint64) error {
	ctx, cancel := context.WithTimeout(context.Background(), statusTime)
	defer cancel()
	stall := &stallError{After: r.Stall, Lines: lines}
	delivered := map[process.ID]uint64{}
	for _, f := range r.followers {
		delivered[f.member.id] = f.delivered.Load()
	}
	for _, m := range r.members {
		text := "down"
		if c, _, _ := m.state(); c != nil {
			text = describe(ctx, c)
		}
		stall.State = append(stall.State,
			fmt.Sprintf("%v: %d lines delivered; %s", m.id, delivered[m.id], text))
	}
	return stall
}

func describe(ctx context.Context, c *client.Client) string {
	s, err := c.Status(ctx)
	if err != nil {
		return err.Error()
	}
	return string(s.Raw)
}

// check compares the sequences (CR1, CR2), and gives the files their names.
func (r *run) check(ctx context.Context) error {
	var whole *follower // Of a live process.
	for _, f := range r.followers {
		if _, f.gone, _ = f.member.state(); !f.gone && whole == nil {
			whole = f
		}
	}
	for _, f := range r.followers {
		var err error
		if f.gone {
			err = f.checkBeginning(whole)
		} else {
			err = r.checkWhole(ctx, f, whole)
		}
		if err != nil {
			return err
		}
	}
	for _, f := range r.followers {
		if err := f.keep(); err != nil {
			return err
		}
	}
	return nil
}

// checkWhole reads once more, in case a line is delivered twice, and compares the sequence.
func (r *run) checkWhole(ctx context.Context, f, whole *follower) error {
	c, err := f.member.up(ctx)
	if err != nil {
		return err
	}
	if err := f.read(ctx, c, false); err != nil {
		return err
	}
	for _, s := range r.sessions {
		if err := f.ledger.check(s.name, s.given); err != nil {
			return err
		}
	}
	if err := errors.Join(f.flush(), whole.flush()); err != nil {
		return err
	}
	if f.sum() != whole.sum() {
		return &contentError{
			f.member.id, "a sequence with SHA-256", f.sum(),
			fmt.Sprintf("%s as %v", whole.sum(), whole.member.id),
		}
	}
	return nil
}

// checkBeginning compares the sequence of a process that is left dead with the same number of bytes of a
// live one.
func (f *follower) checkBeginning(whole *follower) error {
	if err := errors.Join(f.flush(), whole.flush()); err != nil {
		return err
	}
	sum, err := sumOf(whole.file, f.bytes)
	if err != nil {
		return err
	}
	if f.sum() != sum {
		return &contentError{
			f.member.id, "before it died a sequence with SHA-256", f.sum(),
			fmt.Sprintf("%s as %v at its beginning", sum, whole.member.id),
		}
	}
	return nil
}
