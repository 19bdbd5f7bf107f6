package released_test

import (
	"encoding/hex"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/wire"
)

// codec returns a codec of one of both kinds.
func codec[T any](t *testing.T, kind wire.Kind, types []T) *wire.Codec {
	t.Helper()
	all := make([]any, len(types))
	for i, v := range types {
		all[i] = v
	}
	c, err := wire.New(kind, all...)
	require.NoError(t, err)
	return c
}

// TestMessagesOfCommitBDDDD68 holds the fingerprints that processes compare when they greet, and those
// that directories keep. If one changes, no process of commit bdddd68 can be upgraded while the others
// run.
func TestMessagesOfCommitBDDDD68(t *testing.T) {
	for _, kind := range []wire.Kind{wire.Vmihailenco, wire.Hashicorp} {
		require.Equal(t, "baeb206a0f11aab7", codec(t, kind, seasons.Messages()).Fingerprint())
		require.Equal(t, "f2aa1ddd771725b1", codec(t, kind, seasons.Records()).Fingerprint())
		require.Equal(t, "c4962e27aff7845f", codec(t, kind, caspaxos.Messages()).Fingerprint())
		require.Equal(t, "8d180f55b56653bf", codec(t, kind, caspaxos.Records()).Fingerprint())
	}
}

// TestHeartbeats compares heartbeats with the bytes that commit bdddd68 writes. The one with the standing of
// failover is from commit f52f1456.
func TestHeartbeats(t *testing.T) {
	standing := failover.Standing{
		Early: true, Silent: true, Doubts: 3, Probe: 300, Answer: 5,
		Left:    failover.Departure{Process: 2, Cause: omega.Silent},
		Records: []failover.Record{{Process: 2, Times: 3, Demerits: 4, Pardoned: true}},
	}
	for written, p := range map[string]retransmit.Packet{
		"9603010007ccc89206959301cd012c02920103c30193ce00011170ce00011171ce00010d88": {
			From: 3, To: 1, Base: 7, Ack: 200, Body: omega.Heartbeat{
				Epochs: []process.Incarnation{1, 300, 2}, Hears: []process.ID{1, 3}, Fit: true, Trusts: 1,
				Progress: omega.Progress{Next: 70_000, Highest: 70_001, Stable: 69_000},
			},
		},
		"960100000000920695c0c0c20093000000": {From: 1, Body: omega.Heartbeat{}},
		"960100000000920696c0c0c200930000009192a86661696c6f766572c40c0903ac020502030102030401": {
			From: 1,
			Body: omega.Heartbeat{Extras: []omega.Extra{{Of: failover.Extra, Bytes: standing.Bytes()}}},
		},
	} {
		b, err := hex.DecodeString(written)
		require.NoError(t, err)
		for _, kind := range []wire.Kind{wire.Vmihailenco, wire.Hashicorp} {
			c := codec(t, kind, seasons.Messages())
			now, err := c.AppendPacket(nil, p)
			require.NoError(t, err)
			require.Equal(t, written, hex.EncodeToString(now))
			read, _, err := c.DecodePacket(b, len(b))
			require.NoError(t, err)
			require.Equal(t, p, read)
		}
	}
}
