package history_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/history"
	"paxon/internal/harness/allocated"
)

func TestEmptyEntriesTakeLittleMemory(t *testing.T) {
	file := `{"op":"read","result":"unknown","entries":[` + strings.Repeat("{},", 300_000) + "{}]}"
	var err error
	assert.Less(t, allocated.By(func() { _, err = history.ReadAll(strings.NewReader(file)) }), 10*len(file))
	assert.ErrorContains(t, err, "an entry")
}
