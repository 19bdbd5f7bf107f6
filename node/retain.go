package node

import (
	"cmp"
	"math"

	"github.com/sirupsen/logrus"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
)

// retention decides which part of the history a process drops. It keeps the newest bytes, and up to a limit
// those that another process lacks. All sizes are in bytes. It belongs to the event loop.
type retention struct {
	sizes
	keep   int64 // Config.RetainBytes; 0 keeps everything until Truncate.
	absent int64 // Config.AbsentBytes: how much more a process may lack; 0 is no limit.
	// implied says that Config.AbsentBytes is 0, and that absent comes from distrust.
	implied bool
	// lag is omega.Config.Lag, or a window. A process that lacks so few instances is never left behind. It
	// may only wait for decisions, and may be the next leader.
	lag register.Instance
	log logrus.FieldLogger

	history truncator
	// slowest returns the process that lacks most, and the first instance that it lacks.
	slowest func() (process.ID, register.Instance)

	first  register.Instance // Where the history began after the last truncation.
	asked  register.Instance // The highest instance that a truncation was asked for.
	warned int64             // How much was held at the last warning, 0 once the process has caught up.
	left   process.ID        // The last process that was left behind, 0 if none is now.

	measured bool // The sizes include the history from before the start.
	reviewed bool // A review has dropped what it may of that history.
}

// truncator is the methods of tob.TOB that the retention uses.
type truncator interface {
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

func newRetention(keep, absent int64, o seasons.Options, log logrus.FieldLogger) retention {
	return retention{
		step: min(cmp.Or(keep, absent, heldWorth), cmp.Or(absent, keep, heldWorth)) / precision,
		keep: keep, absent: min(absent, math.MaxInt64-keep), log: log,
		lag: register.Instance(cmp.Or(o.Omega.Lag, o.Limits.Window)),
	}
}

// openRetention connects the retention to the parts, before the event loop runs.
func (n *Node) openRetention(variant seasons.Variant) {
	r, t := &n.loop.retention, n.loop.parts.TOB()
	r.history, r.slowest = t, t.Slowest
	if variant.Recovers && variant.Storage == seasons.None && r.absent > 0 {
		r.slowest = n.hindmost // Winter reports nothing as durable, so all processes would seem absent.
	}
}

// startRetention measures the history that earlier starts have left, if there is a limit for it.
func (n *Node) startRetention() {
	if r := &n.loop.retention; r.keep > 0 || r.absent > 0 {
		_, next := n.Bounds()
		go n.measure(next, r.step)
	}
}

// hindmost returns the other process with the shortest history, and its nextBatch.
func (n *Node) hindmost() (last process.ID, next register.Instance) {
	for _, p := range n.loop.parts.TOB().Net.All() {
		if heard := n.loop.heard[p]; n.keeps(p) && p != n.id && (last == 0 || heard.next < next) {
			last, next = p, heard.next
		}
	}
	return last, next
}

// held returns how much of the history the slowest process lacks beyond keep, and that process. Both are 0
// if the history would stay anyway, and has no limit.
func (r *retention) held() (int64, process.ID) {
	p, lacks := r.slowest()
	held := r.since(lacks) - r.keep
	if p == 0 || held <= 0 || (r.absent == 0 || r.implied) && r.asked <= lacks {
		return 0, 0
	}
	return held, p
}

// retain follows deliveries. It drops the part of the history that need not be kept any more.
func (r *retention) retain() {
	switch {
	case r.keep > 0:
		r.truncate(r.newest(r.keep))
	case r.absent > 0:
		r.warn()
	}
}

// review follows heartbeats and the start, so that a truncation needs no further delivery. It waits until all
// other processes were heard. Before that, one that runs could be taken for absent.
func (r *retention) review() {
	if r.keep == 0 {
		return
	}
	if p, lacks := r.slowest(); p == 0 || lacks > 0 {
		r.retain()
		r.reviewed = r.measured
	}
}

// ShortOfRoom returns a channel that gets a value whenever the disk of the process is nearly full. A layer
// that can truncate the history should do so then. The channel holds one value, for one receiver.
func (n *Node) ShortOfRoom() <-chan struct{} { return n.storage.Short() }

// truncate drops the history below an instance, except what a process lacks within the limit. It returns the
// first instance that is left.
func (r *retention) truncate(below register.Instance) register.Instance {
	next := r.history.Next()
	r.asked = max(r.asked, min(below, next))
	r.warn()
	r.first = r.history.Truncate(below)
	if kept := r.first; r.absent > 0 {
		r.first = r.history.Drop(min(below, r.newest(r.keep+r.absent), next-min(next, r.lag)))
		if r.first > kept {
			r.leave()
		}
	}
	r.samples = r.from(r.first)
	return r.first
}

// warn logs that history is held for a process: at half of the limit, and each time that a large amount has
// doubled.
func (r *retention) warn() {
	if _, lacks := r.slowest(); r.left != 0 && lacks < r.first {
		return
	}
	r.left = 0
	held, p := r.held()
	if held < r.warned/2 {
		r.warned = 0
	}
	half := r.absent - r.absent/2
	if near := r.warned < half && half <= held; !near && held < max(2*r.warned, r.keep, heldWorth) {
		return
	}
	r.warned = held
	log := r.log.WithFields(logrus.Fields{"peer": p.String(), "bytes": held})
	if r.absent == 0 {
		log.Warn(
			"the history grows, because it is kept for a process that is behind: start it or set absentBytes")
		return
	}
	log.WithField("absentBytes", r.absent).Warn(
		"history is kept for a process that is behind, up to absentBytes: start it, or raise the limit")
}

// leave logs once that a process lacks instances that were dropped.
func (r *retention) leave() {
	if p, lacks := r.slowest(); lacks < r.first && p != r.left {
		r.left = p
		r.log.WithFields(logrus.Fields{"peer": p.String(), "absentBytes": r.absent}).Error(
			"a process is left behind: it lacks more than absentBytes keeps, and cannot catch up here")
	}
}
