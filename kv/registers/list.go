package registers

import (
	"context"

	"golang.org/x/sync/errgroup"

	"paxon/caspaxos"
	"paxon/kv"
)

// One call of List fetches pages until it has enough keys. A page has room for the keys that are missing,
// at keyBytes each. The second page gets twice that room, the third four times, because tombstones and
// long keys fill pages. After pagesMost pages, or partMost bytes of keys, the call returns the keys that
// it has. It always completes at least one position.
const (
	keyBytes  = 64
	pagesMost = 4
	partMost  = 1 << 20
)

// pager returns a page of about most bytes with the keys from a place on, and the place where the next page
// begins.
type pager func(
	ctx context.Context, from caspaxos.Place, most int,
) (keys []caspaxos.Listed, next caspaxos.Place, err error)

// part has the existing keys of consecutive pages, and the place where the next page begins.
type part struct {
	keys []caspaxos.Listed
	at   caspaxos.Place
}

// List implements kv.Engine.
func (e *Engine) List(
	ctx context.Context, cursor uint64, count int,
) (keys []string, next uint64, err error) {
	return list(ctx, e.page, cursor, max(count, 1))
}

// ListItems implements kv.ItemLister. It shows no item that this process has missed.
func (e *Engine) ListItems(
	ctx context.Context, cursor uint64, count int, see func(key string, item kv.Item),
) (keys []string, next uint64, err error) {
	page := func(
		ctx context.Context, from caspaxos.Place, most int,
	) ([]caspaxos.Listed, caspaxos.Place, error) {
		listed, after, err := e.process.List(ctx, from, most)
		for i, k := range listed {
			if k.Unsure {
				listed[i].Exists = true
				see(k.Key, kv.Item{})
			} else if k.Own != nil {
				see(k.Key, itemOf(*k.Own))
			}
		}
		return listed, after, err
	}
	return list(ctx, page, cursor, max(count, 1))
}

// readsMost is how many keys of a page are read at a time.
const readsMost = 64

// page is a pager. If the copies disagree on whether a key exists, it reads the key.
func (e *Engine) page(
	ctx context.Context, from caspaxos.Place, most int,
) (keys []caspaxos.Listed, next caspaxos.Place, err error) {
	keys, next, err = e.process.List(ctx, from, most)
	if err != nil {
		return nil, next, err
	}
	reads, ctx := errgroup.WithContext(ctx)
	reads.SetLimit(readsMost)
	for i := range keys {
		if !keys[i].Unsure {
			continue
		}
		reads.Go(func() error {
			state, err := e.process.Read(ctx, keys[i].Key)
			keys[i].Exists = state.Exists
			return err
		})
	}
	return keys, next, reads.Wait()
}

// list implements List on a pager. The cursor is the first position that is not listed yet.
func list(
	ctx context.Context, page pager, cursor uint64, count int,
) (keys []string, next uint64, err error) {
	p := part{at: caspaxos.Place{At: cursor, Whole: true}}
	n, bytes := 0, 0
	for pages := 0; ; pages++ {
		var listed []caspaxos.Listed
		listed, p.at, err = page(ctx, p.at, max(count-n, 1)*keyBytes<<min(pages, pagesMost))
		if err != nil {
			return nil, 0, err
		}
		for _, k := range listed {
			if k.Exists {
				p.keys = append(p.keys, k)
				bytes += len(k.Key)
			}
		}
		n, next = p.cut(count)
		if p.at.End() || next > cursor && (n >= count || pages+1 >= pagesMost || bytes >= partMost) {
			break
		}
	}
	for _, k := range p.keys[:n] {
		keys = append(keys, k.Key)
	}
	if next >= caspaxos.Positions {
		next = 0
	}
	return keys, next, nil
}

// cut returns how many keys belong to an answer of about count keys, and the position that follows them.
// Keys with the same position stay together, because no cursor can point between them.
func (p *part) cut(count int) (n int, next uint64) {
	n = len(p.keys)
	for n > 0 && p.keys[n-1].At >= p.at.At { // The next page may have more keys with this position.
		n--
	}
	for i := count; i < n; i++ {
		if p.keys[i].At != p.keys[i-1].At {
			return i, p.keys[i].At
		}
	}
	return n, p.at.At
}
