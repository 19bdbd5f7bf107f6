//go:build long && linux

package program

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"

	"paxon/seasons/catalog"
)

var (
	slowCounts = flag.String("slow", "100", "the numbers of slow clients, with commas")
	slowTime   = flag.Duration("for", 2*time.Second, "how long the slow clients go on")
	cgroups    = flag.String("cgroup", "", "a memory cgroup, below which each process gets one with 1 GiB")
)

// These are the terms of the formula in docs/operations.md.
const clientBytes, connectionBytes = 256 << 20, 128 << 10

// slowCall returns the first bytes of a connection. It has so many calls, which send a request so many times.
// The last bytes of a long request never come.
func slowCall(t *testing.T, method string, calls, times int, request proto.Message) [][]byte {
	t.Helper()
	encoded, err := proto.Marshal(request)
	require.NoError(t, err)
	body := append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(encoded))), encoded...)
	body = bytes.Repeat(body[:min(len(body), 1_000_000)], times)
	var wire, block bytes.Buffer
	for _, h := range [][2]string{
		{":method", "POST"},
		{":scheme", "http"},
		{":path", method},
		{":authority", "etcd"},
		{"content-type", "application/grpc"},
	} {
		require.NoError(t, hpack.NewEncoder(&block).WriteField(hpack.HeaderField{Name: h[0], Value: h[1]}))
	}
	wire.WriteString(http2.ClientPreface)
	w := http2.NewFramer(&wire, nil)
	require.NoError(t, w.WriteSettings(http2.Setting{ID: http2.SettingInitialWindowSize, Val: 1 << 30}))
	require.NoError(t, w.WriteWindowUpdate(0, 1<<30))
	data := func(stream uint32, b []byte) {
		for part := range slices.Chunk(b, 16<<10) {
			require.NoError(t, w.WriteData(stream, false, part))
		}
	}
	window := min(len(body), 1<<16-1)
	for stream := uint32(1); stream < 2*uint32(calls); stream += 2 {
		require.NoError(t, w.WriteHeaders(http2.HeadersFrameParam{
			StreamID: stream, BlockFragment: block.Bytes(), EndHeaders: true,
		}))
		data(stream, body[:window])
	}
	first := wire.Len()
	data(1, body[window:]) // The server has widened the window by then, if it has room.
	return [][]byte{wire.Bytes()[:first], wire.Bytes()[first:]}
}

// stall sends the parts of a call, and reads nothing. It returns when the server has closed the connection.
// It cannot see a refusal, so it gives up after 5 s.
func stall(ctx context.Context, address string, parts [][]byte) (connected bool) {
	small := func(_, _ string, raw syscall.RawConn) error { // They spare the kernel's memory of the test.
		return raw.Control(func(fd uintptr) {
			_ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_RCVBUF, 4<<10)
			_ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_SNDBUF, 64<<10)
		})
	}
	conn, err := (&net.Dialer{Control: small}).DialContext(ctx, "tcp", address)
	if err != nil {
		return false
	}
	defer conn.Close()
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	const probe = "\x00\x00\x04\x08\x00\x00\x00\x00\x00\x00\x00\x00\x01" // A WINDOW_UPDATE.
	for ticks := time.Tick(time.Second / 2); err == nil; <-ticks {
		if parts = append(slices.Clip(parts), []byte(probe)); ctx.Err() == nil {
			_, err = conn.Write(parts[0])
		}
		parts, err = parts[1:], cmp.Or(err, ctx.Err())
	}
	return true
}

// capped starts a cluster of one process. Peak returns its most resident memory.
func capped(t *testing.T) (address string, peak func() int) {
	t.Helper()
	c := local(t)
	c.processes, c.variant = 1, catalog.Default
	file := c.path(1, ".yaml")
	require.NoError(t, os.WriteFile(file, []byte(c.configuration(1)+trial), 0o600))
	process := exec.Command(os.Args[0], "--config", file)
	process.Env = append(os.Environ(), "GOGC=100", "GOMEMLIMIT=off") // Those of the test must not count.
	process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	var group string
	if *cgroups != "" {
		group = filepath.Join(*cgroups, fmt.Sprint("paxon-etcd-", os.Getpid()))
		require.NoError(t, os.Mkdir(group, 0o700), "-cgroup needs the right to make cgroups")
		t.Cleanup(func() { require.NoError(t, os.Remove(group)) })
	}
	require.NoError(t, process.Start())
	t.Cleanup(func() { _, _ = process.Process.Kill(), process.Wait() })
	if pid := process.Process.Pid; group != "" {
		set := func(name string, n int) error {
			return os.WriteFile(filepath.Join(group, name), fmt.Append(nil, n), 0)
		}
		if set("memory.max", 1<<30) != nil {
			require.NoError(t, set("memory.limit_in_bytes", 1<<30), "-cgroup needs the controller memory")
		}
		require.NoError(t, set("cgroup.procs", pid))
	}
	return c.address(1, 0), func() (kiB int) {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", process.Process.Pid))
		require.NoError(t, err)
		_, line, _ := strings.Cut(string(status), "VmHWM:")
		_, err = fmt.Sscan(line, &kiB)
		require.NoError(t, err, "the process has ended")
		return kiB << 10
	}
}

