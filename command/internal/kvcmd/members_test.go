package kvcmd

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/redcon"

	"paxon/command/internal/cli"
)

// The answer of a process about the members is parsed, and compared with the wanted change.
func TestMembership(t *testing.T) {
	m := parseMembership([]string{
		"epoch 10", "target 1 2", "phase scanning", "rewritten 5 of 9", "member 1 a:1 here",
		"acceptor 2 a:2 connected", "proposer 3 a:3 unreachable",
	})
	assert.EqualValues(t, 10, m.epoch)
	assert.Equal(t, []string{"1", "2"}, m.target)
	assert.Equal(t, ", phase: scanning, values rewritten: 5 of 9", m.progress())
	assert.Equal(t, "1", m.with("member"))
	assert.Equal(t, ", only acceptors: 2, only proposers: 3", m.partial())
	assert.False(t, m.done(change{added: "1"}), "it goes on")
	assert.True(t, m.done(change{added: "3", removed: "2", proposer: true}))

	m = parseMembership([]string{"epoch 11", "target ", "proposers 1 2 3", "member 1 a:1 here"})
	assert.Empty(t, m.progress())
	assert.Empty(t, m.parts["1 2"])
	assert.Len(t, m.lines, 1, "the proposers are none")
	assert.True(t, m.done(change{added: "1", removed: "2"}))
	assert.False(t, m.done(change{added: "2"}))
}

// An ID is written as the processes write it.
func TestParseProcess(t *testing.T) {
	id, address, err := cli.ParseProcess("04=10.0.0.4:7101")
	require.NoError(t, err)
	assert.Equal(t, "4", number(id))
	assert.Equal(t, "10.0.0.4:7101", address)
	for _, wrong := range []string{"", "4", "x=10.0.0.4:7101", "4=10.0.0.4", "=10.0.0.4:7101", "-1=a:1"} {
		_, _, err := cli.ParseProcess(wrong)
		var usage *cli.UsageError
		require.ErrorAs(t, err, &usage, wrong)
	}
}

// The first process that is asked for the progress of a change may never hear of it. Then the next one is
// asked.
func TestProgressFromAnother(t *testing.T) {
	serve := func(list, change []string) string {
		s := redcon.NewServer("127.0.0.1:0", func(c redcon.Conn, command redcon.Command) {
			answer := change
			switch {
			case !strings.EqualFold(string(command.Args[0]), "PAXON.MEMBERS"): // What a client begins with.
				c.WriteError("ERR unknown command")
				return
			case strings.EqualFold(string(command.Args[1]), "LIST"):
				answer = list
			}
			c.WriteArray(len(answer))
			for _, line := range answer {
				c.WriteBulkString(line)
			}
		}, nil, nil)
		listening := make(chan error, 1)
		go func() { _ = s.ListenServeAndSignal(listening) }()
		require.NoError(t, <-listening)
		t.Cleanup(func() { _ = s.Close() })
		return s.Addr().String()
	}
	made := []string{"epoch 3", "target ", "proposers 1 2"}
	behind := serve([]string{"epoch 1", "target ", "member 1 a:1 here"}, made)
	fresh := serve([]string{"epoch 3", "target ", "member 1 a:1 here", "member 2 a:2 connected"}, made)
	var out bytes.Buffer
	m := Members{To: []string{behind, fresh}}
	require.NoError(t, m.Add(t.Context(), &out, io.Discard, "2=a:2", false))
	require.Equal(t, "members: 1 2\n", out.String())
}

func TestAPipeIsToldOnceWhatAStillChangeWaitsFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var notes bytes.Buffer
		w := waiting{to: &notes}
		look := func(lines ...string) {
			now := parseMembership(append(lines, "target 2 4", "none 1 a:1 unreachable", "member 2 a:2 here"))
			w.explain(now, now.awaited())
			w.show("progress")
			<-time.After(stillTime)
		}
		look("epoch 2")
		look("epoch 3", "rewritten 1 of 9")
		look("epoch 3", "rewritten 2 of 9")
		require.Empty(t, notes.String(), "it advances")
		for range 3 {
			look("epoch 4", "learner 4 a:4 unreachable")
		}
		look("epoch 4", "member 3 a:3 silent", "member 4 a:4 connected")
		require.Equal(t, `waits for process 4 to copy the keys from a quorum; 4 at a:4 is unreachable: `+
			`see "paxon status"
waits for a quorum of the members; 3 at a:3 is silent: see "paxon status"
`, notes.String())
	})
}
