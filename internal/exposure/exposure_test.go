package exposure

import (
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPortBeyondLoopbackNeedsACredentialOrTheWord(t *testing.T) {
	open := Port{Kind: Clients, Trusted: []string{Links}, Remedy: "a token"}
	for _, address := range []string{":0", "0.0.0.0:1", "[::]:1", "192.0.2.1:1", "[fe80::1%lo]:1"} {
		err := open.Check(address)
		require.ErrorContains(t, err, "reaches "+address)
		assert.ErrorContains(t, err, "expected a token; or, if a firewall keeps strangers out, clients in")
		assert.NoError(t, Port{Kind: Clients, Protected: true}.Check(address))
		assert.NoError(t, Port{Kind: Clients, Trusted: []string{Clients}}.Check(address))
	}
	for _, address := range []string{"", "127.0.0.1:1", "127.9.9.9:0", "[::1]:1", "localhost:1"} {
		assert.NoError(t, open.Check(address), address)
	}
	require.Error(t, open.CheckAt(&net.TCPAddr{IP: net.IPv6unspecified}))
	require.NoError(t, open.CheckAt(&net.UnixAddr{Name: "socket"}))
}

func TestOnlyAListedPublicNameIsAllowed(t *testing.T) {
	listed := []string{"Proxy.example.com", "db1.example.com:7201"}
	for _, host := range []string{
		"", "127.0.0.1:7201", "[::1]:7201", "[::1]", "localhost", "a.localhost:1", "p1:7201",
		"paxon.prod.svc.cluster.local", "proxy.example.com.:443", "DB1.example.com",
		"localhost.localdomain:7201", "box.home.arpa", "box.home", "db1.corp", "db1.mail", "db1.lan",
		"paxon.service.consul.",
	} {
		assert.True(t, AllowsHost(host, listed), host)
	}
	for _, host := range []string{
		"example.org", "example.org.:7201", "127.0.0.1.example.org", "localhost.example.org",
		"a.proxy.example.com", "proxy.example.com.example.org",
		"1.2.0.192.in-addr.arpa", "box.myhome.arpa", "box.homes", "box.milan", "db1.corp.example.org",
	} {
		assert.False(t, AllowsHost(host, listed), host)
	}
}
