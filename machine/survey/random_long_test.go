//go:build long

package survey_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/seasons/catalog"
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
