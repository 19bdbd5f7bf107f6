package flawed

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"time"

	"paxon/omega/views"
	"paxon/process"
	"paxon/register/proven"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/byzantine"
	"paxon/seasons/fall"
	"paxon/sim"
	"paxon/sim/liar"
	"paxon/tob"
)

// The sound Byzantine variants.
const (
	threeSteps = "byzantine"
	twoSteps   = "byzantine+fall"
)

// ofByzantine are flaws of the variants for processes that lie.
func ofByzantine() []Composition {
	all := slices.Concat(ofRules(), ofProofs(), ofWariness())
	for i := range all {
		c := &all[i]
		c.Sound, c.Processes = cmp.Or(c.Sound, threeSteps), cmp.Or(c.Processes, 4)
	}
	return all
}

// disagreement is the properties that break when correct processes decide differently.
func disagreement() []string { return []string{proven.Agreement, sim.TotalOrder} }

// ofRules are flaws of the thresholds, and of the choice of a value.
func ofRules() []Composition {
	includes := func(c *proven.Config) { c.Excludes = false }
	return []Composition{
		{
			Flaw:    flaw("learner-f+1", "f + 1 equal ACCEPTEDs decide", "trap C1", disagreement()),
			Variant: proving(func(c *proven.Config) { c.Deciders = c.Liars + 1 }),
		},
		{
			Flaw:    flaw("any-leader", "a view opens on the word of its leader", "trap C2", disagreement()),
			Variant: proving(func(c *proven.Config) { c.Witnesses = 1 }),
		},
		{
			Flaw: flaw("any-certificate", "the vote of the lowest view is forced", "trap C3",
				disagreement()),
			Variant: proving(func(c *proven.Config) { c.Choose = lowest }),
		},
		{
			Flaw: flaw("no-verify",
				"four processes take two steps, and a leader that has lied still counts", "trap C5",
				disagreement()),
			Variant: proving(includes, fall.Season()),
			Sound:   twoSteps,
		},
		{
			Flaw: flaw("fast-5", "five processes take two steps, and a leader that has lied still counts",
				"trap C5", disagreement()),
			Variant:   proving(includes, fall.Season()),
			Sound:     twoSteps,
			Processes: 5,
		},
		{
			Flaw: flaw("fast-6-lone",
				"a value of the highest view is forced only if n − 3f have voted for it", "trap C6",
				disagreement()),
			Variant: proving(func(c *proven.Config) { c.Choose = ifCommon(c.Quorum - 2*c.Liars) },
				fall.Season()),
			Sound:     twoSteps,
			Processes: 6,
		},
	}
}

// ofProofs are flaws of votes and of their proofs.
func ofProofs() []Composition {
	return []Composition{
		{
			Flaw: flaw("no-proof", "a vote in a VIEWCHANGE counts without its certificate", "trap C2",
				disagreement()),
			Variant: withoutProofs(),
		},
		{
			Flaw: flaw("certificate-unchecked",
				"the signatures of a certificate are counted, and not checked", "trap C2", disagreement()),
			Variant: proving(func(c *proven.Config) { c.Signer = anyVerify{c.Signer} }),
		},
		{
			Flaw: flaw("certificate-of-other-instance", "a certificate holds for other instances too",
				"trap C2", disagreement()),
			Variant: proving(func(c *proven.Config) { c.Signer = anyInstance{c.Signer} }),
		},
		{
			Flaw: flaw("late-accept", "a process votes in a view that it has left", "trap C4",
				disagreement()),
			Variant: acceptingLate(),
		},
		{
			Flaw:    flaw("unforced", "an ACCEPTED leaves before the fsync", "trap C4", disagreement()),
			Variant: proving(func(c *proven.Config) { c.Copies = unforcedCopies{c.Copies} }, fall.Season()),
			Sound:   twoSteps,
		},
		{
			Flaw: flaw("drops-without-checkpoint",
				"a process drops its votes once it has delivered them itself", "",
				[]string{sim.Certificate}),
			Variant: ownCheckpoints(),
			Seeds:   20,
		},
	}
}

