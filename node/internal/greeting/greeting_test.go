package greeting

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/process"
)

// witness makes rules that note each call, and refuse at one of them.
type witness struct {
	calls   []string
	refuses string
}

func (w *witness) note(call string) error {
	w.calls = append(w.calls, call)
	if call == w.refuses {
		return errors.New(call)
	}
	return nil
}

func (w *witness) rule(name string) Rule {
	return Rule{
		Recognize: func(process.ID, string) error { return w.note("recognize " + name) },
		Tell:      func(_ process.ID, i *link.Introduction) { i.Claim += name + " " },
		Judge:     func(process.ID, link.Introduction) error { return w.note("judge " + name) },
		Learn:     func(process.ID, link.Introduction) error { return w.note("learn " + name) },
		Remember:  func(process.ID, string, link.Start) error { return w.note("remember " + name) },
	}
}

func (w *witness) said() string { return strings.Join(w.calls, ", ") }

func installed(r Rules) (c link.Config) {
	r.Install(&c)
	return c
}

func TestEachRuleTakesPartInItsOrder(t *testing.T) {
	var w witness
	c := installed(Rules{
		Followers: w.rule("9"), Directory: w.rule("8"), Quorums: w.rule("7"), Members: w.rule("6"),
		Copy: w.rule("5"), Founders: w.rule("4"), Set: w.rule("3"), Keys: w.rule("2"), Origin: w.rule("1"),
	})
	require.Equal(t, "1 2 3 4 5 6 7 8 9 ", c.Introduce(2).Claim)
}

func TestNothingIsLearnedFromAPeerThatALaterRuleRefuses(t *testing.T) {
	for refuses, want := range map[string]string{
		"":              "judge origin, judge members, learn origin, learn members",
		"judge origin":  "judge origin",
		"judge members": "judge origin, judge members",
		"learn origin":  "judge origin, judge members, learn origin",
	} {
		w := witness{refuses: refuses}
		c := installed(Rules{Origin: w.rule("origin"), Members: w.rule("members")})
		err := c.Judge(2, link.Introduction{})
		require.Equal(t, want, w.said())
		require.Equal(t, refuses != "", err != nil, refuses)
	}
}

func TestARememberedPeerIsRecognizedAgain(t *testing.T) {
	w := witness{refuses: "recognize members"}
	c := installed(Rules{Members: w.rule("members"), Directory: w.rule("directory")})
	require.EqualError(t, c.Met(2, "d", link.Start{}), "recognize members")
	require.Equal(t, "remember members, remember directory, recognize members", w.said())
}

func TestADeferredPeerIsNotRemembered(t *testing.T) {
	var w witness
	c := installed(Rules{
		Directory: w.rule("directory"),
		Defers:    func(p process.ID, _ string, _ link.Start) bool { return p == 2 },
	})
	require.NoError(t, c.Met(2, "d", link.Start{}))
	require.Empty(t, w.calls)
	require.NoError(t, c.Met(3, "d", link.Start{}))
	require.Equal(t, "remember directory, recognize directory", w.said())
}
