package node

import (
	"encoding/base64"
	"fmt"

	"github.com/sirupsen/logrus"

	"paxon/omega"
	"paxon/process"
	"paxon/register/proven"
)

// ByzantineStatus is the part of a Status that only variants with liars have.
type ByzantineStatus struct {
	// Liars is how many processes may lie.
	Liars int
	// View is the view that the process is in. It is 0 for a variant without the season byzantine.
	View process.View
	// Convictions has at most one for each process. They survive a restart.
	Convictions []Conviction
}

// Conviction is the proof that a process has lied. This process has verified it.
type Conviction struct {
	Liar     process.ID
	Evidence proven.Evidence
	// Texts are the bytes under the two signatures, for any implementation of Ed25519.
	Texts [2][]byte
}

func (k *keys) elected(fields logrus.Fields) { fields["view"] = uint64(k.view()) }

// view is ByzantineStatus.View.
func (k *keys) view() process.View {
	if k.parts.Registers == nil {
		return 0
	}
	return k.parts.Registers.View()
}

// evidence returns that of all convictions. There is none without the season byzantine.
func (k *keys) evidence() []proven.Evidence {
	if k.parts.Registers == nil {
		return nil
	}
	return k.parts.Registers.Evidence()
}

func (k *keys) status(s *Status) {
	n := k.node
	s.Byzantine = &ByzantineStatus{Liars: n.liars, View: k.view()}
	for _, e := range k.evidence() {
		text := func(p proven.Proposal) []byte {
			return n.signer.Verifier.AppendText(nil, proven.ProposalStatement(e.View, e.Instance, p.Digest))
		}
		s.Byzantine.Convictions = append(s.Byzantine.Convictions,
			Conviction{e.Liar(n.config.ids()), e, [2][]byte{text(e.First), text(e.Second)}})
	}
}

// heard logs the convictions that are new since the last heartbeat.
func (k *keys) heard(process.ID, omega.Progress) {
	n, all := k.node, k.evidence()
	for _, e := range all[k.logged:] {
		encode := base64.StdEncoding.EncodeToString
		signed := func(p proven.Proposal) string {
			return fmt.Sprintf("%s %s", encode([]byte(p.Digest)), encode(p.Signature))
		}
		n.log.WithFields(logrus.Fields{
			"liar": e.Liar(n.config.ids()).String(), "view": uint64(e.View), "instance": uint64(e.Instance),
			"first": signed(e.First), "second": signed(e.Second),
		}).Error("a process has lied: it has signed two proposals for one instance")
	}
	k.logged = len(all)
}
