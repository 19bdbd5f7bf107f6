package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenregister"
	"paxon/process"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
	"paxon/teach/labs/kit"
)

// The random runs of each kind of suite begin with the seed of the options, and are counted.
func TestSeeds(t *testing.T) {
	deaf := Lab4(func(kit.Wire, process.Clock) kit.Link { return idle{} })
	mute := ofCopies(2, seasons.Paxos(), brokenregister.Mute(), conformance.CrashRecovery())
	stuck := ofComposition(9, mute.yours.Variant, 3)
	for _, e := range []*Exam{deaf, mute, stuck} {
		s := e.suites[0]
		s.assumptions.Seeds = 3
		failures, runs := s.run(conformance.Seeds, Options{Grade: true, Seed: 1 << 40})
		require.NotEmpty(t, failures, s.name)
		assert.Equal(t, "seed 1099511627776", failures[0].Replay, s.name)
		assert.Equal(t, 3, runs, s.name)
	}
}

// idle is a link that sends nothing.
type idle struct{ kit.Link }

func (idle) SSend(uint64, process.Message) {}
func (idle) Waits(uint64) bool             { return false }
func (idle) OnRestart()                    {}

// If no session shows a failure, the verdict has the report of the suite.
func TestOnlyTheSuiteFails(t *testing.T) {
	exam := ofCopies(2, seasons.Paxos(), brokenregister.DeafToCancel(), conformance.CrashRecovery())
	r := exam.Judge(Options{})
	assert.Contains(t, r.Verdict.Text, "A cancelled operation never ends.")
	assert.Contains(t, r.Verdict.Output, "(seeds, seed ")
}

// A property without a criterion of its own costs the points of the last one.
func TestMarks(t *testing.T) {
	marks := Result{Failed: []string{retransmittest.Duplication, retransmittest.Silent}}.Marks(4)
	assert.Equal(t, Mark{retransmittest.Delivery, 35, 35}, marks[0])
	assert.Equal(t, Mark{retransmittest.Duplication, 0, 25}, marks[1])
	assert.Equal(t, Mark{"Hygiene", 0, 5}, marks[5])
}
