package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"paxon/machine"
	"paxon/node"
	"paxon/node/link"
	"paxon/node/secure"
	"paxon/process"
)

// options are the flags of a process.
type options struct {
	name, listen, join, ledger, dir string
	cluster                         string
	secret, tokenFile               string
	trusted, autoInit               bool
	version                         uint
}

func main() {
	var o options
	flag.StringVar(&o.name, "name", "a", "the `name` of this process")
	flag.StringVar(&o.listen, "listen", "127.0.0.1:7441", "the `address` at which others reach this process")
	flag.StringVar(&o.join, "join", "", "the `address` of any member (default: found a cluster)")
	flag.StringVar(&o.ledger, "ledger", "127.0.0.1:7440", "the `address` of the ledger")
	flag.StringVar(&o.dir, "dir", "", "the `directory` of this process (default out/scheduler/NAME)")
	flag.UintVar(&o.version, "version", 2, "the `version` of the machine, 1 or 2")
	flag.StringVar(&o.cluster, "cluster", "scheduler", "the `name` of the cluster that this process founds")
	flag.StringVar(&o.secret, "secret", "", "the `file` of \"paxon secret\", for TLS between the processes")
	flag.StringVar(&o.tokenFile, "token-file", "", "the `file` of the tokens that clients and joins need")
	flag.BoolVar(&o.trusted, "trusted-network", false, "listen beyond loopback without credentials")
	flag.BoolVar(&o.autoInit, "auto-init", false, "found without \"paxon init\", also if the data are lost")
	flag.Parse()

	signal.Ignore(syscall.SIGPIPE)
	var err error
	switch args := flag.Args(); {
	case len(args) == 0 && exposed(o.node(), o.listen):
		fmt.Fprintf(os.Stderr, "scheduler: other machines can reach %s: expected -secret and -token-file, "+
			"or -trusted-network if a firewall keeps strangers out\n", o.listen)
		os.Exit(2)
	case len(args) == 0:
		err = o.run()
	case len(args) == 2 && args[0] == "ledger":
		if !o.trusted && exposed(node.Config{}, args[1]) {
			fmt.Fprintf(os.Stderr, "scheduler: other machines can reach the ledger at %s: expected an "+
				"address of 127.0.0.1, or -trusted-network if a firewall keeps strangers out\n", args[1])
			os.Exit(2)
		}
		l := ledger{keep: func(l line) { fmt.Printf("fence %d: %s ran %s\n", l.Fence, l.By, l.Run) }}
		server := http.Server{Addr: args[1], Handler: serveLines(l.write), ReadTimeout: patience}
		err = server.ListenAndServe()
	default:
		fmt.Fprintf(os.Stderr, "scheduler: arguments %q: expected none, or: ledger ADDRESS\n", args)
		os.Exit(2)
	}
	if err != nil {
		time.AfterFunc(time.Second, func() { os.Exit(1) }) // The pipe may be full.
		fmt.Fprintln(os.Stderr, "scheduler:", err)
		os.Exit(1)
	}
}

// exposed reports whether a port that links and clients share lacks a credential for either.
func exposed(c node.Config, address string) bool {
	c.Listen, c.API = address, address
	return c.CheckExposure() != nil
}

// run runs a process of the cluster until SIGINT or SIGTERM.
func (o options) run() error {
	m, known := map[uint]scheduler{1: schedule{}, 2: recurring{schedule{}}}[o.version]
	if !known {
		return fmt.Errorf("-version %d: expected 1 or 2", o.version)
	}
	config := machine.Config{Node: o.node(), FirstVersion: 1, Version: uint32(o.version), Clock: time.Now}
	port, err := net.Listen("tcp", o.listen)
	if err != nil {
		return err
	}
	links, clients := link.Share(port)
	config.Node.Listener = links
	r, err := machine.Open(config, m)
	if err != nil {
		return errors.Join(err, clients.Close())
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	go job{r, o.name, o.ledger}.lead(ctx)
	server, served := &http.Server{Handler: routes(r), ReadTimeout: patience}, make(chan error, 1)
	go func() { served <- server.Serve(clients) }()
	select {
	case <-ctx.Done():
	case <-r.Done(): // Close returns the reason.
	case err = <-served:
	}
	return errors.Join(err, r.Close(), server.Close())
}

// node describes the process. A newcomer learns the rest from the member, and its directory remembers that.
func (o options) node() node.Config {
	c := node.Config{
		Name: o.name, Slog: slog.With("self", o.name),
		Dir: cmp.Or(o.dir, filepath.Join("out", "scheduler", o.name)),
		TLS: secure.Files{Secret: o.secret}, APITokenFile: o.tokenFile, AutoInit: o.autoInit,
	}
	if o.trusted {
		c.TrustedNetwork = []string{node.TrustLinks, node.TrustClients}
	}
	if o.join == "" {
		c.Cluster, c.Process, c.Peers = o.cluster, 1, map[process.ID]string{1: o.listen}
	} else {
		c.Joining = node.Joining{Via: []string{"http://" + o.join}, TokenFile: o.tokenFile}
	}
	return c
}
