package lasting

import (
	"maps"
	"slices"
	"sync"

	"paxon/internal/text"
)

// Kind names a condition in /v1/status and in the metric paxon_warning. A released Kind keeps its text.
type Kind string

// The file docs/monitoring.md explains each Kind.
const (
	Snapshot  Kind = "snapshot"
	Fetch     Kind = "fetch"
	Removal   Kind = "removal"
	Digest    Kind = "digest"
	Differs   Kind = "differs"
	Disputed  Kind = "disputed"
	Version   Kind = "version"
	Clock     Kind = "clock"
	TimeAhead Kind = "time"
	Files     Kind = "files"
	Variant   Kind = "variant"
	Quorums   Kind = "quorums"
)

// Kinds returns each Kind.
func Kinds() []Kind {
	return []Kind{
		Snapshot, Fetch, Removal, Digest, Differs, Disputed, Version, Clock, TimeAhead, Files,
		Variant, Quorums,
	}
}

// Board has the warnings of one process. The zero Board is empty. Its methods are safe for concurrent use.
type Board struct {
	mu    sync.Mutex
	texts map[Kind]map[string]string // By subject.
}

// Set replaces the warning of a kind. An empty one ends it. The Board keeps only one bounded line of it, so
// the caller logs an error that it quotes, and puts the advice at the beginning or at the end.
func (b *Board) Set(kind Kind, warning string) { b.SetFor(kind, "", warning) }

// SetFor is Set for a kind that has one warning for each subject, such as a peer.
func (b *Board) SetFor(kind Kind, subject, warning string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if warning == "" {
		delete(b.texts[kind], subject)
		return
	}
	if b.texts == nil {
		b.texts = map[Kind]map[string]string{}
	}
	if b.texts[kind] == nil {
		b.texts[kind] = map[string]string{}
	}
	b.texts[kind][subject] = text.Brief(warning)
}

// All returns the warnings by their kind. It joins those of one kind in the order of their subjects.
func (b *Board) All() map[string]string {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := map[string]string{}
	for kind, texts := range b.texts {
		for _, subject := range slices.Sorted(maps.Keys(texts)) {
			if all[string(kind)] != "" {
				all[string(kind)] += "; "
			}
			all[string(kind)] += texts[subject]
		}
	}
	return all
}
