package api_test

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
	"paxon/process"
)

func TestANewcomerWithAnUntimelyCertificateMayAskAgain(t *testing.T) {
	ca, cluster := securetest.New(t), ""
	c := nodetest.New(t, nodetest.Config{Processes: 1, Configure: func(p process.ID, c *node.Config) {
		cluster, c.TLS = c.Cluster, ca.Process(c.Cluster, p)
	}})
	server := httptest.NewServer(api.New(c.Node(1)))
	defer server.Close()
	member, err := client.New(server.URL)
	require.NoError(t, err)
	defer member.Close()
	apply := func(f secure.Files) error {
		pair, err := tls.LoadX509KeyPair(f.Cert, f.Key)
		require.NoError(t, err)
		a := node.Applicant{Claim: "a", Cluster: cluster, Chain: pair.Certificate}
		return member.Call(t.Context(), http.MethodPost, "/v1/join", a, nil)
	}

	ca.Until = time.Now().Add(-time.Minute)
	err = apply(ca.Process(cluster, 2))
	require.ErrorContains(t, err, "expired")
	require.True(t, client.Retryable(err), err)

	err = apply(securetest.New(t).Process(cluster, 2))
	require.ErrorContains(t, err, "unknown authority")
	require.False(t, client.Retryable(err), err)
}
