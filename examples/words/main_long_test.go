//go:build long

package main

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/trio"
)

// onMemory runs a test with each variant on shared memory.
func onMemory(t *testing.T, test func(t *testing.T, all [3]*trio.Process)) {
	t.Helper()
	for _, variant := range []string{"grant", "fall+summer", "table"} {
		t.Run(variant, func(t *testing.T) { test(t, trio.StartOnMemory(t, variant)) })
	}
}

func TestKillTruncateEmpty(t *testing.T) {
	t.Run("shipped", func(t *testing.T) { killTruncateEmpty(t, trio.Start(t)) })
	onMemory(t, killTruncateEmpty)
}

func killTruncateEmpty(t *testing.T, all [3]*trio.Process) {
	t.Helper()
	said := words{}
	for i, p := range all {
		said.say(t, "hello", all[:]...)
		p.Kill()
		said.say(t, fmt.Sprint("without ", i), all[(i+1)%3], all[(i+2)%3])
		p.Start()
		said.agree(t, all[:]...)
	}
	for _, p := range all {
		said.say(t, "again", p)
		said.truncate(t, all[:]...)
		p.Kill()
		require.NoError(t, os.Rename(filepath.Join(p.Config.Dir, "machine"), p.Config.Dir+".lost"))
		p.Start()
		said.agree(t, p)
	}
	said.say(t, "after the images", all[0])
	for _, p := range all {
		p.Kill()
	}
	for _, p := range all {
		p.Start()
	}
	for _, wrong := range []string{"", "\xff", strings.Repeat("a", longestWord+1)} {
		code, err := all[0].Call("POST /words", wrong, nil)
		require.Equal(t, http.StatusBadRequest, code, err)
	}
	said.agree(t, all[:]...)
	require.NoError(t, all[0].End())
}

func TestAwayOnMemory(t *testing.T) { onMemory(t, keepAway) }

// The correct replicas write equal images, so one of them comes back by an image of the others.
func TestBesideALiar(t *testing.T) {
	all, said := trio.BesideLiar(t, words{"hello": 7}), words{}
	for _, p := range all {
		p.Start()
	}
	for i := range 12 {
		said.say(t, fmt.Sprint("word ", i), all[i%3])
	}
	said.say(t, "hello", all[:]...)
	said.truncate(t, all[:]...)
	require.NoError(t, all[0].End()) // A crash might bring back the history.
	require.NoError(t, os.RemoveAll(filepath.Join(all[0].Config.Dir, "machine")))
	all[0].Start()
	said.agree(t, all[0]) // The image could cover a command that is sent before it, and take its result.
	said.say(t, "hello", all[:]...)
	said.agree(t, all[:]...)
	require.Positive(t, status(all[0]).Fetched)
	require.False(t, status(all[1]).ImagesDiffer)
}

func TestABackupRestoresTheWords(t *testing.T) {
	all, said := trio.Start(t), words{}
	said.say(t, "in the snapshot", all[:]...)
	said.truncate(t, all[:]...)
	said.say(t, "in the history", all[0])
	all = trio.Restored(t, all)
	said.agree(t, all[:]...)
	said.say(t, "in the history", all[:]...)
}
