//go:build long && linux

package footprint

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/harness/builds"
	"paxon/internal/harness/sweep"
	"paxon/internal/ports"
	"paxon/internal/tooling/child"
	"paxon/internal/tooling/launch"
	"paxon/internal/wait"
	"paxon/tob"
)

var (
	counts = flag.String("clients", "100", "the numbers of slow clients, with commas")
	cgroup = flag.String("cgroup", "", "a memory cgroup, below which each process gets a cap of 1 GiB")
)

const short, long = 256, 8_000_000

// Slow readers pause at different positions. Slow writers stop one byte before the end of a message.
// In CI, each kind of client has one cell.
func TestSlowClients(t *testing.T) {
	program, f := builds.Today(t, "./cmd/paxon"), manual(t)
	for turn, kind := range []string{"readers", "writers", "trickle"} {
		for i, cell := range []struct {
			scheme     string
			size, cost int
		}{{"http", short, f.plain}, {"http", long, f.plain}, {"https", short, f.secure}} {
			if !sweep.Takes(i+2*turn, 3) {
				continue
			}
			for text := range strings.SplitSeq(*counts, ",") {
				count, err := strconv.Atoi(text)
				require.NoError(t, err, "-clients")
				t.Run(fmt.Sprintf("%s/%s/%d/%d", kind, cell.scheme, cell.size, count), func(t *testing.T) {
					p, payload := start(t, program, cell.scheme == "https"), make([]byte, cell.size)
					p.trickles = kind == "trickle"
					request := p.writer(payload)
					if kind == "readers" {
						request = p.reader(payload)
					}
					slowest := p.beside(count, request, payload)
					// The log has one message at a time, in place of pendingBytes and ahead.
					peak, bound := p.peak(), 2*(f.base+4*cell.size+count*cell.cost+f.budgets)
					t.Logf("a peak of %d MiB, of at most %d; the healthy client has waited %v at most",
						peak/mib, bound/mib, slowest.Round(time.Millisecond))
					require.LessOrEqual(t, peak, bound)
				})
			}
		}
	}
}

// process is a cluster of one.
type process struct {
	t       *testing.T
	pid     int
	address string
	tls     *tls.Config // Nil without TLS.
	healthy *client.Client
	// trickles says that its slow clients go on by a little each second.
	trickles bool
}

func start(t *testing.T, program string, withTLS bool) *process {
	t.Helper()
	dir := t.TempDir()
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	config := launch.Config{Cluster: "c", Process: 1, API: addresses[0], AutoInit: true}
	config.Peers = map[int]string{1: addresses[1]}
	require.NoError(t, config.Write(dir))
	p, url := &process{t: t, address: addresses[0]}, "http://"+addresses[0]
	c := child.Command(t.Context(), dir, program, "node", "--config", launch.Path(dir, 1, ".yaml"))
	c.Env = append(os.Environ(), "GOGC=100", "GOMEMLIMIT=off")
	if withTLS {
		certs := child.Command(t.Context(), dir, program, "certs", "--cluster", "c", "1=127.0.0.1")
		out, err := certs.CombinedOutput()
		require.NoError(t, err, "%s", out)
		c.Env = append(c.Env, "PAXON_API_TLS_CERT=certs/p1.crt", "PAXON_API_TLS_KEY=certs/p1.key")
		ca, err := os.ReadFile(filepath.Join(dir, "certs", "ca.crt"))
		require.NoError(t, err)
		p.tls = &tls.Config{RootCAs: x509.NewCertPool(), ServerName: "127.0.0.1"}
		require.True(t, p.tls.RootCAs.AppendCertsFromPEM(ca))
		url = "https://" + p.address
	}
	enter := capped(t)
	require.NoError(t, c.Start())
	t.Cleanup(func() { _ = c.Wait() }) // The end of the test has killed it.
	p.pid = c.Process.Pid
	enter(p.pid)
	p.healthy, err = client.NewWith(url, client.Options{TLS: p.tls})
	require.NoError(t, err)
	t.Cleanup(p.healthy.Close)
	require.NoError(t, launch.Await(t.Context(), nil, func(ctx context.Context) bool {
		_, err := p.healthy.Broadcast(ctx, nil)
		return err == nil
	}))
	return p
}

// capped makes a cgroup of 1 GiB, if the flag asks for one.
func capped(t *testing.T) (enter func(pid int)) {
	t.Helper()
	if *cgroup == "" {
		return func(int) {}
	}
	const needs = "-cgroup needs root, and a cgroup whose children have the memory controller"
	dir, err := os.MkdirTemp(*cgroup, "paxon-") //nolint:usetesting // The folder is the cgroup.
	require.NoError(t, err, needs)
	t.Cleanup(func() { require.NoError(t, os.Remove(dir)) })
	limit := filepath.Join(dir, "memory.max")
	if _, err := os.Stat(limit); err != nil {
		limit = filepath.Join(dir, "memory.limit_in_bytes") // Version 1.
	}
	require.NoError(t, os.WriteFile(limit, []byte("1G"), 0), needs)
	return func(pid int) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "cgroup.procs"), fmt.Append(nil, pid), 0), needs)
	}
}

// peak returns the most resident memory so far, in bytes.
func (p *process) peak() int {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.pid))
	require.NoError(p.t, err)
	_, line, _ := strings.Cut(string(status), "VmHWM:")
	var n int
	_, err = fmt.Sscan(line, &n)
	require.NoError(p.t, err)
	return n * kib
}

