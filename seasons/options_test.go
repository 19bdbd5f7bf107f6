package seasons_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// All limits must be above 0.
func TestCheckNamesTheLimitThatIsMissing(t *testing.T) {
	for name, change := range map[string]func(l *tob.Limits){
		"Payload":           func(l *tob.Limits) { l.Payload = 0 },
		"Pending":           func(l *tob.Limits) { l.Pending = 0 },
		"PendingBytes":      func(l *tob.Limits) { l.PendingBytes = 0 },
		"Batch":             func(l *tob.Limits) { l.Batch = 0 },
		"Window":            func(l *tob.Limits) { l.Window = 0 },
		"Update":            func(l *tob.Limits) { l.Update = 0 },
		"CheckpointBytes":   func(l *tob.Limits) { l.CheckpointBytes = 0 },
		"CheckpointBatches": func(l *tob.Limits) { l.CheckpointBatches = 0 },
		"ClientIdle":        func(l *tob.Limits) { l.ClientIdle = 0 },
		"Clients":           func(l *tob.Limits) { l.Clients = 0 },
	} {
		o := seasons.DefaultOptions()
		change(&o.Limits)
		require.EqualError(t, o.Check(), "option Limits."+name+" is 0: expected at least 1")
	}
}

// The error names the wrong knob, its value, and what is expected.
func TestCheck(t *testing.T) {
	require.NoError(t, seasons.DefaultOptions().Check())
	for _, c := range []struct {
		change func(o *seasons.Options)
		want   string
	}{
		{
			func(o *seasons.Options) { o.Limits.Update = -1 },
			"Limits.Update is -1: expected at least 1",
		},
		{
			func(o *seasons.Options) { o.Limits.Ahead = 31 },
			"Limits.Ahead is 31: expected at least 32, twice Limits.Window",
		},
		{
			func(o *seasons.Options) { o.Limits.ClientIdle = 128 },
			"Limits.ClientIdle is 128: expected more than 128, twice Limits.Ahead, so that a message " +
				"is decided before its client is forgotten",
		},
		{
			func(o *seasons.Options) { o.Omega.Interval = 0 },
			"Omega.Interval is 0s: expected more than 0",
		},
		{
			func(o *seasons.Options) { o.Omega.Increase = 0 },
			"Omega.Increase is 0s: expected more than 0",
		},
		{
			func(o *seasons.Options) { o.Omega.Timeout = o.Omega.Interval },
			"Omega.Timeout is 50ms: expected more than Omega.Interval (50ms), better some times as long",
		},
		{
			func(o *seasons.Options) { o.Omega.Timeout, o.Omega.MaxTimeout = time.Second, time.Second-1 },
			"Omega.MaxTimeout is 999.999999ms: expected at least Omega.Timeout (1s)",
		},
		{
			func(o *seasons.Options) { o.Retransmit.Interval = 0 },
			"Retransmit.Interval is 0s: expected more than 0",
		},
		{
			func(o *seasons.Options) { o.Retransmit.MaxInterval = o.Retransmit.Interval - 1 },
			"Retransmit.MaxInterval is 199.999999ms: expected at least Retransmit.Interval (200ms)",
		},
		{
			func(o *seasons.Options) { o.Retransmit.AckDelay = 0 },
			"Retransmit.AckDelay is 0s: expected more than 0, and less than Retransmit.Interval (200ms)",
		},
		{
			func(o *seasons.Options) { o.Retransmit.AckDelay = o.Retransmit.Interval },
			"Retransmit.AckDelay is 200ms: expected more than 0, and less than Retransmit.Interval (200ms)",
		},
		{
			func(o *seasons.Options) { o.Retransmit.Burst = 0 },
			"Retransmit.Burst is 0: expected at least 1",
		},
		{
			func(o *seasons.Options) { o.Retransmit.Window = 95 },
			"Retransmit.Window is 95: expected at least 96 for Limits.Window 16 and Limits.Ahead 64",
		},
	} {
		o := seasons.DefaultOptions()
		c.change(&o)
		require.EqualError(t, o.Check(), "option "+c.want, "if a new default is meant, renew it in this test")
	}
}

// The smallest values that are allowed.
func TestCheckAtItsBounds(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits = tob.Limits{
		Payload: 1, Pending: 1, PendingBytes: 1, Batch: 1, Window: 1, Ahead: 2, Update: 1,
		CheckpointBytes: 1, CheckpointBatches: 1, ClientIdle: 5, Clients: 1,
	}
	o.Retransmit = retransmit.Config{
		Interval: 2, MaxInterval: 2, AckDelay: 1, Burst: 1, Window: 4,
	}
	o.Omega = omega.Config{Interval: 1, Timeout: 2, Increase: 1, MaxTimeout: 2}
	require.NoError(t, o.Check())
}

func TestALongRoundTripDoublesIntoTheLongestWaits(t *testing.T) {
	o := seasons.OptionsFor(time.Minute)
	require.Equal(t, 2*time.Minute, o.Retransmit.Interval)
	require.Equal(t, 2*time.Minute, o.Omega.MaxTimeout)
}
