package phi

import (
	"math"
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

const (
	threshold = 2  // The φ from which a process is suspected: one suspicion in 10² is wrong.
	window    = 16 // So many gaps make the mean.
)

// Season replaces Ω.
func Season() seasons.Season {
	return seasons.Season{
		Name: "phi", Layer: -1, Assumes: "that heartbeats come at a steady rate from some time on",
		Apply: func(v seasons.Variant) seasons.Variant {
			v = v.Replacing(v.Omega)
			v.Omega = New
			return v
		},
	}
}

// peer is what a process knows of another one.
type peer struct {
	last    omega.Heartbeat
	gaps    []int // Between its last heartbeats.
	silence int
	hinted  process.Incarnation // A hint counts once for each incarnation, because it may be false.
	down    bool                // That hint is the last news.
}

// phi is −log₁₀ of the probability that a living process is silent for so long.
func (p *peer) phi() float64 {
	if p == nil || p.down {
		return math.Inf(1)
	}
	sum := 0
	for _, gap := range p.gaps {
		sum += gap
	}
	return float64(p.silence*len(p.gaps)) / float64(sum) * math.Log10E
}

type detector struct {
	net    process.Net[omega.Heartbeat]
	clock  process.Clock
	config omega.Config
	hooks  omega.Hooks

	incarnation process.Incarnation
	peers       map[process.ID]*peer
	trusted     process.ID
	resigned    bool
}

// New makes the detector of one incarnation.
func New(h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks) omega.Part {
	return &detector{
		net: net, clock: h.Clock, config: c, hooks: hooks,
		incarnation: h.Incarnation, peers: map[process.ID]*peer{},
	}
}

// Start is the periodic task.
func (d *detector) Start() {
	for _, p := range d.Sources()[1:] {
		d.peers[p].silence++
	}
	d.send()
	d.clock.After(d.config.Interval, d.Start)
}

func (d *detector) send() {
	if d.choose(); !d.healthy() {
		return
	}
	h := omega.Heartbeat{Hears: d.Sources(), Fit: d.fit(), Trusts: d.trusted, Extras: d.hooks.Tell()}
	for p := range slices.Max(d.net.All()) {
		h.Epochs = append(h.Epochs, d.Epoch(p+1))
	}
	if d.hooks.Progress != nil {
		h.Progress = d.hooks.Progress() // The broadcast finds its gaps by this.
	}
	for _, p := range d.net.All() {
		if p != d.net.Self() {
			d.net.Send(p, h)
		}
	}
}

func (d *detector) Receive(from process.ID, h omega.Heartbeat) {
	if int(from) > len(h.Epochs) || h.Epochs[from-1] < d.Epoch(from) {
		return
	}
	if d.peers[from] == nil {
		d.peers[from] = &peer{}
	}
	p, self := d.peers[from], d.net.Self()
	if d.hooks.Met != nil && (p.gaps == nil || p.phi() >= threshold || !slices.Contains(p.last.Hears, self)) {
		d.hooks.Met(from, h.Progress)
	}
	p.gaps = append(p.gaps[max(0, len(p.gaps)+1-window):], max(1, p.silence))
	p.last, p.silence, p.down = h, 0, false
	d.hooks.Hear(from, h)
	if d.choose(); d.hooks.Heard != nil {
		d.hooks.Heard(from, h.Progress)
	}
}

// choose trusts the first fit process of the lowest epoch.
func (d *detector) choose() {
	before := d.trusted
	d.trusted = 0
	for _, p := range slices.Sorted(slices.Values(d.Sources())) {
		fit := p == d.net.Self() && d.fit() || p != d.net.Self() && d.peers[p].last.Fit
		if fit && (d.trusted == 0 || d.Epoch(p) < d.Epoch(d.trusted)) {
			d.trusted = p
		}
	}
	if d.trusted != before && d.hooks.Changed != nil {
		d.hooks.Changed()
	}
}

// fit reports whether this process can lead: its disk works, a quorum hears it, and it does not lag.
func (d *detector) fit() bool {
	self, hooks := d.net.Self(), d.hooks
	heardBy := []process.ID{self}
	for _, p := range d.Sources()[1:] {
		if last := d.peers[p].last; slices.Contains(last.Hears, self) {
			if last.Fit && hooks.Trails != nil && hooks.Trails(p) || hooks.Lags != nil && hooks.Lags(p) {
				return false
			}
			heardBy = append(heardBy, p)
		}
	}
	return d.healthy() && !d.resigned && (hooks.MayLead == nil || hooks.MayLead(self)) &&
		(d.config.Alone && !hooks.Elected || hooks.Enough.Both(d.net.All(), heardBy))
}

func (d *detector) healthy() bool { return d.hooks.Healthy == nil || d.hooks.Healthy() }

func (d *detector) Trusted() (process.ID, bool) { return d.trusted, d.trusted != 0 }

func (d *detector) Epoch(p process.ID) process.Incarnation {
	if p == d.net.Self() {
		return d.incarnation
	}
	if d.peers[p] == nil {
		return 0
	}
	return d.peers[p].last.Epochs[p-1]
}

// Sources is the trust list. This process comes first.
func (d *detector) Sources() []process.ID {
	list := []process.ID{d.net.Self()}
	for _, p := range d.net.All() {
		if d.peers[p].phi() < threshold {
			list = append(list, p)
		}
	}
	return list
}

func (d *detector) Outputs() []process.ID {
	outputs := []process.ID{d.trusted}
	for _, p := range d.Sources()[1:] {
		outputs = append(outputs, d.peers[p].last.Trusts)
	}
	return outputs
}

// Arriving ends a silence: the sender's heartbeats wait behind a long packet.
func (d *detector) Arriving(from process.ID) {
	if p := d.peers[from]; p.phi() < threshold {
		p.silence = 0
	}
}

// Hint suspects a process whose connection has ended.
func (d *detector) Hint(of process.ID) {
	if p := d.peers[of]; p != nil && p.hinted < d.Epoch(of) {
		p.hinted, p.down = d.Epoch(of), true
		d.send()
	}
}

// Resign tells the others at once that this process is about to stop.
func (d *detector) Resign() {
	d.resigned = true
	d.send()
}
