package server

import (
	"cmp"
	"context"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/api/v3/version"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"paxon/examples/etcd/store"
	"paxon/node"
)

// clusterService is the part of etcd's service Cluster that reads.
type clusterService struct {
	pb.UnimplementedClusterServer
	*Server
}

// MemberList has the processes of Paxon's configuration, with the URLs that they have announced.
func (s clusterService) MemberList(
	ctx context.Context, r *pb.MemberListRequest,
) (*pb.MemberListResponse, error) {
	n := s.replica.Node()
	return read(ctx, s.Server, !r.Linearizable, func(state *store.Store) (*pb.MemberListResponse, error) {
		list := &pb.MemberListResponse{Header: &pb.ResponseHeader{}}
		for _, m := range n.Members() {
			list.Members = append(list.Members, &pb.Member{
				ID: uint64(m.ID), Name: cmp.Or(m.Name, m.ID.String()), IsLearner: !votes(m),
				PeerURLs: []string{"paxon://" + m.Address}, ClientURLs: state.ClientURLs(uint64(m.ID)),
			})
		}
		return list, nil
	})
}

// announce tells the cluster where this process serves clients. It tries until the command is applied.
func (s *Server) announce(ctx context.Context) {
	m := &pb.Member{ID: uint64(s.replica.Node().ID()), ClientURLs: []string{s.config.Advertise}}
	for ticks := time.Tick(time.Second); s.config.Advertise != ""; {
		if _, err := s.replica.Do(ctx, store.Encode(m)); err == nil {
			return
		}
		select {
		case <-ticks:
		case <-ctx.Done():
			return
		}
	}
}

func votes(m node.Member) bool { return m.Role == node.RoleMember }

// maintenanceService is the part of etcd's service Maintenance that clients use to check their endpoints.
type maintenanceService struct {
	pb.UnimplementedMaintenanceServer
	*Server
}

// Status gives instances of the broadcast for the indexes of Raft, and Store.Size for the database's size.
func (s maintenanceService) Status(ctx context.Context, _ *pb.StatusRequest) (*pb.StatusResponse, error) {
	replica, err := s.replica.Status(ctx)
	if err != nil {
		return nil, s.translate(ctx, err)
	}
	n, size := s.replica.Node(), s.size()
	r := &pb.StatusResponse{
		Header: s.sign(&pb.ResponseHeader{}), Version: version.Version, Leader: uint64(n.Leader()),
		RaftIndex: uint64(max(replica.Next, 1) - 1), RaftAppliedIndex: uint64(max(replica.Applied, 1) - 1),
		DbSize: size, DbSizeInUse: size, DbSizeQuota: s.config.QuotaBytes, RaftTerm: 1,
	}
	if _, err := s.replica.View(func(m *store.Store) { r.Header.Revision = m.Revision() }); err != nil {
		r.Errors = append(r.Errors, err.Error())
	}
	for _, m := range n.Members() {
		r.IsLearner = r.IsLearner || m.ID == n.ID() && !votes(m)
	}
	if r.Leader == 0 {
		r.Errors = append(r.Errors, rpctypes.ErrNoLeader.Error())
	}
	if replica.Stalled {
		r.Errors = append(r.Errors, "the replica is too far behind to serve")
	}
	for _, alarm := range s.alarms() {
		r.Errors = append(r.Errors, alarm.String())
	}
	return r, nil
}

// Alarm only lists the alarms of this process.
func (s maintenanceService) Alarm(_ context.Context, r *pb.AlarmRequest) (*pb.AlarmResponse, error) {
	if r.Action != pb.AlarmRequest_GET {
		return nil, status.Error(codes.Unimplemented,
			"alarms cannot be set: NOSPACE ends by itself once deletions and a compaction have made room")
	}
	return &pb.AlarmResponse{Header: s.sign(&pb.ResponseHeader{}), Alarms: s.alarms()}, nil
}

func (s *Server) alarms() []*pb.AlarmMember {
	if s.admitGrowth() == nil {
		return nil
	}
	return []*pb.AlarmMember{{MemberID: uint64(s.replica.Node().ID()), Alarm: pb.AlarmType_NOSPACE}}
}
