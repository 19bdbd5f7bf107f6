package catalog

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons"
)

func TestEachSeasonHasAKnownName(t *testing.T) {
	var builtIn *Catalog
	for _, e := range builtIn.All() {
		assert.NotEmpty(t, builtIn.KnownAs(e.Name), "add %s to known.go", e.Name)
	}
	for _, r := range relatives() {
		assert.NotEmpty(t, builtIn.KnownAs(r.name), "add %s to known.go", r.name)
	}
	assert.Equal(t, "Disk Paxos, stable leader", builtIn.KnownAs("fall+summer"))
	assert.Equal(t, "Paxos, stable leader, majority election", builtIn.KnownAs("fall+spring"))
	assert.Equal(t, "Multi-Paxos, Flexible Paxos", builtIn.KnownAs("multi+quorums=n-1:2"))
}

func TestASeasonOfYourOwnBorrowsNoKnownName(t *testing.T) {
	same := func(v seasons.Variant) seasons.Variant { return v }
	c, err := New(seasons.Season{Name: "fast", Assumes: "nothing", Apply: same})
	require.NoError(t, err)
	assert.Empty(t, c.KnownAs("fast"))
	assert.Empty(t, c.KnownAs("fast+summer"))
	assert.Equal(t, "Disk Paxos", c.KnownAs("summer"))
}
