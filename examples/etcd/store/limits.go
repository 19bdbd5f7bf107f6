package store

import (
	"bytes"
	"encoding/binary"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Version is the version of the machine, for machine.Config. From it on, Apply begins with Admit.
const Version = 2

// These limits decide which commands have an effect. So a change of them, or of a meter, needs a new version.
const (
	// resultBytes is the most weight of the keys that a command returns or copies.
	resultBytes = 32 << 20
	// txnSteps is the most work of a transaction beside its longest scan. A step is about one visit of a key.
	txnSteps = 1 << 20
)

// roomTag begins the field 2047, of 4 bytes, which etcd's requests do not have. Version 1 ignores it.
const roomTag = "\xfd\x7f"

// Within returns a command of Encode whose response may have keys of at most so many bytes. So its sender can
// reserve that memory. If the keys need more, the command has no effect, and its result is a *RoomError.
func Within(command []byte, room int) []byte {
	return binary.LittleEndian.AppendUint32(append(command, roomTag...), uint32(room))
}

// roomOf returns the number that Within has added.
func roomOf(r Request) int {
	unknown := r.ProtoReflect().GetUnknown()
	if n := len(unknown) - 4; n > 0 && bytes.HasSuffix(unknown[:n], []byte(roomTag)) {
		return int(min(binary.LittleEndian.Uint32(unknown[n:]), resultBytes))
	}
	return resultBytes
}

// RoomError says that a command has had no effect, because the keys of its response need so many Bytes.
type RoomError struct{ Bytes int }

func (e *RoomError) Error() string {
	return fmt.Sprintf("store: the response needs %d bytes: send the command again Within as many", e.Bytes)
}

// Admit returns an error if a request exceeds the limits in the present state, or a *RoomError.
func (s *Store) Admit(r Request, room int) error {
	need, err := s.measure(r, resultBytes)
	if err == nil && need > int64(room) {
		return &RoomError{int(need)}
	}
	return err
}

// measure returns at least the weight of the keys in a response, or an error if that is above a limit.
func (s *Store) measure(request Request, limit int64) (int64, error) {
	m := meter{Store: s, limit: limit}
	switch r := request.(type) {
	case *pb.PutRequest:
		m.put(r)
	case *pb.DeleteRangeRequest:
		if r.PrevKv {
			m.deleteRange(r)
		}
	case *pb.TxnRequest:
		m.txn(r)
	}
	switch {
	case m.bytes > limit:
		return 0, status.Errorf(codes.ResourceExhausted, "the request would return or copy %d bytes or "+
			"more: expected at most %d: nothing has changed: split it, or read by ranges", m.bytes, limit)
	case m.exceeded():
		return 0, status.Errorf(codes.ResourceExhausted, "the transaction would visit more than %d keys "+
			"beside its largest range: nothing has changed: split it, or narrow its ranges", txnSteps)
	}
	return m.bytes, nil
}

// meter adds up what a request needs, without a write. It overestimates an operation that follows others: a
// deleted key still counts, and a key that is put counts twice.
type meter struct {
	*Store
	limit          int64
	bytes          int64
	steps, longest int64
	puts           []*pb.PutRequest // Those of the transaction so far.
}

func (m *meter) exceeded() bool { return m.bytes > m.limit || m.steps-m.longest > txnSteps }

func (m *meter) txn(r *pb.TxnRequest) {
	branch := r.Success
	for _, c := range r.Compare {
		m.scan(Span{c.Key, c.RangeEnd}, m.revision, func(*version) int { return len(c.GetValue()) / 256 })
		if m.exceeded() {
			return
		}
		if !m.holds(c) {
			branch = r.Failure
			break
		}
	}
	for _, op := range branch {
		if m.exceeded() {
			return
		}
		switch op := op.Request.(type) {
		case *pb.RequestOp_RequestRange:
			m.read(op.RequestRange)
		case *pb.RequestOp_RequestPut:
			m.put(op.RequestPut)
			m.puts = append(m.puts, op.RequestPut)
		case *pb.RequestOp_RequestDeleteRange:
			m.deleteRange(op.RequestDeleteRange)
		case *pb.RequestOp_RequestTxn:
			m.txn(op.RequestTxn)
		}
	}
}

func (m *meter) put(r *pb.PutRequest) {
	if r.PrevKv || r.IgnoreValue { // The second lets the store grow by far more than the command has.
		m.read(&pb.RangeRequest{Key: r.Key})
	}
}

func (m *meter) deleteRange(r *pb.DeleteRangeRequest) {
	m.read(&pb.RangeRequest{Key: r.Key, RangeEnd: r.RangeEnd, CountOnly: !r.PrevKv})
}

func (m *meter) read(r *pb.RangeRequest) {
	revision := m.revision
	if r.Revision > 0 {
		revision = r.Revision
	}
	if m.admitRevision(revision) != nil {
		return // The transaction fails, and compacted revisions differ between replicas.
	}
	var count, sum, heaviest int64
	m.scan(Span{r.Key, r.RangeEnd}, revision, func(v *version) (steps int) {
		if r.CountOnly || v.ModRevision <= m.revision && !passes(r, v) {
			return 0
		}
		size := weight(v)
		if r.KeysOnly {
			size -= int64(len(v.Value))
		}
		count, sum, heaviest = count+1, sum+size, max(heaviest, size)
		if r.SortTarget == pb.RangeRequest_VALUE {
			return len(v.Value) / 64
		}
		return 0
	})
	if 0 < r.Limit && r.Limit < count {
		sum = min(sum, r.Limit*heaviest)
	}
	m.bytes += sum
}

// scan visits the keys of a span, and the earlier puts into it. Visit returns its further steps.
func (m *meter) scan(s Span, revision int64, visit func(*version) int) {
	steps := 0
	m.keys.AscendGreaterOrEqual(history{key: s.Key}, func(h history) bool {
		if !s.Has(h.key) {
			return false
		}
		// A deleted key counts until it is compacted. Then replicas differ in whether they have swept it.
		if last := h.versions[len(h.versions)-1]; !isTombstone(last) || last.ModRevision >= m.compacted {
			steps += 1 + len(h.key)/256
		}
		if v := h.at(revision); v != nil {
			steps += visit(v)
		}
		return len(s.End) > 0
	})
	for _, r := range m.puts {
		if steps += 1 + len(r.Key)/256; s.Has(r.Key) {
			v := &version{Key: r.Key, Value: r.Value, ModRevision: m.revision + 1}
			if r.IgnoreValue {
				v.Value = m.keys.history(r.Key).at(m.revision).GetValue()
			}
			steps += visit(v)
		}
	}
	m.steps, m.longest = m.steps+int64(steps), max(m.longest, int64(steps))
}
