package torture

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/cmd/paxon/cluster"
	"paxon/history"
	"paxon/history/journals"
	reports "paxon/internal/report"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// Config configures a round.
type Config struct {
	Variant   seasons.Variant
	Processes int
	Clients   int
	Faults    []Kind
	// LongValues makes many messages long, so that elections find long values in open instances.
	LongValues bool
	// Keys are those of a Byzantine variant, else nil. Liars are the processes that Start makes lie. They
	// suffer faults like the others. No client calls them, so only correct processes are judged.
	Keys  *cluster.Keys
	Liars []process.ID

	Seed     uint64        // Determines the faults and the choices of the clients, but not the timing.
	Duration time.Duration // Of the phase with faults.
	Patience time.Duration // Maximum time that a call waits for its answer, during faults.
	Settle   time.Duration // Maximum time to deliver everything after the faults and a thin link's backlog.
	Check    time.Duration // Maximum time for the checker.
	// Start starts a process, for the first time or again, and returns once its API answers.
	Start func(ctx context.Context, id process.ID) (Machine, error)
	// Spares is the number of further processes that Members may add, and Address says where they are
	// dialled. They follow the others, and have node.Config.Join. Without Address there is no fault Members.
	Spares  int
	Address func(id process.ID) string
	// Join is cluster.Local.Join. Without it there is no fault Join.
	Join func(id process.ID, name, address string, members []process.ID) error
	// Network breaks links; it may be nil if Faults has no Partition and no Delay.
	Network Network
	// Files returns the files of a process; it may be nil if Faults has no Damage and no Edit.
	Files func(process.ID) Files
	// Disks is the result of cluster.Local.LinkDisks. Without it there is no fault of a shared disk.
	Disks func(process.ID) []string
	// Move gives all processes, which are down, new addresses in their files. It updates the fields of the
	// round's configuration that change. Without it there is no fault Move.
	Move func(c *Config) error
	// Restore prepares a new cluster on a backup, with as many founders and spares. It updates the
	// configuration as Move does. Without it there is no fault Restore.
	Restore func(ctx context.Context, c *Config, backup io.Reader) error
	// Salvage writes the backup of a process while all are down, as an operator does. The backup calls the
	// instances below the result decided. The fault Salvage needs this function, Restore and Files.
	Salvage func(ctx context.Context, survivor process.ID, backup io.Writer) (register.Instance, error)
	// Durable says that the processes of a MachineRound run the Durable form, whose backup uses no votes.
	Durable bool
	// Progress is called from time to time with the time since the round began; it may be nil.
	Progress func(time.Duration)
}

// Report is the result of a round.
type Report struct {
	History []history.Operation
	Result  history.Result
	Faults  map[Kind]int // The number of faults of each kind.
	// Journal replaces History in the report of a MachineRound, which alone has Events.
	Journal journals.History
	Events  Events
	Loss    Loss // Of the fault Salvage.
}

// violationError is a history that total order broadcast does not allow, or that could not be decided in
// time.
type violationError struct {
	Verdict history.Verdict
	Reason  string
}

// Error has the verdict and the reason.
func (e *violationError) Error() string {
	if e.Verdict == history.Undecided {
		return "undecided: the checker had not enough time: expected ok: allow it more time, or " +
			"make a shorter history"
	}
	return fmt.Sprintf("%v of total order broadcast: %s", e.Verdict, e.Reason)
}

// settleError is something that did not happen in time after the faults.
type settleError struct {
	After    time.Duration
	What     string
	Expected string
}

// Error says what did not happen, and what was expected.
func (e *settleError) Error() string {
	return fmt.Sprintf("%v after the end of all faults %s: expected %s", e.After, e.What, e.Expected)
}

// errNobody means that no process is running although there are no faults any more.
var errNobody = errors.New("no process is running: expected all that may start again")

