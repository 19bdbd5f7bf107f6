package node

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/deep"
	"paxon/internal/steward"
	"paxon/internal/text"
	"paxon/node/internal/host"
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
	// Chain has the certificates of its links, in DER.
	Chain [][]byte `json:"chain,omitempty"`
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
	// Chain has the certificates of the member's links, in DER. Disks names its set of shared disks. Earlier
	// builds tell neither.
	Chain [][]byte `json:"chain,omitempty"`
	Disks string   `json:"disks,omitempty"`
	// Ran are the processes that the member knows to have run, or to be retired.
	Ran []process.ID `json:"ran,omitempty"`
	// Process is the number of the applicant, and Peers are the others. Both need a claim.
	Process process.ID            `json:"process,omitempty"`
	Peers   map[process.ID]string `json:"peers,omitempty"`
}

// maxClaim bounds a claim, in bytes.
const maxClaim = 64

// Admit gives a process that joins a number, and makes it a learner. It does not wait for that process. The
// leader gives the process its role once it has caught up. A repeated request gets the same number, at any
// member. If a process that is down has the applicant's name, the applicant takes its place.
//
// Admit is an edit, and checks no credentials: package node/api does. After a *ConfigError or a
// *tob.EditError nothing has changed. After any other error the applicant may ask again.
func (n *Node) Admit(ctx context.Context, a Applicant) (Ticket, error) {
	a = deep.Copy(a) // The event loop may read the request after ctx has ended.
	l := n.options.Limits
	t := Ticket{
		Cluster: n.config.Cluster, Variant: n.config.Variant, TLS: !n.config.TLS.IsZero(),
		Window: l.Window, ClientIdle: l.ClientIdle, Clients: l.Clients, Ran: n.ran(*n.roster.latest.Load()),
		Chain: deep.Copy(n.files.Chain()), Disks: n.diskSet,
	}
	if err := n.checkApplicant(a); err != nil || a.Claim == "" {
		return t, err
	}
	for {
		next, err := host.Ask(ctx, n.host, func() planned { return n.admission(a) })
		if err != nil {
			return Ticket{}, err
		}
		t.Process = steward.Claimed(next.on, a.Claim)
		if t.Process != 0 {
			t.Peers = n.addressesFor(next.on, t.Process)
			return t, nil
		}
		if err = next.err; err == nil {
			err = n.amend(ctx, next.on, next.edit)
		}
		if err != nil && !(rejects(err) && n.outdated(ctx, next.on.Epoch)) {
			return Ticket{}, err
		}
		if p := steward.Claimed(*n.roster.latest.Load(), a.Claim); p != 0 {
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
	if err := n.files.Accepts(a.Chain); err != nil {
		return &ConfigError{
			Key: "tls: cert", Came: fmt.Sprintf("%v rejects %v", n.id, err), Err: err,
			Expected: "one from the CA of the cluster: " + sameCA,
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
	name, _, err := net.SplitHostPort(address)
	if err == nil && (name == "" || net.ParseIP(name).IsUnspecified()) {
		return &ConfigError{Key: "joinAs", Came: address, Expected: expected + ": listen takes this one"}
	}
	return checkDialled("joinAs", address)
}

// addressesFor returns where a newcomer finds the other processes.
func (n *Node) addressesFor(c tob.Configuration, newcomer process.ID) map[process.ID]string {
	peers, links := map[process.ID]string{}, n.host.Links.Stats()
	for _, p := range c.Processes() {
		at := n.addressNow(c, p, links)
		if p != newcomer && len(peers) < MaxProcesses-1 && checkDialled("", at) == nil {
			peers[p] = at
		}
	}
	return peers
}

// planned is an edit of a configuration, or why there is none.
type planned struct {
	on   tob.Configuration
	edit tob.Edit
	err  error
}

// admission returns the edit that adds an applicant, which is empty if its claim has a number. It runs on the
// event loop.
func (n *Node) admission(a Applicant) (p planned) {
	p.on = n.roster.configurations.Latest()
	if steward.Claimed(p.on, a.Claim) != 0 {
		return p
	}
	wish, _ := wishOf(a.Role)
	label := tob.Label{Name: a.Name, Meta: string(a.Meta), Claim: a.Claim, Wish: wish}
	connected := func(old process.ID) bool { return n.host.Peers()[old].Connected }
	p.edit, p.err = n.steward.Admission(
		steward.Applicant{Label: label, Address: a.Address, Numbers: a.Numbers}, connected)
	if p.err != nil && !rejects(p.err) {
		p.err = fmt.Errorf("node: %w", p.err)
	}
	return p
}

// amend asks for an edit that is bound to one configuration, and waits until that has a successor. The
// successor may come from another edit, so the caller looks at it and plans again. The errors are those of
// Edit.
func (n *Node) amend(ctx context.Context, c tob.Configuration, edit tob.Edit) error {
	if err := n.editing.Acquire(ctx, 1); err != nil {
		return n.host.Cause(ctx)
	}
	defer n.editing.Release(1)
	attempting, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer cancel()
		_ = n.awaitConfiguration(attempting, func(now tob.Configuration) bool { return now.Epoch > c.Epoch })
	}()
	_, err := n.attempt(attempting, Edit{Remove: edit.Remove, Addresses: edit.Addresses}, edit)
	cancel()
	<-ended
	if n.roster.latest.Load().Epoch > c.Epoch {
		return nil
	}
	return n.explainWait(ctx, err)
}

// startSteward starts the steward, if there is one. It runs on the event loop.
func (n *Node) startSteward() {
	if n.steward == nil {
		return
	}
	c := steward.Config{
		Name: n.config.Name, Meta: n.config.Meta,
		Patience: n.patience(), ReplaceAfter: cmp.Or(n.config.ReplaceAfter, defaultReplaceAfter),
		Ask: n.askAsSteward, Tell: n.logSteward, Told: n.roster.told.Load,
	}
	if n.config.Joining.claim != "" {
		c.Address = n.config.Peers[n.id]
	}
	n.steward.Start(c)
}

// askAsSteward is steward.Config.Ask.
func (n *Node) askAsSteward(e tob.Edit, ended func(error)) (cancel func()) {
	err := n.checkEdit(Edit{Remove: e.Remove, Addresses: e.Addresses}, e)
	if err != nil {
		ended(err)
		return func() {}
	}
	return n.loop.parts.TOB().Edit(e, func(_ tob.Configuration, err error) { ended(err) })
}

// logSteward is steward.Config.Tell.
func (n *Node) logSteward(what string, err error) {
	if log := n.log.WithField("edit", what); err != nil {
		log.WithError(err).Warn("a membership change must wait")
	} else {
		log.Info("asked for a membership change")
	}
}

// patience is how long a process that runs may be unheard after a start, or after its addition.
func (n *Node) patience() time.Duration { return outdatedTimeouts * n.options.Omega.Timeout }
