package server

import (
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// thin is a connection with so many bytes a second in each direction.
type thin struct {
	net.Conn
	rate time.Duration
}

func (t thin) Read(b []byte) (int, error) {
	n, err := t.Conn.Read(b[:min(len(b), 4<<10)])
	pass(time.Duration(n) * time.Second / t.rate)
	return n, err
}

func (t thin) Write(b []byte) (int, error) {
	pass(time.Duration(len(b)) * time.Second / t.rate)
	return t.Conn.Write(b)
}

func (c *cluster) thin(rate time.Duration) pb.KVClient {
	return pb.NewKVClient(c.through(func(conn net.Conn) net.Conn { return thin{conn, rate} }))
}

// list begins a range of all keys.
func (c *cluster) list(at pb.KVClient) <-chan error {
	done := make(chan error, 1)
	go func() {
		_, err := at.Range(c.ctx, filledKeys())
		done <- err
	}()
	pass(time.Second / 2)
	return done
}

func TestASlowListAndThePutsOfOthersAllSucceed(t *testing.T) {
	run(t, Config{ClientBytes: 1 << 20}, func(c *cluster) {
		at, slow := c.at(1), c.thin(10_000)
		c.fill(at)
		c.watch(c.ctx, at)
		listed := c.list(slow)
		_, err := at.Put(c.ctx, &pb.PutRequest{Key: []byte("x"), Value: make([]byte, 30_000)})
		require.NoError(c.t, err)
		require.NoError(c.t, <-listed)
		_, err = slow.Put(c.ctx, &pb.PutRequest{Key: []byte("x"), Value: make([]byte, 400_000)})
		require.NoError(c.t, err)
		require.Zero(c.t, c.servers[1].SlowClients())
	})
}

func TestASteadyListKeepsTheRoomThatAnotherLacks(t *testing.T) {
	run(t, Config{ClientBytes: 1 << 20}, func(c *cluster) {
		c.fill(c.at(1))
		for closed, rate := range []time.Duration{100_000, 40_000} {
			first := c.list(c.thin(rate))
			require.NoError(c.t, <-c.list(c.at(1)))
			require.Equal(c.t, closed > 0, <-first != nil)
			require.EqualValues(c.t, closed, c.servers[1].SlowClients())
		}
	})
}

// No pool counts the long values of a response.
func TestUnreadValuesStayWithinTheRoom(t *testing.T) {
	run(t, Config{ClientBytes: 1 << 20}, func(c *cluster) {
		_, err := c.at(1).Put(c.ctx, &pb.PutRequest{Key: []byte("k"), Value: make([]byte, 900_000)})
		require.NoError(c.t, err)
		for _, closed := range []int{0, 0, 1} {
			c.list(pb.NewKVClient(c.stalled(5000, 1<<30)))
			pass(11 * time.Second)
			require.EqualValues(c.t, closed, c.servers[1].SlowClients())
		}
	})
}

func TestARequestAtTheLimitIsServed(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		for size, want := range map[int]error{
			requestBytes - 16: nil, requestBytes: rpctypes.ErrGRPCRequestTooLarge,
		} {
			_, err := c.at(1).Put(c.ctx, &pb.PutRequest{Key: []byte("k"), Value: make([]byte, size)})
			require.ErrorIs(c.t, err, want)
		}
	})
}
