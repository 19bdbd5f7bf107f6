package server

// The script node/released/write compiles this file in a clone of a release. It writes into $INTO.

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

func TestWriteEtcd(t *testing.T) {
	ctx, dir := t.Context(), os.Getenv("INTO")
	must := func(_ any, err error) { require.NoError(t, err) }
	s, at := single(t, dir)
	for _, id := range []int64{10, 20} { // Before the snapshot, and behind it.
		put := func(key string, lease int64) *pb.PutRequest {
			return &pb.PutRequest{Key: fmt.Append(nil, key, id), Value: fmt.Append(nil, lease), Lease: lease}
		}
		for i, ttl := range []int64{9e9, 9e9, 2} {
			must(at.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: id + int64(i), TTL: ttl}))
			must(at.Put(ctx, put([]string{"kept", "revoked", "expired"}[i], id+int64(i))))
		}
		must(at.Put(ctx, put("deleted", 0)))
		must(at.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: put("deleted", 0).Key}))
		must(at.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: id + 1}))
		must(at.Txn(ctx, &pb.TxnRequest{Success: []*pb.RequestOp{
			{Request: &pb.RequestOp_RequestPut{RequestPut: put("kept", id)}},
		}}))
		must(at.Compact(ctx, &pb.CompactionRequest{Revision: 2 + id/10}))
		renewals, err := at.LeaseKeepAlive(ctx)
		require.NoError(t, err)
		require.NoError(t, renewals.Send(&pb.LeaseKeepAliveRequest{ID: id}))
		must(renewals.Recv())
		require.Eventually(t, func() bool {
			r, err := at.Range(ctx, &pb.RangeRequest{Key: put("expired", 0).Key})
			return err == nil && r.Count == 0
		}, time.Minute, 100*time.Millisecond)
		if id == 10 {
			must(s.Replica().Truncate(ctx))
		}
	}
	t.Log(contents(t, at))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "contents"), []byte(contents(t, at)), 0o600))
}

func TestWriteEtcd2(t *testing.T) {
	ctx, dir := t.Context(), os.Getenv("INTO")
	must := func(_ any, err error) { require.NoError(t, err) }
	s, at := single(t, dir)
	require.Eventually(t, s.limited.Load, time.Minute, 10*time.Millisecond)
	must(at.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: 10, TTL: 9e9}))
	must(at.Put(ctx, &pb.PutRequest{Key: []byte("key"), Value: fmt.Appendf(nil, "%*s", 2*firstRoom, "long")}))
	must(s.Replica().Truncate(ctx))
	// The first command of this call has too little room, so only the second one makes a revision.
	must(at.Put(ctx, &pb.PutRequest{Key: []byte("key"), Value: []byte("short"), PrevKv: true}))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "contents"), []byte(contents(t, at)), 0o600))
}
