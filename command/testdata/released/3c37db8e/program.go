// A program as users of commit 3c37db8e wrote it. Never change this file: it must compile, and print what it
// printed then.
package main

import (
	"bytes"
	"context"
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"path/filepath"
	"time"

	"paxon/machine"
	"paxon/node"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func main() {
	simulate("multi+quorums=n-1:2+two-votes")
	simulate("byzantine+fall")
	countWords()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func simulate(name string) {
	v := must(catalog.ByName(name))
	if r := sim.Run(sim.DefaultConfig(v, 4), 1, nil); r.Violation != nil || r.Delivered == 0 {
		panic(fmt.Sprintf("%s: %d delivered, %v", name, r.Delivered, r.Violation))
	}
	fmt.Println(v.Name, "holds")
}

type words map[string]int

func (m words) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return fmt.Append(nil, m[string(c.Bytes)])
}

func (m words) Snapshot() (machine.Image, error) {
	fixed := maps.Clone(m)
	return func(w io.Writer) error { return gob.NewEncoder(w).Encode(fixed) }, nil
}

func (m words) Restore(r io.Reader) error { clear(m); return gob.NewDecoder(r).Decode(&m) }

func countWords() {
	dir := must(os.MkdirTemp("", "words-"))
	defer func() { _ = os.RemoveAll(dir) }()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	a, b := must(net.Listen("tcp", "127.0.0.1:0")), must(net.Listen("tcp", "127.0.0.1:0"))
	one, two := a.Addr().String(), b.Addr().String()
	_, _ = a.Close(), b.Close()
	config := func(cluster string, id process.ID, peers map[process.ID]string) machine.Config {
		return machine.Config{Node: node.Config{
			Cluster: cluster, Process: id, Peers: peers, Join: id > 1, Log: "fatal",
			Dir: filepath.Join(dir, cluster+id.String()),
		}}
	}

	// A founder, and a process that joins. A session's retry there is applied once.
	founder := must(machine.Open(config("words", 1, map[process.ID]string{1: one}), words{}))
	newcomer := must(machine.Open(config("words", 2, map[process.ID]string{1: one, 2: two}), words{}))
	session := must(founder.Session(ctx))
	ticket := session.Ticket()
	fmt.Printf("%s\n", must(session.Do(ctx, []byte("a"))).Value)
	edit := node.Edit{Add: []process.ID{2}, Addresses: map[process.ID]string{2: two}}
	fmt.Println(must(founder.Node().Edit(ctx, edit)).Processes())
	fmt.Printf("%s\n", must(must(newcomer.Resume(ticket)).Do(ctx, []byte("a"))).Value)
	must(newcomer.Do(ctx, []byte("b")))
	must(0, founder.Read(ctx, func(m words) { fmt.Println(m) }))

	// A new cluster continues a backup.
	var backup bytes.Buffer
	must(founder.Backup(ctx, &backup))
	must(0, newcomer.Close())
	must(0, founder.Close())
	again := config("again", 1, map[process.ID]string{1: "127.0.0.1:0"})
	must(0, machine.Begin(again, &backup))
	restored := must(machine.Open(again, words{}))
	fmt.Printf("%s\n", must(restored.Do(ctx, []byte("b"))).Value)
	must(0, restored.Close())
}