// workload is the clients of a round: those of a broadcast, or those of a state machine.
type workload interface {
	// clients returns a function for each client, which makes calls until its context ends.
	clients() []func(context.Context) error
	// settle is the phase without faults.
	settle(ctx context.Context) error
	// room bounds the size of a file while a disk is full, in bytes.
	room() uint64
	// spoil runs a fault that may destroy the state of a process, unless the cluster cannot afford that now.
	spoil(m *member, fault func() error) error
	// copied reports whether the other processes can make up for the state of one that is stopped.
	copied(stopped *member) bool
	// write sends a message that the history does not record. The position is zero without an answer.
	write(ctx context.Context, s *session, value string) (tob.Position, error)
	// tail returns what a process has delivered after some known messages. It needs no quorum.
	tail(ctx context.Context, s *session, known []history.Entry) ([]history.Entry, error)
}

// round is one round as it runs.
type round struct {
	Config
	recorder *recorder
	members  []*member
	work     workload
	operator operator
	breaking sync.Mutex // Held during a fault of shared disks.
	long     int        // The size of the longest messages on thin links, else 0.
	loss     Loss       // The result of the fault Salvage.
	lossErr  error      // The failure of that fault, which leaves the history whole.

	mu      sync.Mutex
	faults  map[Kind]int
	crashed []process.ID // Each once.
	drained time.Time    // When a thin uplink has sent the messages of all abandoned calls.
}

// Round runs a new cluster under faults, ends the faults, and checks the history. The error is the cause of
// ctx, or it joins a *violationError with a *settleError, a *cluster.DiedError or an error of package
// client. The report has what is known until then, also with an error. A round without clients is refused.
func Round(ctx context.Context, config Config) (Report, error) {
	if config.Clients < 1 {
		return Report{}, fmt.Errorf("%d clients would check nothing: expected at least 1", config.Clients)
	}
	r := newRound(config)
	return r.judge(ctx, &broadcasts{round: r})
}

// judge runs the round, and checks its history of broadcasts.
func (r *round) judge(ctx context.Context, work workload) (Report, error) {
	err := r.run(ctx, work)
	report := Report{History: r.recorder.all(), Faults: r.faults, Loss: r.loss}
	if ctx.Err() != nil {
		return report, cmp.Or(err, r.lossErr)
	}
	var wrong error
	report.Result, wrong = history.Check(report.History, r.Check)
	if wrong == nil && report.Result.Verdict != history.OK {
		wrong = &violationError{report.Result.Verdict, report.Result.Reason}
	}
	return report, errors.Join(wrong, err, r.lossErr)
}

func newRound(config Config) *round {
	return &round{Config: config, recorder: &recorder{begun: time.Now()}, faults: map[Kind]int{}}
}

func (r *round) run(ctx context.Context, work workload) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	defer r.close()
	r.work, r.long = work, r.longBytes()
	if err := r.startAll(ctx, fail); err != nil {
		return err
	}
	if err := r.awaitFounding(ctx); err != nil {
		return err
	}
	if err := r.suffer(ctx); err != nil {
		return err
	}
	err := work.settle(ctx)
	if err = cmp.Or(context.Cause(ctx), err); err != nil || !r.endsInSalvage() {
		return err
	}
	r.loss, err = r.loseMajority(ctx)
	r.lossErr = cmp.Or(context.Cause(ctx), err)
	return nil
}

// correct returns the processes that do not lie.
func (r *round) correct() []*member {
	lies := func(m *member) bool { return slices.Contains(r.Liars, m.id) }
	return slices.DeleteFunc(slices.Clone(r.members), lies)
}

// close kills all processes.
func (r *round) close() {
	var group sync.WaitGroup
	for _, m := range r.members {
		group.Go(func() { m.kill(true) })
	}
	group.Wait()
}

func (r *round) startAll(ctx context.Context, fail context.CancelCauseFunc) error {
	group, started := errgroup.WithContext(ctx)
	for i := range r.Processes + r.Spares {
		m := &member{ctx: ctx, id: process.ID(i + 1), run: r.Start, died: fail, gone: i >= r.Processes}
		r.members = append(r.members, m)
		group.Go(func() error { return m.start(started) })
	}
	return errors.Join(group.Wait(), context.Cause(ctx))
}

