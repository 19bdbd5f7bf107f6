package steward

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"paxon/internal/report"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Status is STATUS. Its receiver may be of an earlier build, which never gets it.
type Status struct {
	Report report.Report
	Hears  []process.ID // The processes whose STATUS the sender gets.
}

// WireTag implements wire.Tagged.
func (Status) WireTag() uint16 { return 2300 }

// Periodic marks a message that is sent at intervals: see package sim/costs.
func (Status) Periodic() {}

func (m Status) String() string {
	return fmt.Sprintf("STATUS(works=%v,applied=L%d,hears=%v)",
		m.Report.Works(), m.Report.State.Applied, m.Hears)
}

// Condition is what a process knows of another one. Times are in ticks with a leader.
type Condition struct {
	Heard   bool // This process hears it now, or a peer in touch does.
	Silence int  // For so long it was not heard.
	Met     bool // It has run at some time.
	// Ready says that it can vote. It works, and has applied all that this leader had when it came up.
	Ready bool
	Lacks uint32 // The version that its machine lacks, 0 if none.
	Slow  bool   // Its broadcast does not keep up with this leader.
	// Awaited is how long the target has waited for it. For the last Idle ticks it neither worked nor
	// advanced.
	Awaited, Idle int
}

// forEver bounds all counts of ticks.
const forEver = math.MaxInt32 - 1

var errUndecided = errors.New("it is not decided: expected a majority of the members to be up, and to vote")

// watch follows the other processes.
type watch struct {
	net     process.Net[Status]
	tob     *tob.TOB
	source  *report.Source
	healthy func() bool // It may be nil.
	timeout int         // For so long a message counts as a sign of life.
	peers   []*peer
}

// peer is the knowledge about another process.
type peer struct {
	id                process.ID
	beat              omega.Heartbeat // The last one.
	status            Status          // Likewise.
	beating, reports  int             // For so long these count.
	advances          int             // For so long it counts as making progress.
	last              report.Report   // At the last tick.
	speaks            bool            // At the last tick, it had a report.
	met, sentStatuses bool

	silence, awaited, idle int
	slow                   int               // For so long this leader has seen it work without keeping up.
	goal                   register.Instance // What this leader had when the peer came up, 0 if unknown.
}

func (w *watch) peer(p process.ID) *peer {
	for _, q := range w.peers {
		if q.id == p {
			return q
		}
	}
	w.peers = append(w.peers, &peer{id: p})
	return w.peers[len(w.peers)-1]
}

func (w *watch) leader() process.ID {
	leader, _ := w.tob.Leader.Leader()
	return leader
}

func (w *watch) leads() bool { return w.leader() == w.net.Self() }

func (w *watch) onHeartbeat(from process.ID, h omega.Heartbeat) {
	q := w.peer(from)
	if q.beat, q.beating = h, w.timeout; q.reports == 0 {
		q.status.Hears = nil
	}
}

// Receive takes a STATUS.
func (w *watch) Receive(from process.ID, m Status) (accepted bool) {
	if !w.tob.Dismiss(from) {
		q := w.peer(from)
		q.status, q.reports, q.sentStatuses = m, w.timeout, true
	}
	return true
}

// Restarted forgets the report of a peer, which may have another state now, or another build.
func (w *watch) Restarted(p process.ID) {
	q := w.peer(p)
	q.status, q.reports, q.sentStatuses, q.goal = Status{}, 0, false, 0
}

// inTouch reports whether this process hears a peer itself. Ω may wait longer than the time-out, and keep a
// leader for that long. So a leader that is cut off counts no silence before it has lost its leadership.
func (w *watch) inTouch(q *peer) bool {
	trusts := w.tob.Editing.Hears
	return q.beating > 0 || q.reports > 0 || q.speaks || trusts != nil && slices.Contains(trusts(), q.id)
}

// heard reports whether this process hears a peer, or a peer in touch does.
func (w *watch) heard(q *peer) bool {
	return w.inTouch(q) || slices.ContainsFunc(w.peers, func(o *peer) bool {
		return (slices.Contains(o.beat.Hears, q.id) || slices.Contains(o.status.Hears, q.id)) && w.inTouch(o)
	})
}

// reportOf returns the present report of a peer, which is zero if there is none. Versioned says that it
// tells the version of the machine.
func (w *watch) reportOf(q *peer) (r report.Report, versioned bool) {
	if q.reports > 0 {
		return q.status.Report, true
	}
	if q.sentStatuses {
		return r, false
	}
	if q.beating > 0 {
		r.Leader, r.Next = q.beat.Trusts, register.Instance(q.beat.Progress.Next)
	}
	if r.State.Applied = r.Next; w.source.Machine != nil {
		if s, known := w.source.Machine.StateOf(q.id); known || !w.source.Mixed {
			r.State = s
		}
	}
	return r, r.State.Version > 0
}

