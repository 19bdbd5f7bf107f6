package views

import (
	"slices"
	"strconv"
	"time"

	"paxon/omega"
	"paxon/process"
)

// Work is the parts that a leader leads.
type Work interface {
	// View is the present view, which is durable there. Enter raises it.
	View() process.View
	Enter(v process.View)
	// Open reports whether the leader has begun its work.
	Open() bool
	// Resigned reports whether this process cannot lead the view, although it is its own.
	Resigned() bool
	// Convicted reports whether a process is known to lie.
	Convicted(p process.ID) bool
	// Begun is the highest instance that this process has delivered, or has a proposal of this view for.
	Begun() uint64
	// Tick is called once in each Config.Interval. It returns for how many ticks the oldest message has
	// waited.
	Tick() (late int)
}

// Config has the times and the thresholds. Each view adds Increase to the time-out. Each MaxTimeout within
// one view takes that off again.
type Config struct {
	omega.Config
	// Join is f + 1: the claim of so many processes is that of a correct one.
	Join int
	// Enter is 2f + 1: so many wishes make all correct processes join.
	Enter int
	// Epoch is omega.Part.Epoch.
	Epoch func(p process.ID) process.Incarnation
	// Witness takes a Wishes for each wish that is told.
	Witness process.Witness
}

// Wish is the durable state: the highest view that this process has wished for.
type Wish struct{ View process.View }

// Extra is the name under which a heartbeat carries the wish, in decimal digits.
const Extra = "wish"

// Detector implements omega.Part.
type Detector struct {
	net    process.Net[omega.Heartbeat]
	clock  process.Clock
	disk   process.Disk[Wish]
	work   Work
	config Config
	hooks  omega.Hooks

	members []member     // As Net.All.
	own     *member      // Its wish is the durable one.
	wished  process.View // The last wish that was put.
	timeout time.Duration

	next    uint64 // Progress.Next at the last tick.
	inView  int    // Ticks since the view began here.
	stalled int    // Ticks for which a correct process has had next, and this one has not delivered it.
}

// member is what a process has told.
type member struct {
	wish   process.View
	begun  uint64
	silent int // Ticks since its last heartbeat.
}

// New makes the detector of one process. It does nothing before Start. Hooks.Progress must be set.
func New(
	net process.Net[omega.Heartbeat], clock process.Clock, disk process.Disk[Wish], work Work,
	config Config, hooks omega.Hooks,
) *Detector {
	d := &Detector{
		net: net, clock: clock, disk: disk, work: work, config: config, hooks: hooks,
		members: make([]member, len(net.All())), timeout: config.Timeout,
	}
	d.own = d.member(net.Self())
	disk.Stored(func(_ uint64, w Wish) bool {
		d.wished = w.View
		return false
	})
	d.wished = max(d.wished, work.View())
	d.own.wish = d.wished
	return d
}

// member is nil for another process.
func (d *Detector) member(p process.ID) *member {
	if i := slices.Index(d.net.All(), p); i >= 0 {
		return &d.members[i]
	}
	return nil
}

func (d *Detector) leader() process.ID { return d.work.View().Leader(d.net.All()) }

// Start begins the heartbeats.
func (d *Detector) Start() {
	d.changed()
	d.tick()
}

// Trusted is the leader of the view.
func (d *Detector) Trusted() (process.ID, bool) {
	if d.work.Resigned() {
		return 0, false
	}
	return d.leader(), true
}

// Epoch implements omega.Part.
func (d *Detector) Epoch(p process.ID) process.Incarnation { return d.config.Epoch(p) }

// Outputs has only the output of this process: the others may lie about theirs.
func (d *Detector) Outputs() []process.ID {
	p, _ := d.Trusted()
	return []process.ID{p}
}

// Timeout is how long this process waits for the leader now.
func (d *Detector) Timeout() time.Duration { return d.timeout }

// Entered must be called when Work.View has changed.
func (d *Detector) Entered() {
	d.inView, d.timeout = 0, min(d.timeout+d.config.Increase, max(d.config.MaxTimeout, d.config.Timeout))
	d.wish(d.work.View())
	d.changed()
}

func (d *Detector) changed() {
	if d.hooks.Changed != nil {
		d.hooks.Changed()
	}
}

func (d *Detector) ticks(t time.Duration) int {
	return int((t + d.config.Interval - 1) / d.config.Interval)
}

// tick judges the leader, and sends a heartbeat.
func (d *Detector) tick() {
	d.clock.After(d.config.Interval, d.tick)
	for i := range d.members {
		d.members[i].silent++
	}
	d.own.silent, d.own.begun = 0, d.work.Begun()
	if d.inView++; d.inView%d.ticks(d.config.MaxTimeout) == 0 {
		d.timeout = max(d.timeout-d.config.Increase, d.config.Timeout)
	}
	var begun []uint64
	for _, m := range d.members {
		begun = append(begun, m.begun)
	}
	next := d.hooks.Progress().Next
	if d.stalled++; next != d.next || process.Reached(d.config.Join, begun) < next {
		d.next, d.stalled = next, 0
	}
	waited := min(d.inView, max(d.work.Tick(), d.stalled))
	if !d.work.Open() {
		waited = d.inView
	}
	if p := d.leader(); max(waited, d.member(p).silent) > d.ticks(d.timeout) || d.work.Convicted(p) ||
		d.work.Resigned() {
		d.wish(d.work.View() + 1)
	}
	d.beat()
}

// beat sends a heartbeat, unless the storage hangs.
func (d *Detector) beat() {
	if d.hooks.Healthy != nil && !d.hooks.Healthy() {
		return
	}
	wish := omega.Extra{Of: Extra, Bytes: strconv.AppendUint(nil, uint64(d.own.wish), 10)}
	h := omega.Heartbeat{Fit: true, Progress: d.hooks.Progress(), Extras: append(d.hooks.Tell(), wish)}
	h.Trusts, _ = d.Trusted()
	h.Progress.Highest = d.work.Begun()
	for _, p := range d.net.All() {
		if p != d.net.Self() {
			d.net.Send(p, h)
		}
	}
}

// Receive takes a heartbeat.
func (d *Detector) Receive(from process.ID, h omega.Heartbeat) {
	m := d.member(from)
	if m == nil || m == d.own {
		return
	}
	m.silent, m.begun = 0, h.Progress.Highest
	if wish, err := strconv.ParseUint(string(h.Extra(Extra)), 10, 64); err == nil {
		m.wish = max(m.wish, process.View(wish))
	}
	d.count()
	d.hooks.Hear(from, h)
	if d.hooks.Heard != nil {
		d.hooks.Heard(from, h.Progress)
	}
}

// wish stores a wish, and then tells it. A restart must not take back a wish that has moved another process.
func (d *Detector) wish(v process.View) {
	if v <= d.wished {
		return
	}
	d.wished = v
	d.disk.Put(0, Wish{v}, func() {
		d.own.wish = v
		d.config.Witness.Note(Wishes{v})
		d.beat()
		d.count()
	})
}

// count follows the wishes of the processes.
func (d *Detector) count() {
	var wishes []process.View
	for _, m := range d.members {
		wishes = append(wishes, m.wish)
	}
	d.wish(process.Reached(d.config.Join, wishes))
	d.work.Enter(process.Reached(d.config.Enter, wishes))
	if v := d.work.View(); d.member(d.leader()).wish > v {
		d.wish(v + 1) // The leader has given up.
	}
}
