package members_test

import (
	"encoding/hex"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob/members"
)

func TestLabelsHaveFormat2(t *testing.T) {
	const fixture = "9202c424010002030400000000000101010200000000010200c400c400c4016ec401ffc401630200"
	c := members.Configuration{Members: ids{1}, Limits: members.Agreed{Window: 2, ClientIdle: 3, Clients: 4}}
	label := members.Label{Name: "n", Meta: "\xff", Claim: "c", Wish: members.WishSpare}
	plain, err := members.Edit{Learn: ids{2}}.Apply(c)
	require.NoError(t, err)
	require.EqualValues(t, members.ConfigurationFormat, plain.Batch()[1], "without labels the format stays")

	c, err = members.Edit{Learn: ids{2}, Labels: map[process.ID]members.Label{2: label}}.Apply(c)
	require.NoError(t, err)
	require.Equal(t, fixture, hex.EncodeToString(c.Batch()))
	read, ok := members.ParseConfiguration(c.Batch())
	require.True(t, ok)
	require.Equal(t, c, read)
	require.True(t, read.Waits(2, members.WishSpare))

	c, err = members.Edit{Learn: ids{2}}.Apply(c)
	require.NoError(t, err)
	label.Wish = members.NoWish
	require.Equal(t, label, c.Home(2).Label)
	c, err = members.Edit{Labels: map[process.ID]members.Label{2: {}}}.Apply(c)
	require.NoError(t, err)
	require.EqualValues(t, members.LabelledFormat, c.Batch()[1], "the format outlasts the labels")
}

func TestAnEditWithAnEpochFitsOneConfiguration(t *testing.T) {
	e := members.Edit{Learn: ids{9}, Epoch: 8}
	_, err := e.Apply(ofEpoch(7))
	require.NoError(t, err)
	_, err = e.Apply(ofEpoch(8))
	require.EqualError(t, err, "the cluster is at epoch 8: expected epoch 7")
}
