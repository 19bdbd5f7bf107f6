package brokensurvey

import (
	"paxon/conformance"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// Part is a variant for three processes whose reads have a flaw.
type Part struct {
	conformance.Flaw
	// Sound names the composition without the flaw.
	Sound string
	// Variant has the reads already: it needs no survey.With.
	Variant seasons.Variant
}

// Parts lists the broken reads.
func Parts() []Part {
	const short = "lease=20ms" // Many such leases fit into a random run.
	patient := part("survey-never-again", "a lost SURVEY is not repeated", "", "paxos", neverAgain)
	patient.Properties = []string{surveytest.Progress}
	return []Part{
		part("confirms-leader", "a leader only asks whether a majority still follows it", "trap A1",
			"crash-stop", confirmsLeader),
		part("survey-majority-of-all", "a majority of all processes counts, not of the acceptors", "trap A1",
			"roles=pal.l.l", majorityOfAll),
		part("survey-delivered-only", "a copy names only the instances that it has delivered", "",
			"paxos", deliveredOnly),
		part("survey-stale-answers", "an answer to an earlier survey counts", "", "paxos", staleAnswers),
		part("survey-numbers-restart", "an answer to an earlier incarnation counts", "",
			"roles=pal.l.l", numbersRestart),
		part("survey-joined", "a read joins the survey in flight", "", "paxos", joined),
		part("survey-recovered-answers", "a copy of Winter answers after its restart", "",
			"winter", recoveredAnswers),
		patient,
		part("lease-looks-first", "the holder has looked at the clock before the read", "trap A5",
			short, looksFirst),
		part("lease-forgotten", "a copy answers at once after its restart", "trap A5", "lease", forgotten),
		part("lease-from-grant", "the holder counts from the arrival of a grant", "", "lease", fromGrant),
		part("lease-reads-delivered", "the holder waits for no write in flight", "",
			short+"+two-votes", readsDelivered),
		part("lease-ends-on-hint", "a copy ends its grant when it suspects the holder", "trap F13",
			"lease", endsOnHint),
		part("lease-kept", "the holder keeps its lease after RELEASE", "trap F13", "lease", keptAfterRelease),
		part("pass-never-revoked", "readers keep their pass when the lease changes", "",
			"lease", neverRevoked),
		part("first-forced", "reads pass a write in flight, although a follower may deliver it first", "",
			short+"+two-votes", forcedFirst),
	}
}

func part(name, broken, source, sound string, change func(v *seasons.Variant)) Part {
	v, err := catalog.ByName(sound)
	if err != nil {
		panic("broken: " + err.Error())
	}
	v = survey.With(v)
	change(&v)
	flaw := conformance.Flaw{Name: name, Broken: broken, Source: source}
	flaw.Properties = []string{surveytest.Latest}
	return Part{flaw, sound, v}
}

// beforeBroadcast runs before the last constructor, which connects the reads with the other parts.
func beforeBroadcast(v *seasons.Variant, change func(h *seasons.Host, parts tob.Parts)) {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		change(&h, parts)
		return sound(h, parts)
	}
}

// tap shows the part with the messages M other messages than it receives.
type tap[M any] struct {
	seasons.Receiver[M]
	change func(m M) M
}

func (t tap[M]) Receive(from process.ID, m M) bool { return t.Receiver.Receive(from, t.change(m)) }
