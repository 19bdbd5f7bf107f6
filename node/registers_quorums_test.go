package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

func TestTheQuorumsOfAnIntroduction(t *testing.T) {
	const told = `{"Founders":[1,2],"Prepare":{"Among":[1,2],"Least":2,"Sets":null},` +
		`"Accept":{"Among":null,"Least":0,"Sets":[[1]]}}`
	founders := []process.ID{1, 2}
	accept := caspaxos.Quorums{Sets: [][]process.ID{{1}}}
	c := caspaxos.Flexible(founders, caspaxos.MajorityOf(founders), accept)
	r := &Registers{running: &running{id: 1}, keeps: true}
	require.Equal(t, told, r.tellQuorums(c))
	parsed, err := parseQuorums(told)
	require.NoError(t, err)
	require.Equal(t, c, parsed)

	for _, malformed := range []string{"[", "{}", `{"Founders":[1],"Prepare":{"Among":[1],"Least":2}}`} {
		_, err := parseQuorums(malformed)
		require.Error(t, err, malformed)
	}
}

func FuzzTheQuorumsOfAnIntroduction(f *testing.F) {
	f.Add(`{"Founders":[1,2],"Prepare":{"Among":[1,2],"Least":2},"Accept":{"Sets":[[1]]}}`)
	f.Fuzz(func(t *testing.T, text string) {
		told, err := parseQuorums(text)
		if err != nil {
			return
		}
		require.NotEmpty(t, foundingText(told))
		_, _, disjoint := caspaxos.Disjoint(told.Prepare, told.Accept)
		require.False(t, disjoint)
	})
}
