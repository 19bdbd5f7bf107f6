//go:build long

package backupcmd

import (
	"context"
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/redcon"

	"paxon/internal/lookup/lookuptest"
)

func TestABackupLeavesADeadName(t *testing.T) {
	t.Parallel()
	b := command(t, lookuptest.DeadURL, serve(t, broadcasting(t)))
	ctx, _ := lookuptest.DeadNames(t)
	_, err := b.fetch(ctx, io.Discard)
	require.NoError(t, err)
}

func TestAStaleBackupLeavesADeadName(t *testing.T) {
	t.Parallel()
	third := serve(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("the third process is asked")
	}))
	b := command(t, lookuptest.DeadURL, serve(t, broadcasting(t)), third)
	b.Stale = true
	ctx, _ := lookuptest.DeadNames(t)
	_, err := b.fetch(ctx, io.Discard)
	require.NoError(t, err)
}

func TestAProcessThatGivesNoStatusIsNotAskedForABackup(t *testing.T) {
	t.Parallel()
	for name, stale := range map[string]bool{"current": false, "stale": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			frozen := serve(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				assert.Equal(t, "/v1/status", r.URL.Path)
				<-r.Context().Done()
			}))
			b := command(t, frozen, serve(t, broadcasting(t)))
			b.Stale = stale
			_, err := b.fetch(t.Context(), io.Discard)
			require.NoError(t, err)
		})
	}
}

func TestTheBackupOfAStoreLeavesAFrozenProcess(t *testing.T) {
	t.Parallel()
	for password, greeting := range map[string]string{"secret": "AUTH", "": "PING"} {
		t.Run(greeting, func(t *testing.T) {
			t.Parallel()
			leavesAFrozenStore(t, password, greeting)
		})
	}
}

// The frozen process never answers the greeting. The test ends the command once the other one is asked.
func leavesAFrozenStore(t *testing.T, password, greeting string) {
	t.Helper()
	frozen := lookuptest.Frozen(t)
	live := lookuptest.Frozen(t) // The server below thaws it.
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	commands := make(chan string, 100)
	go func() {
		_ = redcon.Serve(live, func(c redcon.Conn, command redcon.Command) { // It ends with the test.
			name := string(command.Args[0])
			commands <- name
			if name == "PAXON.BACKUP" {
				cancel()
			}
			c.WriteString("OK")
		}, nil, nil)
	}()
	b := command(t, "redis://"+frozen.Addr().String(), "redis://"+live.Addr().String())
	b.Password = password
	_, err := b.fetch(ctx, io.Discard)
	require.Error(t, err)
	require.NotContains(t, err.Error(), frozen.Addr().String(), "it was awaited")
	require.Equal(t, []string{greeting, "EXISTS", greeting, "PAXON.BACKUP"},
		[]string{<-commands, <-commands, <-commands, <-commands})
}

func TestASlowProcessKeepsItsTurnInABackup(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		stale bool
		ready int // The other one's answer to a probe.
	}{
		"the order chooses a stale backup": {true, http.StatusOK},
		"the other one is not ready":       {false, http.StatusServiceUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			other := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				switch r.URL.Path {
				case "/readyz":
					w.WriteHeader(c.ready)
				case "/v1/backup":
					t.Error("the second process is asked for the backup")
				}
			}))
			ctx, slow := lookuptest.Slow(t, serve(t, broadcasting(t)))
			b := command(t, slow, other)
			b.Stale = c.stale
			_, err := b.fetch(ctx, io.Discard)
			require.NoError(t, err)
		})
	}
}
