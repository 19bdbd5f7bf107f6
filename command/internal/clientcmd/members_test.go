package clientcmd_test

import (
	"errors"
	"io"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/command/internal/clientcmd"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestMembers(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Spares: 1})
	down, up := httptest.NewServer(nil), httptest.NewServer(api.New(c.Node(2)))
	down.Close()
	defer up.Close()
	m, flags := clientcmd.Members{Format: "text"}, pflag.NewFlagSet("", pflag.ContinueOnError)
	m.AddFlags(flags, "")
	require.NoError(t, flags.Parse([]string{"--to", down.URL, "--to", up.URL}))

	e := client.Edit{Remove: []process.ID{3}}
	var err error
	e.Add, err = clientcmd.Named(&e, "p4="+nodetest.Address(4))
	require.NoError(t, err)

	m.Timeout = time.Millisecond
	require.ErrorContains(t, m.Edit(t.Context(), io.Discard, io.Discard, e), "the same command waits")

	c.Start(4)
	var out strings.Builder
	m.Timeout = 0
	require.NoError(t, m.Edit(t.Context(), &out, io.Discard, e))
	require.Regexp(t, `(?s)^epoch \d+: window 16, .*\n  4  p4:1 +member.*\nretired: 3\n$`, out.String())

	err = m.Edit(t.Context(), io.Discard, io.Discard, client.Edit{Add: []process.ID{3}})
	require.EqualError(t, err,
		"p3 was removed, and its promises may be lost: expected a number that was never used, such as 5")
	_, err = clientcmd.Named(&e, "4=nowhere")
	require.ErrorContains(t, err, "expected ID=HOST:PORT")
}

func TestCancel(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Spares: 1})
	up := httptest.NewServer(api.New(c.Node(2)))
	defer up.Close()
	m, flags := clientcmd.Members{Format: "text"}, pflag.NewFlagSet("", pflag.ContinueOnError)
	m.AddFlags(flags, "")
	require.NoError(t, flags.Parse([]string{"--to", up.URL}))

	undone := make(chan error)
	go func() {
		undone <- m.Edit(t.Context(), io.Discard, io.Discard, client.Edit{
			Add: []process.ID{4}, Remove: []process.ID{3},
			Addresses: map[process.ID]string{1: "typo:1", 4: nodetest.Address(4)},
		})
	}()
	c.Eventually(func() error {
		var out strings.Builder
		if err := m.List(t.Context(), &out); err != nil || strings.Contains(out.String(), "next: leaving") {
			return err
		}
		return errors.New(out.String())
	})
	for _, note := range []string{"", "no change of members was waiting\n"} {
		var out, notes strings.Builder
		require.NoError(t, m.Edit(t.Context(), &out, &notes, client.Edit{Cancel: true}))
		require.Regexp(t, `(?s)\n  1  p1:1 +member .*announced: typo:1\n.*\n  3  p3:1 +member\nretired: 4\n$`,
			out.String())
		require.Equal(t, note, notes.String())
	}
	require.ErrorContains(t, <-undone, "another membership change has undone this one")
}
