package machine

import (
	"bytes"
	"context"
	crypto "crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"math/rand/v2"

	"paxon/machine/state"
)

// Session makes commands safe to retry, at any process and after any crash. All replicas keep the result of
// its last command. A session has one command at a time, and is not safe for concurrent use.
type Session struct {
	host *host
	next state.Ticket
	// Only the sessions of a variant with liars have these.
	secret *state.Secret
	grant  []byte
}

// Session opens a session, which costs one command. It lasts until Config.Sessions others were used more
// recently. After an error the caller may simply try again.
func (r *Replica[M]) Session(ctx context.Context) (*Session, error) {
	h := r.host
	s, opening := &Session{host: h}, state.Entry{Ticket: state.Ticket{Nonce: rand.Uint64() | 1}}
	if h.hasLiars() {
		var secret state.Secret
		_, _ = crypto.Read(secret[:]) // It never fails.
		s.unlock(secret)
		opening.Command = secret.Opening()
	}
	opened, err := h.insist(ctx, entry{Entry: opening})
	if e, ok := errors.AsType[*commandError](err); ok {
		return nil, fmt.Errorf("machine: no session was opened: %w: try again, at any process", e.cause)
	}
	if err != nil {
		return nil, err
	}
	s.next = state.Opened(opening.Ticket.Nonce, opened.Value)
	return s, nil
}

func (s *Session) unlock(secret state.Secret) {
	s.secret, s.grant = &secret, secret.Grant(s.host.node.ID())
}

const ticketForm = "%d-%016x-%d"

// Ticket names the session and its next command, as short ASCII text. A caller that may crash stores it
// together with the command, before Do.
//
// If the variant has liars, the ticket ends with a secret. Each process that gets it can use the session.
func (s *Session) Ticket() []byte {
	ticket := fmt.Appendf(nil, ticketForm, s.next.Session, s.next.Nonce, s.next.Sequence)
	if s.secret != nil {
		ticket = hex.AppendEncode(append(ticket, '.'), s.secret[:])
	}
	return ticket
}

// Resume continues a session of any process at a ticket. Only Do finds out if the session has expired.
func (r *Replica[M]) Resume(ticket []byte) (*Session, error) {
	h := r.host
	s, text := &Session{host: h}, bytes.TrimSpace(ticket)
	public, private, _ := bytes.Cut(text, []byte("."))
	if secret, err := hex.AppendDecode(nil, private); err == nil && len(secret) == len(state.Secret{}) {
		s.unlock(state.Secret(secret))
	}
	_, err := fmt.Sscanf(string(public), ticketForm, &s.next.Session, &s.next.Nonce, &s.next.Sequence)
	if err != nil || s.next.Sequence == 0 || !bytes.EqualFold(s.Ticket(), text) {
		return nil, fmt.Errorf("machine: the ticket %.64q: expected the text of Session.Ticket, such as "+
			"12-00c0ffee00c0ffee-3, with its secret behind a dot if it has one", public)
	}
	return s, nil
}

// Do is Replica.Do under the session's ticket. After ErrUnknown the ticket stays, and the caller retries the
// same command, here or after Resume. It is applied once, and each attempt gets the same result. Only
// ErrSessionExpired is final.
//
// The session goes on to its next ticket after a result, ErrResultGone or ErrTicketUsed.
func (s *Session) Do(ctx context.Context, command []byte) (Result, error) {
	r, err := s.host.insist(ctx, entry{Ticket: s.next, Command: command, grant: s.grant})
	if err == nil || errors.Is(err, ErrResultGone) || errors.Is(err, ErrTicketUsed) {
		s.next.Sequence++
		return r, err
	}
	// A rejection is unknown too, because another process may have got the same ticket.
	if e, ok := errors.AsType[*commandError](err); ok && !errors.Is(err, ErrSessionExpired) {
		err = &commandError{ErrUnknown, e.cause, "retry it with the same ticket, at any process"}
	}
	return r, err
}

// insist is do for an entry that is safe to repeat.
func (h *host) insist(ctx context.Context, e entry) (Result, error) {
	for {
		if r, err := h.do(ctx, e); !errors.Is(err, errSkipped) {
			return r, err
		}
	}
}
