package steward

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

func nobody(process.ID) bool    { return false }
func everybody(process.ID) bool { return true }

func TestAnApplicantBecomesALearner(t *testing.T) {
	a := Applicant{Label: tob.Label{Name: "m4", Wish: tob.WishMember}, Address: "host:1"}
	e, err := begin(t, 3, named(3, "m3")).Admission(a, everybody)
	require.NoError(t, err)
	require.Equal(t, tob.Edit{
		Epoch: 2, Learn: list{4},
		Addresses: map[process.ID]string{4: "host:1"}, Labels: map[process.ID]tob.Label{4: a.Label},
	}, e)

	_, err = begin(t, 0).Admission(a, nobody)
	require.ErrorContains(t, err, "is new itself")
}

func TestAnApplicantGetsAnUnusedNumberOfItsChoice(t *testing.T) {
	r := begin(t, 3)
	e, err := r.Admission(Applicant{Numbers: list{2, 9, 7}}, nobody)
	require.NoError(t, err)
	require.Equal(t, list{7}, e.Learn)

	_, err = r.Admission(Applicant{Numbers: list{2, 3}}, nobody)
	require.ErrorAs(t, err, new(*tob.EditError))
	require.ErrorContains(t, err, "such as 4")
}

func TestST2ANameIsTakenOnlyFromAProcessThatIsDown(t *testing.T) {
	for name, c := range map[string]struct {
		silence   int
		leader    process.ID
		connected func(process.ID) bool
	}{
		"briefly silent": {patience - 1, 1, nobody},
		"connected":      {patience, 1, everybody},
		"no leader":      {patience, 0, nobody},
	} {
		r := begin(t, 3, named(3, "m3"))
		r.pass(c.silence, 2)
		r.elected = c.leader
		_, err := r.Admission(Applicant{Label: tob.Label{Name: "m3"}}, c.connected)
		require.ErrorContains(t, err, `p3 has the name "m3", and is not known to be down`, name)
	}
}

func TestST1AnApplicantDisplacesALearnerButNoVoter(t *testing.T) {
	r := begin(t, 3, named(3, "m3"), joins(4, "m3", tob.WishMember))
	r.pass(patience, 2)
	e, err := r.Admission(Applicant{Label: tob.Label{Name: "m3"}}, nobody)
	require.NoError(t, err)
	require.Equal(t, list{4}, e.Remove)
	require.Equal(t, map[process.ID]tob.Label{4: {}, 5: {Name: "m3"}}, e.Labels)
}
