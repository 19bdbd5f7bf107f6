package tables

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
	"golang.org/x/sync/errgroup"

	"paxon/bench/internal/fulldisk"
)

// find finds a program.
func find(program string) (string, error) {
	path, err := exec.LookPath(program)
	if err != nil {
		return "", fmt.Errorf("%s is not installed (%w): expected it in PATH; on Debian it comes with "+
			"apt-get install redis-tools redis-server", program, err)
	}
	return path, nil
}

// redisStore is a server, or several of one cluster, that speak the protocol of Redis.
type redisStore struct {
	addresses []string // Of the members, by ID − 1.
	benchmark string   // The path of redis-benchmark.
	byKey     bool     // It knows PAXON.ORDER, with which a pipeline on many keys is fast.
	stop      func() error
}

// Close implements Store.
func (s *redisStore) Close() error { return s.stop() }

// sharedKey is the one key that redis-benchmark uses where it is not told how many there are.
const sharedKey = "key:__rand_int__"

// Fill implements Store.
func (s *redisStore) Fill(ctx context.Context, keys, size int) error {
	c, err := redis.DialContext(ctx, "tcp", s.addresses[0])
	if err != nil {
		return err
	}
	defer c.Close() //nolint:errcheck // All answers have come.
	if s.byKey {
		if _, err := redis.DoContext(c, ctx, "PAXON.ORDER", "KEY"); err != nil {
			return fmt.Errorf("PAXON.ORDER KEY at %s: %w", s.addresses[0], err)
		}
	}
	const together = 500
	value := strings.Repeat("x", size)
	_ = c.Send("SET", sharedKey, value) // Do waits for all that was sent, and tells the first error.
	for k := range keys {
		if (keys-1-k)%together > 0 {
			_ = c.Send("SET", KeyOf(uint64(k)), value)
		} else if _, err := redis.DoContext(c, ctx, "SET", KeyOf(uint64(k)), value); err != nil {
			return fmt.Errorf("SET at %s: %w", s.addresses[0], err)
		}
	}
	return nil
}

// Load implements Store. A short trial shows how many requests take the wanted time.
func (s *redisStore) Load(ctx context.Context, l Load) (Speed, error) {
	if l.Workload != "" {
		return s.workload(ctx, l)
	}
	few := 20 * max(l.Pipeline, 1) * l.Clients
	speed, err := s.run(ctx, l, few)
	for _, d := range []time.Duration{l.WarmUp, l.Duration} {
		if err == nil && d > 0 {
			speed, err = s.run(ctx, l, max(few, int(speed.PerSecond*d.Seconds())))
		}
	}
	return speed, err
}

