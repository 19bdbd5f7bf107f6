package node

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/omega"
	"paxon/seasons"
)

func TestEachKeyOfTimingSetsItsOption(t *testing.T) {
	c, err := ReadConfig(writeConfig(t, goodConfig+`
timeouts: {heartbeat: 1s, suspect: 2s, suspectIncrease: 3s, suspectMax: 4s, retransmit: 6s, retransmitMax: 7s,
  ack: 5s, failover: hints, tick: 8ms}
limits: {window: 2, clients: 3, clientIdle: 40, ahead: 5, payloadBytes: 6kB, batchBytes: 7, updateBytes: 8,
  pending: 9, pendingBytes: 10, checkpointBytes: 11, checkpointBatches: 12}
`))
	require.NoError(t, err)
	want := seasons.DefaultOptions()
	d, r, l := &want.Omega, &want.Retransmit, &want.Limits
	d.Interval, d.Timeout, d.Increase, d.MaxTimeout = time.Second, 2*time.Second, 3*time.Second, 4*time.Second
	d.Failover, d.Tick = omega.ByHints, 8*time.Millisecond
	r.AckDelay, r.Interval, r.MaxInterval = 5*time.Second, 6*time.Second, 7*time.Second
	l.Window, l.Clients, l.ClientIdle, l.Ahead, l.Payload, l.Batch, l.Update = 2, 3, 40, 5, 6000, 7, 8
	l.Pending, l.PendingBytes, l.CheckpointBytes, l.CheckpointBatches = 9, 10, 11, 12
	assert.Equal(t, want, c.EffectiveOptions())
	assert.Equal(t, c.Timeouts, c.Effective().Timeouts)
	assert.Equal(t, c.Limits, c.Effective().Limits)
}

func TestKeysOfFailover(t *testing.T) {
	for keys, problem := range map[string]string{
		"failover: on": `timeouts: failover: "on": expected doubt, hints or timeout`,
		"tick: 10us":   "timeouts: tick: 10µs: expected at least 1ms",
	} {
		_, err := ReadConfig(writeConfig(t, goodConfig+"timeouts: {"+keys+"}\n"))
		assert.ErrorContains(t, err, problem)
	}
	assert.Equal(t, 13*time.Millisecond, Config{Preset: WAN}.Effective().Timeouts.Tick)
}

func TestKeysOverrideThePresetAndMoveWhatDependsOnThem(t *testing.T) {
	assert.Equal(t, seasons.DefaultOptions(), Config{Preset: LAN}.EffectiveOptions())
	c := Config{
		Preset: WAN, Timeouts: Timeouts{Suspect: time.Minute, Retransmit: 40 * time.Millisecond},
		Limits: Limits{Window: 100},
	}
	o := c.EffectiveOptions()
	require.NoError(t, o.Check())
	assert.Equal(t, 200*time.Millisecond, o.Omega.Interval)
	assert.Equal(t, time.Minute, o.Omega.MaxTimeout)
	assert.Equal(t, 10*time.Millisecond, o.Retransmit.AckDelay)
	assert.EqualValues(t, 400, o.Limits.Ahead)
	c.Options = &o
	assert.Equal(t, o, c.EffectiveOptions(), "a layer may pass the result on as Options")
}

func TestThePresetOfRegisters(t *testing.T) {
	want := caspaxos.DefaultOptions()
	assert.Equal(t, want, RegistersConfig{}.options())
	want.Retransmit.Interval, want.Retransmit.MaxInterval = time.Second, time.Minute
	c := RegistersConfig{Preset: WAN, Timeouts: Timeouts{RetransmitMax: time.Minute}}
	assert.Equal(t, want, c.options())
}

func TestMistakesInNewerKeys(t *testing.T) {
	for text, says := range map[string]string{
		"preset: WLAN":                   `:10: preset: "WLAN": expected lan or wan`,
		"timeouts:\n  suspect: 300":      `:11: timeouts: suspect: "300": expected a time above 0`,
		"timeouts:\n  suspect: 50ms":     ":11: timeouts: suspect: 50ms: expected more than heartbeat, 50ms",
		"timeouts:\n  heartbeat: 1s":     ":10: timeouts: suspect: 300ms: expected more than heartbeat, 1s",
		"timeouts: {heartbeat: 1us}":     "heartbeat: 1µs: expected at least 1ms",
		"timeouts: {suspectMax: 1ms}":    "suspectMax: 1ms: expected at least suspect",
		"timeouts: {retransmitMax: 1ms}": "retransmitMax: 1ms: expected at least retransmit",
		"timeouts: {ack: 1s}":            "ack: 1s: expected less than retransmit",
		"limits: {window: 0}":            "limits: window: 0: expected at least 1",
		"limits: {window: 5000}":         "limits: window: 5000: expected 1 to 4096",
		"limits: {ahead: 31}":            "limits: ahead: 31: expected 32 to",
		"limits: {clientIdle: 128}":      "limits: clientIdle: 128: expected more than 128",
		"limits: {batchBytes: 1GB}":      "limits: batchBytes: 1000000000: expected 1 to 16777216",
		"window: 4":                      "window: an unknown key: expected it below limits",
		"logFormat: xml":                 `logFormat: "xml": expected text or json`,
		"tls: {cert: a, key: b}":         ":10: tls: ca: missing",
		"apiTLS: {cert: a}":              ":10: apiTLS: key: missing",
		"joinAs: a":                      `joinAs: "a": expected host:port`,
		"onLeader: {a: b}":               "onLeader: \"{a: b}\": expected a line for /bin/sh, or a list",
	} {
		_, err := ReadConfig(writeConfig(t, goodConfig+text))
		assert.ErrorContains(t, err, says, "%s: if a new default is meant, renew it in this test", text)
	}
}

func TestClientIdleMustFitTheStride(t *testing.T) {
	mencius := strings.Replace(goodConfig, "variant: paxos", "variant: mencius", 1)
	_, err := ReadConfig(writeConfig(t, mencius+"limits: {clientIdle: 386}"))
	require.ErrorContains(t, err, ":10: limits: clientIdle: 386: expected at least 387, or a smaller ahead, "+
		"because mencius may use up 3 instances for one batch")
	for _, text := range []string{
		mencius, mencius + "preset: wan", mencius + "limits: {clientIdle: 387}",
		mencius + "limits: {window: 4096}", goodConfig + "limits: {clientIdle: 129}",
	} {
		_, err = ReadConfig(writeConfig(t, text))
		require.NoError(t, err, text)
	}

	c, err := ReadConfig(writeConfig(t, mencius))
	require.NoError(t, err)
	c.Options = new(seasons.DefaultOptions())
	c.Options.Limits.ClientIdle = 386
	require.ErrorContains(t, c.Check(), "expected at least 387")
}