// ofWariness are flaws of the broadcast and of the change of views.
func ofWariness() []Composition {
	stuck := []string{sim.ByzantineTermination, sim.Termination}
	return []Composition{
		{
			Flaw: flaw("client-unsigned", "the signatures of clients are not checked", "",
				[]string{sim.ByzantineValidity}),
			Variant: wary(func(w *tob.Wary) { w.Signer = anySignature{w.Signer} }),
			Seeds:   40,
		},
		{
			Flaw: flaw("pull-believes-one", "a process delivers the batches of a single UPDATE", "",
				[]string{sim.TotalOrder, sim.ByzantineValidity}),
			Variant: wary(func(w *tob.Wary) { w.Liars = 0 }), Seeds: 60,
		},
		{
			Flaw: flaw("view-by-one", "a process shares the wish of f others for a view", "",
				[]string{sim.Tenure}),
			Variant: viewing(func(c *views.Config) { c.Join-- }),
			Seeds:   40,
		},
		{
			Flaw:    flaw("never-suspects", "no time-out ends a view", "", stuck),
			Variant: viewing(func(c *views.Config) { c.Timeout, c.MaxTimeout = time.Hour, time.Hour }),
			Seeds:   100,
		},
		{
			Flaw: flaw("never-relays",
				"a process tells no other of a message that the leader passes over", "", stuck),
			Variant: onBroadcast(compose(byzantine.Season()), func(_ *seasons.Host, p *tob.Parts) {
				p.Net = withoutRelays{p.Net}
			}),
			Narrow: func(c *sim.Config) { c.Lies = []liar.Lie{liar.Censor} },
			Seeds:  200,
		},
		{
			Flaw: flaw("no-quota", "one key may have any number of clients", "", []string{Quota}),
			Variant: onBroadcast(compose(byzantine.Season()), func(_ *seasons.Host, p *tob.Parts) {
				p.Limits.Clients = math.MaxInt32
			}),
			Script: manyClients,
		},
	}
}

// proving is the season byzantine with other registers.
func proving(change func(c *proven.Config), more ...seasons.Season) seasons.Variant {
	return compose(append(more, byzantine.With(byzantine.Changes{
		Registers: func(_ seasons.Host, c *proven.Config) { change(c) },
	}))...)
}

// viewing is the season byzantine with another change of views.
func viewing(change func(c *views.Config)) seasons.Variant {
	return compose(
		byzantine.With(byzantine.Changes{Views: func(_ seasons.Host, c *views.Config) { change(c) }}),
	)
}

// wary is the season byzantine with another broadcast.
func wary(change func(w *tob.Wary)) seasons.Variant {
	return onBroadcast(compose(byzantine.Season()), func(h *seasons.Host, p *tob.Parts) {
		p.Wary = &tob.Wary{Liars: byzantine.Of(*h).Registers.Liars, Signer: h.Signer}
		change(p.Wary)
	})
}

// lowest chooses among the votes of the lowest view.
func lowest(votes []proven.Vote) proven.Digest { return slices.MinFunc(votes, byView).Digest }

func byView(a, b proven.Vote) int { return cmp.Compare(a.View, b.View) }

// ifCommon chooses soundly, but only a value that has so many votes in the highest view.
func ifCommon(least int) func(votes []proven.Vote) proven.Digest {
	return func(votes []proven.Vote) proven.Digest {
		highest := slices.MaxFunc(votes, byView).View
		d, count := proven.Choose(votes), 0
		for _, v := range votes {
			if v.View == highest && v.Digest == d {
				count++
			}
		}
		if count < least {
			return ""
		}
		return d
	}
}

// unforcedCopies calls done before the fsync.
type unforcedCopies struct{ process.Disk[proven.Copy] }

func (d unforcedCopies) Put(key uint64, c proven.Copy, done func()) {
	d.Disk.Put(key, c, nil)
	done()
}

// withoutRelays drops the FORWARDs that are sent only once. A process s-sends its own messages to the leader.
type withoutRelays struct{ retransmit.Net[tob.Message] }

func (n withoutRelays) Send(to process.ID, m tob.Message) {
	if _, relayed := m.(tob.Forward); !relayed {
		n.Net.Send(to, m)
	}
}

// anySignature accepts every signature.
type anySignature struct{ process.Signer }

func (anySignature) Check(process.ID, []byte, process.Signature) bool { return true }

// These begin each proven.VerifyStatement and proven.StableStatement.
const (
	verifyPrefix = "verify "
	stablePrefix = "stable "
)

// anyVerify accepts every signature of a VERIFY.
type anyVerify struct{ process.Signer }

func (s anyVerify) Check(key process.ID, statement []byte, signature process.Signature) bool {
	return bytes.HasPrefix(statement, []byte(verifyPrefix)) || s.Signer.Check(key, statement, signature)
}

// anyInstance accepts the signature of a VERIFY for one of the instances nearby.
type anyInstance struct{ process.Signer }

func (s anyInstance) Check(key process.ID, statement []byte, signature process.Signature) bool {
	const nearby = 64
	rest, verifies := bytes.CutPrefix(statement, []byte(verifyPrefix))
	if valid := s.Signer.Check(key, statement, signature); valid || !verifies {
		return valid
	}
	_, n := binary.Uvarint(rest) // The view.
	l, m := binary.Uvarint(rest[n:])
	before, after := statement[:len(verifyPrefix)+n], rest[n+m:]
	for i := range uint64(2 * nearby) {
		other := slices.Concat(before, binary.AppendUvarint(nil, l-nearby+i), after)
		if s.Signer.Check(key, other, signature) {
			return true
		}
	}
	return false
}
