package lookuptest

import (
	"context"
	"net"
	"net/http/httptrace"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
)

// DeadURL is a URL whose lookup never ends under a context of DeadNames.
const DeadURL = "http://localhost:1"

// DeadNames returns a context under which each lookup of package net/http lasts until the test ends, and the
// count of those lookups. The context ends after a minute, so that a caller that waits for one fails.
func DeadNames(t *testing.T) (context.Context, *atomic.Int32) {
	t.Helper()
	lookups := new(atomic.Int32)
	hang := func(httptrace.DNSStartInfo) {
		lookups.Add(1)
		<-t.Context().Done()
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	return httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{DNSStart: hang}), lookups
}

// slowLookup is how long Slow holds a lookup. The others are probed by then, and one that is not ready has
// not taken over.
const slowLookup = 1500 * time.Millisecond

// Slow returns the URL of a test server with a name, and a context under which each lookup of package
// net/http takes slowLookup.
func Slow(t *testing.T, url string) (ctx context.Context, named string) {
	t.Helper()
	hold := func(httptrace.DNSStartInfo) { _ = wait.For(t.Context(), slowLookup) } // It may end early.
	ctx = httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{DNSStart: hold})
	return ctx, strings.Replace(url, "127.0.0.1", "localhost", 1)
}

// Frozen returns a listener until the test ends. The kernel accepts its connections, and nobody reads them.
func Frozen(t *testing.T) net.Listener {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() }) // The test is over.
	return listener
}
