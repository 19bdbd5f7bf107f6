package clientcmd

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/internal/inquiry"
	"paxon/node/secure"
	"paxon/process"
)

// mostNamed is how many of the CAs that a process accepts are named. A file may have a whole bundle.
const mostNamed = 4

// secretsText is a paragraph about the secrets or CAs of the links, or empty if no process has told any.
func (v *overview) secretsText() string {
	groups := v.groups(func(p inquiry.Profile) (string, bool) {
		if p.Trust == nil {
			return "", false
		}
		return trustText(*p.Trust), true
	})
	if len(groups) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("\nThe secrets of the links:\n")
	for _, g := range groups {
		fmt.Fprintf(&b, "  %s: %s\n", list(g.Processes), g.Value)
	}
	return b.String()
}

func trustText(t secure.Trust) string {
	var others []string
	for _, ca := range t.Accepts {
		if ca != t.Signs {
			others = append(others, CAName(ca))
		}
	}
	slices.Sort(others)
	signs := "signing with " + CAName(t.Signs)
	switch {
	case len(others) == 0:
		return signs + ", accepting no other"
	case len(others) > mostNamed:
		return fmt.Sprintf("%s, also accepting %d others", signs, len(others))
	}
	return signs + ", also accepting " + strings.Join(others, ", ")
}

// CAName is the short name of a secret. Other CAs may share a name, so theirs ends in a fingerprint.
func CAName(ca secure.CA) string {
	if name, isSecret := strings.CutPrefix(ca.Name, "Paxon secret "); isSecret {
		return name
	}
	return fmt.Sprintf("%.40s (%.8s)", ca.Name, ca.Fingerprint)
}

// findRejections warns of each process that does not accept the secret of others. Their open links hide that.
func (v *overview) findRejections() {
	for _, r := range v.Processes {
		var rejected []process.ID
		for _, other := range v.Processes {
			own, theirs := r.profile.Trust, other.profile.Trust
			if own != nil && theirs != nil && !slices.Contains(own.Accepts, theirs.Signs) {
				rejected = append(rejected, other.Process)
			}
		}
		if len(rejected) > 0 {
			v.Problems = append(v.Problems, fmt.Sprintf("%v would refuse a new connection of %s: "+
				"give all the same secret now", r.Process, list(rejected)))
		}
	}
}

// Trusts is what the processes of a cluster use for their links.
type Trusts struct {
	// Asked is the process of --to.
	Asked process.ID
	// Of has each process of the newest configuration. It is nil for one that has not told.
	Of map[process.ID]*secure.Trust
	// Disconnected are the processes that have not told, and that no other one is connected to.
	Disconnected []process.ID
}

// TrustsQuestion asks a cluster for its Trusts. It waits for the peers of the asked process for some time.
type TrustsQuestion func(ctx context.Context, within time.Duration) (Trusts, error)

// AskTrusts returns a question that goes through the one process of --to. The time-out begins after the
// wait for its peers. The error is a *cli.UsageError.
func (p *Ports) AskTrusts(timeout time.Duration) (TrustsQuestion, error) {
	from, err := p.sources(timeout)
	if err != nil {
		return nil, err
	}
	if err := OnlyOne(len(from.apis)+len(from.stores), "the process on this machine"); err != nil {
		return nil, err
	}
	return func(ctx context.Context, within time.Duration) (Trusts, error) {
		from.within, from.timeout = within, within+timeout
		answers := from.statuses(ctx)
		if err := answers[0].err; err != nil {
			return Trusts{}, err
		}
		t := Trusts{Asked: answers[0].value.Process, Of: map[process.ID]*secure.Trust{}}
		for _, r := range overviewOf(answers, time.Now()).Processes {
			t.Of[r.Process] = r.profile.Trust
			if r.State == unreachable {
				t.Disconnected = append(t.Disconnected, r.Process)
			}
		}
		return t, nil
	}, nil
}
