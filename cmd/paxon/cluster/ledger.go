package cluster

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash"

	"paxon/client"
	"paxon/process"
	"paxon/tob"
)

// account summarises the messages of one client: their number, and a hash of their payloads.
type account struct {
	count uint64
	hash  hash.Hash
	held  []byte // The input that hash has not got yet.
}

// hashedTogether is how many bytes an account collects. The hash is several times faster on long inputs.
const hashedTogether = 4 << 10

func newAccount() *account { return &account{hash: sha256.New()} }

// add adds a message. Its length is hashed first, so that no two sequences have the same input.
func (a *account) add(payload []byte) {
	a.count++
	a.held = binary.AppendUvarint(a.held, uint64(len(payload)))
	if len(a.held)+len(payload) < hashedTogether {
		a.held = append(a.held, payload...)
		return
	}
	a.flush()
	a.hash.Write(payload) // A hash never fails.
}

func (a *account) flush() {
	a.hash.Write(a.held)
	a.held = a.held[:0]
}

func (a *account) sum() string {
	a.flush()
	return hex.EncodeToString(a.hash.Sum(nil))
}

// ledger has an account for each client of this run, as one process has delivered its messages (CR2, CR3).
type ledger struct {
	process process.ID
	clients map[tob.Client]*account
	// recent is the account of the client last. Deliveries of one client often come in a row.
	last   tob.Client
	recent *account
}

func newLedger(at process.ID, clients []tob.Client) *ledger {
	l := &ledger{process: at, clients: map[tob.Client]*account{}}
	for _, c := range clients {
		l.clients[c] = newAccount()
	}
	return l
}

// add adds a delivery. It returns false for a message of another run, and an *orderError for one that is
// out of order.
func (l *ledger) add(d *client.Delivery) (ours bool, err error) {
	if l.recent == nil || d.Client != l.last {
		l.last, l.recent = d.Client, l.clients[d.Client]
	}
	a := l.recent
	if a == nil {
		return false, nil
	}
	if d.Sequence != a.count+1 {
		return true, &orderError{l.process, d.Client, d.Sequence, a.count + 1, d.Position}
	}
	a.add(d.Payload)
	return true, nil
}

// check compares the delivered messages of a client with the lines that the client was given. The error is a
// *contentError.
func (l *ledger) check(c tob.Client, given *account) error {
	a := l.clients[c]
	if a.count != given.count {
		return &contentError{
			l.process, fmt.Sprintf("of client %v", c),
			fmt.Sprintf("%d lines", a.count), fmt.Sprint(given.count),
		}
	}
	if a.sum() != given.sum() {
		return &contentError{
			l.process, fmt.Sprintf("of client %v lines with SHA-256", c), a.sum(), given.sum(),
		}
	}
	return nil
}
