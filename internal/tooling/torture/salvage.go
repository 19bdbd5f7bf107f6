package torture

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/process"
	"paxon/seasons/catalog"
)

// lead is what happens between the return of the survivor and the crash. Each has writes at its end.
type lead uint64

const (
	quiet  lead = iota // A second without writes, so that no checkpoint comes to the help of the backup.
	busy               // A second with writes, which must not put off the survivor's own write.
	sudden             // No second, so that only the votes save the last deliveries.
	leads
)

// lastWriters is the number of clients that write during the crash.
const lastWriters = 2

// errScarred means that the backup has refused a directory that the fault Damage has hit, as it may.
var errScarred = errors.New("the survivor has a damaged file")

// ending is the fault Salvage as it runs. Its steps take one write each, because more writes would bring a
// checkpoint, which hides a loss.
type ending struct {
	*witness
	random   *rand.Rand
	survivor *member
	others   []*member // The other learners.
	watch    stopwatch

	acknowledged atomic.Int64 // Of the last writes.
	// needed says that no write is acknowledged without a durable vote of the survivor, and that its backup
	// uses votes. It has then cast such a vote after so many deliveries as voted has.
	needed bool
	voted  int // The lock of the notes guards it.
}

// endsInSalvage reports whether the round has the fault Salvage.
func (r *round) endsInSalvage() bool {
	possible := r.Salvage != nil && r.Restore != nil && r.Files != nil && r.Variant.Recovers
	drawn := r.Seed%3 != 0 || len(r.Faults) == 1
	return possible && drawn && slices.Contains(r.Faults, Salvage)
}

// loseMajority causes the fault Salvage in a cluster that has settled, and judges TT13 and TT14.
func (r *round) loseMajority(ctx context.Context) (Loss, error) {
	e := &ending{witness: newWitness(r, r.Clients+1), random: rand.New(rand.NewPCG(r.Seed, 1<<33))}
	e.chooseSurvivor()
	loss, err := e.run(ctx)
	if errors.Is(err, errScarred) {
		return Loss{}, nil
	}
	if err != nil {
		return loss, fmt.Errorf("in the salvage of %v: %w", e.survivor.id, err)
	}
	r.count(Salvage)
	return loss, nil
}

// chooseSurvivor takes the leader in half of the rounds, because only a leader has votes that no other
// process knows. It avoids a process with a damaged file, if there is another one.
func (e *ending) chooseSurvivor() {
	all := slices.DeleteFunc(e.learners(), (*member).isScarred)
	if len(all) == 0 {
		all = e.learners()
	}
	i := e.random.IntN(len(all))
	leader := all[i].status(e.Patience).Leader
	at := slices.IndexFunc(all, func(m *member) bool { return m.id == leader })
	if e.random.IntN(2) == 0 && at >= 0 {
		i = at
	}
	e.survivor = all[i]
	e.others = slices.DeleteFunc(e.learners(), func(m *member) bool { return m == e.survivor })
}

func (e *ending) run(ctx context.Context) (Loss, error) {
	if err := e.missVotes(ctx); err != nil {
		return Loss{}, err
	}
	if err := e.crashAll(ctx); err != nil {
		return Loss{}, err
	}
	aged, second := e.watch.aged()
	old := legacy{
		delivered: e.of(e.survivor), aged: aged, voted: e.voted, order: e.longest(), answers: e.answers,
	}
	var backup bytes.Buffer
	var err error
	old.decided, err = e.Salvage(ctx, e.survivor.id, &backup)
	if err != nil && e.survivor.isScarred() && strings.Contains(err.Error(), "is corrupt") {
		return Loss{}, errScarred
	}
	if err != nil {
		return Loss{}, err
	}
	if err := e.beginOn(ctx, &backup); err != nil {
		return Loss{}, err
	}
	loss, err := e.judgeRestored(ctx, old)
	loss.Bound = second
	return loss, err
}

// missVotes lets the others decide without the survivor, if they can. It returns once that has caught up.
func (e *ending) missVotes(ctx context.Context) error {
	if len(e.others) == 0 || !e.dispensable(e.survivor) {
		return nil
	}
	if err := e.leave(ctx); err != nil {
		return err
	}
	if err := e.demand(ctx, e.others[0]); err != nil {
		return err
	}
	if err := e.survivor.start(ctx); err != nil {
		return err
	}
	return e.await(ctx, e.survivor)
}

// leave stops the survivor in order, or kills it.
func (e *ending) leave(ctx context.Context) error {
	if e.Network != nil && e.random.IntN(2) == 0 {
		return e.killCutOff(ctx)
	}
	_, err := e.survivor.end()
	e.survivor.kill(false) // It may be no Ender.
	return err
}

