package main

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/tests/v3/robustness/model"

	"paxon/examples/etcd/server"
	"paxon/examples/etcd/store"
	"paxon/machine"
	"paxon/tob"
)

// history unites the journals of all starts of all processes. Each command is in at least one, because an
// image comes from a process that has applied its commands.
type history struct {
	commands map[tob.Position]machine.Command
	// differs is the first disagreement of two journals, or nil.
	differs error
	rivals  []machine.Command // Those at a position that an earlier journal has another command for.
}

func readHistory(dir string) (*history, error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	h := &history{commands: map[tob.Position]machine.Command{}}
	for _, file := range files {
		if strings.HasSuffix(file.Name(), ".journal") {
			commands, err := server.ReadJournal(filepath.Join(dir, file.Name()))
			if err != nil {
				return nil, err
			}
			h.add(file.Name(), commands)
		}
	}
	return h, nil
}

func (h *history) add(journal string, commands []machine.Command) {
	for _, c := range commands {
		if known, found := h.commands[c.At]; !found {
			h.commands[c.At] = c
		} else if !bytes.Equal(known.Bytes, c.Bytes) || !known.Time.Equal(c.Time) {
			h.rivals = append(h.rivals, c)
			h.differs = cmp.Or(h.differs,
				fmt.Errorf("%s has another command at %v than an earlier journal", journal, c.At))
		}
	}
}

// requests returns the history in the words of etcd's model. It leaves out the commands that change no key.
// The leases of the traffic last for two hours, so none expires. If journals differ, all commands count.
func (h *history) requests() (all []model.EtcdRequest, err error) {
	commands := slices.SortedFunc(maps.Values(h.commands), func(a, b machine.Command) int {
		return cmp.Or(cmp.Compare(a.At.Instance, b.At.Instance), cmp.Compare(a.At.Offset, b.At.Offset))
	})
	for _, c := range append(commands, h.rivals...) {
		request, err := store.Decode(c.Bytes)
		if err != nil {
			return nil, fmt.Errorf("at %v: %w", c.At, err)
		}
		switch r := request.(type) {
		case *pb.PutRequest:
			all = append(all, alone(put(r)))
		case *pb.DeleteRangeRequest:
			all = append(all, alone(deletion(r)))
		case *pb.TxnRequest:
			all = append(all, transaction(r))
		case *pb.CompactionRequest:
			compact := &model.CompactRequest{Revision: r.Revision}
			all = append(all, model.EtcdRequest{Type: model.Compact, Compact: compact})
		case *pb.LeaseGrantRequest:
			grant := &model.LeaseGrantRequest{LeaseID: r.ID}
			all = append(all, model.EtcdRequest{Type: model.LeaseGrant, LeaseGrant: grant})
		case *pb.LeaseRevokeRequest:
			revoke := &model.LeaseRevokeRequest{LeaseID: r.ID}
			all = append(all, model.EtcdRequest{Type: model.LeaseRevoke, LeaseRevoke: revoke})
		}
	}
	return all, nil
}

func alone(op model.EtcdOperation) model.EtcdRequest {
	txn := &model.TxnRequest{OperationsOnSuccess: []model.EtcdOperation{op}}
	return model.EtcdRequest{Type: model.Txn, Txn: txn}
}

// transaction takes each comparison for an equality of the version or the revision. The model has no other.
func transaction(r *pb.TxnRequest) model.EtcdRequest {
	txn := &model.TxnRequest{
		OperationsOnSuccess: operations(r.Success), OperationsOnFailure: operations(r.Failure),
	}
	for _, c := range r.Compare {
		txn.Conditions = append(txn.Conditions, model.EtcdCondition{
			Key: string(c.Key), ExpectedRevision: c.GetModRevision(), ExpectedVersion: c.GetVersion(),
		})
	}
	return model.EtcdRequest{Type: model.Txn, Txn: txn}
}

func operations(branch []*pb.RequestOp) (all []model.EtcdOperation) {
	for _, op := range branch {
		switch op := op.Request.(type) {
		case *pb.RequestOp_RequestPut:
			all = append(all, put(op.RequestPut))
		case *pb.RequestOp_RequestDeleteRange:
			all = append(all, deletion(op.RequestDeleteRange))
		case *pb.RequestOp_RequestRange:
			r := op.RequestRange
			all = append(all, model.EtcdOperation{Type: model.RangeOperation, Range: model.RangeOptions{
				Start: string(r.Key), End: string(r.RangeEnd), Limit: r.Limit, KeysOnly: r.KeysOnly,
			}})
		}
	}
	return all
}

func put(r *pb.PutRequest) model.EtcdOperation {
	return model.EtcdOperation{Type: model.PutOperation, Put: model.PutOptions{
		Key: string(r.Key), Value: model.ToValueOrHash(string(r.Value)), LeaseID: r.Lease,
	}}
}

func deletion(r *pb.DeleteRangeRequest) model.EtcdOperation {
	return model.EtcdOperation{Type: model.DeleteOperation, Delete: model.DeleteOptions{Key: string(r.Key)}}
}
