package main

import (
	"flag"
	"io/fs"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/trio"
	"paxon/machine"
	"paxon/register"
)

var history = flag.Int("history", 0, "`bytes` that TestAway sends, instead of truncating by a request")

func TestMain(m *testing.M) { trio.Main(m, main) }

// say says a word at each process, and counts it.
func (m words) say(t *testing.T, word string, at ...*trio.Process) {
	t.Helper()
	for _, p := range at {
		m[word]++
		require.Equal(t, m[word], trio.Must[int](p, "POST /words", word))
	}
}

// agree wants these counts at each process.
func (m words) agree(t *testing.T, at ...*trio.Process) {
	t.Helper()
	for _, p := range at {
		require.Equal(t, m, trio.Must[words](p, "GET /words", ""))
	}
}

// truncate leaves no word in the history of these processes.
func (m words) truncate(t *testing.T, at ...*trio.Process) {
	t.Helper()
	m.agree(t, at...)
	for _, p := range at {
		applied := status(p).Applied
		require.GreaterOrEqual(t, trio.Must[register.Instance](p, "POST /truncate", ""), applied)
	}
}

func status(p *trio.Process) machine.Status { return trio.Must[machine.Status](p, "GET /status", "") }

func TestAWebPageCannotReachTheWords(t *testing.T) {
	url := "http://" + trio.Start(t)[0].Config.API + "/words"
	q, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, http.NoBody)
	require.NoError(t, err)
	q.Host = "site.example.org"
	response, err := http.DefaultClient.Do(q)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	require.Equal(t, http.StatusForbidden, response.StatusCode)
}

// TestAway keeps a replica away until the others have dropped the history that it lacks.
func TestAway(t *testing.T) { keepAway(t, trio.Start(t)) }

func keepAway(t *testing.T, all [3]*trio.Process) {
	t.Helper()
	said := words{}
	away, others := all[2], all[:2]
	said.say(t, "hello", all[:]...)
	away.Kill()
	long, largest := strings.Repeat("a", longestWord), int64(0)
	for sent := 0; sent <= max(*history, 4<<20); sent += len(others) * len(long) {
		said.say(t, long, others...)
		largest = max(largest, size(others[0].Config.Dir))
	}
	if *history == 0 {
		said.truncate(t, others...)
		for _, p := range others { // A process keeps its latest messages to an absent peer in memory.
			require.NoError(t, p.End())
			p.Start()
		}
	}
	begun := time.Now()
	away.Start()
	said.agree(t, away)
	t.Logf("back after %v with %+v; the directory of p1 had at most %d MB",
		time.Since(begun), status(away), largest/1e6)
	require.Positive(t, status(away).Fetched)
	others[0].Kill()
	said.say(t, "hello", away, others[1])
}

// size is the bytes of a directory whose files come and go.
func size(dir string) (bytes int64) {
	_ = filepath.Walk(dir, func(_ string, info fs.FileInfo, err error) error {
		if err == nil {
			bytes += info.Size()
		}
		return nil
	})
	return bytes
}