// request gives the parts that the i-th slow client sends.
type request func(i int) [][]byte

// reader fills the history with some 100 MB.
func (p *process) reader(payload []byte) request {
	name, err := p.healthy.NewClient(p.t.Context())
	require.NoError(p.t, err)
	s, err := p.healthy.Stream(p.t.Context(), name)
	require.NoError(p.t, err)
	defer s.Close()
	count := 100_000_000 / len(payload)
	go func() {
		for i := range count {
			_ = s.Send(uint64(i+1), payload) // Receive has the same error.
		}
		_ = s.CloseSend()
	}()
	var positions []tob.Position
	for range count {
		a, err := s.Receive()
		require.NoError(p.t, err)
		positions = append(positions, a.Position)
	}
	return func(i int) [][]byte {
		from := positions[i*7919%(count*9/10)]
		return [][]byte{fmt.Appendf(nil, "GET /v1/deliveries?from=%v HTTP/1.1\r\nHost: p\r\n\r\n", from)}
	}
}

// writer takes both routes in turn.
func (p *process) writer(payload []byte) request {
	name, err := p.healthy.NewClient(p.t.Context())
	require.NoError(p.t, err)
	const head = "POST %s HTTP/1.1\r\nHost: p\r\nContent-Length: %d\r\n%s\r\n"
	fields := fmt.Sprintf("Content-Type: application/msgpack\r\nPaxon-Client: %v\r\n", name)
	message := binary.BigEndian.AppendUint32([]byte("\x92\x01\xc6"), uint32(len(payload)))
	heads := [][]byte{
		fmt.Appendf(nil, head, "/v1/broadcast?timeout=10m", len(payload), ""),
		slices.Concat(fmt.Appendf(nil, head, "/v1/stream", len(message)+len(payload), fields), message),
	}
	missing := map[bool]int{false: 1, true: short}[p.trickles]
	return func(i int) [][]byte { return [][]byte{heads[i%2], payload[missing:]} }
}

// beside connects the slow clients. The healthy one broadcasts a message and reads it again and again, until
// all slow ones have been there for some rounds. The result is its longest round.
func (p *process) beside(count int, r request, payload []byte) (slowest time.Duration) {
	ctx, cancel := context.WithCancel(p.t.Context())
	var slow sync.WaitGroup
	defer slow.Wait()
	defer cancel()
	p.round(payload)
	connected, together := make(chan error, 1), 0
	slow.Go(func() {
		var err error
		for i := 0; i < count && err == nil; i++ {
			err = p.connect(ctx, &slow, r(i))
		}
		if err == nil { // A round that is under way may end only when stalled clients are closed.
			together, err = p.connections()
		}
		connected <- err
	})
	most := 0
	for left := 3; left > 0; {
		if len(connected) > 0 {
			left--
		}
		open, err := p.connections()
		require.NoError(p.t, err)
		most = max(most, open)
		begun := time.Now()
		p.round(payload)
		slowest = max(slowest, time.Since(begun))
	}
	require.NoError(p.t, <-connected, "the test and the process each need a file descriptor for a client")
	require.Greater(p.t, max(most, together), count*3/4, "the slow clients were there together")
	return slowest
}

func (p *process) round(payload []byte) {
	ctx, cancel := context.WithTimeout(p.t.Context(), time.Minute)
	defer cancel()
	at, err := p.healthy.Broadcast(ctx, payload)
	require.NoError(p.t, err)
	read := 0
	for d, err := range p.healthy.Deliveries(ctx, at, false) {
		require.NoError(p.t, err)
		require.True(p.t, bytes.Equal(payload, d.Payload))
		read++
	}
	require.Equal(p.t, 1, read)
}

// connect starts a slow client. Small buffers keep the kernel from absorbing what it does not read.
func (p *process) connect(ctx context.Context, slow *sync.WaitGroup, parts [][]byte) error {
	dialer := net.Dialer{Control: func(_, _ string, raw syscall.RawConn) error {
		return raw.Control(func(fd uintptr) {
			_ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_RCVBUF, 4*kib)
			_ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_SNDBUF, 16*kib)
			_ = syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_MAXSEG, 1400)
		})
	}}
	conn, err := dialer.DialContext(ctx, "tcp", p.address)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() {
		_ = conn.(*net.TCPConn).SetLinger(0) // Unsent bytes must not outlast the test.
		_ = conn.Close()
	})
	var w io.Writer = conn
	if p.tls != nil {
		w = tls.Client(conn, p.tls)
	}
	_, err = w.Write(parts[0])
	slow.Go(func() { // It ends with the connection.
		for _, part := range parts[1:] {
			_, _ = w.Write(part)
		}
		for p.trickles && wait.For(ctx, time.Second) == nil {
			_, _ = w.Write([]byte("v"))
			_ = conn.SetReadDeadline(time.Now().Add(10 * time.Millisecond))
			_, _ = conn.Read(make([]byte, kib))
		}
	})
	return err
}

func (p *process) connections() (open int, err error) {
	transport := &http.Transport{TLSClientConfig: p.tls}
	defer transport.CloseIdleConnections()
	response, err := (&http.Client{Transport: transport}).Get(p.healthy.BaseURL() + "/metrics")
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, err
	}
	_, line, _ := strings.Cut(string(text), "\npaxon_api_connections{process=\"p1\"}")
	_, err = fmt.Sscan(line, &open)
	return open, err
}
