package node

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/fall"
)

// votes is a composition that is not in the catalog: each process has votes, and more than half of them are a
// quorum.
func votes(t *testing.T, of ...int) *seasons.Variant {
	t.Helper()
	sum := 0
	for _, v := range of {
		sum += v
	}
	v, err := seasons.Compose(fall.Season(), seasons.Season{
		Name: "votes", Parameters: strings.ReplaceAll(strings.Trim(fmt.Sprint(of), "[]"), " ", "."),
		Assumes: "more than half of the votes", Registers: true,
		Check: func(processes int) error {
			if processes != len(of) {
				return fmt.Errorf("votes for %d processes, and %d of them", len(of), processes)
			}
			return nil
		},
		Apply: func(v seasons.Variant) seasons.Variant {
			v.Enough = func(_ bool, _, acked []process.ID) bool {
				had := 0
				for _, p := range acked {
					had += of[p-1]
				}
				return 2*had > sum
			}
			return v
		},
	})
	require.NoError(t, err)
	return &v
}

// The name of such a composition is stored and compared like one of the catalog.
func TestCompositionOfOnesOwn(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "", func(config *Config) { config.Composition = votes(t, 1, 1, 1) })
	c.open()
	sent := c.load("before", 1, 2)
	require.Equal(t, "fall+votes=1.1.1", c.status(1).Variant)
	c.close()
	c.edit(1, func(config *Config) { config.Composition = nil })
	_, err := Open(c.configs[1])
	var identity *storage.IdentityError
	require.ErrorAs(t, err, &identity)
	require.Equal(t, `"fall+votes=1.1.1"`, identity.Found)
	c.edit(1, func(config *Config) { config.Composition = votes(t, 1, 1, 1) })
	c.open()
	c.requireSame(sent + c.load("after", 1, 2))
}

// By its own count p3 has a majority of the votes alone. Still it acknowledges nothing.
func TestProcessesWithOtherParametersAreRefused(t *testing.T) {
	c := newCluster(t, 3, "", func(config *Config) {
		config.Composition = votes(t, 1, 1, 1)
		if config.Process == 3 {
			config.Composition = votes(t, 1, 1, 9)
		}
	})
	c.open()
	alone := c.nodes[3]
	alone.drain = 0
	ended := make(chan error, 1)
	go func() {
		_, err := alone.Broadcast(c.ctx, []byte("alone"))
		ended <- err
	}()
	c.until(3, func(s Status) bool {
		return contains(s.Links.Refusal, "votes=1.1.1", "votes=1.1.9", "the same parameters")
	})
	require.Error(t, alone.Founding())
	c.close(3)
	require.ErrorIs(t, <-ended, ErrClosed)
}

// A cluster begins with all its processes. Then the votes decide.
func TestQuorumsOfOnesOwnBeginWithAllFounders(t *testing.T) {
	c := newCluster(t, 3, "", func(config *Config) { config.Composition = votes(t, 3, 1, 1) })
	c.open(1, 2)
	require.ErrorContains(t, c.nodes[1].Founding(), "p3")
	c.open(3)
	c.broadcast(1, "by all")
	c.close(2)
	c.close(3)
	c.broadcast(1, "alone")
	c.close(1)
	c.open(1)
	c.broadcast(1, "alone after a start")
}

func TestMistakesInACompositionOfOnesOwn(t *testing.T) {
	for want, change := range map[string]func(c *Config){
		`"paxos" beside a composition: expected its name, "fall+votes=1.1.1", or none`: func(c *Config) {
			c.Variant = "paxos"
		},
		"with a name of 0 bytes: expected 1 to 160": func(c *Config) { c.Composition.Name = "" },
		"with a name of 161 bytes: expected 1 to 160": func(c *Config) {
			c.Composition.Name = strings.Repeat("x", 161)
		},
		`"fall+votes=1.1.1" has no Leader`:     func(c *Config) { c.Composition.Leader = nil },
		"votes for 3 processes, and 2 of them": func(c *Config) { delete(c.Peers, 3) },
	} {
		config := Config{
			Cluster: "test", Process: 1, Dir: "x", Composition: votes(t, 1, 1, 1),
			Peers: map[process.ID]string{1: "a:1", 2: "a:2", 3: "a:3"}, AutoInit: true,
		}
		require.NoError(t, config.Check())
		change(&config)
		require.ErrorContains(t, config.Check(), want)
	}
}

// A file may name a variant of a catalog, which becomes the composition.
func TestConfigOfACatalog(t *testing.T) {
	of, err := catalog.New(seasons.Season{
		Name: "near", Parameters: "2", Assumes: "a map",
		Apply: func(v seasons.Variant) seasons.Variant { return v },
	})
	require.NoError(t, err)
	path := writeConfig(t, strings.Replace(goodConfig, "variant: paxos", "variant: near+fall", 1))
	c, err := ReadConfigIn(of, path)
	require.NoError(t, err)
	require.Equal(t, "fall+near=2", c.Composition.Name)
	loaded, err := LoadConfigIn(of, Source{File: path})
	require.NoError(t, err)
	require.Contains(t, loaded.Explain(), "variant: 'fall+near=2'\n")

	_, err = ReadConfigIn(nil, path)
	require.ErrorContains(t, err, `node.yaml:3: variant: "near+fall": expected one of crash-stop, `)
	require.ErrorContains(t, err, "another program, with seasons of its own, may know it")
	for variant, want := range map[string]string{
		"far":                `node.yaml:3: variant: "far": expected one of crash-stop, `,
		"near+summer+winter": "summer and winter cannot be combined",
	} {
		text := strings.Replace(goodConfig, "variant: paxos", "variant: "+variant, 1)
		_, err := ReadConfigIn(of, writeConfig(t, text))
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, ", near=2, or several seasons")
	}
}
