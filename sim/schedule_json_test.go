package sim_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func written(tb testing.TB, s sim.Schedule) string {
	tb.Helper()
	var out bytes.Buffer
	require.NoError(tb, s.Write(&out))
	return out.String()
}

const handmade = `{
  "format": "paxon schedule",
  "version": 7,
  "variant": "paxos",
  "processes": 3,
  "duration": "30ms",
  "bound": "5s",
  "limits": {
    "payload": 64,
    "pending": 6,
    "pendingBytes": 512,
    "batch": 160,
    "window": 1,
    "ahead": 2,
    "update": 288,
    "checkpointBytes": 640,
    "checkpointBatches": 10,
    "clientIdle": 64,
    "clients": 9
  },
  "seed": 0,
  "interventions": [
    {"at":"0s","act":"delay","from":2,"to":1,"message":"WRITE","for":"0s"},
    {"at":"10ms","act":"broadcast","process":2,"payload":"m1"},
    {"at":"12ms","act":"cut","links":[[1,2],[2,1]],"for":"10ms"},
    {"at":"15ms","act":"crash","process":1,"for":"1.5ms"},
    {"at":"16ms","act":"crash","process":3}
  ]
}
`

func TestHandmadeSchedule(t *testing.T) {
	s, err := sim.ReadSchedule(strings.NewReader(handmade))
	require.NoError(t, err)
	require.Equal(t, handmade, written(t, s))
	require.NoError(t, s.Check(seasons.Paxos()))
	r := s.Play(seasons.Paxos(), nil)
	require.Nil(t, r.Violation)
	require.Equal(t, 1, r.Delivered)
}

func TestScheduleErrors(t *testing.T) {
	for _, c := range []struct{ old, other, expected string }{
		{handmade, "", "schedule: line 1: unexpected end of JSON input"},
		{`"act":"crash"`, `"act":crash`, "schedule: line 26: invalid character"},
		{`"processes": 3`, `"processes": "3"`, "schedule: line 5: json: cannot unmarshal string"},
		{"paxon schedule", "paxos", `schedule: format "paxos": expected "paxon schedule"`},
		{`"version": 7`, `"version": 8`, "schedule: version 8: expected 1 to 7; play it with"},
		{`"seed"`, `"sead"`, `unknown field "sead"`},
		{`"process":2,`, `"where":2,`, `unknown field "where"`},
		{`"processes": 3`, `"processes": 0`, "schedule: processes 0: expected 1 to 63"},
		{`"processes": 3`, `"processes": 1`, "intervention 1, delay: message"},
		{`"processes": 3`, `"processes": 3, "disks": 99`, "schedule: disks 99: expected 0 to 63"},
		{`"30ms"`, `"soon"`, `time "soon": expected one such as 1.5ms`},
		{`"30ms"`, `"0s"`, "schedule: duration 0s and bound 5s: expected more than 0s"},
		{`"window": 1`, `"window": 0`, "expected 1 to 1048576 each"},
		{`"batch": 160`, `"batch": -1`, "expected 1 to 1048576 each"},
		{`"ahead": 2`, `"ahead": 1`, "ahead above window"},
		{`"act":"cut"`, `"act":"rain"`, "intervention 3, rain: unknown act: expected one of [liar edit"},
		{`"1.5ms"`, `"-1ms"`, "intervention 4, crash: at 15ms for -1ms: expected 0s to 1h0m0s"},
		{`[[1,2],`, `[[1,4],`, "intervention 3, cut: a link from p1 to p4: expected p1 to p3"},
		{`"process":1,`, ``, "intervention 4, crash: process 0: expected 1 to 3"},
		{`"payload":"m1"`, `"payload":""`, `payloads [""] at process 2: expected payloads`},
		{`"seed": 0`, `"seed": 0, "level": "top"`, `level "top": expected one of [register consensus`},
		{`"seed": 0`, `"seed": 0, "level": "all"`, "rank 0 at the level all: expected a rank from 1"},
		{`"seed": 0`, `"seed": 0, "events": -1`, "events -1: expected 0 to"},
		{`"act":"cut"`, `"act":"cut","rank":1`, "rank 1, for 10ms: expected one of [call"},
		{
			`"payload":"m1"`, `"payload":"m1","more":["m2"],"client":1`,
			`payloads ["m1" "m2"] of client 1: expected one, or no client`,
		},
		{`"act":"cut"`, `"act":"failover","message":"luck"`, `setting "luck": expected timeout, hints`},
		{`"act":"cut"`, `"act":"hint","process":2,"from":2`, "a hint about p2 at p2: expected another one"},
		{`"act":"cut"`, `"act":"pause"`, "intervention 3, pause: process 0: expected 1 to 3"},
		{`"act":"cut"`, `"act":"pause","process":1,"message":"x"`, `message "x": expected timers, or none`},
		{`"act":"delay"`, `"act":"vanish"`, "intervention 1, vanish: disk 0: expected 1 to 0"},
		{`"act":"delay"`, `"act":"disk"`, "process 0, disk 0: expected the one"},
		{`"act":"cut"`, `"act":"cut","process":7`, "process 7: expected 1 to 3"},
	} {
		_, err := sim.ReadSchedule(strings.NewReader(strings.Replace(handmade, c.old, c.other, 1)))
		require.ErrorContains(t, err, c.expected, c.other)
	}
}

func TestScheduleOfAnother(t *testing.T) {
	summer, err := catalog.ByName("summer")
	require.NoError(t, err)
	winter, err := catalog.ByName("winter=1")
	require.NoError(t, err)
	s, err := sim.ReadSchedule(strings.NewReader(handmade))
	require.NoError(t, err)
	require.ErrorContains(t, s.Check(summer), "no disks: expected some, for summer shares them")
	s.Disks = 2
	require.ErrorContains(t, s.Check(seasons.Paxos()), "disks 2: expected none, for paxos")
	s.Processes = 2
	require.ErrorContains(t, s.Check(winter), "schedule: ")
}

// FuzzSchedule shows that no file does harm: it is refused, or read, written, read and played.
func FuzzSchedule(f *testing.F) {
	f.Add([]byte(handmade))
	f.Add([]byte(written(f, upset())))
	s, _ := sim.Record(sim.DefaultConfig(seasons.Paxos(), 2), 3)
	s.Interventions = s.Interventions[:40]
	var out bytes.Buffer
	require.NoError(f, s.Write(&out))
	f.Add(out.Bytes())
	f.Add([]byte(`{"format":"paxon schedule","version":1}`))
	f.Add([]byte("{}"))
	f.Fuzz(func(t *testing.T, file []byte) {
		s, err := sim.ReadSchedule(bytes.NewReader(file))
		if err != nil {
			return
		}
		again, err := sim.ReadSchedule(strings.NewReader(written(t, s)))
		require.NoError(t, err)
		require.Equal(t, s, again)
		if s.Check(seasons.Paxos()) == nil {
			s.Steps, s.Duration, s.Bound = 2000, 50*time.Millisecond, 50*time.Millisecond
			if v := s.Play(seasons.Paxos(), nil).Last; v != nil {
				require.NotEqual(t, sim.NoPanic, v.Property, "%s\n%s", v.Detail, v.Stack)
			}
		}
	})
}
