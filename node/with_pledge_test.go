package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/process"
)

func TestAPledgeRefusesPeersOfAnEarlierBuild(t *testing.T) {
	config := Config{
		Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
		Logger: testLogger(),
	}
	n, err := Open(config)
	require.NoError(t, err)
	defer func() { require.NoError(t, n.Close()) }()
	p := attached[*pledge](t, n)
	c := link.Config{Require: func() []string { return []string{featureMembers} }}
	p.links(&c)
	require.Equal(t, []string{featureFullTable}, c.Features)
	require.Equal(t, []string{featureMembers}, c.Require())
	require.True(t, p.give())
	require.Equal(t, []string{featureMembers, featureFullTable}, c.Require())
}
