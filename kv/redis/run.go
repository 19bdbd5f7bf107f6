package redis

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"paxon/kv"
)

// Each change of a hash, a sorted set or a long string copies the whole value. A pipeline of such changes
// would take quadratic time. So once the commands of a batch keep using a value that one of them has copied,
// they become a run: the steps of one change, as in a transaction. With a kv.Transactor the whole batch is
// one run. Otherwise each key that is changed has its own.
//
// No client has asked for a transaction, so a run must not show. If it is refused as a whole, it has no
// effect, and its commands are tried again in runs of Limits.Pipeline. Those of a second refused run are
// carried out apart, so each gets its own answer or error.

const (
	// runFrom is how many bytes the commands on one key must go through to make a run. Each counts as at
	// least leastCopy.
	runFrom, leastCopy = 16 << 10, 2 << 10
	// lightRun is how many arguments a batch of runs may have for each of Limits.Pipeline, if its values are
	// shorter than runFrom. More would take memory, and save next to nothing.
	lightRun = 32
	// runAttempts is how often the engine may try a long run. Its function is slower than those of other
	// processes, so it might lose each conflict for a key.
	runAttempts = 6
	// firstRun is how many bytes of arguments a run may always have, and runGrowth limits planRun.
	firstRun, runGrowth = 128 << 10, 4
)

// errApart refuses a run. No client gets it.
const errApart = replyError("ERR the commands must be carried out apart")

// fitsRun reports whether a command may be part of a run.
func (c *call) fitsRun() bool {
	switch {
	case c.err != nil, c.steps != nil, c.refusals > 1:
		return false
	case c.transaction != nil:
		return c.transaction.steps.watched == nil && !c.tracking.on
	}
	return !c.command.outside && !c.command.now
}

// runsWith reports whether the batch is one of runs with a further command.
func (b *batch) runsWith(next *call) bool {
	if len(b.uses) == 0 || b.mixed || !next.fitsRun() {
		return false
	}
	for _, one := range next.inner() {
		if n := b.uses[one.key]; one.single && n > 0 && (n+1)*max(one.weight, leastCopy) >= runFrom {
			return true
		}
	}
	return b.runs
}

// weightOf returns what a command adds to the weight of the batch. In a run, the commands that use only a
// part of a value share one copy of it.
func (b *batch) weightOf(next *call) (weight int) {
	if next.weight == 0 || !b.runsWith(next) {
		return next.weight
	}
	for _, one := range next.inner() {
		if _, held := b.uses[one.key]; !held || !one.single || one.command.reach == wholeValue {
			weight += one.weight
		}
	}
	return min(weight, next.weight)
}

// runBytes bounds the values and the arguments of a batch of runs. It leaves room for a few long values, and
// stays below what the engines replicate as one change by default.
func (l *Limits) runBytes() int { return l.Value + l.Value*3/4 }

// hasRoomInRun reports whether a command fits a batch of runs. That batch has no more arguments than one
// command may have, and has borrowed the memory for each (KR4).
func (b *batch) hasRoomInRun(next *call) bool {
	l, weight := &next.server.config.Limits, b.weight+b.weightOf(next)
	most := l.Arguments
	if weight < runFrom {
		most = min(most, lightRun*l.Pipeline)
	}
	planned := max(next.runSize, firstRun) // In a short batch, commands on other keys do not count.
	if b.repeated >= planned || b.commands >= l.Pipeline && (b.size >= planned || next.refusals > 0) {
		return false
	}
	return b.arguments+next.arguments() <= most && weight+b.size+next.size <= l.runBytes()
}

// planRun sets the size of the next run from the time that the batch has taken. All commands of a run share
// one time-out, however slow the links are. So it aims at a quarter of that.
func (c *client) planRun(took time.Duration) {
	aim := c.server.config.Timeout / 4
	c.runSize = int(float64(c.batch.size) * min(aim.Seconds()/took.Seconds(), runGrowth))
}

// inRun reports whether a command of the batch is carried out by a run.
func (c *call) inRun() bool { return c.batch.runs && (c.access == nil || c.access.writes) }

// carryOutRuns carries out the runs of the batch together, and reports whether none was refused.
func (c *client) carryOutRuns(ctx context.Context) (done bool) {
	runs := map[*access][]*call{}
	for _, one := range c.batch.calls {
		if one.err == nil && one.inRun() {
			runs[one.access] = append(runs[one.access], one)
		}
	}
	ends := map[*access]func() error{}
	for key, calls := range runs {
		ends[key] = c.beginRun(ctx, calls)
	}
	done = true
	for key, calls := range runs {
		err := ends[key]()
		refused := !mayHaveEffect(err)
		done = done && !refused
		for _, one := range calls {
			if refused {
				one.steps, one.err, one.then = nil, nil, nil
			} else if one.err == nil {
				one.err = err
			}
		}
	}
	return done
}

// beginRun begins some commands as one change. Once its end has returned nil, each command has its result.
func (c *client) beginRun(ctx context.Context, calls []*call) (end func() error) {
	whole, s := &call{client: c, ctx: ctx}, &steps{}
	for _, one := range calls {
		whole.size += one.size
		whole.cost += one.cost
		whole.weight += one.weight
	}
	s.addCalls(calls)
	var attempts atomic.Int32
	_ = whole.commit(s, func(before []current) ([]edit, any) { // It only sets then.
		if attempts.Add(1) > runAttempts && len(calls) > c.server.config.Limits.Pipeline {
			return nil, errApart
		}
		edits, told := s.apply(before, whole)
		if results, ran := told.([]result); ran && s.wouldShow(before, edits, results, c.server.spreadAt) {
			return nil, errApart
		}
		return edits, told
	}, func(bool) error { return nil })
	return whole.then
}

// wouldShow reports whether the steps have another effect than their commands would have apart. Steps neither
// spread a sorted set nor reach its parts. And if they create a key and delete it again, the key gets no new
// version, so a WATCH would miss that.
func (s *steps) wouldShow(before []current, edits []edit, results []result, spreadAt int) bool {
	for i, step := range s.all {
		at := step.places[0]
		old, next := &before[at], &edits[at].value
		spreads := next.Type == kv.SortedSet && next.TTL == 0 &&
			len(next.Data) > max(spreadAt, len(old.value.Data))
		vanishes := !old.exists && results[i].before.exists && edits[at].kind == remove
		if spreads || spreadOf(old.value) != 0 || vanishes {
			return true
		}
	}
	return false
}

// carryOutAgain makes new batches of the commands of one that had a refused run, and carries them out. The
// first has the time that the run has left.
func (c *client) carryOutAgain(took time.Duration) error {
	b := &c.batch
	calls, statuses, waited := slices.Clone(b.calls), b.statuses, b.waited+took
	clear(b.calls)
	c.endBatch(0)
	b.waited = waited
	for i, one := range calls {
		one.refusals++
		b.statuses, calls[i] = one.statuses, nil
		if err := c.join(one); err != nil {
			return err
		}
	}
	b.statuses = statuses
	return c.carryOut()
}
