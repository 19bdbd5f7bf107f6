package teach_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/harness/allocated"
	"paxon/teach"
)

func TestALinkOfEmptyInterventionsTakesLittleMemory(t *testing.T) {
	link := "do=" + strings.Repeat(";", 500_000)
	var err error
	assert.Less(t, allocated.By(func() { _, err = teach.ParseLink(link) }), 1<<20)
	assert.ErrorContains(t, err, "a list of 500001 entries")
}
