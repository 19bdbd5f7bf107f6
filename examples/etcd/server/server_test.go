package server

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"paxon/node/secure"
)

func TestAnIsolatedProcessAnswersOnlySerializableReads(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		t := c.t
		one, three := c.at(1), c.at(3)
		c.put(three, "a", 0)
		led := metadata.AppendToOutgoingContext(c.ctx,
			rpctypes.MetadataRequireLeaderKey, rpctypes.MetadataHasLeader)
		patient, impatient := c.watch(c.ctx, three), c.watch(led, three)
		c.Isolate(3)
		pass(2 * time.Second)
		c.put(one, "a", 0)

		_, err := three.Range(c.ctx, &pb.RangeRequest{Key: []byte("a")})
		require.ErrorIs(t, err, rpctypes.ErrGRPCTimeout)
		_, err = three.Txn(c.ctx, &pb.TxnRequest{Compare: []*pb.Compare{{Key: []byte("a")}}})
		require.ErrorIs(t, err, rpctypes.ErrGRPCTimeout)
		stale, err := three.Range(c.ctx, &pb.RangeRequest{Key: []byte("a"), Serializable: true})
		require.NoError(t, err)
		require.EqualValues(t, 1, stale.Kvs[0].Version)
		_, err = three.Put(led, &pb.PutRequest{Key: []byte("a")})
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
		_, err = impatient.Recv()
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
		s, err := three.Status(c.ctx, &pb.StatusRequest{})
		require.NoError(t, err)
		require.Equal(t, []string{"etcdserver: no leader"}, s.Errors)

		c.heal()
		missed, err := patient.Recv()
		require.NoError(t, err)
		require.EqualValues(t, 2, missed.Events[0].Kv.Version)
		require.EqualValues(t, 3, missed.Header.MemberId)
		c.Stop(3)
		_, err = patient.Recv()
		require.ErrorIs(t, err, rpctypes.ErrGRPCStopped)
	})
}

func TestAWatchGoesOnAcrossAFetchedImage(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		t := c.t
		three := c.at(3)
		next := c.put(three, "first", 0) + 1
		events := c.watch(c.ctx, three)
		restart := func() { // Otherwise the connections and links would keep packets for p3.
			c.Stop(1, 2)
			c.Start(1, 2)
		}
		c.Isolate(3)
		restart()
		one := c.at(1)
		var last int64
		for i := range 20 {
			last = c.put(one, fmt.Sprint(i), 0)
		}
		for _, s := range []*Server{c.servers[1], c.servers[2]} {
			_, err := s.Replica().Truncate(c.ctx)
			require.NoError(t, err)
		}
		restart()
		c.heal()
		for next <= last {
			r, err := events.Recv()
			require.NoError(t, err)
			for _, e := range r.Events {
				require.Equal(t, next, e.Kv.ModRevision)
				next++
			}
		}
		s, err := c.servers[3].Replica().Status(c.ctx)
		require.NoError(t, err)
		require.Positive(t, s.Fetched)
	})
}

func TestTheQuotaHoldsUntilACompaction(t *testing.T) {
	run(t, Config{QuotaBytes: 1 << 20}, func(c *cluster) {
		t := c.t
		at, large := c.at(1), &pb.PutRequest{Key: []byte("large"), Value: make([]byte, 1<<20)}
		_, err := at.Put(c.ctx, large)
		require.NoError(t, err)
		_, err = at.Put(c.ctx, large)
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoSpace)
		_, err = at.Txn(c.ctx, &pb.TxnRequest{
			Failure: []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: large}}},
		})
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoSpace)
		_, err = at.LeaseGrant(c.ctx, &pb.LeaseGrantRequest{})
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoSpace)
		alarms, err := at.Alarm(c.ctx, &pb.AlarmRequest{})
		require.NoError(t, err)
		require.Equal(t, pb.AlarmType_NOSPACE, alarms.Alarms[0].Alarm)

		deleted, err := at.DeleteRange(c.ctx, &pb.DeleteRangeRequest{Key: large.Key})
		require.NoError(t, err)
		_, err = at.Compact(c.ctx, &pb.CompactionRequest{Revision: deleted.Header.Revision, Physical: true})
		require.NoError(t, err)
		c.put(at, "small", 0)
	})
}

