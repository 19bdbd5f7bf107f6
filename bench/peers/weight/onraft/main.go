package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"paxon/bench/peers/weight/store"
)

type replica struct {
	raft  *raft.Raft
	mu    sync.Mutex
	items map[string]string
}

func open(c store.Config) (store.Store, error) {
	config, own := raft.DefaultConfig(), c.Peers[c.Index]
	config.LocalID = raft.ServerID(own)
	transport, err := raft.NewTCPTransport(own, nil, 3, 10*time.Second, os.Stderr)
	if err != nil {
		return nil, err
	}
	snapshots, err := raft.NewFileSnapshotStore(c.Dir, 2, os.Stderr)
	if err != nil {
		return nil, err
	}
	db, err := raftboltdb.NewBoltStore(filepath.Join(c.Dir, "raft.db"))
	if err != nil {
		return nil, err
	}
	r := &replica{items: map[string]string{}}
	if r.raft, err = raft.NewRaft(config, r, db, db, snapshots, transport); err != nil || c.Index > 0 {
		return r, err
	}
	var all []raft.Server
	for _, peer := range c.Peers {
		all = append(all, raft.Server{ID: raft.ServerID(peer), Address: raft.ServerAddress(peer)})
	}
	return r, r.raft.BootstrapCluster(raft.Configuration{Servers: all}).Error()
}

func (r *replica) Set(key, value string) error {
	return r.raft.Apply([]byte(key+"="+value), 10*time.Second).Error()
}

func (r *replica) Get(key string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.items[key]
}

func (r *replica) Leads() bool { return r.raft.State() == raft.Leader }

func (r *replica) Apply(l *raft.Log) any {
	r.mu.Lock()
	defer r.mu.Unlock()
	key, value, _ := strings.Cut(string(l.Data), "=")
	r.items[key] = value
	return nil
}

func (r *replica) Snapshot() (raft.FSMSnapshot, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return snapshot(maps.Clone(r.items)), nil
}

func (r *replica) Restore(from io.ReadCloser) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.items)
	return json.NewDecoder(from).Decode(&r.items)
}

type snapshot map[string]string

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(s); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (snapshot) Release() {}

func main() {
	if err := store.Serve(open); err != nil {
		log.Fatal(err)
	}
}
