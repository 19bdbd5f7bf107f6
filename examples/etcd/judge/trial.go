package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

// probeKey is the key of the judge's own calls, which are in the history like all others.
const probeKey = "probe"

// trial is one kind of traffic on one cluster.
type trial struct {
	*cluster
	random  *rand.Rand
	log     *zap.Logger
	verdict *verdict

	clients *client.ClientSet
	probes  []*client.RecordingClient // One for each endpoint.
	lastPut int64                     // The revision of the last put of a probe.
	pace    *pace
}

// try runs a trial in a folder of its own, and leaves its report there.
func try(ctx context.Context, o options, traffic string) *verdict {
	o.dir = filepath.Join(o.dir, traffic)
	v := &verdict{traffic: traffic}
	if err := v.reach(ctx, o); err != nil {
		v.add("the trial", undecided, err.Error())
	}
	v.doubt()
	if err := os.WriteFile(filepath.Join(o.dir, "verdict.txt"), fmt.Appendln(nil, v), 0o600); err != nil {
		v.add("the report", undecided, err.Error())
	}
	return v
}

// reach fills in the verdict. An error says nothing about the variant.
func (v *verdict) reach(ctx context.Context, o options) (err error) {
	running, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	t := &trial{verdict: v, random: rand.New(rand.NewPCG(o.seed, 0))}
	replacements := 0
	if slices.Contains(o.faults, "replace") {
		replacements = o.repeat
	}
	if t.cluster, err = newCluster(o, replacements, smallImages, fail); err != nil {
		return err
	}
	defer t.close()
	log, err := os.Create(filepath.Join(o.dir, "checker.log"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	lines := zapcore.NewConsoleEncoder(zap.NewDevelopmentEncoderConfig())
	t.log = zap.New(zapcore.NewCore(lines, log, zap.InfoLevel))
	t.clients = client.NewSet(identity.NewIDProvider(), time.Now())
	defer t.clients.Close()
	if err = t.begin(running); err == nil {
		err = t.drive(running)
	}
	kill(t.all...)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if ended := context.Cause(running); ended != nil {
		err = ended
	}
	h, unread := readHistory(t.dir)
	if unread != nil || err != nil && len(h.commands) == 0 { // The cluster has never run.
		return errors.Join(err, unread)
	}
	v.addRecovery(err)
	return t.check(h)
}

// begin starts the cluster. The checker needs a read of the empty store.
func (t *trial) begin(ctx context.Context) error {
	if err := t.start(t.serving...); err != nil {
		return err
	}
	for _, endpoint := range t.endpoints() {
		probe, err := t.clients.NewClient([]string{endpoint})
		if err != nil {
			return err
		}
		t.probes = append(t.probes, probe)
	}
	return t.recovered(ctx)
}

// drive runs the traffic and the faults. A lapse means that the cluster has not recovered.
func (t *trial) drive(ctx context.Context) error {
	var followers sync.WaitGroup
	defer followers.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	reached := make([]atomic.Int64, len(t.probes))
	for at, probe := range t.probes {
		followers.Go(func() { follow(ctx, probe, &reached[at]) })
	}
	if err := t.disturb(ctx); err != nil {
		return err
	}
	if err := t.insist(ctx, "the last put succeeds", t.put(0)); err != nil {
		return err
	}
	for at, m := range t.serving {
		expected := fmt.Sprintf("a watch at %v has the last put", m.id)
		err := t.insist(ctx, expected, func(context.Context) error {
			if revision := reached[at].Load(); revision < t.lastPut {
				return fmt.Errorf("it has revision %d of %d", revision, t.lastPut)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return t.recovered(ctx)
}

// disturb makes the faults under traffic, and returns once the traffic has ended.
func (t *trial) disturb(ctx context.Context) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var clients sync.WaitGroup
	finish := make(chan struct{})
	defer func() {
		close(finish)
		if err != nil {
			cancel()
		}
		defer time.AfterFunc(t.patience, cancel).Stop() // Some calls of the traffic have no time-out.
		clients.Wait()
	}()
	if err := t.startTraffic(ctx, &clients, finish); err != nil {
		return err
	}
	for _, kind := range t.schedule() {
		if err := t.calm(ctx); err != nil {
			return err
		}
		if err := t.fault(ctx, kind); err != nil {
			return err
		}
		if err := t.recovered(ctx); err != nil {
			return err
		}
	}
	return t.calm(ctx)
}

// recovered waits until each process has answered a linearizable read.
func (t *trial) recovered(ctx context.Context) error {
	for at, m := range t.serving {
		if err := t.insist(ctx, fmt.Sprintf("%v answers a read", m.id), t.get(at)); err != nil {
			return err
		}
	}
	return nil
}

// get returns a call that reads at an endpoint.
func (t *trial) get(at int) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := t.probes[at].Get(ctx, probeKey)
		return err
	}
}

// put returns a call that writes a new value at an endpoint.
func (t *trial) put(at int) func(context.Context) error {
	return func(ctx context.Context) error {
		r, err := t.probes[at].Put(ctx, probeKey, strconv.Itoa(t.clients.IdentityProvider().NewRequestID()))
		if err == nil {
			t.lastPut = r.Header.Revision
		}
		return err
	}
}
