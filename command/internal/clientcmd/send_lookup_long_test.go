//go:build long

package clientcmd

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/lookup/lookuptest"
	"paxon/tob"
)

func TestSendLeavesADeadNameAndDoesNotReturnToIt(t *testing.T) {
	t.Parallel()
	live := serving(t, delivering(t, "demo"))
	o := &Send{Attempts: 1, Timeout: time.Minute}
	aim(t, &o.Connection, []string{lookuptest.DeadURL, live})
	ctx, lookups := lookuptest.DeadNames(t)
	var out, notes strings.Builder
	note := func(format string, args ...any) { _, _ = fmt.Fprintf(&notes, format, args...) }
	require.NoError(t, o.Lines(ctx, strings.NewReader("a\nb\n"), &out, note))
	require.Len(t, strings.Fields(out.String()), 2)
	require.Equal(t, positionsAt(t, []string{live}), out.String())
	require.EqualValues(t, 1, lookups.Load())
	require.Contains(t, notes.String(), "another process has answered")
}

func TestAMessageThatIsGivenUpIsNotInDoubt(t *testing.T) {
	t.Parallel()
	live := delivering(t, "demo")
	refusing := serving(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/broadcast" {
			refuseWith(w, http.StatusUnauthorized, "unauthorized")
			return
		}
		live.ServeHTTP(w, r)
	}))
	o := &Send{Attempts: 1, Timeout: time.Minute}
	aim(t, &o.Connection, []string{lookuptest.DeadURL, refusing})
	s, err := o.sender(t.Logf)
	require.NoError(t, err)
	s.name, s.named, s.given = tob.Client{Born: 1}, true, true
	ctx, _ := lookuptest.DeadNames(t)
	err = s.send(ctx, []byte("a"), io.Discard)
	require.ErrorContains(t, err, "answered 401")
	require.NotContains(t, err.Error(), "may be delivered")
}

func TestSendStaysWithASlowProcessIfTheOtherCannotServe(t *testing.T) {
	t.Parallel()
	unready := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/healthz" {
			refuseWith(w, http.StatusServiceUnavailable, "no leader")
		}
	})
	for name, other := range map[string]http.Handler{
		"not ready": unready, "another cluster": delivering(t, "other"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, slow := lookuptest.Slow(t, serving(t, delivering(t, "demo")))
			o := &Send{Attempts: 1, Timeout: time.Minute}
			aim(t, &o.Connection, []string{slow, serving(t, other)})
			o.cluster = "demo"
			note := func(format string, args ...any) { t.Errorf(format, args...) }
			require.NoError(t, o.Lines(ctx, strings.NewReader("a\n"), io.Discard, note))
		})
	}
}

func TestMembersPrefersASlowProcessToOneThatIsNotReady(t *testing.T) {
	t.Parallel()
	unready := serving(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/readyz":
			refuseWith(w, http.StatusServiceUnavailable, "no leader")
		case "/v1/members":
			t.Error("the process that is not ready is asked for the members")
		}
	}))
	ctx, slow := lookuptest.Slow(t, serving(t, delivering(t, "demo")))
	m := &Members{Format: "text"}
	aim(t, &m.Connection, []string{slow, unready})
	require.NoError(t, m.List(ctx, io.Discard))
}
