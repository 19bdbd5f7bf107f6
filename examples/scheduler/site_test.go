//go:build long || upgrade

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/cmd/paxon/cluster"
	"paxon/internal/ports"
	"paxon/internal/wait"
)

// TestMain runs the program if the executable was started as a process of the cluster.
func TestMain(m *testing.M) {
	if len(os.Args) < 2 || os.Args[1] != "-name" {
		m.Run()
		return
	}
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin) // The input ends with the test.
		panic("the test has ended")
	}()
	main()
}

// site is three processes, their ledger, and the tasks that they have acknowledged.
type site struct {
	t         *testing.T
	dir       string
	addresses []string
	children  [3]*cluster.Child
	versions  [3]int
	earlier   string // The program for version 1. Without one, this build runs both versions.
	ledger    ledger
	server    *httptest.Server
	caught    chan line // A receiver gets a line instead of the ledger. The job gets no answer.

	mu    sync.Mutex
	lines []line
	added []string
}

func newSite(t *testing.T) *site {
	t.Helper()
	addresses, err := ports.Free(3)
	require.NoError(t, err)
	s := &site{t: t, dir: t.TempDir(), addresses: addresses, versions: [3]int{1, 1, 1}}
	s.caught = make(chan line)
	s.ledger.keep = func(l line) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.lines = append(s.lines, l)
	}
	s.server = httptest.NewServer(serveLines(func(l line) error {
		select {
		case s.caught <- l:
			<-t.Context().Done()
			return t.Context().Err()
		default:
			return s.ledger.write(l)
		}
	}))
	t.Cleanup(s.server.Close)
	return s
}

// start starts the process with the name "0", "1" or "2". The last two join by the address of the first.
func (s *site) start(p int, flags ...string) {
	executable, err := os.Executable()
	require.NoError(s.t, err)
	if s.earlier != "" && s.versions[p] == 1 {
		executable = s.earlier
	}
	dir := filepath.Join(s.dir, fmt.Sprint(p))
	command := []string{
		executable, "-name", fmt.Sprint(p), "-dir", dir, "-listen", s.addresses[p],
		"-ledger", s.server.Listener.Addr().String(), "-version", fmt.Sprint(s.versions[p]),
	}
	if p > 0 {
		command = append(command, "-join", s.addresses[0])
	} else if executable != s.earlier { // The last release needs no such flag on loopback.
		command = append(command, "-auto-init")
	}
	child, err := cluster.Spawn(append(command, flags...), dir+".log")
	require.NoError(s.t, err)
	s.children[p] = child
	s.t.Cleanup(func() {
		if child.Kill(); s.t.Failed() {
			s.t.Log(child.Err())
		}
	})
}

// call sends a request to a process, and repeats it at the next ones until it has an outcome.
func (s *site) call(p int, method, path string) (status int, answer string) {
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	defer cancel()
	for ; wait.For(ctx, 5*time.Millisecond) == nil; p++ {
		q, err := http.NewRequestWithContext(ctx, method, "http://"+s.addresses[p%3]+path, http.NoBody)
		if err != nil {
			return 0, err.Error()
		}
		if response, err := http.DefaultClient.Do(q); err == nil {
			text, err := io.ReadAll(response.Body)
			if response.Body.Close(); err == nil && response.StatusCode != http.StatusServiceUnavailable {
				return response.StatusCode, string(text)
			}
		}
	}
	return 0, "no process answers"
}

// load adds tasks at all processes, and keeps about 20 ahead of the ledger.
func (s *site) load(ctx context.Context) {
	for wait.For(ctx, time.Millisecond) == nil {
		added, lines := s.counts()
		if added > lines+20 {
			continue
		}
		name := fmt.Sprint("task", added)
		status, answer := s.call(added, "PUT", fmt.Sprintf("/tasks/%s?after=%dms", name, 1+added%30))
		if status != http.StatusOK {
			s.t.Error(name, status, answer)
			return
		}
		s.mu.Lock()
		s.added = append(s.added, name)
		s.mu.Unlock()
	}
}

func (s *site) counts() (added, lines int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.added), len(s.lines)
}

// fence is the fencing number of the last line.
func (s *site) fence() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lines[len(s.lines)-1].Fence
}

// await waits for a condition that stays true.
func (s *site) await(what string, holds func() bool) {
	s.t.Helper()
	require.Eventually(s.t, holds, time.Minute, 10*time.Millisecond, what)
}

func (s *site) progress() {
	s.t.Helper()
	_, before := s.counts()
	s.await("ten more lines", func() bool { _, now := s.counts(); return now >= before+10 })
}

