//go:build long

package survey_test

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

func TestSM3BySurvey(t *testing.T) {
	names := strings.Fields("winter=1 quorums=grid2x2 quorums=2:n-1 roles=pal.l.l roles=a.a.a.pl.p.l.c")
	for _, e := range append(catalog.Variants(), catalog.Family()...) {
		// A liar's answer to a survey proves nothing. No copy holds an instance that its owner has skipped.
		// Raft has no registers to survey.
		if e.Liars == nil && !strings.Contains(e.Name, "mencius") && e.Name != "raft" {
			names = append(names, e.Name)
		}
	}
	for _, name := range names {
		require.True(t, variant(t, name).Surveyable(), name)
		check(t, variant(t, name))
	}
}

func TestSM3ByLease(t *testing.T) {
	for other := range strings.FieldsSeq(`fall+spring two-votes votes multi+quorums=n-1:2 thrifty+told hash
		first-round chain generalized roles=a.a.a.pl.p.l.c`) {
		v := variant(t, "lease=20ms+"+other)
		check(t, v)
		c, _ := surveytest.Random(survey.With(v), v.Roles.Processes(3), 2, nil)
		require.Positive(t, c.Called[survey.ByLease], v.Name)
	}
}

// refusal stands for the error that a host gives a reader at a process without a history. It misses nothing.
type refusal struct{}

func (refusal) Read(done func(register.Instance)) { done(math.MaxUint64) }

func refusing(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if !h.Roles.Keeps(h.Net.Self()) {
			seasons.Meet[surveytest.Probe](h).Reader = refusal{}
		}
		return broadcast(h, parts)
	}
	return v
}

func TestFinishedReadsOfEveryVariant(t *testing.T) {
	for _, e := range append(catalog.Variants(), catalog.Family()...) {
		if e.Liars == nil { // Package node tests these: the probe has no keys.
			require.NoError(t, checkFinished(refusing(survey.Retrofit(e.Variant))), e.Name)
		}
	}
}
