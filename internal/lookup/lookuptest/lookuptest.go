package lookuptest

import (
	"context"
	"net"
	"net/http/httptrace"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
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

// Frozen returns a listener until the test ends. The kernel accepts its connections, and nobody reads them.
func Frozen(t *testing.T) net.Listener {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() }) // The test is over.
	return listener
}
