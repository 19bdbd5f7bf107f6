package clientcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/omega"
	"paxon/process"
)

func statusOf(t *testing.T, urls ...string) Status {
	t.Helper()
	o := Status{Format: "json", Interval: time.Millisecond, Timeout: time.Minute}
	flags := pflag.NewFlagSet("test", pflag.ContinueOnError)
	o.AddFlags(flags, Fallback)
	flags.VisitAll(func(f *pflag.Flag) { t.Setenv(variable(f.Name), "") })
	require.NoError(t, flags.Set("to", strings.Join(urls, ",")))
	return o
}

// awaitTable waits until status shows these roles and states, and ends with this error.
func awaitTable(t *testing.T, c *nodetest.Cluster, o Status, want string) (v overview) {
	t.Helper()
	c.Eventually(func() error {
		var out strings.Builder
		err := o.Run(t.Context(), &out)
		v = overview{}
		require.NoError(t, json.Unmarshal([]byte(out.String()), &v))
		onlyOthers := err != nil && strings.HasSuffix(err.Error(), "but another one can")
		require.Equal(t, v.Serves, err == nil || onlyOthers)
		var got []string
		for _, r := range v.Processes {
			got = append(got, r.Role+" "+r.State)
		}
		if shown := fmt.Sprint(strings.Join(got, ", "), ": ", err); shown != want {
			return fmt.Errorf("%s, not %s", want, shown)
		}
		return nil
	})
	return v
}

func TestStatusFollowsANewcomer(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1, Spares: 1})
	c.Start(2)
	o := statusOf(t, "http://"+serve(t, c.Node(2)), "http://"+serve(t, c.Node(1)))
	v := awaitTable(t, c, o, "leader ready, no member not ready: <nil>")
	require.Contains(t, v.Processes[1].Problem, "p2 waits to be added")
	_, err := c.Node(1).Edit(t.Context(), node.Edit{
		Learn: []process.ID{2}, Addresses: map[process.ID]string{2: nodetest.Address(2)},
	})
	require.NoError(t, err)
	awaitTable(t, c, o, "leader ready, learner ready: <nil>")
}

func TestAProcessWithoutHistoryHasNoLag(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 3, Variant: "roles=pal.pal.a"})
	c.Broadcast(1, []byte("a"))
	o := statusOf(t, "http://"+serve(t, c.Node(1)), "http://"+serve(t, c.Node(3)))
	v := awaitTable(t, c, o, "leader ready, member ready, member ready: <nil>")
	require.Positive(t, v.Processes[0].Next)
	require.Zero(t, v.Processes[2].Next+v.Processes[2].Lag)
}

func TestStatusFollowsACluster(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	o := statusOf(t, "http://"+serve(t, c.Node(1)), "http://"+serve(t, c.Node(2)))
	awaitTable(t, c, o, "leader ready, member ready, member ready: <nil>")
	c.Kill(1)
	awaitTable(t, c, o, "member unreachable, leader ready, member ready: <nil>")

	probe := o
	probe.Format, probe.Ready = "text", true
	var out strings.Builder
	require.ErrorContains(t, probe.Run(t.Context(), &out), "answered 503", "each process must be ready")

	c.Kill(3)
	awaitTable(t, c, o, "member unreachable, member not ready, member unreachable: "+
		"no process that has answered can serve")
}

func TestStatusNamesLostVotes(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Variant: "winter"})
	c.Broadcast(1, []byte("a"))
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	c.Kill(2)
	c.Kill(3)
	for i, cause := range []string{"hears only those of [p1]", "[p2 p3] have lost their votes"} {
		c.Start(process.ID(2 + i))
		c.Eventually(func() error {
			var out strings.Builder
			if o.Run(t.Context(), &out) == nil || !strings.Contains(out.String(), cause) {
				return errors.New(out.String())
			}
			require.Contains(t, out.String(), "restore a backup")
			return nil
		})
	}
}

func TestStatusNamesAFailingDisk(t *testing.T) {
	v := overviewOf([]answer[client.Status]{{value: client.Status{
		Process: 2, Raw: []byte(`{"disks": [{"path": "/a"}, {"path": "/b", "failure": "it hangs"},
			{"path": "/c", "failure": "openat p2/7.tmp: no space left on device"}]}`),
	}}}, time.Time{})
	require.Len(t, v.Problems, 2)
	require.Contains(t, v.Problems[0], "the shared disk /b fails at p2: it hangs: mend it")
	require.Contains(t, v.Problems[1], "on device: stop the clients, enlarge it or delete its ballast")
}

