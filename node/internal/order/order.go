package order

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"

	"paxon/node/internal/digest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Interval is the instances from First to Last, both included. The zero Interval has none.
type Interval struct{ First, Last register.Instance }

func intervalOf(i digest.Interval) Interval {
	if i.Empty() {
		return Interval{}
	}
	return Interval{i.From, i.To - 1}
}

func (i Interval) String() string {
	switch i.First {
	case 0:
		return "no instance"
	case i.Last:
		return fmt.Sprintf("instance %d", i.First)
	}
	return fmt.Sprintf("the instances %d to %d", i.First, i.Last)
}

// DivergedError is why a process stops that differs from a majority. Package node exports it.
type DivergedError struct {
	Process process.ID
	// Majority are the members that agree with each other.
	Majority []process.ID
	// In is the first interval in which Process is known to differ from them.
	In Interval
	// Configuration says that the configurations differ there. The messages may be the same.
	Configuration bool
}

func (e *DivergedError) Error() string {
	what := "delivered other messages"
	if e.Configuration {
		what = "another configuration"
	}
	return fmt.Sprintf("node: %v has %s in %v than %v, a majority of the members: expected one order: keep "+
		"its directory: see %s",
		e.Process, what, e.In, e.Majority, manual)
}

const (
	manual = `"The orders differ" in docs/recovery.md`
	// reportEvery is the least time between two reports to a peer, unless the two search for a difference.
	reportEvery = 200 * time.Millisecond
	// maxDifferenceLines bounds the lines in the log about one peer. A liar may show ever new differences.
	maxDifferenceLines = 16
)

// Host is what a Checker needs of its process.
type Host struct {
	Self  process.ID
	Liars int // How many processes may lie.
	Log   logrus.FieldLogger

	// FS and Dir say where the digests are saved, and Directory is the name of that directory.
	FS             vfs.FS
	Dir, Directory string
	SegmentBytes   int64 // That of storage.Options.
	Recovers       bool  // The history outlasts a start.

	// Bounds and Batches read the history, on any goroutine.
	Bounds  func() (first, next register.Instance)
	Batches func(from register.Instance) ([]register.Value, error)
	Keeps   func(p process.ID) bool // Whether a process keeps a history.
	Latest  func() tob.Configuration
	// Configured describes the configuration of this process. Without ok, there is nothing to compare.
	Configured func() (own digest.Configured, ok bool)

	Send     func(to process.ID, m process.Message)
	Diverged func(e *DivergedError) // Stops the process for good.
	Stopped  context.Context        // Ends with the process.
	Go       func(work func())      // Runs work beside the event loop.
	Post     func(call func()) bool // Runs a call on the event loop.
}

// Checker compares what this process has delivered with what its peers have. It belongs to the event loop.
type Checker struct {
	Host
	Off bool // Only BenchmarkDigests sets it.

	comparison digest.Comparison
	configured digest.Configurations
	peers      map[process.ID]peerState
	// unscanned is the end of the history from before the start, 0 once its scan has begun.
	unscanned register.Instance
	unsaved   int         // The weight of the instances that the file of digests lacks.
	saving    atomic.Bool // That file is being written.
}

type peerState struct {
	reported time.Time
	logged   digest.Interval // The difference in the last line of the log.
	lines    int
}

// New returns the Checker of a process, before its first delivery.
func New(h Host) *Checker {
	_, next := h.Bounds()
	return &Checker{Host: h, peers: map[process.ID]peerState{}, unscanned: next}
}

// Delivered takes a batch that the history has got.
func (o *Checker) Delivered(l register.Instance, batch register.Value) {
	if !o.Off {
		o.comparison.Add(l, batch)
		o.unsaved += weight(batch)
	}
}

// Report sends a report behind a heartbeat, in the same write. The links drop it for an earlier build.
func (o *Checker) Report(to process.ID) {
	p := o.peers[to]
	due := time.Since(p.reported) >= reportEvery || o.comparison.Searching(to)
	if !due || o.Off || !o.Keeps(o.Self) || !o.Keeps(to) {
		return
	}
	p.reported = time.Now()
	o.peers[to] = p
	o.Send(to, o.comparison.Report(to))
	if own, ok := o.Configured(); ok {
		own.Differs = o.configured.With(to) > 0
		o.Send(to, own)
	}
}

// HearConfigured takes the configuration of a peer. It stops the process if that differs from a majority.
func (o *Checker) HearConfigured(from process.ID, told digest.Configured) {
	known := o.configured.With(from) > 0
	own, ok := o.Configured()
	if !ok || o.Stopped.Err() != nil {
		return
	}
	if o.configured.Hear(from, own, told); o.configured.With(from) == 0 {
		return
	}
	if !known {
		o.Log.WithFields(logrus.Fields{
			"peer": from.String(), "instance": uint64(o.configured.With(from)),
			"epoch": own.Epoch, "peerEpoch": told.Epoch,
		}).Error("the configurations differ: the cluster may have split: see " + manual)
	}
	members := o.Latest().Members
	if len(members) == 0 {
		o.Report(from) // A newcomer that has skipped its configuration sends no heartbeats.
	}
	if by, at := o.configured.Outvoted(members); by != nil {
		o.Diverged(&DivergedError{Process: o.Self, Majority: by, In: Interval{at, at}, Configuration: true})
	}
}

// With returns instances in which a peer is known to agree, the first interval in which it is known to
// differ, and whether its configuration does.
func (o *Checker) With(p process.ID) (same, differs Interval, configuration bool) {
	compared, at := o.comparison.With(p), o.configured.With(p)
	return intervalOf(compared.Same), cmp.Or(intervalOf(compared.Differs), Interval{at, at}), at > 0
}

// Hear takes the report of a peer. It stops the process if that differs from a majority.
func (o *Checker) Hear(from process.ID, r digest.Report) {
	if first, _ := o.Bounds(); first < o.unscanned { // Without a peer that compares, a scan has no use.
		next := o.unscanned
		o.Go(func() { o.scan(next) })
	}
	o.unscanned = 0
	o.comparison.Hear(from, r)
	result := o.comparison.With(from)
	if result.Differs.Empty() || o.Stopped.Err() != nil {
		return
	}
	o.log(from, result)
	c := o.Latest()
	members := slices.DeleteFunc(slices.Clone(c.Members), func(p process.ID) bool { return !o.Keeps(p) })
	if by, in := o.comparison.Outvoted(members, c.From, o.Liars); by != nil {
		o.Diverged(&DivergedError{Process: o.Self, Majority: by, In: intervalOf(in)})
	}
}

// log tells of a difference at once, and again when the search has narrowed it.
func (o *Checker) log(peer process.ID, r digest.Result) {
	p := o.peers[peer]
	if p.logged == r.Differs || p.lines > 0 && !r.Settled || p.lines == maxDifferenceLines {
		return
	}
	p.logged, p.lines = r.Differs, p.lines+1
	o.peers[peer] = p
	in := intervalOf(r.Differs)
	o.Log.WithFields(logrus.Fields{
		"peer": peer.String(), "first": uint64(in.First), "last": uint64(in.Last),
	}).Error("the orders differ: a peer has delivered other messages in these instances: see " + manual)
}
