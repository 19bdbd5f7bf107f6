package lookup_test

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/lookup"
	"paxon/internal/wait"
)

var errDown = errors.New("down")

// Times that a process takes to connect.
const (
	quick   = 10 * time.Millisecond
	slow    = 5 * time.Second // The first name server is down.
	dead    = time.Hour       // It fails then.
	refused = time.Duration(0)
)

// processes connect after their times.
type processes struct {
	times  []time.Duration
	probes atomic.Int32
	sent   []int // Those that have got the request.
}

func (p *processes) connect(ctx context.Context, at int) error {
	err := wait.For(ctx, p.times[at])
	if err == nil && (p.times[at] == dead || p.times[at] == refused) {
		return errDown
	}
	return err
}

func (p *processes) round() *lookup.Round {
	return lookup.NewRound(len(p.times), 0, func(ctx context.Context, at int) error {
		p.probes.Add(1)
		return p.connect(ctx, at)
	})
}

func (p *processes) ask(ctx context.Context, at int) error {
	err := p.connect(ctx, at)
	if err == nil {
		err = lookup.Connected(ctx)
	}
	if err == nil {
		p.sent = append(p.sent, at)
	}
	return err
}

func TestARoundSendsToTheFirstProcessThatConnects(t *testing.T) {
	for name, c := range map[string]struct {
		times []time.Duration
		want  int
	}{
		"one dead":                {[]time.Duration{dead, quick}, 1},
		"two dead":                {[]time.Duration{dead, dead, quick}, 2},
		"the order holds":         {[]time.Duration{dead, 2 * quick, quick}, 1},
		"all slow":                {[]time.Duration{slow, slow, slow}, 0},
		"slow, and the last down": {[]time.Duration{slow, refused}, 0},
		"dead, and then all slow": {[]time.Duration{dead, slow, slow}, 1},
		"alone":                   {[]time.Duration{slow}, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := &processes{times: c.times}
			ctx, cancel := context.WithTimeout(t.Context(), 3*slow)
			defer cancel()
			at, err := p.round().Ask(ctx, p.ask)
			require.NoError(t, err, name)
			require.Equal(t, c.want, at, name)
			require.Equal(t, []int{c.want}, p.sent, name)
		})
	}
}

func TestARequestThatIsSentCausesNoProbeAndKeepsItsTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &processes{times: []time.Duration{quick, quick}}
		at, err := p.round().Ask(t.Context(), func(ctx context.Context, at int) error {
			require.NoError(t, p.ask(ctx, at))
			return wait.For(ctx, time.Hour)
		})
		require.NoError(t, err)
		require.Zero(t, at)
		require.Zero(t, p.probes.Load())
	})
}

func TestAProcessThatIsGivenUpHasItsTurnAtTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &processes{times: []time.Duration{slow, quick, quick}}
		for round := p.round(); !round.Over(); {
			_, err := round.Ask(t.Context(), p.ask)
			require.NoError(t, err)
		}
		require.Equal(t, []int{1, 2, 0}, p.sent)
	})
}

func TestAProcessThatComesBackTakesOver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &processes{times: []time.Duration{dead, quick}}
		round := lookup.NewRound(2, 0, func(context.Context, int) error {
			if p.probes.Add(1) < 3 {
				return errDown
			}
			return nil
		})
		_, err := round.Ask(t.Context(), p.ask)
		require.NoError(t, err)
		require.Equal(t, []int{1}, p.sent)
	})
}

func TestTheContextEndsARound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &processes{times: []time.Duration{dead, dead}}
		ctx, cancel := context.WithTimeout(t.Context(), slow)
		defer cancel()
		_, err := p.round().Ask(ctx, p.ask)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		deadline, _ := ctx.Deadline()
		require.WithinDuration(t, deadline, time.Now(), 0, "virtual time")
	})
}

// Package net/http has the connection when the request is given up, and has not reported it yet.
func TestAConnectionThatComesTooLateCarriesNoByte(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		dial := func(context.Context, string, string) (net.Conn, error) { return near, nil }
		transport := &http.Transport{DialContext: dial}
		received := make(chan []byte)
		go func() {
			all, _ := io.ReadAll(far) // The bytes count.
			received <- all
		}()
		round := lookup.NewRound(2, 0, func(context.Context, int) error { return nil })
		at, err := round.Ask(t.Context(), func(ctx context.Context, at int) error {
			if at == 1 {
				return nil
			}
			// The request does not see the end of ctx, as when its write is faster.
			late := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { <-ctx.Done() }}
			blind, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Hour)
			defer cancel()
			blind = httptrace.WithClientTrace(blind, late)
			request, err := http.NewRequestWithContext(blind, http.MethodPost, "http://p1.test", nil)
			require.NoError(t, err)
			_, err = transport.RoundTrip(request)
			require.True(t, lookup.GivenUp(ctx))
			require.ErrorIs(t, lookup.Connected(ctx), lookup.ErrGivenUp)
			return err
		})
		require.NoError(t, err)
		require.Equal(t, 1, at)
		require.Empty(t, string(<-received))
	})
}

func TestAProcessThatIsNotReadyIsTheLastResort(t *testing.T) {
	for first, want := range map[time.Duration]int{2 * time.Second: 0, dead: 1} {
		synctest.Test(t, func(t *testing.T) {
			p := &processes{times: []time.Duration{first, quick}}
			round := lookup.NewRound(2, 0, func(context.Context, int) error { return lookup.ErrUnready })
			_, err := round.Ask(t.Context(), p.ask)
			require.NoError(t, err)
			require.Equal(t, []int{want}, p.sent)
		})
	}
}

// The first process accepts the connection at once. Only a request without effect may be given up after that.
func TestARoundLeavesAFrozenProcessOnlyDuringAHarmlessRequest(t *testing.T) {
	for name, c := range map[string]struct {
		harmless, effective time.Duration // How long the first process takes for each request.
		want                int
	}{
		"frozen":                  {dead, quick, 1},
		"frozen after its answer": {quick, slow, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			var sent []int
			round := lookup.NewRound(2, 0, func(context.Context, int) error { return nil })
			at, err := round.Ask(t.Context(), func(ctx context.Context, at int) error {
				err := lookup.Harmless(ctx, func() error {
					require.NoError(t, lookup.Connected(ctx))
					return wait.For(ctx, []time.Duration{c.harmless, quick}[at])
				})
				if err != nil {
					require.ErrorIs(t, err, lookup.ErrGivenUp)
					return err
				}
				sent = append(sent, at)
				return wait.For(ctx, c.effective)
			})
			require.NoError(t, err, name)
			require.Equal(t, c.want, at, name)
			require.Equal(t, []int{c.want}, sent, name)
		})
	}
}
