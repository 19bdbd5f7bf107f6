package logbook

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyAnOpenBookKeepsLines(t *testing.T) {
	Write("before")
	end := Open()
	Write("READ %d\n", 1)
	assert.Equal(t, []string{"READ 1"}, Take())
	for range 2 * mostLines {
		Write("%s", strings.Repeat("x", 2*mostRunes))
	}
	assert.Len(t, strings.Join(Take(), ""), mostLines*mostRunes)
	Write("unread")
	end()
	assert.Empty(t, Take())
}
