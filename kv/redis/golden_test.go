package redis_test

import (
	"bufio"
	"bytes"
	"context"
	"flag"
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

var rewrite = flag.String("rewrite", "", "record the answers in testdata from the redis-server at this "+
	"address, whose data is lost")

// TestAsRedis compares answers with those of redis-server, byte for byte: KR2. They are in
// testdata/redis.txt:
//
//   - A line with > is a command, in the quoting of redis-cli. One connection sends all commands, in order.
//   - A line with < has bytes, in the quoting of Go, that are sent on a connection of their own.
//   - The lines after it are the answer, with line ends printed as \r\n. The parts of an answer to KEYS are
//     sorted.
//   - A line with # is a comment.
func TestAsRedis(t *testing.T) { asRedis(t, "testdata/redis.txt") }

// TestAsRedis3 compares answers in RESP3. The connection has sent HELLO 3.
func TestAsRedis3(t *testing.T) { asRedis(t, "testdata/resp3.txt", "HELLO 3") }

// TestTypesAsRedis compares answers about hashes and sorted sets.
func TestTypesAsRedis(t *testing.T) { asRedis(t, "testdata/types.txt") }

// TestTypesAsRedis3 compares the answers to the same commands in RESP3.
func TestTypesAsRedis3(t *testing.T) { asRedis(t, "testdata/types3.txt", "HELLO 3") }

// TestEdgesAsRedis compares answers to unusual indexes, options, numbers and lifetimes.
func TestEdgesAsRedis(t *testing.T) { asRedis(t, "testdata/edges.txt") }

// TestAtomicAsRedis compares answers about several keys, which need a kv.Transactor.
func TestAtomicAsRedis(t *testing.T) { asRedis(t, atomicFile) }

const atomicFile = "testdata/atomic.txt"

// recorded returns the text of a file. With -rewrite it records the answers instead, and the test is done.
func recorded(t *testing.T, file string, begin ...string) (text string, done bool) {
	t.Helper()
	b, err := os.ReadFile(file)
	require.NoError(t, err)
	if *rewrite != "" {
		now := compare(t, string(b), *rewrite, false, begin...)
		require.NoError(t, os.WriteFile(file, []byte(now), 0o600))
	}
	return string(b), *rewrite != ""
}

func asRedis(t *testing.T, file string, begin ...string) {
	t.Helper()
	text, done := recorded(t, file, begin...)
	if done {
		return
	}
	for name, engine := range map[string]kv.Engine{
		"memory": kvtest.NewMemory(), "retries": &retries{Memory: kvtest.NewMemory()},
		"pipeline": newShuffled(), "transactor": retriesAll{kvtest.NewTransactional()},
		"ordered pipeline": openOrdered(t, 1)[0],
	} {
		if _, atomic := engine.(kv.Transactor); !atomic && file == atomicFile {
			continue
		}
		t.Run(name, func(t *testing.T) {
			server := start(t, func(c *redis.Config) { c.Engine, c.Timeout = engine, patience })
			compare(t, text, server.Addr().String(), strings.HasSuffix(name, "pipeline"), begin...)
		})
	}
}

// retriesAll is retries for a kv.Transactor.
type retriesAll struct{ kvtest.Transactional }

func (r retriesAll) BeginAll(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	for _, step := range steps {
		for _, item := range staleItems() {
			if step.Change != nil {
				step.Change(slices.Repeat([]kv.Item{item}, len(step.Keys)))
			}
		}
	}
	return r.Transactional.BeginAll(ctx, steps)
}

func staleItems() []kv.Item {
	return []kv.Item{
		{},
		{Version: 1 << 40},
		{Exists: true, Version: 1 << 40, Value: []byte("no value")},
		{Exists: true, Version: 1 << 40, Value: kv.Value{Data: []byte("7")}.Encode()},
		{Exists: true, Version: 1, Value: kv.Value{TTL: time.Second, Data: []byte("x")}.Encode()},
	}
}

// retries is an engine that first calls each function with items that do not count. Real engines do so when
// changes conflict.
type retries struct{ *kvtest.Memory }

func (r *retries) Change(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (kv.Item, any, error) {
	for _, item := range staleItems() {
		f(item)
	}
	return r.Memory.Change(ctx, key, f)
}

// Begin begins when it ends.
func (r *retries) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	return kvtest.Late(ctx, r, key, f)
}

// compare sends the commands of text, compares the answers, and returns text with the new answers. If
// pipeline is set, it sends all commands of the one connection before it reads an answer. The answers to
// begin do not matter.
func compare(t *testing.T, text, address string, pipeline bool, begin ...string) string {
	t.Helper()
	conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", address)
	require.NoError(t, err)
	defer conn.Close()
	in := bufio.NewReader(conn)
	ask := func(line string) string {
		if !pipeline {
			_, err := conn.Write(request(t, line))
			require.NoError(t, err)
		}
		answer := parts(t, in)
		if strings.HasPrefix(strings.ToUpper(line), "KEYS ") {
			slices.Sort(answer[1:])
		}
		var b strings.Builder
		for _, part := range answer {
			quoted := strconv.Quote(part)
			b.WriteString(quoted[1:len(quoted)-1] + "\n")
		}
		return b.String()
	}
	if pipeline {
		var all []byte
		for _, asked := range slices.Concat(begin, []string{"FLUSHALL", "CLIENT SETNAME golden"}) {
			all = append(all, request(t, asked)...)
		}
		for line := range strings.Lines(text) {
			if asked, is := strings.CutPrefix(strings.TrimSuffix(line, "\n"), "> "); is {
				all = append(all, request(t, asked)...)
			}
		}
		_, err := conn.Write(all)
		require.NoError(t, err)
	}
	for _, asked := range begin {
		ask(asked)
	}
	require.Equal(t, "+OK\n", ask("FLUSHALL"))
	require.Equal(t, "+OK\n", ask("CLIENT SETNAME golden"))

	var now bytes.Buffer
	var question, want string
	answer := func() {
		kind, rest, _ := strings.Cut(question, " ")
		var got string
		switch kind {
		case ">":
			got = ask(rest)
		case "<":
			got = send(t, address, rest)
		}
		now.WriteString(got)
		if *rewrite == "" {
			assert.Equal(t, want, got, question)
		}
	}
	for line := range strings.Lines(text) {
		line = strings.TrimSuffix(line, "\n")
		if line != "" && strings.ContainsRune("><#", rune(line[0])) {
			answer()
			question, want = line, ""
			fmt.Fprintln(&now, line)
		} else {
			want += line + "\n"
		}
	}
	answer()
	return now.String()
}

// send sends bytes, and then a last command in case the connection is still open. It returns the lines up
// to the end of the connection, or to the answer to the last command.
func send(t *testing.T, address, quoted string) string {
	t.Helper()
	text, err := strconv.Unquote(`"` + quoted + `"`)
	require.NoError(t, err, quoted)
	conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", address)
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, conn.SetDeadline(time.Now().Add(10*time.Second)))
	_, err = conn.Write(append([]byte(text), "*2\r\n$4\r\nECHO\r\n$4\r\ndone\r\n"...))
	require.NoError(t, err)
	var came []byte
	for b := make([]byte, 1<<10); !bytes.HasSuffix(came, []byte("$4\r\ndone\r\n")); {
		n, err := conn.Read(b)
		came = append(came, b[:n]...)
		if err != nil { // The end, or that there was more than the server wanted to read.
			break
		}
	}
	var lines strings.Builder
	for line := range strings.Lines(string(came)) {
		quoted := strconv.Quote(line)
		lines.WriteString(quoted[1:len(quoted)-1] + "\n")
	}
	return lines.String()
}

