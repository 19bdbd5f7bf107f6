package main

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
)

// check hands the histories of the clients and the applied requests to etcd's checker.
func (t *trial) check(h *history) (err error) {
	v, reports := t.verdict, t.clients.Reports()
	unique := trafficOf(v.traffic).ExpectUniqueRevision()
	v.count(reports)
	saved, err := report.NewTestReport(t.log, filepath.Join(t.dir, "clients"), nil,
		&report.TrafficDetail{ExpectUniqueRevision: unique})
	if err != nil {
		return err
	}
	saved.SetClientReports(reports)
	if err := saved.SaveEtcdData(); err != nil {
		return err
	}
	v.addError("agreement", h.differs)
	applied, err := h.requests()
	if err != nil {
		return err
	}
	reports = withoutLost(reports, applied)
	if h.differs != nil { // There is no one history, so the checker goes by the clients alone.
		applied = nil
	}
	v.applied = len(applied)

	defer func() {
		if p := recover(); p != nil { // It does so for an event beyond the last applied revision.
			err = fmt.Errorf("etcd's checker panics: %v", p)
		}
	}()
	config := validate.Config{ExpectRevisionUnique: unique}
	result := validate.ValidateAndReturnVisualize(t.log, config, reports, applied, t.patience)
	l := &result.Linearization
	searched := l.Status
	if searched == validate.Timeout || searched == validate.DeadlineExceeded {
		if fall := fallingRevision(reports); fall != nil {
			l.Result = validate.ResultFromError(fall)
		}
	}
	v.addResults(result)
	if searched == validate.Failure {
		return porcupine.VisualizePath(l.Model, l.Info, filepath.Join(t.dir, "history.html"))
	}
	return nil
}

// fallingRevision finds a call with a lower revision than one that had ended before it began. etcd's model
// allows that in no order. The checker learns it only by trying all orders, which double with each write
// that has no answer.
func fallingRevision(reports []report.ClientReport) error {
	var calls []porcupine.Operation
	for _, r := range reports {
		for _, call := range r.KeyValue {
			q := call.Input.(model.EtcdRequest)
			present := q.Type == model.Txn || q.Type == model.Range && q.Range.Revision == 0
			if present && answered(call) && revisionOf(call) > 0 {
				calls = append(calls, call)
			}
		}
	}
	slices.SortFunc(calls, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	for i, first := range calls {
		for _, later := range calls[i:] {
			if later.Call > first.Return && revisionOf(later) < revisionOf(first) {
				return fmt.Errorf("client %d got revision %d after client %d had got %d: see clients/",
					later.ClientId, revisionOf(later), first.ClientId, revisionOf(first))
			}
		}
	}
	return nil
}

func revisionOf(call porcupine.Operation) int64 {
	return call.Output.(model.MaybeEtcdResponse).Revision
}

// withoutLost drops the writes that have no answer and were never applied. That only narrows what the checker
// allows. The checker does the same, but keeps a lost transaction that deletes the same key as an applied
// one. A few of those make its search run out of time.
func withoutLost(reports []report.ClientReport, applied []model.EtcdRequest) []report.ClientReport {
	found := map[any]bool{}
	for _, request := range applied {
		found[identify(request)] = true
	}
	lost := func(call porcupine.Operation) bool {
		request := call.Input.(model.EtcdRequest)
		return !answered(call) && !request.IsRead() && !found[identify(request)]
	}
	reports = slices.Clone(reports)
	for i, r := range reports {
		reports[i].KeyValue = slices.DeleteFunc(slices.Clone(r.KeyValue), lost)
	}
	return reports
}

func answered(call porcupine.Operation) bool {
	return call.Output.(model.MaybeEtcdResponse).Error == ""
}

// identify returns a part of a write that is the same at its client and in the history. The value of a put is
// unique. A grant without an answer matches none, and no client can use its lease.
func identify(r model.EtcdRequest) any {
	switch r.Type {
	case model.Txn:
		var deleted any
		for _, op := range r.Txn.AllOperations() {
			switch op.Type {
			case model.PutOperation:
				return model.PutOptions{Key: op.Put.Key, Value: op.Put.Value}
			case model.DeleteOperation:
				deleted = op.Delete
			default:
			}
		}
		return deleted
	case model.LeaseGrant:
		return *r.LeaseGrant
	case model.LeaseRevoke:
		return *r.LeaseRevoke
	case model.Compact:
		return *r.Compact
	default:
		return nil
	}
}
