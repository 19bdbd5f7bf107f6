package server

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sync/errgroup"

	"paxon/examples/etcd/internal/room"
	"paxon/examples/etcd/store"
)

// renewals is how many renewals of one stream are in flight. A client sends those of all its leases together.
const renewals = 256

// renewalBytes estimates the memory of a renewal in flight, with its response.
const renewalBytes = 8 << 10

// leaseService is etcd's service Lease.
type leaseService struct {
	pb.UnimplementedLeaseServer
	*Server
}

func (s leaseService) LeaseGrant(
	ctx context.Context, r *pb.LeaseGrantRequest,
) (*pb.LeaseGrantResponse, error) {
	if err := s.admitGrowth(); err != nil {
		return nil, err
	}
	for r.ID == 0 {
		r.ID = rand.Int64()
	}
	return write(ctx, s.Server, r, &pb.LeaseGrantResponse{})
}

func (s leaseService) LeaseRevoke(
	ctx context.Context, r *pb.LeaseRevokeRequest,
) (*pb.LeaseRevokeResponse, error) {
	return write(ctx, s.Server, r, &pb.LeaseRevokeResponse{})
}

// LeaseKeepAlive answers each renewal once it is applied, so not always in the order of the requests.
func (s leaseService) LeaseKeepAlive(client pb.Lease_LeaseKeepAliveServer) error {
	return s.stream(client.Context(), func(ctx context.Context, fail func(error)) error {
		var inFlight errgroup.Group
		var sending sync.Mutex
		call := room.Of(ctx)
		inFlight.SetLimit(renewals)
		for {
			r, err := client.Recv()
			if errors.Is(err, io.EOF) {
				return inFlight.Wait()
			} else if err != nil {
				return err
			}
			r.ProtoReflect().SetUnknown(nil) // They may have megabytes.
			if err := call.Await(ctx, renewalBytes); err != nil {
				return err
			}
			inFlight.Go(func() error {
				defer call.Take(-renewalBytes)
				renewed, err := write(ctx, s.Server, r, &pb.LeaseKeepAliveResponse{})
				if err != nil {
					fail(err)
					return err
				}
				sending.Lock()
				defer sending.Unlock()
				return client.Send(renewed)
			})
		}
	})
}

func (s leaseService) LeaseTimeToLive(
	ctx context.Context, r *pb.LeaseTimeToLiveRequest,
) (*pb.LeaseTimeToLiveResponse, error) {
	status, _ := s.replica.Status(ctx) // The read fails for the same reasons.
	return readMany(ctx, s.Server, false, func(state *store.Store) (*pb.LeaseTimeToLiveResponse, error) {
		return state.TimeToLive(r, cmp.Or(status.Clock, status.Time)), nil
	})
}

func (s leaseService) LeaseLeases(
	ctx context.Context, _ *pb.LeaseLeasesRequest,
) (*pb.LeaseLeasesResponse, error) {
	return readMany(ctx, s.Server, false, func(state *store.Store) (*pb.LeaseLeasesResponse, error) {
		return state.Leases(), nil
	})
}
