package main

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"paxon/machine"
)

// mostLocks is the number of locks that can be held at a time.
const mostLocks = 100_000

// The verbs of requests.
const (
	acquire = "acquire"
	renew   = "renew"
	release = "release"
)

// request is a command of the machine, as JSON.
type request struct {
	Verb, Name string
	Owner      string // Of acquire.
	Version    uint64 // Of acquire: the version to take over from, 0 for none.
	Fence      uint64 // Of renew and release.
}

// result is the result of a request, as JSON.
type result struct {
	Refused string `json:"refused,omitempty"` // The reason.
	Lock    lock   `json:"lock"`
}

// lock is the state of one name. A free lock has no owner and no fencing number.
type lock struct {
	Owner   string `json:"owner,omitempty"`
	Fence   uint64 `json:"fence,omitempty"`   // The number of the change that acquired it.
	Version uint64 `json:"version,omitempty"` // The number of its last change.
}

// locks is the machine.
type locks struct {
	Held    map[string]lock
	Changes uint64 // Of all locks together, so that a free lock needs no memory.
}

var _ machine.Machine = (*locks)(nil)

func newLocks() *locks { return &locks{Held: map[string]lock{}} }

// Apply carries out a request.
func (m *locks) Apply(c machine.Command) []byte {
	var q request
	if err := json.Unmarshal(c.Bytes, &q); err != nil {
		// The text of err may differ between builds, and results must not.
		return encode(result{Refused: "the command is malformed: expected a request as JSON"})
	}
	if reason := m.refusal(q); reason != "" {
		return encode(result{reason, m.Held[q.Name]})
	}
	m.Changes = max(m.Changes, c.Floor) + 1 // A restored cluster continues above the old one.
	switch q.Verb {
	case acquire:
		m.Held[q.Name] = lock{q.Owner, m.Changes, m.Changes}
	case renew:
		m.Held[q.Name] = lock{m.Held[q.Name].Owner, q.Fence, m.Changes}
	case release:
		delete(m.Held, q.Name)
		return encode(result{Lock: lock{Version: m.Changes}})
	}
	return encode(result{Lock: m.Held[q.Name]})
}

// refusal is the reason to refuse a request, "" if there is none.
func (m *locks) refusal(q request) string {
	l, held := m.Held[q.Name]
	switch {
	case q.Verb == renew || q.Verb == release:
		if !held || l.Fence != q.Fence {
			return fmt.Sprintf("fence %d does not hold the lock: acquire it again", q.Fence)
		}
	case q.Verb != acquire:
		return "the verb is unknown: expected acquire, renew or release"
	case q.Owner == "":
		return "the owner is missing: expected a name"
	case held && l.Version != q.Version:
		return "the lock is held: try later, or take over from its version"
	case !held && len(m.Held) >= mostLocks:
		return fmt.Sprintf("%d locks are held: release one first", mostLocks)
	}
	return ""
}

// Snapshot copies the locks, because Apply goes on while the image is written.
func (m *locks) Snapshot() (machine.Image, error) { return machine.StructImage(m), nil }

// Restore replaces the locks by those of an image. Earlier builds have written gob, which RestoreStruct
// reads, or a zero byte, Changes and a MapImage.
func (m *locks) Restore(r io.Reader) error {
	image, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	const head = 1 + 8
	err = machine.RestoreStruct(m, bytes.NewReader(image))
	if !errors.Is(err, machine.ErrOtherImage) || len(image) < head || image[0] != 0 {
		return err
	}
	m.Changes = binary.BigEndian.Uint64(image[1:])
	return machine.RestoreMap(m.Held, bytes.NewReader(image[head:]))
}

func encode[T request | result](value T) []byte {
	text, _ := json.Marshal(value) // Strings and numbers never fail.
	return text
}