// ambush kills the holder of the term while its line is on the way to the ledger. It returns both.
func (s *site) ambush() (holder int, l line) {
	select {
	case l = <-s.caught:
	case <-time.After(time.Minute):
		s.t.Fatal("no job writes")
	}
	holder = int(l.By[0] - '0')
	s.children[holder].Kill()
	return holder, l
}

func (s *site) tasks() (all schedule) {
	if _, answer := s.call(0, "GET", "/tasks"); json.Unmarshal([]byte(answer), &all) != nil {
		s.t.Error(answer)
	}
	return all
}

func (s *site) awaitMembers() {
	operator, err := client.NewWith("http://"+s.addresses[2], client.Options{})
	require.NoError(s.t, err)
	defer operator.Close()
	s.await("three members", func() bool {
		members, err := operator.Members(s.t.Context())
		if err != nil {
			return false
		}
		voters := 0
		for _, p := range members.Processes {
			if p.Role == "member" {
				voters++
			}
		}
		return voters == 3
	})
}

// joinAndUpgrade makes a cluster of version 1, and upgrades one process at a time. It checks SC1 and SC2.
func (s *site) joinAndUpgrade() {
	const every, pulse = 200 * time.Millisecond, "/tasks/pulse?every=200ms"
	t := s.t
	s.start(0)
	ctx, stop := context.WithCancel(t.Context())
	var load sync.WaitGroup
	defer load.Wait()
	defer stop()
	load.Go(func() { s.load(ctx) })
	s.progress()
	s.start(1)
	s.start(2)
	s.awaitMembers()
	s.progress() // Now that configuration is in force.
	for _, wrong := range []string{"x", "x?after=soon", "x?after=1s&every=1s", "%ff?after=1s"} {
		status, answer := s.call(0, "PUT", "/tasks/"+wrong)
		require.Equal(t, http.StatusBadRequest, status, answer)
	}

	for p := range s.children {
		status, answer := s.call(p, "PUT", pulse)
		require.Equal(t, http.StatusConflict, status, "a process has version 1: %s", answer)
		// The holder's line arrives in time, never, or after those of its successor.
		holder, l := s.ambush()
		if p == 0 {
			_ = s.ledger.write(l) // The lines tell what it has done.
		}
		s.progress()
		require.Greater(t, s.fence(), l.Fence, "SC2: the successor has a number of its own")
		if p == 2 {
			_ = s.ledger.write(l)
		}
		s.start(holder)
		s.children[p].Kill()
		s.versions[p] = 2
		s.start(p)
		s.progress()
	}
	s.await("version 2", func() bool { status, _ := s.call(0, "PUT", pulse); return status == http.StatusOK })

	for _, child := range s.children {
		child.Kill()
	}
	for p := range s.children {
		s.start(p)
	}
	s.progress()
	s.await("three pulses", func() bool { return s.tasks()["pulse"].Runs >= 3 })
	stop()
	load.Wait()
	pulses := s.tasks()["pulse"].Runs
	status, answer := s.call(1, "DELETE", "/tasks/pulse")
	require.Equal(t, http.StatusOK, status, answer)
	s.await("no task is left", func() bool { return s.tasks().next(time.Now().Add(time.Hour)).Name == "" })

	s.mu.Lock()
	defer s.mu.Unlock()
	dues := checkFences(t, s.lines)
	all := s.tasks()
	for _, name := range s.added {
		require.Len(t, dues[name], 1, "SC1: the runs of %s", name)
		require.Equal(t, task{Name: name, Runs: 1}, all[name])
	}
	require.GreaterOrEqual(t, len(dues["pulse"]), pulses, "SC1")
	for i, due := range dues["pulse"] {
		require.Equal(t, time.Duration(i)*every, due.Sub(dues["pulse"][0]), "SC1: run %d of pulse", i)
	}
}

// checkFences checks SC2, and returns the times at which the recorded runs of each task were due.
func checkFences(t *testing.T, lines []line) map[string][]time.Time {
	t.Helper()
	dues, last := map[string][]time.Time{}, line{}
	for _, l := range lines {
		require.True(t, l.Fence > last.Fence || l.Fence == last.Fence && l.By == last.By,
			"SC2: %v after %v", l, last)
		name, text, _ := strings.Cut(l.Run, " due ")
		due, err := time.Parse(time.RFC3339Nano, text)
		require.NoError(t, err)
		dues[name], last = append(dues[name], due), l
	}
	terms := slices.CompactFunc(slices.Clone(lines), func(a, b line) bool { return a.Fence == b.Fence })
	require.GreaterOrEqual(t, len(terms), 5, "each ambush, and the kill of all, ends a term")
	t.Logf("%d lines in %d terms", len(lines), len(terms))
	return dues
}
