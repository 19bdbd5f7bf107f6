package survey

import (
	"slices"

	"paxon/consensus"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// With adds reads to a variant, and keeps its name. They go through the order unless v is Surveyable and
// has no liars. So wrappers that only watch the parts belong around the result.
func With(v seasons.Variant) seasons.Variant {
	sound, first, broadcast := isSound(v), v.ProposerFirst(), v.Broadcast
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "survey", Messages: []Message{Survey{}, Held{}, Begin{}},
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			r := Of(h)
			r.net, r.clock, r.patience = net, h.Clock, h.Options.Omega.Interval
			r.pause.clock = h.Clock
			r.polls.request.ID.Incarnation = h.Incarnation
			return r
		},
	})
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		r, offered := Of(h), seasons.Meet[seasons.Reading](h)
		r.method, r.parts = ByOrder, &seasons.Reading{}
		if sound && offered.Surveyor != nil {
			r.parts, r.polls.config = offered, offered.Surveyor.Surveyed()
			offered.ProposerFirst = offered.ProposerFirst || first
			if h.Roles.Keeps(h.Net.Self()) {
				r.method = BySurvey
			}
		}
		h.Configurations.Subscribe(r.reconfigured)
		parts.Consensus = settling{parts.Consensus, r}
		r.broadcast = broadcast(h, parts)
		return r.broadcast
	}
	return v
}

// isSound reports whether a survey finds every decision of a variant.
func isSound(v seasons.Variant) bool { return v.Surveyable() && v.Liars == nil }

// Of returns the reads of a process whose variant comes from With. Any constructor may call it. The result is
// ready once all constructors have run.
func Of(h seasons.Host) *Reads { return seasons.Meet[Reads](h) }

// settling tells the reads how far the broadcast has come, by deliveries or by an image.
type settling struct {
	consensus.Array
	reads *Reads
}

func (s settling) Settle(next register.Instance) {
	s.Array.Settle(next)
	s.reads.reissue()
	s.reads.release(next)
}
