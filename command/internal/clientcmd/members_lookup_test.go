package clientcmd_test

import (
	"context"
	"io"
	"net/http/httptest"
	"net/http/httptrace"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/clientcmd"
)

func TestMembersNamesALookupThatOutlastsIt(t *testing.T) {
	server := httptest.NewServer(nil)
	t.Cleanup(server.Close)
	m, flags := clientcmd.Members{Format: "text"}, pflag.NewFlagSet("", pflag.ContinueOnError)
	m.AddFlags(flags, "")
	byName := strings.Replace(server.URL, "127.0.0.1", "localhost", 1)
	require.NoError(t, flags.Parse([]string{"--to", byName}))

	ctx, end := context.WithCancelCause(t.Context())
	defer end(nil)
	hang := func(httptrace.DNSStartInfo) {
		end(context.DeadlineExceeded)
		<-t.Context().Done()
	}
	err := m.List(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{DNSStart: hang}), io.Discard)
	require.ErrorContains(t, err, "(lookup localhost: context deadline exceeded): check the name and")
}
