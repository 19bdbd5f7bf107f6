package store

import (
	"bytes"
	"slices"
	"sort"

	"github.com/google/btree"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// degree is that of all B-trees.
const degree = 32

// Span is the keys that a request names: Key alone if End is empty, all from Key on if End is "\x00", and
// otherwise those from Key to below End.
type Span struct{ Key, End []byte }

// Has reports whether a key is in the span.
func (s Span) Has(key []byte) bool {
	if len(s.End) == 0 {
		return bytes.Equal(key, s.Key)
	}
	return bytes.Compare(key, s.Key) >= 0 && (s.Endless() || bytes.Compare(key, s.End) < 0)
}

// Endless reports whether the span has all keys from Key on.
func (s Span) Endless() bool { return string(s.End) == "\x00" }

// version is a key as one write has left it. It never changes, so responses and images share it. A deletion
// leaves a tombstone, which has only Key and ModRevision.
type version = mvccpb.KeyValue

func isTombstone(v *version) bool { return v.Version == 0 }

// weight estimates the memory of a version, with its entries in the index and the log.
func weight(v *version) int64 { return int64(len(v.Key)+len(v.Value)) + 200 }

// history is the versions of one key, oldest first. An image may share the slice, so it is only appended to
// or replaced.
type history struct {
	key      []byte
	versions []*version
}

// upTo counts the versions that were written up to a revision.
func (h history) upTo(revision int64) int {
	n := len(h.versions)
	if n == 0 || h.versions[n-1].ModRevision <= revision {
		return n
	}
	return sort.Search(n, func(i int) bool { return h.versions[i].ModRevision > revision })
}

// at returns the key as of a revision, or nil if it did not exist then.
func (h history) at(revision int64) *version {
	if n := h.upTo(revision); n > 0 && !isTombstone(h.versions[n-1]) {
		return h.versions[n-1]
	}
	return nil
}

// inherited returns the key as of a revision, if an earlier revision has written it.
func (h history) inherited(revision int64) *version {
	if v := h.at(revision); v != nil && v.ModRevision < revision {
		return v
	}
	return nil
}

// index has the histories of all keys, in the order of the keys.
type index struct{ *btree.BTreeG[history] }

func newIndex() index {
	return index{btree.NewG(degree, func(a, b history) bool { return bytes.Compare(a.key, b.key) < 0 })}
}

// history returns the history of a key, which may be empty.
func (x index) history(key []byte) history {
	if h, found := x.Get(history{key: key}); found {
		return h
	}
	return history{key: key}
}

// scan visits the keys of a span as of a revision, in order, until visit returns false.
func (x index) scan(s Span, revision int64, visit func(*version) bool) {
	x.AscendGreaterOrEqual(history{key: s.Key}, func(h history) bool {
		if !s.Has(h.key) {
			return false
		}
		v := h.at(revision)
		return v == nil || visit(v)
	})
}

// trim drops the versions of a key that a revision has outlived, and returns their weight.
func (x index) trim(key []byte, revision int64) (freed int64) {
	h := x.history(key)
	dead := h.upTo(revision - 1)
	if h.inherited(revision) != nil {
		dead--
	}
	for _, v := range h.versions[:dead] {
		freed += weight(v)
	}
	if dead == len(h.versions) {
		x.Delete(h)
	} else if dead > 0 {
		x.ReplaceOrInsert(history{h.key, slices.Clone(h.versions[dead:])})
	}
	return freed
}
