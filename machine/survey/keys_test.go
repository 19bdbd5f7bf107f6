package survey_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/machine/survey"
)

func TestWrites(t *testing.T) {
	for payload, want := range map[string]bool{
		"write a": true, "write a 1": true, "write ab": false, "write b a": false, "write ": false,
		"read a": false, "": false, "write": true, "delete b": true,
	} {
		assert.Equal(t, want, survey.Writes([]byte(payload), "a"), "%q", payload)
	}
	assert.True(t, survey.Writes([]byte("write a b 1"), "a b"), "a key may have spaces")
}
