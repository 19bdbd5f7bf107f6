package steward

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"paxon/internal/report"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Config is what a host tells the steward of its process.
type Config struct {
	// Name, Meta and Address are announced, unless they are empty.
	Name, Meta, Address string
	// Patience is how long a process that runs may be unheard. After ReplaceAfter it counts as lost.
	Patience, ReplaceAfter time.Duration
	// Ask checks an edit, and passes it to tob.TOB.Edit. Ended hears how it has ended, perhaps at once.
	Ask func(e tob.Edit, ended func(error)) (cancel func())
	// Tell hears of each edit that is asked for, and with an error of one that is not possible yet.
	Tell func(what string, err error)
	// Told is the highest epoch that a peer has told of. It may be nil.
	Told func() uint64
}

// Part is the steward at one process. Its methods belong to the event loop.
type Part struct {
	// Look and Plan are seams for the broken stewards of the kill board. Look gives the condition of a
	// process. Plan gets each edit before it is asked for.
	Look func(p process.ID) Condition
	Plan func(e tob.Edit) tob.Edit

	watch
	clock    process.Clock
	interval time.Duration
	config   Config
	limits   limits
	keeps    func(p process.ID) bool

	announced           bool
	announcing, tending request
	reviving            revival
	said                map[process.ID]string // The last reason why a learner cannot vote.
}

// request is an edit of the steward.
type request struct {
	epoch  uint64 // The one that it makes, 0 if no edit is in flight.
	what   string
	cancel func()
	err    error
	age    int    // Ticks since it was first asked for.
	said   string // The last failure, which is told once.
}

// With adds the steward to a variant whose members can change. The host calls Start.
func With(v seasons.Variant) seasons.Variant {
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Status]{
		Name: "steward", Messages: []Status{{}},
		New: func(h seasons.Host, net retransmit.Net[Status]) seasons.Receiver[Status] {
			s, o := Of(h), h.Options.Omega
			s.clock, s.interval, s.keeps, s.said = h.Clock, o.Interval, h.Roles.Keeps, map[process.ID]string{}
			s.watch = watch{net: net, source: report.Of(h), healthy: h.Healthy, timeout: s.ticks(o.Timeout)}
			s.Look, s.Plan = s.condition, func(e tob.Edit) tob.Edit { return e }
			return s
		},
	})
	detect, broadcast := v.Omega, v.Broadcast
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		hooks.Beat = Of(h).onHeartbeat
		return detect(h, net, c, hooks)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		s := Of(h)
		parts.Editing.Works = func(p process.ID) bool { return s.Look(p).Ready }
		s.tob = broadcast(h, parts)
		return s.tob
	}
	return v
}

// Of returns the steward of an incarnation whose variant comes from With.
func Of(h seasons.Host) *Part { return seasons.Meet[Part](h) }

// Start begins the ticks. It sends nothing.
func (s *Part) Start(c Config) {
	s.config, s.limits = c, limits{s.ticks(c.Patience), s.ticks(c.ReplaceAfter)}
	s.wind()
}

// ticks returns a number of ticks that take at least so long. The first one may come at once.
func (s *Part) ticks(d time.Duration) int { return int(min(d/s.interval, forEver)) + 1 }

func (s *Part) wind() {
	if c, ok := s.clock.(interface{ Beside(time.Duration, func()) }); ok {
		c.Beside(s.interval, s.tick) // A real host lets the tick ride with the heartbeat.
	} else {
		s.clock.After(s.interval, s.tick)
	}
}

func (s *Part) tick() {
	s.wind()
	c := s.tob.Configurations.Latest()
	s.count(c)
	s.sendStatus(c)
	s.revive(c)
	if s.follow(&s.announcing, c) {
		s.announce(c)
	}
	if s.follow(&s.tending, c) && s.leads() && tended(c) {
		e, what := s.limits.chore(c, s.Look)
		s.ask(&s.tending, c, e, what)
		s.explain(c)
	}
}

