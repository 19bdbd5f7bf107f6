package state

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"fmt"
	"slices"

	"paxon/process"
)

// A liar reads all tickets in the history. So among processes that lie, a session has a key pair:
//
//   - The entry that opens it has the public key as its command.
//   - Each later command begins with a grant: the signature that admits the process which broadcasts it.
//   - The session is in a table of the process that has opened it. Each table has the whole Limits, so no
//     process evicts the sessions or results of another.

// Secret is the private key of a session. Its holder can use the session at any process.
type Secret [ed25519.SeedSize]byte

// GrantBytes is the length of a grant.
const GrantBytes = ed25519.SignatureSize

// Opening is the command of the entry that opens a session with this secret.
func (s Secret) Opening() []byte { return ed25519.NewKeyFromSeed(s[:])[ed25519.SeedSize:] }

// Grant is the beginning of each command that a process broadcasts in the session.
func (s Secret) Grant(to process.ID) []byte {
	return ed25519.Sign(ed25519.NewKeyFromSeed(s[:]), granted(to))
}

func granted(to process.ID) []byte { return fmt.Appendf(nil, "paxon session at %d", to) }

// sessionKey is the public key of a session.
type sessionKey struct {
	public []byte
	// The last grant that was valid, and its process. They only save the next check.
	grant []byte
	to    process.ID
}

// admits reports whether a command begins with the grant of a process.
func (k *sessionKey) admits(p process.ID, command []byte) bool {
	if len(command) < GrantBytes {
		return false
	}
	if grant := command[:GrantBytes]; p != k.to || !bytes.Equal(grant, k.grant) {
		if !ed25519.Verify(k.public, granted(p), grant) {
			return false
		}
		k.grant, k.to = bytes.Clone(grant), p
	}
	return true
}

// Table is the sessions with keys that one process has opened. The last three fields are as in a Head.
type Table struct {
	Opener               process.ID
	Keys                 [][]byte // The public key of each session.
	Sessions             []Session
	Oldest, OldestResult uint64
}

func (t Table) sound() bool {
	return len(t.Keys) == len(t.Sessions) &&
		!slices.ContainsFunc(t.Keys, func(k []byte) bool { return len(k) != ed25519.PublicKeySize })
}

// tables is all sessions.
type tables struct {
	plain *sessions
	keyed []*sessions // In ascending order of their openers.
}

func newTables(l Limits, h Head) tables {
	all := tables{plain: newSessions(l, h)}
	for _, table := range h.Wary.Tables {
		t := newSessions(l, Head{
			Sessions: table.Sessions, Oldest: table.Oldest, OldestResult: table.OldestResult,
		})
		t.opener, t.keys = table.Opener, map[uint64]*sessionKey{}
		for i, s := range table.Sessions {
			if t.known[s.Ticket.Session] != nil {
				t.keys[s.Ticket.Session] = &sessionKey{public: table.Keys[i]}
			}
		}
		all.keyed = append(all.keyed, t)
	}
	return all
}

// open adds a session, with the command of the entry that opens it.
func (all *tables) open(opener process.ID, s Session, command []byte) {
	if len(command) != ed25519.PublicKeySize {
		all.plain.record(s, nil)
		return
	}
	i, found := slices.BinarySearchFunc(all.keyed, opener, func(t *sessions, p process.ID) int {
		return cmp.Compare(t.opener, p)
	})
	if !found {
		t := newSessions(all.plain.limits, Head{})
		t.opener, t.keys = opener, map[uint64]*sessionKey{}
		all.keyed = slices.Insert(all.keyed, i, t)
	}
	all.keyed[i].keys[s.Ticket.Session] = &sessionKey{public: bytes.Clone(command)}
	all.keyed[i].record(s, nil)
}

// find returns the table of a session, and its key if it has one.
func (all *tables) find(session uint64) (*sessions, *sessionKey) {
	for _, t := range all.keyed {
		if key := t.keys[session]; key != nil {
			return t, key
		}
	}
	return all.plain, nil
}

// describe puts the sessions that were used after h.Since into a head.
func (all *tables) describe(h *Head) {
	all.plain.describe(h)
	for _, t := range all.keyed {
		of := Head{Entries: h.Entries, Since: h.Since}
		t.describe(&of)
		table := Table{t.opener, nil, of.Sessions, of.Oldest, of.OldestResult}
		for _, s := range of.Sessions {
			table.Keys = append(table.Keys, t.keys[s.Ticket.Session].public)
		}
		h.Wary.Tables = append(h.Wary.Tables, table)
	}
}

// complete puts the sessions of a stored head before those of a later mark.
func complete(h *Head, stored Head) {
	h.Sessions = append(stored.Sessions, h.Sessions...)
	for _, old := range stored.Wary.Tables {
		for i := range h.Wary.Tables {
			if t := &h.Wary.Tables[i]; t.Opener == old.Opener {
				t.Keys, t.Sessions = append(old.Keys, t.Keys...), append(old.Sessions, t.Sessions...)
			}
		}
	}
}
