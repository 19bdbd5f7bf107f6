package sim_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func raftVariant(t *testing.T) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName("raft")
	require.NoError(t, err)
	return v
}

// losses counts by name the messages that the links lose when a schedule is played.
func losses(s sim.Schedule, v seasons.Variant) map[string]int {
	lost := map[string]int{}
	s.Play(v, sim.TraceTo(func(e sim.TraceEvent) {
		if name, _, _ := strings.Cut(e.Text, "("); e.Event == "lost" && e.Reason == "link" {
			lost[name]++
		}
	}))
	return lost
}

// named counts by name the messages that a schedule says are lost.
func named(s sim.Schedule) map[string]int {
	lost := map[string]int{}
	for _, i := range s.Interventions {
		if i.Act == sim.ActLoss {
			lost[i.Message]++
		}
	}
	return lost
}

func TestARecordedScheduleNamesTheMessagesThatItLoses(t *testing.T) {
	v, nacks := raftVariant(t), 0
	c := sim.DefaultConfig(v, 3)
	c.Faults = sim.Faults{Loss: true, Crashes: true}
	for seed := range uint64(12) {
		s, _ := sim.Record(c, seed)
		lost := losses(s, v)
		require.Equal(t, lost, named(s), "seed %d", seed)
		nacks += lost["nackAPPEND"] + lost["nackREQUESTVOTE"]
	}
	require.Positive(t, nacks)
	s, _ := sim.Record(sim.DefaultConfig(seasons.Paxos(), 3), 1)
	require.NotContains(t, s.Switches, sim.OwnNames, "no type of paxos has two names")
}

// until steps a session until a message of some name is in flight between two processes.
func until(t *testing.T, s *sim.Session, name string) sim.Coming {
	t.Helper()
	for range 2000 {
		for _, c := range s.Coming() {
			if c.Source == sim.OfLink && !c.ToSelf() && strings.HasPrefix(c.Text(), name+"(") {
				return c
			}
		}
		require.True(t, s.Step())
	}
	require.FailNow(t, "no "+name)
	return sim.Coming{}
}

// refusal is a session of raft that loses an entry on its way, and then the follower's refusal.
// It is opened again after an early intervention, as the teaching page does for a step back.
func refusal(t *testing.T) sim.Schedule {
	t.Helper()
	v := raftVariant(t)
	s := sim.NewSchedule(v, sim.LevelAll, 3).Open(v, nil)
	require.NoError(t, s.Do(s.Aim(sim.ActCopy, until(t, s, "HEARTBEAT"))))
	before := s.Schedule()
	require.Empty(t, before.Switches)
	s = before.Open(v, nil)
	s.Skip(before.Events)
	for s.World().Now() < 100*sim.Calm {
		require.True(t, s.Step())
	}
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActBroadcast, Process: 1, Payload: "a"}))
	require.NoError(t, s.Do(s.Aim(sim.ActLoss, until(t, s, "APPEND"))))
	require.NoError(t, s.Do(s.Aim(sim.ActLoss, until(t, s, "nackAPPEND"))))
	return s.Schedule()
}

func TestASessionNamesTheMessagesThatItLoses(t *testing.T) {
	s := refusal(t)
	expected := map[string]int{"APPEND": 1, "nackAPPEND": 1}
	require.Equal(t, expected, named(s))
	require.Equal(t, expected, losses(s, raftVariant(t)))
}

// The release 6e84e804 has saved this run, and has called its nackAPPEND an ackAPPEND.
func TestAnEarlierScheduleKeepsItsNames(t *testing.T) {
	file, err := os.ReadFile("testdata/formats/first-names.json")
	require.NoError(t, err)
	s, err := sim.ReadSchedule(strings.NewReader(string(file)))
	require.NoError(t, err)
	v := raftVariant(t)
	require.Equal(t, map[string]int{"APPEND": 1, "ackAPPEND": 1}, named(s))
	require.Equal(t, map[string]int{"APPEND": 1, "nackAPPEND": 1}, losses(s, v))
	session := s.Open(v, nil)
	session.Finish()
	require.False(t, slices.Contains(session.Schedule().Switches, sim.OwnNames))
}
