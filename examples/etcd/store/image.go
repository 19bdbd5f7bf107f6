package store

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"paxon/machine"
)

// An image has these parts. Numbers take 8 bytes, little-endian, and equal states give equal bytes.
//
//	head       imageFormat, the revision, the compacted revision, the numbers of leases and members
//	leases     id, TTL and deadline of each, by id
//	members    by id
//	versions   those that the compacted revision has inherited, by key; then the changes from it on
//
// A member is a Member of etcd's API, and a version a KeyValue. Each follows its length.
const imageFormat = 1

// Snapshot captures the state without a copy: the trees are copied on write, and the log is only appended to.
func (s *Store) Snapshot() (machine.Image, error) {
	head := []int64{imageFormat, s.revision, s.compacted, int64(s.leases.byID.Len()), int64(len(s.members))}
	leases, keys, changes := s.leases.byID.Clone(), s.keys.Clone(), s.Changes(s.compacted)
	compacted, members := s.compacted, maps.Clone(s.members)
	return func(to io.Writer) error {
		w := imageWriter{to: bufio.NewWriter(to)}
		w.numbers(head...)
		leases.Ascend(func(l lease) bool { return w.numbers(l.id, l.ttl, l.deadline) })
		for _, id := range slices.Sorted(maps.Keys(members)) {
			w.message(members[id])
		}
		keys.Ascend(func(h history) bool {
			v := h.inherited(compacted)
			return v == nil || w.message(v)
		})
		for _, c := range changes {
			w.message(c.After)
		}
		if w.err != nil {
			return w.err
		}
		return w.to.Flush()
	}, nil
}

// imageWriter writes nothing after its first error. Its methods report whether there was none.
type imageWriter struct {
	to  *bufio.Writer
	err error
}

func (w *imageWriter) numbers(all ...int64) bool {
	if w.err == nil {
		w.err = binary.Write(w.to, binary.LittleEndian, all)
	}
	return w.err == nil
}

func (w *imageWriter) message(m proto.Message) bool {
	if w.err == nil {
		_, w.err = protodelim.MarshalTo(w.to, m)
	}
	return w.err == nil
}

// Restore replaces the state by an image. It records the versions again, which rebuilds all indexes.
func (s *Store) Restore(from io.Reader) error {
	if s.observer != nil {
		s.observer.Restored(s.revision)
	}
	s.reset()
	r := bufio.NewReader(from)
	if err := s.restoreHead(r); err != nil {
		return fmt.Errorf("store: the head of a snapshot: %w", err)
	}
	for {
		v := &version{}
		if err := readMessage(r, v); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("store: a key of a snapshot: %w", err)
		}
		h := s.keys.history(v.Key)
		v.Key = h.key // All versions share it.
		s.record(h, v)
	}
}

// restoreHead reads all parts before the versions.
func (s *Store) restoreHead(r *bufio.Reader) error {
	var head struct{ Format, Revision, Compacted, Leases, Members int64 }
	if err := binary.Read(r, binary.LittleEndian, &head); err != nil {
		return err
	}
	if head.Format != imageFormat {
		return fmt.Errorf("format %d: expected %d: run the build that wrote it", head.Format, imageFormat)
	}
	s.revision, s.compacted = head.Revision, head.Compacted
	l := make([]int64, 3)
	for range head.Leases {
		if err := binary.Read(r, binary.LittleEndian, l); err != nil {
			return err
		}
		s.leases.set(lease{id: l[0], ttl: l[1], deadline: l[2]})
		s.size.Add(leaseWeight)
	}
	for range head.Members {
		m := &pb.Member{}
		if err := readMessage(r, m); err != nil {
			return err
		}
		s.announce(m)
	}
	return nil
}

func readMessage(r *bufio.Reader, m proto.Message) error {
	return protodelim.UnmarshalOptions{MaxSize: -1}.UnmarshalFrom(r, m)
}
