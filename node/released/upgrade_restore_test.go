//go:build upgrade

package released_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	local "paxon/cmd/paxon/cluster"
	"paxon/internal/harness/builds"
	"paxon/internal/ports"
	"paxon/internal/tooling/child"
)

// A state machine takes the steps of docs/recovery.md: "A majority is lost", then "A machine is lost".
func TestAMachineIsRestored(t *testing.T) {
	const pkg = "./node/released/testdata/words"
	paxon, today := builds.Today(t, "./cmd/paxon"), builds.Today(t, pkg)
	earlier := builds.Released(t, pkg)

	t.Run("under the printed name", func(t *testing.T) {
		s := newWordSite(t, paxon, today)
		s.loseMajority()
		s.restore(s.printedName())
		s.replaceThird(false)
	})
	for name, newcomerBegins := range map[string]bool{"free": true, "printed": false} {
		t.Run("by the last release as "+name, func(t *testing.T) {
			s := newWordSite(t, paxon, earlier)
			s.loseMajority()
			if name == "printed" {
				name = s.printedName()
			}
			s.restore(name)
			s.roll(today, 1, 3)
			s.replaceThird(newcomerBegins)
			s.roll(earlier, 4) // The way back is open, because p2 has never run this build.
			s.roll(today, 4, 2)
		})
	}
}

// wordSite is the processes 1 to 4 of the program words.
type wordSite struct {
	t                   *testing.T
	dir, name           string
	paxon, program      string
	links, apiAddresses []string // By number − 1.
	children            map[int]*local.Child
	acknowledged        map[string]int
}

func newWordSite(t *testing.T, paxon, program string) *wordSite {
	t.Helper()
	addresses, err := ports.Free(8)
	require.NoError(t, err)
	return &wordSite{
		t: t, dir: t.TempDir(), name: "demo", paxon: paxon, program: program,
		links: addresses[:4], apiAddresses: addresses[4:],
		children: map[int]*local.Child{}, acknowledged: map[string]int{},
	}
}

// loseMajority leaves nothing of a cluster but the backup of a survivor.
func (s *wordSite) loseMajority() {
	s.start(1, 2, 3)
	s.serves(1, 2, 3)
	s.lose(1)
	s.lose(2)
	require.NoError(s.t, s.children[3].End())
	s.run(s.program, "salvage", s.data(3), "last.backup")
	require.NoError(s.t, os.Rename(s.data(3), s.data(3)+".old"))
}

// printedName returns the name that "paxon backup --verify" gives the restored cluster.
func (s *wordSite) printedName() string {
	printed := s.run(s.paxon, "backup", "--verify", "last.backup")
	name := regexp.MustCompile(`"cluster: (\S+)".*\n$`).FindStringSubmatch(printed)
	require.NotNil(s.t, name, printed)
	return name[1]
}

func (s *wordSite) restore(name string) {
	s.name = name
	for p := 1; p <= 3; p++ {
		s.run(s.program, "begin", s.configure(p), "last.backup")
	}
	s.start(1, 2, 3)
	s.serves(1, 2, 3)
}

// replaceThird ends with a crash that the cluster survives only by the vote of the newcomer.
func (s *wordSite) replaceThird(begin bool) {
	s.lose(3)
	if begin {
		s.run(s.program, "begin", s.configure(4), "last.backup")
	}
	s.start(4)
	s.run(s.paxon, "members", "replace", "3", "4="+s.links[3], "--to", s.url(1))
	s.serves(1, 2, 4)
	s.children[1].Kill()
	s.serves(2, 4)
	s.start(1)
	s.serves(1)
}

// roll gives one process after the other another build.
func (s *wordSite) roll(program string, ps ...int) {
	s.program = program
	for _, p := range ps {
		require.NoError(s.t, s.children[p].End())
		s.start(p)
		s.serves(p)
	}
}

func (s *wordSite) data(p int) string { return filepath.Join(s.dir, fmt.Sprint("data", p)) }
func (s *wordSite) url(p int) string  { return "http://" + s.apiAddresses[p-1] }

func (s *wordSite) configure(p int) (file string) {
	text := fmt.Sprintf("cluster: %s\nprocess: %d\ndir: %q\napi: %q\npeers: {1: %q, 2: %q, 3: %q}\n",
		s.name, p, s.data(p), s.apiAddresses[p-1], s.links[0], s.links[1], s.links[2])
	text += "autoInit: true\n"
	if p > 3 {
		text += fmt.Sprintf("joinAs: %q\n", s.links[p-1])
	}
	file = s.data(p) + ".yaml"
	require.NoError(s.t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func (s *wordSite) run(program string, args ...string) string {
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	out, err := child.Command(ctx, s.dir, program, args...).CombinedOutput()
	require.NoError(s.t, err, "%s:\n%s", args, out)
	return string(out)
}

func (s *wordSite) start(ps ...int) {
	for _, p := range ps {
		c, err := local.Spawn([]string{s.program, "run", s.configure(p)}, s.data(p)+".log")
		require.NoError(s.t, err)
		s.children[p] = c
		s.t.Cleanup(func() {
			c.Kill()
			if s.t.Failed() {
				s.t.Log(c.Err())
			}
		})
	}
}

func (s *wordSite) lose(p int) {
	s.children[p].Kill()
	require.NoError(s.t, os.RemoveAll(s.data(p)))
}

// serves expects that each process gets ready, takes a word, and has each acknowledged word once.
func (s *wordSite) serves(ps ...int) {
	for _, p := range ps {
		ready := func() bool {
			_, err := s.call(p, http.MethodGet, "/readyz", "")
			return err == nil
		}
		require.Eventually(s.t, ready, patience, 20*time.Millisecond, "p%d is not ready", p)
		word := fmt.Sprint("word", len(s.acknowledged))
		_, err := s.call(p, http.MethodPost, "/words", word)
		require.NoError(s.t, err)
		s.acknowledged[word] = 1

		answer, err := s.call(p, http.MethodGet, "/words", "")
		require.NoError(s.t, err)
		var counts map[string]int
		require.NoError(s.t, json.Unmarshal(answer, &counts))
		require.Equal(s.t, s.acknowledged, counts, "p%d", p)
	}
}

func (s *wordSite) call(p int, method, path, body string) ([]byte, error) {
	request, err := http.NewRequestWithContext(s.t.Context(), method, s.url(p)+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Close = true // A kept connection would outlast its process.
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("p%d: %s: %s", p, response.Status, answer)
	}
	return answer, err
}
