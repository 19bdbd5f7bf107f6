package main

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"

	"paxon/examples/etcd/store"
	"paxon/machine"
	"paxon/tob"
)

func TestMain(m *testing.M) {
	if isProcess(os.Args[1:]) {
		main()
	}
	m.Run()
}

// judge runs a command line, and returns its exit status and its output.
func judge(t *testing.T, args ...string) (status int, output string) {
	t.Helper()
	var text strings.Builder
	return run(t.Context(), args, &text, &text), text.String()
}

func TestAWrongCommandLineSaysWhatIsExpected(t *testing.T) {
	for args, expected := range map[string]string{
		"--variant mine":                    "a season of your own needs --program",
		"--variant broken/all":              "unknown broken variant",
		"--faults kill,kill":                "some of kill,kill-all,pause,cut,replace,split, each once",
		"--traffic redis":                   "expected some of etcd,kubernetes",
		"--processes 1":                     "expected 2 to 99",
		"--processes 2":                     "or --faults without replace",
		"--variant cheap":                   "p2 keeps no history",
		"--repeat 0":                        "expected 1 to 10",
		"--patience 0":                      "a time of 0 or less",
		"--program ./missing":               "expected the absolute path of a built program",
		"--program ./missing --stale-reads": "expected only one of them",
		"--dir .":                           "expected an empty or a new directory",
		"paxos":                             "expected only flags",
	} {
		status, output := judge(t, strings.Fields(args)...)
		require.Equal(t, 2, status, args)
		require.Contains(t, output, expected)
	}
}

func TestOnlyASuccessOfEachCheckPasses(t *testing.T) {
	for status, want := range map[validate.ResultStatus]outcome{
		validate.Success: passed, validate.Failure: failed,
		validate.Unknown: undecided, validate.Timeout: undecided, validate.DeadlineExceeded: undecided,
	} {
		for i := range 3 {
			r := validate.RobustnessResult{Assumptions: validate.ResultFromError(nil)}
			checks := []*validate.Result{&r.Linearization.Result, &r.Watch, &r.Serializable}
			for _, c := range checks {
				c.Status = validate.Success
			}
			checks[i].Status = status
			v := &verdict{}
			v.addResults(r)
			require.Equal(t, want, v.outcome(), "%v", v)
		}
	}
}

func TestATrialWithLittleToCheckIsUndecided(t *testing.T) {
	for _, c := range []struct {
		key, failure string
		skipped      int
		want         outcome
	}{
		{"k", "", 0, passed},
		{"k", "refused", 0, undecided},
		{probeKey, "", 0, undecided},
		{"k", "", 1, undecided},
	} {
		request := alone(put(&pb.PutRequest{Key: []byte(c.key)}))
		call := porcupine.Operation{Input: request, Output: model.MaybeEtcdResponse{Error: c.failure}}
		v := &verdict{faults: []string{"replace"}, skipped: c.skipped}
		v.count([]report.ClientReport{{KeyValue: slices.Repeat([]porcupine.Operation{call}, calmWrites)}})
		v.doubt()
		require.Equal(t, c.want, v.outcome(), "%+v", c)
	}
}

func TestOnlyALapseOfTheClusterFailsTheRecovery(t *testing.T) {
	late := options{}.insist(t.Context(), "it ends", func(context.Context) error { return os.ErrClosed })
	for want, err := range map[outcome]error{passed: nil, undecided: os.ErrPermission, failed: late} {
		v := &verdict{}
		v.addRecovery(err)
		require.Equal(t, want, v.outcome(), "%v", v)
	}
}

func TestAProgramThatDoesNotServeIsUndecided(t *testing.T) {
	program := filepath.Join(t.TempDir(), "program")
	require.NoError(t, os.WriteFile(program, []byte("#!/bin/sh\necho no such season >&2; exit 2\n"), 0o700))
	status, output := judge(t, "--program", program, "--dir", t.TempDir())
	require.Equal(t, 3, status, output)
	require.Contains(t, output, "has ended by itself (exit status 2): no such season")
}

func putOf(value string) *pb.PutRequest {
	return &pb.PutRequest{Key: []byte("k"), Value: []byte(value)}
}

func TestJournalsUniteInOrderAndMustAgree(t *testing.T) {
	at := func(offset uint32, value string) machine.Command {
		command := store.Encode(putOf(value))
		return machine.Command{At: tob.Position{Instance: 1, Offset: offset}, Bytes: command}
	}
	h := &history{commands: map[tob.Position]machine.Command{}}
	h.add("p1", []machine.Command{at(1, "b"), at(2, "c")})
	h.add("p2", []machine.Command{at(0, "a"), at(1, "b")})
	require.NoError(t, h.differs)
	requests, err := h.requests()
	require.NoError(t, err)
	require.Equal(t, []model.EtcdRequest{
		alone(put(putOf("a"))), alone(put(putOf("b"))), alone(put(putOf("c"))),
	}, requests)

	h.add("p3", []machine.Command{at(2, "d")})
	require.ErrorContains(t, h.differs, "p3 has another command")
	requests, err = h.requests()
	require.NoError(t, err)
	require.Subset(t, requests, []model.EtcdRequest{alone(put(putOf("c"))), alone(put(putOf("d")))},
		"neither write is lost")
}

func TestOnlyWritesWithoutAnswerAndEffectAreDropped(t *testing.T) {
	call := func(value, failure string) porcupine.Operation {
		request := alone(deletion(&pb.DeleteRangeRequest{Key: []byte("other")}))
		request.Txn.OperationsOnSuccess = append(request.Txn.OperationsOnSuccess, put(putOf(value)))
		return porcupine.Operation{Input: request, Output: model.MaybeEtcdResponse{Error: failure}}
	}
	calls := []porcupine.Operation{call("applied", "late"), call("forgotten", ""), call("lost", "late")}
	applied := []model.EtcdRequest{calls[0].Input.(model.EtcdRequest)}
	require.Equal(t, calls[:2], withoutLost([]report.ClientReport{{KeyValue: calls}}, applied)[0].KeyValue)
}

func TestARevisionMustNotFallBetweenCallsThatDoNotOverlap(t *testing.T) {
	write, read := alone(put(putOf("a"))), model.EtcdRequest{Type: model.Range, Range: &model.RangeRequest{}}
	past := model.EtcdRequest{Type: model.Range, Range: &model.RangeRequest{Revision: 2}}
	call := func(request model.EtcdRequest, from, revision int64) porcupine.Operation {
		response := model.MaybeEtcdResponse{Revision: revision}
		return porcupine.Operation{Input: request, Call: from, Return: from + 10, Output: response}
	}
	for i, c := range []struct {
		second porcupine.Operation
		falls  bool
	}{
		{call(read, 11, 4), true},
		{call(write, 11, 4), true},
		{call(read, 11, 5), false},
		{call(read, 10, 4), false},
		{call(past, 11, 4), false},
		{call(write, 11, 0), false},
	} {
		calls := []porcupine.Operation{c.second, call(write, 0, 5)}
		err := fallingRevision([]report.ClientReport{{KeyValue: calls}})
		require.Equal(t, c.falls, err != nil, "%d: %v", i, err)
	}
}

func TestALostKeyOfTheCompactorDoesNotEndTheJudge(t *testing.T) {
	var keys []string
	require.False(t, completes(func() { t.Log(keys[0]) }))
	require.Panics(t, func() { completes(func() { panic("another reason") }) })
}
