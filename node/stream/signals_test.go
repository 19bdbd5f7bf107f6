//go:build unix

package stream_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/stream"
	"paxon/process"
	"paxon/seasons/table"
)

const childVariable = "PAXON_STREAM_TEST_CHILD"

func TestMain(m *testing.M) {
	if dir := os.Getenv(childVariable); dir != "" {
		fmt.Fprintln(os.Stderr, child(dir, process.ID(os.Args[1][0]-'0')))
		os.Exit(1)
	}
	os.Exit(m.Run())
}

// child broadcasts whenever it leads, and prints all deliveries. It ends with its parent.
func child(dir string, self process.ID) error {
	leads := make(chan struct{}, 1)
	s, err := stream.Open(stream.Config{
		Dir: dir, Processes: 3, Process: self, Timeout: 16 * time.Millisecond,
		Deliver: func(e table.Entry) { fmt.Printf("%d %d %s\n", self, e.At, e.Payload) },
		LeaderChanged: func(process.ID) {
			select {
			case leads <- struct{}{}:
			default:
			}
		},
	})
	if err != nil {
		return err
	}
	go func() {
		for i := 0; ; <-leads {
			for err := error(nil); err == nil; i++ {
				name := fmt.Sprintf("%d-%d-%d;", self, os.Getpid(), i)
				_, err = s.Broadcast(context.Background(), []byte(strings.Repeat(name, 1+i%7)))
			}
		}
	}()
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		_ = s.Close() // Err tells the outcome.
	}()
	<-s.Done()
	return s.Err()
}

// Real processes are killed and stopped in the middle of their stores, and all read one log.
func TestSignals(t *testing.T) {
	dir := formatted(t)
	out, in, err := os.Pipe() // Lines are short, so each write is atomic.
	require.NoError(t, err)
	defer out.Close()
	defer in.Close()
	require.NoError(t, out.SetReadDeadline(time.Now().Add(8*time.Minute)))
	var children [4]*exec.Cmd
	start := func(p int) {
		c := exec.CommandContext(t.Context(), os.Args[0], fmt.Sprint(p))
		c.Env, c.Stdout, c.Stderr = append(os.Environ(), childVariable+"="+dir), in, os.Stderr
		_, err := c.StdinPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		children[p] = c
		t.Cleanup(func() { _ = c.Wait() }) // The end of the test kills it.
	}
	lines, log, end := bufio.NewScanner(out), map[int]string{}, 0
	// read checks deliveries until one at the end of the log satisfies a condition, and returns its leader.
	read := func(until func(reader, leader int) bool) int {
		for {
			require.True(t, lines.Scan(), lines.Err())
			var reader, at int
			var payload string
			_, err := fmt.Sscan(lines.Text(), &reader, &at, &payload)
			require.NoError(t, err)
			name, _, _ := strings.Cut(payload, ";")
			require.Empty(t, strings.ReplaceAll(payload, name+";", ""), "a torn entry")
			if log[at] == "" {
				log[at] = payload
			}
			require.Equal(t, log[at], payload, "at %d", at)
			if leader := int(payload[0] - '0'); at >= end {
				if end = at; until(reader, leader) {
					return leader
				}
			}
		}
	}
	for p := 1; p <= 3; p++ {
		start(p)
	}
	for round := range 6 {
		goal := end + 8000 + rand.IntN(8000)
		victim := read(func(int, int) bool { return end > goal })
		if round%3 == 2 {
			victim = victim%3 + 1
		}
		signal := []os.Signal{syscall.SIGKILL, syscall.SIGSTOP}[round%2]
		require.NoError(t, children[victim].Process.Signal(signal))
		goal = end + 100_000 // Beyond all that the pipe holds.
		read(func(_, leader int) bool { return leader != victim && end > goal })
		if signal == syscall.SIGKILL {
			require.Error(t, children[victim].Wait())
			start(victim)
		} else {
			require.NoError(t, children[victim].Process.Signal(syscall.SIGCONT))
		}
		read(func(reader, _ int) bool { return reader == victim })
	}
}
