package main

import (
	"context"
	"io"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"paxon/examples/etcd/program"
	"paxon/examples/etcd/server"
	"paxon/internal/killboard/flawed"
	"paxon/node"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// isProcess reports whether the arguments are those with which a cluster starts a process.
func isProcess(args []string) bool { return len(args) >= 2 && args[0] == "--config" }

// variantOf finds a variant of the catalog, or a broken one.
func variantOf(name string) (seasons.Variant, error) { return flawed.Find(name, catalog.ByName) }

// serve runs a process of a cluster that has no program of the user. Unlike program.Main, it can be wrong on
// purpose.
func serve(ctx context.Context, args []string, out io.Writer) error {
	compose := func(c *server.Config) error {
		v, err := variantOf(c.Node.Variant)
		c.Node.Variant, c.Node.Composition = v.Name, &v
		return err
	}
	loaded, err := node.Load(node.Source{File: args[1]}, "a configuration of this server", compose)
	if err != nil {
		return err
	}
	if slices.Contains(args, "--stale-reads") {
		loaded.Config.Options = []grpc.ServerOption{grpc.UnaryInterceptor(readLocally)}
	}
	return program.Serve(ctx, loaded.Config, out)
}

// readLocally makes each range serializable.
func readLocally(ctx context.Context, r any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
	if r, ok := r.(*pb.RangeRequest); ok {
		r.Serializable = true
	}
	return next(ctx, r)
}
