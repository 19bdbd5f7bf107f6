package flawed

import (
	"bytes"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/byzantine"
)

// provenLinks stand between the links and the registers of the season byzantine. Each function may be nil.
type provenLinks struct {
	retransmit.Net[proven.Message]
	parts *byzantine.Parts
	inner seasons.Receiver[proven.Message]
	// sent is called after each Send. Heard returns the message that the registers get.
	sent  func(to process.ID, m proven.Message)
	heard func(from process.ID, m proven.Message) proven.Message
}

func (l *provenLinks) Send(to process.ID, m proven.Message) {
	if l.Net.Send(to, m); l.sent != nil {
		l.sent(to, m)
	}
}

func (l *provenLinks) Receive(from process.ID, m proven.Message) (accepted bool) {
	if l.heard != nil {
		m = l.heard(from, m)
	}
	return l.inner.Receive(from, m)
}

func (l *provenLinks) Restarted(p process.ID) { l.inner.Restarted(p) }

// onProvenLinks changes the links of the season byzantine.
func onProvenLinks(v seasons.Variant, change func(l *provenLinks)) seasons.Variant {
	return OnPart(v, func(
		h seasons.Host, net retransmit.Net[proven.Message], sound NewPart[proven.Message],
	) seasons.Receiver[proven.Message] {
		l := &provenLinks{Net: net, parts: byzantine.Of(h)}
		l.inner = sound(h, l)
		change(l)
		return l
	})
}

// waived stands for a signature that a flawed process does without.
const waived = "waived"

// waiving accepts waived as the signature of statements with a prefix.
type waiving struct {
	process.Signer
	prefix string
}

func (s waiving) Check(key process.ID, statement []byte, signature process.Signature) bool {
	return string(signature) == waived && bytes.HasPrefix(statement, []byte(s.prefix)) ||
		s.Signer.Check(key, statement, signature)
}

func waivingProofs(prefix string) seasons.Variant {
	return proving(func(c *proven.Config) { c.Signer = waiving{c.Signer, prefix} })
}

// withoutProofs waives the certificate of each vote that a process hears of.
func withoutProofs() seasons.Variant {
	return onProvenLinks(waivingProofs(verifyPrefix), func(l *provenLinks) {
		believe := func(m proven.ViewChange) proven.ViewChange {
			var proof []proven.Signed
			for _, p := range l.All()[:l.parts.Registers.Quorum] {
				proof = append(proof, proven.Signed{By: p, Signature: []byte(waived)})
			}
			m.Votes = slices.Clone(m.Votes)
			for i := range m.Votes {
				m.Votes[i].Proof = proof
			}
			return m
		}
		l.heard = func(_ process.ID, m proven.Message) proven.Message {
			switch m := m.(type) {
			case proven.ViewChange:
				return believe(m)
			case proven.NewView:
				m.Changes = slices.Clone(m.Changes)
				for i, c := range m.Changes {
					m.Changes[i] = believe(c)
				}
				return m
			}
			return m
		}
	})
}

// ownCheckpoints takes each STABLE of a process for that of its receiver too.
func ownCheckpoints() seasons.Variant {
	return onProvenLinks(waivingProofs(stablePrefix), func(l *provenLinks) {
		l.sent = func(to process.ID, m proven.Message) {
			if stable, is := m.(proven.Stable); is {
				stable.Signed = proven.Signed{By: to, Signature: []byte(waived)}
				l.inner.Receive(to, stable)
			}
		}
	})
}

// acceptingLate answers a quorum of VERIFYs with ACCEPTED, although the process has left their view.
func acceptingLate() seasons.Variant {
	type verified struct {
		view     process.View
		instance register.Instance
		digest   proven.Digest
	}
	return onProvenLinks(compose(byzantine.Season()), func(l *provenLinks) {
		senders := map[verified][]process.ID{}
		l.heard = func(from process.ID, m proven.Message) proven.Message {
			v, is := m.(proven.Verify)
			key, r := verified{v.View, v.Instance, v.Digest}, l.parts.Registers
			if !is || slices.Contains(senders[key], from) {
				return m
			}
			if senders[key] = append(senders[key], from); len(senders[key]) == r.Quorum && v.View < r.View() {
				for _, p := range l.All() {
					l.Send(p, proven.Accepted{View: v.View, Instance: v.Instance, Digest: v.Digest})
				}
			}
			return m
		}
	})
}
