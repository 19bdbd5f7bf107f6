package survey_test

import (
	"strings"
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

const hop = surveytest.Hop

func stage(v seasons.Variant) *surveytest.Stage {
	return surveytest.NewStage(survey.With(v), v.Roles.Processes(3), seasons.DefaultOptions())
}

// count counts the messages of this package between processes from now on.
func count(s *surveytest.Stage) *int {
	n := new(int)
	s.Sent = func(m process.Message) {
		if _, is := m.(survey.Message); is {
			*n++
		}
	}
	return n
}

func TestReadsShareOneRoundTripWithoutLeaderOrFsync(t *testing.T) {
	s := stage(seasons.Paxos())
	s.Write(1)
	s.Pass(20 * hop)
	s.Crash(1)
	messages, fsyncs := count(s), s.Fsyncs
	for range 1000 {
		s.Read(2)
	}
	s.Pass(2*hop + 1)
	require.Zero(t, s.Waiting(2))
	require.Equal(t, 3, *messages, "two SURVEYs and one HELD")
	require.Equal(t, fsyncs, s.Fsyncs)
	require.Nil(t, s.End())
}

func TestHolderReadsWithoutMessages(t *testing.T) {
	s := stage(variant(t, "lease"))
	messages := count(s)
	s.Read(1)
	require.Equal(t, 1, s.Waiting(1), "done never runs within the call")
	s.Pass(1)
	require.Zero(t, s.Waiting(1))
	require.Zero(t, *messages)
	require.Equal(t, survey.BySurvey, s.Reads(2).Method())
	s.Crash(1)
	s.Pass(time.Second)
	require.Equal(t, survey.ByLease, s.Reads(2).Method())
}

// SM3: Immediate needs the lease at its call, and all instances that the lease names.
func TestImmediate(t *testing.T) {
	s := stage(variant(t, "lease+two-votes"))
	immediate := func(p process.ID) bool {
		next, ok := s.Reads(p).Immediate()
		require.True(t, !ok || next == s.TOB(p).Next())
		return ok
	}
	require.True(t, immediate(1))
	require.False(t, immediate(2), "p2 has no lease")
	for _, p := range s.All() {
		surveytest.Delay[register.AckWrite](s, 5*hop, p)
	}
	s.Write(1)
	s.Pass(8 * hop)
	require.False(t, immediate(1), "a follower may deliver the write first")
	s.Pass(8 * hop)
	require.True(t, immediate(1))
	s.Stop(1, time.Second)
	s.Pass(time.Second / 2)
	require.False(t, immediate(1), "the lease has ended, and no timer has fired")
}

// halfDone leaves a value at p1 alone. The SURVEY of p3 arrives before or after its fsync.
func halfDone(t *testing.T, durable bool) *surveytest.Stage {
	t.Helper()
	s := stage(variant(t, "first-round"))
	surveytest.Delay[register.Write](s, surveytest.Never, 1)
	surveytest.Delay[survey.Held](s, 5*hop, 2)
	if durable {
		s.Write(1)
	}
	s.Pass(hop / 2)
	s.Read(3)
	if s.Pass(hop / 2); !durable {
		s.Write(1)
	}
	s.Pass(3 * hop)
	return s
}

func TestReadPassesAValueThatIsNotDurable(t *testing.T) {
	require.Zero(t, halfDone(t, false).Waiting(3))
}

func TestLateAnswerProvesAValueUndecided(t *testing.T) {
	s := halfDone(t, true)
	require.Equal(t, 1, s.Waiting(3), "p1 and p2 may have decided")
	s.Pass(5 * hop)
	require.Zero(t, s.Waiting(3))
}

func TestReadOutlivesTheOnlyCopyOfAValue(t *testing.T) {
	s := stage(variant(t, "first-round"))
	surveytest.Delay[register.Write](s, surveytest.Never, 1)
	s.Crash(2)
	s.Write(1)
	s.Pass(2 * hop)
	s.Read(3)
	s.Pass(3 * hop)
	s.Crash(1)
	s.Start(2)
	require.Equal(t, 1, s.Waiting(3))
	s.Pass(time.Second)
	require.Zero(t, s.Waiting(3))
	require.EqualValues(t, 1, s.TOB(3).Next(), "no instance was needed")
}

func TestLowestInstanceThatAQuorumLacks(t *testing.T) {
	s := stage(variant(t, "roles=a.a.a.pl"))
	surveytest.Delay[survey.Survey](s, surveytest.Never, 4)
	var next register.Instance
	s.Call(4, func() { s.Reads(4).Read(func(l register.Instance) { next = l }) })
	s.Pass(hop)
	for i, held := range []register.Held{
		{Gap: 2, Beyond: []register.Instance{3, 6}}, {Gap: 1, Beyond: []register.Instance{2, 5}},
	} {
		m := survey.Held{ID: survey.ID{Incarnation: 1, Number: 1}, Instances: held}
		s.Reads(4).Receive(process.ID(i+1), m)
	}
	for range 7 {
		s.Write(4)
	}
	s.Pass(20 * hop)
	require.EqualValues(t, 4, next)
}

func TestReadsEndUnderFullLoad(t *testing.T) {
	for name := range strings.FieldsSeq("fall fall+summer fall+lease") {
		s, longest := stage(variant(t, name)), 0
		for i := range 600 {
			s.Write(1)
			for _, p := range s.All() {
				if i%10 == 0 {
					s.Read(p)
				}
				longest = max(longest, s.Waiting(p))
			}
			s.Pass(hop / 10)
		}
		require.Less(t, longest, 40, "%s: of 60 reads", name)
		require.Nil(t, s.End())
	}
}

func TestNoOpWaitsForRoom(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.Pending = 1
	s := surveytest.NewStage(survey.With(foreign(seasons.Paxos())), 3, o)
	s.Write(2)
	require.Equal(t, tob.Full, s.TOB(2).Broadcast(nil, func(tob.Outcome) {}).Status)
	s.Read(2)
	s.Read(2)
	require.Nil(t, s.End())
	require.EqualValues(t, 2, s.TOB(2).Delivered(), "one no-op serves both reads")
}

func TestMethod(t *testing.T) {
	for want, variants := range map[survey.Method][]seasons.Variant{
		survey.ByLease:  {variant(t, "fall+lease+spring")},
		survey.BySurvey: {variant(t, "summer"), seasons.KeepSurveys(foreign)(seasons.Paxos())},
		survey.ByOrder:  {foreign(variant(t, "lease")), variant(t, "roles=c.pal.pal")},
	} {
		for _, v := range variants {
			require.Equal(t, want, stage(v).Reads(1).Method(), v.Name)
			require.Equal(t, v.Name, survey.With(v).Name)
		}
	}
}

func FuzzReceive(f *testing.F) {
	f.Add(uint64(1), ^uint64(0), ^uint64(0), false)
	f.Add(uint64(0), uint64(0), uint64(0), true)
	f.Fuzz(func(_ *testing.T, number, gap, beyond uint64, ordered bool) {
		v := seasons.Paxos()
		if ordered {
			v = foreign(v)
		}
		s, id := stage(v), survey.ID{Incarnation: 1, Number: number}
		held := register.Held{Gap: register.Instance(gap)}
		held.Beyond = []register.Instance{register.Instance(beyond), 1}
		s.Read(1)
		for range 3 {
			s.Reads(1).Receive(2, survey.Begin{})
			s.Reads(1).Receive(2, survey.Survey{ID: id, From: held.Gap})
			s.Reads(1).Receive(2, survey.Held{ID: id, Instances: held})
			s.Pass(hop)
		}
	})
}

// BenchmarkSurvey is one survey for 64 reads, with the work of all three simulated processes.
func BenchmarkSurvey(b *testing.B) {
	s, waiting := stage(seasons.Paxos()), 0
	reads, done := s.Reads(2), func(register.Instance) { waiting-- }
	b.ReportAllocs()
	for b.Loop() {
		for ; waiting < 64; waiting++ {
			reads.Read(done)
		}
		for waiting > 0 {
			s.Step()
		}
	}
}
