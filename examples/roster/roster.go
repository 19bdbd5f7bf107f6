package roster

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Default is a duration that suits processes on several continents.
const Default = 2 * time.Second

// Season gives all processes leases of a duration, which should be several round trips.
func Season(d time.Duration) seasons.Season {
	s := seasons.Season{
		Name: "roster", Assumes: "that all clocks run at the same rate within 10 %",
		With: func(text string) (seasons.Season, error) {
			d, err := time.ParseDuration(text)
			return Season(d), err
		},
		Check: func(int) error {
			if d < 10*time.Millisecond {
				return fmt.Errorf("roster=%v: expected at least 10ms", d)
			}
			return nil
		},
		Needs: []seasons.Claim{
			seasons.Acceptors, seasons.FixedAcceptors, seasons.MajorityQuorums, seasons.OneLeader,
			seasons.AskingAll, seasons.WholeValues,
		},
		Excludes: []string{"lease", "votes", "two-votes"}, // They also act on an ackWRITE.
		Apply:    seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant { return apply(v, d) }),
	}
	if d != Default {
		s.Parameters = d.String()
	}
	return s
}

func apply(regular seasons.Variant, d time.Duration) seasons.Variant {
	v := regular
	v.Entangled = true
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[message]{
		Name: "roster", Messages: []message{ask{}, grant{}, vote{}}, WaitingEach: 2,
		New: func(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
			p := seasons.Meet[part](h)
			p.duration, p.incarnation, p.suspects, p.net = d, h.Incarnation, h.Suspects, net
			p.grants, p.promised = map[process.ID]grant{}, map[process.ID]time.Duration{}
			p.cast, p.tallies = map[register.Instance]cast{}, map[register.Instance]tally{}
			return p
		},
	})
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		p := seasons.Meet[part](h)
		p.array = regular.Registers(h, links{net, p}, c)
		return settling{p.array, p}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p, reading := seasons.Meet[part](h), seasons.Meet[seasons.Reading](h)
		p.log = regular.Broadcast(h, parts)
		if clock, tells := h.Clock.(process.Monotonic); tells && reading.Surveyor != nil {
			p.clock, p.copies, reading.Lease = clock, reading.Surveyor, p
			p.start()
		}
		return p.log
	}
	return v
}

type message interface{ ofRoster() }

type (
	ask struct {
		Incarnation process.Incarnation
		At          time.Duration // Only the holder compares it with a clock.
	}
	grant struct {
		To     ask
		Unused register.Instance
	}
	vote struct {
		Ack     register.AckWrite
		Holders []process.ID
	}
)

func (ask) ofRoster()   {}
func (grant) ofRoster() {}
func (vote) ofRoster()  {}

// Periodic tells package costs that these messages follow the clock, and not the decisions.
func (ask) Periodic()   {}
func (grant) Periodic() {}

// part is the season at one process, which is holder and acceptor at once, and may be the leader.
type part struct {
	duration    time.Duration
	incarnation process.Incarnation
	suspects    func(p process.ID) bool
	net         retransmit.Net[message]
	array       register.Array
	log         *tob.TOB
	clock       process.Monotonic // Nil where there are no leases, as in the model checker.
	copies      register.Surveyor

	grants   map[process.ID]grant         // The holder's: the latest of each acceptor.
	promised map[process.ID]time.Duration // The acceptor's: until when it names each holder,
	cast     map[register.Instance]cast   // and its votes in the instances that are open here.
	tallies  map[register.Instance]tally  // The leader's.
}

func (p *part) start() {
	if p.incarnation > 1 { // The acceptor has forgotten its grants, so any process may hold one.
		for _, holder := range p.net.All() {
			p.promised[holder] = p.clock.Now() + p.duration
		}
	}
	p.clock.After(0, p.tick)
}

func (p *part) tick() {
	p.renew()
	p.voteAgain()
	p.clock.After(p.duration/4, p.tick)
}

func (p *part) Receive(from process.ID, m message) bool {
	switch m := m.(type) {
	case ask:
		p.onAsk(from, m)
	case grant:
		p.onGrant(from, m)
	case vote:
		p.onVote(from, m)
	}
	return true
}

func (*part) Restarted(process.ID) {}
