package clientcmd

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"paxon/client"
	"paxon/node/secure"
	"paxon/process"
	"paxon/register"
)

// byzantine is the part of an overview that only variants with liars have.
type byzantine struct {
	Liars       int          `json:"liars"` // How many processes may lie.
	View        process.View `json:"view"`
	Accusations []accusation `json:"accusations"`

	answers []answer[client.Status]
}

// The verdicts on evidence.
const (
	proved     = "proved"
	invalid    = "invalid"
	unverified = "unverified"
)

// accusation is evidence against a process. Of several with one verdict, it has the first.
type accusation struct {
	client.Evidence
	Verdict string       `json:"verdict"`
	By      []process.ID `json:"by"` // The processes that have shown such evidence.
}

// typicalFirst moves an answer to the front that most others agree with, if any of them speaks of liars. The
// first answer decides which cluster is shown.
func typicalFirst(answers []answer[client.Status]) []answer[client.Status] {
	kinds, count, wary := make([]string, len(answers)), map[string]int{}, false
	for i, a := range answers {
		if a.err != nil {
			continue
		}
		s, liars := a.value, -1
		if s.Byzantine != nil {
			liars, wary = s.Byzantine.Liars, true
		}
		kinds[i] = fmt.Sprintf("%q %q %d %v %d", s.Cluster, s.Variant, liars, s.Configuration, len(s.Peers))
		count[kinds[i]]++
	}
	if !wary {
		return answers
	}
	i := slices.Index(kinds, slices.MaxFunc(kinds, func(a, b string) int { return count[a] - count[b] }))
	return slices.Concat(answers[i:i+1], answers[:i], answers[i+1:])
}

// distrust replaces the figures that one answer has decided by those that f + 1 answers reach. It returns the
// highest next instance.
func (v *overview) distrust(answers []answer[client.Status]) register.Instance {
	typical := answers[0].value
	v.Byzantine = &byzantine{Liars: typical.Byzantine.Liars, Accusations: []accusation{}, answers: answers}
	enough := min(max(v.Byzantine.Liars, 0), len(answers)-1) + 1
	var views []process.View
	var nexts []register.Instance
	serving := 0
	for _, a := range answers {
		views, nexts = append(views, viewOf(a.value)), append(nexts, a.value.NextBatch)
		if a.value.Ready {
			serving++
		}
	}
	v.Byzantine.View, v.Serves, v.Leader = process.Reached(enough, views), serving >= enough, 0
	if members := typical.Configuration.Members; v.Byzantine.View > 0 && len(members) > 0 {
		v.Leader = v.Byzantine.View.Leader(members)
	}
	for i, r := range v.Processes {
		v.Processes[i].Role = roleOf(r.Process, v.Leader, typical)
	}
	return process.Reached(enough, nexts)
}

func viewOf(s client.Status) process.View {
	if s.Byzantine == nil {
		return 0
	}
	return s.Byzantine.View
}

// weigh collects the evidence of all answers, and verifies it unless the keys are nil.
func (v *overview) weigh(keys secure.PublicKeys) {
	b := v.Byzantine
	if b == nil {
		return
	}
	verifier, err := secure.NewVerifier(v.Cluster, keys)
	for _, a := range b.answers {
		if a.value.Byzantine == nil {
			continue
		}
		shown := a.value.Byzantine.Evidence
		for _, e := range shown[:min(len(shown), len(v.Processes))] {
			switch {
			case keys == nil:
				b.add(e, unverified, a.value.Process)
			case err == nil && e.Proves(verifier):
				b.add(e, proved, a.value.Process)
			default:
				b.add(e, invalid, a.value.Process)
			}
		}
	}
	for i, r := range v.Processes {
		if b.find(r.Process, proved) >= 0 {
			v.Processes[i].Role = "liar"
		}
	}
}

func (b *byzantine) find(accused process.ID, verdict string) int {
	return slices.IndexFunc(b.Accusations,
		func(a accusation) bool { return a.Liar == accused && a.Verdict == verdict })
}

func (b *byzantine) add(e client.Evidence, verdict string, by process.ID) {
	i := b.find(e.Liar, verdict)
	if i < 0 {
		i = len(b.Accusations)
		b.Accusations = append(b.Accusations, accusation{Evidence: e, Verdict: verdict})
	}
	if a := &b.Accusations[i]; !slices.Contains(a.By, by) {
		a.By = append(a.By, by)
	}
}

func (a accusation) text() string {
	by := strings.Trim(fmt.Sprint(a.By), "[]")
	switch a.Verdict {
	case invalid:
		return fmt.Sprintf("The evidence of %s against %v is not valid: the accuser lies, or --public-keys "+
			"is of another cluster.\n", by, a.Liar)
	case unverified:
		return fmt.Sprintf("%v is accused by %s of two proposals for instance %d in view %d. "+
			"That is not verified: give --public-keys.\n", a.Liar, by, uint64(a.Instance), uint64(a.View))
	}
	return Proof(a.Evidence)
}

// Proof puts evidence into words that the caller has verified.
func Proof(e client.Evidence) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%v has lied: as the leader of view %d it has signed two proposals for instance %d.\n",
		e.Liar, uint64(e.View), uint64(e.Instance))
	b.WriteString("Both signatures are verified with its public key:\n")
	for _, p := range e.Proposals {
		encode := base64.StdEncoding.EncodeToString
		fmt.Fprintf(&b, "  digest    %s\n  signature %s\n", encode(p.Digest), encode(p.Signature))
	}
	return b.String()
}
