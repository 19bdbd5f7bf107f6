package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/text"
	"paxon/process"
	"paxon/tob"
)

// Applicant is the request of a process that joins. Enroll makes it, and Admit takes it. A program that
// carries it between the two need not read it.
type Applicant struct {
	// Claim is a random text of the applicant's directory. Without it, the request only asks for the terms.
	Claim   string `json:"claim,omitempty"`
	Cluster string `json:"cluster,omitempty"`
	// Numbers are those that the applicant can take, such as those in its certificate. Without any, all do.
	Numbers []process.ID `json:"numbers,omitempty"`
	// Address, Name, Meta and Role are JoinAs, Name, Meta and Joining.Role of its Config.
	Address string `json:"address,omitempty"`
	Name    string `json:"name,omitempty"`
	Meta    []byte `json:"meta,omitempty"`
	Role    string `json:"role,omitempty"`
}

// Ticket is the answer to an Applicant: the terms of the cluster, and a number.
type Ticket struct {
	Cluster string `json:"cluster"`
	Variant string `json:"variant"`
	// Window, ClientIdle and Clients are the limits that the cluster began with.
	Window     uint64 `json:"window"`
	ClientIdle uint64 `json:"clientIdle"`
	Clients    int    `json:"clients"`
	// TLS says whether the links use it.
	TLS bool `json:"tls"`
	// Process is the number of the applicant, and Peers are the others. Both need a claim.
	Process process.ID            `json:"process,omitempty"`
	Peers   map[process.ID]string `json:"peers,omitempty"`
}

// maxClaim bounds a claim, in bytes.
const maxClaim = 64

// Admit gives a process that joins a number, and makes it a learner. It does not wait for that process. The
// leader gives the process its role once it has caught up. A repeated request gets the same number, at any
// member. If a process that is down has the applicant's name, Admit removes it.
//
// Admit is an edit, and checks no credentials: package node/api does. After a *ConfigError or a
// *tob.EditError nothing has changed. After any other error the applicant may ask again.
func (n *Node) Admit(ctx context.Context, a Applicant) (Ticket, error) {
	l := n.options.Limits
	t := Ticket{
		Cluster: n.config.Cluster, Variant: n.config.Variant, TLS: !n.config.TLS.IsZero(),
		Window: l.Window, ClientIdle: l.ClientIdle, Clients: l.Clients,
	}
	if err := n.checkApplicant(a); err != nil || a.Claim == "" {
		return t, err
	}
	for {
		c := *n.roster.latest.Load()
		if t.Process = claimed(c, a.Claim); t.Process != 0 {
			t.Peers = n.addressesFor(c, t.Process)
			return t, nil
		}
		e, err := ask(ctx, n.running, func() planned { return n.admission(c, a) })
		if err != nil {
			return Ticket{}, err
		}
		if err = e.err; err == nil {
			err = n.amend(ctx, c, e.edit)
		}
		if err != nil && !(rejects(err) && n.outdated(ctx, c.Epoch)) {
			return Ticket{}, err
		}
		if p := claimed(*n.roster.latest.Load(), a.Claim); p != 0 {
			n.log.WithFields(logrus.Fields{
				"peer": p.String(), "name": a.Name, "address": a.Address,
			}).Info("admitted a process")
		}
	}
}

// checkApplicant returns what is wrong with a request, whatever the members are.
func (n *Node) checkApplicant(a Applicant) error {
	_, known := wishOf(a.Role)
	switch {
	case n.fixed != nil:
		return &tob.EditError{
			Came: "the variant " + n.config.Variant, Expected: "one whose members can change",
		}
	case a.Claim == "":
		return nil
	case a.Cluster != n.config.Cluster:
		return &ConfigError{
			Key: "cluster", Came: fmt.Sprintf("%.300q", a.Cluster), Expected: n.config.Cluster,
		}
	case len(a.Claim) > maxClaim || !text.IsPlain(a.Claim) || !known:
		return &ConfigError{
			Key: "joining", Came: fmt.Sprintf("the claim %.80q and the role %.80q", a.Claim, a.Role),
			Expected: "those that Config.Enroll sends",
		}
	}
	if err := checkReachable(a.Address); err != nil {
		return err
	}
	return checkLabel(a.Name, string(a.Meta))
}

// checkReachable returns a *ConfigError unless the address of a process that joins tells where it is.
func checkReachable(address string) error {
	const expected = "the host:port at which the members reach this process"
	if address == "" {
		return &ConfigError{Key: "joinAs", Came: "missing", Expected: expected}
	}
	host, _, err := net.SplitHostPort(address)
	if err == nil && (host == "" || net.ParseIP(host).IsUnspecified()) {
		return &ConfigError{Key: "joinAs", Came: address, Expected: expected + ": listen takes this one"}
	}
	return checkDialled("joinAs", address)
}