// count does the work of a tick.
func (w *watch) count(c tob.Configuration) {
	w.peers = slices.DeleteFunc(w.peers, func(q *peer) bool { return slices.Contains(c.Retired, q.id) })
	leader, self := w.leader(), w.net.Self()
	near := 0
	for _, p := range c.Members {
		if p == self || w.inTouch(w.peer(p)) {
			near++
		}
	}
	// A process that is cut off from the quorum does not know whom that hears.
	quorate := w.tob.Editing.Alone || near >= process.Majority(len(c.Members))
	informed := leader == self || leader != 0 && quorate
	for _, p := range w.tob.Configurations.All() {
		if p == self {
			continue
		}
		q := w.peer(p)
		if w.heard(q) {
			q.silence, q.met = 0, true
		} else if informed {
			q.silence = min(q.silence+1, forEver)
		}
		if slices.Contains(c.Learners, p) {
			w.countLearner(c, q, leader)
		} else {
			q.goal, q.awaited, q.idle, q.slow, q.speaks = 0, 0, 0, 0, false
		}
	}
	for _, q := range w.peers {
		q.beating, q.reports, q.advances = max(q.beating-1, 0), max(q.reports-1, 0), max(q.advances-1, 0)
	}
}

func (w *watch) countLearner(c tob.Configuration, q *peer, leader process.ID) {
	r, _ := w.reportOf(q)
	if r.State.Fetched > q.last.State.Fetched || r.State.Applied > q.last.State.Applied {
		q.advances = w.timeout
	}
	if q.speaks = r != (report.Report{}); q.speaks {
		q.last = r
	}
	switch {
	case leader != w.net.Self() || !r.Works():
		q.goal = 0
	case q.goal == 0:
		q.goal = w.tob.Next()
	}
	if q.slow = min(q.slow+1, forEver); q.goal == 0 || !w.slow(q.id) {
		q.slow = 0
	}
	if !slices.Contains(c.Target, q.id) {
		q.awaited = 0
	} else if leader != 0 {
		q.awaited = min(q.awaited+1, forEver)
	}
	if q.awaited == 0 || (r.Works() || q.advances > 0) && w.lacks(q) == 0 {
		q.idle = 0
	} else if leader != 0 {
		q.idle = min(q.idle+1, forEver)
	}
}

func (w *watch) slow(p process.ID) bool { return w.tob.Pace(p) != tob.Abreast }

// lacks returns the version that a peer needs for a vote, or 0 if it has that. That is the lowest version of
// the members. A rise to it may be on its way since before the peer has joined, and would stop the peer.
func (w *watch) lacks(q *peer) uint32 {
	r, versioned := w.reportOf(q)
	own := w.source.Report(w.tob).State
	needed := own.Version
	for _, o := range w.peers {
		if !slices.Contains(w.tob.Configurations.Latest().Members, o.id) {
			continue
		}
		if o.sentStatuses {
			needed = min(needed, o.status.Report.State.Version)
		} else if told, versioned := w.reportOf(o); versioned {
			needed = min(needed, told.State.Version)
		}
	}
	if needed = max(needed, own.InForce); versioned && r.State.Version < needed {
		return needed
	}
	return 0
}

// condition is Part.Look.
func (w *watch) condition(p process.ID) Condition {
	if p == w.net.Self() {
		return Condition{Heard: true, Met: true, Ready: w.source.Report(w.tob).Works()}
	}
	q, directory := w.peer(p), w.tob.Editing.Directory
	c := Condition{
		Heard: w.heard(q), Lacks: w.lacks(q), Slow: w.slow(p), Awaited: q.awaited, Idle: q.idle,
		Met: q.met || w.tob.Configurations.Latest().Home(p).Directory != "" ||
			directory != nil && directory(p) != "",
	}
	if !c.Heard {
		c.Silence = q.silence
	}
	r, _ := w.reportOf(q)
	c.Ready = r.Works() && q.goal != 0 && r.State.Applied >= q.goal && c.Lacks == 0
	return c
}

// mute reports whether a learner with a name sends no heartbeats. It may run, and lag behind its
// admission. Only its STATUS then keeps an applicant from taking its name.
func (w *watch) mute(c tob.Configuration) bool {
	return slices.ContainsFunc(c.Learners, func(p process.ID) bool {
		return p != w.net.Self() && c.Home(p).Label.Name != "" && w.peer(p).beating == 0
	})
}

// sendStatus sends STATUS while a learner waits or is mute. A process that lags sends it to those that send
// theirs, until it has a configuration with both. A process whose storage hangs sends none, as it sends no
// heartbeats.
func (w *watch) sendStatus(c tob.Configuration) {
	role, _ := c.Role(w.net.Self())
	var to, hears []process.ID
	toAll := tended(c) || w.mute(c)
	for _, q := range w.peers {
		known := slices.Contains(w.net.All(), q.id)
		if known && toAll || q.sentStatuses && (!known || role == "") {
			to = append(to, q.id)
		}
		if q.reports > 0 {
			hears = append(hears, q.id)
		}
	}
	if to != nil && (w.healthy == nil || w.healthy()) {
		m := Status{Report: w.source.Report(w.tob), Hears: hears}
		for _, p := range to {
			w.net.Send(p, m)
		}
	}
}

// Unable is the fact that a process has found out that it cannot run the machine. The simulator checks ST3
// with it.
type Unable struct{}

// Judge implements process.Fact.
func (Unable) Judge() process.Judge { return nil }

func (Unable) String() string { return "cannot run the machine" }
