package clientcmd

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/tob"
)

func TestSendAndTailTrustNoSingleProcess(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Variant: "byzantine+fall"})
	handlers := []http.Handler{http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprint(w, `{"process":1,"cluster":"other","client":"p1.1.1.99","instance":99}`)
	}), api.New(c.Node(2)), api.New(c.Node(3)), api.New(c.Node(4))}
	var urls []string
	for _, h := range handlers {
		server := httptest.NewServer(h)
		t.Cleanup(server.Close)
		urls = append(urls, server.URL)
	}
	parse := func(o *Connection, args ...string) {
		f := pflag.NewFlagSet("", pflag.ContinueOnError)
		o.AddFlags(f, Fallback)
		o.AddSigning(f)
		o.AddLiars(f, "")
		require.NoError(t, f.Parse(append(args, "--to", strings.Join(urls, ","))))
	}
	send := func(args ...string) (string, error) {
		var out bytes.Buffer
		o := Send{Attempts: 1, Timeout: time.Minute}
		parse(&o.Connection, args...)
		err := o.Lines(t.Context(), strings.NewReader("one\ntwo\n"), &out, t.Logf)
		return out.String(), err
	}
	keys := c.Keys(1000)
	private, public := "--signing-key="+keys.Private, "--public-keys="+keys.Public
	positions, err := send(private, public)
	require.NoError(t, err)
	last, err := tob.ParsePosition(strings.Fields(positions)[1])
	require.NoError(t, err)
	c.AwaitDelivered(last)

	var out bytes.Buffer
	tail := Tail{From: last.String(), NoFollow: true, Format: "text"}
	parse(&tail.Connection, "--liars", "1")
	require.NoError(t, tail.Run(t.Context(), &out, t.Logf))
	require.Equal(t, "two\n", out.String())

	for expected, args := range map[string][]string{
		"--liars: no key is given":     {"--liars", "1"},
		"--public-keys: no key is":     {public},
		"expected --public-keys too":   {"--signing-key", keys.Private},
		"name all processes":           {private, public, "--liars", "2"},
		`--liars: "x": expected a n`:   {private, public, "--liars", "x"},
		"--signing-key: the key of th": {"--signing-key", c.Keys(1).Private, "--public-keys", keys.Public},
		"--public-keys: ":              {"--signing-key", keys.Private, "--public-keys", keys.Private},
	} {
		_, err := send(args...)
		require.ErrorContains(t, err, expected)
		require.ErrorAs(t, err, new(*cli.UsageError))
	}
}

func TestTheVariableOfThePublicKeysNeedsNoSigningKey(t *testing.T) {
	t.Setenv("PAXON_PUBLIC_KEYS", "public.keys")
	c := Connection{flags: pflag.NewFlagSet("", pflag.ContinueOnError)}
	c.AddSigning(c.flags)
	sign, err := c.signing(nil)
	require.NoError(t, err)
	require.Nil(t, sign)
}
