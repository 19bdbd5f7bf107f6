//go:build long

package kvcmd

import (
	"context"
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/tidwall/redcon"

	"paxon/internal/lookup/lookuptest"
)

// The frozen process never answers AUTH. One probe finds the other one, which then gets all commands.
func TestMembersLeavesAFrozenProcessAndDoesNotReturnToIt(t *testing.T) {
	t.Parallel()
	frozen := lookuptest.Frozen(t)
	live := lookuptest.Frozen(t) // The server below thaws it.
	var mu sync.Mutex
	var commands []string
	go func() {
		_ = redcon.Serve(live, func(c redcon.Conn, command redcon.Command) { // It ends with the test.
			mu.Lock()
			defer mu.Unlock()
			commands = append(commands, string(command.Args[0]))
			c.WriteAny([]string{"epoch 3", "member 2 a:2 here"})
		}, nil, nil)
	}()
	m := Members{
		To:       []string{frozen.Addr().String(), live.Addr().String()},
		Password: "secret",
	}
	require.NoError(t, m.Add(t.Context(), io.Discard, io.Discard, "2=a:2", false))
	mu.Lock()
	defer mu.Unlock()
	commands = slices.DeleteFunc(commands, func(name string) bool { return name == "AUTH" })
	require.Equal(t, []string{"EXISTS", "PAXON.MEMBERS", "PAXON.MEMBERS"}, commands)
}

func TestTheContextEndsAHandshake(t *testing.T) {
	t.Parallel()
	frozen := lookuptest.Frozen(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		defer cancel()
		conn, err := frozen.Accept()
		if err == nil {
			_, _ = conn.Read(make([]byte, 1)) // The handshake has begun.
			context.AfterFunc(t.Context(), func() { _ = conn.Close() })
		}
	}()
	require.ErrorIs(t, Access{TLS: true}.Ready(ctx, frozen.Addr().String()), context.Canceled)
}

// thawing accepts no connection until thawed is closed.
type thawing struct {
	net.Listener
	thawed <-chan struct{}
}

func (l thawing) Accept() (net.Conn, error) {
	<-l.thawed
	return l.Listener.Accept()
}

// The slow process answers AUTH once the other one has refused a command.
func TestAnEditStaysWithASlowProcessIfTheOtherHasNoQuorum(t *testing.T) {
	t.Parallel()
	slow, cutOff := lookuptest.Frozen(t), lookuptest.Frozen(t)
	refused, thaw := context.WithCancel(t.Context())
	defer thaw()
	go func() {
		_ = redcon.Serve(thawing{slow, refused.Done()}, func(c redcon.Conn, _ redcon.Command) { // As above.
			c.WriteAny([]string{"epoch 3", "member 2 a:2 here"})
		}, nil, nil)
	}()
	go func() {
		_ = redcon.Serve(cutOff, func(c redcon.Conn, command redcon.Command) { // As above.
			if name := string(command.Args[0]); name == "AUTH" || name == "PING" {
				c.WriteString("OK")
				return
			}
			c.WriteError("ERR no quorum")
			thaw()
		}, nil, nil)
	}()
	m := Members{
		To:       []string{slow.Addr().String(), cutOff.Addr().String()},
		Password: "secret",
	}
	require.NoError(t, m.Add(t.Context(), io.Discard, io.Discard, "2=a:2", false))
}
