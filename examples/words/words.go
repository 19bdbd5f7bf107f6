package main

import (
	"fmt"
	"io"

	"paxon/machine"
)

// words is the machine: how often each word was said, in the whole cluster.
type words map[string]int

var _ machine.Machine = words{}

// Apply counts a word, and returns its count.
func (m words) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return fmt.Append(nil, m[string(c.Bytes)])
}

// Snapshot copies the counts, because Apply goes on while the image is written. The image is sorted, so all
// replicas write the same bytes.
func (m words) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }

// Restore replaces the counts by those of an image.
func (m words) Restore(r io.Reader) error { return machine.RestoreMap(m, r) }
