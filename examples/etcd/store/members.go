package store

import pb "go.etcd.io/etcd/api/v3/etcdserverpb"

// announce notes where a process serves clients. The store keeps that, and not node.Config.Meta, so that it
// also works with variants whose members cannot change.
func (s *Store) announce(m *pb.Member) { s.members[m.ID] = m }

// ClientURLs returns what a process has announced, or nil.
func (s *Store) ClientURLs(id uint64) []string { return s.members[id].GetClientURLs() }
