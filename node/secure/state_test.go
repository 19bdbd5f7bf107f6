package secure_test

import (
	"net"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

// The steps of a rotation, with an old CA that ends before the certificate that it has signed.
func TestSC7TheCAThatHasSignedCounts(t *testing.T) {
	now, dir := time.Now().Truncate(time.Second), t.TempDir()
	files := secure.Files{
		Cert: filepath.Join(dir, "crt"), Key: filepath.Join(dir, "key"), CA: filepath.Join(dir, "ca"),
	}
	old, oldRoot, err := secure.NewAuthority("CA", now.Add(time.Hour))
	require.NoError(t, err)
	next, nextRoot, err := secure.NewAuthority("CA", now.Add(9*time.Hour))
	require.NoError(t, err)
	issue := func(ca *secure.Authority) {
		issued, err := ca.Process("red", 1, nil, now.Add(5*time.Hour))
		require.NoError(t, err)
		write(t, files.Cert, issued.Cert)
		write(t, files.Key, issued.Key)
	}
	log, _ := test.NewNullLogger()
	w := secure.WatchOf(secure.Network(link.TCP{}, files, "red", 1, log))
	ends := func(after time.Duration) {
		t.Helper()
		require.NoError(t, w.State().Refused)
		require.Equal(t, after, w.State().Expiry.Sub(now))
		onDisk, err := files.Expiry()
		require.NoError(t, err)
		require.Equal(t, after, onDisk.Sub(now))
	}
	issue(old)
	write(t, files.CA, oldRoot.Cert)
	ends(time.Hour)
	write(t, files.CA, append(oldRoot.Cert, nextRoot.Cert...))
	ends(time.Hour)
	issue(next)
	ends(5 * time.Hour)
}

// socketless is a network whose listeners have no socket.
type socketless struct {
	link.Network
	net.Listener
}

func (d socketless) Listen(string) (net.Listener, error) { return d, nil }
func (socketless) Close() error                          { return nil }

func TestRefusedFilesAreLoggedWithoutAConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		files := securetest.New(t).Process("red", 1)
		log, logged := test.NewNullLogger()
		l, err := secure.Network(socketless{}, files, "red", 1, log).Listen("")
		require.NoError(t, err)
		require.NoError(t, os.Remove(files.Key))
		<-time.After(time.Minute)
		require.NoError(t, l.Close())
		require.Len(t, logged.AllEntries(), 1)
		require.Contains(t, logged.LastEntry().Message, "files cannot be used")
	})
}
