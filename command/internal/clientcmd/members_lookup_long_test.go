//go:build long

package clientcmd_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/clientcmd"
)

// The lookup lasts until the test ends.
func TestMembersLeavesALookupForTheNextProcess(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"processes":[{"id":7,"role":"member"}]}`)
	}))
	t.Cleanup(server.Close)
	m, flags := clientcmd.Members{Format: "text"}, pflag.NewFlagSet("", pflag.ContinueOnError)
	m.AddFlags(flags, "")
	byName := strings.Replace(server.URL, "127.0.0.1", "localhost", 1)
	require.NoError(t, flags.Parse([]string{"--to", byName, "--to", server.URL}))

	hang := func(httptrace.DNSStartInfo) { <-t.Context().Done() }
	var out strings.Builder
	ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{DNSStart: hang})
	require.NoError(t, m.List(ctx, &out))
	require.Contains(t, out.String(), "member")
}
