package changes_test

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/brokencaspaxos"
	"paxon/teach/internal/changes"
)

func TestTheMistakesHaveTheNamesOfTheGallery(t *testing.T) {
	for name, over := range changes.Mistakes() {
		part, err := brokencaspaxos.ByName(name)
		require.NoError(t, err)
		require.Equal(t, reflect.ValueOf(part.Over).Pointer(), reflect.ValueOf(over).Pointer(), name)
	}
}
