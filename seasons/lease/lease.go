package lease

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/seasons"
	"paxon/tob"
)

// Default is the duration of the plain season. It is below the default Omega.Timeout, so the grants to a
// crashed leader end before its heartbeats time out.
const Default = 200 * time.Millisecond

// The bounds of a duration.
const (
	shortest = 10 * time.Millisecond
	longest  = time.Minute
)

// Parse reads the parameter of the season, such as "500ms" or "2s". The empty one is Default.
func Parse(text string) (time.Duration, error) {
	if text == "" {
		return Default, nil
	}
	number, unit := strings.TrimSuffix(text, "s"), time.Second
	if before, is := strings.CutSuffix(text, "ms"); is {
		number, unit = before, time.Millisecond
	}
	n, err := strconv.ParseUint(number, 10, 32)
	if err != nil || number == text {
		n = 0
	}
	d := time.Duration(n) * unit
	return d, check(d, text)
}

func check(d time.Duration, text string) error {
	if d < shortest || d > longest || d%time.Millisecond != 0 {
		return fmt.Errorf("lease=%s: expected whole milliseconds or seconds from 10ms to 60s, as in "+
			"lease=500ms; leave it out for %v", text, Default)
	}
	return nil
}

// Season gives the leader leases of a duration, which should be several round trips. Variant.Check reports
// one that Parse would refuse. The duration is in the variant's name, so a restart cannot shorten it.
func Season(d time.Duration) seasons.Season {
	s := seasons.Season{
		Name:     "lease",
		Editable: true,
		Assumes:  "that all clocks run at the same rate within 10 %, also while a machine is stopped",
		Needs:    []seasons.Claim{seasons.Acceptors, seasons.OneLeader},
		Contradicts: map[string]string{
			"fast": "a lease lets one process decide, and fast rounds let all",
		},
		Check: func(int) error { return check(d, d.String()) },
		Apply: seasons.KeepProposerFirst(func(v seasons.Variant) seasons.Variant { return apply(v, d) }),
	}
	if d != Default {
		s.Parameters = fmt.Sprintf("%dms", d.Milliseconds())
	}
	return s
}

// apply must come before the seasons that learn from an ackWRITE on the links, two-votes and votes. They then
// see it only after its release. All three are in one layer, which Compose orders by name.
func apply(regular seasons.Variant, d time.Duration) seasons.Variant {
	v := regular
	v.Entangled = true
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "lease", Messages: []Message{Request{}, Grant{}, Release{}},
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			p := seasons.Meet[part](h)
			p.grantor = grantor{net: net, clock: h.Clock, duration: d}
			p.holder = holder{net: net, incarnation: h.Incarnation, duration: d, released: -1}
			p.holder.releases = h.Options.Omega.Failover != omega.ByTimeout
			return p
		},
	})
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		p := seasons.Meet[part](h)
		p.grantor.answers = reluctant.New(net)
		return regular.Registers(h, links{p.grantor.answers, p}, c)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p, reading := seasons.Meet[part](h), seasons.Meet[seasons.Reading](h)
		if p.holder.first = reading.ProposerFirst; p.holder.first {
			parts.Consensus = deciding{parts.Consensus, &p.holder}
		}
		t := regular.Broadcast(h, parts)
		if reading.Surveyor == nil {
			return t // Other registers cannot name their values, so there are no grants.
		}
		p.grantor.start(reading.Surveyor, t.Leader, h.Incarnation > 1)
		if clock, tells := h.Clock.(process.Monotonic); tells {
			p.holder.start(clock, reading.Surveyor.Surveyed(), t)
			reading.Lease = &p.holder
		}
		return t
	}
	return v
}

// part is both sides of the lease at one process.
type part struct {
	grantor grantor
	holder  holder
}

func (p *part) Receive(from process.ID, m Message) bool {
	switch m := m.(type) {
	case Request:
		p.grantor.onRequest(from, m)
	case Grant:
		p.holder.onGrant(from, m)
	case Release:
		p.grantor.onRelease(from, m)
	}
	return true
}

// Turn implements seasons.Turner.
func (p *part) Turn() { p.holder.turn() }

// Restarted keeps the grant of the process, whose new incarnation waits for its end.
func (*part) Restarted(process.ID) {}

// links are those of the registers. The registers cancel answers that are out of date, which bounds the held
// ones.
type links struct {
	*reluctant.Net[register.Message]
	part *part
}

func (n links) SSend(to process.ID, m register.Message) retransmit.Ticket {
	switch request := m.(type) {
	case register.Read:
	case register.Write:
		if h := &n.part.holder; !h.first {
			h.expose(request.Instance)
		}
	default:
		if n.part.grantor.excludes(to) {
			return n.Hold(to, m)
		}
	}
	return n.Net.SSend(to, m)
}
