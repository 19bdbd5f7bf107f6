//go:build long

package store

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"paxon/machine/machinetest"
)

// The store runs in the simulator, with crashes, images, and a job that expires leases.
func TestSimulated(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[*Store]{
		New:     func() *Store { return New(nil) },
		Command: func(r *rand.Rand, s *Store) []byte { return Encode(draw(r, s)) },
		Job: func(_ *rand.Rand, s *Store) []byte {
			for _, id := range s.Overdue(time.Now(), 1) {
				return Encode(Expire{&pb.LeaseRevokeRequest{ID: id}})
			}
			return nil
		},
		Show:      show,
		Invariant: consistent,
		Seeds:     100,
	})
}

// show does not use Snapshot, so it sees what an image loses.
func show(s *Store) string {
	text := fmt.Sprintln(s.revision, s.compacted, s.ClientURLs(1), s.ClientURLs(2), s.ClientURLs(3))
	line := func(v *version) bool {
		text += fmt.Sprintf("%q %q ", v.Key, v.Value)
		text += fmt.Sprintln(v.CreateRevision, v.ModRevision, v.Version, v.Lease)
		return true
	}
	s.keys.scan(Span{[]byte{0}, []byte{0}}, s.compacted, line)
	for _, c := range s.Changes(s.compacted) {
		line(c.After)
	}
	s.leases.byDeadline.Ascend(func(l lease) bool {
		text += fmt.Sprintf("%v %q\n", l, s.leases.keys(l.id))
		return true
	})
	return text
}

// consistent checks what the store derives from its keys and leases.
func consistent(s *Store) (err error) {
	size, attached := int64(s.leases.byID.Len())*leaseWeight, 0
	s.keys.Ascend(func(h history) bool {
		for _, v := range h.versions {
			size += weight(v)
		}
		if id := h.at(s.revision).GetLease(); id != 0 {
			if attached++; !s.leases.has(id) || !s.leases.attached.Has(attachment{id, h.key}) {
				err = fmt.Errorf("key %q is not attached to its lease %d", h.key, id)
			}
		}
		return err == nil
	})
	want := [...]int64{size, int64(attached), int64(s.leases.byID.Len())}
	got := [...]int64{s.Size(), int64(s.leases.attached.Len()), int64(s.leases.byDeadline.Len())}
	if err == nil && got != want {
		err = fmt.Errorf("size, attachments and deadlines are %v: expected %v", got, want)
	}
	return err
}
