package lazygc

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestBenchmarksAndAGivenSettingAreLeftAlone(t *testing.T) {
	assert.True(t, applies("", []string{"sim.test", "-test.run=Seeds"}))
	assert.False(t, applies("", []string{"sim.test", "-test.run=^$", "-test.bench=."}))
	assert.False(t, applies("100", []string{"sim.test"}))
}
