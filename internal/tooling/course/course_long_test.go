//go:build long

package course

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

func TestEveryStoryCanBeOnSlides(t *testing.T) {
	var l teach.Lecture
	known := builtIn(t).Stories
	for _, s := range known {
		l.Parts = append(l.Parts, teach.Part{Story: s.Name})
	}
	checkDeck(t, Course{Printer: printer}, known, l)
}

func TestTheSameCourseGivesTheSameFiles(t *testing.T) {
	_, first, err := Course{Printer: printer}.Make(builtIn(t))
	require.NoError(t, err)
	_, second, err := Course{Printer: printer}.Make(builtIn(t))
	require.NoError(t, err)
	require.Equal(t, first, second)
}
