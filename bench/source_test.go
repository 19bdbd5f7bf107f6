package bench

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
)

// transfer is the Payload of the children of these tests.
func transfer(key string, at process.ID, random *rand.Rand) []byte {
	return fmt.Appendf(nil, "write %s %d by %v", key, random.IntN(10), at)
}

// drawn is a message of a source.
type drawn struct {
	at   process.ID
	due  time.Duration
	key  string // Empty for a read.
	read string // The key of a read.
	text string
}

// drawAll returns the messages of six processes in three places, over a second of warm-up and ten more.
func drawAll(t *testing.T, at At, mix Mix, payload Payload) (all []drawn) {
	t.Helper()
	c := Config{Places: []string{"A", "B", "C"}, WarmUp: time.Second, Duration: 10 * time.Second}
	s := Setting{Processes: 6, At: at, Size: 64, Rate: 1000, Mix: mix}.withDefaults(nil)
	loads, divided, err := c.broadcasters(s, 1)
	require.NoError(t, err)
	for i, p := range loads {
		from := newSource(s, loads, i, divided, 1, payload)
		for from.pace.next < c.WarmUp+c.Duration {
			due := from.pace.next
			taken, err := from.take(make([]byte, s.Size))
			require.NoError(t, err)
			if taken.Skip {
				continue
			}
			m := drawn{at: p, due: due, read: taken.Key, text: string(taken.Payload)}
			if s.keyed() && !taken.Read {
				m.key = strings.Fields(m.text)[1]
			}
			all = append(all, m)
		}
	}
	require.Len(t, all, 11_000, "each message belongs to one process")
	return all
}

// percentWith is the share of the messages that have a property.
func percentWith(all []drawn, has func(drawn) bool) (percent float64) {
	for _, m := range all {
		if has(m) {
			percent += 100 / float64(len(all))
		}
	}
	return percent
}

func (m drawn) place() int { return memberOf(m.at) % 3 }

func TestSharesDivideALoad(t *testing.T) {
	all := drawAll(t, "A=60+p2=10+all=30", Mix{}, nil)
	for p, want := range map[process.ID]float64{1: 35, 2: 15, 3: 5, 4: 35, 5: 5, 6: 5} {
		assert.InDelta(t, want, percentWith(all, func(m drawn) bool { return m.at == p }), 1, p)
	}
}

func TestALoadMoves(t *testing.T) {
	for _, m := range drawAll(t, "C/A", Mix{}, nil) {
		want := 2
		if m.due >= 6*time.Second { // The middle of the measured time.
			want = 0
		}
		require.Equal(t, want, m.place(), m.due)
	}
}

func TestConflictsAndReadsHaveTheirShares(t *testing.T) {
	all := drawAll(t, AtAll, Mix{Conflicts: 25, Reads: 20}, nil)
	uses := map[string]int{}
	for _, m := range all {
		uses[m.key]++
	}
	assert.InEpsilon(t, 0.2*11_000, uses[""], 0.05, "reads")
	assert.InEpsilon(t, 0.25*0.8*11_000, uses["hot"], 0.05)
	assert.Len(t, uses, 2+len(all)-uses[""]-uses["hot"], "each other write has a key of its own")
}

func TestReadsHaveKeys(t *testing.T) {
	for mix, want := range map[Mix][]string{
		{Reads: 100, Keys: 2}: {"0", "1"}, {Reads: 100, Conflicts: 50}: {"cold", "hot"},
	} {
		keys := map[string]bool{}
		for _, m := range drawAll(t, AtAll, mix, nil) {
			keys[m.read] = true
		}
		assert.Equal(t, want, slices.Sorted(maps.Keys(keys)))
	}
}

func TestKeysFollowTheirDistribution(t *testing.T) {
	mostUsed := func(distribution string) (most int) {
		uses := map[string]int{}
		for _, m := range drawAll(t, AtLeader, Mix{Keys: 100, Distribution: distribution}, nil) {
			uses[m.key]++
			most = max(most, uses[m.key])
		}
		assert.Len(t, uses, 100, distribution)
		return most
	}
	assert.Less(t, mostUsed("uniform"), 160)
	assert.Greater(t, mostUsed("zipfian"), 400)
}