func TestStatusHasALineForEachWarning(t *testing.T) {
	v := overviewOf([]answer[client.Status]{
		{value: client.Status{Process: 1, Ready: true, Raw: []byte(`{"version": "an earlier build"}`)}},
		{value: client.Status{
			Process: 2, Ready: true, Raw: []byte(`{"warnings": {"snapshot": "it fails", "later": "news"}}`),
		}},
	}, time.Time{})
	require.Contains(t, v.text(), "\n\np2: news\np2: it fails\n")
	require.Len(t, v.Problems, 2)
	require.Equal(t, ready, v.Processes[1].State)
	require.NoError(t, v.failure())
}

func TestStatusNamesTheVoterThatTheLeaderRestsFor(t *testing.T) {
	leader := client.Status{Process: 1, Ready: true, Raw: []byte(`{"restsFor": [3]}`)}
	v := overviewOf([]answer[client.Status]{{value: leader}}, time.Time{})
	require.Contains(t, v.text(), "p1 rests so that p3 catches up")
	require.NoError(t, v.failure())
}

// rounds ends a watch after three rounds.
type rounds struct {
	count int
	end   context.CancelFunc
}

func (r *rounds) Write(p []byte) (int, error) {
	if r.count++; r.count == 3 {
		r.end()
	}
	return len(p), nil
}

func TestAWatchOutlastsAClusterThatIsDown(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	c.Stop(1)
	o.Watch, o.Format = true, "text"
	ctx, cancel := context.WithCancel(t.Context())
	out := &rounds{end: cancel}
	require.ErrorIs(t, o.Run(ctx, out), context.Canceled)
	require.Equal(t, 3, out.count)
}

func TestTheTable(t *testing.T) {
	first := client.Status{
		Process: 1, Cluster: "orders", Variant: "paxos", Leader: 1, NextBatch: 900, Pending: 7, Ready: true,
		Version: "v1", Uptime: 90000, Storage: client.Storage{Bytes: 3 << 29},
		Configuration: client.Configuration{
			Epoch: 4, Members: []process.ID{1, 2, 3}, Learners: []process.ID{4}, Auxiliaries: []process.ID{5},
			Target: []process.ID{1, 2, 4},
		},
		Peers: []client.Peer{
			{ID: 2, Problem: "timeout"},
			{ID: 3, Connected: true, Next: 880, Silence: 12},
			{ID: 4, Connected: true, Next: 100, Version: "v2"},
			{ID: 5, Problem: "refused\x1b[2J"},
		},
	}
	second := client.Status{
		Process: 2, Cluster: "orders", Leader: 3, NextBatch: 890, Version: "v1", Uptime: 61.5,
		Problem: "node: p2 is not connected to the leader p3", Peers: []client.Peer{{ID: 3, Next: 885}},
	}
	v := overviewOf([]answer[client.Status]{
		{url: "http://a", value: first},
		{url: "http://b", value: second},
		{url: "http://c", err: errors.New("no answer from http://c")},
		{url: "http://d", value: client.Status{Process: 3, Cluster: "other", Ready: true}},
	}, time.Time{})
	require.NoError(t, v.failure())
	require.Equal(t, `Cluster orders (paxos), epoch 4, changing to [p1 p2 p4], leader p1: serving

PROCESS  ROLE       STATE        NEXT  LAG  PENDING  LOG      UPTIME  VERSION
p1       leader     ready        900   0    7        1.5 GiB  1d1h    v1
p2       member     not ready    890   10   0        0.0 KiB  1m1s    v1
p3       member     silent       885   15   -        -        -       -
p4       learner    connected    100   800  -        -        -       v2
p5       auxiliary  unreachable  -     -    -        -        -       -

p1: not connected to p2: timeout
p2: p2 is not connected to the leader p3
p3: p1 has had no heartbeat of it for 12 s
p5: p1 is not connected to it: refused`+"\uFFFD"+`[2J
no answer from http://c
http://d belongs to the cluster "other", expected "orders": check --to
p1 follows p1, p2 follows p3: if that lasts, check their links
`, v.text())
}

