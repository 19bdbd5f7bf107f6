package rig

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// forged begins each command and each state that a liar has made up.
const forged = "forged"

// Rewire replaces the links of the replica.Part in a variant that has one. The function gets the constructor
// of the part, and the links that this would get.
func Rewire(v seasons.Variant, rewire func(h seasons.Host, net PartNet, part NewPart) PartReceiver,
) seasons.Variant {
	v.Own = slices.Clone(v.Own)
	for i, own := range v.Own {
		if p, ok := own.(seasons.OwnPart[replica.Message]); ok {
			part := p.New
			p.New = func(h seasons.Host, net PartNet) PartReceiver { return rewire(h, net, part) }
			v.Own[i] = p
		}
	}
	return v
}

type (
	// PartNet is the links of a replica.Part.
	PartNet = retransmit.Net[replica.Message]
	// PartReceiver takes its messages.
	PartReceiver = seasons.Receiver[replica.Message]
	// NewPart is its constructor.
	NewPart = func(h seasons.Host, net PartNet) PartReceiver
)

// liar is the links of a replica that lies. Its part stays sound, so it knows what a correct one would say.
type liar struct {
	PartNet
	replica *Replica
	random  *rand.Rand
	mute    bool // It sends nothing but lies.
	forges  bool // It vouches for forged images. Otherwise it vouches for the true ones, and serves others.
	parcels int  // So many more it may broadcast.
}

func lying(v seasons.Variant, lies func(h seasons.Host) *rand.Rand) seasons.Variant {
	return Rewire(v, func(h seasons.Host, net PartNet, part NewPart) PartReceiver {
		if random := lies(h); random != nil {
			r := Of(h)
			r.liar = &liar{net, r, random, random.IntN(4) == 0, random.IntN(3) > 0, random.IntN(40)}
			net = r.liar
		}
		return part(h, net)
	})
}

func (l *liar) Send(to process.ID, m replica.Message) {
	if v, ok := m.(replica.Vouch); ok && l.forges {
		m = l.vouch(v)
	}
	if l.random.IntN(4) == 0 {
		l.PartNet.Send(to, l.message())
	} else if !l.mute {
		l.PartNet.Send(to, m)
	}
	if l.parcels > 0 && l.random.IntN(16) == 0 && l.replica.serving {
		l.parcels--
		l.replica.later(Begin, func() { l.replica.parts.Broadcast(l.payload(), func(tob.Outcome) {}) })
	}
}

// forge is an image with another state under the same name.
func forge(i Image) Image {
	i.Body = forged + " " + i.Body
	return i
}

func (l *liar) vouch(honest replica.Vouch) (v replica.Vouch) {
	for _, p := range honest.Images {
		i, _ := l.replica.files.find(p.Image)
		v.Images = append(v.Images, forge(i).proof())
	}
	return v
}

// number is near a true value, or extreme.
func (l *liar) number(truth uint64) uint64 {
	near := truth + l.random.Uint64N(8)
	return [...]uint64{0, 1, truth, near, near - 8, math.MaxUint64}[l.random.IntN(6)]
}

func (l *liar) instance(truth register.Instance) register.Instance {
	return register.Instance(l.number(uint64(truth)))
}

// message is any message of the part.
func (l *liar) message() replica.Message {
	t, image := l.replica.trail, l.replica.files.Newest()
	switch l.random.IntN(7) {
	case 0:
		return replica.Report{
			First: l.instance(t.Next), Next: l.instance(t.Next), Applied: l.instance(t.Next),
			Entries: l.number(t.Entries), Sum: l.random.Uint32(), Fetched: l.random.Int64(),
		}
	case 1:
		return replica.Want{Least: l.instance(image.Next)}
	case 2:
		return replica.Base{Image: image}
	case 3:
		return replica.Compare{From: l.number(t.Entries)}
	case 4:
		return replica.Sums{First: l.number(t.Entries), Sums: make([]uint32, l.random.IntN(8))}
	case 5:
		return replica.Renew{Cut: l.instance(t.Cut)}
	}
	image.Next = l.instance(image.Next)
	return replica.Vouch{Images: []state.Proof{Image{Base: image}.proof()}}
}

// payload asks for a cut, opens sessions, or uses tickets from the history with the grant of another.
func (l *liar) payload() []byte {
	r, parcel := l.replica, state.BeginParcel(nil, 0)
	if r.config.Clock != nil && l.random.IntN(3) == 0 {
		return l.usurpation()
	}
	switch l.random.IntN(3) {
	case 0:
		return state.Ask(r.trail.Cut)
	case 1:
		for range r.config.Limits.Sessions + 1 {
			parcel = state.Entry{Ticket: state.Ticket{Nonce: 1}, Command: make([]byte, 32)}.Append(parcel)
		}
		return parcel
	}
	if r.trail.Next == 0 {
		return nil
	}
	for _, table := range r.applier.Head().Wary.Tables {
		for _, s := range table.Sessions {
			s.Ticket.Sequence++
			command := fmt.Append(secret().Grant(r.Self()%2+1), forged, s.Used)
			parcel = state.Entry{Ticket: s.Ticket, Command: command}.Append(parcel)
		}
	}
	return parcel
}
