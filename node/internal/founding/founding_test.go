package founding

import (
	"errors"
	"io"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
)

// founder returns p1 on a new directory beyond loopback, whose calls run when the test runs them.
func founder(t *testing.T, autoInit bool, founders ...process.ID) (f *Founding, run func()) {
	t.Helper()
	id := storage.Identity{Cluster: "test", Process: 1, Variant: "paxos", Founds: true}
	s, err := storage.Open("p1", id, storage.Options{FS: vfs.NewMem(), SegmentBytes: 1 << 18})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	log := logrus.New()
	log.SetOutput(io.Discard)
	var posted []func()
	f, err = Open(Host{
		Self: 1, Founders: founders, Terms: Names(founders), AutoInit: autoInit, BeyondLoopback: true,
		Log: log, Storage: s, Restored: func() (bool, error) { return false, nil },
		Send:    func(process.ID, Offer) {},
		Peers:   func() map[process.ID]link.PeerStats { return nil },
		Recheck: func() {}, Founded: func() {},
		Stopped: t.Context(), Fail: func(why error) { t.Error(why) },
		Post: func(call func()) bool {
			posted = append(posted, call)
			return true
		},
	})
	require.NoError(t, err)
	return f, func() {
		for ; len(posted) > 0; posted = posted[1:] {
			posted[0]()
		}
	}
}

func TestAPermissionOutlastsTheListening(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, run := founder(t, false, 1)
		require.Equal(t, listening, f.phase())
		require.NoError(t, f.Init())
		run()
		require.Equal(t, listeningPermitted, f.phase())
		f.listen()
		run()
		require.Equal(t, founded, f.phase())
	})
}

func TestAFailedCallTakesBackOnlyAPersonsPermission(t *testing.T) {
	for autoInit, want := range map[bool]phase{false: awaitingInit, true: choosing} {
		synctest.Test(t, func(t *testing.T) {
			f, run := founder(t, autoInit, 1, 2)
			f.listen()
			run()
			require.NoError(t, f.Init())
			require.Equal(t, choosing, f.phase())
			f.Called(3, errors.New("another secret"))
			require.ErrorContains(t, f.Init(), "the cluster seems to exist already")
			f.Called(3, nil)
			run()
			require.Equal(t, want, f.phase())
		})
	}
}

func TestTheCharterOfAnotherFounderNeedsNoPermission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, run := founder(t, false, 1, 2, 3)
		offer := Offer{Terms: f.Terms, Directories: []string{f.Storage.Directory(), "b", "c"}, Waits: true}
		f.Hear(2, offer)
		require.Equal(t, listening, f.phase())
		f.listen()
		run()
		require.Equal(t, agreeing, f.phase())
		f.Hear(3, offer)
		require.Equal(t, founded, f.phase())
	})
}
