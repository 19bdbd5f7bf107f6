//go:build long

package judge

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/process"
	"paxon/register"
	"paxon/teach/labs/kit"
)

// Each correct design reaches all stages. A mistake costs the same stage in each design, and no other.
func TestOneMistakeCostsOneStage(t *testing.T) {
	for mistake, stage := range map[string]string{
		"none": "", "equal READ refused": "", "lower WRITE accepted": "", "silent refusal": "",
		"promise reported as written": "",

		"value not stored": writesSurvive, "equal value not stored": writesSurvive,
		"promise not stored": promisesSurvive, "promise not stored beside a value": promisesSurvive,

		"no retrieve": recovery, "promise not retrieved beside a value": recovery,
		"constructor clears the record": recovery,

		"no wait": answersWait, "first fsync answers all": answersWait, "no wait if busy": answersWait,
		"no wait for a promised WRITE": answersWait, "no wait for an equal value": answersWait,

		"refusal if busy": lateAnswers, "answer to the last sender": lateAnswers,
	} {
		for _, design := range []string{
			"plain", "late refusal", "two fsyncs", "own form of record", "no wait for a known round",
		} {
			missed := missedWith(design, mistake)
			if stage == "" {
				assert.Empty(t, missed, "%s, %s", design, mistake)
			} else {
				assert.Equal(t, []string{stage}, missed, "%s, %s", design, mistake)
			}
		}
	}
}

func TestTwoMistakesCostTwoStages(t *testing.T) {
	missed := missedWith("promise not stored", "first fsync answers all")
	assert.Equal(t, []string{promisesSurvive, answersWait}, missed)
	missed = missedWith("no retrieve", "refusal if busy")
	assert.Equal(t, []string{recovery, lateAnswers}, missed)
}

func missedWith(traits ...string) []string {
	return propertiesOf(missedStages(kit.Durable(acceptorWith(traits...))))
}

// Paxos never decides with the first acceptor. It does with the second, although the task asks for more.
func TestAnAcceptorThatDecidesIsAhead(t *testing.T) {
	for mistake, want := range map[string]int{"promised WRITE refused": 0, "only a promised WRITE": 85} {
		points := 0
		for _, m := range Lab2(acceptorWith(mistake)).Judge(Options{Grade: true}).Marks(2) {
			points += m.Points
		}
		assert.Equal(t, want, points, mistake)
	}
}

// A stage counts also if no suite fails, and the page can play its mistake.
func TestAMissedStageHasAVerdict(t *testing.T) {
	for mistake, text := range map[string]string{
		"no wait for an equal value":    "before its record is durable",
		"first fsync answers all":       "before its record is durable",
		"constructor clears the record": "✗\u00a0Recovery",
	} {
		e := Lab2(acceptorWith(mistake))
		e.suites = nil
		r := e.Judge(Options{})
		assert.Contains(t, r.Verdict.Text, text, mistake)
		assert.NotEmpty(t, r.Steps, mistake)
	}
}

// The verdict on another mistake must not blame a refusal for a round that came during the fsync.
func TestALateRefusalDoesNotDiffer(t *testing.T) {
	e := Lab2(acceptorWith("late refusal"))
	for _, orders := range pairs("") {
		v := e.examine(follow(e.yours, e.begins[0], orders).Session().Schedule(), "")
		assert.Nil(t, v.difference, orders)
	}
}

// acceptor is an answer to lab 2. Its traits are designs and mistakes.
type acceptor struct {
	register.Copy
	traits  []string
	net     kit.Net
	disk    kit.Disk
	waiting []func()
	sender  process.ID // Of the last request.
}

func acceptorWith(traits ...string) func(kit.Net, kit.Disk) *acceptor {
	return func(net kit.Net, disk kit.Disk) *acceptor {
		a := &acceptor{traits: traits, net: net, disk: disk}
		a.Copy = a.converted(disk.Retrieve())
		switch {
		case a.has("no retrieve"):
			a.Copy = register.Copy{}
		case a.has("promise not retrieved beside a value") && a.Value != nil:
			a.Read = a.Written
		case a.has("constructor clears the record"):
			disk.Store(register.Copy{}, nil)
		}
		return a
	}
}

func (a *acceptor) has(trait string) bool { return slices.Contains(a.traits, trait) }

func (a *acceptor) converted(c register.Copy) register.Copy {
	if a.has("own form of record") {
		c.Read, c.Written = c.Written, c.Read
	}
	return c
}

func (a *acceptor) OnRead(from process.ID, k register.Round) {
	a.sender = from
	if k.Less(a.Read) || a.has("equal READ refused") && k == a.Read ||
		a.has("refusal if busy") && len(a.waiting) > 0 {
		a.net.NackRead(from, k, a.Read)
		return
	}
	if a.has("no wait for a known round") && k == a.Read {
		a.net.AckRead(from, k, a.Written, a.Value)
		return
	}
	a.Read = k
	written, value := a.Written, a.Value
	if a.has("promise reported as written") {
		written = k
	}
	answer := func() {
		if a.has("answer to the last sender") {
			from = a.sender
		}
		if a.has("late refusal") && k.Less(a.Read) {
			a.net.NackRead(from, k, a.Read)
			return
		}
		a.net.AckRead(from, k, written, value)
	}
	if a.has("promise not stored") || a.has("promise not stored beside a value") && value != nil {
		answer()
		return
	}
	a.store(answer)
}

func (a *acceptor) OnWrite(from process.ID, k register.Round, v register.Value) {
	a.sender = from
	if a.has("promised WRITE refused") && k == a.Read || a.has("only a promised WRITE") && k != a.Read {
		a.net.NackWrite(from, k, a.Read)
		return
	}
	if k.Less(a.Read) && !a.has("lower WRITE accepted") {
		if !a.has("silent refusal") {
			a.net.NackWrite(from, k, a.Read)
		}
		return
	}
	before := a.Copy
	a.Read, a.Written, a.Value = k, k, v
	answer := func() {
		if a.has("late refusal") && k.Less(a.Read) {
			a.net.NackWrite(from, k, a.Read)
			return
		}
		a.net.AckWrite(from, k)
	}
	switch {
	case a.has("value not stored"), a.has("equal value not stored") && bytes.Equal(before.Value, v):
		answer()
	case a.has("no wait for a promised WRITE") && before.Read == k,
		a.has("no wait for an equal value") && bytes.Equal(before.Value, v):
		a.store(func() {})
		answer()
	default:
		a.store(answer)
	}
}

func (a *acceptor) store(answer func()) {
	record := a.converted(a.Copy)
	if a.has("two fsyncs") {
		a.disk.Store(record, nil)
	}
	if a.has("no wait") || a.has("no wait if busy") && len(a.waiting) > 0 {
		a.disk.Store(record, nil)
		answer()
		return
	}
	a.waiting = append(a.waiting, answer)
	a.disk.Store(record, func() {
		count := 1
		if a.has("first fsync answers all") {
			count = len(a.waiting)
		}
		for _, answer := range a.waiting[:count] {
			answer()
		}
		a.waiting = a.waiting[count:]
	})
}
