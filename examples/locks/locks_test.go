package main

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
)

func apply(t *testing.T, m *locks, command []byte) (r result) {
	t.Helper()
	require.NoError(t, json.Unmarshal(m.Apply(machine.Command{Bytes: command}), &r))
	return r
}

// TestTakeover does each step twice, with a return to the image from before it.
func TestTakeover(t *testing.T) {
	m := newLocks()
	for _, step := range []struct {
		request
		refused string
		after   lock
	}{
		{request{Verb: renew}, "fence 0", lock{}},
		{request{Verb: acquire}, "the owner", lock{}},
		{request{Verb: "pick"}, "the verb", lock{}},
		{request{Verb: acquire, Owner: "ann"}, "^$", lock{"ann", 1, 1}},
		{request{Verb: acquire, Owner: "bob"}, "is held", lock{"ann", 1, 1}},
		{request{Verb: renew, Fence: 1}, "^$", lock{"ann", 1, 2}},
		{request{Verb: acquire, Owner: "bob", Version: 1}, "is held", lock{"ann", 1, 2}},
		{request{Verb: acquire, Owner: "bob", Version: 2}, "^$", lock{"bob", 3, 3}},
		{request{Verb: release, Fence: 1}, "fence 1", lock{"bob", 3, 3}},
		{request{Verb: release, Fence: 3}, "^$", lock{Version: 4}},
		{request{Verb: acquire, Owner: "ann"}, "^$", lock{"ann", 5, 5}},
	} {
		write, err := m.Snapshot()
		require.NoError(t, err)
		r := apply(t, m, encode(step.request))
		require.Regexp(t, step.refused, r.Refused)
		require.Equal(t, step.after, r.Lock)
		var image bytes.Buffer
		require.NoError(t, write(&image))
		require.NoError(t, m.Restore(&image))
		require.Equal(t, r, apply(t, m, encode(step.request)))
	}
}

// TestRefused wants no further lock at the limit, but a takeover.
func TestRefused(t *testing.T) {
	m := newLocks()
	for i := range mostLocks {
		m.Held[strconv.Itoa(i)] = lock{"ann", 1, 1}
	}
	require.Contains(t, m.refusal(request{Verb: acquire, Owner: "bob", Name: "new"}), "release one")
	require.Empty(t, m.refusal(request{Verb: acquire, Owner: "bob", Name: "7", Version: 1}))
}

// FuzzRequest takes its input as a command, and as a form.
func FuzzRequest(f *testing.F) {
	for _, seed := range []string{`{"Verb":"acquire","Owner":"a"}`, "owner=a&fence=1", "owner=%ff"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, input string) {
		m := newLocks()
		r := apply(t, m, []byte(input))
		require.Equal(t, r.Refused == "", m.Changes == 1)
		if q, err := parse(&http.Request{URL: &url.URL{RawQuery: input}}); err == nil {
			var decoded request
			require.NoError(t, json.Unmarshal(encode(q), &decoded))
			require.Equal(t, q, decoded)
		}
	})
}

func TestAnImageInGobIsRestoredAndWrittenInOrder(t *testing.T) {
	m := newLocks()
	for name := range strings.SplitSeq("abcdefghijklmnop", "") {
		apply(t, m, encode(request{Verb: acquire, Name: name, Owner: "ann"}))
	}
	var old bytes.Buffer
	require.NoError(t, gob.NewEncoder(&old).Encode(m))
	restored := newLocks()
	require.NoError(t, restored.Restore(&old))
	require.Equal(t, m, restored)
	var images [2]bytes.Buffer
	for i, of := range []*locks{m, restored} {
		write, err := of.Snapshot()
		require.NoError(t, err)
		require.NoError(t, write(&images[i]))
	}
	require.Equal(t, images[0].Bytes(), images[1].Bytes())
}

// Commit 563d37ee has written this image.
func TestAnImageWithAHeadIsRestored(t *testing.T) {
	const image = "\x00\x00\x00\x00\x00\x00\x00\x00\x03" +
		"\x00\x01\x01\xa1a\x83\xa5Owner\xa3ann\xa5Fence\x01\xa7Version\x02"
	m := &locks{Held: map[string]lock{"stale": {}}}
	require.NoError(t, m.Restore(strings.NewReader(image)))
	require.Equal(t, &locks{map[string]lock{"a": {"ann", 1, 2}}, 3}, m)
}
