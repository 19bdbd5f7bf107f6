package lockstep

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALookHasTheValuesOfItsBodyInOrder(t *testing.T) {
	rig := &Rig{Ledger: &Ledger{requests: []string{"x3", "x1", "x2"}}}
	for raw, values := range map[string]string{
		`{"entries":[[1,"x2"],[1,"x3"]]}`:        "x2 x3",
		`{"log":["x1","x2","x1"]}`:               "x1 x2 x1",
		`{"say":"\"","a":{"x2":1},"b":"x1"}`:     "x2 x1",
		`{"a":"x12","b":"no x1","c":"x4","d":1}`: "",
	} {
		assert.Equal(t, values, string(body{raw: json.RawMessage(raw), rig: rig}.Look().Value), raw)
	}
}

func TestARepetitionMattersByItsEffect(t *testing.T) {
	one := make([]Letter, 1)
	steps := []Step{
		{Answer: Answer{Send: make([]Letter, 6)}},
		{Message: 1},
		{Message: 2, Known: true, Answer: Answer{Send: one}}, // Its answer, 7, changes nothing.
		{Message: 3, Known: true, Answer: Answer{Send: one}}, // Its answer, 8, causes a delivery.
		{Message: 4, Known: true, Answer: Answer{Store: make([]json.RawMessage, 1)}},
		{Message: 4, Known: true},
		{Message: 7, Known: true},
		{Message: 8, Known: true, Answer: Answer{Deliver: []string{"x1"}}},
		{Message: 6, Known: true, Failure: "crashes"},
	}
	rig := &Rig{Ledger: &Ledger{}, matters: mattering(steps)}
	var hidden []int
	for n := 1; n <= 8; n++ {
		if (body{known: true, number: n, rig: rig}).Look().Like != "" {
			hidden = append(hidden, n)
		}
	}
	assert.Equal(t, []int{2, 5, 7}, hidden)
}
