package server

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/test/bufconn"

	"paxon/node"
	"paxon/node/released"
	"paxon/process"
)

// The script node/released/write compiles this file in a clone of a release.

// single starts the only process of a cluster on the directory p1 in dir.
func single(t *testing.T, dir string) (*Server, client) {
	t.Helper()
	s, err := Open(Config{Listen: "p1:2379", Node: node.Config{
		Cluster: "released", Process: 1, Dir: filepath.Join(dir, "p1"),
		Peers: map[process.ID]string{1: "127.0.0.1:0"}, Slog: slog.New(slog.DiscardHandler),
	}})
	require.NoError(t, err)
	t.Cleanup(func() { _ = s.Close() })
	l := bufconn.Listen(1 << 16)
	go s.Serve(l) //nolint:errcheck // The calls would fail.
	return s, (&cluster{t: t, listeners: map[process.ID]*bufconn.Listener{1: l}}).at(1)
}

// contents describes the keys at each revision, the leases and the members.
func contents(t *testing.T, at client) string {
	t.Helper()
	var lines []string
	all := &pb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}}
	now, err := at.Range(t.Context(), all)
	require.NoError(t, err)
	for all.Revision = 1; all.Revision <= now.Header.Revision; all.Revision++ {
		r, err := at.Range(t.Context(), all)
		line := fmt.Sprint("revision ", all.Revision, ": ", err)
		for _, k := range r.GetKvs() {
			line += fmt.Sprintf(" %s=%s/%d/%d/%d/%d", k.Key, k.Value, k.CreateRevision, k.ModRevision,
				k.Version, k.Lease)
		}
		lines = append(lines, line)
	}
	leases, err := at.LeaseLeases(t.Context(), &pb.LeaseLeasesRequest{})
	require.NoError(t, err)
	for _, l := range leases.Leases {
		r, err := at.LeaseTimeToLive(t.Context(), &pb.LeaseTimeToLiveRequest{ID: l.ID, Keys: true})
		require.NoError(t, err)
		lines = append(lines, fmt.Sprintf("lease %d: %d s for %s", l.ID, r.GrantedTTL, r.Keys))
	}
	members, err := at.MemberList(t.Context(), &pb.MemberListRequest{})
	require.NoError(t, err)
	for _, m := range members.Members {
		lines = append(lines, fmt.Sprint("member ", m.ID, ": ", m.ClientURLs))
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n") + "\n"
}

// Each archive has a snapshot, and commands behind it. Those of etcd are of each kind. One of etcd2 has too
// little room, and must stay without effect.
func TestReleasedDirectory(t *testing.T) {
	for _, name := range []string{"etcd", "etcd2"} {
		t.Run(name, func(t *testing.T) {
			dir := released.Unpack(t, name)
			expected, err := os.ReadFile(filepath.Join(dir, "contents"))
			require.NoError(t, err)
			_, at := single(t, dir)
			require.Equal(t, string(expected), contents(t, at))
			_, err = at.Put(t.Context(), &pb.PutRequest{Key: []byte("more"), Lease: 10})
			require.NoError(t, err)
		})
	}
}
