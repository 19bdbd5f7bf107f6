package retention

import (
	"cmp"
	"math"
	"slices"
	"sync/atomic"

	"github.com/sirupsen/logrus"

	"paxon/process"
	"paxon/register"
)

// Retention is that of one process. All sizes are in bytes. It belongs to the event loop.
type Retention struct {
	// History and Slowest are set once the parts are built. Slowest returns the process that lacks most, and
	// the first instance that it lacks.
	History History
	Slowest func() (process.ID, register.Instance)

	Absent   int64 // Config.AbsentBytes: how much more than keep a process may lack; 0 is no limit.
	Reviewed bool  // A Review has dropped what it may of the history from before the start.

	sizes
	keep int64 // Config.RetainBytes; 0 keeps everything until Truncate.
	// implied says that Config.AbsentBytes is 0, and that Absent comes from Distrust.
	implied bool
	// lag is omega.Config.Lag, or a window. A process that lacks so few instances is never left behind. It
	// may only wait for decisions, and may be the next leader.
	lag register.Instance
	log logrus.FieldLogger

	first  register.Instance // Where the history began after the last truncation.
	asked  register.Instance // The highest instance that a truncation was asked for.
	warned int64             // How much was held at the last warning, 0 once the process has caught up.
	left   process.ID        // The last process that was left behind, 0 if none is now.

	measured bool // The sizes include the history from before the start.
	pins     []*atomic.Uint64
}

// byzantineAbsent is the least default of Config.AbsentBytes among processes that lie.
const byzantineAbsent = 1 << 30

// Distrust sets a limit if there is none. A liar may say for ever that it has delivered nothing. To ignore
// the slowest process instead would leave a correct one behind whenever it is the slowest.
func (r *Retention) Distrust() {
	if r.Absent == 0 {
		r.Absent, r.implied = min(max(r.keep, byzantineAbsent), math.MaxInt64-r.keep), true
	}
}

// History is the methods of tob.TOB that the retention uses.
type History interface {
	Next() register.Instance
	Truncate(below register.Instance) (first register.Instance)
	Drop(below register.Instance) (first register.Instance)
}

const (
	// precision is the number of samples within the smaller of keep and absent.
	precision = 8
	// heldWorth is how much must be held for a process before there is a warning, unless the limit is near.
	heldWorth = 64 << 20
)

// New returns a retention with the values of its fields.
func New(keep, absent int64, lag register.Instance, log logrus.FieldLogger) *Retention {
	return &Retention{
		step: min(cmp.Or(keep, absent, heldWorth), cmp.Or(absent, keep, heldWorth)) / precision,
		keep: keep, Absent: min(absent, math.MaxInt64-keep), lag: lag, log: log,
	}
}

// Held returns how much of the history the slowest process lacks beyond keep, and that process. Both are 0
// if the history would stay anyway, and has no limit.
func (r *Retention) Held() (int64, process.ID) {
	p, lacks := r.Slowest()
	held := r.since(lacks) - r.keep
	if p == 0 || held <= 0 || (r.Absent == 0 || r.implied) && r.asked <= lacks {
		return 0, 0
	}
	return held, p
}

// Retain follows deliveries. It drops the part of the history that need not be kept any more.
func (r *Retention) Retain() {
	switch {
	case r.keep > 0:
		r.Truncate(r.newest(r.keep))
	case r.Absent > 0:
		r.warn()
	}
}

// Review follows heartbeats and the start, so that a truncation needs no further delivery. It waits until all
// other processes were heard. Before that, one that runs could be taken for absent.
func (r *Retention) Review() {
	if r.keep == 0 {
		return
	}
	if p, lacks := r.Slowest(); p == 0 || lacks > 0 {
		r.Retain()
		r.Reviewed = r.measured
	}
}

// Pin keeps the history from an instance on, until Unpin. Another goroutine may raise that instance.
func (r *Retention) Pin(needed *atomic.Uint64) { r.pins = append(r.pins, needed) }

// Unpin ends a Pin, if there is one.
func (r *Retention) Unpin(needed *atomic.Uint64) {
	r.pins = slices.DeleteFunc(r.pins, func(n *atomic.Uint64) bool { return n == needed })
}

// Truncate drops the history below an instance, except what a process lacks within the limit. It returns the
// first instance that is left.
func (r *Retention) Truncate(below register.Instance) register.Instance {
	next := r.History.Next()
	r.asked = max(r.asked, min(below, next))
	r.warn()
	for _, needed := range r.pins {
		below = min(below, register.Instance(needed.Load()))
	}
	r.first = r.History.Truncate(below)
	if kept := r.first; r.Absent > 0 {
		r.first = r.History.Drop(min(below, r.newest(r.keep+r.Absent), next-min(next, r.lag)))
		if r.first > kept {
			r.logLeftBehind()
		}
	}
	r.samples = r.from(r.first)
	return r.first
}

// warn logs that history is held for a process: at half of the limit, and each time that a large amount has
// doubled.
func (r *Retention) warn() {
	if _, lacks := r.Slowest(); r.left != 0 && lacks < r.first {
		return
	}
	r.left = 0
	held, p := r.Held()
	if held < r.warned/2 {
		r.warned = 0
	}
	half := r.Absent - r.Absent/2
	if near := r.warned < half && half <= held; !near && held < max(2*r.warned, r.keep, heldWorth) {
		return
	}
	r.warned = held
	log := r.log.WithFields(logrus.Fields{"peer": p.String(), "bytes": held})
	if r.Absent == 0 {
		log.Warn(
			"the history grows, because it is kept for a process that is behind: start it or set absentBytes")
		return
	}
	log.WithField("absentBytes", r.Absent).Warn(
		"history is kept for a process that is behind, up to absentBytes: start it, or raise the limit")
}

// logLeftBehind logs once that a process lacks instances that were dropped.
func (r *Retention) logLeftBehind() {
	if p, lacks := r.Slowest(); lacks < r.first && p != r.left {
		r.left = p
		r.log.WithFields(logrus.Fields{"peer": p.String(), "absentBytes": r.Absent}).Error(
			"a process is left behind: it lacks more than absentBytes keeps, and cannot catch up here")
	}
}