// request encodes a command line as an array of strings.
func request(t *testing.T, line string) []byte {
	t.Helper()
	args := words(t, line)
	b := fmt.Appendf(nil, "*%d\r\n", len(args))
	for _, arg := range args {
		b = fmt.Appendf(b, "$%d\r\n%s\r\n", len(arg), arg)
	}
	return b
}

// words splits a line at spaces. A word in double quotes has the quoting of Go.
func words(t *testing.T, line string) []string {
	t.Helper()
	var all []string
	for line = strings.TrimLeft(line, " "); line != ""; line = strings.TrimLeft(line, " ") {
		word, rest, _ := strings.Cut(line, " ")
		if line[0] == '"' {
			quoted, err := strconv.QuotedPrefix(line)
			require.NoError(t, err, line)
			word, err = strconv.Unquote(quoted)
			require.NoError(t, err, line)
			rest = line[len(quoted):]
		}
		all = append(all, word)
		line = rest
	}
	return all
}

// parts reads an answer, and returns an element for each of its lines and strings.
func parts(t *testing.T, in *bufio.Reader) []string {
	t.Helper()
	line, err := in.ReadString('\n')
	require.NoError(t, err)
	line = strings.TrimSuffix(line, "\r\n")
	n, _ := strconv.Atoi(line[1:])
	switch {
	case (line[0] == '$' || line[0] == '=') && n >= 0:
		text := make([]byte, n+2)
		_, err := readFull(in, text)
		require.NoError(t, err)
		return []string{line + "\r\n" + string(text[:n])}
	case strings.ContainsRune("*~%>", rune(line[0])) && n >= 0:
		all := []string{line}
		if line[0] == '%' {
			n *= 2
		}
		for range n {
			all = append(all, strings.Join(parts(t, in), "\n"))
		}
		return all
	default:
		return []string{line}
	}
}
