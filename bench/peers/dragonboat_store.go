package main

import (
	"context"
	"errors"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/client"
	"github.com/lni/dragonboat/v4/statemachine"

	"paxon/bench"
	"paxon/bench/peers/machines"
	"paxon/internal/wait"
)

// A call that went to a former leader is lost, and dragonboat reports only its time-out.
const (
	dragonboatAttempt = 100 * time.Millisecond // After this time a read is made again.
	dragonboatLost    = 10 * time.Second       // After this time a write counts as lost.
)

// dragonboatStore is a table on dragonboat, which batches reads by itself.
type dragonboatStore struct {
	host    *dragonboat.NodeHost
	session *client.Session
}

func openDragonboatStore(_ context.Context, s bench.Setup) (machines.Store, error) {
	host, err := openDragonboat(s, dragonboatTable{table: machines.NewShared()})
	if err != nil {
		return nil, err
	}
	return dragonboatStore{host, host.GetNoOPSession(dragonboatShard)}, nil
}

// timeout tells dragonboat a deadline without the cost of a timer. Its own clock ends the request.
type timeout struct {
	context.Context
	after time.Duration
}

// Deadline implements context.Context.
func (t timeout) Deadline() (time.Time, bool) { return time.Now().Add(t.after), true }

// Read implements machines.Store.
func (d dragonboatStore) Read(ctx context.Context, key uint64) (uint64, error) {
	err := readDragonboat(timeout{ctx, dragonboatAttempt}, d.host, &key)
	return key, err // Lookup has put the value there.
}

// readDragonboat repeats a linearizable read until it is answered.
func readDragonboat(attempt timeout, host *dragonboat.NodeHost, query any) error {
	for {
		_, err := host.SyncRead(attempt, dragonboatShard, query)
		if err == nil || !dragonboat.IsTempError(err) {
			return err
		}
		if err := wait.For(attempt.Context, dragonboatTick); err != nil {
			return err
		}
	}
}

// Write implements machines.Store. It repeats only a proposal that was not accepted.
func (d dragonboatStore) Write(ctx context.Context, command []byte) error {
	for {
		_, err := d.host.SyncPropose(timeout{ctx, dragonboatLost}, d.session, command)
		pause := dragonboatBusy
		switch {
		case errors.Is(err, dragonboat.ErrTimeout):
			return machines.ErrLost
		case errors.Is(err, dragonboat.ErrShardNotReady): // The member knows no leader.
			pause = dragonboatTick
		case !errors.Is(err, dragonboat.ErrSystemBusy):
			return err
		}
		if err := wait.For(ctx, pause); err != nil {
			return err
		}
	}
}

// Leader implements machines.Store.
func (d dragonboatStore) Leader() (int, error) { return dragonboatLeader(d.host) }

// Close implements machines.Store.
func (d dragonboatStore) Close() error {
	d.host.Close()
	return nil
}

// dragonboatTable is the machine of a dragonboatStore.
type dragonboatTable struct {
	dragonboatMachine
	table *machines.Shared
}

// Update implements statemachine.IConcurrentStateMachine.
func (t dragonboatTable) Update(entries []statemachine.Entry) ([]statemachine.Entry, error) {
	t.table.Lock()
	defer t.table.Unlock()
	for i := range entries {
		t.table.Put(entries[i].Cmd)
	}
	return entries, nil
}

// Lookup implements statemachine.IConcurrentStateMachine. It replaces a key by its value, which saves an
// allocation.
func (t dragonboatTable) Lookup(query any) (any, error) {
	key := query.(*uint64)
	*key = t.table.Get(*key)
	return query, nil
}
