package torture

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/history"
	"paxon/register"
	"paxon/tob"
)

// sequence has a message for each letter, from instance 1 on. A dot is an instance without a message.
func sequence(letters string) (entries []history.Entry) {
	for i, letter := range strings.Split(letters, "") {
		if letter != "." {
			at := tob.Position{Instance: register.Instance(i + 1)}
			entries = append(entries, history.Entry{At: at, Value: letter})
		}
	}
	return entries
}

// The survivor has delivered abc.d, and another process also e. Only its client knows of g.
func TestCompareWithWrongBackups(t *testing.T) {
	const (
		aged  = "delivered over a second before the crash, .*TT13"
		voted = "delivered before a durable vote, .*TT13"
	)
	for name, c := range map[string]struct {
		restored    string
		decided     register.Instance
		aged, voted int
		lost        int
		wrong       string
	}{
		"whole":                    {restored: "abc.d", decided: 6, aged: 4, voted: 4},
		"without the last second":  {restored: "ab", decided: 3, aged: 2, lost: 2},
		"decisions nobody saw":     {restored: "abc.defgh", decided: 10, aged: 4},
		"votes that were replaced": {restored: "abc.xy", decided: 5, aged: 3, lost: 1},

		"empty":                  {decided: 1, aged: 1, lost: 4, wrong: "0 of the 1 .*" + aged},
		"ends at a missed vote":  {restored: "ab", decided: 3, aged: 3, lost: 2, wrong: aged},
		"ends before a vote":     {restored: "abc", decided: 3, aged: 2, voted: 4, lost: 1, wrong: voted},
		"votes in another order": {restored: "acb.d", decided: 2, aged: 3, lost: 3, wrong: aged},
		"a stale vote is owed":   {restored: "abx.d", decided: 3, aged: 3, lost: 2, wrong: aged},

		"a stale vote is decided":   {restored: "abx", decided: 4, lost: 2, wrong: `has "x" at 3/0, .*TT14`},
		"a vote for an empty batch": {restored: "abcx", decided: 5, lost: 1, wrong: `has "x" at 4/0, .*TT14`},
		"another position":          {restored: "abcd", decided: 5, lost: 1, wrong: `has "d" at 4/0, .*TT14`},
		"a decision is empty":       {restored: "ab", decided: 4, lost: 2, wrong: `had "c" at 3/0.*TT14`},
		"against another process":   {restored: "abc.dx", decided: 7, wrong: `had "e" at 6/0.*TT14`},
		"against an answer":         {restored: "abc.defx", decided: 9, wrong: `lacks "g" at 8/0.*TT14`},
		"twice":                     {restored: "abc.db", decided: 6, wrong: `"b" at 2/0 and at 6/0.*TT14`},
	} {
		old := legacy{
			delivered: sequence("abc.d"), order: sequence("abc.de"), answers: sequence(".b.....g"),
			aged: c.aged, voted: c.voted, decided: c.decided,
		}
		loss, err := old.compare(sequence(c.restored))
		require.Equal(t, Loss{Delivered: 4, Owed: max(c.aged, c.voted), Lost: c.lost}, loss, name)
		if c.wrong == "" {
			require.NoError(t, err, name)
			continue
		}
		require.Error(t, err, name)
		require.Regexp(t, c.wrong, err.Error(), name)
	}
}