// awaitFounding keeps the time of the founding out of the round. A crash-stop process that is killed before
// it would keep the others waiting for good.
func (r *round) awaitFounding(ctx context.Context) error {
	return r.eventually(ctx, "a founded cluster", func() (string, error) {
		for _, m := range r.members[:r.Processes] {
			if problem := m.status(r.Patience).Problem; strings.Contains(problem, reports.Founding) {
				return problem, nil
			}
		}
		return "", nil
	})
}

// suffer is the phase with faults. It returns when all faults and the last calls have ended.
func (r *round) suffer(ctx context.Context) error {
	clients, random := r.work.clients(), rand.New(rand.NewPCG(r.Seed, 0))
	kinds := slices.DeleteFunc(slices.Clone(r.Faults), func(k Kind) bool { return k == Salvage })
	if r.Disks == nil {
		kinds = slices.DeleteFunc(kinds, Kind.Shared)
	}
	for _, e := range r.eras(schedule(random, kinds, len(r.members), r.Duration)) {
		if err := r.endure(ctx, e, clients); err != nil {
			return err
		}
		if err := r.upheave(ctx, e.ends); err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
	}
	return nil
}

// endure is suffer for one era.
func (r *round) endure(ctx context.Context, e era, clients []func(context.Context) error) error {
	group, all := errgroup.WithContext(ctx)
	faulty, heal := context.WithTimeout(all, e.ends.at-e.begins)
	defer heal()
	for _, client := range clients {
		group.Go(func() error { return client(faulty) })
	}
	for _, f := range e.faults {
		group.Go(func() error {
			if !wait(faulty, f.at-e.begins) {
				return nil
			}
			return r.inflict(all, faulty, f)
		})
	}
	r.show(faulty, e.begins)
	err := group.Wait()
	if cause := context.Cause(ctx); cause != nil {
		return cause // It is the reason for all other errors.
	}
	return err
}

// show reports the progress of the phase with faults.
func (r *round) show(ctx context.Context, passed time.Duration) {
	begun := time.Now().Add(-passed)
	for wait(ctx, 10*betweenLooks) {
		if r.Progress != nil {
			r.Progress(time.Since(begun))
		}
	}
}

// inflict causes one fault, and ends it after its time or when faulty ends.
func (r *round) inflict(ctx, faulty context.Context, f fault) error {
	m := r.members[f.target-1]
	if now := r.serving(); r.Spares > 0 {
		m = now[int(f.target-1)%len(now)]
	}
	if r.revives() && slices.Contains([]Kind{Kill, Restart, Damage, Edit, Full, Empty, Image}, f.kind) {
		return r.pace(ctx, faulty, m, f)
	}
	return r.hit(ctx, faulty, m, f)
}

// hit is inflict at a given process.
func (r *round) hit(ctx, faulty context.Context, m *member, f fault) error {
	switch f.kind {
	case DiskHang, DiskFull, DiskGone:
		return r.breakDisks(ctx, faulty, m, f)
	case Members:
		return r.reconfigure(ctx, faulty, f)
	case Join:
		return r.join(ctx, faulty, f)
	case Kill:
		return r.crash(ctx, faulty, m, f.lasts)
	case Damage, Empty, Image:
		return r.work.spoil(m, func() error { return r.restart(ctx, faulty, m, f) })
	case Restart, Edit:
		return r.restart(ctx, faulty, m, f)
	case Full:
		return r.fill(ctx, faulty, m, f)
	case Stop:
		resume, paused := m.pause()
		if !paused {
			return nil
		}
		r.count(Stop)
		wait(faulty, f.lasts)
		resume()
		return nil
	case Limp:
		r.limp(faulty, m, f.lasts)
		return nil
	case Upgrade, Clock:
		if machines, is := r.work.(*replicas); is && f.kind.Needs(r.Variant, r.Processes) == "" {
			return machines.unsettle(ctx, faulty, m, f)
		}
		return nil
	case Move, Restore, Salvage:
		return nil // They end an era, or the round.
	case Partition, Delay:
	}
	return r.disturb(faulty, f)
}

