//go:build !js && long

package command

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestLabService checks a wrong store of lab 11, and grades it beside a right one.
func TestLabService(t *testing.T) {
	c := newClassroom(t)
	c.solve(11, "right")
	c.solve(11, "twice", "if e.Seq > s.state.Last[e.Client].Seq {", `kit.Log("call %d", e.Seq); {`)
	assert.Regexp(t, `Stage 3 of 9.*appended only once.*p2 logs: call 1`, c.lab(1, "check twice"))
	assert.Contains(t, c.read("twice/verdict.svg"), "applies entry 2")

	assert.Contains(t, c.lab(2, "grade --key k right twice"), "--isolated")
	c.lab(0, "grade --isolated --key k --out g.csv right twice")
	grades := c.grades()
	assert.Equal(t, "100", grades["right"]["points"], grades["right"]["note"])
	assert.Subset(t, grades["twice"], map[string]string{
		"points": "20", "Lost requests (10)": "10", "Lost replies (15)": "0", "Bounded memory (10)": "0",
		"note": "Failed: Lost replies.",
	})
}
