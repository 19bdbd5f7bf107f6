package survey_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// surveys collects the numbers of the surveys that are sent from now on.
func surveys(s *surveytest.Stage) map[uint64]bool {
	numbers := map[uint64]bool{}
	s.Sent = func(m process.Message) {
		if request, is := m.(survey.Survey); is {
			numbers[request.ID.Number] = true
		}
	}
	return numbers
}

func TestBusyReadersTakeOneRoundTrip(t *testing.T) {
	const trip, reads = 100 * hop, 1000
	s := stage(seasons.Paxos())
	surveytest.Delay[survey.Survey](s, trip-2*hop, 3)
	begun := surveys(s)
	var waited time.Duration
	for range reads {
		called := s.Now()
		s.Call(3, func() { s.Reads(3).Read(func(register.Instance) { waited += s.Now() - called }) })
		s.Pass(hop)
	}
	s.Pass(2 * trip)
	require.InDelta(t, 1.05, float64(waited/reads)/float64(trip), 0.05)
	require.Less(t, len(begun), reads/8)
}

// Of five processes, p1 gets only the first survey of p3, and p2 only the second.
func TestAnAnswerCountsForEarlierSurveys(t *testing.T) {
	s := surveytest.NewStage(survey.With(seasons.Paxos()), 5, seasons.DefaultOptions())
	for _, missed := range [][]process.ID{{2, 4, 5}, {1, 4, 5}} {
		s.Mend()
		surveytest.Delay[survey.Survey](s, surveytest.Never, 3, missed...)
		s.Read(3)
		s.Pass(2*hop + 1)
	}
	require.Equal(t, 1, s.Waiting(3))
}

// The first survey is answered while the second is open. Its result has missed a write.
func TestAnAnswerCountsForNoLaterRead(t *testing.T) {
	s := stage(seasons.Paxos())
	for _, p := range []process.ID{1, 2} {
		surveytest.Delay[survey.Held](s, 30*hop, p)
	}
	s.Read(3)
	s.Pass(2 * hop)
	for _, p := range []process.ID{1, 2} {
		surveytest.Delay[any](s, surveytest.Never, p, 3)
	}
	s.Write(1)
	s.Pass(20 * hop)
	s.Read(3)
	s.Pass(20 * hop)
	require.Equal(t, 1, s.Waiting(3))
	require.Nil(t, s.End())
}

func TestOpenSurveysAreBounded(t *testing.T) {
	s := stage(seasons.Paxos())
	surveytest.Delay[survey.Survey](s, surveytest.Never, 3)
	begun := surveys(s)
	for range 6000 {
		s.Read(3)
		s.Pass(10 * hop)
	}
	require.InDelta(t, 70, len(begun), 20)
	require.Nil(t, s.End())
}

// counting counts the surveys of a process's own copies.
type counting struct {
	register.Surveyor
	begun, ended *int
}

func (c counting) Survey(from register.Instance, done func(register.Held)) {
	*c.begun++
	c.Surveyor.Survey(from, func(held register.Held) {
		*c.ended++
		done(held)
	})
}

// A second survey of the disks would end the first without a result.
func TestSurveysOfDisksDoNotOverlap(t *testing.T) {
	var begun, ended int
	s := stage(seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
		broadcast := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			reading := seasons.Meet[seasons.Reading](h)
			reading.Surveyor = counting{reading.Surveyor, &begun, &ended}
			return broadcast(h, parts)
		}
		return v
	})(variant(t, "summer")))
	for range 40 {
		s.Write(1)
		s.Read(2)
		s.Pass(hop)
	}
	require.Nil(t, s.End())
	require.Positive(t, ended)
	require.Equal(t, begun, ended)
}
