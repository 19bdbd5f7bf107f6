package watch

import "paxon/examples/etcd/store"

// index finds the watchers of a key. It groups them by the stem of their span, so a search costs one look-up
// for each length of a stem.
type index struct {
	byStem  map[string]map[*watcher]struct{}
	lengths map[int]int // How many stems have each length.
}

// stem returns a prefix of all keys in a span.
func stem(s store.Span) []byte {
	if len(s.End) == 0 {
		return s.Key
	}
	n := 0
	for !s.Endless() && n < min(len(s.Key), len(s.End)) && s.Key[n] == s.End[n] {
		n++
	}
	return s.Key[:n]
}

func (x index) add(w *watcher) {
	if x.byStem[w.stem] == nil {
		x.byStem[w.stem] = map[*watcher]struct{}{}
		x.lengths[len(w.stem)]++
	}
	x.byStem[w.stem][w] = struct{}{}
}

// remove does nothing if the watcher is not in the index.
func (x index) remove(w *watcher) {
	group := x.byStem[w.stem]
	if delete(group, w); group == nil || len(group) > 0 {
		return
	}
	delete(x.byStem, w.stem)
	if x.lengths[len(w.stem)]--; x.lengths[len(w.stem)] == 0 {
		delete(x.lengths, len(w.stem))
	}
}

// each visits the watchers whose stem is a prefix of a key. Visit may remove its watcher.
func (x index) each(key []byte, visit func(*watcher)) {
	for n := range x.lengths {
		if n <= len(key) {
			for w := range x.byStem[string(key[:n])] {
				visit(w)
			}
		}
	}
}
