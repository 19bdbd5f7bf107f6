package redis_test

import (
	"crypto/tls"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

func TestAnAddressBeyondLoopbackNeedsACredentialOrTheWord(t *testing.T) {
	check := func(tls.ConnectionState) error { return nil }
	for i, c := range []struct {
		config  redis.Config
		listens bool
	}{
		{redis.Config{}, false},
		{redis.Config{TLS: &tls.Config{}}, false},
		{redis.Config{TLS: &tls.Config{ClientAuth: tls.RequireAnyClientCert}}, false},
		{redis.Config{TLS: &tls.Config{ClientAuth: tls.RequireAnyClientCert, VerifyConnection: check}}, true},
		{redis.Config{TLS: &tls.Config{ClientAuth: tls.RequireAndVerifyClientCert}}, true},
		{redis.Config{Password: func(string) bool { return false }}, true},
		{redis.Config{TrustedNetwork: true}, true},
	} {
		c.config.Address, c.config.Engine, c.config.Logger = ":0", kvtest.NewMemory(), quiet()
		c.config.Expiry = kv.NewExpiry(c.config.Engine, time.Second, quiet())
		server, err := redis.Listen(c.config)
		if !c.listens {
			require.ErrorAs(t, err, new(*redis.ConfigError), i)
			continue
		}
		require.NoError(t, err, i)
		require.NoError(t, server.Close(t.Context()))
	}
}