// claimed returns the process with a claim, or 0.
func claimed(c tob.Configuration, claim string) process.ID {
	return labelled(c, func(l tob.Label) bool { return l.Claim == claim })
}

// named returns the process with a name, or 0.
func named(c tob.Configuration, name string) process.ID {
	return labelled(c, func(l tob.Label) bool { return name != "" && l.Name == name })
}

// labelled returns a process that is not leaving and has such a label, or 0.
func labelled(c tob.Configuration, such func(tob.Label) bool) process.ID {
	for _, h := range c.Homes {
		if such(h.Label) && !slices.Contains(c.Leaving, h.Process) {
			return h.Process
		}
	}
	return 0
}

// addressesFor returns where a newcomer finds the other processes.
func (n *Node) addressesFor(c tob.Configuration, newcomer process.ID) map[process.ID]string {
	peers, links := map[process.ID]string{}, n.links.Stats()
	for _, p := range c.Processes() {
		at := n.addressNow(c, p, links)
		if p != newcomer && len(peers) < MaxProcesses-1 && checkDialled("", at) == nil {
			peers[p] = at
		}
	}
	return peers
}

// planned is an edit, or why there is none.
type planned struct {
	edit tob.Edit
	err  error
}

// admission returns the edit that adds an applicant to a configuration. It runs on the event loop.
func (n *Node) admission(c tob.Configuration, a Applicant) planned {
	if len(c.Members) == 0 {
		return planned{err: errors.New("node: the process that was asked is new itself: ask a member")}
	}
	p, err := n.number(c, a.Numbers)
	if err != nil {
		return planned{err: err}
	}
	wish, _ := wishOf(a.Role)
	e := tob.Edit{
		Learn: []process.ID{p}, Addresses: map[process.ID]string{p: a.Address},
		Labels: map[process.ID]tob.Label{p: {Name: a.Name, Meta: string(a.Meta), Claim: a.Claim, Wish: wish}},
	}
	if old := named(c, a.Name); old != 0 {
		if !n.down(old) {
			return planned{err: fmt.Errorf("node: %v has the name %q, and is not known to be down: expected "+
				"a name of its own, or that %[1]v is stopped and this process replaces it", old, a.Name)}
		}
		e.Remove, e.Labels[old] = []process.ID{old}, tob.Label{}
	}
	return planned{edit: e}
}

// down reports whether a process is disconnected, and has been silent for the patience. Silence counts only
// while this process knows a leader: otherwise this one may be cut off. It runs on the event loop.
func (n *Node) down(p process.ID) bool {
	return p != n.id && n.Leader() != 0 && !n.links.Stats().Peers[p].Connected &&
		n.silence(p, n.election.since) >= n.patience()
}

// number chooses the number of a newcomer among some, or among all. It prefers one above those in use. The
// number of an auxiliary does not do. The error is a *tob.EditError.
func (n *Node) number(c tob.Configuration, among []process.ID) (process.ID, error) {
	used := slices.Concat(c.Processes(), c.Retired)
	var free []process.ID
	for i := range process.ID(MaxID) {
		if p := (slices.Max(used)+i)%MaxID + 1; !slices.Contains(used, p) && n.keeps(p) {
			free = append(free, p)
		}
	}
	if len(free) == 0 {
		return 0, &tob.EditError{
			Came: fmt.Sprintf("all %d numbers are used", MaxID), Expected: "a new cluster: restore a backup",
		}
	}
	for _, p := range free {
		if len(among) == 0 || slices.Contains(among, p) {
			return p, nil
		}
	}
	return 0, &tob.EditError{
		Came: fmt.Sprintf("the process can only be one of %d", among[:min(len(among), MaxProcesses)]),
		Expected: fmt.Sprintf("a number that the cluster has never had, such as %d, in its certificate or "+
			"its key process", free[0]),
	}
}

// patience is how long a process that runs may be unheard after a start, or after its addition.
func (n *Node) patience() time.Duration { return outdatedTimeouts * n.options.Omega.Timeout }

// silence is how long a process has sent no heartbeat, counted from a time or from its addition at the
// earliest. It runs on the event loop.
func (n *Node) silence(p process.ID, from time.Time) time.Duration {
	silence := time.Since(from)
	for _, at := range []time.Time{n.loop.heard[p].at, n.roster.added[p]} {
		silence = min(silence, time.Since(at))
	}
	return silence
}