func TestTheLeaderIsTheOneThatMostProcessesFollow(t *testing.T) {
	follows := func(p, leader process.ID, ready bool) answer[client.Status] {
		return answer[client.Status]{value: client.Status{Process: p, Leader: leader, Ready: ready}}
	}
	cut := follows(3, 2, true)
	for name, answers := range map[string][]answer[client.Status]{
		"last":     {follows(1, 1, true), follows(2, 1, true), cut},
		"first":    {cut, follows(1, 1, false), follows(2, 1, false)},
		"repeated": {cut, cut, cut, follows(1, 1, true), follows(2, 1, true)},
		"a tie":    {follows(3, 2, false), follows(1, 1, true), follows(2, 0, false)},
	} {
		require.EqualValues(t, 1, overviewOf(answers, time.Time{}).Leader, name)
	}
}

func TestAProcessWithHolesIsReadyAndSaysHowFarItIs(t *testing.T) {
	for note, f := range map[string]*client.Filling{
		"": {Whole: true, Source: 2, Percent: 40},
		"may lack changes: it has not compared its keys with a quorum of this build yet": {},
		"copies the changes that it has missed: 40% of the keys compared with p2, 7 copied": {
			Source: 2, Percent: 40, Filled: 7,
		},
	} {
		s := client.Status{Process: 1, Ready: true, Registers: &client.Registers{Filling: f}}
		v := overviewOf([]answer[client.Status]{{url: "http://a", value: s}}, time.Time{})
		require.NoError(t, v.failure())
		require.Equal(t, ready, v.Processes[0].State)
		require.Equal(t, note, v.Processes[0].Problem)
	}
}

func TestTheLastChangeOfLeader(t *testing.T) {
	follows := func(p, leader process.ID, cause string, age float64) answer[client.Status] {
		return answer[client.Status]{value: client.Status{
			Process: p, Leader: leader, Ready: leader == 2,
			LastChange: &client.LeaderChange{Former: 1, Cause: cause, Age: age},
		}}
	}
	show := func(answers ...answer[client.Status]) string {
		v := overviewOf(answers, time.Time{})
		written, err := json.Marshal(v)
		require.NoError(t, err)
		return v.text() + string(written)
	}
	shown := show(follows(1, 2, "unfit", 3), follows(2, 2, "silent", 61.5), follows(3, 3, "timeout", 99))
	require.Contains(t, shown, "\np1 led until 1m1s ago: it was silent while requests waited\n")
	require.Contains(t, shown, `"lastChange":{"former":1,"cause":"silent","age":61.5}`)

	require.NotRegexp(t, "led until|lastChange", show(follows(3, 0, "silent", 99)),
		"a later leader has left since")
	liar := follows(2, 2, "silent", 99)
	liar.value.Byzantine = &client.Byzantine{Liars: 1}
	require.NotRegexp(t, "led until|lastChange", show(liar), "it is the word of one process")

	for cause := range omega.Cause(omega.Causes) {
		require.NotEqual(t, cause.String(), because(cause.String()))
	}
	require.Equal(t, "of a later build", because("of a later build"))
}

// FuzzOverview takes any two answers.
func FuzzOverview(f *testing.F) {
	f.Add(`{"process":1,"ready":true,"peers":[{"id":2,"next":9}]}`, `{"process":2,"registers":{"copies":3}}`)
	f.Fuzz(func(t *testing.T, first, second string) {
		answers := make([]answer[client.Status], 2)
		for i, text := range []string{first, second} {
			answers[i].err = json.Unmarshal([]byte(text), &answers[i].value)
		}
		v := overviewOf(answers, time.Time{})
		require.NotContains(t, v.text(), "\x1b")
		if v.failure() == nil {
			require.True(t, answers[0].value.Ready || answers[1].value.Ready)
		}
	})
}

func TestTheLagCountsUnappliedInstances(t *testing.T) {
	v := overviewOf([]answer[client.Status]{
		{value: client.Status{Process: 1, NextBatch: 600, Raw: []byte(`{}`)}},
		{value: client.Status{Process: 2, NextBatch: 598, Raw: []byte(`{"machine":{"applied":46}}`)}},
	}, time.Time{})
	require.EqualValues(t, 0, v.Processes[0].Lag)
	require.EqualValues(t, 554, v.Processes[1].Lag)
}
