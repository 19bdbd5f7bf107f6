package secure_test

import (
	"crypto/tls"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

func read(t *testing.T, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return content
}

func write(t *testing.T, path string, content []byte) string {
	t.Helper()
	require.NoError(t, os.WriteFile(path, content, 0o600))
	return path
}

// serve runs a server that writes "hello" to each client.
func serve(t *testing.T, files secure.Files, log logrus.FieldLogger) (address string) {
	t.Helper()
	config, err := files.Server(log)
	require.NoError(t, err)
	listener, err := tls.Listen("tcp", "127.0.0.1:0", config)
	require.NoError(t, err)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			_, _ = conn.Write([]byte("hello"))
			_ = conn.Close()
		}
	}()
	t.Cleanup(func() {
		assert.NoError(t, listener.Close())
		<-done
	})
	return listener.Addr().String()
}

// visitor returns a function that reads from a server of serve, and returns when its certificate expires.
func visitor(t *testing.T, files secure.Files, address string) func() (time.Time, error) {
	t.Helper()
	log, _ := test.NewNullLogger()
	dial, err := files.Dialer(log)
	require.NoError(t, err)
	return func() (time.Time, error) {
		conn, err := dial(t.Context(), "tcp", address)
		if err != nil {
			return time.Time{}, err
		}
		defer func() { _ = conn.Close() }()
		_, err = io.ReadFull(conn, make([]byte, len("hello")))
		return conn.(*tls.Conn).ConnectionState().PeerCertificates[0].NotAfter, err
	}
}

func TestAServerWithACARequiresItsCertificates(t *testing.T) {
	ca, other := securetest.New(t), securetest.New(t)
	own, foreign := ca.Client(), other.Client()
	strict := ca.Process("c", 1)
	open := secure.Files{Cert: strict.Cert, Key: strict.Key}
	for name, c := range map[string]struct {
		server, client secure.Files
		accepted       bool
	}{
		"certificate":      {strict, own, true},
		"no certificate":   {strict, secure.Files{CA: own.CA}, false},
		"of another CA":    {strict, secure.Files{Cert: foreign.Cert, Key: foreign.Key, CA: own.CA}, false},
		"none is required": {open, secure.Files{CA: own.CA}, true},
		"unknown server":   {open, foreign, false},
		"the system's CAs": {open, secure.Files{}, false},
		"client as server": {secure.Files{Cert: own.Cert, Key: own.Key}, own, false},
	} {
		_, err := visitor(t, c.client, serve(t, c.server, nil))()
		assert.Equal(t, c.accepted, err == nil, "%s: %v", name, err)
	}
}

func TestAClientChecksTheHost(t *testing.T) {
	ca := securetest.New(t)
	address := serve(t, ca.Process("c", 1), nil)
	for host, accepted := range map[string]bool{
		"localhost": true, "127.0.0.1": true, "127.0.0.2": false, "elsewhere": false, "": false,
	} {
		config, err := ca.Client().Client(host, nil)
		require.NoError(t, err)
		conn, err := net.Dial("tcp", address)
		require.NoError(t, err)
		err = tls.Client(conn, config).Handshake()
		assert.Equal(t, accepted, err == nil, "%q: %v", host, err)
		require.NoError(t, conn.Close())
	}
}

func TestSC2AHalfWrittenPairKeepsTheLastGoodOne(t *testing.T) {
	ca := securetest.New(t)
	first, files := ca.Until, ca.Process("c", 1)
	ca.Until = first.Add(time.Hour)
	renewed := ca.Process("c", 1)
	log, lines := test.NewNullLogger()
	visit := visitor(t, ca.Client(), serve(t, files, log))
	expect := func(until time.Time, logged int) {
		t.Helper()
		for range 2 {
			expiry, err := visit()
			require.NoError(t, err)
			assert.Equal(t, until.Unix(), expiry.Unix())
			require.Len(t, lines.AllEntries(), logged)
		}
	}
	expect(first, 0)
	write(t, files.Cert, read(t, renewed.Cert)[:200])
	expect(first, 1)
	write(t, files.Cert, read(t, renewed.Cert))
	expect(first, 2)
	assert.ErrorContains(t, lines.LastEntry().Data["error"].(error), "does not match")
	write(t, files.Key, read(t, renewed.Key))
	expect(ca.Until, 3)
	assert.Equal(t, "files were read again", lines.LastEntry().Message)
}

// mount shows files as Kubernetes shows a secret: through a symbolic link to a folder, which swap replaces.
func mount(t *testing.T, files secure.Files) (mounted secure.Files, swap func(secure.Files)) {
	t.Helper()
	dir := t.TempDir()
	swap = func(to secure.Files) {
		for _, path := range []string{to.Cert, to.Key, to.CA} { // The times must not show the change.
			require.NoError(t, os.Chtimes(path, time.Unix(1, 0), time.Unix(1, 0)))
		}
		require.NoError(t, os.Symlink(filepath.Dir(to.Cert), filepath.Join(dir, "..next")))
		require.NoError(t, os.Rename(filepath.Join(dir, "..next"), filepath.Join(dir, "..data")))
	}
	swap(files)
	show := func(path string) string {
		shown := filepath.Join(dir, filepath.Base(path))
		require.NoError(t, os.Symlink(filepath.Join("..data", filepath.Base(path)), shown))
		return shown
	}
	return secure.Files{Cert: show(files.Cert), Key: show(files.Key), CA: show(files.CA)}, swap
}

func TestSC1BothSidesFollowSwappedLinksToAnotherCA(t *testing.T) {
	old, next := securetest.New(t), securetest.New(t)
	server, swapServer := mount(t, old.Process("c", 1))
	client, swapClient := mount(t, old.Client())
	log, _ := test.NewNullLogger()
	visit := visitor(t, client, serve(t, server, log))
	_, err := visit()
	require.NoError(t, err)
	swapServer(next.Process("c", 1))
	_, err = visit()
	require.ErrorContains(t, err, "unknown authority")
	swapClient(next.Client())
	_, err = visit()
	require.NoError(t, err)
}
