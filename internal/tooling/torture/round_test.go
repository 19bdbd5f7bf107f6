package torture

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/client"
	"paxon/client/clienttest"
	"paxon/cmd/paxon/cluster"
	"paxon/examples/weighted"
	"paxon/history"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// fake runs members of a clienttest.Cluster as machines.
type fake struct {
	*clienttest.Cluster
	front func(http.Handler) http.Handler // Stands before every member, if not nil.
	each  func(*clienttest.Member)        // Hears of every start, if not nil.

	mu   sync.Mutex
	last map[process.ID]*fakeMachine
}

type fakeMachine struct {
	*clienttest.Member
	front *httptest.Server
	once  sync.Once
	done  chan struct{}
}

func (m *fakeMachine) URL() string {
	if m.front != nil {
		return m.front.URL
	}
	return m.Member.URL()
}

func (m *fakeMachine) Done() <-chan struct{} { return m.done }
func (m *fakeMachine) Err() error            { return errors.New("told to") }
func (m *fakeMachine) Pause()                {}
func (m *fakeMachine) Resume()               {}

func (m *fakeMachine) Kill() {
	m.once.Do(func() {
		m.Member.Kill()
		if m.front != nil {
			m.front.CloseClientConnections()
			m.front.Close()
		}
		close(m.done)
	})
}

func newFake(t *testing.T) *fake {
	t.Helper()
	f := &fake{Cluster: clienttest.New(), last: map[process.ID]*fakeMachine{}}
	t.Cleanup(f.Close)
	return f
}

func (f *fake) start(_ context.Context, id process.ID) (Machine, error) {
	m := &fakeMachine{Member: f.Start(id), done: make(chan struct{})}
	if f.each != nil {
		f.each(m.Member)
	}
	if f.front != nil {
		target, err := url.Parse(m.Member.URL())
		if err != nil {
			return nil, err
		}
		m.front = httptest.NewServer(f.front(httputil.NewSingleHostReverseProxy(target)))
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last[id] = m
	return m, nil
}

// config is a short round of three processes.
func (f *fake) config(faults ...Kind) Config {
	return Config{
		Variant: seasons.Paxos(), Processes: 3, Clients: 4, Faults: faults, Seed: 1,
		Duration: 250 * time.Millisecond, Patience: 200 * time.Millisecond, Settle: 20 * time.Second,
		Check: time.Minute, Start: f.start,
	}
}

// delivered is how many messages a history shows as delivered.
func delivered(r Report) int {
	return r.Result.Counts.Messages - r.Result.Counts.Unknown + r.Result.Counts.UnknownSeen
}

// prolonged keeps the clients going after the time of the round, until the history has enough. So a slow
// machine shows as much as a fast one. It gives up after a minute.
type prolonged struct {
	*broadcasts
	enough func(history.Result) bool
}

func (p prolonged) clients() []func(context.Context) error {
	all := p.broadcasts.clients()
	return []func(context.Context) error{func(timed context.Context) error {
		ctx, stop := context.WithTimeout(context.WithoutCancel(timed), time.Minute)
		defer stop()
		var group errgroup.Group
		for _, client := range all {
			group.Go(func() error { return client(ctx) })
		}
		for <-timed.Done(); wait(ctx, betweenLooks); {
			if result, err := history.Check(p.recorder.all(), time.Minute); err == nil && p.enough(result) {
				stop()
			}
		}
		return group.Wait()
	}}
}

// roundUntil is Round with prolonged clients.
func roundUntil(t *testing.T, config Config, enough func(history.Result) bool) (Report, error) {
	t.Helper()
	r := newRound(config)
	return r.judge(t.Context(), prolonged{&broadcasts{round: r}, enough})
}

// requireViolation wants the history of a round refused.
func requireViolation(t *testing.T, config Config) {
	t.Helper()
	config.Settle = 200 * time.Millisecond // What is broken may never settle.
	wrong := func(r history.Result) bool { return r.Verdict == history.Violation }
	report, err := roundUntil(t, config, wrong)
	var violation *violationError
	require.ErrorAs(t, err, &violation)
	require.Equal(t, history.Violation, violation.Verdict)
	require.NotEmpty(t, report.History)
	require.ErrorContains(t, err, "violation of total order broadcast: ")
}

// TestOtherOrder has one process show two messages in each other's place.
func TestOtherOrder(t *testing.T) {
	t.Parallel()
	f := newFake(t)
	f.each = func(m *clienttest.Member) {
		if m.ID != 2 {
			return
		}
		m.Tamper(func(d client.Delivery) []client.Delivery {
			if d.Position.Instance == 2 && d.Position.Offset < 2 {
				d.Position.Offset = 1 - d.Position.Offset
			}
			return []client.Delivery{d}
		})
	}
	requireViolation(t, f.config())
}

// TestBrokenAnswers stands between clients and processes and loses, denies or doubles one broadcast that it
// answers.
func TestBrokenAnswers(t *testing.T) {
	t.Parallel()
	const nth = 4
	for name, handle := range map[string]func(w http.ResponseWriter, again func() http.ResponseWriter){
		"acknowledged and lost": func(w http.ResponseWriter, _ func() http.ResponseWriter) {
			_, _ = io.WriteString(w, `{"instance":3,"offset":100}`)
		},
		"refused and delivered": func(w http.ResponseWriter, again func() http.ResponseWriter) {
			again()
			w.WriteHeader(http.StatusServiceUnavailable)
			_, _ = io.WriteString(w, `{"error":"none","status":"no leader","outcome":"not delivered"}`)
		},
		"broadcast twice": func(w http.ResponseWriter, again func() http.ResponseWriter) {
			again()
			_, _ = w.Write(again().(*httptest.ResponseRecorder).Body.Bytes())
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFake(t)
			var broadcasts atomic.Int64
			f.front = func(member http.Handler) http.Handler {
				return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					plain := r.URL.Path == "/v1/broadcast" && r.Header.Get("Paxon-Client") == ""
					if !plain || broadcasts.Add(1) != nth {
						member.ServeHTTP(w, r)
						return
					}
					body, err := io.ReadAll(r.Body)
					if err != nil {
						return
					}
					handle(w, func() http.ResponseWriter {
						recorded := httptest.NewRecorder()
						r.Body = io.NopCloser(bytes.NewReader(body))
						member.ServeHTTP(recorded, r)
						return recorded
					})
				})
			}
			requireViolation(t, f.config())
		})
	}
}

