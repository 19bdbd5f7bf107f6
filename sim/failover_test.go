package sim_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// upset is a schedule with each intervention of failover.
func upset() sim.Schedule {
	const ms = time.Millisecond
	s := sim.NewSchedule(seasons.Paxos(), "", 3)
	s.Duration = 200 * ms
	s.Interventions = []sim.Intervention{
		{Act: sim.ActFailover, Message: "doubt"},
		{Act: sim.ActPause, At: 50 * ms, Process: 1, For: 25 * ms, Message: "timers"},
		{Act: sim.ActBroadcast, At: 51 * ms, Process: 3, Payload: "m1"},
		{Act: sim.ActFailover, At: 90 * ms, Process: 2, Message: "timeout"},
		{Act: sim.ActStop, At: 100 * ms, Process: 2, For: 10 * ms},
		{Act: sim.ActHint, At: 210 * ms, Process: 1, From: 3},
	}
	return s
}

func TestScheduleWithFailover(t *testing.T) {
	file := written(t, upset())
	fixture, err := os.ReadFile("testdata/formats/4.json")
	require.NoError(t, err)
	require.Equal(t, inVersion7(fixture), file)
	s, err := sim.ReadSchedule(strings.NewReader(file))
	require.NoError(t, err)
	require.Equal(t, upset(), s)
	var told []string
	for _, i := range s.Interventions {
		told = append(told, i.What())
	}
	require.Equal(t, []string{
		"each process fails over by doubt, from its next start on",
		"p1 pauses for 25ms, and then runs its timers first",
		`p3 broadcasts "m1"`,
		"p2 fails over by timeout, from its next start on",
		"p2 resigns, stops, and recovers after 10ms",
		"p1 gets a hint that p3 has crashed",
	}, told)

	var events []sim.TraceEvent
	require.Nil(t, s.Play(seasons.Paxos(), traceInto(&events)).Violation)
	var seen []string
	kinds := []string{"failover", "pause", "resume", "resign", "crash", "hint", "deliver"}
	for _, e := range events {
		if slices.Contains(kinds, e.Event) {
			seen = append(seen, e.Process.String()+" "+e.Event)
		}
	}
	require.Equal(t, []string{
		"p1 failover", "p2 failover", "p3 failover", "p1 pause", "p2 deliver", "p3 deliver", "p1 resume",
		"p1 deliver", "p2 resign", "p2 crash", "p2 failover", "p2 deliver", "p1 hint",
	}, seen)
}

// sleeper cancels its timer when a message arrives, as Ω does.
type sleeper struct {
	host   *sim.Host
	cancel func()
	did    *[]string
}

func (s *sleeper) Start() {
	s.cancel = s.host.Clock().After(5*time.Millisecond, func() { *s.did = append(*s.did, "timer") })
}

func (s *sleeper) Receive(process.ID, retransmit.Packet) {
	s.cancel()
	*s.did = append(*s.did, "message")
}

func (*sleeper) Turn() {}

func TestPause(t *testing.T) {
	run := func(timersFirst, crash bool) (did []string) {
		w := sim.NewStorm(sim.Config{Variant: seasons.Paxos(), Processes: 1}, 0, nil).World
		w.Build = func(h *sim.Host) sim.Actor { return &sleeper{host: h, did: &did} }
		w.Start(1)
		w.Pause(1, 10*time.Millisecond, timersFirst)
		w.Host(1).Net().Send(1, retransmit.Packet{})
		w.Until(9 * time.Millisecond)
		w.Call(1, func() { did = append(did, "call") })
		require.Empty(t, did)
		if crash {
			w.Crash(1)
		}
		w.Until(time.Second)
		return did
	}
	require.Equal(t, []string{"message", "call"}, run(false, false))
	require.Equal(t, []string{"timer", "call", "message"}, run(true, false))
	require.Empty(t, run(true, true))
}

// Only the runs of odd seeds differ from those without failover, unless the configuration says otherwise.
func TestWhichSeedsFailOver(t *testing.T) {
	odd := sim.DefaultConfig(seasons.Paxos(), 3)
	all, none := odd, odd
	all.Failover, none.Failover = sim.AllSeeds, sim.NoSeeds
	for seed, same := range []sim.Config{none, all} {
		require.Equal(t, sim.Run(same, uint64(seed), nil), sim.Run(odd, uint64(seed), nil))
		require.NotEqual(t, sim.Run(none, uint64(seed), nil), sim.Run(all, uint64(seed), nil))
	}
}

func TestUpsetsAreListed(t *testing.T) {
	for _, list := range append(sim.UpsetNames(), "all", "none", "crashes", "loss,disks,hints,pauses") {
		c, err := sim.Config{}.WithFaults(list)
		require.NoError(t, err)
		require.Equal(t, list, c.FaultList())
	}
	require.Equal(t, "crashes,stops", sim.Config{Faults: sim.Faults{Crashes: true}}.FaultList())
	_, err := sim.Config{}.WithFaults("loss,rain")
	require.ErrorContains(t, err, `unknown fault "rain": expected all, none, or some of loss, `)
}