func TestLocalityFollowsTheHomesOfTheKeys(t *testing.T) {
	all := drawAll(t, "A+B/B+C", Mix{Keys: 2, Homed: true, Locality: 80}, nil)
	after := func(places int) func(drawn) bool {
		return func(m drawn) bool {
			home := int(m.key[0] - '0')
			if m.due >= 6*time.Second {
				home++
			}
			return m.place() == (home+places)%3
		}
	}
	for places, want := range []float64{80, 10, 10} {
		assert.InDelta(t, want, percentWith(all, after(places)), 1, places)
	}
}

func TestAProgramSuppliesItsPayloads(t *testing.T) {
	m := drawAll(t, AtOther, Mix{Conflicts: 100}, transfer)[0]
	assert.Regexp(t, `^write hot \d by p2 +$`, m.text[:64-sealSize])

	c := brief(Setting{Processes: 3, Size: 64, Outstanding: 1, Mix: Mix{Keyed: true}})
	c.Payload = func(string, process.ID, *rand.Rand) []byte { return make([]byte, 49) }
	_, err := Simulation{}.Run(t.Context(), c)
	require.ErrorContains(t, err, "size 64: expected at least 65 bytes")
}

// B3 for payloads with keys.
func TestAnAlteredKeyIsFound(t *testing.T) {
	all := drawAll(t, AtLeader, Mix{Keys: 10}, nil)
	s := NewSequence(64)
	s.numberAt = 64 - sealSize
	s.Add([]byte(all[0].text))
	require.NoError(t, s.Err())
	s.Add([]byte(strings.Replace(all[1].text, "write", "wrote", 1)))
	require.ErrorContains(t, s.Err(), "the 64 bytes that were broadcast")
}

func TestMistakesInALoad(t *testing.T) {
	for want, change := range map[string]func(*Config, *Setting){
		"from p1 to p2, or one of A, B": func(_ *Config, s *Setting) { s.At, s.Processes = "A/C", 2 },
		`at "": expected leader`:        func(_ *Config, s *Setting) { s.At = "A+" },
		`at "A=0": expected a share`:    func(_ *Config, s *Setting) { s.At = "A=0" },
		`at "A=NaN": expected a share`:  func(_ *Config, s *Setting) { s.At = "A=NaN" },
		`at "A/B": expected --rate`: func(_ *Config, s *Setting) {
			s.At, s.Rate, s.Outstanding = "A/B", 0, 1
		},
		"reads 101: expected 0 to 100":  func(_ *Config, s *Setting) { s.Mix.Reads = 101 },
		"keys 0: expected 1 or more":    func(_ *Config, s *Setting) { s.Mix.Homed = true },
		"distribution latest: expected": func(_ *Config, s *Setting) { s.Mix.Distribution = "latest" },
		"size 47: expected at least 48": func(_ *Config, s *Setting) { s.Mix.Keyed, s.Size = true, 47 },
		"reads 1: expected --simulated": func(c *Config, s *Setting) { s.Mix.Reads, c.Client = 1, true },
		"kill B: expected leader or":    func(c *Config, _ *Setting) { c.Kill = &Kill{Who: "B"} },
		"a load that does not move": func(c *Config, s *Setting) {
			c.Kill, s.At = &Kill{Who: AtOther}, "A/B"
		},
		"kill all@0%: expected leader or": func(c *Config, _ *Setting) { c.Kill = &Kill{Who: AtAll} },
	} {
		c := goodConfig()
		c.Settings, c.Places = []Setting{{Processes: 3, Size: 64, Rate: 1}}, []string{"A", "B", "C"}
		change(&c, &c.Settings[0])
		assert.ErrorContains(t, c.Check(), want)
	}
}

// Whatever At is accepted gives each message to a process of the cluster.
func FuzzAt(f *testing.F) {
	for _, seed := range []string{"all", "A=80%+others=20/p3", "B=1e-320+A=1e9", "=", "//", "other+leader"} {
		f.Add(seed, true)
	}
	f.Fuzz(func(t *testing.T, at string, homed bool) {
		c := Config{Places: []string{"A", "B"}, Duration: time.Second}
		s := Setting{Processes: 3, At: At(at), Size: 64, Rate: 10, Mix: Mix{Keys: 5, Homed: homed}}
		loads, divided, err := c.broadcasters(s, 1)
		if err != nil {
			return
		}
		from := newSource(s.withDefaults(nil), loads, 0, divided, 1, nil)
		for range 20 {
			require.Contains(t, loads, from.draw())
			from.pace.advance()
		}
	})
}
