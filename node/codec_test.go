package node

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/wire"
)

// Package released pins the tags themselves.
func TestAddedMessagesHaveTheSameTagsInEveryVariant(t *testing.T) {
	for _, e := range slices.Concat(catalog.Variants(), catalog.Family()) {
		c, err := messageCodec(wire.Vmihailenco, e.Variant)
		require.NoError(t, err)
		without, err := wire.New(wire.Vmihailenco, anys(e.Messages())...)
		require.NoError(t, err)
		require.Equal(t, without.Fingerprint(), c.Fingerprint(), e.Name)
		for i, m := range seasons.Added() {
			tag, _ := c.Tag(m)
			require.EqualValues(t, 1024+i, tag, "%T in %s", m, e.Name)
		}
	}
}

// Package released cannot name this type. The fingerprint covers its package, its name and its fields.
func TestTheTagOfAnOfferIsFixed(t *testing.T) {
	c, err := messageCodec(wire.Vmihailenco, seasons.Paxos())
	require.NoError(t, err)
	tag, _ := c.Tag(offer{})
	require.EqualValues(t, 3010, tag)
	require.Equal(t, "ed8942e2ee088b89", c.Added()[tag], "the last release would refuse this build")
}
