package labcmd

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestInert(t *testing.T) {
	for cell, want := range map[string]string{
		"": "", "ada-1": "ada-1", "Zoë": "Zoë", "=1+1": "'=1+1", "\t@A1": "' @A1", "a;-1": "a;'-1",
		"a\n+1": "a +1",
	} {
		assert.Equal(t, want, inert(cell))
	}
}
