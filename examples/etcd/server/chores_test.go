package server

import (
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"golang.org/x/sync/errgroup"

	"paxon/examples/etcd/store"
	"paxon/node"
)

func (c *cluster) grant(at client, ttl int64) (id int64) {
	r, err := at.LeaseGrant(c.ctx, &pb.LeaseGrantRequest{TTL: ttl})
	require.NoError(c.t, err)
	return r.ID
}

func (c *cluster) exists(at client, key string) bool {
	r, err := at.Range(c.ctx, &pb.RangeRequest{Key: []byte(key)})
	require.NoError(c.t, err)
	return r.Count == 1
}

// renew renews leases on one stream, and returns their TTLs.
func (c *cluster) renew(at client, ids ...int64) map[int64]int64 {
	stream, err := at.LeaseKeepAlive(c.ctx)
	require.NoError(c.t, err)
	for _, id := range ids {
		require.NoError(c.t, stream.Send(&pb.LeaseKeepAliveRequest{ID: id}))
	}
	require.NoError(c.t, stream.CloseSend())
	ttls := map[int64]int64{}
	r, err := stream.Recv()
	for ; err == nil; r, err = stream.Recv() {
		ttls[r.ID] = r.TTL
	}
	require.ErrorIs(c.t, err, io.EOF)
	return ttls
}

func TestLeasesExpireAfterTheKillOfTheHolder(t *testing.T) {
	for _, variant := range []string{"fall+spring", "mencius", "fast"} {
		t.Run(variant, func(t *testing.T) {
			run(t, Config{Node: node.Config{Variant: variant}}, func(c *cluster) {
				t := c.t
				pass(3 * time.Second)
				s, err := c.servers[1].Replica().Status(c.ctx)
				require.NoError(t, err)
				at := c.at(s.Holder%3 + 1)
				dying, renewed := c.grant(at, 10), c.grant(at, 10)
				c.put(at, "dying", dying)
				c.put(at, "renewed", renewed)
				events := c.watch(c.ctx, at)
				c.Kill(s.Holder)
				pass(9 * time.Second)
				require.True(t, c.exists(at, "dying"))
				require.Equal(t, map[int64]int64{renewed: 10}, c.renew(at, renewed))
				pass(2 * time.Second)
				require.False(t, c.exists(at, "dying"))
				require.True(t, c.exists(at, "renewed"))
				require.Equal(t, map[int64]int64{renewed: 10, dying: 0}, c.renew(at, renewed, dying))
				r, err := events.Recv()
				require.NoError(t, err)
				require.Equal(t, mvccpb.Event_DELETE, r.Events[0].Type)
				require.Equal(t, "dying", string(r.Events[0].Kv.Key))
			})
		})
	}
}

func TestClientsCanRenewAfterAnOutage(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		t := c.t
		at := c.at(1)
		saved, left := c.grant(at, 5), c.grant(at, 5)
		c.put(at, "saved", saved)
		c.put(at, "left", left)
		c.Stop()
		pass(time.Minute)
		c.Start()
		at = c.at(1)
		require.True(t, c.exists(at, "left"))
		pass(graceTime * 3 / 4)
		require.Equal(t, map[int64]int64{saved: 5}, c.renew(at, saved))
		pass(4 * time.Second)
		require.True(t, c.exists(at, "saved"))
		require.False(t, c.exists(at, "left"))
	})
}

func TestAllReplicasFreeWhatKeepRevisionsCompacts(t *testing.T) {
	run(t, Config{KeepRevisions: 2}, func(c *cluster) {
		t := c.t
		at, many := c.at(1), &pb.TxnRequest{}
		for i := range txnOperations {
			put := &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: fmt.Append(nil, i)}}
			many.Success = append(many.Success, &pb.RequestOp{Request: put})
		}
		pass(time.Second)
		var all errgroup.Group
		for range 80 { // One compaction has more than one command can sweep.
			all.Go(func() error {
				_, err := at.Txn(c.ctx, many)
				return err
			})
		}
		require.NoError(t, all.Wait())
		full := c.servers[1].size()
		pass(3 * time.Second)
		for _, p := range c.Processes() {
			_, err := c.servers[p].Replica().View(func(s *store.Store) {
				require.EqualValues(t, 79, s.Compacted())
				require.Equal(t, full/80*3, s.Size())
			})
			require.NoError(t, err)
		}
	})
}

const year = 365 * 24 * time.Hour

func TestTheWrongClockOfTheHolderChangesNoLease(t *testing.T) {
	for _, wrong := range []time.Duration{year, -year} {
		run(t, Config{}, func(c *cluster) {
			pass(3 * time.Second)
			s, err := c.servers[1].Replica().Status(c.ctx)
			require.NoError(c.t, err)
			at := c.at(s.Holder)
			long := c.grant(at, 3600)
			c.put(at, "long", long)
			c.ahead[s.Holder].Store(int64(wrong))
			c.put(at, "short", c.grant(at, 5))
			pass(4 * time.Second)
			require.True(c.t, c.exists(at, "short"))
			pass(2 * time.Second)
			require.False(c.t, c.exists(at, "short"))
			left, err := at.LeaseTimeToLive(c.ctx, &pb.LeaseTimeToLiveRequest{ID: long})
			require.NoError(c.t, err)
			require.EqualValues(c.t, 3593, left.TTL, "virtual time")
		})
	}
}

func TestLeasesEndAgainAfterARewind(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		at := c.at(1)
		for _, by := range []time.Duration{year, 0} {
			for i := range c.ahead {
				c.ahead[i].Store(int64(by))
			}
			c.put(at, by.String(), c.grant(at, 30))
			pass(10 * time.Second)
		}
		pass(time.Minute)
		require.True(c.t, c.exists(at, "0s"), "the time stands still")
		_, err := c.servers[2].Replica().RewindTime(c.ctx)
		require.NoError(c.t, err)
		pass(29 * time.Second)
		require.True(c.t, c.exists(at, "0s"))
		pass(2 * time.Second)
		require.False(c.t, c.exists(at, "0s") || c.exists(at, year.String()))
	})
}
