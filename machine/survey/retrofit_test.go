package survey_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// checkFinished judges the reads of a plain broadcast, which end a request with follow=false. A message is
// acknowledged only by a process that has delivered it. So SM3 says that a read has all earlier
// acknowledgements.
func checkFinished(v seasons.Variant) error {
	return surveytest.Check(v, conformance.Assumptions{
		Processes: v.Roles.Processes(3), Seeds: *seeds, Layers: []string{conformance.Seeds},
	})
}

func TestAFinishedReadHasAllAcknowledgements(t *testing.T) {
	for _, name := range []string{catalog.Default, "raft", "mencius"} {
		require.NoError(t, checkFinished(survey.Retrofit(variant(t, name))), name)
	}
}

// ownHistory ends each read behind the instances that its own process has delivered.
type ownHistory struct{ broadcast *tob.TOB }

func (o ownHistory) Read(done func(register.Instance)) { done(o.broadcast.Next()) }

func TestAReadThatEndsAtItsOwnHistoryIsFound(t *testing.T) {
	v := survey.Retrofit(variant(t, catalog.Default))
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		built := broadcast(h, parts)
		seasons.Meet[surveytest.Probe](h).Reader = ownHistory{built}
		return built
	}
	require.ErrorContains(t, checkFinished(v), surveytest.Latest)
}

// deaf is the part of a process whose build knows no surveys.
type deaf struct {
	seasons.Receiver[survey.Message]
	self process.ID
}

func (d deaf) Receive(from process.ID, m survey.Message) bool {
	return from != d.self || d.Receiver.Receive(from, m)
}

// mixed is a cluster in which only p1 answers surveys. Each process learns that some time after its start.
func mixed(t *testing.T, learns bool) seasons.Variant {
	t.Helper()
	v := survey.Retrofit(variant(t, catalog.Default))
	own := v.Own[len(v.Own)-1].(seasons.OwnPart[survey.Message])
	build := own.New
	own.New = func(h seasons.Host, net retransmit.Net[survey.Message]) seasons.Receiver[survey.Message] {
		met := false
		h.Clock.After(20*time.Millisecond, func() { met = learns })
		survey.Of(h).Lacks = func(p process.ID) bool { return met && p != 1 }
		if net.Self() == 1 {
			return build(h, net)
		}
		return deaf{build(h, net), net.Self()}
	}
	v.Own[len(v.Own)-1] = own
	return v
}

func TestAFinishedReadAmongBuildsWithoutSurveys(t *testing.T) {
	require.NoError(t, checkFinished(mixed(t, true)))
	require.ErrorContains(t, checkFinished(mixed(t, false)), surveytest.Progress)
}

func TestOnlyASoundVariantAnswersSurveys(t *testing.T) {
	sound := variant(t, catalog.Default)
	require.True(t, survey.Answers(survey.Retrofit(sound)))
	require.False(t, survey.Answers(survey.Retrofit(foreign(sound))))
	require.False(t, survey.Answers(survey.Retrofit(variant(t, "byzantine"))))
	require.False(t, survey.Answers(survey.Retrofit(survey.With(sound))), "a machine has other tags")
}