func TestOtherCallsAreUnimplemented(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		t := c.t
		at := c.at(1)
		_, add := at.MemberAdd(c.ctx, &pb.MemberAddRequest{})
		_, defragment := at.Defragment(c.ctx, &pb.DefragmentRequest{})
		_, disarm := at.Alarm(c.ctx, &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE})
		for _, err := range []error{add, defragment, disarm} {
			require.Equal(t, codes.Unimplemented, status.Code(err))
		}
	})
}

func TestTLS(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		t := c.t
		dir, until := t.TempDir(), time.Now().Add(time.Hour)
		files := func(name string, issued secure.Issued) secure.Files {
			f := secure.Files{Cert: filepath.Join(dir, name), Key: filepath.Join(dir, name)}
			require.NoError(t, os.WriteFile(f.Cert, append(issued.Cert, issued.Key...), 0o600))
			f.CA = filepath.Join(dir, "ca")
			return f
		}
		authority, ca, err := secure.NewAuthority("test", until)
		require.NoError(t, err)
		own, err := authority.Process("test", 1, []string{"localhost"}, until)
		require.NoError(t, err)
		user, err := authority.Client("user", until)
		require.NoError(t, err)
		anonymous := secure.Files{CA: files("ca", secure.Issued{Cert: ca.Cert}).CA}
		c.config.TLS = files("server", own)
		c.Stop(1)
		c.Start(1)
		with := func(f secure.Files) client {
			config, err := f.Client("localhost", nil)
			require.NoError(t, err)
			return c.dial(1, credentials.NewTLS(config))
		}
		c.put(with(files("user", user)), "a", 0)
		for _, refused := range []client{c.at(1), with(anonymous)} {
			_, err := refused.Range(c.ctx, &pb.RangeRequest{Key: []byte("a")})
			require.Equal(t, codes.Unavailable, status.Code(err))
		}
	})
}

func TestMemberListHasTheURLsForClients(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		t := c.t
		pass(2 * time.Second)
		list, err := c.at(2).MemberList(c.ctx, &pb.MemberListRequest{Linearizable: true})
		require.NoError(t, err)
		var got []string
		for _, m := range list.Members {
			got = append(got, fmt.Sprint(m.ID, " ", m.Name, m.ClientURLs, m.IsLearner))
		}
		require.Equal(t, []string{
			"1 p1[http://p1:2379] false", "2 p2[http://p2:2379] false", "3 p3[http://p3:2379] false",
		}, got)
		s, err := c.at(2).Status(c.ctx, &pb.StatusRequest{})
		require.NoError(t, err)
		require.Equal(t, list.Header.ClusterId, s.Header.ClusterId)
		require.EqualValues(t, 2, s.Header.MemberId)
		require.Equal(t, "3.7.5", s.Version)
		require.False(t, s.IsLearner)
	})
}

// Kubernetes requires a leader for each watch, and takes a refusal for an error.
func TestAChangeOfTheLeaderRefusesNoClient(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		c.put(c.at(1), "a", 0)
		leader := c.Node(1).Leader()
		follower := leader%3 + 1
		at := c.at(follower)
		c.put(at, "a", 0)
		c.Isolate(leader)
		for c.Node(follower).Leader() == leader {
			pass(100 * time.Microsecond)
		}
		require.Zero(c.t, c.Node(follower).Leader())
		c.watch(metadata.AppendToOutgoingContext(c.ctx,
			rpctypes.MetadataRequireLeaderKey, rpctypes.MetadataHasLeader), at)
	})
}