// run makes a number of requests. Several redis-benchmarks may run at the same time. The speed is then
// that of all requests over the longest time, because the others are faster once one has ended. The
// latencies are the highest.
func (s *redisStore) run(ctx context.Context, l Load, requests int) (all Speed, err error) {
	at := s.addresses[:1]
	if l.Spread {
		at = s.addresses
	}
	found := make([]Speed, len(at))
	each := max(1, requests/len(at))
	group, ctx := errgroup.WithContext(ctx)
	for i, address := range at {
		l := l
		l.Clients = (l.Clients + len(at) - 1 - i) / len(at) // The first members get the remainder.
		group.Go(func() (err error) {
			found[i], err = runBenchmark(ctx, s.benchmark, address, l, each)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return all, err
	}
	all.PerSecond = math.Inf(1)
	for _, f := range found {
		all.PerSecond = min(all.PerSecond, f.PerSecond*float64(len(at)))
		all.P50, all.P99 = max(all.P50, f.P50), max(all.P99, f.P99)
	}
	return all, nil
}

// runBenchmark runs redis-benchmark once.
func runBenchmark(
	ctx context.Context, path, address string, l Load, requests int,
) (s Speed, err error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return s, err
	}
	args := []string{
		"-h", host, "-p", port, "-t", operation(l), "-n", strconv.Itoa(requests),
		"-c", strconv.Itoa(l.Clients), "-d", strconv.Itoa(l.Size), "--csv", "--precision", "3",
	}
	if l.Keys > 1 {
		args = append(args, "-r", strconv.Itoa(l.Keys))
	}
	if l.Pipeline > 1 {
		args = append(args, "-P", strconv.Itoa(l.Pipeline))
	}
	c := exec.CommandContext(ctx, path, args...)
	var complaints bytes.Buffer
	c.Stderr = &complaints
	out, err := c.Output()
	if err != nil {
		return s, fmt.Errorf("%s %s: %w: %.300s", path, strings.Join(args, " "), err, complaints.String())
	}
	return parseBenchmark(bytes.NewReader(out), operation(l))
}

func operation(l Load) string {
	switch {
	case l.Test != "":
		return l.Test
	case l.Write:
		return "set"
	}
	return "get"
}

func unexpected(came, expected string) error {
	return fmt.Errorf("redis-benchmark printed %.200q: expected %s", came, expected)
}

// parseBenchmark reads what redis-benchmark --csv prints: a line of names and one for each test.
func parseBenchmark(r io.Reader, test string) (s Speed, err error) {
	in := csv.NewReader(r)
	in.FieldsPerRecord = -1 // There may be warnings before.
	lines, err := in.ReadAll()
	if err != nil {
		return s, unexpected(err.Error(), "CSV")
	}
	header := slices.IndexFunc(lines, func(line []string) bool { return slices.Contains(line, "rps") })
	if header < 0 {
		return s, unexpected(fmt.Sprint(lines), "a line with rps, as versions from 6.2 on have")
	}
	row := slices.IndexFunc(lines, func(line []string) bool {
		name, _, _ := strings.Cut(line[0], " ") // As in "MSET (10 keys)".
		return strings.EqualFold(name, test)
	})
	if row < 0 {
		return s, unexpected(fmt.Sprint(lines), "a line for "+test)
	}
	for name, to := range map[string]*float64{
		"rps": &s.PerSecond, "p50_latency_ms": &s.P50, "p99_latency_ms": &s.P99,
	} {
		column := slices.Index(lines[header], name)
		if column < 0 || column >= len(lines[row]) {
			return s, unexpected(fmt.Sprint(lines[header]), "a column "+name)
		}
		if *to, err = strconv.ParseFloat(lines[row][column], 64); err != nil {
			return s, unexpected(lines[row][column], "a number for "+name)
		}
	}
	return s, nil
}

// ping reports whether a store serves. A value can be read only where a quorum answers.
func ping(ctx context.Context, address string) bool {
	c, err := redis.DialContext(ctx, "tcp", address, redis.DialReadTimeout(time.Second))
	if err != nil {
		return false
	}
	defer c.Close() //nolint:errcheck // It was a question only.
	_, err = c.Do("GET", "x")
	return err == nil
}

// openRedis starts a single server that forces each write.
func openRedis(ctx context.Context, benchmark, dir string) (Store, error) {
	path, err := find("redis-server")
	if err != nil {
		return nil, err
	}
	addresses, err := Addresses(1)
	if err != nil {
		return nil, err
	}
	_, port, err := net.SplitHostPort(addresses[0])
	if err != nil {
		return nil, err
	}
	c := exec.CommandContext(ctx, path, "--port", port, "--bind", "127.0.0.1", "--dir", dir,
		"--appendonly", "yes", "--appendfsync", "always", "--save", "", "--daemonize", "no")
	s, err := startStore(ctx, c, benchmark, addresses)
	if err != nil {
		return nil, err // Not a nil *redisStore.
	}
	return s, nil
}

// startStore runs a program until the store is closed, and waits until it serves.
func startStore(
	ctx context.Context, c *exec.Cmd, benchmark string, addresses []string,
) (*redisStore, error) {
	var said bytes.Buffer
	c.Stdout, c.Stderr = &said, &said
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) }
	c.WaitDelay = startTime
	if err := c.Start(); err != nil {
		return nil, err
	}
	s := &redisStore{addresses: addresses, benchmark: benchmark}
	s.stop = func() error {
		err := c.Cancel()
		ended := c.Wait()
		if _, ok := errors.AsType[*exec.ExitError](ended); ok {
			ended = nil // It was told to.
		}
		if fulldisk.Shown(said.String()) { // Its clients have seen only a closed connection.
			ended = &fulldisk.Error{Fixed: true, Err: ended}
		}
		return errors.Join(err, ended)
	}
	if err := await(ctx, fmt.Sprint("an answer at ", addresses), func(ctx context.Context) (bool, error) {
		return !slices.ContainsFunc(addresses, func(a string) bool { return !ping(ctx, a) }), nil
	}); err != nil {
		return nil, fmt.Errorf("%s: %w: %.1000s", c.Path, errors.Join(err, s.Close()), said.String())
	}
	return s, nil
}