// healthy puts, reads and watches a value until ctx ends. It returns its rounds, and the longest of them.
func healthy(ctx context.Context, t *testing.T, conn *grpc.ClientConn) (rounds int, longest time.Duration) {
	t.Helper()
	at, key := pb.NewKVClient(conn), []byte("watched")
	events, err := pb.NewWatchClient(conn).Watch(t.Context())
	require.NoError(t, err)
	require.NoError(t, events.Send(watchOf(&pb.WatchCreateRequest{Key: key})))
	_, err = events.Recv()
	require.NoError(t, err)
	for ticks := time.Tick(50 * time.Millisecond); ctx.Err() == nil; <-ticks {
		began := time.Now()
		put, err := at.Put(t.Context(), &pb.PutRequest{Key: key, Value: make([]byte, 10_000)})
		require.NoError(t, err)
		got, err := at.Range(t.Context(), &pb.RangeRequest{Key: key})
		require.NoError(t, err)
		event, err := events.Recv()
		require.NoError(t, err)
		require.Equal(t, put.Header.Revision, got.Kvs[0].ModRevision)
		require.Equal(t, put.Header.Revision, event.Events[0].Kv.ModRevision)
		rounds, longest = rounds+1, max(longest, time.Since(began))
	}
	return rounds, longest
}

func watchOf(r *pb.WatchCreateRequest) *pb.WatchRequest {
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: r}}
}

// The slow clients connect again and again. The test logs the figures of examples/etcd/README.md.
func TestMemoryWithSlowClients(t *testing.T) {
	list := &pb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l")}
	put := &pb.PutRequest{Key: []byte("slow"), Value: make([]byte, 1<<20)}
	txn := &pb.TxnRequest{Success: []*pb.RequestOp{
		{Request: &pb.RequestOp_RequestRange{RequestRange: list}},
		{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: put.Key}}},
	}}
	renewal := &pb.LeaseKeepAliveRequest{ID: 1}
	past := watchOf(&pb.WatchCreateRequest{RangeEnd: []byte{0}, StartRevision: 1})
	for _, kind := range []struct {
		name  string
		parts [][]byte
	}{
		{"puts", slowCall(t, pb.KV_Put_FullMethodName, 1, 1, put)},
		{"streams", slowCall(t, pb.KV_Put_FullMethodName, 10, 1, put)},
		{"ranges", slowCall(t, pb.KV_Range_FullMethodName, 1, 1, list)},
		{"transactions", slowCall(t, pb.KV_Txn_FullMethodName, 1, 1, txn)},
		{"watches", slowCall(t, pb.Watch_Watch_FullMethodName, 1, 3, past)},
		{"renewals", slowCall(t, pb.Lease_LeaseKeepAlive_FullMethodName, 1, 5000, renewal)},
	} {
		for text := range strings.SplitSeq(*slowCounts, ",") {
			n, err := strconv.Atoi(text)
			require.NoError(t, err, "-slow")
			t.Run(kind.name+"/"+text, func(t *testing.T) { beside(t, n, kind.parts) })
		}
	}
}

func beside(t *testing.T, slow int, parts [][]byte) {
	t.Helper()
	address, peak := capped(t)
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.WaitForReady(true)),
		grpc.WithConnectParams(grpc.ConnectParams{MinConnectTimeout: time.Minute}))
	require.NoError(t, err)
	defer conn.Close()
	defer time.AfterFunc(*slowTime+2*time.Minute, func() { conn.Close() }).Stop()
	for i := range 8 { // The keys take 1 MB, and each response copies them.
		txn := &pb.TxnRequest{}
		for k := range 128 {
			put := &pb.PutRequest{Key: fmt.Append(nil, "k", i, "/", k), Value: make([]byte, 1000)}
			op := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
			txn.Success = append(txn.Success, op)
		}
		_, err := pb.NewKVClient(conn).Txn(t.Context(), txn)
		require.NoError(t, err)
	}
	before := peak()
	ctx, cancel := context.WithCancel(t.Context())
	var clients, connected sync.WaitGroup
	var connections atomic.Int64
	defer clients.Wait()
	defer cancel()
	connected.Add(slow)
	for range slow {
		clients.Go(func() {
			for connected.Done(); stall(ctx, address, parts); {
				connections.Add(1)
			}
		})
	}
	go func() {
		connected.Wait()
		time.AfterFunc(*slowTime, cancel)
	}()
	rounds, longest := healthy(ctx, t, conn)
	most, bound := peak(), before+2*(clientBytes+slow*connectionBytes)
	clients.Wait()
	t.Logf("%d MiB, from %d, of at most %d; %d connections; %d healthy rounds, the longest of %v",
		most>>20, before>>20, bound>>20, connections.Load(), rounds, longest.Round(time.Millisecond))
	require.GreaterOrEqual(t, connections.Load(), int64(slow))
	require.LessOrEqual(t, most, bound)
}
