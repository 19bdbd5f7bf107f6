package service

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/history/keys"
	"paxon/process"
	"paxon/teach/labs/kit"
)

// The few rules of a history accept the same calls as a search for an order.
func TestRulesAgreeWithSearch(t *testing.T) {
	const histories = 3000
	found := map[string]int{} // By the question of the rule.
	for seed := range uint64(histories) {
		h, f := randomHistory(rand.New(rand.NewPCG(seed, 0)))
		require.Equal(t, linearizable(t, h.calls), f == nil, "seed %d: %v", seed, h.calls)
		if f != nil {
			found[f.question]++
			continue
		}
		found["right"]++
	}
	t.Log(found)
	assert.Len(t, found, 6, "each question is asked, and some histories are right")
	assert.Greater(t, found["right"], histories/4)
	assert.Less(t, found["right"], histories*3/4)
}

// randomHistory has three clients call a store that sometimes errs. It ends at its first flaw.
func randomHistory(dice *rand.Rand) (h history, f *flaw) {
	var open [3]*call
	versions := map[string][]string{"x": {""}, "y": {""}}
	results := map[*call]string{}
	for step := 0; step < 40 && f == nil; step++ {
		client := dice.IntN(len(open))
		c := open[client]
		if c == nil {
			op := kit.Op{Key: []string{"x", "x", "x", "y"}[dice.IntN(4)]}
			if dice.IntN(3) > 0 {
				op.Append, op.Value = true, fmt.Sprintf("%d.%d;", client, dice.IntN(2))
			}
			open[client] = h.begin(process.ID(client), op, 0)
			continue
		}
		own := versions[c.op.Key]
		result, executed := results[c]
		switch luck := dice.IntN(60); {
		case luck == 0: // The answer is any value of x.
			results[c] = versions["x"][dice.IntN(len(versions["x"]))]
		case luck <= 2: // The call runs on an old value, and perhaps again.
			results[c] = own[dice.IntN(len(own))] + c.op.Value
			versions[c.op.Key] = append(own, results[c])
		case luck == 3 || !executed:
			results[c] = own[len(own)-1] + c.op.Value
			versions[c.op.Key] = append(own, results[c])
		default:
			open[client] = nil
			f = h.end(c, result, 0)
		}
	}
	return h, f
}

func linearizable(t *testing.T, calls []*call) bool {
	t.Helper()
	byKey := map[string][]keys.Operation{}
	for _, c := range calls {
		op := keys.Operation{
			Kind: keys.Read, Name: c.op.Value, Call: int64(c.called), Return: int64(c.returned),
			Answered: c.returned > 0, Exists: c.result != "", Value: c.result, AnyVersion: true,
		}
		if c.op.Append {
			op.Kind = keys.Append
		}
		byKey[c.op.Key] = append(byKey[c.op.Key], op)
	}
	for _, operations := range byKey {
		reason, decided := keys.Check(operations, 1e6)
		require.True(t, decided)
		if reason != "" {
			return false
		}
	}
	return true
}
