package lockstep

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/sim"
)

func TestLedger(t *testing.T) {
	down := process.ID(0)
	l := NewLedger(2, func(p process.ID) bool { return p != down })
	l.Request(1, "a")
	l.Request(2, "b")
	assert.Equal(t, Delivery, l.Owed().Property)
	assert.Equal(t, NoInvention, l.Deliver(1, "c", 0).Property)
	require.Nil(t, l.Deliver(1, "a", 0))
	assert.Equal(t, NoDuplicates, l.Deliver(1, "a", 0).Property)
	assert.Contains(t, l.Owed().Detail, `p2 lacks "a"`)
	down = 1
	assert.Equal(t, Agreement, l.Deliver(2, "b", 0).Property, "a crash excuses no delivery")
	down = 0
	l.Start(1)
	assert.Equal(t, Durability, l.Deliver(2, "b", 0).Property)
	assert.Equal(t, Durability, l.Owed().Property)
	require.Nil(t, l.Deliver(1, "a", 0))
	require.Nil(t, l.Deliver(2, "a", 0))
	assert.Contains(t, l.Owed().Detail, `the request "b" of p2`)
	down = 2
	assert.Nil(t, l.Owed(), "the request of a crashed process")
}

// The program answers each request with a message, two records and two timers.
func TestTheRigGivesNoHelp(t *testing.T) {
	var rig *Rig
	u := Setting{Restarts: true}.Subject(func(r *Rig) Ask {
		rig = r
		return func(_ process.ID, e Event) (Answer, error) {
			lists := map[string]string{Request: `,"send":[{"to":2,"body":{"type":"` + e.Value + `"}}],` +
				`"store":[{"n":1},{"n":2}],"timers":[{"name":"t","after":5},{"name":"t","after":9},` +
				`{"name":"u","after":3},{"name":"u"}]`}[e.Kind]
			return ParseAnswer(fmt.Appendf(nil, `{"step":%d%s}`, e.Step, lists), e.Step, 3)
		}
	})
	s := u.Open(sim.NewSchedule(u.Variant, sim.LevelAll, 3), nil)
	for _, i := range []sim.Intervention{
		{Act: sim.ActBroadcast, Process: 1, Payload: "A"},
		{Act: sim.ActLoss, Message: "A", From: 1, To: 2},
		{Act: sim.ActCrash, Process: 1, Kept: 1},
		{Act: sim.ActStart, Process: 1},
		{Act: sim.ActBroadcast, Process: 3, Payload: "B"},
	} {
		require.NoError(t, s.Do(i))
	}
	for !s.Wait(time.Second) {
		require.True(t, s.Step())
	}
	require.NoError(t, s.Do(sim.Intervention{Act: sim.ActHeal}))
	var seen []string
	for _, step := range rig.Steps[4:] {
		e := step.Event
		seen = append(seen, fmt.Sprintf("%d %v %s %s%s%s", e.Now, step.Process, e.Kind, e.Records,
			string(e.Body), e.Name))
	}
	assert.Equal(t, []string{
		`0 p1 start [{"n":1}]`, "0 p3 request []", `0 p2 message []{"type":"B"}`, "0 p3 stored []",
		"0 p3 stored []", "9 p3 timer []t",
	}, seen)

	text, err := json.Marshal(Tape{Setting{Restarts: true}, rig.Steps, s.Events()})
	require.NoError(t, err)
	var tape Tape
	require.NoError(t, json.Unmarshal(text, &tape))
	steps := rig.Steps
	again := tape.Subject(func(r *Rig) { rig = r }).Open(s.Schedule(), nil)
	again.Skip(s.Events() + 1)
	assert.Equal(t, steps, rig.Steps)
	assert.Equal(t, time.Second, again.World().Now())
	assert.ErrorContains(t, again.Ended(), "the recording ends")
}

func TestWrongAnswers(t *testing.T) {
	for line, want := range map[string]string{
		``:                                  "standard output",
		`{"step":2}`:                        "standard output",
		`{"step":1} done`:                   "standard output",
		`{"step":1,"sends":[]}`:             `unknown field "sends"`,
		`{"sends":[],"step":1}`:             `unknown field "sends"`,
		`{"step":1,"deliver":[7]}`:          `(number) in "deliver.0"`,
		`{"step":1,"send":[{"to":1}]}`:      "expected a JSON object",
		`{"step":1,"send":[{"to":0}]}`:      "expected 1 to 3",
		`{"step":1,"timers":[{"after":1}]}`: "without a name",
		`{"step":1,"store":[{"a":NaN}]}`:    "invalid JSON",
		`{'step': 1}`:                       "standard output",
		`got {"step":1}`:                    "standard output",
	} {
		_, err := ParseAnswer([]byte(line), 1, 3)
		assert.ErrorContains(t, err, want, line)
	}
}

func TestInvalidJSONIsShownWhereItFails(t *testing.T) {
	long := strings.Repeat("x", 200)
	line := `{"step":1,"store":[{"a":"` + long + `","ballot":-Infinity,"b":"` + long + `"}]}`
	_, err := ParseAnswer([]byte(line), 1, 3)
	require.ErrorContains(t, err, `ballot\":-Infinity`)
	assert.NotContains(t, err.Error(), "prints")
}

func FuzzAnswer(f *testing.F) {
	f.Add([]byte(`{"step":1,"send":[{"to":2,"body":{"type":"A","n":[1]}}],"store":[{"type":7}]}`))
	f.Fuzz(func(t *testing.T, line []byte) {
		a, _ := ParseAnswer(line, 1, 3)
		for _, raw := range append(a.Store, line) {
			assert.NotEmpty(t, body{raw: raw, rig: &Rig{Ledger: &Ledger{}}}.Look().Label)
		}
	})
}