// Turn withdraws the edit of a leader that leads no more. The broadcast would pass it to the next leader.
func (s *Part) Turn() {
	if s.tending.epoch != 0 && !s.leads() {
		s.tending.withdraw()
	}
}

// retryTicks is the pause after a rejection.
const retryTicks = 4

// follow ends a request that is made, outdated or due to be planned again. It reports whether none is left.
func (s *Part) follow(r *request, c tob.Configuration) (idle bool) {
	if r.epoch == 0 {
		return true
	}
	switch r.age++; {
	case c.Epoch >= r.epoch:
		r.age, r.said = 0, ""
	case r.age%retryTicks != 0:
		return false
	case r.age >= s.limits.patience:
		why := cmp.Or(r.err, errUndecided)
		if said := r.what + why.Error(); said != r.said {
			r.said = said
			s.config.Tell(r.what, why)
		}
	}
	r.withdraw()
	return true
}

func (r *request) withdraw() {
	r.cancel()
	r.epoch = 0
}

// ask asks for an edit of one configuration, unless its text is empty.
func (s *Part) ask(r *request, c tob.Configuration, e tob.Edit, what string) {
	if what != r.what {
		r.what, r.age = what, 0
	}
	if what == "" {
		return
	}
	e = s.Plan(e)
	e.Epoch = c.Epoch + 1
	r.epoch, r.err = e.Epoch, nil
	if r.cancel = s.config.Ask(e, func(err error) { r.err = err }); r.age == 0 && r.err == nil {
		s.config.Tell(what, nil)
	}
}

// announce tells the cluster the name, the bytes and the address of this process, once in each start.
func (s *Part) announce(c tob.Configuration) {
	self := s.net.Self()
	if s.announced || s.leader() == 0 || !slices.Contains(c.Processes(), self) {
		return
	}
	home := c.Home(self)
	label, e := home.Label, tob.Edit{}
	label.Name, label.Meta = cmp.Or(s.config.Name, label.Name), cmp.Or(s.config.Meta, label.Meta)
	if label != home.Label {
		e.Labels = map[process.ID]tob.Label{self: label}
	}
	if own := s.config.Address; own != "" && own != home.Address {
		e.Addresses = map[process.ID]string{self: own}
	}
	const what = "announce the name and the address"
	switch others := c.Named(label.Name); {
	case e.Labels == nil && e.Addresses == nil:
		// An earlier configuration may agree by chance. Later, an operator may give another address.
		s.announced = s.config.Told == nil || c.Epoch >= s.config.Told()
	case label.Name != home.Label.Name && others != nil:
		s.tellOnce(self, what,
			fmt.Errorf("%v has the name %q: expected a name of its own", others[0], label.Name))
	default:
		s.ask(&s.announcing, c, e, what)
	}
}

// explain tells why a learner that runs gets no vote, if an operator can change that.
func (s *Part) explain(c tob.Configuration) {
	for _, p := range c.Learners {
		seen, old := s.Look(p), c.Succeeds(p)
		what := fmt.Sprintf("make %v a member", p)
		switch {
		case !seen.Heard || !waits(c, p):
		case seen.Lacks > 0:
			s.tellOnce(p, what, fmt.Errorf("the machine of %v lacks version %d, which all members have: "+
				"expected the same build: upgrade it", p, seen.Lacks))
		case old != 0 && s.Look(old).Heard && !slices.Contains(c.Target, p):
			s.tellOnce(p, what, fmt.Errorf("%v has its name %q, and runs: expected one machine for a name: "+
				"stop one of the two", old, c.Home(p).Label.Name))
		case s.peer(p).slow >= s.limits.patience:
			s.tellOnce(p, what, fmt.Errorf("%v has not caught up with the leader: expected room on the link "+
				"between them: if this lasts, lower the load", p))
		}
	}
}

func (s *Part) tellOnce(about process.ID, what string, err error) {
	if s.said[about] != err.Error() {
		s.said[about] = err.Error()
		s.config.Tell(what, err)
	}
}
