package caspaxos

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
)

// Whether a key exists is sure where the pages of all copies agree on it, and they could accept it.
func TestMerge(t *testing.T) {
	record := func(number uint64, exists bool) *Record {
		return &Record{Key: "k", Written: register.Round{Number: number, Process: 1}, Exists: exists}
	}
	for name, c := range map[string]struct {
		records        []*Record // Of each page; nil for none.
		accepted       bool
		exists, unsure bool
	}{
		"at all":                      {[]*Record{record(5, true), record(4, true)}, true, true, false},
		"at all, too few to accept":   {[]*Record{record(5, true), record(4, true)}, false, true, true},
		"deleted at one":              {[]*Record{record(6, false), record(5, true)}, true, false, true},
		"made at one":                 {[]*Record{nil, record(5, true)}, true, true, true},
		"made at one, and deleted":    {[]*Record{record(4, false), record(5, true)}, true, true, true},
		"deleted at all":              {[]*Record{record(6, false), record(5, false)}, true, false, false},
		"deleted at one, and removed": {[]*Record{record(6, false), nil}, true, false, false},
	} {
		l := &lister{}
		for _, r := range c.records {
			page := Page{Next: Place{At: Positions}}
			if r != nil {
				page.Records = []Record{*r}
			}
			l.pages = append(l.pages, page)
		}
		keys, next := l.merge(c.accepted, nil)
		require.True(t, next.End())
		require.Equal(t, []Listed{{"k", PlaceOf("k").At, c.exists, c.unsure, 0, nil}}, keys, name)
	}
}

// A listed key has the state of this process only if that is the newest one.
func TestAListedKeyIsComparedWithTheOwnCopy(t *testing.T) {
	value, tombstone := State{Version: 3, Exists: true, Value: []byte("v")}, State{Version: 4}
	for name, c := range map[string]struct {
		number uint64
		own    State
		want   Listed
	}{
		"the same":      {5, value, Listed{Own: &value}},
		"older":         {4, value, Listed{}},
		"newer":         {6, value, Listed{}},
		"deleted once":  {4, tombstone, Listed{}},
		"deleted since": {6, tombstone, Listed{Unsure: true}},
	} {
		own := &cell{held: true}
		own.keep(register.Copy{Written: register.Round{Number: c.number, Process: 1}, Value: c.own.Encode()})
		var k Listed
		k.compare(own, register.Round{Number: 5, Process: 1})
		require.Equal(t, c.want, k, name)
	}
}
