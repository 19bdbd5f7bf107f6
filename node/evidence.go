package node

import (
	"encoding/base64"
	"fmt"

	"github.com/sirupsen/logrus"

	"paxon/node/secure"
	"paxon/process"
	"paxon/register/proven"
	"paxon/seasons"
	"paxon/seasons/byzantine"
	"paxon/tob"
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

// court reports the view and the evidence of a process. It belongs to the event loop. Nil reports nothing.
type court struct {
	parts  *byzantine.Parts
	all    []process.ID
	liars  int
	keys   *secure.Verifier
	log    logrus.FieldLogger
	logged int // How many convictions the log has.
}

type newBroadcast = func(seasons.Host, tob.Parts) *tob.TOB

// observed wraps a constructor of the variant, because only a constructor can find the parts of a season.
func (n *Node) observed(build newBroadcast) newBroadcast {
	return func(h seasons.Host, parts tob.Parts) *tob.TOB {
		n.loop.court = &court{
			parts: byzantine.Of(h), all: n.config.ids(), liars: n.liars, keys: &n.signer.Verifier, log: n.log,
		}
		return build(h, parts)
	}
}

func (c *court) status() *ByzantineStatus {
	if c == nil {
		return nil
	}
	s := &ByzantineStatus{Liars: c.liars}
	if c.parts.Registers == nil {
		return s
	}
	s.View = c.parts.Registers.View()
	for _, e := range c.parts.Registers.Evidence() {
		text := func(p proven.Proposal) []byte {
			return c.keys.AppendText(nil, proven.ProposalStatement(e.View, e.Instance, p.Digest))
		}
		s.Convictions = append(s.Convictions,
			Conviction{e.Liar(c.all), e, [2][]byte{text(e.First), text(e.Second)}})
	}
	return s
}

// look logs the convictions that are new since the start.
func (c *court) look() {
	if c == nil || c.parts.Registers == nil {
		return
	}
	all := c.parts.Registers.Evidence()
	for _, e := range all[c.logged:] {
		encode := base64.StdEncoding.EncodeToString
		signed := func(p proven.Proposal) string {
			return fmt.Sprintf("%s %s", encode([]byte(p.Digest)), encode(p.Signature))
		}
		c.log.WithFields(logrus.Fields{
			"liar": e.Liar(c.all).String(), "view": uint64(e.View), "instance": uint64(e.Instance),
			"first": signed(e.First), "second": signed(e.Second),
		}).Error("a process has lied: it has signed two proposals for one instance")
	}
	c.logged = len(all)
}
