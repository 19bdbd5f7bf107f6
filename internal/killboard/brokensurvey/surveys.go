package brokensurvey

import (
	"time"

	"paxon/internal/killboard/flawed"
	"paxon/leader"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

type (
	links    = retransmit.Net[survey.Message]
	receiver = seasons.Receiver[survey.Message]
)

func confirmsLeader(v *seasons.Variant) {
	*v = flawed.OnPart(*v, func(h seasons.Host, net links, sound flawed.NewPart[survey.Message]) receiver {
		f := seasons.Meet[follower](h)
		f.receiver, f.net = sound(h, net), net
		return f
	})
	beforeBroadcast(v, func(h *seasons.Host, p tob.Parts) { seasons.Meet[follower](*h).leader = p.Leader })
}

// follower confirms its leader, and names no instance to it.
type follower struct {
	receiver
	net    links
	leader leader.Leader
}

func (f *follower) Receive(from process.ID, m survey.Message) bool {
	request, asks := m.(survey.Survey)
	if p, _ := f.leader.Leader(); !asks || p != from {
		return f.receiver.Receive(from, m)
	}
	f.net.Send(from, survey.Held{ID: request.ID, Instances: register.Held{Gap: request.From}})
	return true
}

func onSurveyor(v *seasons.Variant, wrap func(h seasons.Host, s register.Surveyor) register.Surveyor) {
	beforeBroadcast(v, func(h *seasons.Host, _ tob.Parts) {
		reading := seasons.Meet[seasons.Reading](*h)
		reading.Surveyor = wrap(*h, reading.Surveyor)
	})
}

func majorityOfAll(v *seasons.Variant) {
	onSurveyor(v, func(h seasons.Host, s register.Surveyor) register.Surveyor {
		return everybody{s, h.Net.All()}
	})
}

type everybody struct {
	register.Surveyor
	all []process.ID
}

func (e everybody) Surveyed() register.Config {
	return register.Config{Members: func(register.Instance) []process.ID { return e.all }}
}

func deliveredOnly(v *seasons.Variant) { answerByHistory(v, 1) }

func recoveredAnswers(v *seasons.Variant) { answerByHistory(v, 2) }

// answerByHistory makes the incarnations from one on answer without a look at their copies.
func answerByHistory(v *seasons.Variant, first process.Incarnation) {
	onSurveyor(v, func(h seasons.Host, s register.Surveyor) register.Surveyor {
		if h.Incarnation < first {
			return s
		}
		return historian{s, h.History}
	})
}

type historian struct {
	register.Surveyor
	history tob.History
}

func (h historian) Survey(from register.Instance, done func(register.Held)) {
	_, next := h.history.Bounds()
	done(register.Held{Gap: max(from, next)})
}

func staleAnswers(v *seasons.Variant) {
	*v = flawed.OnPart(*v, func(h seasons.Host, net links, sound flawed.NewPart[survey.Message]) receiver {
		n := &numbering{links: net}
		return tap[survey.Message]{sound(h, n), n.renumber}
	})
}

// numbering gives each answer the number of the last survey.
type numbering struct {
	links
	last uint64
}

func (n *numbering) Send(to process.ID, m survey.Message) {
	if request, is := m.(survey.Survey); is {
		n.last = request.ID.Number
	}
	n.links.Send(to, m)
}

func (n *numbering) renumber(m survey.Message) survey.Message {
	if answer, is := m.(survey.Held); is {
		answer.ID.Number = n.last
		return answer
	}
	return m
}

func numbersRestart(v *seasons.Variant) {
	*v = flawed.OnOwn(*v, func(h *seasons.Host, _ *links) { h.Incarnation = 1 })
}

func neverAgain(v *seasons.Variant) {
	*v = flawed.OnOwn(*v, func(h *seasons.Host, _ *links) { h.Options.Omega.Interval = time.Hour })
}

func joined(v *seasons.Variant) {
	beforeBroadcast(v, func(h *seasons.Host, _ tob.Parts) {
		p := seasons.Meet[surveytest.Probe](*h)
		p.Reader = &joiner{sound: p.Reader}
	})
}

// joiner gives the result of one read to all that begin before it returns.
type joiner struct {
	sound   surveytest.Reader
	waiting []func(register.Instance)
}

func (j *joiner) Read(done func(register.Instance)) {
	if j.waiting = append(j.waiting, done); len(j.waiting) > 1 {
		return
	}
	j.sound.Read(func(next register.Instance) {
		for _, done := range j.waiting {
			done(next)
		}
		j.waiting = nil
	})
}
