package main

import (
	"context"
	"io"
	"log"
	"strings"
	"time"

	"paxon/bench/peers/weight/store"
	"paxon/machine"
	"paxon/node"
	"paxon/process"
)

type items map[string]string

var _ machine.Machine = items{}

func (m items) Apply(c machine.Command) []byte {
	key, value, _ := strings.Cut(string(c.Bytes), "=")
	m[key] = value
	return nil
}

func (m items) Snapshot() (machine.Snapshot, error) { return machine.MapImage(m), nil }
func (m items) Restore(r io.Reader) error           { return machine.RestoreMap(m, r) }

type replica struct{ *machine.Replica[items] }

func open(c store.Config) (store.Store, error) {
	peers := map[process.ID]string{}
	for i, address := range c.Peers {
		peers[process.ID(i+1)] = address
	}
	config := node.Config{
		Cluster: "store", Process: process.ID(c.Index + 1), Dir: c.Dir, Peers: peers, AutoInit: true,
	}
	r, err := machine.Open(machine.Config{Node: config, FirstVersion: 1}, items{})
	return replica{r}, err
}

func (r replica) Set(key, value string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	_, err := r.Do(ctx, []byte(key+"="+value))
	return err
}

func (r replica) Get(key string) (value string) {
	_, _ = r.View(func(m items) { value = m[key] }) // The caller asks until it sees its value.
	return value
}

func (r replica) Leads() bool { return r.Node().Leader() == r.Node().ID() }

func main() {
	if err := store.Serve(open); err != nil {
		log.Fatal(err)
	}
}
