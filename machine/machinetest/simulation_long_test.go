//go:build long

package machinetest_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/node"
	"paxon/node/nodetest"
)

func someWord(r *rand.Rand, _ words) []byte { return []byte{"abc\xff"[r.IntN(4)]} }

func TestWords(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[words]{
		New:     func() words { return words{} },
		Command: someWord,
		Show:    func(m words) string { return fmt.Sprint(m) },
		Seeds:   50, // The default is 2,000.
	})
}

var counting = porcupine.Model{
	Init: func() any { return words{} },
	Step: func(state, input, output any) (bool, any) {
		counts := maps.Clone(state.(words))
		if c, ok := input.(machine.Command); ok {
			counts[string(c.Bytes)]++
			return string(output.([]byte)) == fmt.Sprint(counts[string(c.Bytes)]), counts
		}
		return output == counts[input.(string)], counts // A read.
	},
	Equal: func(a, b any) bool { return maps.Equal(a.(words), b.(words)) },
}

func TestWordsAgainstAModel(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[words]{
		New: func() words { return words{} }, Command: someWord, Seeds: 50,
		Model: counting,
		Read:  func(_ *rand.Rand, m words) (input, output any) { return "a", m["a"] },
	})
}

func numbering() machinetest.Program[words] {
	return machinetest.Program[words]{
		New: func() words { return words{} }, Seeds: 50,
		Job: func(_ *rand.Rand, m words) []byte { return fmt.Append(nil, "invoice ", len(m)+1) },
		Invariant: func(m words) error {
			if last := fmt.Sprint("invoice ", len(m)); m[last] > 1 {
				return fmt.Errorf("%s is given twice", last)
			}
			return nil
		},
		Show: func(m words) string { return fmt.Sprint(m) },
	}
}

func TestNumbering(t *testing.T) { machinetest.Simulate(t, numbering()) }

// folded is version 2 of words. It ignores case.
type folded struct{ words }

func (m folded) Apply(c machine.Command) []byte {
	if c.Version >= 2 { // Without this condition, the test fails.
		c.Bytes = bytes.ToLower(c.Bytes)
	}
	return m.words.Apply(c)
}

func TestUpgrade(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[folded]{
		Old:     func() machine.Machine { return words{} },
		New:     func() folded { return folded{words{}} },
		Command: func(r *rand.Rand, _ folded) []byte { return []byte{"aAbB"[r.IntN(4)]} },
		Seeds:   50,
	})
}

func TestWordsSurviveAPowerFailure(t *testing.T) {
	var replicas [4]*machine.Replica[words] // By process.
	cluster := nodetest.New(t, nodetest.Config{Open: func(c node.Config) (*node.Node, error) {
		replica, err := machine.Open(machine.Config{Node: c}, words{})
		if err != nil {
			return nil, err
		}
		t.Cleanup(func() { _ = replica.Close() }) // After a crash, the error is nodetest.ErrKilled.
		replicas[c.Process] = replica
		return replica.Node(), nil
	}})
	_, err := replicas[1].Do(t.Context(), []byte("hello"))
	require.NoError(t, err)
	cluster.PowerFailure(1, 2, 3)
	cluster.Start(1, 2, 3)
	require.NoError(t, replicas[2].Read(t.Context(), func(m words) { require.Equal(t, 1, m["hello"]) }))
}

// TestThePageOfSimulateShowsThisFile compares the code of the page with the code above.
func TestThePageOfSimulateShowsThisFile(t *testing.T) {
	page, err := os.ReadFile("../../docs/simulate.md")
	require.NoError(t, err)
	source, err := os.ReadFile("simulation_long_test.go")
	require.NoError(t, err)
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(page, -1)
	require.Len(t, blocks, 5)
	for _, block := range blocks {
		require.Contains(t, string(source), string(block[1]))
	}
}
