package project

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/tooling/lockstep"
)

func TestALostNoteOfADecisionIsNotBlamed(t *testing.T) {
	lost := func(delivered ...string) *write {
		message := lockstep.Event{Kind: lockstep.Message, From: 2}
		stores := lockstep.Answer{Store: []json.RawMessage{[]byte(`{"value":"x2"}`)}, Deliver: delivered}
		answers := lockstep.Answer{Send: []lockstep.Letter{{To: 2, Body: []byte(`{}`)}}}
		return lostWrite([]moment{{steps: []lockstep.Step{
			{Process: 1, Event: message, Answer: stores},
			{Process: 1, Event: message, Answer: answers},
			{Process: 1, Event: lockstep.Event{Kind: lockstep.Start}},
		}}})
	}
	assert.Nil(t, lost("x2"))
	assert.NotNil(t, lost("x1"), "the step delivers another value")
	assert.NotNil(t, lost(), "the step only accepts the value")
}