// killCutOff gives the survivor a write that no other process hears of, and kills it. So a leader keeps a
// vote that is not decided.
func (e *ending) killCutOff(ctx context.Context) (err error) {
	var mends []func() error
	defer func() { err = errors.Join(err, mendAll(mends)) }()
	for _, a := range arrows(len(e.members)) {
		if a.from != e.survivor.id && a.to != e.survivor.id {
			continue
		}
		mend, err := e.Network.Cut(a.from, a.to, false)
		if err != nil {
			return err
		}
		mends = append(mends, mend)
	}
	brief, cancel := context.WithTimeout(ctx, shortest)
	defer cancel()
	_, err = e.send(brief, e.survivor)
	e.survivor.kill(false)
	return err
}

// crashAll ends with the kill of all processes under writes. The survivor goes first, so that the others can
// show all that it may know to be decided.
func (e *ending) crashAll(ctx context.Context) error {
	second, err := e.prepareCrash(ctx)
	if err != nil {
		return err
	}
	running, stop := context.WithCancel(ctx)
	group, writing := errgroup.WithContext(running)
	for range lastWriters {
		random := rand.New(rand.NewPCG(e.random.Uint64(), 0))
		group.Go(func() error { return e.keepWriting(writing, random) })
	}
	err = e.observe(writing, second, 1)
	e.survivor.kill(true)
	for _, m := range e.others {
		err = errors.Join(err, e.look(ctx, m))
	}
	e.close()
	stop()
	return errors.Join(group.Wait(), err)
}

// prepareCrash does the part of the lead that comes before the last writes. Those must go on until the
// stopwatch is beyond the result.
func (e *ending) prepareCrash(ctx context.Context) (time.Duration, error) {
	if e.Variant.Name == catalog.Default && !e.Durable {
		e.needSurvivor()
	}
	l := lead(e.Seed/3) % leads
	if l == sudden && e.needed {
		return 0, e.look(ctx, e.survivor)
	}
	if err := e.demand(ctx, e.survivor); err != nil {
		return 0, err
	}
	if l == busy {
		return lossWindow + within(e.random, 0, lossWindow), nil
	}
	return 0, e.observe(ctx, lossWindow, 0)
}

// needSurvivor kills other processes until a bare majority is left. It spares the leader.
func (e *ending) needSurvivor() {
	leader := e.survivor.status(e.Patience).Leader
	all := len(e.serving())
	for _, m := range e.others {
		if m.id != leader && len(e.serving()) > process.Majority(all) {
			m.kill(true)
		}
	}
	e.needed = true
}

// keepWriting writes at any learner until ctx ends.
func (e *ending) keepWriting(ctx context.Context, random *rand.Rand) error {
	all := append([]*member{e.survivor}, e.others...)
	for ctx.Err() == nil {
		before := len(e.of(e.survivor))
		answered, err := e.send(ctx, all[random.IntN(len(all))])
		if err != nil && ctx.Err() == nil {
			return err
		}
		if answered {
			e.noteAnswer(before)
		}
		wait(ctx, within(random, 0, longestThink))
	}
	return nil
}

// noteAnswer counts an acknowledged write, which began after so many deliveries of the survivor.
func (e *ending) noteAnswer(before int) {
	e.notes.Lock()
	defer e.notes.Unlock()
	if e.needed {
		e.voted = max(e.voted, before)
	}
	e.acknowledged.Add(1)
}

// observe follows the survivor until the stopwatch is beyond a time, and so many of the last writes are
// acknowledged. A slow machine may take any time for that, as long as the stopwatch advances.
func (e *ending) observe(ctx context.Context, beyond time.Duration, writes int64) error {
	limit := e.settleTime()
	for advanced := time.Now(); wait(ctx, betweenLooks); {
		before := e.watch.passed()
		if err := e.lap(ctx); err != nil {
			return err
		}
		switch over := e.watch.passed() > beyond; {
		case over && e.acknowledged.Load() >= writes:
			return nil
		case !over && e.watch.passed() > before:
			advanced = time.Now()
		case time.Since(advanced) <= limit:
		case over:
			return &settleError{limit, "no process had answered a write", "an answer"}
		default:
			return &settleError{limit, "the survivor or its disk still stalled", "that both keep up"}
		}
	}
	return context.Cause(ctx)
}

func (e *ending) lap(ctx context.Context) error {
	s := e.survivor.enter()
	if s == nil {
		return errNobody
	}
	defer s.leave()
	patient, cancel := context.WithTimeout(ctx, e.Settle)
	defer cancel()
	keptUp, err := keepsUp(patient, s, e.Files(s.process))
	if err != nil {
		return err
	}
	err = e.look(ctx, e.survivor)
	e.watch.add(time.Now(), keptUp, len(e.of(e.survivor)))
	return err
}

// judgeRestored demands a write of the restored cluster, and compares what each process has before that.
func (e *ending) judgeRestored(ctx context.Context, old legacy) (loss Loss, err error) {
	w := newWitness(e.round, e.number+1)
	learners := e.learners()
	if err := w.demand(ctx, learners[0]); err != nil {
		return loss, err
	}
	for _, m := range learners {
		if err := w.await(ctx, m); err != nil {
			return loss, err
		}
		if loss, err = old.compare(w.of(m)); err != nil {
			return loss, err
		}
	}
	return loss, nil
}
