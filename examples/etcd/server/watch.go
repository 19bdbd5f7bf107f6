package server

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"paxon/examples/etcd/store"
)

// watchService is etcd's service Watch.
type watchService struct {
	pb.UnimplementedWatchServer
	*Server
}

func (s watchService) Watch(client pb.Watch_WatchServer) error {
	view := func(ctx context.Context, see func(*store.Store)) error {
		if err := s.view(ctx, see); err != nil {
			return s.translate(ctx, err)
		}
		return nil
	}
	return s.stream(client.Context(), func(ctx context.Context, _ func(error)) error {
		return s.hub.Serve(ctx, signing{client, s.Server}, view, s.config.ProgressInterval)
	})
}

// signing completes the headers of a stream.
type signing struct {
	pb.Watch_WatchServer
	server *Server
}

func (s signing) Send(r *pb.WatchResponse) error {
	s.server.sign(r.Header)
	return s.Watch_WatchServer.Send(r)
}
