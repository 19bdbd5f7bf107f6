package securetest

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/secure"
	"paxon/process"
)

// CA issues certificates into temporary folders of a test.
type CA struct {
	// Until is when the next certificates expire. New sets it to a day from now.
	Until time.Time

	t         testing.TB
	authority *secure.Authority
	cert      []byte
}

// New makes a CA. No other one accepts its certificates.
func New(tb testing.TB) *CA {
	tb.Helper()
	authority, own, err := secure.NewAuthority("test CA", time.Now().AddDate(1, 0, 0))
	require.NoError(tb, err)
	return &CA{Until: time.Now().Add(24 * time.Hour), t: tb, authority: authority, cert: own.Cert}
}

// Process returns new files for a process. They also serve for localhost, 127.0.0.1 and ::1.
func (c *CA) Process(cluster string, p process.ID) secure.Files {
	c.t.Helper()
	return c.write(c.authority.Process(cluster, p, []string{"localhost", "127.0.0.1", "::1"}, c.Until))
}

// Client returns new files for a client.
func (c *CA) Client() secure.Files {
	c.t.Helper()
	return c.write(c.authority.Client("client", c.Until))
}

func (c *CA) write(issued secure.Issued, err error) secure.Files {
	c.t.Helper()
	require.NoError(c.t, err)
	dir := c.t.TempDir()
	save := func(name string, content []byte) string {
		path := filepath.Join(dir, name)
		require.NoError(c.t, os.WriteFile(path, content, 0o600))
		return path
	}
	return secure.Files{
		Cert: save("tls.crt", issued.Cert), Key: save("tls.key", issued.Key), CA: save("ca.crt", c.cert),
	}
}
