package clientcmd

import (
	"encoding/json"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node/secure/credentials"
	"paxon/process"
	"paxon/register/proven"
)

func TestStatusBelievesNoSingleProcess(t *testing.T) {
	all, dir := []process.ID{1, 2, 3, 4}, credentials.Dir(t.TempDir())
	require.NoError(t, dir.Make("c", all, 0))
	p3, err := dir.Keys(3).Open("c")
	require.NoError(t, err)
	signedByP3 := func(against process.ID, v process.View) []client.Evidence {
		e := client.Evidence{Liar: against, View: v, Instance: 7}
		for i, d := range []proven.Digest{"a", "b"} {
			s := proven.ProposalStatement(v, 7, d)
			e.Proposals[i] = client.Proposal{
				Digest: []byte(d), Text: p3.AppendText(nil, s), Signature: p3.Sign(s),
			}
		}
		return []client.Evidence{e}
	}
	answering := func(p process.ID, change func(s *client.Status)) string {
		s := client.Status{
			Process: p, Cluster: "c", Variant: "byzantine", Version: "v", Leader: 4, NextBatch: 9,
			Ready: true, Configuration: client.Configuration{Members: all}, Peers: []client.Peer{{ID: 4}},
			Byzantine: &client.Byzantine{Liars: 1, View: 4, Evidence: signedByP3(3, 3)},
		}
		change(&s)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_ = json.NewEncoder(w).Encode(s)
		}))
		t.Cleanup(server.Close)
		return server.URL
	}
	correct, stuck := func(*client.Status) {}, func(s *client.Status) { s.Ready = false }
	liar := answering(3, func(s *client.Status) {
		s.Leader, s.NextBatch, s.Configuration.Epoch = 3, math.MaxInt64, 5
		s.Byzantine = &client.Byzantine{View: 99, Evidence: append(signedByP3(1, 1), signedByP3(2, 3)...)}
	})
	show := func(keys string, urls ...string) (string, error) {
		o := statusOf(t, urls...)
		o.Format, o.PublicKeys = "text", keys
		var out strings.Builder
		err := o.Run(t.Context(), &out)
		return out.String(), err
	}

	out, err := show(dir.Public(), liar, answering(1, correct), answering(2, correct))
	require.NoError(t, err)
	require.Contains(t, out, "Cluster c (byzantine), view 4, leader p4: serving")
	require.Regexp(t, `p1 +member +ready +9 +0 `, out)
	require.Regexp(t, `p3 +liar `, out)
	require.Contains(t, out, "p3 has lied: as the leader of view 3 it has signed two proposals")
	require.Contains(t, out, "The evidence of p3 against p1 is not valid")
	require.Contains(t, out, "The evidence of p3 against p2 is not valid")
	require.Equal(t, 1, strings.Count(out, "has lied"))

	out, err = show("", liar, answering(1, stuck), answering(2, stuck))
	require.Error(t, err, "only the liar says that it serves")
	require.Contains(t, out, "p3 is accused by p1 p2 of two proposals")
	require.NotRegexp(t, "has lied| liar ", out)

	_, err = show(dir.Keys(1).Private, liar)
	require.ErrorContains(t, err, "--public-keys: ")
}
