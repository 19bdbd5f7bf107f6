package host_test

import (
	"bufio"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/redcon"

	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/node/secure"
	"paxon/process"
)

// BenchmarkEngines is for profiles. It has three processes and 64 clients in one program. An operation is one
// command with values of 100 bytes, on random keys out of 100,000.
func BenchmarkEngines(b *testing.B) {
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine} {
		b.Run(engine, func(b *testing.B) {
			address := openThree(b, engine, engine != host.OrderedEngine, secure.Files{})
			b.Run("SET", func(b *testing.B) { load(b, address, "SET", 1) })
			b.Run("MSET", func(b *testing.B) { load(b, address, "MSET", 10) })
			b.Run("GET", func(b *testing.B) { load(b, address, "GET", 1) })
		})
	}
}

// openThree starts a cluster, and returns the address for clients of its first process.
func openThree(b *testing.B, engine string, split bool, redisTLS secure.Files) (address string) {
	b.Helper()
	links, err := ports.Free(3)
	require.NoError(b, err)
	for id := process.ID(3); id > 0; id-- {
		p, err := host.Open(host.Config{
			Cluster: "test", Process: id, Peers: map[process.ID]string{1: links[0], 2: links[1], 3: links[2]},
			Dir: b.TempDir(), Redis: "127.0.0.1:0", Engine: engine, Log: "error", CommandTimeout: patience,
			SplitCommands: split, RedisTLS: redisTLS, AutoInit: true,
		})
		require.NoError(b, err)
		b.Cleanup(func() { require.NoError(b, p.Close()) })
		address = p.Clients().String()
	}
	return address
}

func load(b *testing.B, address, name string, keys int) {
	b.Helper()
	b.ReportAllocs()
	words, value := 2, []byte(strings.Repeat("x", 100))
	if name == "GET" {
		words = 1
	}
	var sent atomic.Int64
	var clients sync.WaitGroup
	for range 64 {
		conn, err := net.Dial("tcp", address)
		require.NoError(b, err)
		clients.Go(func() {
			defer conn.Close()
			in, request := bufio.NewReader(conn), []byte(nil)
			for sent.Add(1) <= int64(b.N) {
				request = redcon.AppendBulkString(redcon.AppendArray(request[:0], 1+keys*words), name)
				for range keys {
					request = append(request, "$10\r\nkey:"...)
					request = strconv.AppendInt(request, 100_000+rand.Int64N(100_000), 10)
					if request = append(request, "\r\n"...); words == 2 {
						request = redcon.AppendBulk(request, value)
					}
				}
				if err := exchange(conn, in, request); err != nil {
					assert.NoError(b, err)
					return
				}
			}
		})
	}
	clients.Wait()
}

// exchange sends a request, and skips its answer.
func exchange(conn net.Conn, in *bufio.Reader, request []byte) error {
	if _, err := conn.Write(request); err != nil {
		return err
	}
	line, err := in.ReadSlice('\n')
	switch {
	case err != nil:
	case line[0] == '-':
		err = fmt.Errorf("the answer is %q", line)
	case line[0] == '$' && line[1] != '-':
		_, err = in.ReadSlice('\n')
	}
	return err
}
