package link

import (
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/lookup"
	"paxon/internal/text"
	"paxon/process"
)

// Any one address of a peer may be wrong or out of date, and a cluster without a quorum cannot decide a new
// one. So a round of attempts tries all that are known. The greeting makes sure of who answers.

// maxAddress bounds an address that a peer tells.
const maxAddress = 512

// addresses are where a peer may be. Empty ones are unknown.
type addresses struct {
	given    string // The last one of Links.Add, or else that of Config.Peers.
	listed   string // That of Config.Peers.
	answered string // The last of these two at which the peer has answered.
	// told are those of the peer's own greeting. They come last, and an answer at another address ends them.
	// So a proxy between the processes is passed by only if it fails while the peer greets.
	told [2]string
	// greeted says that the peer has told them since the last round began.
	greeted bool
	logged  string // The address of the last answer.
}

// round returns the addresses in the order of the attempts.
func (a *addresses) round() (all []string) {
	for _, address := range [...]string{a.given, a.listed, a.answered, a.told[0], a.told[1]} {
		if address != "" && !slices.Contains(all, address) {
			all = append(all, address)
		}
	}
	if all == nil {
		return []string{""} // The network says what is wrong with it.
	}
	return all
}

// tell notes where a peer says that it is, unless this process has a connection to that incarnation. The
// caller holds the lock.
func (p *outgoing) tell(incarnation process.Incarnation, c card) {
	if p.links.config.Wary || p.dial == dialled && p.reached >= incarnation {
		return
	}
	p.book.told, p.book.greeted = [2]string{}, true
	for i, address := range [...]string{c.Listed, c.Address} {
		if _, port, _ := net.SplitHostPort(address); len(address) <= maxAddress && port != "0" &&
			address == text.OneLine(address) {
			p.book.told[i] = address
		}
	}
}

// move gives the peer an address, and ends its being passive. A connection that works stays.
func (p *outgoing) move(address string) {
	p.mu.Lock()
	moved := p.book.given != address
	if p.book.given = address; moved && p.dial != dialled {
		if p.address = address; p.dial == dialing {
			p.cancel()
		}
	}
	p.mu.Unlock()
	if p.passive.Swap(false) || moved {
		p.rouse()
	}
}

// at is the address of the connection that this process has dialled, or else that of its attempt.
func (p *outgoing) at() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.address
}

// answering is the address of the connection that this process has dialled, empty if there is none.
func (p *outgoing) answering() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.dial != dialled {
		return ""
	}
	return p.address
}

// dialRound tries one address after the other, and serves the first connection that is agreed on. If there is
// none, the error is the first refusal, or else that of the first address.
func (p *outgoing) dialRound(ctx context.Context) (greeted bool, err error) {
	p.mu.Lock()
	all, hurried := p.book.round(), p.book.greeted
	p.book.greeted = false
	p.mu.Unlock()
	failed := all[0]
	for i, address := range all {
		limit := p.links.config.GreetTimeout
		if hurried && i < len(all)-1 { // The peer runs, and an old address may swallow all packets.
			limit /= hurry
		}
		p.aim(address)
		greeted, next := p.dialAndServe(ctx, limit)
		if greeted || ctx.Err() != nil {
			return greeted, next
		}
		if err == nil || !refused(err) && refused(next) {
			failed, err = address, next
		}
	}
	p.aim(failed)
	return false, err
}

// hurry divides the time for connecting in the first round after a greeting.
const hurry = 5

func refused(err error) bool {
	_, is := errors.AsType[*RefusedError](err)
	return is
}

func (p *outgoing) aim(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.address = address
}

// answered notes that the peer has answered the present attempt. It logs an unexpected address.
func (p *outgoing) answered() {
	p.mu.Lock()
	b := &p.book
	address, given, before := p.address, b.given, b.logged
	if b.logged = address; address == b.given || address == b.listed || address == b.answered {
		b.answered, b.told = address, [2]string{}
	}
	p.mu.Unlock()
	if address != given && address != before {
		p.links.config.Log.WithFields(logrus.Fields{
			"peer": p.id.String(), "address": address, "expected": given,
		}).Warn("the peer answers at another address than expected: correct the file, or announce the " +
			"address by \"members add\"")
	}
}

// reach makes a connection to the present address within a time. The lookup of a name does not count.
func (p *outgoing) reach(ctx context.Context, limit time.Duration) (net.Conn, error) {
	ctx, cancel := lookup.WithTimeout(ctx, limit)
	defer cancel()
	return p.links.config.Network.Dial(ctx, p.at())
}
