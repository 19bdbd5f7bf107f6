package clientcmd

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// delivering returns the API of a cluster that has delivered some messages.
func delivering(t *testing.T, name string, messages ...string) http.Handler {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{
		Processes: 1, Configure: func(_ process.ID, c *node.Config) { c.Cluster = name },
	})
	for _, m := range messages {
		c.Broadcast(1, []byte(m))
	}
	return api.New(c.Node(1))
}

// restoring is standard output. At the first write, another cluster takes the place of all processes.
type restoring struct {
	shown    strings.Builder
	servers  []*httptest.Server
	restored atomic.Bool
}

func newRestoring(t *testing.T, processes int, old, restored http.Handler) *restoring {
	t.Helper()
	r := &restoring{}
	for range processes {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
			map[bool]http.Handler{false: old, true: restored}[r.restored.Load()].ServeHTTP(w, request)
		}))
		t.Cleanup(s.Close)
		r.servers = append(r.servers, s)
	}
	return r
}

func (r *restoring) Write(p []byte) (int, error) {
	if strings.Contains(string(p), "new") {
		return 0, fmt.Errorf("%q of the restored cluster", p)
	}
	if !r.restored.Swap(true) {
		for _, s := range r.servers {
			s.CloseClientConnections()
		}
	}
	return r.shown.Write(p)
}

func (r *restoring) urls() (all []string) {
	for _, s := range r.servers {
		all = append(all, s.URL)
	}
	return all
}

func aim(t *testing.T, c *Connection, to []string, flags ...string) {
	t.Helper()
	f := pflag.NewFlagSet("", pflag.ContinueOnError)
	*c = Connection{}
	c.AddFlags(f, "")
	c.AddCluster(f)
	c.AddLiars(f, "")
	c.AddSigning(f)
	require.NoError(t, f.Parse(append(flags, "--to", strings.Join(to, ","))))
}

func TestSendStopsAtARestoredCluster(t *testing.T) {
	r := newRestoring(t, 1, delivering(t, "demo"), delivering(t, "demo 2"))
	o := &Send{Attempts: 3, Timeout: time.Minute}
	aim(t, &o.Connection, r.urls())
	err := o.Lines(t.Context(), strings.NewReader("a\nb\n"), r, t.Logf)
	require.ErrorContains(t, err, `this is the cluster "demo 2", expected "demo"`)
	require.ErrorContains(t, err, "message 2 of")
}

func serving(t *testing.T, h http.Handler) string {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return s.URL
}

// keeping returns the URL of a process that has truncated what lies before an instance.
func keeping(t *testing.T, first register.Instance) string {
	t.Helper()
	return serving(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusGone)
		reason := &node.TruncatedError{From: tob.Position{Instance: 1}, First: first}
		_, _ = fmt.Fprintf(w, `{"error":%q,"status":"truncated"}`, reason)
	}))
}

func TestTailFromATruncatedPosition(t *testing.T) {
	o := &Tail{From: "1/0", Format: "text", NoFollow: true}
	aim(t, &o.Connection, []string{keeping(t, 60), keeping(t, 53), keeping(t, 70)})
	require.ErrorContains(t, o.Run(t.Context(), io.Discard, t.Logf),
		"skips the messages from 1/0 up to there: to continue: --from 53/0")

	var out strings.Builder
	aim(t, &o.Connection, []string{keeping(t, 53), serving(t, delivering(t, "demo", "kept"))})
	require.NoError(t, o.Run(t.Context(), &out, t.Logf))
	require.Equal(t, "kept\n", out.String())
}

// answering returns the URL of a process whose requests for deliveries get these statuses. The next one gets
// a message.
func answering(t *testing.T, kept http.Handler, codes ...int) string {
	t.Helper()
	var asked atomic.Int32
	return serving(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/deliveries" {
			w.WriteHeader(http.StatusNotFound)
		} else if n := int(asked.Add(1)); n > len(codes) {
			kept.ServeHTTP(w, r)
		} else if w.WriteHeader(codes[n-1]); codes[n-1] == http.StatusGone {
			_, _ = io.WriteString(w, `{"error":"expected 9/0 or later","status":"truncated"}`)
		}
	}))
}

func TestTheAdviceToResumeNamesTheCluster(t *testing.T) {
	for name, flag := range map[string]string{"demo-1": "demo-1", "it's $x": `'it'\''s $x'`} {
		to := []string{serving(t, delivering(t, name, "a"))}
		_, closed := io.Pipe()
		require.NoError(t, closed.Close())
		tail := &Tail{From: "1/0", Format: "text"}
		aim(t, &tail.Connection, to)
		require.ErrorContains(t, tail.Run(t.Context(), closed, t.Logf), "--from 1/0 --cluster "+flag)

		send := &Send{Attempts: 1, Timeout: time.Minute}
		aim(t, &send.Connection, to)
		in := io.MultiReader(strings.NewReader("b\n"), iotest.ErrReader(io.ErrClosedPipe))
		err := send.Lines(t.Context(), in, io.Discard, t.Logf)
		require.ErrorContains(t, err, "--sequence 2 --cluster "+flag)
	}
}
