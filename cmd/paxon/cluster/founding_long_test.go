//go:build long

package cluster

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	reports "paxon/internal/report"
	"paxon/process"
)

// fronted is a machine that is reached through another server.
type fronted struct {
	Machine
	url string
}

func (m fronted) URL() string { return m.url }

// A slow founding outlasts the wait for readiness. The earliest crash comes after it all the same.
func TestACrashAwaitsTheFounding(t *testing.T) {
	f := newFake(t)
	config := f.config(t, 10, Crash{Process: 2, Percent: 0})
	config.Recovers, config.Stall = false, time.Minute
	var left atomic.Int64 // Questions until the founding. The run pauses for a millisecond after each.
	left.Store(int64(statusTime/time.Millisecond) + 10)
	config.Start = func(ctx context.Context, id process.ID) (Machine, error) {
		m, err := f.start(ctx, id)
		if err != nil || id != 1 {
			return m, err
		}
		target, err := url.Parse(m.URL())
		if err != nil {
			return m, err
		}
		behind := httputil.NewSingleHostReverseProxy(target)
		front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/status" && left.Add(-1) >= 0 {
				_, _ = fmt.Fprintf(w, `{"process":1,"problem":%q}`, reports.Founding)
				return
			}
			assert.Negative(t, left.Load(), "%s before the founding", r.URL.Path)
			_ = http.NewResponseController(w).EnableFullDuplex() // For streams.
			behind.ServeHTTP(w, r)
		}))
		t.Cleanup(front.Close)
		return fronted{m, front.URL}, nil
	}
	report, err := Run(t.Context(), config)
	require.NoError(t, err)
	require.True(t, report.Members[1].Crashed)
}
