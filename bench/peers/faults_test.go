package main

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
	"paxon/internal/harness/sweep"
)

// TestFaults has each driver hand over, start again on its log, and lose its leader behind a link. Package
// bench checks that all members have the same sequence. In CI, the drivers take turns at the faults.
func TestFaults(t *testing.T) {
	for turn, system := range []string{"etcd", "etcd-packed", "hashicorp", "dragonboat"} {
		faults := []bench.Fault{bench.Roll, bench.Drop}
		if system == "etcd" { // It opens only together with the other members.
			faults = append(faults, bench.LostMajority)
		}
		for i, fault := range faults {
			if !sweep.Takes(i+turn, 2) {
				continue
			}
			t.Run(system+", "+string(fault), func(t *testing.T) {
				t.Parallel()
				r, err := bench.Measure(t.Context(), bench.Config{
					Settings: []bench.Setting{
						{System: system, Processes: members, Size: 16, Outstanding: 2, Fault: fault},
					},
					Duration: 20 * time.Millisecond, Repeat: 1, Dir: t.TempDir(),
				}, "")
				require.NoError(t, err)
				require.Positive(t, r.Outage.After.Answers)
			})
		}
	}
}

// TestEtcdLogIsReadAgain has a later record replace entries, and the log go on after a restart.
func TestEtcdLogIsReadAgain(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "log")
	_, err := reopenEtcdLog(dir, false, newEtcdStorage(etcdVoters(members)))
	require.ErrorContains(t, err, "no log")
	l, err := openEtcdLog(dir, false)
	require.NoError(t, err)
	for _, m := range []raftpb.Message{
		{Term: 2, Vote: 1, Commit: 3, Entries: etcdEntries(2, 5, 8)},
		{Term: 3, Vote: 2, Commit: 4, Entries: etcdEntries(4, 1, 9)},
	} {
		require.NoError(t, l.write([]raftpb.Message{m}, 0))
		require.NoError(t, l.close())
		s := newEtcdStorage(etcdVoters(members))
		l, err = reopenEtcdLog(dir, false, s)
		require.NoError(t, err)
		require.Equal(t, raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}, s.state)
		require.Equal(t, m.Entries, s.entries[m.Entries[0].Index-1:])
	}
	require.NoError(t, l.write([]raftpb.Message{{Entries: etcdEntries(9, 1, 8)}}, 0))
	require.NoError(t, l.close())
	_, err = reopenEtcdLog(dir, false, newEtcdStorage(etcdVoters(members)))
	require.ErrorContains(t, err, "entry 9 after 4")
}