// TestUnsettled has a process deliver nothing of what is broadcast at it: its clients wait in vain.
func TestUnsettled(t *testing.T) {
	t.Parallel()
	f := newFake(t)
	f.each = (*clienttest.Member).Stall
	config := f.config()
	config.Settle = 50 * time.Millisecond
	report, err := roundUntil(t, config, func(r history.Result) bool { return r.Counts.Unknown > 0 })
	var settle *settleError
	require.ErrorAs(t, err, &settle)
	require.ErrorContains(t, err, "had not answered the broadcast")
	require.Equal(t, history.OK, report.Result.Verdict)
	require.Positive(t, report.Result.Counts.Unknown)
	require.Zero(t, report.Result.Counts.UnknownSeen)
}

// TestUnequal has one process that never shows the end: its history is allowed, as it may be behind.
func TestUnequal(t *testing.T) {
	t.Parallel()
	f := newFake(t)
	f.each = func(m *clienttest.Member) {
		if m.ID == 2 {
			m.Stall()
			m.Tamper(func(client.Delivery) []client.Delivery { return nil })
		}
	}
	config := f.config()
	config.Settle = 100 * time.Millisecond
	config.Clients = 1
	_, err := Round(t.Context(), config)
	var settle *settleError
	require.ErrorAs(t, err, &settle)
	var violation *violationError
	require.False(t, errors.As(err, &violation), "%v", err)
}

func TestUndecided(t *testing.T) {
	t.Parallel()
	config := newFake(t).config()
	config.Check = time.Nanosecond
	_, err := Round(t.Context(), config)
	var violation *violationError
	require.ErrorAs(t, err, &violation)
	require.ErrorContains(t, err, "undecided")
}

func TestARoundWithoutClientsIsRefused(t *testing.T) {
	config := newFake(t).config()
	config.Clients = 0
	_, err := Round(t.Context(), config)
	require.ErrorContains(t, err, "0 clients would check nothing")
}

func TestDied(t *testing.T) {
	f := newFake(t)
	config := f.config()
	config.Progress = func(time.Duration) { f.last[3].Kill() }
	_, err := Round(t.Context(), config)
	var died *cluster.DiedError
	require.ErrorAs(t, err, &died)
	require.EqualValues(t, 3, died.Process)
}

func TestInterrupted(t *testing.T) {
	f := newFake(t)
	ctx, cancel := context.WithCancel(t.Context())
	config := f.config(Kinds()[:2]...)
	config.Duration = time.Minute
	config.Progress = func(time.Duration) { cancel() }
	_, err := Round(ctx, config)
	require.ErrorIs(t, err, context.Canceled)
	for _, m := range f.last {
		<-m.Done()
	}
}

func TestStartFails(t *testing.T) {
	f := newFake(t)
	config := f.config()
	config.Start = func(ctx context.Context, id process.ID) (Machine, error) {
		if id == 2 {
			return nil, errors.New("no room")
		}
		return f.start(ctx, id)
	}
	_, err := Round(t.Context(), config)
	require.ErrorContains(t, err, "no room")
	for _, m := range f.last {
		<-m.Done()
	}
}

// TestMayCrash keeps the assumptions of the variants.
func TestMayCrash(t *testing.T) {
	for _, c := range []struct {
		variant         string
		processes, want int
	}{
		{"crash-stop", 3, 1},
		{"crash-stop", 5, 2},
		{"paxos", 3, 3},
		{"summer", 3, 3},
		{"winter", 3, 1},
		{"winter=2", 5, 2},
	} {
		v, err := catalog.ByName(c.variant)
		require.NoError(t, err)
		r := &round{Variant: v, Processes: c.processes}
		crashed := 0
		for id := range process.ID(c.processes) {
			if r.mayCrash(id + 1) {
				crashed++
				require.True(t, r.mayCrash(id+1), "again")
			}
		}
		require.Equal(t, c.want, crashed, "%s of %d", c.variant, c.processes)
	}
}

// Where processes have votes and do not start again, it matters which of them crash.
func TestMayCrashByQuorums(t *testing.T) {
	season, err := weighted.Season(3, 1, 1, 1)
	require.NoError(t, err)
	v, err := seasons.Compose(season)
	require.NoError(t, err)
	v.Recovers, v.Storage = false, seasons.None
	r := &round{Variant: v, Processes: 4}
	require.False(t, r.mayCrash(1), "the others have too few votes")
	require.True(t, r.mayCrash(2))
	require.True(t, r.mayCrash(3), "half of the processes have enough votes")
	require.False(t, r.mayCrash(4))
}
