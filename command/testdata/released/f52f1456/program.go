// A program as users of commit f52f1456 wrote it. Never change this file: it must compile, and print what it
// printed then.
package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/link"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func main() {
	v := must(catalog.ByName("mencius"))
	if r := sim.Run(sim.DefaultConfig(v, 3), 1, nil); r.Violation != nil || r.Delivered == 0 {
		panic(fmt.Sprintf("%d delivered, %v", r.Delivered, r.Violation))
	}
	fmt.Println(v.Name, "holds")
	joinAndLead()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// seen has the agreed time of each command.
type seen map[string]time.Time

func (m seen) Apply(c machine.Command) []byte {
	m[string(c.Bytes)] = c.Time
	return fmt.Appendf(nil, "%s: version %d, term %d", c.Bytes, c.Version, c.Term)
}

func (m seen) Snapshot() (machine.Snapshot, error) { return machine.MapImage(m), nil }
func (m seen) Restore(r io.Reader) error           { return machine.RestoreMap(m, r) }

func joinAndLead() {
	dir := must(os.MkdirTemp("", "seen-"))
	defer func() { _ = os.RemoveAll(dir) }()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	noon := func() time.Time { return time.Date(2026, time.January, 1, 12, 0, 0, 0, time.UTC) }
	open := func(c node.Config) *machine.Replica[seen] {
		c.Dir, c.Slog = filepath.Join(dir, c.Name), slog.New(slog.DiscardHandler)
		return must(machine.Open(machine.Config{Node: c, FirstVersion: 1, Clock: noon}, seen{}))
	}

	// A founder has one port for its peers and its API.
	port := must(net.Listen("tcp", "127.0.0.1:0"))
	links, clients := link.Share(port)
	founder := open(node.Config{
		Cluster: "seen", Process: 1, Name: "a", Listener: links,
		Peers: map[process.ID]string{1: port.Addr().String()},
	})
	go func() { _ = http.Serve(clients, api.NewReplica(founder)) }()
	job := func(command string) func(context.Context, *machine.Term) error {
		return func(ctx context.Context, t *machine.Term) error {
			fmt.Printf("%s\n", must(t.Do(ctx, []byte(command))).Value)
			return nil
		}
	}
	must(0, founder.Lead(ctx, job("first")))
	must(founder.Truncate(ctx))

	// A process joins by one address, gets a snapshot, becomes a member, and has the next term.
	newcomer := open(node.Config{
		Name: "b", Meta: "more", Listener: must(net.Listen("tcp", "127.0.0.1:0")),
		Joining: node.Joining{Via: []string{"http://" + port.Addr().String()}},
	})
	must(0, newcomer.Lead(ctx, job("second")))
	must(0, newcomer.Read(ctx, func(m seen) { fmt.Println(m) }))
	must(0, founder.Node().AwaitMembers(ctx, func(all []node.Member) bool {
		return len(all) == 2 && all[0].Name != "" && all[1].Role == node.RoleMember
	}))
	for _, m := range founder.Node().Members() {
		fmt.Printf("%v %s %q %s\n", m.ID, m.Name, m.Meta, m.Role)
	}
	must(0, newcomer.Close())
	must(0, founder.Close())
}
