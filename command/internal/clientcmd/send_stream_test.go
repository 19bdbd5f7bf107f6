package clientcmd

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

const payloadLimit = 100

// intercepted starts a process. Its streams go through a function of the test.
func intercepted(t *testing.T, stream func(http.Handler, http.ResponseWriter, *http.Request)) []string {
	t.Helper()
	routes := api.New(nodetest.New(t, nodetest.Config{
		Processes: 1,
		Configure: func(_ process.ID, c *node.Config) { c.Options.Limits.Payload = payloadLimit },
	}).Node(1))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/stream" {
			stream(routes, w, r)
		} else {
			routes.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return []string{server.URL}
}

// unanswered is an answer that never reaches its client.
type unanswered struct{ *httptest.ResponseRecorder }

func (unanswered) EnableFullDuplex() error { return nil }

func sendLines(t *testing.T, to []string, text string) (printed string, err error) {
	t.Helper()
	var out strings.Builder
	o := &Send{Attempts: 1, Timeout: time.Minute}
	aim(t, &o.Connection, to)
	err = o.Lines(t.Context(), strings.NewReader(text), &out, t.Logf)
	return out.String(), err
}

func tailed(t *testing.T, to []string, format string, out io.Writer) error {
	t.Helper()
	o := &Tail{From: "1/0", Format: format, NoFollow: true}
	aim(t, &o.Connection, to)
	return o.Run(t.Context(), out, t.Logf)
}

// positionsAt has a line with the position of each delivery.
func positionsAt(t *testing.T, to []string) string {
	t.Helper()
	var objects, positions strings.Builder
	require.NoError(t, tailed(t, to, "json", &objects))
	for object := range strings.Lines(objects.String()) {
		var instance, offset int
		_, err := fmt.Sscanf(object, `{"instance":%d,"offset":%d`, &instance, &offset)
		require.NoError(t, err)
		fmt.Fprintf(&positions, "%d/%d\n", instance, offset)
	}
	return positions.String()
}

// Each line is delivered once and gets its position, whatever becomes of the stream.
func TestLinesShareAStream(t *testing.T) {
	text := "the longest line\n" + strings.Repeat("a\r\n\n\xff\x00\n", 20) + "no end"
	for name, stream := range map[string]func(http.Handler, http.ResponseWriter, *http.Request){
		"answered": http.Handler.ServeHTTP,
		"refused":  func(_ http.Handler, w http.ResponseWriter, r *http.Request) { http.NotFound(w, r) },
		"delivered without an answer": func(routes http.Handler, _ http.ResponseWriter, r *http.Request) {
			routes.ServeHTTP(unanswered{httptest.NewRecorder()}, r)
			panic(http.ErrAbortHandler)
		},
	} {
		t.Run(name, func(t *testing.T) {
			var streams atomic.Int32
			to := intercepted(t, func(routes http.Handler, w http.ResponseWriter, r *http.Request) {
				streams.Add(1)
				stream(routes, w, r)
			})
			printed, err := sendLines(t, to, text)
			require.NoError(t, err)
			assert.EqualValues(t, 1, streams.Load())
			var lines strings.Builder
			require.NoError(t, tailed(t, to, "text", &lines))
			assert.Equal(t, text+"\n", lines.String())
			assert.Equal(t, positionsAt(t, to), printed)
		})
	}
}

func TestAFewLinesShareAStream(t *testing.T) {
	var streams atomic.Int32
	to := intercepted(t, func(routes http.Handler, w http.ResponseWriter, r *http.Request) {
		streams.Add(1)
		routes.ServeHTTP(w, r)
	})
	printed, err := sendLines(t, to, "a\nb\nc\nd\n") // The first line goes alone.
	require.NoError(t, err)
	assert.EqualValues(t, 1, streams.Load())
	assert.Equal(t, positionsAt(t, to), printed)
}

// printing calls a function after each write.
type printing struct {
	strings.Builder
	after func(printed string)
}

func (p *printing) Write(b []byte) (int, error) {
	defer func() { p.after(p.String()) }()
	return p.Builder.Write(b)
}

// A process may go on delivering the lines of a stream while the command sends them again.
func TestLinesThatABrokenStreamDeliversLateGetTheirPositions(t *testing.T) {
	const messageBytes = 8 // Of "line" in a stream.
	rest := make(chan func(), 1)
	to := intercepted(t, func(routes http.Handler, _ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // An error shows as missing lines.
		late := r.Clone(t.Context())
		deliver := func(messages []byte) {
			late.Body = io.NopCloser(bytes.NewReader(messages))
			routes.ServeHTTP(unanswered{httptest.NewRecorder()}, late)
		}
		deliver(body[:10*messageBytes])
		rest <- func() { deliver(body[10*messageBytes:]) }
		panic(http.ErrAbortHandler)
	})
	out := &printing{after: func(printed string) {
		if strings.Count(printed, "\n") == 2 {
			(<-rest)()
		}
	}}
	o := &Send{Attempts: 1, Timeout: time.Minute}
	aim(t, &o.Connection, to)
	require.NoError(t, o.Lines(t.Context(), strings.NewReader(strings.Repeat("line\n", 30)), out, t.Logf))
	assert.Equal(t, positionsAt(t, to), out.String())
}

func TestNoLineIsSentBehindOneThatIsTooLarge(t *testing.T) {
	var streamed atomic.Int64
	to := intercepted(t, func(routes http.Handler, w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // An error shows as missing lines.
		streamed.Add(int64(strings.Count(string(body), "line")))
		r.Body = io.NopCloser(strings.NewReader(string(body)))
		routes.ServeHTTP(w, r)
	})
	some := strings.Repeat("line\n", 30)
	printed, err := sendLines(t, to, some+strings.Repeat("x", payloadLimit+1)+"\n"+some)
	require.ErrorContains(t, err, "message 31 of client")
	assert.Equal(t, 30, strings.Count(printed, "\n"))
	assert.EqualValues(t, 29, streamed.Load())
}

func TestTheAdviceNamesAllLinesInDoubt(t *testing.T) {
	var down atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, _ = io.Copy(io.Discard, r.Body); r.URL.Path == "/v1/stream" || down.Load() {
			down.Store(true)
			panic(http.ErrAbortHandler)
		}
		_, _ = io.WriteString(w, `{"client":"p1.2.3.4","instance":1}`) // It answers both routes.
	}))
	defer server.Close()
	printed, err := sendLines(t, []string{server.URL}, strings.Repeat("line\n", 30))
	assert.Equal(t, "1/0\n", printed)
	require.ErrorContains(t, err, "messages 2 to 30 may be delivered: to send the same lines again "+
		"without a duplicate: --client p1.2.3.4 --sequence 2")
}

// filling is a disk with room for so many bytes.
type filling int

func (f *filling) Write(p []byte) (int, error) {
	n := min(len(p), int(*f))
	if *f -= filling(n); n < len(p) {
		return n, io.ErrShortWrite
	}
	return n, nil
}

func TestTailContinuesBehindTheLastWholeLine(t *testing.T) {
	to := intercepted(t, http.Handler.ServeHTTP)
	printed, err := sendLines(t, to, strings.Repeat("line\n", 30))
	require.NoError(t, err)
	for room, whole := range map[filling]int{49: 9, 50: 10, 54: 10} {
		assert.ErrorContains(t, tailed(t, to, "text", &room), "--from "+strings.Fields(printed)[whole]+" ")
	}
}
