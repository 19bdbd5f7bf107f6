package page

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

// Neither a port that is taken nor a missing browser stops the server. An open page does not delay its end.
func TestListenAndServe(t *testing.T) {
	t.Setenv("PATH", "")
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	s, o := NewServer(siteAt("a")), Listening{Port: taken.Addr().(*net.TCPAddr).Port}
	require.ErrorContains(t, s.ListenAndServe(t.Context(), o), "stop the program that has this address")

	said, ended := make(chan string, 3), make(chan error)
	s.Watch, o.Fallback, o.Browser = true, true, true
	o.Ready = func(url string) { said <- url }
	o.Note = func(format string, args ...any) { said <- fmt.Sprintf(format, args...) }
	ctx, cancel := context.WithCancel(t.Context())
	go func() { ended <- s.ListenAndServe(ctx, o) }()
	require.Contains(t, <-said, "is not free")
	url := <-said
	require.Contains(t, <-said, "open "+url+" yourself")

	stream, err := http.Get(url + "changes")
	require.NoError(t, err)
	defer stream.Body.Close()
	cancel()
	require.NoError(t, <-ended)
	events, _ := io.ReadAll(stream.Body) // The server has cut the connection.
	require.Contains(t, string(events), "data: ")
}