// limp pauses a process again and again. It ends early if the process is down, or paused by another fault.
func (r *round) limp(faulty context.Context, m *member, lasts time.Duration) {
	for passed := time.Duration(0); passed < lasts && faulty.Err() == nil; passed += limpRests + limpRuns {
		resume, paused := m.pause()
		if !paused {
			return
		}
		if passed == 0 {
			r.count(Limp)
		}
		wait(faulty, limpRests)
		resume()
		wait(faulty, limpRuns)
	}
}

func (r *round) count(k Kind) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.faults[k]++
}

// mayCrash reports whether the cluster survives the crash of a process, besides those that have crashed
// before. If so, the process counts as crashed.
func (r *round) mayCrash(id process.ID) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if slices.Contains(r.crashed, id) {
		return true
	}
	crashed := append(slices.Clone(r.crashed), id)
	if !cluster.Survives(r.Variant, r.Processes, crashed) {
		return false
	}
	r.crashed = crashed
	return true
}

// dispensable reports whether the cluster makes progress without a process. If so, it counts as crashed.
func (r *round) dispensable(absent *member) bool {
	var all, rest []process.ID
	for _, m := range r.members {
		if m.alive() || r.Spares == 0 { // With spares, a process that is gone is no member.
			all = append(all, m.id)
		}
		if m != absent && m.alive() && !slices.Contains(r.Liars, m.id) {
			rest = append(rest, m.id)
		}
	}
	return r.Variant.Progresses(all, rest) && r.mayCrash(absent.id)
}

// crash kills a process, and starts it again if the variant recovers.
func (r *round) crash(ctx, faulty context.Context, m *member, lasts time.Duration) error {
	if !r.mayCrash(m.id) || !m.kill(!r.Variant.Recovers) {
		return nil
	}
	r.count(Kill)
	if !r.Variant.Recovers {
		return nil
	}
	wait(faulty, lasts)
	return m.start(ctx)
}

// disturb breaks links, or slows them down.
func (r *round) disturb(faulty context.Context, f fault) (err error) {
	var mends []func() error
	defer func() { err = errors.Join(err, mendAll(mends)) }()
	for _, a := range f.links {
		var mend func() error
		if f.kind == Partition {
			mend, err = r.Network.Cut(a.from, a.to, f.hold)
		} else {
			mend, err = r.Network.Delay(a.from, a.to, f.delay)
		}
		if err != nil {
			return err
		}
		mends = append(mends, mend)
	}
	if len(mends) > 0 {
		r.count(f.kind)
		wait(faulty, f.lasts)
	}
	return nil
}

func mendAll(mends []func() error) (err error) {
	for _, mend := range mends {
		err = errors.Join(err, mend())
	}
	return err
}

// persist is eventually, but its time begins only when faulty ends.
func (r *round) persist(ctx, faulty context.Context, expected string, check func() (string, error)) error {
	for wait(faulty, betweenLooks) {
		if amiss, err := check(); amiss == "" {
			return err
		}
	}
	return r.eventually(ctx, expected, check)
}

// eventually calls check until it finds nothing amiss, for settleTime at most.
func (r *round) eventually(ctx context.Context, expected string,
	check func() (amiss string, err error),
) error {
	limit := r.settleTime()
	for begun := time.Now(); ctx.Err() == nil; wait(ctx, 10*betweenLooks) {
		amiss, err := check()
		if err != nil || amiss == "" {
			return err
		}
		if time.Since(begun) > limit {
			return &settleError{limit, amiss, expected}
		}
	}
	return context.Cause(ctx)
}
